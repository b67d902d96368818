/**
 * The operation runner as the panel's features use it. A feature registers its plan while its routes are added, and
 * starts it from its own route or command, which decide who may do so:
 *
 *     operations.register('promotion', plan);
 *     const { operationId } = await operations.start({ kind: 'promotion', params, participants, actor });
 *
 * `<OperationProgress>` shows the result, with the texts that model/describe-operation.ts lists.
 */
import type { AuditPort } from '#cluster/audit/audit-port.js';
import { baseErrors } from '#cluster/base/base-errors.js';
import type { RpcMethods } from '#cluster/base/local-rpc.js';
import { implement, type Contract, type Handlers } from '#cluster/base/contract.js';
import { JobRunner } from '#cluster/jobs/job.js';
import { digestOperation } from '#ops/runner/digest.js';
import { runnerErrors } from '#ops/runner/errors.js';
import { isFinished, type Operation, type Params, type Plan, type Step } from '#ops/runner/plan.js';
import { Runner, type OperationRequest } from '#ops/runner/runner.js';
import type { Identity } from '#web-admin/auth/identity.js';
import type { PeerCommandsPort } from '#web-admin/site-state/commands-port.js';
import { StoredOperationLog, type StoredOperationLogOptions } from './operation-log.js';

export interface OperationsOptions extends StoredOperationLogOptions {
  readonly identity: Identity;
  readonly audit: Pick<AuditPort, 'appendProven'>;
  readonly peers: PeerCommandsPort;
}

const AUDIT_RETRY_MS = 600_000;
const RECENT_RUNS = 20;

export class Operations {
  readonly #options: OperationsOptions;
  readonly #plans: Record<string, Plan> = {};
  readonly #lastSteps = new Map<string, readonly Step[]>();
  readonly #commands: RpcMethods = {};
  readonly #listeners: (() => void)[] = [];
  readonly #log: StoredOperationLog;
  readonly #runner: Runner;
  readonly #auditor: JobRunner;

  constructor(options: OperationsOptions) {
    const { identity, clock, log } = options;
    this.#auditor = new JobRunner(options, {
      name: 'audit-operations',
      pauseMs: AUDIT_RETRY_MS,
      run: () => this.#auditResults(),
    });
    this.#options = options;
    this.#log = new StoredOperationLog(options);
    this.#runner = new Runner({
      nodeId: identity.options.node,
      plans: this.#plans,
      nextId: identity.options.nextId,
      onFinished: ({ operationId, kind, state }) => {
        log.info({ operationId, kind, state }, 'operation finished');
        void this.#auditor.run();
        for (const listener of this.#listeners) listener();
      },
      operations: this.#log,
      clock,
      log,
    });
  }

  register(kind: string, plan: Plan): void {
    this.#plans[kind] = {
      ...plan,
      steps: (params) => [...plan.steps(params), ...(this.#lastSteps.get(kind) ?? [])],
    };
  }

  /** Appends a step to the plans of these kinds, whether they are registered before or after this call. */
  endWith(kinds: readonly string[], step: Step): void {
    for (const kind of kinds) this.#lastSteps.set(kind, [...(this.#lastSteps.get(kind) ?? []), step]);
  }

  /** Calls `listener` whenever this node finishes an operation. Unlike the change feed, this works without a quorum. */
  onFinished(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Serves a contract on the panel's local socket, for `wardline` commands (ops/cli/panel.ts). */
  addCommands<C extends Contract>(contract: C, handlers: Handlers<NoInfer<C>>): void {
    const methods = implement(contract, handlers, ({ field, expected }) =>
      baseErrors.RPC_BAD_REQUEST({ problem: `${field} must be ${expected}`, example: '{}' }),
    );
    Object.assign(this.#commands, methods);
  }

  get commands(): RpcMethods {
    return this.#commands;
  }

  /** Resumes unfinished work. Call it after all plans are registered. */
  async open(): Promise<void> {
    await this.#log.open();
    await this.#runner.open();
    void this.#auditor.run();
  }

  stop(): void {
    this.#runner.stop();
    this.#log.stop();
    void this.#auditor.stop();
  }

  /** @throws OPERATION_UNKNOWN, or the plan's error for invalid parameters. */
  preview(kind: string, params: Params): readonly string[] {
    return this.#runner.preview(kind, params);
  }

  /**
   * Starts an operation on this node and writes the audit entry.
   * @param request.actor An account ID, `CONSOLE_ACTOR`, or empty for the schedule.
   * @throws OPERATION_IN_PROGRESS, and the errors of `preview`.
   */
  async start(request: OperationRequest & { readonly actor: string }): Promise<Operation> {
    const operation = await this.#runner.start(request);
    const { operationId, kind, params, participants } = operation;
    this.#options.identity.audit(request.actor, 'operationStarted', operationId, 'done', {
      ...params,
      operationKind: kind,
      participants: participants.join(', '),
    });
    return operation;
  }

  /** @throws OPERATION_UNKNOWN */
  async get(operationId: string): Promise<Operation> {
    const { current } = this.#runner;
    const operation = current?.operationId === operationId ? current : await this.#log.find(operationId);
    if (operation === undefined)
      throw runnerErrors.OPERATION_UNKNOWN({ what: 'operation', name: operationId });
    return operation;
  }

  /** The recent operations of this node, latest first. */
  get own(): readonly Operation[] {
    return this.#log.own;
  }

  /** Works without the store. */
  findUnfinished(): Promise<readonly Operation[]> {
    return this.#log.findUnfinished();
  }

  /** @throws STORE_... */
  list(filter: Parameters<StoredOperationLog['list']>[0]): Promise<readonly Operation[]> {
    return this.#log.list(filter);
  }

  /**
   * Lists the recent operations of these kinds that have passed or failed, newest first.
   * @throws STORE_...
   */
  async listCompleted(...kinds: string[]): Promise<readonly Operation[]> {
    const runs = await Promise.all(kinds.map((kind) => this.list({ kind, limit: RECENT_RUNS })));
    const completed = runs.flat().filter(({ state }) => state === 'passed' || state === 'failed');
    return completed.toSorted((a, b) => b.startedWallMs - a.startedWallMs);
  }

  /**
   * Aborts an operation on whichever node runs it.
   * @throws OPERATION_UNKNOWN, OPERATION_NOT_ABORTABLE, PANEL_NODE_UNAVAILABLE
   */
  async abort(operationId: string, { actor, by }: Readonly<Record<'actor' | 'by', string>>): Promise<void> {
    const { identity, peers } = this.#options;
    const { nodeId, kind } = await this.get(operationId);
    await (nodeId === identity.options.node
      ? this.abortHere(operationId, by)
      : peers.command(nodeId, 'admin', 'abortHere', { operationId, by }));
    identity.audit(actor, 'operationAborted', operationId, 'done', { operationKind: kind });
  }

  abortHere(operationId: string, by: string): Promise<void> {
    return this.#runner.abort(operationId, by);
  }

  /** Writes the audit entry of each operation that this node has finished, and adds its proof to the record. */
  async #auditResults(): Promise<void> {
    const { identity, audit } = this.#options;
    for (const operation of this.#log.own) {
      const { operationId, kind, state, nodeId, revision } = operation;
      if (!isFinished(operation) || operation.proof !== undefined || nodeId !== identity.options.node)
        continue;
      const outcome = state === 'passed' ? 'done' : 'failed';
      const entry = identity.newAuditEntry('', 'operationFinished', operationId, outcome, {
        operationKind: kind,
        operationDigest: digestOperation(operation),
      });
      const proof = await audit.appendProven(entry, 0);
      await this.#log.save({ ...operation, proof, revision: revision + 1 });
    }
  }
}

declare module '#web-admin/http/route-registry.js' {
  interface PanelDependencies {
    /** Runs drills, DR promotion and other plans. */
    readonly operations: Operations;
  }
}
