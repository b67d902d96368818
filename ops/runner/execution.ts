/** Executes one operation from its saved state, saving before and after every step. */
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { mayBeElection } from '#cluster/store/retry-during-election.js';
import { runnerErrors } from './errors.js';
import type {
  Failure,
  Findings,
  Operation,
  OperationLog,
  Plan,
  Step,
  StepContext,
  StepRecord,
} from './plan.js';

export interface ExecutionOptions {
  readonly operations: OperationLog;
  readonly clock: Clock;
  readonly log: Log;
}

/** Shorter than the silence after which another node resumes the operation (runner.ts). */
const ELECTION_PATIENCE_MS = 15_000;
const ELECTION_PAUSE_MS = 500;

export function toFailure(error: unknown): Failure {
  if (error instanceof AggregateError && error.errors.every((one) => isOperatingError(one))) {
    const [first, ...others] = error.errors.map((one) => toFailure(one));
    if (first !== undefined) return others.length === 0 ? first : { ...first, others };
  }
  if (isOperatingError(error)) {
    const { code, message, action } = error;
    const details = Object.entries(error.details).flatMap(([name, value]): [string, string][] =>
      typeof value === 'string' || typeof value === 'number' ? [[name, String(value)]] : [],
    );
    return { code, message, action, details: Object.fromEntries(details) };
  }
  return {
    code: 'INTERNAL',
    message: describeErrorChain(error),
    action: "Keep the panel's log and report the fault.",
  };
}

export class Execution {
  readonly #options: ExecutionOptions;
  readonly #steps: readonly Step[];
  readonly #isLocal: boolean;
  #operation: Operation;
  /** Interrupts the action that is running. */
  #interrupt: AbortController | undefined;
  #isAbandoned = false;

  constructor(operation: Operation, plan: Plan, options: ExecutionOptions) {
    this.#operation = operation;
    this.#steps = plan.steps(operation.params);
    this.#isLocal = plan.isLocal === true;
    this.#options = options;
  }

  get operation(): Operation {
    return this.#operation;
  }

  /**
   * Runs the remaining steps. Never rejects.
   * @returns The final record, or undefined if the execution was abandoned.
   */
  async run(): Promise<Operation | undefined> {
    for (const step of this.#steps) {
      if (this.#operation.state !== 'running' || (await this.#isSuperseded())) break;
      const { state } = this.#recordOf(step);
      if (state === 'pending' || state === 'running') await this.#runStep(step);
      if (this.#recordOf(step).state === 'failed' && step.continuesOnFailure !== true)
        await this.save({ state: 'undoing' });
    }
    if (this.#operation.state === 'undoing' && this.#findPointOfNoReturn() === undefined) await this.#undo();
    if (this.#isAbandoned) return undefined;
    const { abortedBy, steps } = this.#operation;
    const outcome = steps.every(({ state }) => state === 'done') ? 'passed' : 'failed';
    const state = abortedBy === undefined ? outcome : 'aborted';
    await this.save({ state, endedWallMs: Math.floor(this.#options.clock.wallMs()) });
    return this.#operation;
  }

  /** @throws OPERATION_NOT_ABORTABLE */
  async abort(by: string): Promise<void> {
    const step = this.#findPointOfNoReturn();
    if (step !== undefined) throw runnerErrors.OPERATION_NOT_ABORTABLE({ step: step.id });
    if (this.#operation.state !== 'running') return;
    const saved = this.save({ state: 'undoing', abortedBy: by });
    this.#interrupt?.abort(runnerErrors.OPERATION_ABORTED({ by }));
    await saved;
  }

  /** Stops without saving or undoing anything, because the process is exiting or another node has resumed the work. */
  abandon(): void {
    this.#isAbandoned = true;
    this.#interrupt?.abort();
  }

  /** Saves the next revision. A failed save does not stop the operation: a full disk must not block a DR promotion. */
  async save(change: Partial<Operation> = {}): Promise<void> {
    if (this.#isAbandoned) return;
    const { operations, log } = this.#options;
    this.#operation = { ...this.#operation, ...change, revision: this.#operation.revision + 1 };
    await operations.save(this.#operation).catch((error: unknown) => {
      log.error({ err: error }, 'cannot save the progress of an operation');
    });
  }

  async #isSuperseded(): Promise<boolean> {
    // No other node resumes a local plan, so it need not wait for a store that may be down.
    if (this.#isLocal) return this.#isAbandoned;
    const { operationId, term } = this.#operation;
    const known = await this.#options.operations.find(operationId).catch(() => undefined);
    if (known !== undefined && known.term > term) this.abandon();
    return this.#isAbandoned;
  }

  #findPointOfNoReturn(): Step | undefined {
    return this.#steps.find(
      (step) => step.isPointOfNoReturn === true && this.#recordOf(step).state !== 'pending',
    );
  }

  #recordOf({ id }: Step): StepRecord {
    return this.#operation.steps.find((record) => record.id === id) ?? { id, state: 'pending' };
  }

  #saveStep(step: Step, change: Partial<StepRecord>): Promise<void> {
    // An upgrade is finished by a newer release than has started it, whose plan may have further steps.
    const records = new Set([...this.#operation.steps, this.#recordOf(step)]);
    const steps = [...records].map((record) => {
      if (record.id !== step.id) return record;
      const changed = { ...record, ...change };
      if (changed.state !== 'running') delete changed.checkpoint;
      return changed;
    });
    return this.save({ steps, ...(step.isPointOfNoReturn && { isIrreversible: true }) });
  }

  async #runStep(step: Step): Promise<void> {
    const { clock } = this.#options;
    // An abort or a stop may have arrived since the previous step.
    if (this.#operation.state !== 'running' || this.#isAbandoned) return;
    const interrupt = (this.#interrupt = new AbortController());
    const startedMs = clock.monotonicMs();
    await this.#saveStep(step, { state: 'running', startedWallMs: Math.floor(clock.wallMs()) });
    const outcome = await this.#withDeadline(
      step,
      interrupt,
      async (context) => (await step.check?.(context)) ?? step.run(context),
    ).then(
      (findings): Partial<StepRecord> => ({ state: 'done', findings }),
      (error: unknown): Partial<StepRecord> => ({ state: 'failed', failure: toFailure(error) }),
    );
    await this.#saveStep(step, { ...outcome, durationMs: Math.round(clock.monotonicMs() - startedMs) });
  }

  async #undo(): Promise<void> {
    for (const step of this.#steps.toReversed()) {
      const { state, failure } = this.#recordOf(step);
      if (step.undo === undefined || state === 'pending' || state === 'undone') continue;
      if (await this.#isSuperseded()) return;
      this.#interrupt = new AbortController();
      try {
        await this.#withDeadline(step, this.#interrupt, step.undo);
        // A step that failed stays marked as the cause.
        if (failure === undefined) await this.#saveStep(step, { state: 'undone' });
      } catch (error) {
        await this.#saveStep(step, { state: 'undoFailed', failure: failure ?? toFailure(error) });
      }
    }
  }

  /**
   * Repeats `work` while the store elects a leader, which many operations cause themselves. Every step is safe to repeat.
   * An independent check is not repeated, because a store without a leader is its finding.
   */
  async #outlastElection<T>(
    step: Step,
    context: StepContext,
    work: (context: StepContext) => Promise<T>,
  ): Promise<T> {
    const { clock } = this.#options;
    let endMs: number | undefined;
    for (;;) {
      try {
        return await work({ ...context, checkpoint: this.#recordOf(step).checkpoint });
      } catch (error) {
        endMs ??= clock.monotonicMs() + Math.min(ELECTION_PATIENCE_MS, step.deadlineMs / 2);
        if (!mayBeElection(error) || step.continuesOnFailure === true || clock.monotonicMs() >= endMs)
          throw error;
        await clock.sleep(ELECTION_PAUSE_MS, context.signal);
        if ((await this.#isSuperseded()) || context.signal.aborted) throw error;
      }
    }
  }

  /** Runs `work`, and rejects at the deadline or on an interrupt even if the work ignores its signal. */
  async #withDeadline<T>(
    step: Step,
    interrupt: AbortController,
    work: (context: StepContext) => Promise<T>,
  ): Promise<T> {
    const { operationId, params, steps } = this.#operation;
    const { signal } = interrupt;
    signal.throwIfAborted();
    const findings = Object.fromEntries(
      steps.flatMap((record) => (record.findings === undefined ? [] : [[record.id, record.findings]])),
    );
    const timer = this.#options.clock.schedule(step.deadlineMs, () => {
      interrupt.abort(
        runnerErrors.OPERATION_STEP_TIMEOUT({ step: step.id, seconds: step.deadlineMs / 1000 }),
      );
    });
    const interrupted = new Promise<never>((_resolve, reject) => {
      signal.addEventListener('abort', () => {
        reject(signal.reason as Error);
      });
    });
    const saveProgress = async (interim: Findings, next: string): Promise<void> => {
      signal.throwIfAborted();
      await this.#saveStep(step, { findings: interim, checkpoint: next });
    };
    try {
      return await Promise.race([
        interrupted,
        this.#outlastElection(step, { operationId, params, findings, signal, saveProgress }, work),
      ]);
    } finally {
      timer.cancel();
    }
  }
}
