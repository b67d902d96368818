import { decideWallQueues } from '../../../../../web-admin/site-state/model/decide-wall-queues.js';
import type { PictureQueue } from '../../../../../web-admin/site-state/site-snapshot.js';
import { assert, spec } from '../../../../support/spec.js';

/** @param changes by the number of the department */
function queuesOf(count: number, changes: Readonly<Record<number, Partial<PictureQueue>>> = {}) {
  return Array.from({ length: count }, (_, number): PictureQueue => ({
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

function idsOf(queues: readonly PictureQueue[]): readonly string[] {
  return queues.map(({ departmentId }) => departmentId);
}

spec('queues on the wall', (it) => {
  it('are all there, each in its place, as long as there is room', () => {
    const queues = queuesOf(10, { 9: { waiting: 1, emergencies: 1, oldestWallMs: 5 } });
    assert.equal(decideWallQueues(queues), { shown: queues, others: { count: 0, waiting: 0 } });
  });

  it('of thirty departments are those with emergencies, then those where somebody waits longest', () => {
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

  it('that have no card are counted with their callers', () => {
    const waiting = Object.fromEntries(
      Array.from({ length: 12 }, (_, number) => [number, { waiting: 3, oldestWallMs: 100 - number }]),
    );
    const { shown, others } = decideWallQueues(queuesOf(12, waiting));
    assert.equal([shown[0]?.departmentId, shown.length], ['d11', 9]);
    assert.equal(others, { count: 3, waiting: 9 });
  });
});
