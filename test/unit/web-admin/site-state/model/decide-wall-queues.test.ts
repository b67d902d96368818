import { decideWallQueues } from '#web-admin/site-state/model/decide-wall-queues.js';
import type { SnapshotQueue } from '#web-admin/site-state/site-snapshot.js';
import { assert, spec } from '#test/support/spec.js';

/**
 * Returns `count` idle queues.
 * @param changes Overrides, keyed by department index.
 */
function queuesOf(count: number, changes: Readonly<Record<number, Partial<SnapshotQueue>>> = {}) {
  return Array.from({ length: count }, (_, number): SnapshotQueue => ({
    departmentId: `d${String(number)}`,
    waiting: 0,
    emergencies: 0,
    callbacks: 0,
    oldestWallMs: null,
    seatsReady: 1,
    seatsTalking: 0,
    seatsIn: 1,
    ...changes[number],
  }));
}

function idsOf(queues: readonly SnapshotQueue[]): readonly string[] {
  return queues.map(({ departmentId }) => departmentId);
}

spec('wall board queues', (it) => {
  it('are all shown in their configured order when they fit', () => {
    const queues = queuesOf(10, { 9: { waiting: 1, emergencies: 1, oldestWallMs: 5 } });
    assert.equal(decideWallQueues(queues), { shown: queues, others: { count: 0, waiting: 0 } });
  });

  it('are ranked by emergencies, then by longest wait, when there are too many', () => {
    const { shown, others } = decideWallQueues(
      queuesOf(30, {
        7: { waiting: 2, oldestWallMs: 20 },
        28: { waiting: 1, oldestWallMs: 10 },
        29: { waiting: 1, emergencies: 1, oldestWallMs: 30 },
      }),
    );
    assert.equal(idsOf(shown), ['d29', 'd28', 'd7', 'd0', 'd1', 'd2', 'd3', 'd4', 'd5']);
    assert.equal(others, { count: 21, waiting: 0 });
  });

  it('are summarised with their waiting callers when they get no card', () => {
    const waiting = Object.fromEntries(
      Array.from({ length: 12 }, (_, number) => [number, { waiting: 3, oldestWallMs: 100 - number }]),
    );
    const { shown, others } = decideWallQueues(queuesOf(12, waiting));
    assert.equal([shown[0]?.departmentId, shown.length], ['d11', 9]);
    assert.equal(others, { count: 3, waiting: 9 });
  });
});
