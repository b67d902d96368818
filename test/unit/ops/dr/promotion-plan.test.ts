import { FakeClock } from '#cluster/base/clock.js';
import type { DrServices } from '#ops/dr/dr-steps.js';
import { promotionPlan } from '#ops/dr/promotion-plan.js';
import type { Findings, StepContext } from '#ops/runner/plan.js';
import { findErrorCode } from '#test/support/error-code.js';
import { assert, assertRejects, spec } from '#test/support/spec.js';

/** Runs one step against a store that stops after 5 s, and is ready again after a minute. */
async function runStep(id: string, findings: StepContext['findings']): Promise<readonly [Findings, number]> {
  const clock = new FakeClock();
  const readyMs = clock.monotonicMs() + 60_000;
  const node = () =>
    Promise.resolve({
      own: { isStoreReady: clock.monotonicMs() >= readyMs },
      isOldStoreRunning: clock.monotonicMs() < readyMs - 55_000,
    });
  const steps = promotionPlan({ clock, node } as unknown as DrServices).steps({});
  const step = steps.find((one) => one.id === id)!;
  const result = step
    .run({ operationId: 'o', params: {}, findings, signal: new AbortController().signal })
    .then((found) => [found, clock.monotonicMs() - readyMs] as const);
  return (await Promise.all([result, clock.advance(70_000)]))[0];
}

spec('promotion of a drained DR node', (it) => {
  it('ends the drain', async () => {
    let isDraining = true;
    const calls = (method: string, params?: { readonly isDraining: boolean }) => {
      if (method === 'drain') isDraining = params!.isDraining;
      return Promise.resolve({ isServing: true });
    };
    const services = { clock: new FakeClock(), node: () => Promise.resolve({}), calls };
    const steps = promotionPlan(services as unknown as DrServices).steps({});
    const context = { operationId: 'o', params: {}, findings: {}, signal: new AbortController().signal };
    await steps.find(({ id }) => id === 'openCalls')!.run(context);
    assert.not.ok(isDraining);
  });
});

spec('promotion with a slow store', (it) => {
  it('opens calls once the old store has stopped, and waits for a large one at the end', async () => {
    const ids = promotionPlan({} as DrServices)
      .steps({})
      .map(({ id }) => id);
    assert.equal(
      [...ids.slice(1, 4), ids.at(-1)],
      ['fenceSite', 'stopOldStore', 'openCalls', 'recoverStore'],
    );
    const [, stoppedMs] = await runStep('stopOldStore', {});
    assert.is(Math.round(stoppedMs / 1000), -55);
    const [, lateMs] = await runStep('recoverStore', { recordEvidence: { storeMib: 300 } });
    assert.ok(lateMs >= 0);
  });

  it('reports a small store that does not recover', async () => {
    await assertRejects(runStep('recoverStore', { recordEvidence: { storeMib: 1 } }), /has not recovered/);
  });
});

spec('the safeguards of a promotion', (it) => {
  function start(id: string, services: object, params = {}): Promise<unknown> {
    const clock = new FakeClock();
    const step = promotionPlan({ clock, ...services } as unknown as DrServices)
      .steps(params)
      .find((one) => one.id === id)!;
    const context = { operationId: 'o', params, findings: {}, signal: new AbortController().signal };
    return Promise.all([step.run(context), clock.advance(step.deadlineMs)]);
  }

  it('override a responding primary site only on request', async () => {
    const requests: unknown[] = [];
    const node = async (...request: unknown[]) => requests.push(request);
    for (const params of [{}, { isOverride: 'false' }, { isOverride: 'true' }])
      await start('fenceSite', { node }, params);
    assert.equal(
      requests,
      [false, false, true].map((isOverride) => ['promote', { promotionId: 'o', isOverride }]),
    );
  });

  it('let it run without a quorum, but neither skip nor undo the fencing', () => {
    const plan = promotionPlan({} as DrServices);
    const steps = plan.steps({});
    assert.equal([plan.isLocal, plan.isUrgent], [true, true]);
    assert.is(steps.find((step) => step.isPointOfNoReturn === true)?.id, 'fenceSite');
    assert.equal(
      steps.filter((step) => step.continuesOnFailure === true).map(({ id }) => id),
      ['stopOldStore', 'registerTrunks'],
    );
  });

  it('place no test call while a node of the primary site takes calls', async () => {
    const readSiteNodes = () => [
      { nodeId: 'a', takesCalls: false },
      { nodeId: 'b', takesCalls: true },
    ];
    assert.is(await findErrorCode(() => start('placeSiteTestCall', { readSiteNodes })), 'DR_NODE_NOT_FENCED');
  });

  it('report no success unless callers can get through', async () => {
    const services = {
      node: async () => ({}),
      calls: async () => ({ isServing: false, unregisteredTrunkIds: ['carrier'], outcome: 'noAudio' }),
      readSiteNodes: () => [],
    };
    assert.is(await findErrorCode(() => start('openCalls', services)), 'DR_NOT_READY');
    assert.is(await findErrorCode(() => start('registerTrunks', services)), 'DR_TRUNK_NOT_READY');
    assert.is(await findErrorCode(() => start('placeSiteTestCall', services)), 'DR_TEST_CALL_FAILED');
  });
});
