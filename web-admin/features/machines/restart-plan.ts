/**
 * The plan that restarts a node's services or reboots it. Every step reads the site's state before it acts, because the
 * plan may restart its own runner. It never ends a call: the calls move to the partner, or it waits for them.
 */
import { votersOf } from '../../../cluster/base/site-layout.js';
import type { RestartScope } from '../../../cluster/contracts/host.js';
import type { Findings, Plan, Step, StepContext } from '../../../ops/runner/plan.js';
import { panelErrors } from '../../errors.js';
import type { SiteSnapshot, SnapshotNode } from '../../site-state/site-snapshot.js';
import { findFaults, placeSelfTest, retryFor, type DrillSite } from '../drills/drill-site.js';
import { findPartnerId } from '../drills/node-failover.js';
import type { MachineView } from './api.js';
import { machineErrors } from './errors.js';

const MOVE_MS = 90_000;
const CALLS_END_MS = 15 * 60_000;
/** A server can spend ten minutes in its firmware. */
const BOOT_MS = 20 * 60_000;
const RECOVERY_MS = 5 * 60_000;
const MARGIN_MS = 30_000;

/** @throws PANEL_NOT_FOUND for a witness too, which has no panel to reach its host service. */
export function getFullNode({ nodes }: SiteSnapshot, id: string): SnapshotNode {
  const node = nodes.find(({ nodeId, role }) => nodeId === id && role === 'full');
  if (node === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'node', id });
  return node;
}

/** Whether phones and carriers use this node for ordinary calls. */
export function isServing({ location, isDrServing, isFenced }: SnapshotNode): boolean {
  return isDrServing || (location === 'site' && !isFenced);
}

/** A store without a quorum does not keep a partner from taking calls. */
function canTakeOver(partner: SnapshotNode): boolean {
  return !partner.isDraining && findFaults(partner).every((fault) => fault === 'rqlited');
}

export function findRestartRisks(snapshot: SiteSnapshot, id: string): MachineView['restartRisks'] {
  const node = getFullNode(snapshot, id);
  const partner = snapshot.nodes.find(({ nodeId }) => nodeId === findPartnerId(snapshot, id));
  const voters = votersOf(snapshot.nodes);
  const others = voters.filter(
    ({ nodeId, state, daemons }) =>
      nodeId !== id &&
      (state === 'voter' || daemons.some((one) => one.name === 'rqlited' && one.state === 'up')),
  );
  return [
    ...(partner === undefined && isServing(node) ? (['noPartner'] as const) : []),
    ...(partner !== undefined && !canTakeOver(partner) ? (['partnerUnhealthy'] as const) : []),
    ...(voters.length > 1 && 2 * others.length <= voters.length ? (['quorumLost'] as const) : []),
  ];
}

/** @throws NODE_RESTART_UNSAFE */
export function assertRestartIsSafe(snapshot: SiteSnapshot, node: string): void {
  const risks = findRestartRisks(snapshot, node).join(', ');
  if (risks !== '') throw machineErrors.NODE_RESTART_UNSAFE({ node, risks });
}

class NodeRestart {
  readonly #site: DrillSite;
  readonly #node: string;
  readonly #partner: string | undefined;
  readonly #scope: RestartScope;
  readonly #acceptsRisks: boolean;

  constructor(site: DrillSite, node: string, scope: RestartScope, acceptsRisks: boolean) {
    this.#site = site;
    this.#node = getFullNode(site.snapshot(), node).nodeId;
    this.#partner = findPartnerId(site.snapshot(), node);
    this.#scope = scope;
    this.#acceptsRisks = acceptsRisks;
  }

  async check({ signal }: StepContext): Promise<Findings> {
    const snapshot = await this.#site.poll(signal);
    if (!this.#acceptsRisks) assertRestartIsSafe(snapshot, this.#node);
    const { startIds } = await this.#site.command(this.#node, 'host', 'hostFacts');
    const { calls, isDraining } = getFullNode(snapshot, this.#node);
    return { callsOnNode: calls, wasDraining: isDraining, startId: startIds[this.#scope] };
  }

  /** Gives the node's addresses to the partner. Without a partner that can take them, waits until the calls have ended. */
  async drain({ signal }: StepContext): Promise<Findings> {
    const { clock, poll, command } = this.#site;
    const node = this.#node;
    const snapshot = await poll(signal);
    const partner = this.#partner;
    const isMoving = partner !== undefined && canTakeOver(getFullNode(snapshot, partner));
    if (!this.#acceptsRisks) assertRestartIsSafe(snapshot, node);
    if (isMoving) for (const homeNodeId of [node, partner]) await this.#place(homeNodeId, partner, signal);
    else if (getFullNode(snapshot, node).isControlReachable)
      await command(node, 'calls', 'drain', { isDraining: true });
    await retryFor(clock, CALLS_END_MS, signal, async () => {
      const { calls, state } = getFullNode(await poll(signal), node);
      if (calls > 0 || state === 'silent' || state === 'noPanel') throw machineErrors.NODE_NOT_IDLE({ node });
    });
    return { areCallsMoved: isMoving };
  }

  async restart({ signal, findings }: StepContext): Promise<Findings> {
    const { clock, poll, command } = this.#site;
    const [node, scope] = [this.#node, this.#scope];
    const startId = String(findings['checkRestart']?.['startId']);
    await retryFor(clock, BOOT_MS, signal, async () => {
      if ((await command(node, 'host', 'hostFacts')).startIds[scope] !== startId) return;
      // The partner may have failed, or an emergency call may have arrived, since the node was drained.
      const snapshot = await poll(signal);
      if (!this.#acceptsRisks) assertRestartIsSafe(snapshot, node);
      if (getFullNode(snapshot, node).calls > 0) throw machineErrors.NODE_NOT_IDLE({ node });
      await command(node, 'host', 'restartMachine', { scope, startId });
      await clock.sleep(5000, signal);
      throw machineErrors.NODE_NOT_RECOVERED({ node, parts: scope });
    });
    return {};
  }

  selfTest({ signal }: StepContext): Promise<Findings> {
    const { clock, poll } = this.#site;
    const node = this.#node;
    return retryFor(clock, RECOVERY_MS, signal, async () => {
      const faults = findFaults(getFullNode(await poll(signal), node));
      // These depend on the other nodes, whose failure the operator has accepted.
      const shared = this.#acceptsRisks
        ? ['rqlited', 'redis-partner', 'partner link', 'call replication']
        : [];
      const parts = faults.filter((fault) => !shared.includes(fault)).join(', ');
      if (parts !== '') throw machineErrors.NODE_NOT_RECOVERED({ node, parts });
      if (faults.length === 0) await placeSelfTest(this.#site, node);
      return faults.length === 0 ? { hasTwoWayAudio: true } : {};
    });
  }

  /** A node that the operator had drained stays drained, and its address stays on the partner. */
  async resume({ signal, findings }: StepContext): Promise<Findings> {
    const { clock, command } = this.#site;
    const isDraining = findings['checkRestart']?.['wasDraining'] === true;
    await retryFor(clock, MOVE_MS, signal, () => command(this.#node, 'calls', 'drain', { isDraining }));
    if (!isDraining && findings['drainNode']?.['areCallsMoved'] !== false && this.#partner !== undefined)
      await this.#place(this.#node, this.#node, signal);
    return {};
  }

  /** Waits until an address is on `to`. The node service refuses a move until the receiver is ready. */
  #place(homeNodeId: string, to: string, signal: AbortSignal): Promise<void> {
    const { clock, poll, command } = this.#site;
    return retryFor(clock, MOVE_MS, signal, async () => {
      const holder = (await poll(signal)).addresses.find((one) => one.homeNodeId === homeNodeId)?.holder;
      if (holder === to) return;
      if (holder != null) await command(holder, 'node', 'move', { homeNodeId });
      throw machineErrors.NODE_NOT_RECOVERED({ node: to, parts: 'service address' });
    });
  }
}

/** The parameters are `node` and, if the operator has accepted the risks, `acceptsRisks`. */
export function restartPlan(site: DrillSite, scope: RestartScope): Plan {
  return {
    steps: ({ node = '', acceptsRisks }): readonly Step[] => {
      const plan = new NodeRestart(site, node, scope, acceptsRisks !== undefined);
      return [
        { id: 'checkRestart', deadlineMs: MARGIN_MS, run: (context) => plan.check(context) },
        {
          id: 'drainNode',
          deadlineMs: 2 * MOVE_MS + CALLS_END_MS + MARGIN_MS,
          run: (context) => plan.drain(context),
          undo: async (context) => {
            await plan.resume(context);
          },
        },
        {
          id: scope === 'reboot' ? 'rebootNode' : 'restartNode',
          deadlineMs: BOOT_MS + MARGIN_MS,
          // A node that does not come back healthy must not get its calls back.
          isPointOfNoReturn: true,
          run: (context) => plan.restart(context),
        },
        {
          id: `selfTestNode:${node}`,
          deadlineMs: RECOVERY_MS + MARGIN_MS,
          run: (context) => plan.selfTest(context),
        },
        { id: 'resumeNode', deadlineMs: 2 * MOVE_MS + MARGIN_MS, run: (context) => plan.resume(context) },
      ];
    },
  };
}
