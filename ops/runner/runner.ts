/**
 * Starts, aborts and resumes operations, one at a time. A running operation is saved every few seconds. When its
 * revision stops changing, another node resumes it; this compares no clocks between nodes.
 */
import type { Timer } from '#cluster/base/clock.js';
import { runnerErrors } from './errors.js';
import { Execution, type ExecutionOptions } from './execution.js';
import type { Operation, Params, Plan } from './plan.js';

export interface RunnerOptions extends ExecutionOptions {
  readonly nodeId: string;
  /** The plans that this node can run, keyed by kind. */
  readonly plans: Readonly<Record<string, Plan>>;
  readonly nextId: () => string;
  /** Called on the node that finishes an operation. */
  readonly onFinished: (operation: Operation) => void;
}

export interface OperationRequest {
  readonly kind: string;
  readonly params: Params;
  readonly participants: readonly string[];
}

const TICK_MS = 3000;
/** Longer than a restart of the panel, so that a node normally resumes its own operation. */
const SILENCE_MS = 20_000;

export class Runner {
  readonly #options: RunnerOptions;
  #execution: Execution | undefined;
  /** Resolves when the latest execution has ended. */
  #ended: Promise<void> = Promise.resolve();
  /** When the current revision of each other node's operation was first seen. */
  #seen = new Map<string, { readonly revision: number; readonly sinceMs: number }>();
  #timer: Timer | undefined;
  #isStopped = false;

  constructor(options: RunnerOptions) {
    this.#options = options;
  }

  /** Resumes this node's unfinished operation, and starts watching those of other nodes. */
  async open(): Promise<void> {
    await this.#tick();
  }

  /** The operation that this node is running. */
  get current(): Operation | undefined {
    return this.#execution?.operation;
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    this.#execution?.abandon();
  }

  /**
   * Returns the IDs of the steps that `start` would run.
   * @throws OPERATION_UNKNOWN, or the plan's error for invalid parameters.
   */
  preview(kind: string, params: Params): readonly string[] {
    return this.#getPlan(kind)
      .steps(params)
      .map(({ id }) => id);
  }

  /**
   * Saves an operation and runs it in the background.
   * @throws OPERATION_IN_PROGRESS, and the errors of `preview`.
   */
  async start({ kind, params, participants }: OperationRequest): Promise<Operation> {
    const { operations, nodeId, nextId, clock } = this.#options;
    const plan = this.#getPlan(kind);
    const steps = this.preview(kind, params).map((id) => ({ id, state: 'pending' as const }));
    const unfinished = await operations.findUnfinished();
    if (plan.isUrgent === true) await this.#preempt(participants[0] ?? kind);
    // A local operation of a dead node must not block the site forever.
    const blocks = (other: Operation): boolean =>
      plan.isUrgent !== true && (other.nodeId === nodeId || !this.#isSilent(other));
    const other = this.#execution?.operation ?? unfinished.find(blocks);
    if (other !== undefined)
      throw runnerErrors.OPERATION_IN_PROGRESS({ kind: other.kind, node: other.nodeId });
    const operation: Operation = {
      operationId: nextId(),
      kind,
      params,
      participants,
      state: 'running',
      nodeId,
      term: 1,
      revision: 0,
      startedWallMs: Math.floor(clock.wallMs()),
      steps,
    };
    await this.#execute(operation);
    return operation;
  }

  /**
   * Interrupts an operation of this node and undoes its steps.
   * @throws OPERATION_UNKNOWN, OPERATION_NOT_ABORTABLE
   */
  async abort(operationId: string, by: string): Promise<void> {
    if (this.#execution?.operation.operationId !== operationId)
      throw runnerErrors.OPERATION_UNKNOWN({ what: 'running operation', name: operationId });
    await this.#execution.abort(by);
  }

  #findPlan(kind: string): Plan | undefined {
    const { plans } = this.#options;
    return Object.hasOwn(plans, kind) ? plans[kind] : undefined;
  }

  #getPlan(kind: string): Plan {
    const plan = this.#findPlan(kind);
    if (plan === undefined) throw runnerErrors.OPERATION_UNKNOWN({ what: 'plan', name: kind });
    return plan;
  }

  /** Resolves once the operation is saved. */
  async #execute(operation: Operation): Promise<void> {
    const plan = this.#getPlan(operation.kind);
    const execution = (this.#execution = new Execution(operation, plan, this.#options));
    const saved = execution.save();
    this.#ended = saved.then(async () => {
      const finished = await execution.run();
      this.#execution = undefined;
      if (finished !== undefined) this.#options.onFinished(finished);
    });
    await saved;
  }

  /**
   * Makes way for an urgent plan, and waits until this node's execution has ended. An operation that any node could
   * resume is left as a restart of the panel would leave it, and is resumed afterwards.
   */
  async #preempt(by: string): Promise<void> {
    const execution = this.#execution;
    if (execution === undefined) return;
    const { isPreemptible, isLocal, isUrgent } = this.#getPlan(execution.operation.kind);
    if (isPreemptible === true) await Promise.all([this.#ended, execution.abort(by)]);
    else if (isLocal !== true && isUrgent !== true) {
      execution.abandon();
      await this.#ended;
    }
  }

  #isSilent({ operationId, revision }: Operation): boolean {
    const seen = this.#seen.get(operationId);
    return seen?.revision === revision && this.#options.clock.monotonicMs() - seen.sinceMs >= SILENCE_MS;
  }

  async #tick(): Promise<void> {
    const { clock, log } = this.#options;
    try {
      await (this.#execution?.save() ?? this.#resumeUnfinished());
    } catch (error) {
      log.debug({ err: error }, 'cannot resume an unfinished operation yet');
    }
    if (!this.#isStopped) this.#timer = clock.schedule(TICK_MS, () => void this.#tick());
  }

  async #resumeUnfinished(): Promise<void> {
    const { operations, nodeId, clock } = this.#options;
    const unfinished = await operations.findUnfinished();
    // `start` may have run in the meantime.
    if (this.current !== undefined) return;
    this.#seen = new Map(
      unfinished.map(({ operationId, revision }) => {
        const seen = this.#seen.get(operationId);
        return [operationId, seen?.revision === revision ? seen : { revision, sinceMs: clock.monotonicMs() }];
      }),
    );
    for (const operation of unfinished) {
      const plan = this.#findPlan(operation.kind);
      const isOwn = operation.nodeId === nodeId;
      if (plan === undefined || (!isOwn && (plan.isLocal === true || !this.#isSilent(operation)))) continue;
      // A node claims even its own operation: another may have resumed it, and this node's replica may not show that yet.
      const resumed = plan.isLocal === true ? operation : { ...operation, nodeId, term: operation.term + 1 };
      if (resumed !== operation && !(await operations.claim(resumed))) continue;
      // `start` may have run in the meantime. A claimed operation is then resumed later, as this node's own.
      if (this.#execution === undefined && !this.#isStopped) await this.#execute(resumed);
      return;
    }
  }
}
