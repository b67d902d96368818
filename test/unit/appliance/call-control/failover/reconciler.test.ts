import type { RelaySessions } from '#appliance/call-control/media/model/relay-sessions.js';
import type { PartnerMessage } from '#appliance/call-control/replication/partner-messages.js';
import { Reconciler } from '#appliance/call-control/failover/reconciler.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';

const POLL_INTERVAL_MS = 10_000;

/** A node with a scripted rtpengine and partner. */
class Bench {
  readonly clock = new FakeClock();
  sessions: RelaySessions = { own: [], replicas: [] };
  readonly open = new Set<string>();
  readonly closed: string[] = [];
  readonly reportedAgain: string[] = [];
  readonly writtenDown: string[] = [];
  readonly reported: PartnerMessage[] = [];
  orphanedDialogs = 0;
  /** Resolves when the SRTP counters are up to date. */
  caughtUp = Promise.resolve();
  /** Resolves when all adopted calls have resumed. */
  settled: Promise<unknown> = Promise.resolve();
  readonly partner = {
    isSynced: true,
    isUp: true,
    send: (message: PartnerMessage) => void this.reported.push(message),
  };
  readonly reconciler: Reconciler;

  constructor() {
    const seat = { state: 'ready', isReachable: false };
    this.reconciler = new Reconciler({
      control: {
        partner: this.partner,
        calls: { states: ['held', 'not held'].map((id) => ({ mediaCallId: id })) },
        seats: { list: () => [seat, { ...seat, isReachable: true }, { ...seat, state: 'notReady' }] },
      } as never,
      media: {
        openCalls: this.open,
        sessions: () => Promise.resolve(this.sessions),
        findLost: () => Promise.resolve(),
        persistCall: (mediaCallId) => {
          this.writtenDown.push(mediaCallId);
          return Promise.resolve();
        },
        giveBack: (id) => {
          this.closed.push(id);
          return Promise.resolve(id !== 'not written down');
        },
        close: (id) => {
          this.closed.push(id);
          return Promise.resolve(undefined);
        },
      },
      relayRecords: {
        close: () => undefined,
        renotify: (ids) => {
          this.reportedAgain.push(...ids);
          return Promise.resolve(ids.length);
        },
      },
      counters: { catchUp: () => this.caughtUp },
      endOrphanedDialogs: () => Promise.resolve(this.orphanedDialogs),
      settled: () => this.settled,
      clock: this.clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    this.reconciler.start();
  }

  async poll(times = 1): Promise<void> {
    await this.clock.advance(POLL_INTERVAL_MS * times);
  }

  find(what: string): readonly [wrong: number, repaired: number] {
    const found = this.reconciler.findings.find((one) => one.what === what);
    return [found?.wrong ?? -1, found?.repaired ?? -1];
  }
}

spec('reconciler', (it) => {
  it('deletes an rtpengine session that is orphaned in two consecutive checks', async () => {
    const bench = new Bench();
    bench.open.add('ours');
    bench.sessions = { own: ['ours', 'zombie', 'just opened'], replicas: [] };
    await bench.poll();
    assert.equal(bench.closed, []);
    bench.open.add('just opened');
    await bench.poll();
    assert.equal(bench.closed, ['zombie']);
    assert.equal(bench.find('relay'), [1, 1]);
    assert.equal(
      bench.reported.at(-1),
      { kind: 'replicasWanted', mediaCallIds: ['zombie'] },
      "the session may have been a replica of a partner's call",
    );
    bench.sessions = { own: ['ours'], replicas: [] };
    await bench.poll();
    assert.equal(bench.find('relay'), [0, 1]);
  });

  it("changes nothing before the previous process's calls have resumed", async () => {
    const bench = new Bench();
    bench.settled = new Promise(() => undefined);
    bench.sessions = { own: ['adopted soon'], replicas: ['of the partner'] };
    await bench.poll(3);
    await bench.reconciler.onPartner({ kind: 'replicas', mediaCallIds: ['ours, not known yet'] });
    assert.equal([bench.closed, bench.reported], [[], []]);
  });

  it('reports stale replicas to the partner and republishes calls that it lacks', async () => {
    const bench = new Bench();
    bench.open.add('held').add('not held');
    await bench.poll();
    const holds = { kind: 'replicas', mediaCallIds: ['held', 'over'] } as const;
    await bench.reconciler.onPartner(holds);
    assert.equal(bench.reported.at(-1), { kind: 'replicasEnded', mediaCallIds: ['over'] });
    assert.equal(
      [bench.reportedAgain, bench.writtenDown],
      [['not held'], []],
      'the partner may have missed the update',
    );
    await bench.reconciler.onPartner(holds);
    assert.equal([bench.reportedAgain, bench.writtenDown], [['not held', 'not held'], ['not held']]);
    assert.equal(bench.find('replicas'), [1, 1]);
  });

  it("confirms the partner's replicas only once they have the SRTP counters", async () => {
    const bench = new Bench();
    await bench.poll();
    bench.reported.length = 0;
    bench.caughtUp = bench.clock.sleep(300);
    void bench.reconciler.onPartner({ kind: 'replicas', mediaCallIds: [] });
    await bench.clock.advance(200);
    assert.equal(bench.reported, []);
    await bench.clock.advance(100);
    assert.equal(bench.reported, [{ kind: 'replicasEnded', mediaCallIds: [] }]);
  });

  it('republishes local calls immediately when the partner requests them, and no others', async () => {
    const bench = new Bench();
    bench.open.add('has come here');
    await bench.reconciler.onPartner({ kind: 'replicasWanted', mediaCallIds: ['has come here', 'over'] });
    assert.equal(bench.reportedAgain, ['has come here']);
  });

  it('reports a session that a takeover made local as a replica, so that it is not republished', async () => {
    const bench = new Bench();
    bench.open.add('ours');
    bench.sessions = { own: ['ours', 'made ours'], replicas: ['replica'] };
    await bench.clock.advance(1000);
    assert.equal(bench.reported, [{ kind: 'replicas', mediaCallIds: ['replica', 'made ours'] }]);
    assert.not.ok(bench.reconciler.areReplicasReported);
    await bench.reconciler.onPartner({ kind: 'replicasEnded', mediaCallIds: [] });
    assert.ok(bench.reconciler.areReplicasReported);
  });

  it("turns the partner's sessions back into replicas after a takeover, requests missing records and leaves local calls alone", async () => {
    const bench = new Bench();
    bench.open.add('ours');
    bench.sessions = { own: ['ours', 'made ours', 'not written down'], replicas: [] };
    void bench.reconciler.shed();
    await bench.clock.advance(700);
    assert.equal(bench.closed, ['made ours', 'not written down']);
    assert.equal(bench.reported, [
      { kind: 'replicasWanted', mediaCallIds: ['not written down'] },
      { kind: 'replicasWanted', mediaCallIds: [] },
    ]);
  });

  it("keeps the partner's sessions when it has just failed and its other address is about to arrive", async () => {
    const bench = new Bench();
    bench.sessions = { own: ['comes later'], replicas: [] };
    void bench.reconciler.shed();
    await bench.clock.advance(400);
    bench.partner.isUp = false;
    await bench.clock.advance(5000);
    assert.equal(bench.closed, []);
  });

  it("keeps the partner's sessions while a planned move brings the other address here", async () => {
    const bench = new Bench();
    bench.sessions = { own: ['comes later'], replicas: [] };
    let settle = (): void => undefined;
    bench.settled = new Promise<void>((resolve) => {
      settle = resolve;
    });
    void bench.reconciler.shed();
    await bench.clock.advance(2000);
    bench.open.add('comes later');
    settle();
    await bench.clock.advance(0);
    assert.equal(bench.closed, []);
  });

  it('reports its replicas right after start-up, so that the partner need not wait', async () => {
    const bench = new Bench();
    bench.sessions = { own: [], replicas: ['read at the start'] };
    await bench.clock.advance(1000);
    assert.equal(bench.reported, [{ kind: 'replicas', mediaCallIds: ['read at the start'] }]);
  });

  it('deletes a replica when the partner reports twice that its call has ended', async () => {
    const bench = new Bench();
    bench.sessions = { own: ['taken over'], replicas: ['zombie', 'alive'] };
    bench.open.add('taken over');
    await bench.poll();
    assert.equal(bench.reported.at(-1), { kind: 'replicas', mediaCallIds: ['zombie', 'alive'] });
    const over = { kind: 'replicasEnded', mediaCallIds: ['zombie', 'taken over'] } as const;
    await bench.reconciler.onPartner(over);
    assert.equal(bench.closed, []);
    await bench.reconciler.onPartner(over);
    assert.equal(bench.closed, ['zombie']);
  });

  it('counts orphaned dialogs and ready agents without a registered phone', async () => {
    const bench = new Bench();
    bench.orphanedDialogs = 2;
    await bench.poll(2);
    assert.equal(
      [bench.find('dialogs'), bench.find('seats')],
      [
        [2, 4],
        [1, 0],
      ],
    );
  });
});
