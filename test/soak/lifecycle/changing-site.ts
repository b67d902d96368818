/** Carries out the steps of a sequence as the operations staff would: with the power switch, `wardline join` and the panel. */
import type { DrAction } from '#ops/dr/contract.js';
import type { Operation } from '#ops/runner/plan.js';
import type { BenchContext } from '#test/bench/frame.js';
import { clock, type BuiltPackage, type ContainerSite } from '#test/support/containers/container-site.js';
import {
  ANSWERS,
  DR_NODE,
  PARTNER,
  SLOW,
  waitForOutput,
  type Operator,
} from '#test/support/containers/operator.js';
import { notYet, waitFor } from '#test/support/wait.js';
import type { SiteLoss } from './checker.js';
import { Machine } from './machine.js';
import type { Change, Fault, NodeId, Step } from './sequence.js';
import type { StaffMember } from './staff-member.js';

interface Parts extends Pick<BenchContext, 'log' | 'add' | 'signal'> {
  readonly containers: ContainerSite;
  readonly built: BuiltPackage;
  /** Has the join key. */
  readonly founder: Operator;
  readonly operator: StaffMember;
  readonly approver: StaffMember;
}

/** Asks the panel to start an operation. It is repeated while the panel refuses. */
type Start = () => Promise<{ readonly operationId: string }>;

const INVITATIONS = {
  a: { kind: 'node', hostId: 'a', serviceAddress: ANSWERS.serviceAddress },
  b: PARTNER,
  d: DR_NODE,
};
/** A node alternates between its two addresses. */
export const ADDRESSES = {
  a: ['10.77.0.1', '10.77.0.31'],
  b: ['10.77.0.2', '10.77.0.32'],
  d: ['10.78.0.1', '10.78.0.31'],
} as const;
/** After a fault these may undo themselves, and must then pass at the second attempt. The others must resume. */
const REPEATABLE: readonly Change['kind'][] = ['readdress', 'drill', 'failback'];
const OPERATION_DEADLINE_MS = 420_000;

function describeOperation({ kind, state, steps }: Operation): string {
  const begun = steps
    .filter((step) => step.state !== 'pending')
    .map(
      ({ id, durationMs = 0, failure }) =>
        `${id} ${failure?.message ?? `${(durationMs / 1000).toFixed(0)} s`}`,
    );
  return `${kind} ${state}: ${begun.join(', ')}`;
}

export class ChangingSite {
  readonly losses: SiteLoss[] = [];
  readonly #parts: Parts;
  /** In the order of their installation. */
  readonly #machines = new Map<NodeId, Machine>();
  readonly #addresses: Record<NodeId, string> = { a: ADDRESSES.a[0], b: ADDRESSES.b[0], d: ADDRESSES.d[0] };
  #installed = 1;
  #isDrInCharge = false;
  #hasPaused = false;
  #isSeamless = false;

  constructor(parts: Parts, first: Machine) {
    this.#parts = parts;
    this.#machines.set(first.nodeId, first);
  }

  /** The machines that have not been destroyed. */
  get machines(): readonly Machine[] {
    return [...this.#machines.values()];
  }

  /** The machine whose panel the staff use: the oldest one of the site that serves. */
  get panel(): Machine {
    return this.machines.find(({ nodeId }) => (nodeId === 'd') === this.#isDrInCharge)!;
  }

  /** Whether any pause has really stopped a Raft stream. */
  get hasPaused(): boolean {
    return this.#hasPaused;
  }

  /** Whether a replacement or a removal is running that no power cut disturbs. It must not disturb any call. */
  get isSeamless(): boolean {
    return this.#isSeamless;
  }

  /** @throws If the operation cannot be started, fails or does not end. */
  async perform(step: Step): Promise<void> {
    const { change } = step;
    switch (change.kind) {
      case 'join':
      case 'replace':
        return this.#admit(step, change.node);
      case 'remove':
        return this.#remove(step, change.node);
      case 'readdress':
        return this.#readdress(step, change.node);
      case 'drill':
        return this.#drill(step, change);
      case 'promote':
        return this.#promote(step, change);
      case 'failback':
        await this.#operate(step, () => this.#startDr('failback'));
        this.#isDrInCharge = false;
    }
  }

  /** Waits until every machine handles calls, and fails back the service addresses that a fault has moved. */
  async settle(): Promise<void> {
    const { operator } = this.#parts;
    await this.#until('every node serves its own address', async () => {
      const { nodes, addresses } = await operator.call(this.panel, 'GET /api/live');
      const ids: readonly string[] = [...this.#machines.keys()];
      const absent = ids.filter(
        (id) =>
          !nodes.some((node) => node.nodeId === id && node.state === 'fresh' && node.isControlReachable),
      );
      if (absent.length > 0) return notYet({ absent });
      const away = addresses.filter(
        ({ homeNodeId, holder }) => ids.includes(homeNodeId) && holder !== homeNodeId,
      );
      for (const { homeNodeId } of away)
        await operator.call(
          this.panel,
          'POST /api/addresses/:homeNodeId/move',
          { to: homeNodeId },
          homeNodeId,
        );
      return away.length === 0 || notYet(away);
    });
  }

  async #destroy(node: NodeId): Promise<void> {
    const machine = this.#machines.get(node);
    this.#machines.delete(node);
    await machine?.container.powerOff();
  }

  async #admit(step: Step, node: NodeId): Promise<void> {
    const { containers, built, founder, operator, add } = this.#parts;
    await this.#destroy(node);
    const address = this.#addresses[node];
    this.#installed += 1;
    const container = await containers.addMachine(`${node}${String(this.#installed)}`, address, built);
    this.#machines.set(node, new Machine(node, container));
    const request =
      step.change.kind === 'join' ? { ...INVITATIONS[node], address } : { kind: 'replacement', hostId: node };
    const { invitationId, token } = await this.#until('the panel creates a token', () =>
      operator.call(this.panel, 'POST /api/membership/invitations', request),
    );
    const words = await waitForOutput(founder.startJoin(container, token), /Verification words: (.*)\n/);
    const { startedWallMs, endedWallMs = 0 } = await this.#operate(step, () =>
      this.#startMembership(
        'POST /api/membership/invitations/:invitationId/admit',
        { words, mayInterrupt: step.change.kind === 'join' },
        invitationId,
      ),
    );
    if (step.fault?.kind !== 'powerCut') add('admitToService', (endedWallMs - startedWallMs) / 1000);
  }

  async #remove(step: Step, hostId: NodeId): Promise<void> {
    await this.#destroy(hostId);
    await this.#operate(step, () => this.#startMembership('POST /api/membership/removals', { hostId }));
  }

  /** The calls never stop, and a destroyed machine may have had the vault or the end of a recording. */
  async #startMembership(
    route: 'POST /api/membership/removals' | 'POST /api/membership/invitations/:invitationId/admit',
    body: object,
    parameter?: string,
  ): ReturnType<Start> {
    const { operator } = this.#parts;
    try {
      return await operator.call(this.panel, route, body, parameter);
    } catch (error) {
      if (!String(error).includes('HOST_HAS_ONLY_COPY')) throw error;
      return operator.call(this.panel, route, { ...body, acceptsLoss: true }, parameter);
    }
  }

  async #readdress(step: Step, hostId: NodeId): Promise<void> {
    const { operator, approver } = this.#parts;
    const address = ADDRESSES[hostId].find((one) => one !== this.#addresses[hostId])!;
    const body = {
      location: hostId === 'd' ? 'dr' : 'site',
      hosts: [{ hostId, address }],
      mayInterrupt: true,
    };
    // The first attempt is refused, and leaves a request for approval.
    await this.#operate(step, async () => {
      for (const { approvalId, kind, state } of await approver.call(this.panel, 'GET /api/approvals'))
        if (kind === 'changeNetwork' && state === 'pending') await this.#approve(approvalId);
      return operator.call(this.panel, 'POST /api/addresses/changes', body);
    });
    this.#addresses[hostId] = address;
  }

  async #drill(step: Step, { drill, node }: Extract<Change, { kind: 'drill' }>): Promise<void> {
    this.#isDrInCharge = drill === 'fullSite';
    await this.#operate(step, () =>
      drill === 'fullSite'
        ? this.#startDr(drill)
        : this.#parts.operator.call(this.panel, 'POST /api/drills/:kind', { node }, drill),
    );
    this.#isDrInCharge = false;
  }

  async #promote(step: Step, { cause }: Extract<Change, { kind: 'promote' }>): Promise<void> {
    this.#isDrInCharge = true;
    if (cause === 'override') {
      await this.#operate(step, () => this.#startDr('promoteOverride'));
      return;
    }
    const primaries = this.machines.filter(({ nodeId }) => nodeId !== 'd');
    const startMs = clock.monotonicMs();
    await Promise.all(primaries.map(({ nodeId }) => this.#destroy(nodeId)));
    const endMs = clock.monotonicMs();
    const { steps } = await this.#operate(step, () => this.#startDr('promote'));
    const rpoMs = Math.max(...steps.map(({ findings }) => Number(findings?.['rpoMs'] ?? 0)));
    this.losses.push({ startMs, endMs, rpoMs });
    if (cause === 'fire') return;
    for (const machine of primaries) this.#machines.set(machine.nodeId, machine);
    await Promise.all(primaries.map(({ container }) => container.powerOn()));
  }

  async #startDr(kind: DrAction): ReturnType<Start> {
    const { operator } = this.#parts;
    const read = () => operator.call(this.panel, 'GET /api/promotion');
    const before = await read();
    if (before.refusal !== null || before.action !== (kind === 'fullSite' ? 'promoteOverride' : kind))
      throw new Error(before.refusal?.message ?? `the panel offers ${before.action}`);
    const request = { kind, subject: 'd', reason: 'a soak test', hours: 1 };
    await this.#approve((await operator.call(this.panel, 'POST /api/approvals', request)).approvalId);
    return this.#until('the panel shows the operation', async () => {
      const { operationId } = await read();
      return operationId !== null && operationId !== before.operationId && { operationId };
    });
  }

  #approve(approvalId: string): Promise<unknown> {
    return this.#parts.approver.call(
      this.panel,
      'POST /api/approvals/:approvalId/decision',
      { decision: 'approve' },
      approvalId,
    );
  }

  /** Runs an operation under the step's fault, and returns it once it has passed. */
  async #operate({ change, fault }: Step, start: Start): Promise<Operation> {
    const { operator, log } = this.#parts;
    const { operationId } = await this.#until('the operation starts', start);
    const findEnded = async () => {
      const found = await operator.call(
        this.panel,
        'GET /api/operations/:operationId',
        undefined,
        operationId,
      );
      return found.endedWallMs === undefined ? notYet(describeOperation(found)) : found;
    };
    const ended = this.#until('the operation has ended', findEnded, OPERATION_DEADLINE_MS);
    this.#isSeamless = ['replace', 'remove'].includes(change.kind) && fault?.kind !== 'powerCut';
    const [operation] = await Promise.all([ended, fault && this.#inject(fault, ended)]);
    this.#isSeamless = false;
    log(`  ${describeOperation(operation)}`);
    if (operation.state === 'passed') return operation;
    if (fault === undefined || !REPEATABLE.includes(change.kind))
      throw new Error(describeOperation(operation));
    await this.settle();
    return this.#operate({ change }, start);
  }

  async #inject(fault: Fault, ended: Promise<unknown>): Promise<void> {
    const { log, signal } = this.#parts;
    if (fault.kind === 'powerCut') {
      const { container } = this.#machines.get(fault.node)!;
      await clock.sleep(fault.afterMs, signal);
      await container.powerOff();
      await clock.sleep(fault.durationMs, signal);
      await container.powerOn();
      return;
    }
    const senders = this.machines.filter(({ nodeId }) => nodeId !== fault.node);
    const pauses = await Promise.all(senders.map((one) => one.armPause(this.#addresses[fault.node], fault)));
    await Promise.allSettled([ended]);
    const hasPaused = (await Promise.all(pauses.map((end) => end()))).includes(true);
    log(hasPaused ? '  the stream was paused' : '  the stream was too short to be paused');
    this.#hasPaused ||= hasPaused;
  }

  #until<T>(description: string, probe: () => Promise<T>, deadlineMs = SLOW.deadlineMs) {
    return waitFor(description, probe, { deadlineMs, intervalMs: 2000, signal: this.#parts.signal });
  }
}
