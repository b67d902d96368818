/** Two engines with one table: emergencies go on when no application answers (continuity rule 19b). */
import { FakeClock } from '../../../../../../cluster/base/clock.js';
import { seededRng } from '../../../../../../cluster/base/rng.js';
import type { FallbackConfig } from '../../../../../../appliance/sip-engine/config/engine-config.js';
import { assert, spec } from '../../../../../support/spec.js';
import { ADDRESS_A, ADDRESS_B, EngineBench, SDP } from '../engine-bench.js';
import type { VirtualApplication } from '../virtual-application.js';
import type { PhoneCall, VirtualPhone } from '../virtual-phone.js';

const EMERGENCY = `sip:120@${ADDRESS_A}`;
const [LINE_HOST, BACKUP_HOST] = [90, 91];
const HOUSE = '<sip:+861065129000@localhost>';

function tableOf(partner: string): FallbackConfig {
  const line = (host: number) => ({ uri: `sip:120@10.77.1.${String(host)}`, identity: HOUSE });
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

spec('a call for which no application answers', (it) => {
  it('goes to the partner after 2 s, whose application sees the caller, and both can end it', async () => {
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
    // What comes too late is refused, and the caller hears none of it.
    hung.answer('INVITE', 200, {}, SDP);
    assert.match(hung.take(), /NOK/);
    assert.is(a.engine.counts().relayed, 1);
  });

  it('is not asked for a password by the partner, which believes nobody else that', async () => {
    const refuse = () => ({ kind: 'refuse', refusal: { status: 401, reason: 'Unauthorized' } }) as const;
    const { clock, a, b, caller } = makePair('gate', refuse);
    const colleague = b.application();
    callEmergency(caller);
    await clock.advance(2010);
    assert.is(colleague.take(), 'INVITE');
    const mark = colleague.message('INVITE').header('X-Relayed-For') ?? '';
    assert.match(mark, /^udp 10\.77\.1\.50 5060 /);
    const stranger = b.phone('stranger', 66, { localAddress: ADDRESS_B });
    const call = stranger.call();
    call.invite({ headers: { 'X-Relayed-For': mark } });
    assert.match(stranger.take(), /401/);
    assert.is(a.engine.counts().relayed, 1);
  });

  it('goes to a successor that comes in time, and to nobody else', async () => {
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

  it('goes to the partner when the application dies that let it ring, and at once when none was there for long', async () => {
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

  it('rings for as long as its application says that it serves it, and goes to the partner 2 s after the last time', async () => {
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
    it(`stays where it is when its application says no more because it ${end}`, async () => {
      const { clock, a, caller } = makePair();
      const application = a.application();
      const call = callEmergency(caller);
      application.answer('INVITE', 180);
      application.command(`serving|${application.last('INVITE').transactionId}`);
      if (end === 'is answered') application.answer('INVITE', 200, {}, SDP);
      else if (end === 'is cancelled') call.cancel();
      else assert.ok(a.engine.letGo('a', 9));
      await clock.advance(3000);
      assert.is(a.engine.counts().relayed, 0);
    });

  it('goes to the partner at once when the application that let it ring cannot serve it, and never back', async () => {
    const { clock, a, b, caller } = makePair();
    const ill = a.application();
    const colleague = b.application();
    const call = callEmergency(caller);
    ill.answer('INVITE', 180);
    ill.take();
    ill.command(`elsewhere|${ill.last('INVITE').transactionId}`);
    await clock.advance(10);
    assert.is(`${ill.take()}; ${colleague.take()}`, 'CANCEL, OK; INVITE');
    assert.match(ill.last('CANCEL').sipText, 'Sent elsewhere');
    colleague.command(`elsewhere|${colleague.last('INVITE').transactionId}`);
    assert.match(colleague.take(), /^NOK/);
    colleague.answer('INVITE', 200, {}, SDP);
    await clock.advance(10);
    call.ack(caller.last('200 INVITE'));
    await clock.advance(10);
    assert.match(colleague.take(), /ACK$/);
  });

  it('goes outside when the partner has nobody either, as a call of the house, and never back', async () => {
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
      [`sip:120@10.77.1.${String(LINE_HOST)}`, HOUSE, undefined],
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

  it('is known by To where a carrier calls the name that we registered', async () => {
    const { clock, b, caller } = makePair();
    const colleague = b.application();
    const call = caller.call();
    Object.assign(call, { target: `sip:house@${ADDRESS_A}`, remote: '<sip:999@carrier.example>' });
    call.invite();
    await clock.advance(2010);
    assert.is(colleague.message('INVITE').requestUri, `sip:999@${ADDRESS_B}:5060`);
  });

  it('is refused as ever, or waits, when its number is not in the table', async () => {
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
    assert.match(hung.take(), /^NOK/, 'it is still there');
    hung.answer('INVITE', 180);
    assert.is(caller.take(), '180 INVITE');
  });
});

/** What an application does with a call. */
const WAYS = ['away', 'hung', 'answers'] as const;
const RUNS = 60;
const STEP_MS = 100;
const PLAYED_MS = 8000;
/** 2 s here, 1 s at the partner, 1 s for a line that is dead. */
const ANSWERED_MS_MAX = 4200;
/** Who says nothing at all is given up then; only after that a caller who has hung up hears of it. */
const SILENCE_ENDS_MS = 40_000;

spec('emergencies while anything may be dead, in any order', (it) => {
  it(`${String(RUNS)} calls: one answer each, in time, by somebody who could; whoever had it and did not answer is told`, async () => {
    for (let run = 0; run < RUNS; run += 1) {
      const incident = new Incident(`fallback ${String(run)}`);
      await incident.play();
      incident.check();
    }
  });
});

/** One call, and everything that goes wrong around it. */
class Incident {
  readonly #pair: Pair;
  readonly #story: Readonly<Record<string, unknown>>;
  readonly #applications: VirtualApplication[] = [];
  /** Of those, who answers. */
  readonly #willing = new Set<VirtualApplication>();
  readonly #lines: readonly { readonly phone: VirtualPhone; readonly isWell: boolean }[];
  /** What happens, by when. */
  readonly #events: { readonly atMs: number; readonly run: () => void }[] = [];
  readonly #canBeAnswered: boolean;
  readonly #answered = new Set<string>();
  #answeredMs = Infinity;

  constructor(seed: string) {
    const rng = seededRng(seed);
    const pick = (): (typeof WAYS)[number] => WAYS[rng.integer(0, WAYS.length - 1)] ?? 'away';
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
      for (const { phone, isWell } of this.#lines) if (isWell) this.#answerOutside(phone);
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
    if (way === 'away') return undefined;
    const application = bench.application({ id: `app${String(this.#applications.length)}` });
    this.#applications.push(application);
    if (way === 'answers') this.#willing.add(application);
    return application;
  }

  #answerAt(application: VirtualApplication): void {
    for (const id of invitesOf(application))
      if (this.#isFirst(`${application.id} ${id}`)) application.respond(id, 200, {}, SDP);
  }

  #answerOutside(phone: VirtualPhone): void {
    for (const invite of phone.all('INVITE'))
      if (this.#isFirst(`${phone.user} ${invite.via.branch ?? ''}`))
        phone.call(invite).respond(invite, 200, { body: SDP });
  }

  #isFirst(key: string): boolean {
    const isFirst = !this.#answered.has(key);
    this.#answered.add(key);
    return isFirst;
  }

  /** INVITEs that it has and did not answer. */
  #countOpen(application: VirtualApplication): number {
    const cancelled = application.told
      .filter(({ name }) => name === 'CANCEL')
      .map((one) => one.transactionId);
    const isOpen = (id: string): boolean =>
      !cancelled.includes(id) && !this.#answered.has(`${application.id} ${id}`);
    return invitesOf(application).filter(isOpen).length;
  }
}

function invitesOf({ told }: VirtualApplication): readonly string[] {
  return told.filter(({ name }) => name === 'INVITE').map(({ transactionId }) => transactionId);
}

/** Each once, however often it was sent. */
function finalsOf({ received }: VirtualPhone): readonly string[] {
  const finals = received.filter(({ status, cseq }) => status >= 200 && cseq.method === 'INVITE');
  return [...new Set(finals.map(({ status, to }) => `${String(status)} ${to.tag ?? ''}`))];
}
