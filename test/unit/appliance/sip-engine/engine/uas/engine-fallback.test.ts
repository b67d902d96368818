/**
 * Tests two engines that share a fallback table: emergency calls are forwarded when no application answers (continuity
 * rule 19b).
 */
import { FakeClock } from '#cluster/base/clock.js';
import { seededRng } from '#cluster/base/rng.js';
import type { FallbackConfig } from '#appliance/sip-engine/config/engine-config.js';
import type { SipMessage } from '#appliance/sip-engine/message/sip-message.js';
import { assert, spec } from '#test/support/spec.js';
import { ADDRESS_A, ADDRESS_B, EngineBench, SDP } from '../engine-bench.js';
import type { VirtualApplication } from '../virtual-application.js';
import type { PhoneCall, VirtualPhone } from '../virtual-phone.js';

const EMERGENCY = `sip:120@${ADDRESS_A}`;
const [LINE_HOST, BACKUP_HOST] = [90, 91];
const HOSPITAL_IDENTITY = '<sip:+861065129000@localhost>';

function tableOf(partner: string): FallbackConfig {
  const line = (host: number) => ({ uri: `sip:120@10.77.1.${String(host)}`, identity: HOSPITAL_IDENTITY });
  const targets = [{ uri: `sip:${partner}:5060` }, line(LINE_HOST), line(BACKUP_HOST)];
  return {
    afterMs: 2000,
    triedMs: 1000,
    registeredAs: ['house'],
    routes: [{ users: ['120', '999'], targets }],
  };
}

interface Pair {
  readonly clock: FakeClock;
  readonly a: EngineBench;
  readonly b: EngineBench;
  readonly caller: VirtualPhone;
  readonly line: VirtualPhone;
  readonly backup: VirtualPhone;
}

function makePair(
  seed = 'fallback',
  gate?: () => { kind: 'refuse'; refusal: { status: number; reason: string } },
): Pair {
  const clock = new FakeClock();
  const side = (own: string, partner: string): EngineBench =>
    new EngineBench({
      clock,
      seed: `${seed} ${own}`,
      proxyKey: Buffer.alloc(16, 1),
      isHeld: (address) => address === own,
      settings: { fallback: tableOf(partner) },
      ...(own === ADDRESS_B && gate !== undefined ? { gate } : {}),
    });
  const [a, b] = [side(ADDRESS_A, ADDRESS_B), side(ADDRESS_B, ADDRESS_A)];
  a.partner = { address: ADDRESS_B, bench: b };
  b.partner = { address: ADDRESS_A, bench: a };
  const caller = a.phone('patient', 50);
  return { clock, a, b, caller, line: a.phone('line', LINE_HOST), backup: a.phone('backup', BACKUP_HOST) };
}

function callEmergency(caller: VirtualPhone, uri = EMERGENCY): PhoneCall {
  const call = caller.call();
  call.target = uri;
  call.invite();
  return call;
}

spec('emergency fallback when no application answers', (it) => {
  it("relays to the partner after 2 s with the caller's source address and routes in-dialog requests both ways", async () => {
    const { clock, a, b, caller } = makePair();
    const hung = a.application();
    const colleague = b.application();
    const call = callEmergency(caller);
    await clock.advance(1990);
    assert.is(`${hung.take()}; ${colleague.take()}`, 'INVITE; ');
    await clock.advance(20);
    assert.is(`${hung.take()}; ${colleague.take()}`, 'CANCEL; INVITE');
    const { fields, sip } = colleague.last('INVITE');
    assert.ok(fields.join('|').includes('|10.77.1.50|5060|'), fields.join('|'));
    assert.is(sip?.requestUri, `sip:120@${ADDRESS_B}:5060`);
    assert.is(sip?.body.toString(), SDP);
    colleague.answer('INVITE', 180);
    colleague.answer('INVITE', 200, {}, SDP);
    await clock.advance(10);
    assert.is(caller.take(), '100 INVITE, 180 INVITE, 200 INVITE');
    call.ack(caller.last('200 INVITE'));
    await clock.advance(10);
    const { dialogId } = colleague.last('ACK');
    colleague.requestInDialog(dialogId, 'INFO');
    await clock.advance(10);
    assert.is(caller.take(), 'INFO');
    call.respond(caller.last('INFO'), 200);
    call.request('BYE');
    await clock.advance(10);
    assert.ok(colleague.take().endsWith('BYE'));
    // A late answer from the first application is rejected and does not reach the caller.
    hung.answer('INVITE', 200, {}, SDP);
    assert.match(hung.take(), /NOK/);
    assert.is(a.engine.counts().relayed, 1);
  });

  function openLimited(callsMax: number, isHere = () => true) {
    const clock = new FakeClock();
    const routes = [{ users: ['120'], targets: [{ uri: `sip:139@10.77.1.${String(LINE_HOST)}` }] }];
    const bench = new EngineBench({
      clock,
      isHeld: (address) => address === ADDRESS_A && isHere(),
      settings: { fallback: { ...tableOf(ADDRESS_B), routes, callsMax } },
    });
    const line = bench.phone('line', LINE_HOST);
    const ringing: SipMessage[] = [];
    /** Lets the carrier ring for each INVITE that it gets, and return it as a new call if the number is forwarded. */
    const play = async (forMs: number, isForwarded = false): Promise<void> => {
      for (let passedMs = 0; passedMs < forMs; passedMs += 10) {
        await clock.advance(10);
        if (!line.take().split(', ').includes('INVITE')) continue;
        ringing.push(line.last('INVITE'));
        line.call().respond(line.last('INVITE'), 180);
        if (isForwarded) callEmergency(bench.phone(`copy${String(ringing.length)}`, 60 + ringing.length));
      }
    };
    return { bench, line, ringing, play };
  }

  for (const callsMax of [1, 3])
    it(`rings a target that is forwarded back only ${String(callsMax)} times at once`, async () => {
      const { bench, ringing, play } = openLimited(callsMax);
      callEmergency(bench.phone('patient', 50));
      await play(10_000, true);
      assert.is(ringing.length, callsMax);
    });

  for (const helper of ['a free line', 'an application that starts'])
    it(`keeps a call beyond the limit waiting for ${helper}`, async () => {
      const { bench, line, ringing, play } = openLimited(1);
      const second = bench.phone('second', 51);
      callEmergency(bench.phone('patient', 50));
      await play(2100);
      callEmergency(second);
      await play(20_000);
      assert.equal([ringing.length, second.take()], [1, '100 INVITE']);
      const application = helper === 'a free line' ? undefined : bench.application();
      if (application === undefined) line.call().respond(ringing[0]!, 200);
      await play(600);
      assert.equal([ringing.length, application?.take()], application ? [1, 'INVITE'] : [2, undefined]);
    });

  it('gives a free line to no call whose address has left', async () => {
    let isHere = true;
    const { bench, line, ringing, play } = openLimited(1, () => isHere);
    callEmergency(bench.phone('patient', 50));
    await play(2100);
    callEmergency(bench.phone('second', 51));
    await play(3000);
    line.call().respond(ringing[0]!, 200);
    const { relayed } = bench.engine.counts();
    isHere = false;
    await play(20_000);
    assert.is(bench.engine.counts().relayed, relayed);
  });

  it('tells an application that routes CANCEL that the engine has taken the call, but not that the caller has', async () => {
    const { clock, a, caller } = makePair();
    const application = a.application({ routes: ['invite', 'cancel'] });
    callEmergency(caller).cancel();
    await clock.advance(10);
    assert.is(application.take(), 'INVITE, CANCEL');
    callEmergency(caller);
    await clock.advance(2010);
    assert.is(application.take(), 'INVITE, unsolicited CANCEL, CANCEL');
  });

  it("finds the number in a tel URI, and sends a target's own Request-URI, Diversion and Route to its proxy", async () => {
    const clock = new FakeClock();
    const target = {
      uri: 'sip:120@10.77.1.90',
      requestUri: 'sip:120@ims.example',
      diversion: '<sip:1@ims.example>',
      route: '<sip:192.0.2.8;lr>, <sip:orig@scscf.ims.example;lr>',
    };
    const fallback = { ...tableOf(ADDRESS_B), routes: [{ users: ['999'], targets: [target] }] };
    const bench = new EngineBench({ clock, settings: { fallback } });
    const line = bench.phone('line', LINE_HOST);
    const call = bench.phone('patient', 50).call();
    Object.assign(call, { target: `sip:house@${ADDRESS_A}`, remote: '<tel:999;phone-context=ims.example>' });
    call.invite();
    await clock.advance(2010);
    const invite = line.last('INVITE');
    assert.equal([invite.requestUri, invite.header('Diversion')], [target.requestUri, target.diversion]);
    assert.equal(
      invite.routes.map(({ uri }) => uri),
      ['sip:192.0.2.8;lr', 'sip:orig@scscf.ims.example;lr'],
    );
  });

  it('skips authentication for a call relayed by the partner, but not for a copied X-Relayed-For header', async () => {
    const refuse = () => ({ kind: 'refuse', refusal: { status: 401, reason: 'Unauthorized' } }) as const;
    const { clock, a, b, caller } = makePair('gate', refuse);
    const colleague = b.application();
    callEmergency(caller);
    await clock.advance(2010);
    assert.is(colleague.take(), 'INVITE');
    const mark = colleague.message('INVITE').header('X-Relayed-For') ?? '';
    assert.match(mark, /^udp 10\.77\.1\.50 5060 /);
    const unknownSource = b.phone('stranger', 66, { localAddress: ADDRESS_B });
    const call = unknownSource.call();
    call.invite({ headers: { 'X-Relayed-For': mark } });
    assert.match(unknownSource.take(), /401/);
    assert.is(a.engine.counts().relayed, 1);
  });

  it('does not relay if a successor application responds in time', async () => {
    const { clock, a, b, caller } = makePair();
    const first = a.application();
    const colleague = b.application();
    callEmergency(caller);
    await clock.advance(1000);
    a.loseApplication(first);
    await clock.advance(900);
    const second = a.application();
    assert.is(second.take(), 'INVITE');
    await clock.advance(500);
    second.answer('INVITE', 180);
    await clock.advance(60_000);
    assert.is(`${second.take()}; ${colleague.take()}`, 'sent 180 INVITE; ');
  });

  it('relays 2 s after the ringing application is lost, and immediately after a long absence', async () => {
    const { clock, a, b, caller } = makePair();
    const first = a.application();
    const colleague = b.application();
    callEmergency(caller);
    first.answer('INVITE', 180);
    await clock.advance(10_000);
    a.loseApplication(first);
    await clock.advance(1990);
    assert.is(colleague.take(), '');
    await clock.advance(20);
    assert.is(colleague.take(), 'INVITE');
    assert.is(a.engine.counts().dialogs.uas, 0);
    callEmergency(caller);
    await clock.advance(10);
    assert.is(colleague.take(), 'INVITE');
  });

  it('keeps ringing while the application sends serving commands, and relays 2 s after the last one', async () => {
    const { clock, a, b, caller } = makePair();
    const [hanging, colleague] = [a.application(), b.application()];
    callEmergency(caller);
    hanging.answer('INVITE', 180);
    for (let time = 0; time < 10; time += 1) {
      hanging.command(`serving|${hanging.last('INVITE').transactionId}`);
      await clock.advance(1990);
    }
    assert.is(colleague.take(), '');
    await clock.advance(20);
    assert.is(colleague.take(), 'INVITE');
    assert.match(hanging.last('CANCEL').sipText, 'Sent elsewhere');
  });

  for (const end of ['is answered', 'is cancelled', 'has moved with its address'] as const)
    it(`does not relay when serving commands stop because the call ${end}`, async () => {
      const { clock, a, caller } = makePair();
      const application = a.application();
      const call = callEmergency(caller);
      application.answer('INVITE', 180);
      application.command(`serving|${application.last('INVITE').transactionId}`);
      if (end === 'is answered') application.answer('INVITE', 200, {}, SDP);
      else if (end === 'is cancelled') call.cancel();
      else assert.ok(a.engine.release('a', 9));
      await clock.advance(3000);
      assert.is(a.engine.counts().relayed, 0);
    });

  it('relays immediately on an elsewhere command, and never back from the partner', async () => {
    const { clock, a, b, caller } = makePair();
    const unhealthy = a.application();
    const colleague = b.application();
    const call = callEmergency(caller);
    unhealthy.answer('INVITE', 180);
    unhealthy.take();
    unhealthy.command(`elsewhere|${unhealthy.last('INVITE').transactionId}`);
    await clock.advance(10);
    assert.is(`${unhealthy.take()}; ${colleague.take()}`, 'CANCEL, OK; INVITE');
    assert.match(unhealthy.last('CANCEL').sipText, 'Sent elsewhere');
    colleague.command(`elsewhere|${colleague.last('INVITE').transactionId}`);
    assert.match(colleague.take(), /^NOK/);
    colleague.answer('INVITE', 200, {}, SDP);
    await clock.advance(10);
    call.ack(caller.last('200 INVITE'));
    await clock.advance(10);
    assert.match(colleague.take(), /ACK$/);
  });

  it("tries the PSTN targets with the hospital's identity if the partner does not answer either", async () => {
    const { clock, a, b, caller, line, backup } = makePair();
    a.application();
    const hung = b.application();
    const call = callEmergency(caller);
    await clock.advance(2990);
    assert.is(line.take(), '');
    await clock.advance(30);
    assert.is(`${hung.take()}; ${line.take()}`, 'INVITE, CANCEL; INVITE');
    const invite = line.last('INVITE');
    assert.equal(
      [invite.requestUri, invite.header('P-Asserted-Identity'), invite.header('X-Relayed-For')],
      [`sip:120@10.77.1.${String(LINE_HOST)}`, HOSPITAL_IDENTITY, undefined],
    );
    line.call(invite).respond(invite, 503);
    await clock.advance(10);
    const second = backup.last('INVITE');
    const routes = second.headerAll('Record-Route');
    backup.call(second).respond(second, 200, { body: SDP, headers: { 'Record-Route': routes } });
    call.ack(caller.last('200 INVITE'));
    assert.match(backup.take(), /ACK$/);
    assert.equal(
      [a, b].map(({ engine }) => engine.counts().relayed),
      [1, 0],
    );
  });

  it('matches on To when a carrier calls the registered username', async () => {
    const { clock, b, caller } = makePair();
    const colleague = b.application();
    const call = caller.call();
    Object.assign(call, { target: `sip:house@${ADDRESS_A}`, remote: '<sip:999@carrier.example>' });
    call.invite();
    await clock.advance(2010);
    assert.is(colleague.message('INVITE').requestUri, `sip:999@${ADDRESS_B}:5060`);
  });

  it('does not relay a number that is not in the table', async () => {
    const { clock, a, b, caller } = makePair();
    const colleague = b.application();
    const refused = callEmergency(caller, `sip:100@${ADDRESS_A}`);
    assert.is(caller.take(), '100 INVITE, 503 INVITE');
    refused.ackRefusal(caller.last('503 INVITE'));
    const hung = a.application();
    callEmergency(caller, `sip:100@${ADDRESS_A}`);
    await clock.advance(60_000);
    assert.is(`${hung.take()}; ${colleague.take()}; ${caller.take()}`, 'INVITE; ; 100 INVITE');
    hung.command(`elsewhere|${hung.last('INVITE').transactionId}`);
    assert.match(hung.take(), /^NOK/, 'the call stays with the application');
    hung.answer('INVITE', 180);
    assert.is(caller.take(), '180 INVITE');
  });
});

/** The possible behaviours of an application. */
const WAYS = ['unavailable', 'hung', 'answers'] as const;
const RUNS = 60;
const STEP_MS = 100;
const PLAYED_MS = 8000;
/** 2 s locally, 1 s at the partner and 1 s for an unresponsive line. */
const ANSWERED_MS_MAX = 4200;
/** Long enough for a silent target to time out. Only then does a caller that has cancelled get its final response. */
const SILENCE_ENDS_MS = 40_000;

spec('emergency fallback under random failures', (it) => {
  it(`gives each of ${String(RUNS)} calls one final response, answers in time if possible, and cancels the unanswered offers`, async () => {
    for (let run = 0; run < RUNS; run += 1) {
      const incident = new Incident(`fallback ${String(run)}`);
      await incident.play();
      incident.check();
    }
  });
});

/** One emergency call with a random set of failures. */
class Incident {
  readonly #pair: Pair;
  readonly #story: Readonly<Record<string, unknown>>;
  readonly #applications: VirtualApplication[] = [];
  /** The applications that answer calls. */
  readonly #willing = new Set<VirtualApplication>();
  readonly #lines: readonly { readonly phone: VirtualPhone; readonly isWell: boolean }[];
  /** Scheduled events with their times. */
  readonly #events: { readonly atMs: number; readonly run: () => void }[] = [];
  readonly #canBeAnswered: boolean;
  readonly #answered = new Set<string>();
  #answeredMs = Infinity;

  constructor(seed: string) {
    const rng = seededRng(seed);
    const pick = (): (typeof WAYS)[number] => WAYS[rng.integer(0, WAYS.length - 1)] ?? 'unavailable';
    const perhaps = (atMs: number): number => (rng.integer(0, 2) === 0 ? atMs : Infinity);
    const [here, there] = [pick(), pick()];
    const diesAtMs = perhaps(rng.integer(STEP_MS, 3000));
    const successorAtMs = perhaps(diesAtMs + rng.integer(0, 4000));
    const cancelAtMs = perhaps(rng.integer(0, 5000));
    this.#pair = makePair(seed);
    const { a, b, caller, line, backup } = this.#pair;
    this.#lines = [line, backup].map((phone) => ({ phone, isWell: rng.integer(0, 1) === 1 }));
    const first = this.#join(a, here);
    this.#join(b, there);
    if (first !== undefined)
      this.#events.push({
        atMs: diesAtMs,
        run: () => {
          a.loseApplication(first);
        },
      });
    this.#events.push({ atMs: successorAtMs, run: () => void this.#join(a, 'answers') });
    const call = callEmergency(caller);
    this.#events.push({
      atMs: cancelAtMs,
      run: () => {
        call.cancel();
      },
    });
    const hasLine = this.#lines.some(({ isWell }) => isWell);
    this.#canBeAnswered = cancelAtMs === Infinity && (here === 'answers' || there === 'answers' || hasLine);
    this.#story = { seed, here, there, diesAtMs, successorAtMs, cancelAtMs };
  }

  async play(): Promise<void> {
    const { clock, a } = this.#pair;
    for (let nowMs = 0; nowMs <= PLAYED_MS; nowMs += STEP_MS) {
      for (const { atMs, run } of this.#events) if (atMs >= nowMs && atMs < nowMs + STEP_MS) run();
      for (const application of this.#willing) if (application.isAlive) this.#answerAt(application);
      for (const { phone, isWell } of this.#lines) if (isWell) this.#answerExternal(phone);
      await clock.advance(STEP_MS);
    }
    this.#answeredMs = a.times('200 INVITE')[0] ?? Infinity;
    await clock.advance(SILENCE_ENDS_MS);
  }

  check(): void {
    const finals = finalsOf(this.#pair.caller);
    const story = JSON.stringify({ ...this.#story, finals, answeredMs: this.#answeredMs });
    assert.is(finals.length, 1, story);
    for (const application of this.#applications)
      if (application.isAlive) assert.is(this.#countOpen(application), 0, `${application.id} ${story}`);
    if (this.#canBeAnswered) assert.ok(this.#answeredMs <= ANSWERED_MS_MAX, story);
  }

  #join(bench: EngineBench, way: (typeof WAYS)[number]): VirtualApplication | undefined {
    if (way === 'unavailable') return undefined;
    const application = bench.application({ id: `app${String(this.#applications.length)}` });
    this.#applications.push(application);
    if (way === 'answers') this.#willing.add(application);
    return application;
  }

  #answerAt(application: VirtualApplication): void {
    for (const id of invitesOf(application))
      if (this.#isFirst(`${application.id} ${id}`)) application.respond(id, 200, {}, SDP);
  }

  #answerExternal(phone: VirtualPhone): void {
    for (const invite of phone.all('INVITE'))
      if (this.#isFirst(`${phone.user} ${invite.via.branch ?? ''}`))
        phone.call(invite).respond(invite, 200, { body: SDP });
  }

  #isFirst(key: string): boolean {
    const isFirst = !this.#answered.has(key);
    this.#answered.add(key);
    return isFirst;
  }

  /** Counts the INVITEs that the application received and that were neither answered nor cancelled. */
  #countOpen(application: VirtualApplication): number {
    const cancelled = application.reported
      .filter(({ name }) => name === 'CANCEL')
      .map((one) => one.transactionId);
    const isOpen = (id: string): boolean =>
      !cancelled.includes(id) && !this.#answered.has(`${application.id} ${id}`);
    return invitesOf(application).filter(isOpen).length;
  }
}

function invitesOf({ reported }: VirtualApplication): readonly string[] {
  return reported.filter(({ name }) => name === 'INVITE').map(({ transactionId }) => transactionId);
}

/** Returns the distinct final responses to INVITE, ignoring retransmissions. */
function finalsOf({ received }: VirtualPhone): readonly string[] {
  const finals = received.filter(({ status, cseq }) => status >= 200 && cseq.method === 'INVITE');
  return [...new Set(finals.map(({ status, to }) => `${String(status)} ${to.tag ?? ''}`))];
}

spec('a ringing emergency call whose address leaves while call control cannot say so', (it) => {
  /** How call control fails. Each leaves the call on another timer. */
  const FAILURES = {
    'has crashed': (a: EngineBench, application: VirtualApplication) => {
      application.answer('INVITE', 180);
      a.loseApplication(application);
    },
    'has not responded': () => undefined,
    'has hung': (_a: EngineBench, application: VirtualApplication) => {
      application.answer('INVITE', 180);
      application.command(`serving|${application.last('INVITE').transactionId}`);
    },
  };

  /** Returns how many calls the engine has relayed by the end of the absence, and 3 s after the address has returned. */
  async function countRelayed(
    fail: (a: EngineBench, application: VirtualApplication) => void,
    absentMs: number,
  ): Promise<readonly number[]> {
    const clock = new FakeClock();
    let isHere = true;
    const a = new EngineBench({
      clock,
      proxyKey: Buffer.alloc(16, 1),
      isHeld: (address) => address === ADDRESS_A && isHere,
      settings: { fallback: tableOf(ADDRESS_B) },
    });
    const application = a.application();
    callEmergency(a.phone('patient', 50));
    fail(a, application);
    await clock.advance(500);
    isHere = false;
    await clock.advance(absentMs);
    const whileAbsent = a.engine.counts().relayed;
    isHere = true;
    await clock.advance(3000);
    return [whileAbsent, a.engine.counts().relayed];
  }

  for (const [failure, fail] of Object.entries(FAILURES)) {
    it(`is left to the partner if call control ${failure}`, async () => {
      assert.equal(await countRelayed(fail, 20_000), [0, 0]);
    });

    it(`is relayed once the address is back after a few seconds, if call control ${failure}`, async () => {
      assert.equal(await countRelayed(fail, 4000), [0, 1]);
    });
  }
});

spec('an emergency call with no other target', (it) => {
  function engine(clock: FakeClock, held: readonly string[], partner: string): EngineBench {
    const routes = [{ users: ['120'], targets: [{ uri: `sip:${partner}:5060` }] }];
    return new EngineBench({
      clock,
      seed: partner,
      proxyKey: Buffer.alloc(16, 1),
      isHeld: (address) => held.includes(address),
      settings: { fallback: { ...tableOf(partner), routes } },
    });
  }

  it('waits for call control to start on a node that holds both addresses', async () => {
    const clock = new FakeClock();
    const a = engine(clock, [ADDRESS_A, ADDRESS_B], ADDRESS_B);
    const caller = a.phone('patient', 50);
    callEmergency(caller);
    await clock.advance(14_000);
    const application = a.application();
    await clock.advance(3000);
    assert.is(`${caller.take()}; ${application.take()}`, '100 INVITE; INVITE');
  });

  it('waits at the partner while both nodes restart', async () => {
    const clock = new FakeClock();
    const [a, b] = [engine(clock, [ADDRESS_A], ADDRESS_B), engine(clock, [ADDRESS_B], ADDRESS_A)];
    a.partner = { address: ADDRESS_B, bench: b };
    b.partner = { address: ADDRESS_A, bench: a };
    const caller = a.phone('patient', 50);
    callEmergency(caller);
    await clock.advance(14_000);
    assert.is(`${caller.take()}; ${b.application().take()}`, '100 INVITE; INVITE');
  });

  it('returns to call control that is starting, if the partner and the lines are silent', async () => {
    const { clock, a, caller } = makePair();
    a.partner = undefined;
    callEmergency(caller);
    await clock.advance(14_000);
    assert.is(caller.take(), '100 INVITE');
    a.application().answer('INVITE', 200, {}, SDP);
    assert.is(caller.take(), '200 INVITE');
  });

  it('returns once to a slow application if the lines refuse it, and can still be cancelled', async () => {
    const { clock, a, caller, line, backup } = makePair();
    const slow = a.application();
    const call = callEmergency(caller);
    await clock.advance(3100);
    for (const phone of [line, backup]) phone.call(phone.last('INVITE')).respond(phone.last('INVITE'), 486);
    await clock.advance(10_000);
    assert.is(`${caller.take()}; ${slow.take()}`, '100 INVITE; INVITE, CANCEL, INVITE');
    slow.command(`elsewhere|${slow.last('INVITE').transactionId}`);
    assert.match(slow.take(), /^NOK/);
    call.cancel();
    assert.is(`${caller.take()}; ${slow.take()}`, '200 CANCEL, 487 INVITE; CANCEL');
  });

  it('waits another 10 s for call control that has connected and is still recovering its calls', async () => {
    for (const dialledMs of [0, 16_000]) {
      const clock = new FakeClock();
      const a = engine(clock, [ADDRESS_A, ADDRESS_B], ADDRESS_B);
      const [first, second] = [a.phone('first', 50), a.phone('second', 51)];
      a.application({ routes: [] });
      await clock.advance(dialledMs);
      callEmergency(first);
      await clock.advance(24_000 - dialledMs);
      assert.is(first.take(), '100 INVITE');
      await clock.advance(1100);
      callEmergency(second);
      await clock.advance(100);
      assert.equal([first.take(), second.take()], ['503 INVITE', '100 INVITE, 503 INVITE']);
    }
  });

  it('gets 503 once call control has been down for 15 s, so that the carrier tries another site', async () => {
    const clock = new FakeClock();
    const caller = engine(clock, [ADDRESS_A, ADDRESS_B], ADDRESS_B).phone('patient', 50);
    await clock.advance(10_000);
    callEmergency(caller);
    await clock.advance(5100);
    assert.is(caller.take(), '100 INVITE, 503 INVITE');
  });
});
