import { FakeClock } from '#cluster/base/clock.js';
import type { DrServices, SiteNodeState } from '#ops/dr/dr-steps.js';
import { failbackSteps } from '#ops/dr/failback-plan.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

const SERVING = { canServe: true, isIsolated: false, takesCalls: true, backlog: 0 };
const SILENT = { canServe: false, isIsolated: true, takesCalls: false, backlog: 0 };

/**
 * Runs a step while the DR site has a call, and lets node a and then node b fail.
 * @returns The step's outcome a few seconds after each failure.
 */
async function loseSiteDuring(stepId: string): Promise<readonly string[]> {
  const clock = new FakeClock();
  const nodes: SiteNodeState[] = ['a', 'b'].map((nodeId) => ({ nodeId, ...SERVING }));
  const calls = (() => Promise.resolve({ calls: 1 })) as unknown as DrServices['calls'];
  const node = (() => Promise.reject(new Error('not used'))) as DrServices['node'];
  const step = failbackSteps({ node, calls, readSiteNodes: () => nodes, clock }).find(
    ({ id }) => id === stepId,
  )!;
  let outcome = 'running';
  void step.run({ operationId: 'op', params: {}, findings: {}, signal: new AbortController().signal }).then(
    () => (outcome = 'done'),
    () => (outcome = 'failed'),
  );
  const outcomes = [];
  for (const [index, { nodeId }] of nodes.entries()) {
    nodes[index] = { nodeId, ...SILENT };
    await clock.advance(3000);
    outcomes.push(outcome);
  }
  return outcomes;
}

spec('a failback whose primary site is lost again', (it) => {
  it('stops waiting for the calls at the DR site, so that a promotion can start', async () => {
    assert.equal(await loseSiteDuring('finishDrCalls'), ['running', 'done']);
  });
});

spec('a failback', (it) => {
  it('returns the DR site to standby only after the checks and the hand-back have succeeded', () => {
    const steps = failbackSteps({} as DrServices);
    const earlier = steps.slice(
      0,
      steps.findIndex(({ id }) => id === 'returnToStandby'),
    );
    assert.equal(
      earlier.filter((step) => step.continuesOnFailure !== true).map(({ id }) => id),
      ['checkRejoined', 'restoreVoters', 'handBack'],
    );
    assert.is(steps.find((step) => step.isPointOfNoReturn === true)?.id, 'restoreVoters');
  });

  for (const [stepId, state, problem] of [
    ['checkRejoined', { canServe: false }, /node b .*call handling is not running/],
    ['restoreVoters', {}, /node b .*not a voter/],
    ['handBack', { isIsolated: true }, /node b .*still fenced/],
    ['returnToStandby', {}, /carrier/],
    ['replayJournals', { backlog: 1 }, /node b .*journal/],
  ] as const)
    it(`does not pass ${stepId} before its condition holds on every node`, async () => {
      const clock = new FakeClock();
      const peers = [{ nodeId: 'b', report: { epoch: 1, isStoreReady: true, storeMode: 'replica' } }];
      const services = {
        clock,
        node: async () => ({ isDrNode: true, own: { epoch: 1, phase: 'serving' }, peers }),
        calls: async () => ({ registeredTrunkIds: ['carrier'] }),
        readSiteNodes: () => [
          { nodeId: 'a', ...SERVING },
          { nodeId: 'b', ...SERVING, ...state },
        ],
      };
      const step = failbackSteps(services as unknown as DrServices).find(({ id }) => id === stepId)!;
      const context = { operationId: 'op', params: {}, findings: {}, signal: new AbortController().signal };
      await Promise.all([assertRejects(step.run(context), problem), clock.advance(step.deadlineMs)]);
    });
});
