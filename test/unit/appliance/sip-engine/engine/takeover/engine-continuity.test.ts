/** Calls that outlive the node or the application that handled them (continuity.md, rules 2 and 11 to 14). */
import { FakeClock } from '../../../../../../cluster/base/clock.js';
import { FakeContinuity } from '../../../../../support/fakes/fake-continuity.js';
import { assert, assertRejects, spec } from '../../../../../support/spec.js';
import { answered, stage, type Stage } from '../bench-calls.js';
import { EngineBench, GIVE_UP_MS, SDP, type BenchOptions } from '../engine-bench.js';
import type { VirtualApplication } from '../virtual-application.js';
import type { PhoneCall, RequestSaid } from '../virtual-phone.js';

const TAGS = { tags: ['desk'] };

interface Pair {
  readonly clock: FakeClock;
  readonly stores: readonly [FakeContinuity, FakeContinuity];
  readonly a: EngineBench;
  readonly b: EngineBench;
}

function pair(options: BenchOptions = {}): Pair {
  const clock = new FakeClock();
  const stores = FakeContinuity.pair(clock);
  const a = new EngineBench({ clock, continuity: stores[0], seed: 'node a', ...options });
  const b = new EngineBench({ clock, continuity: stores[1], seed: 'node b', ...options });
  return { clock, stores, a, b };
}

interface Paired extends Pair, Stage {}

function pairedStage(options: BenchOptions = {}): Paired {
  const all = pair(options);
  return { ...all, bench: all.a, app: all.a.application(TAGS), phone: all.a.phone('alice', 50) };
}

interface PairedCall extends Paired {
  readonly call: PhoneCall;
}

async function paired(said: RequestSaid = {}, options: BenchOptions = {}): Promise<PairedCall> {
  const on = pairedStage(options);
  const call = on.phone.call();
  call.invite(said);
  await on.a.settle();
  return { ...on, call };
}

async function pairedAnswered(
  said: RequestSaid = {},
  options: BenchOptions = {},
): Promise<PairedCall & { readonly dialogId: string }> {
  const all = await paired(said, options);
  all.app.answer('INVITE', 200, {}, SDP);
  await all.a.settle();
  all.call.ack(all.phone.last('200 INVITE'));
  const { dialogId } = all.app.last('ACK');
  all.phone.take();
  return { ...all, dialogId };
}

/** Node a is gone, its address has come to b. */
async function takeOver({ a, b, phone }: Paired, generation = 1) {
  a.isDown = () => true;
  const report = b.engine.takeOver('a', generation);
  b.moveHere(phone);
  await b.settle();
  return report;
}

spec('a 2xx and the partner (rule 12)', (it) => {
  const heldBy = async (delayMs: number): Promise<number[]> => {
    const { a, app, stores, clock } = await paired();
    stores[0].setDelayMs(delayMs);
    const startMs = clock.monotonicMs();
    app.answer('INVITE', 200, {}, SDP);
    await a.advance(100);
    return a.times('200 INVITE').map((atMs) => atMs - startMs);
  };

  it('waits until the partner holds its dialog', async () => {
    assert.equal(await heldBy(20), [20]);
  });

  it('waits at most 30 ms', async () => {
    assert.equal(await heldBy(1000), [30]);
  });

  it('does not wait when there is known to be no partner', async () => {
    const { a, app, stores } = await paired();
    stores[0].setDelayMs(1000);
    stores[0].setState('alone');
    app.answer('INVITE', 200, {}, SDP);
    await a.settle();
    assert.is(a.times('200 INVITE').length, 1);
    assert.equal(a.engine.counts().held.alone, 1);
  });

  it('leaves within the same turn without continuity', () => {
    const { app, phone } = stage();
    phone.call().invite();
    app.answer('INVITE', 200, {}, SDP);
    assert.is(phone.take(), '100 INVITE, 200 INVITE');
  });

  it('is echoed to the application when it has left, not before', async () => {
    const { a, app, stores } = await paired();
    stores[0].setDelayMs(20);
    app.take();
    app.answer('INVITE', 200, {}, SDP);
    assert.is(app.take(), '');
    await a.advance(20);
    assert.is(app.take(), 'sent 200 INVITE');
  });

  it('is not given a second time, and not by somebody else, while it waits', async () => {
    const { a, app, phone, stores } = await paired();
    stores[0].setDelayMs(20);
    phone.take();
    app.answer('INVITE', 200, {}, SDP);
    app.answer('INVITE', 486);
    await a.advance(20);
    assert.is(phone.take(), '200 INVITE');
    assert.ok(app.take().includes('NOK Response not sent'));
  });

  it('that the caller has given up by BYE meanwhile becomes a 487', async () => {
    const { a, app, phone, call, stores } = await paired();
    app.answer('INVITE', 180);
    call.learn(phone.last('180 INVITE'));
    stores[0].setDelayMs(20);
    app.answer('INVITE', 200, {}, SDP);
    call.request('BYE');
    app.answer('BYE', 200);
    phone.take();
    await a.advance(20);
    assert.is(phone.take(), '487 INVITE');
    assert.is(a.engine.counts().dialogs.uas, 0);
  });
});

spec('a 100 and the partner (rule 14)', (it) => {
  it('leaves when the partner holds the INVITE', async () => {
    const { a, phone, stores } = pairedStage();
    stores[0].setDelayMs(40);
    phone.call().invite();
    await a.advance(500);
    assert.equal(a.times('100 INVITE'), [40]);
  });

  it('leaves after 150 ms otherwise', async () => {
    const { a, phone, stores } = pairedStage();
    stores[0].setDelayMs(10_000);
    phone.call().invite();
    await a.advance(500);
    assert.equal(a.times('100 INVITE'), [150]);
  });

  it('is not sent after something better; a 180 does not wait', async () => {
    const { a, app, phone, stores } = pairedStage();
    stores[0].setDelayMs(40);
    phone.call().invite();
    app.answer('INVITE', 180);
    assert.is(phone.take(), '180 INVITE');
    await a.advance(500);
    assert.is(phone.take(), '');
  });
});

spec('the store', (it) => {
  it('holds a call as long as it lasts, and nothing of it afterwards', async () => {
    const { a, app, call, stores } = await pairedAnswered();
    assert.ok(stores[0].readAll('a').some(({ key }) => key.startsWith('d/')));
    call.request('BYE');
    app.answer('BYE', 200);
    assert.ok(!stores[0].readAll('a').some(({ key }) => key.startsWith('d/')));
    await a.advance(40_000);
    assert.equal(stores[0].readAll('a'), []);
  });

  it('holds a registration until the phone takes itself off', () => {
    const { a, stores, phone } = pairedStage();
    const registrar = a.application({ routes: ['register'] });
    for (const [seconds, kept] of [
      ['300', 1],
      ['0', 0],
    ] as const) {
      phone.call().request('REGISTER', { headers: { Expires: seconds } });
      registrar.answer('REGISTER', 200);
      assert.is(stores[0].readAll('a').filter(({ key }) => key.startsWith('b/')).length, kept);
    }
  });

  it('forgets what an engine had written that was dead when its address went', async () => {
    const all = await pairedAnswered();
    const ringing = all.phone.call();
    ringing.invite();
    await takeOver(all);
    all.call.request('BYE');
    ringing.cancel();
    await all.b.advance(GIVE_UP_MS);
    const next = new EngineBench({ clock: all.clock, continuity: all.stores[0], seed: 'node a again' });
    next.application(TAGS);
    next.moveHere(all.phone);
    await next.advance(100);
    all.phone.call().invite();
    await next.engine.takeOver('a', 2);
    await next.settle();
    const keys = all.stores[0].readAll('a').map(({ key }) => key);
    assert.equal([keys.length, keys[0]?.startsWith('t/')], [1, true]);
  });

  it('is filled again when it comes back empty', async () => {
    const { stores, a, phone } = await pairedAnswered();
    phone.call().invite();
    await a.settle();
    const before = stores[0].readAll('a').map(({ key }) => key);
    stores[0].restartEmpty();
    assert.equal(
      stores[0]
        .readAll('a')
        .map(({ key }) => key)
        .sort(),
      before.sort(),
    );
  });
});

spec('a takeover: calls that are up', (it) => {
  it('go on: requests of the peer reach the application with the same tags, under the same name', async () => {
    const all = await pairedAnswered();
    const next = all.b.application(TAGS);
    const report = await takeOver(all);
    assert.equal([report.dialogs, report.refused], [1, 0]);
    all.call.request('INVITE', { body: SDP });
    assert.is(next.last('INVITE').dialogId, all.dialogId);
    next.answer('INVITE', 200, {}, SDP);
    await all.b.settle();
    all.call.ack(all.phone.last('200 INVITE'));
    all.call.request('BYE');
    next.answer('BYE', 200);
    assert.is(next.take(), 'INVITE, sent 200 INVITE, ACK, BYE, sent 200 BYE');
    assert.is(all.b.engine.counts().dialogs.uas, 0);
  });

  it('go on: our requests carry tags and route of before, and a CSeq with a gap of 100', async () => {
    const all = await pairedAnswered();
    all.app.requestInDialog(all.dialogId, 'INFO');
    all.call.respond(all.phone.last('INFO'), 200);
    const before = all.phone.last('INFO');
    const next = all.b.application(TAGS);
    await takeOver(all);
    next.requestInDialog(all.dialogId, 'BYE');
    const bye = all.phone.last('BYE');
    assert.ok(bye.cseq.number > before.cseq.number && bye.cseq.number <= before.cseq.number + 101);
    assert.equal([bye.from.tag, bye.to.tag], [before.from.tag, before.to.tag]);
    assert.is(bye.header('From'), before.header('From'));
    assert.is(all.b.sent.at(-1)?.flow.localAddress, '10.77.0.11');
  });

  it('take the last request again when its answer died, for 32 s; an older one gets 500', async () => {
    const all = await pairedAnswered();
    all.call.request('INFO');
    const next = all.b.application(TAGS);
    await takeOver(all);
    // The dialog was written down before the INFO; with the ACK it was at CSeq 1.
    all.call.request('INFO', { cseq: 1 });
    all.call.request('INFO', { cseq: 0 });
    assert.is(next.take(), 'INFO');
    assert.ok(all.phone.take().endsWith('500 INFO'));
    await all.b.advance(GIVE_UP_MS);
    all.phone.take();
    all.call.request('INFO', { cseq: 1 });
    assert.is(all.phone.take(), '500 INFO');
  });

  it('that were ended before are not there', async () => {
    const all = await pairedAnswered();
    all.call.request('BYE');
    all.app.answer('BYE', 200);
    const report = await takeOver(all);
    assert.is(report.dialogs, 0);
  });

  it('are written into the own store under the new generation (rule 11)', async () => {
    const all = await pairedAnswered();
    await takeOver(all, 7);
    const record = all.stores[1].readAll('a').find(({ key }) => key.startsWith('d/'))?.record ?? '{}';
    assert.is((JSON.parse(record) as { gen: number }).gen, 7);
  });

  it('survive a second takeover, back to a node that has been started again', async () => {
    const all = await pairedAnswered();
    await takeOver(all);
    const again = new EngineBench({ clock: all.clock, continuity: all.stores[0], seed: 'node a again' });
    const app = again.application(TAGS);
    const report = await again.engine.takeOver('a', 2);
    again.moveHere(all.phone);
    assert.is(report.dialogs, 1);
    all.call.request('BYE');
    assert.is(app.take(), 'BYE');
  });

  it('wait for their dialog while the records are read', async () => {
    const all = await pairedAnswered();
    const next = all.b.application(TAGS);
    const report = all.b.engine.takeOver('a', 1);
    all.b.moveHere(all.phone);
    all.call.request('BYE');
    const stranger = all.phone.call();
    stranger.remoteTag = 'a-unknown';
    stranger.request('BYE');
    assert.is(all.phone.take(), '');
    await report;
    assert.is(next.take(), 'BYE');
    next.answer('BYE', 200);
    assert.is(all.phone.take(), '481 BYE, 200 BYE');
  });

  it('wait for their dialog also when the address is here before the order to take over', async () => {
    const all = await pairedAnswered();
    const next = all.b.application(TAGS);
    all.b.moveHere(all.phone);
    all.call.request('BYE');
    await all.b.advance(100);
    assert.is(all.phone.take(), '');
    await takeOver(all);
    next.answer('BYE', 200);
    assert.is(all.phone.take(), '200 BYE');
    all.call.request('BYE');
    await all.b.advance(1499);
    assert.is(all.phone.take(), '');
    await all.b.advance(1);
    assert.is(all.phone.take(), '481 BYE');
  });

  it('by which a peer asks whether the call is there still wait for it as well', async () => {
    const all = await pairedAnswered();
    const next = all.b.application({ ...TAGS, routes: ['invite', 'options'] });
    all.b.moveHere(all.phone);
    all.call.request('OPTIONS');
    assert.is(all.phone.take(), '');
    await takeOver(all);
    assert.is(next.last('OPTIONS').dialogId, all.dialogId);
  });

  it('are forgotten where the address has been, unless it has come back', async () => {
    const all = await pairedAnswered();
    await takeOver(all, 2);
    all.b.engine.letGo('a', 1);
    all.a.engine.letGo('a', 2);
    await all.b.advance(10_000);
    assert.is(all.a.engine.counts().dialogs.uas, 1);
    all.b.engine.forgetLeft('a', 1);
    all.a.engine.forgetLeft('a', 2);
    assert.is(all.b.engine.counts().dialogs.uas, 1);
    assert.is(all.a.engine.counts().dialogs.uas, 0);
    assert.is(all.phone.take(), '');
  });

  it('go on where they were when the partner has died before it had taken them', async () => {
    const all = await pairedAnswered();
    const early = all.phone.call();
    early.invite();
    await all.a.settle();
    all.app.take();
    all.a.engine.letGo('a', 1);
    await all.a.engine.takeOver('a', 2, true);
    assert.is(all.app.take(), 'INVITE');
    all.app.command('dialogs|desk');
    assert.equal(JSON.parse(all.app.told.at(-1)?.fields[4] ?? ''), [all.dialogId]);
    all.app.command(`adopt|${all.dialogId}`);
    const record = all.stores[0].readAll('a').find(({ key }) => key.startsWith('d/'))?.record ?? '{}';
    assert.is((JSON.parse(record) as { gen: number }).gen, 2);
    all.app.take();
    await all.a.advance(6000);
    all.call.request('BYE');
    assert.is(all.app.take(), 'BYE');
  });

  it('ring on when their address goes to the partner and comes back', async () => {
    const all = await paired();
    all.app.take();
    await takeOver(all);
    const there = all.b.application(TAGS);
    assert.is(there.take(), 'INVITE');
    all.a.engine.letGo('a', 1);
    all.a.isDown = () => false;
    const back = all.a.engine.takeOver('a', 2);
    all.a.moveHere(all.phone);
    await all.a.settle();
    assert.is((await back).pendingServer, 1);
    assert.is(all.app.take(), 'INVITE');
    all.app.answer('INVITE', 200, {}, SDP);
    await all.a.settle();
    assert.ok(all.phone.take().endsWith('200 INVITE'));
  });

  it('are offered to nobody where their address is not', async () => {
    const clock = new FakeClock();
    let isHere = true;
    const bench = new EngineBench({ clock, isHeld: () => isHere });
    const app = bench.application(TAGS);
    const call = bench.phone('alice', 50).call();
    call.invite();
    assert.is(app.take(), 'INVITE');
    isHere = false;
    bench.loseApplication(app);
    assert.is(bench.application(TAGS).take(), '');
  });

  it('leave those alone that have come since the address is here, however late the order comes', async () => {
    let isHere = false;
    const all = await pairedAnswered({}, { isHeld: () => isHere });
    const next = all.b.application(TAGS);
    all.b.engine.lookForAddresses();
    await all.b.advance(100);
    isHere = true;
    all.b.moveHere(all.phone);
    const early = all.phone.call();
    early.invite();
    next.answer('INVITE', 200, {}, SDP);
    await all.b.settle();
    early.ack(all.phone.last('200 INVITE'));
    all.phone.call().invite();
    await all.b.advance(5000);
    const report = await takeOver(all);
    assert.equal([report.dialogs, all.b.engine.counts().dialogs.uas], [1, 2]);
    all.phone.take();
    next.answer('INVITE', 486);
    assert.is(all.phone.take(), '486 INVITE');
  });

  it('that have ended while the address was away are not there, though nobody has said that it went', async () => {
    let isHere = true;
    const all = await pairedAnswered({}, { isHeld: () => isHere });
    isHere = false;
    all.a.engine.lookForAddresses();
    await all.a.advance(100);
    isHere = true;
    const { dialogs } = await all.a.engine.takeOver('a', 2);
    assert.equal([dialogs, all.a.engine.counts().dialogs.uas], [0, 0]);
  });

  it('are adopted by an application that asks for them, with what it had stored', async () => {
    const all = await pairedAnswered();
    all.app.command(`payload|${all.dialogId}`, '', {}, '{"seat":7}');
    await takeOver(all);
    const next = all.b.application({ tags: ['other'] });
    next.command('dialogs|desk');
    next.command(`adopt|${all.dialogId}`);
    const [list, adopted] = next.told;
    assert.equal(JSON.parse(list?.fields[4] ?? ''), [all.dialogId]);
    const told = JSON.parse(adopted?.fields[4] ?? '{}') as Record<string, unknown>;
    assert.is(told['payload'], '{"seat":7}');
    assert.is(told['role'], 'uas');
    assert.is(told['callId'], all.call.callId);
    all.call.request('INFO');
    assert.ok(next.take().endsWith('INFO'));
  });
});

spec('an engine that is told to end', (it) => {
  it('leaves calls, callers and ringing phones to the next one, and tells nobody', async () => {
    const all = await pairedAnswered();
    all.phone.call().invite();
    all.app.request('INVITE sip:alice@10.77.1.50', {}, SDP);
    all.phone.call(all.phone.last('INVITE')).respond(all.phone.last('INVITE'), 180);
    await all.a.settle();
    all.phone.take();
    all.a.engine.close();
    all.a.loseApplication(all.app);
    assert.is(all.phone.take(), '');
    const next = new EngineBench({ clock: all.clock, continuity: all.stores[0], seed: 'node a again' });
    const { dialogs, pendingServer, pendingClient } = await next.engine.resume('a');
    assert.equal([dialogs, pendingServer, pendingClient], [2, 1, 1]);
  });
});

spec('an engine whose process died while live state is away', (it) => {
  const restarted = async () => {
    const all = await pairedAnswered();
    const next = new EngineBench({ clock: all.clock, continuity: all.stores[0], seed: 'node a again' });
    all.stores[0].setState('away');
    const resumed = next.engine.resume('a');
    const app = next.application(TAGS);
    next.moveHere(all.phone);
    await next.advance(3000);
    return { ...all, next, resumed, app };
  };

  it('goes on with its calls when it is back; who speaks in one meanwhile waits', async () => {
    const { next, resumed, app, stores, call, phone } = await restarted();
    call.request('BYE');
    await next.advance(5000);
    assert.is(phone.take(), '100 BYE');
    stores[0].setState('paired');
    await next.advance(100);
    assert.is((await resumed).dialogs, 1);
    assert.is(app.take(), 'BYE');
  });

  it('goes on with the calls of the partner when it is told to, and not with its own of before', async () => {
    const { next, resumed, stores } = await restarted();
    await next.engine.takeOver('a', 2);
    stores[0].setState('paired');
    await Promise.all([assertRejects(resumed, /generation/), next.advance(100)]);
    assert.is(next.engine.counts().dialogs.uas, 0);
  });
});

spec('a dialog that goes to the other service address', (it) => {
  const read = ({ app, dialogId }: { app: VirtualApplication; dialogId: string }): string => {
    app.command(`read|${dialogId}`);
    return app.told.at(-1)?.fields[4] ?? '';
  };

  it('shows it with the next re-INVITE, and goes with it from then on', async () => {
    const all = await pairedAnswered();
    all.app.command(`take|b`, '', {}, read(all));
    all.app.requestInDialog(all.dialogId, 'INVITE', {}, SDP);
    const invite = all.phone.last('INVITE');
    assert.match(invite.header('Contact') ?? '', /@?10\.77\.0\.12:5060/);
    assert.match(invite.header('Via') ?? '', / 10\.77\.0\.12:5060/);
    assert.is(invite.callId, all.call.callId);
    await all.a.settle();
    all.a.isDown = () => true;
    assert.is((await all.b.engine.takeOver('a', 1)).dialogs, 0);
    assert.is((await all.b.engine.takeOver('b', 1)).dialogs, 1);
  });

  it('goes on at the partner, and is forgotten here without a word', async () => {
    const all = await pairedAnswered();
    const record = read(all);
    const next = all.b.application(TAGS);
    next.command('take|b', '', {}, record);
    all.app.command(`forget|${all.dialogId}`);
    assert.is(all.phone.take(), '');
    assert.is(all.a.engine.counts().dialogs.uas, 0);
    all.b.moveHere(all.phone);
    next.requestInDialog(all.dialogId, 'BYE');
    assert.ok(all.phone.last('BYE').cseq.number > 100);
  });

  it('is refused where there is no such address, and so is what is no record', async () => {
    const all = await pairedAnswered();
    const record = read(all);
    for (const [fields, text, problem] of [
      ['take|c', record, /no service address c/],
      ['take|b', '{"v":1}', /not a snapshot of a dialog/],
      ['take|b', 'rubbish', /JSON/],
      ['read|nothing', '', /unable to find dialog/],
    ] as const) {
      all.app.command(fields, '', {}, text);
      assert.match(all.app.told.at(-1)?.name ?? '', problem);
    }
    all.call.request('BYE');
    all.app.answer('BYE', 200);
    assert.is(all.phone.take(), '200 BYE');
  });
});

spec('a takeover: INVITEs', (it) => {
  it('that rang are offered again under the same name, and answered with the same To tag', async () => {
    const all = await paired();
    all.app.answer('INVITE', 180);
    const { tag } = all.phone.last('180 INVITE').to;
    const next = all.b.application(TAGS);
    const report = await takeOver(all);
    assert.is(report.pendingServer, 1);
    assert.is(next.last('INVITE').transactionId, all.app.last('INVITE').transactionId);
    next.answer('INVITE', 200, {}, SDP);
    await all.b.settle();
    assert.is(all.phone.last('200 INVITE').to.tag, tag);
    all.call.ack(all.phone.last('200 INVITE'));
    assert.is(next.take(), 'INVITE, sent 200 INVITE, ACK');
    assert.is(next.last('ACK').transactionId, next.last('INVITE').transactionId);
    assert.is(all.b.engine.counts().dialogs.uas, 1);
  });

  it('of callers who require reliable responses ring on, and what was sent is acknowledged (RFC 3262 3)', async () => {
    const all = await paired({ headers: { Require: '100rel' } });
    all.app.answer('INVITE', 180);
    const rings = all.phone.last('180 INVITE');
    const next = all.b.application(TAGS);
    await takeOver(all);
    all.phone.take();
    all.call.learn(rings);
    all.call.request('PRACK', { headers: { RAck: `${String(rings.rseq)} 1 INVITE` } });
    next.answer('INVITE', 180);
    await all.b.advance(GIVE_UP_MS);
    assert.is(all.phone.take(), '200 PRACK, 180 INVITE');
    next.answer('INVITE', 200, {}, SDP);
    await all.b.settle();
    assert.is(all.phone.take(), '200 INVITE');
  });

  it('are not told twice when the caller repeats them', async () => {
    const all = await paired();
    const next = all.b.application(TAGS);
    await takeOver(all);
    all.call.repeat();
    assert.is(next.take(), 'INVITE');
  });

  it('can be given up by their caller', async () => {
    const all = await paired();
    const next = all.b.application(TAGS);
    await takeOver(all);
    all.phone.take();
    all.call.cancel();
    assert.is(all.phone.take(), '200 CANCEL, 487 INVITE');
    assert.is(next.take(), 'INVITE, CANCEL');
  });

  it('wait for an application for some seconds', async () => {
    const all = await paired();
    await takeOver(all);
    await all.b.advance(4000);
    const next = all.b.application(TAGS);
    assert.is(next.take(), 'INVITE');
    await all.b.advance(10_000);
    assert.ok(!all.phone.take().includes('503'));
  });

  it('are refused with 503 when none comes', async () => {
    const all = await paired();
    await takeOver(all);
    await all.b.advance(5000);
    assert.ok(all.phone.take().endsWith('503 INVITE'));
  });

  it('that were answered get their 200 again, until the ACK', async () => {
    const all = await paired();
    all.app.answer('INVITE', 200, {}, SDP);
    await all.a.settle();
    const first = all.a.sent.findLast(({ message }) => message.status === 200)?.bytes;
    all.phone.take();
    const next = all.b.application(TAGS);
    const report = await takeOver(all);
    assert.equal([report.finals, report.pendingServer], [1, 0]);
    await all.b.advance(20);
    assert.is(all.phone.take(), '200 INVITE');
    assert.equal(all.b.sent.at(-1)?.bytes, first);
    await all.b.advance(500);
    assert.is(all.phone.take(), '200 INVITE');
    all.call.ack(all.phone.last('200 INVITE'));
    await all.b.advance(GIVE_UP_MS);
    assert.is(all.phone.take(), '');
    assert.is(next.take(), 'ACK');
    assert.is(next.last('ACK').transactionId, all.app.last('INVITE').transactionId);
  });

  it('that were answered and are never acknowledged end with BYE', async () => {
    const all = await paired();
    all.app.answer('INVITE', 200, {}, SDP);
    await all.a.settle();
    const next = all.b.application(TAGS);
    await takeOver(all);
    await all.b.advance(GIVE_UP_MS);
    assert.ok(all.phone.take().endsWith('BYE'));
    assert.is(next.take(), 'unsolicited BYE');
  });

  it('that were answered do not ring again when the caller repeats them', async () => {
    const all = await paired();
    all.app.answer('INVITE', 200, {}, SDP);
    await all.a.settle();
    const next = all.b.application(TAGS);
    await takeOver(all);
    all.call.repeat();
    assert.is(next.take(), '');
  });

  it('that were refused do not ring again, either', async () => {
    const all = await paired();
    all.app.answer('INVITE', 486);
    all.phone.take();
    const next = all.b.application(TAGS);
    await takeOver(all);
    all.call.repeat();
    assert.is(next.take(), '');
    assert.is(all.phone.take(), '486 INVITE');
    all.call.ackRefusal(all.phone.last('486 INVITE'));
  });

  it('that were given up or refused by the engine do not ring again', async () => {
    const all = await paired();
    all.call.cancel();
    all.phone.take();
    const next = all.b.application(TAGS);
    const report = await takeOver(all);
    assert.equal([report.pendingServer, report.finals], [0, 1]);
    assert.is(next.take(), '');
    all.call.repeat();
    assert.is(all.phone.take(), '487 INVITE');
  });

  it('of a change of a call go on in that call, without the peer asking again', async () => {
    const all = await pairedAnswered();
    all.stores[0].setDelayMs(40);
    all.call.request('INVITE', { body: SDP });
    assert.is(all.phone.take(), '');
    await all.a.advance(40);
    assert.is(all.phone.take(), '100 INVITE');
    const next = all.b.application(TAGS);
    await takeOver(all);
    assert.is(next.take(), 'INVITE');
    assert.is(next.last('INVITE').dialogId, all.dialogId);
    assert.is(next.last('INVITE').transactionId, all.app.last('INVITE').transactionId);
    all.call.repeat();
    assert.is(next.take(), '');
    next.answer('INVITE', 200, {}, SDP);
    await all.b.settle();
    assert.ok(all.phone.take().endsWith('200 INVITE'));
  });

  it('that came back empty-handed are sent in turns of ten, ten milliseconds apart', async () => {
    const all = pairedStage();
    const calls = Array.from({ length: 25 }, () => all.phone.call());
    for (const call of calls) {
      call.invite();
      all.app.answer('INVITE', 200, {}, SDP);
    }
    await all.a.settle();
    const startMs = all.clock.monotonicMs();
    await takeOver(all);
    await all.b.advance(100);
    const times = all.b.times('200 INVITE').map((atMs) => atMs - startMs);
    const perTick = new Map<number, number>();
    for (const atMs of times)
      perTick.set(Math.floor(atMs / 10), (perTick.get(Math.floor(atMs / 10)) ?? 0) + 1);
    assert.is(times.length, 25);
    assert.ok(
      [...perTick.values()].every((count) => count <= 10),
      JSON.stringify([...perTick]),
    );
  });
});

/** The application of node a has called Alice, who rings. */
async function ringingOutside() {
  const all = pairedStage();
  all.app.request('INVITE sip:alice@10.77.1.50', {}, SDP);
  const invite = all.phone.last('INVITE');
  const call = all.phone.call(invite);
  call.respond(invite, 180);
  await all.a.settle();
  const { dialogId } = all.app.last('180 INVITE');
  all.phone.take();
  return { ...all, invite, call, dialogId };
}

spec('a takeover: INVITEs of ours', (it) => {
  it('bring their answer to whoever has adopted the early dialog', async () => {
    const all = await ringingOutside();
    const next = all.b.application(TAGS);
    const report = await takeOver(all);
    assert.equal([report.pendingClient, report.dialogs], [1, 1]);
    next.command(`adopt|${all.dialogId}`);
    next.take();
    all.call.respond(all.invite, 200, { body: SDP });
    assert.is(next.take(), '200 INVITE');
    next.requestInDialog(all.dialogId, 'ACK');
    assert.is(all.phone.take(), 'ACK');
    assert.is(all.phone.last('ACK').cseq.number, all.invite.cseq.number);
    next.requestInDialog(all.dialogId, 'BYE');
    assert.is(all.phone.take(), 'BYE');
  });

  it('are given up when nobody adopts them', async () => {
    const all = await ringingOutside();
    await takeOver(all);
    await all.b.advance(5000);
    assert.is(all.phone.take(), 'CANCEL');
    all.call.respond(all.phone.last('CANCEL'), 200);
    all.call.respond(all.invite, 487);
    assert.is(all.phone.take(), 'ACK');
    assert.is(all.b.engine.counts().dialogs.uac, 0);
  });

  it('that are answered while nobody is there are acknowledged and ended', async () => {
    const all = await ringingOutside();
    await takeOver(all);
    all.call.respond(all.invite, 200, { body: SDP });
    assert.is(all.phone.take(), 'ACK, BYE');
  });

  it('that have their answer are not written down any more: nobody is called or cancelled again', async () => {
    const all = await ringingOutside();
    all.call.respond(all.invite, 200, { body: SDP });
    all.app.requestInDialog(all.dialogId, 'ACK');
    const report = await takeOver(all);
    assert.equal([report.pendingClient, report.dialogs], [0, 1]);
    all.phone.take();
    await all.b.advance(GIVE_UP_MS);
    assert.is(all.phone.take(), '');
  });

  it('whose ACK died with the node get it when the phone answers again', async () => {
    const all = await ringingOutside();
    all.call.respond(all.invite, 200, { body: SDP });
    all.phone.take();
    await takeOver(all);
    all.call.respond(all.invite, 200, { body: SDP });
    assert.is(all.phone.take(), 'ACK');
    assert.is(all.b.engine.counts().dialogs.uac, 1);
  });

  it('of an address that has left are forgotten where they came from', async () => {
    const all = await ringingOutside();
    all.a.engine.letGo('a', 1);
    await all.a.advance(65_000);
    assert.equal(all.stores[0].readAll('a'), []);
    assert.is(all.phone.take(), '');
  });

  it('within a call are asked again by whoever has it: their late answers do not end it', async () => {
    const all = await pairedAnswered();
    all.app.requestInDialog(all.dialogId, 'INVITE', {}, SDP);
    const late = all.phone.last('INVITE');
    const next = all.b.application(TAGS);
    await takeOver(all);
    next.command(`adopt|${all.dialogId}`);
    all.phone.take();
    await all.b.advance(2000);
    assert.is(all.phone.take(), '');
    all.call.respond(late, 200, { body: SDP });
    assert.is(all.phone.take(), 'ACK');
    next.requestInDialog(all.dialogId, 'INVITE', {}, SDP);
    assert.is(all.phone.take(), 'INVITE');
  });

  it('within a call, from a partner of an earlier release, are refused even when the call is not there', async () => {
    const all = await ringingOutside();
    const [invite] = all.stores[0].readAll('a').filter(({ key }) => key.startsWith('t/'));
    const within = (invite?.record ?? '').replace(
      'To: <sip:alice@10.77.1.50>',
      'To: <sip:alice@10.77.1.50>;tag=phone',
    );
    assert.ok(within !== invite?.record);
    all.stores[0].put('a', invite?.key ?? '', within);
    const report = await takeOver(all);
    assert.equal([report.pendingClient, report.refused], [0, 1]);
  });
});

/** Tina's phone is on TCP, and its only connection dies with node a. */
function stageOnTcp(options: BenchOptions = {}): Paired {
  const all = pair(options);
  const phone = all.a.phone('tina', 80, { protocol: 'tcp', connectionId: 7, remotePort: 41_234 });
  return { ...all, bench: all.a, app: all.a.application(TAGS), phone };
}

/** @returns the next application; nobody listens where the phone was */
async function takeOverFromTcp(all: Paired): Promise<VirtualApplication> {
  const next = all.b.application({ ...TAGS, routes: ['invite', 'register'] });
  await takeOver(all);
  all.b.isDown = ({ remotePort }) => remotePort === 41_234;
  all.phone.take();
  return next;
}

function connectAnew({ b, phone }: Paired): void {
  phone.flow = { ...phone.flow, connectionId: 8, remotePort: 42_000 };
  b.connections.add(8);
  b.moveHere(phone);
}

function registerAnew(all: Paired, next: VirtualApplication): void {
  connectAnew(all);
  all.phone.call().request('REGISTER', { headers: { Expires: '300' } });
  next.answer('REGISTER', 200);
  all.phone.take();
}

spec('a takeover: a phone whose connection has died with the node', (it) => {
  /** It rings, and whoever has adopted its dialog does not want it any more. */
  const givenUp = async (options: BenchOptions = {}) => {
    const all = stageOnTcp(options);
    all.app.request('INVITE sip:tina@10.77.1.80:41234;transport=tcp', {}, SDP);
    const invite = all.phone.last('INVITE');
    const call = all.phone.call(invite);
    call.respond(invite, 180);
    await all.a.settle();
    const { dialogId } = all.app.last('180 INVITE');
    const next = await takeOverFromTcp(all);
    next.command(`adopt|${dialogId}`);
    next.requestInDialog(dialogId, 'BYE');
    return { ...all, next, invite, call };
  };

  it('rings until it is back, and no longer', async () => {
    const all = await givenUp();
    await all.b.advance(3000);
    assert.is(all.phone.take(), '');
    registerAnew(all, all.next);
    await all.b.advance(500);
    assert.is(all.phone.take(), 'BYE');
  });

  it('is left alone while its call may go on at the partner, who has the address', async () => {
    let isHere = true;
    const all = await givenUp({ isHeld: () => isHere });
    registerAnew(all, all.next);
    isHere = false;
    await all.b.advance(3000);
    assert.is(all.phone.take(), '');
    isHere = true;
    await all.b.advance(500);
    assert.is(all.phone.take(), 'BYE');
  });

  it('that is picked up for nobody is hung up at once', async () => {
    const all = await givenUp();
    connectAnew(all);
    all.call.respond(all.invite, 200, { body: SDP });
    assert.is(all.phone.take(), 'ACK, BYE');
  });

  it('and has called somebody who is busy hears so when it is back', async () => {
    const all = stageOnTcp();
    const call = all.phone.call();
    call.invite();
    const next = await takeOverFromTcp(all);
    next.answer('INVITE', 486);
    await all.b.advance(3000);
    assert.is(all.phone.take(), '');
    registerAnew(all, next);
    await all.b.advance(4000);
    assert.is(all.phone.take(), '486 INVITE');
    call.ackRefusal(all.phone.last('486 INVITE'));
    await all.b.advance(GIVE_UP_MS);
    assert.is(all.phone.take(), '');
  });

  it('and listens where its Via says is told there that somebody is busy (RFC 3261 18.2.2)', async () => {
    const all = stageOnTcp();
    all.phone.call().invite({ via: 'SIP/2.0/TCP 10.77.1.80;branch=z9hG4bK-carrier' });
    const next = await takeOverFromTcp(all);
    all.b.place(all.phone, 'tcp', '10.77.1.80', 5060);
    next.answer('INVITE', 486);
    assert.is(all.phone.take(), '486 INVITE');
  });
});

spec('a takeover: the rest', (it) => {
  it('a session that we refresh is refreshed soon, at most 30 s later', async () => {
    const timer = { Supported: 'timer', 'Session-Expires': '1800;refresher=uas' };
    const all = await pairedAnswered({ headers: timer });
    await takeOver(all);
    let waitedMs = 0;
    for (; waitedMs < 30_500 && all.b.times('INVITE').length === 0; waitedMs += 100) await all.b.advance(100);
    assert.ok(waitedMs >= 1000 && waitedMs <= 30_100, String(waitedMs));
    assert.is(all.phone.take(), 'INVITE');
    all.call.respond(all.phone.last('INVITE'), 200, { body: SDP });
    assert.is(all.phone.take(), 'ACK');
  });

  it('a peer that refreshes has the whole interval again, whatever the clock of its node said', async () => {
    const timer = { Supported: 'timer', 'Session-Expires': '200;refresher=uac' };
    const all = await pairedAnswered({ headers: timer });
    all.clock.jumpWall(300_000);
    await takeOver(all);
    await all.b.advance(199_000);
    assert.is(all.phone.take(), '');
    await all.b.advance(1200);
    assert.is(all.phone.take(), 'BYE');
  });

  it('a session whose time was over while nobody was there is refreshed at once', async () => {
    const timer = { Supported: 'timer', 'Session-Expires': '200;refresher=uas' };
    const all = await pairedAnswered({ headers: timer });
    all.clock.jumpWall(150_000);
    await takeOver(all);
    await all.b.advance(20);
    assert.is(all.phone.take(), 'INVITE');
  });

  it('a registered phone is reached the way it came', async () => {
    const all = pairedStage();
    const registrar = all.a.application({ routes: ['register'] });
    const nated = all.a.phone('nora', 99, { remotePort: 33_000 });
    nated.call().request('REGISTER', { contact: '<sip:nora@192.168.1.2>', headers: { Expires: '300' } });
    registrar.answer('REGISTER', 200, { Contact: '<sip:nora@192.168.1.2>;expires=300' });
    const report = await takeOver(all);
    all.b.moveHere(nated);
    assert.is(report.bindings, 1);
    all.b.application().request('INVITE sip:nora@192.168.1.2', {}, SDP);
    assert.ok(nated.take().endsWith('INVITE'));
  });

  it('the Contact of a registered phone is still refused to others', async () => {
    const all = pairedStage({ identify: ({ from }) => from.uri });
    const registrar = all.a.application({ routes: ['register'] });
    const contact = '<sip:nora@192.168.1.2>';
    all.a.phone('nora', 99).call().request('REGISTER', { contact });
    registrar.answer('REGISTER', 200);
    await takeOver(all);
    const mallory = all.b.phone('mallory', 66);
    mallory.call().request('REGISTER', { contact });
    assert.is(mallory.take(), '403 REGISTER');
  });

  it('a record that cannot be read costs that record alone', async () => {
    const all = await pairedAnswered();
    const bad = [
      'no json',
      '{"v":1}',
      'null',
      '{"v":99,"gen":1,"dialog":{}}',
      '[]',
      '{"record":{"kind":"?"}}',
    ];
    for (const [index, record] of bad.entries()) {
      for (const kind of ['d', 't', 'b']) all.stores[0].put('a', `${kind}/bad${String(index)}`, record);
    }
    const report = await takeOver(all);
    assert.is(report.dialogs, 1);
    assert.is(report.refused, bad.length * 3);
  });

  it('with a generation that is behind is refused, and nothing is imported', async () => {
    const all = await pairedAnswered();
    const { a, b } = all;
    await takeOver({ ...all, phone: a.phone('other', 70) }, 5);
    await assertRejects(b.engine.takeOver('a', 4), /generation/);
    await assertRejects(stage().bench.engine.takeOver('a', 1), /store of its partner/);
  });

  it('of a store that cannot be read fails, and requests that waited are answered when nobody tries again', async () => {
    const all = await pairedAnswered();
    all.stores[1].setPartnerUnreadable(true);
    const report = all.b.engine.takeOver('a', 1);
    all.b.moveHere(all.phone);
    all.call.request('BYE');
    await assertRejects(report);
    assert.is(all.phone.take(), '');
    await all.b.advance(1500);
    assert.is(all.phone.take(), '481 BYE');
  });
});

/** A call whose application is gone. */
function orphaned(tags: readonly string[] = ['desk']) {
  const on = stage({}, { tags });
  const call = on.phone.call();
  call.invite();
  on.app.answer('INVITE', 200, {}, SDP);
  call.ack(on.phone.last('200 INVITE'));
  const { dialogId } = on.app.last('ACK');
  on.bench.loseApplication(on.app);
  on.phone.take();
  return { ...on, call, dialogId };
}

spec('an application that goes away', (it) => {
  it('leaves its calls to the next with the same tags', () => {
    const { bench, phone, call, dialogId } = orphaned();
    const stranger = bench.application({ tags: ['other'] });
    const next = bench.application(TAGS);
    call.request('INFO');
    assert.is(next.take(), 'INFO');
    assert.is(next.last('INFO').dialogId, dialogId);
    next.answer('INFO', 200);
    next.requestInDialog(dialogId, 'BYE');
    assert.is(phone.take(), '200 INFO, BYE');
    assert.is(stranger.take(), '');
  });

  it('leaves requests in its calls waiting for the next, for some seconds', async () => {
    const { bench, phone, call } = orphaned();
    call.request('INFO');
    assert.is(phone.take(), '');
    await bench.advance(3000);
    const next = bench.application(TAGS);
    assert.is(next.take(), 'INFO');
    next.answer('INFO', 200);
    assert.is(phone.take(), '200 INFO');
    await bench.advance(5000);
    assert.is(phone.take(), '');
  });

  it('costs a request 503 when nobody comes', async () => {
    const { bench, phone, call } = orphaned();
    call.request('INFO');
    await bench.advance(5000);
    // The 100 keeps the peer from asking all the time (RFC 4320 4.1).
    assert.is(phone.take(), '100 INFO, 503 INFO');
  });

  it('does not keep anybody from hanging up: BYE gets its 200', () => {
    const { bench, phone, call } = orphaned();
    call.request('BYE');
    assert.is(phone.take(), '200 BYE');
    assert.is(bench.engine.counts().dialogs.uas, 0);
  });

  it('with a BYE in its hands leaves it to the engine to answer', () => {
    const on = stage();
    const call = on.phone.call();
    call.invite();
    on.app.answer('INVITE', 200, {}, SDP);
    call.ack(on.phone.last('200 INVITE'));
    call.request('BYE');
    on.phone.take();
    on.bench.loseApplication(on.app);
    assert.is(on.phone.take(), '200 BYE');
  });

  const pending = (isRinging: boolean): Stage & { call: PhoneCall } => {
    const on = stage();
    const call = on.phone.call();
    call.invite();
    if (isRinging) on.app.answer('INVITE', 180);
    on.phone.take();
    return { ...on, call };
  };
  const successorOf = ({ bench, app }: Stage): VirtualApplication => {
    const next = bench.application();
    bench.loseApplication(app);
    return next;
  };

  for (const isRinging of [false, true]) {
    it(`gives ${isRinging ? 'a ringing' : 'an unanswered'} INVITE to its successor, which answers it`, () => {
      const on = pending(isRinging);
      const next = successorOf(on);
      assert.is(next.take(), 'INVITE');
      assert.is(next.last('INVITE').transactionId, on.app.last('INVITE').transactionId);
      next.answer('INVITE', 200, {}, SDP);
      on.call.ack(on.phone.last('200 INVITE'));
      on.call.request('BYE');
      assert.is(next.take(), 'sent 200 INVITE, ACK, BYE');
    });
  }

  it('hands a ringing call over for good: what follows goes to who answered, whatever its tags', () => {
    const on = stage({}, TAGS);
    const call = on.phone.call();
    call.invite();
    on.app.answer('INVITE', 180);
    const next = on.bench.application({ tags: ['other'] });
    on.bench.loseApplication(on.app);
    const again = on.bench.application(TAGS);
    assert.is(next.take(), 'INVITE');
    next.answer('INVITE', 200, {}, SDP);
    call.ack(on.phone.last('200 INVITE'));
    call.request('INFO');
    assert.is(next.take(), 'sent 200 INVITE, ACK, INFO');
    assert.is(again.take(), '');
    next.answer('INFO', 200);
    // A later successor is looked for by the tags of the one that answered.
    on.bench.loseApplication(next);
    const twin = on.bench.application({ tags: ['other'] });
    call.request('BYE');
    assert.is(twin.take(), 'BYE');
  });

  it('costs a caller 503 when no successor comes in time', async () => {
    const on = pending(false);
    on.bench.loseApplication(on.app);
    await on.bench.advance(4900);
    assert.is(on.phone.take(), '');
    await on.bench.advance(200);
    assert.is(on.phone.take(), '503 INVITE');
  });

  it('lets callers who come meanwhile wait for its return', async () => {
    const on = stage();
    on.bench.loseApplication(on.app);
    on.phone.call().invite();
    assert.is(on.phone.take(), '100 INVITE');
    await on.bench.advance(1000);
    const next = on.bench.application();
    assert.is(next.take(), 'INVITE');
  });

  it('keeps no phone from registering or subscribing: whoever asks meanwhile waits as well', async () => {
    for (const verb of ['register', 'subscribe']) {
      const method = verb.toUpperCase();
      const bench = new EngineBench();
      const phone = bench.phone('alice', 50);
      phone.call().request(method);
      const app = bench.application({ routes: [verb] });
      assert.is(app.take(), method, 'nobody was there yet');
      bench.loseApplication(app);
      phone.call().request(method);
      await bench.advance(1000);
      const next = bench.application({ routes: [verb] });
      assert.is(next.take(), `${method}, ${method}`);
      assert.is(phone.take(), '');
    }
  });

  it('tells a phone to ask again soon when no successor comes in time', async () => {
    const bench = new EngineBench();
    const phone = bench.phone('alice', 50);
    phone.call().request('REGISTER');
    await bench.advance(5100);
    assert.is(phone.take(), '100 REGISTER, 503 REGISTER');
    assert.is(phone.last('503 REGISTER').retryAfter, 5);
  });

  it('whose caller gives up while nobody is there gets his 487', () => {
    const on = pending(false);
    on.bench.loseApplication(on.app);
    on.call.cancel();
    assert.is(on.phone.take(), '200 CANCEL, 487 INVITE');
  });
});

spec('adopt, dialogs and payload', (it) => {
  it('list the orphans of a tag, and hand one over', () => {
    const { bench, call, dialogId } = orphaned();
    const next = bench.application({ tags: ['other'] });
    next.command('dialogs|other');
    next.command('dialogs|desk');
    assert.is(next.take(), `OK [], OK ${JSON.stringify([dialogId])}`);
    next.command(`adopt|${dialogId}`);
    const told = JSON.parse(next.told.at(-1)?.fields[4] ?? '{}') as Record<string, Record<string, string>>;
    assert.is(told['remote']?.['tag'], call.localTag);
    assert.is(told['local']?.['tag'], call.remoteTag);
    assert.is(told['remote']?.['sdp'], SDP);
    assert.is(told['local']?.['sdp'], SDP);
    next.command('dialogs|desk');
    assert.ok(next.take().endsWith('OK []'));
    call.request('INFO');
    assert.is(next.take(), 'INFO');
  });

  it('list nothing of an address that is at the partner now: its calls go on there', () => {
    let isHere = true;
    const on = answered(stage({ isHeld: () => isHere }, TAGS));
    isHere = false;
    on.bench.loseApplication(on.app);
    const next = on.bench.application(TAGS);
    next.command('dialogs|desk');
    assert.is(next.take(), 'OK []');
    isHere = true;
    next.command('dialogs|desk');
    assert.is(next.take(), `OK ${JSON.stringify([on.dialogId])}`);
  });

  it('take a call from an application that lives', () => {
    const { bench, call, dialogId } = orphaned();
    const first = bench.application(TAGS);
    call.request('INFO');
    assert.is(first.take(), 'INFO');
    first.answer('INFO', 200);
    const second = bench.application({ tags: ['other'] });
    second.command(`adopt|${dialogId}`);
    second.take();
    call.request('INFO');
    assert.is(second.take(), 'INFO');
  });

  it('tell the description that came in the ACK', () => {
    const on = stage();
    const call = on.phone.call();
    call.invite({ body: '' });
    on.app.answer('INVITE', 200, {}, SDP);
    const answer = SDP.replace('4000', '5000');
    call.ack(on.phone.last('200 INVITE'), { body: answer });
    on.app.command(`adopt|${on.app.last('ACK').dialogId}`);
    const told = JSON.parse(on.app.told.at(-1)?.fields[4] ?? '{}') as Record<string, Record<string, string>>;
    assert.equal([told['local']?.['sdp'], told['remote']?.['sdp']], [SDP, answer]);
  });

  it('refuse a dialog that is not there', () => {
    const { bench } = stage();
    const app = bench.application();
    app.command('adopt|nothing');
    app.command('payload|nothing', '', {}, 'x');
    const text = 'NOK unable to find dialog for dialog id provided';
    assert.is(app.take(), `${text}, ${text}`);
  });

  it('give back what was stored, the last of it', () => {
    const { bench, dialogId } = orphaned();
    const next = bench.application(TAGS);
    next.command(`payload|${dialogId}`, '', {}, 'first');
    next.command(`payload|${dialogId}`, '', {}, 'Grüße');
    next.command(`adopt|${dialogId}`);
    assert.is(
      (JSON.parse(next.told.at(-1)?.fields[4] ?? '{}') as Record<string, unknown>)['payload'],
      'Grüße',
    );
  });
});
