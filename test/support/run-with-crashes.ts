/** Runs a plan whose runner dies again and again. */
import { RealClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { Execution } from '#ops/runner/execution.js';
import type { Operation, Params, Plan, Step } from '#ops/runner/plan.js';
import { assert } from './assert.js';
import { FakeOperationLog } from './fakes/fake-operation-log.js';

/** Its monotonic time passes only by sleeping, which returns at once. */
export class SleeplessClock extends RealClock {
  #nowMs = 0;

  override monotonicMs(): number {
    return this.#nowMs;
  }

  override async sleep(ms: number): Promise<void> {
    this.#nowMs += ms;
  }
}

/**
 * The runner dies after each checkpoint, and once in each step between its work and the saving of its result. Asserts
 * that the operation passes.
 * @param planAt Returns the plan of the runner with this term.
 * @param afterWork Runs once for each step, just before the runner dies.
 */
export async function runWithCrashes(
  planAt: (term: number) => Plan,
  params: Params,
  afterWork?: (stepId: string) => Promise<void>,
): Promise<Operation> {
  const operations = new FakeOperationLog();
  const options = { operations, clock: new RealClock(), log: openLog({ name: 'test', level: 'silent' }) };
  await operations.save({
    operationId: 'test',
    kind: 'test',
    params,
    participants: [],
    state: 'running',
    nodeId: 'a',
    term: 0,
    revision: 0,
    startedWallMs: 0,
    steps: planAt(0)
      .steps(params)
      .map(({ id }) => ({ id, state: 'pending' })),
  });
  const crashed = new Set<string>();
  let execution: Execution;
  const withCrashes = (step: Step): Step => ({
    ...step,
    run: async (context) => {
      const findings = await step.run({
        ...context,
        saveProgress: async (...progress) => {
          await context.saveProgress?.(...progress);
          execution.abandon();
        },
      });
      if (crashed.has(step.id)) return findings;
      crashed.add(step.id);
      await afterWork?.(step.id);
      execution.abandon();
      return findings;
    },
  });
  for (let term = 1; ; term += 1) {
    const steps = planAt(term).steps(params).map(withCrashes);
    execution = new Execution({ ...operations.records.get('test')!, term }, { steps: () => steps }, options);
    const finished = await execution.run();
    if (finished === undefined) continue;
    assert.is(finished.state, 'passed', JSON.stringify(finished.steps.find(({ failure }) => failure)));
    return finished;
  }
}
