/**
 * The node-failover drill: moves a node's calls to its partner, restarts its services, and fails back. Every step reads
 * the site's state before it acts, so the drill can be resumed at any point, also after it has restarted its own runner.
 */
import { isOperatingError, type OperatingError } from '#cluster/base/errors.js';
import type { RestartableService } from '#firmware-config/schema/restartable.js';
import type { Findings, Step, StepContext } from '#ops/runner/plan.js';
import type { SiteSnapshot, SnapshotAddress, SnapshotTakeover } from '#web-admin/site-state/site-snapshot.js';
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
/** Enough for a node that is booting. */
const HOME_MS = 5 * 60_000;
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

  /** Fails back each address that is away from home. While that is not possible, the step shows the reason. */
  async bringHome({ signal, saveProgress }: StepContext): Promise<Findings> {
    const { clock, poll } = this.#site;
    const snapshot = await poll(signal);
    const away = [this.#node, this.#partner].filter((id) => findAddress(snapshot, id)?.holder !== id);
    let shown = '';
    await retryFor(clock, HOME_MS, signal, async () => {
      for (const id of away)
        try {
          assertCanReceive(await poll(signal), id);
          await this.#tryToPlace(id, id, signal);
        } catch (error) {
          if (isOperatingError(error) && error.message !== shown) {
            shown = error.message;
            await saveProgress?.({ waitingForNode: id.toUpperCase(), ...describeWait(error) }, '');
          }
          throw error;
        }
    });
    return { addressesFailedBack: away.length };
  }

  /** All nodes must be healthy, because the store needs the others for its quorum while this one restarts. */
  checkReady({ signal }: StepContext): Promise<Findings> {
    const { clock, poll, command } = this.#site;
    return retryFor(clock, READY_MS, signal, async () => {
      const snapshot = await poll(signal);
      assertHealthy(snapshot.nodes);
      assertCanReceive(snapshot, this.#partner);
      const { instanceId } = await command(this.#node, 'admin', 'panelInstance');
      const callsOnNode = snapshot.nodes.find(({ nodeId }) => nodeId === this.#node)?.calls ?? 0;
      return { callsOnNode, panelInstance: instanceId };
    });
  }

  /** Moves the node's address unless it is there already, and returns what the receiving node reports about its calls. */
  async move(direction: 'away' | 'back', { signal }: StepContext): Promise<Findings> {
    const to = direction === 'away' ? this.#partner : this.#node;
    const { kept, lost, tookMs } = await this.#transfer(this.#node, to, signal);
    return { callsMoved: kept, callsLost: lost, takeoverMs: tookMs };
  }

  /** Waits until an address is on `to`. The node service refuses a move until the receiver is ready. */
  place(homeNodeId: string, to: string, signal: AbortSignal): Promise<void> {
    return retryFor(this.#site.clock, RECOVERY_MS, signal, () => this.#tryToPlace(homeNodeId, to, signal));
  }

  async #tryToPlace(homeNodeId: string, to: string, signal: AbortSignal): Promise<void> {
    const { poll, command } = this.#site;
    if (findAddress(await poll(signal), homeNodeId)?.holder === to) return;
    await command(to === this.#node ? this.#partner : this.#node, 'node', 'move', { homeNodeId });
    assertHolder(await poll(signal), homeNodeId, to);
  }

  /** Places an address, and waits until its calls have followed. */
  async #transfer(homeNodeId: string, to: string, signal: AbortSignal): Promise<SnapshotTakeover> {
    const { clock, poll } = this.#site;
    const before = findAddress(await poll(signal), homeNodeId);
    // The address's own generation may be higher than the report's, because it also rises when its owner retakes it.
    const oldGeneration = before?.holder === to ? 0 : (before?.generation ?? 0);
    return retryFor(clock, RECOVERY_MS, signal, async () => {
      await this.#tryToPlace(homeNodeId, to, signal);
      const [report] = listTakeovers(await poll(signal), homeNodeId);
      if (report?.to !== to || report.generation <= oldGeneration)
        throw drillErrors.DRILL_NODE_UNHEALTHY({ node: to, parts: 'no takeover report' });
      return report;
    });
  }

  async restart(service: RestartableService, { signal }: StepContext): Promise<Findings> {
    const findings = await this.#requestRestart(service, signal);
    await this.#site.clock.sleep(SETTLE_MS, signal);
    await this.#waitUntilHealthy(signal);
    return findings;
  }

  /** If the runner is on this node, it stops here, and finds the new instance when it resumes. */
  async restartPanel({ signal, findings }: StepContext): Promise<Findings> {
    const { clock, command } = this.#site;
    const readInstance = async (): Promise<string> =>
      (await command(this.#node, 'admin', 'panelInstance')).instanceId;
    const old = findings['checkReady']?.['panelInstance'];
    const isOld = (await retryFor(clock, RECOVERY_MS, signal, readInstance)) === old;
    const moved = isOld ? await this.#requestRestart('admin', signal) : {};
    return retryFor(clock, RECOVERY_MS, signal, async () => {
      const panelInstance = await readInstance();
      if (panelInstance === old) throw drillErrors.DRILL_NODE_UNHEALTHY({ node: this.#node, parts: 'admin' });
      return { ...moved, panelInstance };
    });
  }

  async selfTest({ signal }: StepContext): Promise<Findings> {
    await this.#waitUntilHealthy(signal);
    await retryFor(this.#site.clock, READY_MS, signal, () => placeSelfTest(this.#site, this.#node));
    return { hasTwoWayAudio: true };
  }

  /**
   * Never restarts a service of a node that has calls, or that is needed because another node has failed. If a stall of
   * the partner has brought an address to the node, it moves off again first.
   */
  async #requestRestart(service: RestartableService, signal: AbortSignal): Promise<Findings> {
    const { clock, poll, command } = this.#site;
    const pair = [this.#node, this.#partner];
    const lostByTakeover = new Map<string, number>();
    await retryFor(clock, READY_MS, signal, async () => {
      let snapshot = await poll(signal);
      assertHealthy(snapshot.nodes.filter(({ nodeId }) => nodeId !== this.#node));
      for (const id of pair) {
        if (findAddress(snapshot, id)?.holder !== this.#node) continue;
        await this.#transfer(id, this.#partner, signal);
        snapshot = await poll(signal);
        // Each node reports its last takeover of the address: the one that brought it here, and this move.
        for (const { generation, lost } of listTakeovers(snapshot, id))
          lostByTakeover.set(`${id} ${String(generation)}`, lost);
      }
      for (const id of pair) assertHolder(snapshot, id, this.#partner);
    });
    await command(this.#node, 'node', 'restart', { service }).catch((error: unknown) => {
      // The panel may stop before it has answered. The caller checks whether it has restarted.
      if (service !== 'admin') throw error;
    });
    const callsLost = lostByTakeover.values().reduce((sum, lost) => sum + lost, 0);
    return lostByTakeover.size === 0 ? {} : { callsLost };
  }

  #waitUntilHealthy(signal: AbortSignal): Promise<void> {
    const { clock, poll } = this.#site;
    return retryFor(clock, RECOVERY_MS, signal, async () => {
      const { nodes } = await poll(signal);
      assertHealthy(nodes.filter(({ nodeId }) => nodeId === this.#node || nodeId === this.#partner));
    });
  }
}

/** Returns the faults of the home node, or why the node service has refused the move. */
function describeWait({ message, details: { parts, reason } }: OperatingError): Findings {
  if (typeof parts === 'string') return { waitingFaults: parts };
  return { waitingReason: typeof reason === 'string' ? reason : message };
}

function findAddress({ addresses }: SiteSnapshot, homeNodeId: string): SnapshotAddress | undefined {
  return addresses.find((one) => one.homeNodeId === homeNodeId);
}

/** Returns the reported takeovers of an address, the latest first. */
function listTakeovers({ takeovers }: SiteSnapshot, homeNodeId: string): readonly SnapshotTakeover[] {
  return takeovers
    .filter((one) => one.homeNodeId === homeNodeId)
    .toSorted((one, other) => other.generation - one.generation);
}

/** @throws DRILL_NODE_UNHEALTHY */
function assertCanReceive({ nodes }: SiteSnapshot, node: string): void {
  const found = nodes.filter(({ nodeId }) => nodeId === node);
  assertHealthy(found);
  if (found.some(({ isDraining }) => isDraining))
    throw drillErrors.DRILL_NODE_UNHEALTHY({ node, parts: 'draining' });
}

/** @throws DRILL_ADDRESS_MISPLACED */
function assertHolder(snapshot: SiteSnapshot, homeNodeId: string, node: string): void {
  const found = findAddress(snapshot, homeNodeId);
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
    {
      ...step('bringAddressesHome', (context) => drill.bringHome(context)),
      deadlineMs: HOME_MS + STEP_DEADLINE_MS,
    },
    step('checkReady', (context) => drill.checkReady(context)),
    {
      ...step(`moveCallsAway:${node}`, (context) => drill.move('away', context)),
      undo: async ({ signal }) => {
        // An interrupted step may have just requested a move or a restart.
        await site.clock.sleep(SETTLE_MS, signal);
        await drill.place(node, node, signal);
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
