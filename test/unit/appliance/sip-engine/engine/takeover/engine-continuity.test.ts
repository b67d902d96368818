/**
 * Tests that calls survive the loss of the node or application that handled them (continuity rules 2 and 11 to 14).
 */
import { FakeClock } from '#cluster/base/clock.js';
import { FakeContinuity } from '#test/support/fakes/fake-continuity.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';
import { answered, stage, type Stage } from '../bench-calls.js';
import { EngineBench, TRANSACTION_TIMEOUT_MS, SDP, type BenchOptions } from '../engine-bench.js';
import type { VirtualApplication } from '../virtual-application.js';
import type { PhoneCall, PhoneRequestOptions } from '../virtual-phone.js';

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

async function paired(output: PhoneRequestOptions = {}, options: BenchOptions = {}): Promise<PairedCall> {
  const on = pairedStage(options);
  const call = on.phone.call();
  call.invite(output);
  await on.a.settle();
  return { ...on, call };
}

async function pairedAnswered(
  output: PhoneRequestOptions = {},
  options: BenchOptions = {},
): Promise<PairedCall & { readonly dialogId: string }> {
  const all = await paired(output, options);
  all.app.answer('INVITE', 200, {}, SDP);
  await all.a.settle();
  all.call.ack(all.phone.last('200 INVITE'));
  const { dialogId } = all.app.last('ACK');
  all.phone.take();
  return { ...all, dialogId };
}

/** Simulates the failure of node a and the takeover of its address by node b. */
async function takeOver({ a, b, phone }: Paired, generation = 1) {
  a.isDown = () => true;
  const report = b.engine.takeOver('a', generation);
  b.moveHere(phone);
  await b.settle();
  return report;
}

spec('holding a 2xx for replication (rule 12)', (it) => {
  const heldBy = async (delayMs: number): Promise<number[]> => {
    const { a, app, stores, clock } = await paired();
    stores[0].setDelayMs(delayMs);
    const startMs = clock.monotonicMs();
    app.answer('INVITE', 200, {}, SDP);
    await a.advance(100);
    return a.times('200 INVITE').map((atMs) => atMs - startMs);
  };

  it('waits until the partner has stored the dialog', async () => {
    assert.equal(await heldBy(20), [20]);
  });

  it('waits at most 30 ms', async () => {
    assert.equal(await heldBy(1000), [30]);
  });

  it('does not wait if the partner is known to be absent', async () => {
    const { a, app, stores } = await paired();
    stores[0].setDelayMs(1000);
    stores[0].setState('alone');
    app.answer('INVITE', 200, {}, SDP);
    await a.settle();
    assert.is(a.times('200 INVITE').length, 1);
    assert.equal(a.engine.counts().held.alone, 1);
  });

  it('sends synchronously when continuity is disabled', () => {
    const { app, phone } = stage();
    phone.call().invite();
    app.answer('INVITE', 200, {}, SDP);
    assert.is(phone.take(), '100 INVITE, 200 INVITE');
  });

  it('echoes the 2xx to the application only after sending it', async () => {
    const { a, app, stores } = await paired();
    stores[0].setDelayMs(20);
    app.take();
    app.answer('INVITE', 200, {}, SDP);
    assert.is(app.take(), '');
    await a.advance(20);
    assert.is(app.take(), 'sent 200 INVITE');
  });

  it('rejects a second final response while the 2xx is held', async () => {
    const { a, app, phone, stores } = await paired();
    stores[0].setDelayMs(20);
    phone.take();
    app.answer('INVITE', 200, {}, SDP);
    app.answer('INVITE', 486);
    await a.advance(20);
    assert.is(phone.take(), '200 INVITE');
    assert.ok(app.take().includes('NOK Response not sent'));
  });

  it('sends 487 instead if the caller sends BYE while the 2xx is held', async () => {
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

spec('holding a 100 for replication (rule 14)', (it) => {
  it('sends the 100 once the partner has stored the INVITE', async () => {
    const { a, phone, stores } = pairedStage();
    stores[0].setDelayMs(40);
    phone.call().invite();
    await a.advance(500);
    assert.equal(a.times('100 INVITE'), [40]);
  });

  it('sends the 100 after 150 ms at the latest', async () => {
    const { a, phone, stores } = pairedStage();
    stores[0].setDelayMs(10_000);
    phone.call().invite();
    await a.advance(500);
    assert.equal(a.times('100 INVITE'), [150]);
  });

  it('sends a 180 immediately and drops the held 100', async () => {
    const { a, app, phone, stores } = pairedStage();
    stores[0].setDelayMs(40);
    phone.call().invite();
    app.answer('INVITE', 180);
    assert.is(phone.take(), '180 INVITE');
    await a.advance(500);
    assert.is(phone.take(), '');
  });
});

spec('live state', (it) => {
  it('stores a call while it lasts and removes all its records afterwards', async () => {
    const { a, app, call, stores } = await pairedAnswered();
    assert.ok(stores[0].readAll('a').some(({ key }) => key.startsWith('d/')));
    call.request('BYE');
    app.answer('BYE', 200);
    assert.ok(!stores[0].readAll('a').some(({ key }) => key.startsWith('d/')));
    await a.advance(40_000);
    assert.equal(stores[0].readAll('a'), []);
  });

  it('stores a registration until the phone unregisters', () => {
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

  it('discards the records of an engine that was down when its address moved', async () => {
    const all = await pairedAnswered();
    const ringing = all.phone.call();
    ringing.invite();
    await takeOver(all);
    all.call.request('BYE');
    ringing.cancel();
    await all.b.advance(TRANSACTION_TIMEOUT_MS);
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

  it('is repopulated after it restarts empty', async () => {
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

spec('takeover: established calls', (it) => {
  it("delivers the peer's requests to an application with the same tags, under the same dialog ID", async () => {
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

  it('sends requests with the original tags and route and a CSeq gap of up to 100', async () => {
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

  it('accepts the last CSeq again for 32 s in case its response was lost, and rejects a lower one with 500', async () => {
    const all = await pairedAnswered();
    all.call.request('INFO');
    const next = all.b.application(TAGS);
    await takeOver(all);
    // The snapshot was written at the ACK, with CSeq 1, before the INFO arrived.
    all.call.request('INFO', { cseq: 1 });
    all.call.request('INFO', { cseq: 0 });
    assert.is(next.take(), 'INFO');
    assert.ok(all.phone.take().endsWith('500 INFO'));
    await all.b.advance(TRANSACTION_TIMEOUT_MS);
    all.phone.take();
    all.call.request('INFO', { cseq: 1 });
    assert.is(all.phone.take(), '500 INFO');
  });

  it('does not import a call that had already ended', async () => {
    const all = await pairedAnswered();
    all.call.request('BYE');
    all.app.answer('BYE', 200);
    const report = await takeOver(all);
    assert.is(report.dialogs, 0);
  });

  it('writes imported dialogs to the local store under the new generation (rule 11)', async () => {
    const all = await pairedAnswered();
    await takeOver(all, 7);
    const record = all.stores[1].readAll('a').find(({ key }) => key.startsWith('d/'))?.record ?? '{}';
    assert.is((JSON.parse(record) as { gen: number }).gen, 7);
  });

  it('survives a second takeover by the restarted original node', async () => {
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

  it('holds in-dialog requests while the records are being read', async () => {
    const all = await pairedAnswered();
    const next = all.b.application(TAGS);
    const report = all.b.engine.takeOver('a', 1);
    all.b.moveHere(all.phone);
    all.call.request('BYE');
    const unrelated = all.phone.call();
    unrelated.remoteTag = 'a-unknown';
    unrelated.request('BYE');
    assert.is(all.phone.take(), '');
    await report;
    assert.is(next.take(), 'BYE');
    next.answer('BYE', 200);
    assert.is(all.phone.take(), '481 BYE, 200 BYE');
  });

  it('holds in-dialog requests if the address arrives before the takeover command', async () => {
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

  it('holds an in-dialog OPTIONS until the takeover as well', async () => {
    const all = await pairedAnswered();
    const next = all.b.application({ ...TAGS, routes: ['invite', 'options'] });
    all.b.moveHere(all.phone);
    all.call.request('OPTIONS');
    assert.is(all.phone.take(), '');
    await takeOver(all);
    assert.is(next.last('OPTIONS').dialogId, all.dialogId);
  });

  it('drops dialogs on the previous owner unless the address has returned', async () => {
    const all = await pairedAnswered();
    await takeOver(all, 2);
    all.b.engine.release('a', 1);
    all.a.engine.release('a', 2);
    await all.b.advance(10_000);
    assert.is(all.a.engine.counts().dialogs.uas, 1);
    all.b.engine.forgetReleased('a', 1);
    all.a.engine.forgetReleased('a', 2);
    assert.is(all.b.engine.counts().dialogs.uas, 1);
    assert.is(all.a.engine.counts().dialogs.uas, 0);
    assert.is(all.phone.take(), '');
  });

  it('resumes calls on the original node if the partner fails before taking them over', async () => {
    const all = await pairedAnswered();
    const early = all.phone.call();
    early.invite();
    await all.a.settle();
    all.app.take();
    all.a.engine.release('a', 1);
    await all.a.engine.takeOver('a', 2, true);
    assert.is(all.app.take(), 'INVITE');
    all.app.command('dialogs|desk');
    assert.equal(JSON.parse(all.app.reported.at(-1)?.fields[4] ?? ''), [all.dialogId]);
    all.app.command(`adopt|${all.dialogId}`);
    const record = all.stores[0].readAll('a').find(({ key }) => key.startsWith('d/'))?.record ?? '{}';
    assert.is((JSON.parse(record) as { gen: number }).gen, 2);
    all.app.take();
    await all.a.advance(6000);
    all.call.request('BYE');
    assert.is(all.app.take(), 'BYE');
  });

  it('keeps a call ringing when its address moves to the partner and back', async () => {
    const all = await paired();
    all.app.take();
    await takeOver(all);
    const there = all.b.application(TAGS);
    assert.is(there.take(), 'INVITE');
    all.a.engine.release('a', 1);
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

  it('does not offer a pending INVITE on a node that no longer holds the address', async () => {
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

  it('keeps calls that arrived between the address move and a late takeover command', async () => {
    let isHere = false;
    const all = await pairedAnswered({}, { isHeld: () => isHere });
    const next = all.b.application(TAGS);
    all.b.engine.pollAddresses();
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

  it('drops calls that ended while the address was elsewhere, even without a release command', async () => {
    let isHere = true;
    const all = await pairedAnswered({}, { isHeld: () => isHere });
    isHere = false;
    all.a.engine.pollAddresses();
    await all.a.advance(100);
    isHere = true;
    const { dialogs } = await all.a.engine.takeOver('a', 2);
    assert.equal([dialogs, all.a.engine.counts().dialogs.uas], [0, 0]);
  });

  it('lets an application list and adopt dialogs with their stored payload', async () => {
    const all = await pairedAnswered();
    all.app.command(`payload|${all.dialogId}`, '', {}, '{"seat":7}');
    await takeOver(all);
    const next = all.b.application({ tags: ['other'] });
    next.command('dialogs|desk');
    next.command(`adopt|${all.dialogId}`);
    const [list, adopted] = next.reported;
    assert.equal(JSON.parse(list?.fields[4] ?? ''), [all.dialogId]);
    const adoptedDialog = JSON.parse(adopted?.fields[4] ?? '{}') as Record<string, unknown>;
    assert.is(adoptedDialog['payload'], '{"seat":7}');
    assert.is(adoptedDialog['role'], 'uas');
    assert.is(adoptedDialog['callId'], all.call.callId);
    all.call.request('INFO');
    assert.ok(next.take().endsWith('INFO'));
  });
});

spec('engine shutdown', (it) => {
  it('leaves established and pending calls to the next engine without signalling the peers', async () => {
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

spec('engine restart while live state is unavailable', (it) => {
  const restarted = async () => {
    const all = await pairedAnswered();
    const next = new EngineBench({ clock: all.clock, continuity: all.stores[0], seed: 'node a again' });
    all.stores[0].setState('unavailable');
    const resumed = next.engine.resume('a');
    const app = next.application(TAGS);
    next.moveHere(all.phone);
    await next.advance(3000);
    return { ...all, next, resumed, app };
  };

  it('holds in-dialog requests and resumes the calls when live state returns', async () => {
    const { next, resumed, app, stores, call, phone } = await restarted();
    call.request('BYE');
    await next.advance(5000);
    assert.is(phone.take(), '100 BYE');
    stores[0].setState('paired');
    await next.advance(100);
    assert.is((await resumed).dialogs, 1);
    assert.is(app.take(), 'BYE');
  });

  it('abandons the resume of its own calls when it is told to take over from the partner', async () => {
    const { next, resumed, stores } = await restarted();
    await next.engine.takeOver('a', 2);
    stores[0].setState('paired');
    await Promise.all([assertRejects(resumed, /generation/), next.advance(100)]);
    assert.is(next.engine.counts().dialogs.uas, 0);
  });
});

spec('moving a dialog to the other service address', (it) => {
  const read = ({ app, dialogId }: { app: VirtualApplication; dialogId: string }): string => {
    app.command(`read|${dialogId}`);
    return app.reported.at(-1)?.fields[4] ?? '';
  };

  it('announces the new address in the next re-INVITE and fails over with that address', async () => {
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

  it('continues on the partner and is dropped locally without signalling', async () => {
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

  it('rejects an unknown service address, an invalid record and an unknown dialog', async () => {
    const all = await pairedAnswered();
    const record = read(all);
    for (const [fields, text, problem] of [
      ['take|c', record, /no service address c/],
      ['take|b', '{"v":1}', /invalid dialog snapshot/],
      ['take|b', 'rubbish', /JSON/],
      ['read|nothing', '', /unable to find dialog/],
    ] as const) {
      all.app.command(fields, '', {}, text);
      assert.match(all.app.reported.at(-1)?.name ?? '', problem);
    }
    all.call.request('BYE');
    all.app.answer('BYE', 200);
    assert.is(all.phone.take(), '200 BYE');
  });
});

spec('takeover: incoming INVITEs', (it) => {
  it('offers a ringing INVITE again with the same transaction ID and answers with the same To tag', async () => {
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

  it('keeps ringing with 100rel and accepts the PRACK for a response sent before the takeover (RFC 3262 3)', async () => {
    const all = await paired({ headers: { Require: '100rel' } });
    all.app.answer('INVITE', 180);
    const rings = all.phone.last('180 INVITE');
    const next = all.b.application(TAGS);
    await takeOver(all);
    all.phone.take();
    all.call.learn(rings);
    all.call.request('PRACK', { headers: { RAck: `${String(rings.rseq)} 1 INVITE` } });
    next.answer('INVITE', 180);
    await all.b.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(all.phone.take(), '200 PRACK, 180 INVITE');
    next.answer('INVITE', 200, {}, SDP);
    await all.b.settle();
    assert.is(all.phone.take(), '200 INVITE');
  });

  it('does not deliver a retransmitted INVITE twice', async () => {
    const all = await paired();
    const next = all.b.application(TAGS);
    await takeOver(all);
    all.call.repeat();
    assert.is(next.take(), 'INVITE');
  });

  it('lets the caller cancel a pending INVITE', async () => {
    const all = await paired();
    const next = all.b.application(TAGS);
    await takeOver(all);
    all.phone.take();
    all.call.cancel();
    assert.is(all.phone.take(), '200 CANCEL, 487 INVITE');
    assert.is(next.take(), 'INVITE, CANCEL');
  });

  it('waits several seconds for an application to connect', async () => {
    const all = await paired();
    await takeOver(all);
    await all.b.advance(4000);
    const next = all.b.application(TAGS);
    assert.is(next.take(), 'INVITE');
    await all.b.advance(10_000);
    assert.ok(!all.phone.take().includes('503'));
  });

  it('rejects with 503 if no application connects', async () => {
    const all = await paired();
    await takeOver(all);
    await all.b.advance(5000);
    assert.ok(all.phone.take().endsWith('503 INVITE'));
  });

  it('retransmits the 200 of an answered INVITE until the ACK arrives', async () => {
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
    await all.b.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(all.phone.take(), '');
    assert.is(next.take(), 'ACK');
    assert.is(next.last('ACK').transactionId, all.app.last('INVITE').transactionId);
  });

  it('sends BYE if the 200 is never acknowledged', async () => {
    const all = await paired();
    all.app.answer('INVITE', 200, {}, SDP);
    await all.a.settle();
    const next = all.b.application(TAGS);
    await takeOver(all);
    await all.b.advance(TRANSACTION_TIMEOUT_MS);
    assert.ok(all.phone.take().endsWith('BYE'));
    assert.is(next.take(), 'unsolicited BYE');
  });

  it('does not offer an answered INVITE again when it is retransmitted', async () => {
    const all = await paired();
    all.app.answer('INVITE', 200, {}, SDP);
    await all.a.settle();
    const next = all.b.application(TAGS);
    await takeOver(all);
    all.call.repeat();
    assert.is(next.take(), '');
  });

  it('does not offer a rejected INVITE again when it is retransmitted', async () => {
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

  it('does not offer an INVITE again after the engine has answered it with 487', async () => {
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

  it('resumes a pending re-INVITE in its dialog without waiting for a retransmission', async () => {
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

  it('paces the resent 200 responses at ten per 10 ms', async () => {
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

/** Sets up an outgoing call from node a's application, ringing at Alice's phone. */
async function ringingOutgoing() {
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

spec('takeover: outgoing INVITEs', (it) => {
  it('delivers the answer to the application that adopted the early dialog', async () => {
    const all = await ringingOutgoing();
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

  it('cancels an INVITE that no application adopts', async () => {
    const all = await ringingOutgoing();
    await takeOver(all);
    await all.b.advance(5000);
    assert.is(all.phone.take(), 'CANCEL');
    all.call.respond(all.phone.last('CANCEL'), 200);
    all.call.respond(all.invite, 487);
    assert.is(all.phone.take(), 'ACK');
    assert.is(all.b.engine.counts().dialogs.uac, 0);
  });

  it('sends ACK and BYE if the phone answers while no application is connected', async () => {
    const all = await ringingOutgoing();
    await takeOver(all);
    all.call.respond(all.invite, 200, { body: SDP });
    assert.is(all.phone.take(), 'ACK, BYE');
  });

  it('does not resend or cancel an INVITE that was already answered', async () => {
    const all = await ringingOutgoing();
    all.call.respond(all.invite, 200, { body: SDP });
    all.app.requestInDialog(all.dialogId, 'ACK');
    const report = await takeOver(all);
    assert.equal([report.pendingClient, report.dialogs], [0, 1]);
    all.phone.take();
    await all.b.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(all.phone.take(), '');
  });

  it('acknowledges a retransmitted 200 whose ACK was lost with the node', async () => {
    const all = await ringingOutgoing();
    all.call.respond(all.invite, 200, { body: SDP });
    all.phone.take();
    await takeOver(all);
    all.call.respond(all.invite, 200, { body: SDP });
    assert.is(all.phone.take(), 'ACK');
    assert.is(all.b.engine.counts().dialogs.uac, 1);
  });

  it('removes the records on the previous owner after the address is released', async () => {
    const all = await ringingOutgoing();
    all.a.engine.release('a', 1);
    await all.a.advance(65_000);
    assert.equal(all.stores[0].readAll('a'), []);
    assert.is(all.phone.take(), '');
  });

  it('acknowledges a late 200 to a re-INVITE, keeps the call and lets the new owner retry', async () => {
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

  it('rejects a re-INVITE record from an older partner release even if its dialog is unknown', async () => {
    const all = await ringingOutgoing();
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

/** Sets up a phone on TCP whose only connection is to node a and is lost with that node. */
function stageOnTcp(options: BenchOptions = {}): Paired {
  const all = pair(options);
  const phone = all.a.phone('tina', 80, { protocol: 'tcp', connectionId: 7, remotePort: 41_234 });
  return { ...all, bench: all.a, app: all.a.application(TAGS), phone };
}

/**
 * Performs the takeover. The phone's old source port accepts no connections.
 * @returns The application on node b.
 */
async function takeOverFromTcp(all: Paired): Promise<VirtualApplication> {
  const next = all.b.application({ ...TAGS, routes: ['invite', 'register'] });
  await takeOver(all);
  all.b.isDown = ({ remotePort }) => remotePort === 41_234;
  all.phone.take();
  return next;
}

function reconnect({ b, phone }: Paired): void {
  phone.flow = { ...phone.flow, connectionId: 8, remotePort: 42_000 };
  b.connections.add(8);
  b.moveHere(phone);
}

function reregister(all: Paired, next: VirtualApplication): void {
  reconnect(all);
  all.phone.call().request('REGISTER', { headers: { Expires: '300' } });
  next.answer('REGISTER', 200);
  all.phone.take();
}

spec('takeover: phone whose TCP connection was lost with the node', (it) => {
  /** Sets up a ringing phone whose early dialog the new application has adopted and hung up. */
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

  it('ends the ringing as soon as the phone registers again', async () => {
    const all = await givenUp();
    await all.b.advance(3000);
    assert.is(all.phone.take(), '');
    reregister(all, all.next);
    await all.b.advance(500);
    assert.is(all.phone.take(), 'BYE');
  });

  it('sends no BYE while the partner holds the address and may continue the call', async () => {
    let isHere = true;
    const all = await givenUp({ isHeld: () => isHere });
    reregister(all, all.next);
    isHere = false;
    await all.b.advance(3000);
    assert.is(all.phone.take(), '');
    isHere = true;
    await all.b.advance(500);
    assert.is(all.phone.take(), 'BYE');
  });

  it('hangs up immediately if the phone answers the abandoned call', async () => {
    const all = await givenUp();
    reconnect(all);
    all.call.respond(all.invite, 200, { body: SDP });
    assert.is(all.phone.take(), 'ACK, BYE');
  });

  it('delivers a 486 to the calling phone after it reconnects', async () => {
    const all = stageOnTcp();
    const call = all.phone.call();
    call.invite();
    const next = await takeOverFromTcp(all);
    next.answer('INVITE', 486);
    await all.b.advance(3000);
    assert.is(all.phone.take(), '');
    reregister(all, next);
    await all.b.advance(4000);
    assert.is(all.phone.take(), '486 INVITE');
    call.ackRefusal(all.phone.last('486 INVITE'));
    await all.b.advance(TRANSACTION_TIMEOUT_MS);
    assert.is(all.phone.take(), '');
  });

  it('delivers a 486 to the Via address if the phone listens there (RFC 3261 18.2.2)', async () => {
    const all = stageOnTcp();
    all.phone.call().invite({ via: 'SIP/2.0/TCP 10.77.1.80;branch=z9hG4bK-carrier' });
    const next = await takeOverFromTcp(all);
    all.b.attachPhone(all.phone, 'tcp', '10.77.1.80', 5060);
    next.answer('INVITE', 486);
    assert.is(all.phone.take(), '486 INVITE');
  });
});

spec('takeover: session timers, registrations and errors', (it) => {
  it('refreshes a session within 30 s if the engine is the refresher', async () => {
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

  it("gives a refreshing peer the full interval again, regardless of the failed node's clock", async () => {
    const timer = { Supported: 'timer', 'Session-Expires': '200;refresher=uac' };
    const all = await pairedAnswered({ headers: timer });
    all.clock.jumpWall(300_000);
    await takeOver(all);
    await all.b.advance(199_000);
    assert.is(all.phone.take(), '');
    await all.b.advance(1200);
    assert.is(all.phone.take(), 'BYE');
  });

  it('sends an overdue refresh immediately', async () => {
    const timer = { Supported: 'timer', 'Session-Expires': '200;refresher=uas' };
    const all = await pairedAnswered({ headers: timer });
    all.clock.jumpWall(150_000);
    await takeOver(all);
    await all.b.advance(20);
    assert.is(all.phone.take(), 'INVITE');
  });

  it('reaches a registered phone over the flow on which it registered', async () => {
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

  it("still rejects another user's claim to a registered Contact", async () => {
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

  it('skips an unreadable record and imports the rest', async () => {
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

  it('fails for an outdated generation or without a partner store', async () => {
    const all = await pairedAnswered();
    const { a, b } = all;
    await takeOver({ ...all, phone: a.phone('other', 70) }, 5);
    await assertRejects(b.engine.takeOver('a', 4), /generation/);
    await assertRejects(stage().bench.engine.takeOver('a', 1), /replica of the partner's live state/);
  });

  it('fails if the store is unreadable, and answers held requests if there is no retry', async () => {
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

/** Sets up an established call whose application has disconnected. */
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

spec('loss of an application', (it) => {
  it('passes its calls to the next application with the same tags', () => {
    const { bench, phone, call, dialogId } = orphaned();
    const unrelated = bench.application({ tags: ['other'] });
    const next = bench.application(TAGS);
    call.request('INFO');
    assert.is(next.take(), 'INFO');
    assert.is(next.last('INFO').dialogId, dialogId);
    next.answer('INFO', 200);
    next.requestInDialog(dialogId, 'BYE');
    assert.is(phone.take(), '200 INFO, BYE');
    assert.is(unrelated.take(), '');
  });

  it('holds in-dialog requests for a successor for several seconds', async () => {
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

  it('rejects an in-dialog request with 503 if no successor connects', async () => {
    const { bench, phone, call } = orphaned();
    call.request('INFO');
    await bench.advance(5000);
    // The 100 slows down the peer's retransmissions (RFC 4320 4.1).
    assert.is(phone.take(), '100 INFO, 503 INFO');
  });

  it('answers a BYE with 200 without an application', () => {
    const { bench, phone, call } = orphaned();
    call.request('BYE');
    assert.is(phone.take(), '200 BYE');
    assert.is(bench.engine.counts().dialogs.uas, 0);
  });

  it('answers a BYE that the application left unanswered', () => {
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

  it('keeps a reassigned call with the application that answered it, regardless of tags', () => {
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
    // A later successor is selected by the tags of the application that answered.
    on.bench.loseApplication(next);
    const sameTags = on.bench.application({ tags: ['other'] });
    call.request('BYE');
    assert.is(sameTags.take(), 'BYE');
  });

  it('rejects a pending INVITE with 503 if no successor connects in time', async () => {
    const on = pending(false);
    on.bench.loseApplication(on.app);
    await on.bench.advance(4900);
    assert.is(on.phone.take(), '');
    await on.bench.advance(200);
    assert.is(on.phone.take(), '503 INVITE');
  });

  it('holds new calls until an application reconnects', async () => {
    const on = stage();
    on.bench.loseApplication(on.app);
    on.phone.call().invite();
    assert.is(on.phone.take(), '100 INVITE');
    await on.bench.advance(1000);
    const next = on.bench.application();
    assert.is(next.take(), 'INVITE');
  });

  it('holds REGISTER and SUBSCRIBE until an application connects', async () => {
    for (const verb of ['register', 'subscribe']) {
      const method = verb.toUpperCase();
      const bench = new EngineBench();
      const phone = bench.phone('alice', 50);
      phone.call().request(method);
      const app = bench.application({ routes: [verb] });
      assert.is(app.take(), method, 'the request was held for the first application');
      bench.loseApplication(app);
      phone.call().request(method);
      await bench.advance(1000);
      const next = bench.application({ routes: [verb] });
      assert.is(next.take(), `${method}, ${method}`);
      assert.is(phone.take(), '');
    }
  });

  it('rejects a REGISTER with 503 and Retry-After if no successor connects in time', async () => {
    const bench = new EngineBench();
    const phone = bench.phone('alice', 50);
    phone.call().request('REGISTER');
    await bench.advance(5100);
    assert.is(phone.take(), '100 REGISTER, 503 REGISTER');
    assert.is(phone.last('503 REGISTER').retryAfter, 5);
  });

  it('answers a CANCEL with 200 and 487 without an application', () => {
    const on = pending(false);
    on.bench.loseApplication(on.app);
    on.call.cancel();
    assert.is(on.phone.take(), '200 CANCEL, 487 INVITE');
  });
});

spec('adopt, dialogs and payload commands', (it) => {
  it('lists the orphaned dialogs of a tag and hands one over', () => {
    const { bench, call, dialogId } = orphaned();
    const next = bench.application({ tags: ['other'] });
    next.command('dialogs|other');
    next.command('dialogs|desk');
    assert.is(next.take(), `OK [], OK ${JSON.stringify([dialogId])}`);
    next.command(`adopt|${dialogId}`);
    const adoptedDialog = JSON.parse(next.reported.at(-1)?.fields[4] ?? '{}') as Record<
      string,
      Record<string, string>
    >;
    assert.is(adoptedDialog['remote']?.['tag'], call.localTag);
    assert.is(adoptedDialog['local']?.['tag'], call.remoteTag);
    assert.is(adoptedDialog['remote']?.['sdp'], SDP);
    assert.is(adoptedDialog['local']?.['sdp'], SDP);
    next.command('dialogs|desk');
    assert.ok(next.take().endsWith('OK []'));
    call.request('INFO');
    assert.is(next.take(), 'INFO');
  });

  it('does not list dialogs of an address that has moved to the partner', () => {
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

  it('adopts a dialog from an application that is still connected', () => {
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

  it('reports the SDP that arrived in the ACK', () => {
    const on = stage();
    const call = on.phone.call();
    call.invite({ body: '' });
    on.app.answer('INVITE', 200, {}, SDP);
    const answer = SDP.replace('4000', '5000');
    call.ack(on.phone.last('200 INVITE'), { body: answer });
    on.app.command(`adopt|${on.app.last('ACK').dialogId}`);
    const adoptedDialog = JSON.parse(on.app.reported.at(-1)?.fields[4] ?? '{}') as Record<
      string,
      Record<string, string>
    >;
    assert.equal([adoptedDialog['local']?.['sdp'], adoptedDialog['remote']?.['sdp']], [SDP, answer]);
  });

  it('rejects an unknown dialog', () => {
    const { bench } = stage();
    const app = bench.application();
    app.command('adopt|nothing');
    app.command('payload|nothing', '', {}, 'x');
    const text = 'NOK unable to find dialog for dialog id provided';
    assert.is(app.take(), `${text}, ${text}`);
  });

  it('returns the most recently stored payload', () => {
    const { bench, dialogId } = orphaned();
    const next = bench.application(TAGS);
    next.command(`payload|${dialogId}`, '', {}, 'first');
    next.command(`payload|${dialogId}`, '', {}, 'Grüße');
    next.command(`adopt|${dialogId}`);
    assert.is(
      (JSON.parse(next.reported.at(-1)?.fields[4] ?? '{}') as Record<string, unknown>)['payload'],
      'Grüße',
    );
  });
});
