import { FakeClock } from '#cluster/base/clock.js';
import type { DrServices } from '#ops/dr/dr-steps.js';
import { promotionPlan } from '#ops/dr/promotion-plan.js';
import type { Findings, StepContext } from '#ops/runner/plan.js';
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
