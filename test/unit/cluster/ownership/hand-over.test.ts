import { openLog } from '#cluster/base/log.js';
import type { OwnershipStateName, OwnershipStatus } from '#cluster/contracts/node-service.js';
import { decideHandOver, HandOver, type HandOverView } from '#cluster/ownership/hand-over.js';
import type { MoveEnd } from '#cluster/ownership/ownership-state.js';
import { assert, spec } from '#test/support/spec.js';

const READY = { partnerSilentMs: 20 };
const PARTNERS: Readonly<Record<string, Omit<HandOverView, 'state'>>> = {
  fit: READY,
  unready: { ...READY, partnerUnreadyReason: 'its sip-engine service is down' },
  silent: { partnerSilentMs: 500 },
  unknown: {},
};

/** The decision for an address in each state while the SIP engine stays down. The columns follow `PARTNERS`. */
const TABLE: Readonly<Record<OwnershipStateName, string>> = {
  Settled: 'give keep keep keep',
  Taker: 'keep keep keep keep',
  Offering: 'nothing nothing nothing nothing',
  Leaving: 'nothing nothing nothing nothing',
  Other: 'nothing nothing nothing nothing',
  Preparing: 'nothing nothing nothing nothing',
  Doubting: 'nothing nothing nothing nothing',
  Yielding: 'nothing nothing nothing nothing',
  Damping: 'nothing nothing nothing nothing',
  Superseded: 'nothing nothing nothing nothing',
};

function statusOf(homeNodeId: string, more: Partial<OwnershipStatus> = {}): OwnershipStatus {
  const address = `10.77.0.1${homeNodeId === 'a' ? '1' : '2'}`;
  const held = { isMaster: true, isOnInterface: true, isPathLost: false };
  return { homeNodeId, address, state: 'Settled', generation: 1, holder: 'a', ...held, ...READY, ...more };
}

class Bench {
  statuses: readonly OwnershipStatus[] = [statusOf('a'), statusOf('b')];
  readonly moves: string[] = [];
  readonly lines: string[] = [];
  how: MoveEnd = 'moved';
  readonly handOver = new HandOver({
    ownership: {
      status: () => this.statuses,
      move: (homeNodeId, _id, isUrgent) => {
        this.moves.push(`${homeNodeId}${isUrgent === true ? ' at once' : ''}`);
        return Promise.resolve(this.how);
      },
    },
    newMoveId: () => 'm',
    log: openLog({ name: 'test', destination: { write: (line: string) => this.lines.push(line) } }),
  });

  async check(down?: string, failing = down): Promise<void> {
    this.handOver.check({ down, failing });
    await Promise.resolve();
  }
}

spec('a node that cannot serve calls', (it) => {
  for (const [state, wanted] of Object.entries(TABLE))
    it(`${state}: ${wanted}`, () => {
      const views = Object.values(PARTNERS).map((partner) => ({
        ...partner,
        state: state as OwnershipStateName,
      }));
      assert.is(views.map((view) => decideHandOver('sip-engine', view)).join(' '), wanted);
      assert.ok(views.every((view) => decideHandOver(undefined, view) === 'nothing'));
    });

  it('hands all its addresses to the partner, regardless of clock skew', async () => {
    const bench = new Bench();
    await bench.check();
    assert.equal(bench.moves, []);
    await bench.check('sip-engine');
    assert.equal(bench.moves, ['a at once', 'b at once']);
    assert.equal(bench.handOver.alarms, []);
    bench.statuses = [statusOf('a', { state: 'Other', holder: 'b' })];
    await bench.check('sip-engine');
    assert.is(bench.moves.length, 2, 'once');
  });

  it('keeps its addresses if the partner is unhealthy too, and logs that once', async () => {
    const bench = new Bench();
    bench.statuses = [statusOf('a', { partnerUnreadyReason: 'its calls service is down' })];
    await bench.check('sip-engine');
    assert.equal(bench.handOver.alarms, [
      'sip-engine is still down, and the partner cannot take 10.77.0.11: its calls service is down',
    ]);
    await bench.check(undefined, 'sip-engine');
    await bench.check('sip-engine');
    assert.equal([bench.moves.length, bench.lines.length], [0, 1]);
    await bench.check();
    assert.equal(bench.handOver.alarms, []);
    await bench.check('sip-engine');
    assert.is(bench.lines.length, 2, 'a new failure is logged again');
  });

  it('retries when the partner has not taken an address', async () => {
    const bench = new Bench();
    bench.statuses = [statusOf('a')];
    bench.how = 'notPrepared';
    await bench.check('rtpengine');
    await bench.check('rtpengine');
    assert.is(bench.moves.length, 2);
    assert.is(bench.lines.length, 2, bench.lines.join(''));
  });
});
