import type { Operation } from '#ops/runner/plan.js';

/** A shadow drill that took 66 s, and measured an RTO of 36 s and an RPO of 0.4 s. */
export function measuredRun(
  startedWallMs: number,
  { rtoMs = 36_000, ...changes }: Partial<Operation> & { readonly rtoMs?: number } = {},
): Operation {
  return {
    operationId: `op-${String(startedWallMs)}`,
    kind: 'shadow',
    params: {},
    participants: [],
    state: 'passed',
    nodeId: 'a',
    term: 1,
    revision: 1,
    startedWallMs,
    endedWallMs: startedWallMs + 66_000,
    steps: [
      { id: 'measureRpo', state: 'done', findings: { rpoMs: 400 } },
      { id: 'placeQueueCall', state: 'done', findings: { rtoMs } },
    ],
    ...changes,
  };
}
