/**
 * The node-failover drill: moves a node's calls to its partner, restarts its services, and fails back. Every step reads
 * the site's state before it acts, so the drill can be resumed at any point, also after it has restarted its own runner.
 */
import type { RestartableService } from '#firmware-config/schema/restartable.js';
import type { Findings, Step, StepContext } from '#ops/runner/plan.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { assertHealthy, placeSelfTest, retryFor, type DrillSite } from './drill-site.js';
import { drillErrors } from './errors.js';

/** Each service comes after those that it reads its state from when it starts. */
const SERVICES: readonly RestartableService[] = [
  'redis-own',
  'redis-partner',
  'rqlited',
  'rtpengine',
  'sip-engine',
  'calls',
  'recorder',
];
const READY_MS = 10_000;
const RECOVERY_MS = 90_000;
const STEP_DEADLINE_MS = 120_000;
/** Moves and restarts are asynchronous. After this time the site's state shows their effect. */
const SETTLE_MS = 3000;

/** Returns the other node at the same location that has a service address. */
export function findPartnerId({ nodes }: Pick<SiteSnapshot, 'nodes'>, node: string): string | undefined {
  const own = nodes.find(({ nodeId }) => nodeId === node);
  if (own?.serviceAddress == null) return undefined;
  return nodes.find(
    ({ nodeId, location, serviceAddress }) =>
      nodeId !== node && location === own.location && serviceAddress !== null,
  )?.nodeId;
}

class NodeFailover {
  readonly #site: DrillSite;
  readonly #node: string;
  readonly #partner: string;

  constructor(site: DrillSite, node: string) {
    this.#site = site;
    this.#node = node;
    this.#partner = findPartnerId(site.snapshot(), node) ?? '';
  }

  /** All nodes must be healthy, because the store needs the others for its quorum while this one restarts. */
  checkReady({ signal }: StepContext): Promise<Findings> {
    const { clock, poll, command } = this.#site;
    return retryFor(clock, READY_MS, signal, async () => {
      const snapshot = await poll(signal);
      assertHealthy(snapshot.nodes);
      for (const id of [this.#node, this.#partner]) assertHolder(snapshot, id, id);
      const drained = snapshot.nodes.find(({ nodeId, isDraining }) => nodeId === this.#partner && isDraining);
      if (drained !== undefined)
        throw drillErrors.DRILL_NODE_UNHEALTHY({ node: this.#partner, parts: 'draining' });
      const { instanceId } = await command(this.#node, 'admin', 'panelInstance');
      const callsOnNode = snapshot.nodes.find(({ nodeId }) => nodeId === this.#node)?.calls ?? 0;
      return { callsOnNode, panelInstance: instanceId };
    });
  }

  /** Moves the node's address unless it is there already, and returns what the receiving node reports about its calls. */
  async move(direction: 'away' | 'back', { signal }: StepContext): Promise<Findings> {
    const { clock, poll } = this.#site;
    const to = direction === 'away' ? this.#partner : this.#node;
    await this.place(to, signal);
    return retryFor(clock, READY_MS, signal, async () => {
      const { addresses, takeovers } = await poll(signal);
      const generation =
        addresses.find(({ homeNodeId }) => homeNodeId === this.#node)?.generation ?? Infinity;
      const report = takeovers.find(
        (one) => one.homeNodeId === this.#node && one.to === to && one.generation >= generation,
      );
      if (report === undefined)
        throw drillErrors.DRILL_NODE_UNHEALTHY({ node: to, parts: 'no takeover report' });
      return { callsMoved: report.kept, callsLost: report.lost, takeoverMs: report.tookMs };
    });
  }

  /** Waits until the node's address is on `to`. The node service refuses a move until the receiver is ready. */
  place(to: string, signal: AbortSignal): Promise<void> {
    const { clock, poll, command } = this.#site;
    const from = to === this.#node ? this.#partner : this.#node;
    return retryFor(clock, RECOVERY_MS, signal, async () => {
      const { addresses } = await poll(signal);
      if (addresses.some(({ homeNodeId, holder }) => homeNodeId === this.#node && holder === to)) return;
      await command(from, 'node', 'move', { homeNodeId: this.#node });
      assertHolder(await poll(signal), this.#node, to);
    });
  }

  async restart(service: RestartableService, { signal }: StepContext): Promise<Findings> {
    await this.#requestRestart(service, signal);
    await this.#site.clock.sleep(SETTLE_MS, signal);
    await this.#waitUntilHealthy(signal);
    return {};
  }

  /** If the runner is on this node, it stops here, and finds the new instance when it resumes. */
  async restartPanel({ signal, findings }: StepContext): Promise<Findings> {
    const { clock, command } = this.#site;
    const readInstance = async (): Promise<string> =>
      (await command(this.#node, 'admin', 'panelInstance')).instanceId;
    const old = findings['checkReady']?.['panelInstance'];
    if ((await retryFor(clock, RECOVERY_MS, signal, readInstance)) === old)
      await this.#requestRestart('admin', signal);
    return retryFor(clock, RECOVERY_MS, signal, async () => {
      const panelInstance = await readInstance();
      if (panelInstance === old) throw drillErrors.DRILL_NODE_UNHEALTHY({ node: this.#node, parts: 'admin' });
      return { panelInstance };
    });
  }

  async selfTest({ signal }: StepContext): Promise<Findings> {
    await this.#waitUntilHealthy(signal);
    await retryFor(this.#site.clock, READY_MS, signal, () => placeSelfTest(this.#site, this.#node));
    return { hasTwoWayAudio: true };
  }

  /** Never restarts a service of a node that has calls again, or that is needed because another node has failed. */
  async #requestRestart(service: RestartableService, signal: AbortSignal): Promise<void> {
    const { clock, poll, command } = this.#site;
    await retryFor(clock, READY_MS, signal, async () => {
      const snapshot = await poll(signal);
      assertHealthy(snapshot.nodes.filter(({ nodeId }) => nodeId !== this.#node));
      for (const id of [this.#node, this.#partner]) assertHolder(snapshot, id, this.#partner);
    });
    await command(this.#node, 'node', 'restart', { service }).catch((error: unknown) => {
      // The panel may stop before it has answered. The caller checks whether it has restarted.
      if (service !== 'admin') throw error;
    });
  }

  #waitUntilHealthy(signal: AbortSignal): Promise<void> {
    const { clock, poll } = this.#site;
    return retryFor(clock, RECOVERY_MS, signal, async () => {
      const { nodes } = await poll(signal);
      assertHealthy(nodes.filter(({ nodeId }) => nodeId === this.#node || nodeId === this.#partner));
    });
  }
}

/** @throws DRILL_ADDRESS_MISPLACED */
function assertHolder({ addresses }: SiteSnapshot, homeNodeId: string, node: string): void {
  const found = addresses.find((one) => one.homeNodeId === homeNodeId);
  if (found?.holder !== node)
    throw drillErrors.DRILL_ADDRESS_MISPLACED({ address: found?.address ?? '', node });
}

function countLostCalls({ findings }: StepContext): Promise<Findings> {
  const lost = Object.values(findings).reduce((sum, one) => sum + Number(one['callsLost'] ?? 0), 0);
  return lost === 0
    ? Promise.resolve({ callsLost: 0 })
    : Promise.reject(drillErrors.DRILL_CALLS_LOST({ lost }));
}

export function nodeFailoverSteps(site: DrillSite, node: string): readonly Step[] {
  const drill = new NodeFailover(site, node);
  const step = (id: string, run: Step['run']): Step => ({ id, deadlineMs: STEP_DEADLINE_MS, run });
  return [
    step('checkReady', (context) => drill.checkReady(context)),
    {
      ...step(`moveCallsAway:${node}`, (context) => drill.move('away', context)),
      undo: async ({ signal }) => {
        // An interrupted step may have just requested a move or a restart.
        await site.clock.sleep(SETTLE_MS, signal);
        await drill.place(node, signal);
      },
    },
    ...SERVICES.map((service) =>
      step(`restartService:${node}:${service}`, (context) => drill.restart(service, context)),
    ),
    step(`restartService:${node}:admin`, (context) => drill.restartPanel(context)),
    step(`selfTestNode:${node}`, (context) => drill.selfTest(context)),
    step(`moveCallsBack:${node}`, (context) => drill.move('back', context)),
    { ...step('countLostCalls', countLostCalls), continuesOnFailure: true },
  ];
}
