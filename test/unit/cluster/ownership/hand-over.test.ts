import { openLog } from '../../../../cluster/base/log.js';
import { decideHandOver, HandOver, type HandOverView } from '../../../../cluster/ownership/hand-over.js';
import type { MoveEnd, OwnershipStateName } from '../../../../cluster/ownership/ownership-state.js';
import type { OwnershipStatus } from '../../../../cluster/ownership/ownership.js';
import { assert, spec } from '../../../support/spec.js';

const FIT = { partnerSilentMs: 20 };
const PARTNERS: Readonly<Record<string, Omit<HandOverView, 'state'>>> = {
  fit: FIT,
  unfit: { ...FIT, partnerUnfit: 'its sip-engine service is down' },
  silent: { partnerSilentMs: 500 },
  unknown: {},
};

/** Of a node whose SIP engine stays away: what becomes of an address in each state, with a partner that is fit, unfit, ... */
const TABLE: Readonly<Record<OwnershipStateName, string>> = {
  Settled: 'give keep keep keep',
  Taker: 'keep keep keep keep',
  Offering: 'nothing nothing nothing nothing',
  Leaving: 'nothing nothing nothing nothing',
  Other: 'nothing nothing nothing nothing',
  Preparing: 'nothing nothing nothing nothing',
  Doubting: 'nothing nothing nothing nothing',
  Yielding: 'nothing nothing nothing nothing',
  Superseded: 'nothing nothing nothing nothing',
};

function statusOf(home: string, more: Partial<OwnershipStatus> = {}): OwnershipStatus {
  const address = `10.77.0.1${home === 'a' ? '1' : '2'}`;
  const held = { isMaster: true, isOnInterface: true, isPathLost: false };
  return { home, address, state: 'Settled', generation: 1, holder: 'a', ...held, ...FIT, ...more };
}

class Bench {
  statuses: readonly OwnershipStatus[] = [statusOf('a'), statusOf('b')];
  readonly moves: string[] = [];
  readonly lines: string[] = [];
  how: MoveEnd = 'moved';
  readonly handOver = new HandOver({
    ownership: {
      status: () => this.statuses,
      move: (home, _id, isUrgent) => {
        this.moves.push(`${home}${isUrgent === true ? ' at once' : ''}`);
        return Promise.resolve(this.how);
      },
    },
    newMoveId: () => 'm',
    log: openLog({ name: 'test', destination: { write: (line: string) => this.lines.push(line) } }),
  });

  async look(away?: string, failing = away): Promise<void> {
    this.handOver.look({ away, failing });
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

  it('gives all its addresses to the partner, whatever their clocks say', async () => {
    const bench = new Bench();
    await bench.look();
    assert.equal(bench.moves, []);
    await bench.look('sip-engine');
    assert.equal(bench.moves, ['a at once', 'b at once']);
    assert.equal(bench.handOver.alarms, []);
    bench.statuses = [statusOf('a', { state: 'Other', holder: 'b' })];
    await bench.look('sip-engine');
    assert.is(bench.moves.length, 2, 'once');
  });

  it('keeps them when the partner is ill too, and says so once', async () => {
    const bench = new Bench();
    bench.statuses = [statusOf('a', { partnerUnfit: 'its calls service is down' })];
    await bench.look('sip-engine');
    assert.equal(bench.handOver.alarms, [
      'sip-engine is still down, and the partner cannot take 10.77.0.11: its calls service is down',
    ]);
    await bench.look(undefined, 'sip-engine');
    await bench.look('sip-engine');
    assert.equal([bench.moves.length, bench.lines.length], [0, 1]);
    await bench.look();
    assert.equal(bench.handOver.alarms, []);
    await bench.look('sip-engine');
    assert.is(bench.lines.length, 2, 'the next failure is another');
  });

  it('asks again when the partner has not taken one', async () => {
    const bench = new Bench();
    bench.statuses = [statusOf('a')];
    bench.how = 'notPrepared';
    await bench.look('rtpengine');
    await bench.look('rtpengine');
    assert.is(bench.moves.length, 2);
    assert.is(bench.lines.length, 2, bench.lines.join(''));
  });
});
