import type { RelaySessions } from '../../../../../appliance/call-control/media/model/relay-sessions.js';
import type { PartnerMessage } from '../../../../../appliance/call-control/replication/partner-messages.js';
import { Reconciler } from '../../../../../appliance/call-control/failover/reconciler.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { assert, spec } from '../../../../support/spec.js';

const LOOK_MS = 10_000;

/** A node with a scripted rtpengine and partner. */
class Bench {
  readonly clock = new FakeClock();
  sessions: RelaySessions = { own: [], copies: [] };
  readonly open = new Set<string>();
  readonly closed: string[] = [];
  readonly toldAgain: string[] = [];
  readonly writtenDown: string[] = [];
  readonly told: PartnerMessage[] = [];
  strangers = 0;
  /** Resolves when all adopted calls have resumed. */
  settled: Promise<unknown> = Promise.resolve();
  readonly partner = {
    isSynced: true,
    isUp: true,
    send: (message: PartnerMessage) => void this.told.push(message),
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
          this.toldAgain.push(...ids);
          return Promise.resolve(ids.length);
        },
      },
      endOrphanedDialogs: () => Promise.resolve(this.strangers),
      settled: () => this.settled,
      clock: this.clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
    this.reconciler.start();
  }

  async look(times = 1): Promise<void> {
    await this.clock.advance(LOOK_MS * times);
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
    bench.sessions = { own: ['ours', 'zombie', 'just opened'], copies: [] };
    await bench.look();
    assert.equal(bench.closed, []);
    bench.open.add('just opened');
    await bench.look();
    assert.equal(bench.closed, ['zombie']);
    assert.equal(bench.find('relay'), [1, 1]);
    assert.equal(
      bench.told.at(-1),
      { kind: 'copiesWanted', mediaCallIds: ['zombie'] },
      "the session may have been a replica of a partner's call",
    );
    bench.sessions = { own: ['ours'], copies: [] };
    await bench.look();
    assert.equal(bench.find('relay'), [0, 1]);
  });

  it("changes nothing before the previous process's calls have resumed", async () => {
    const bench = new Bench();
    bench.settled = new Promise(() => undefined);
    bench.sessions = { own: ['adopted soon'], copies: ['of the partner'] };
    await bench.look(3);
    await bench.reconciler.onPartner({ kind: 'copies', mediaCallIds: ['ours, not known yet'] });
    assert.equal([bench.closed, bench.told], [[], []]);
  });

  it('reports stale replicas to the partner and republishes calls that it lacks', async () => {
    const bench = new Bench();
    bench.open.add('held').add('not held');
    await bench.look();
    const holds = { kind: 'copies', mediaCallIds: ['held', 'over'] } as const;
    await bench.reconciler.onPartner(holds);
    assert.equal(bench.told.at(-1), { kind: 'copiesOver', mediaCallIds: ['over'] });
    assert.equal(
      [bench.toldAgain, bench.writtenDown],
      [['not held'], []],
      'the partner may have missed the update',
    );
    await bench.reconciler.onPartner(holds);
    assert.equal([bench.toldAgain, bench.writtenDown], [['not held', 'not held'], ['not held']]);
    assert.equal(bench.find('copies'), [1, 1]);
  });

  it('republishes local calls immediately when the partner requests them, and no others', async () => {
    const bench = new Bench();
    bench.open.add('has come here');
    await bench.reconciler.onPartner({ kind: 'copiesWanted', mediaCallIds: ['has come here', 'over'] });
    assert.equal(bench.toldAgain, ['has come here']);
  });

  it('reports a session that a takeover made local as a replica, so that it is not republished', async () => {
    const bench = new Bench();
    bench.open.add('ours');
    bench.sessions = { own: ['ours', 'made ours'], copies: ['copy'] };
    await bench.clock.advance(1000);
    assert.equal(bench.told, [{ kind: 'copies', mediaCallIds: ['copy', 'made ours'] }]);
    assert.not.ok(bench.reconciler.areReplicasReported);
    await bench.reconciler.onPartner({ kind: 'copiesOver', mediaCallIds: [] });
    assert.ok(bench.reconciler.areReplicasReported);
  });

  it("turns the partner's sessions back into replicas after a takeover, requests missing records and leaves local calls alone", async () => {
    const bench = new Bench();
    bench.open.add('ours');
    bench.sessions = { own: ['ours', 'made ours', 'not written down'], copies: [] };
    void bench.reconciler.shed();
    await bench.clock.advance(700);
    assert.equal(bench.closed, ['made ours', 'not written down']);
    assert.equal(bench.told, [
      { kind: 'copiesWanted', mediaCallIds: ['not written down'] },
      { kind: 'copiesWanted', mediaCallIds: [] },
    ]);
  });

  it("keeps the partner's sessions when it has just failed and its other address is about to arrive", async () => {
    const bench = new Bench();
    bench.sessions = { own: ['comes later'], copies: [] };
    void bench.reconciler.shed();
    await bench.clock.advance(400);
    bench.partner.isUp = false;
    await bench.clock.advance(5000);
    assert.equal(bench.closed, []);
  });

  it("keeps the partner's sessions while a planned move brings the other address here", async () => {
    const bench = new Bench();
    bench.sessions = { own: ['comes later'], copies: [] };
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
    bench.sessions = { own: [], copies: ['read at the start'] };
    await bench.clock.advance(1000);
    assert.equal(bench.told, [{ kind: 'copies', mediaCallIds: ['read at the start'] }]);
  });

  it('deletes a replica when the partner reports twice that its call has ended', async () => {
    const bench = new Bench();
    bench.sessions = { own: ['taken over'], copies: ['zombie', 'alive'] };
    bench.open.add('taken over');
    await bench.look();
    assert.equal(bench.told.at(-1), { kind: 'copies', mediaCallIds: ['zombie', 'alive'] });
    const over = { kind: 'copiesOver', mediaCallIds: ['zombie', 'taken over'] } as const;
    await bench.reconciler.onPartner(over);
    assert.equal(bench.closed, []);
    await bench.reconciler.onPartner(over);
    assert.equal(bench.closed, ['zombie']);
  });

  it('counts orphaned dialogs and ready agents without a registered phone', async () => {
    const bench = new Bench();
    bench.strangers = 2;
    await bench.look(2);
    assert.equal(
      [bench.find('dialogs'), bench.find('seats')],
      [
        [2, 4],
        [1, 0],
      ],
    );
  });
});
