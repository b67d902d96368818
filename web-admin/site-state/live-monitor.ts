/**
 * Polls this node's call control and status report, and the panels of the other nodes. Polling cannot slow down calls:
 * each node gets one request at a time, with a deadline, and less often while no page is open.
 */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { ControlSnapshot, ControlStatus } from '#cluster/contracts/call-control-status.js';
import { omitKnownSeats, restoreKnownSeats } from '#cluster/contracts/known-seats.js';
import type { SiteConfig } from '#firmware-config/schema/site.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { isWallBoard } from '#appliance/business/base/model/roles.js';
import type { IdentityCache } from '../auth/identity-cache.js';
import { jsonTextOf, reuseIfEqual } from './json-text.js';
import { servingNodesOf } from './model/serving-site.js';
import { MISSES_MAX } from './poll-timeout.js';
import { WorkspacePresence } from './workspace-presence.js';
import { HelpRequests } from './help-requests.js';
import { supervises } from '#appliance/business/base/model/supervised.js';
import type { StatusSourcePort } from './status-source.js';
import type { Directory } from '#appliance/business/base/directory.js';
import { approvalsFor, describeSite, withoutStaff, type SeenNode } from './build-site-snapshot.js';
import type { MachineMonitor } from './host-facts.js';
import type { CommandsPort, PeerCommandsPort } from './commands-port.js';
import type { AlertState, NodeSnapshot } from './node-snapshot.js';
import type { WatchedService } from './service-alarms.js';
import type { SiteSnapshot } from './site-snapshot.js';
import { VisibleCalls } from './visible-calls.js';

/** Client for the panels of the other nodes. */
export interface PeersPort extends PeerCommandsPort {
  /** Fetches a node's snapshot. Rejects if its panel does not respond or fails authentication. */
  snapshot(nodeId: string): Promise<NodeSnapshot>;
  /** Fetches a custom prompt recording. Rejects if the panel does not respond or does not have it. */
  recording(nodeId: string, sha256: string): Promise<Buffer>;
}

export interface LiveMonitorOptions {
  readonly site: SiteConfig;
  readonly node: string;
  readonly commands: CommandsPort;
  readonly peers: PeersPort;
  readonly status: StatusSourcePort;
  readonly cache: IdentityCache;
  readonly prompts: { readonly awaited: readonly string[] };
  readonly machine: Pick<MachineMonitor, 'facts'>;
  /** Returns the last known state of the recorders and vaults. */
  readonly services: () => readonly WatchedService[];
  readonly clock: Clock;
  readonly log: Log;
}

/** Lets the alert service use the polls of the snapshots instead of its own. */
export interface AlertExchange {
  readonly readOwn: () => AlertState;
  readonly onPeer: (nodeId: string, state: AlertState) => void;
}

const ACTIVE_POLL_INTERVAL_MS = 300;
const STANDBY_POLL_INTERVAL_MS = 1000;
const IDLE_POLL_INTERVAL_MS = 2000;
/** A panel that is short of CPU pauses for this multiple of a local poll's duration, and so has time for requests. */
const PAUSE_FACTOR = 20;
/** Requests within this interval share one snapshot. */
const SNAPSHOT_CACHE_MS = 100;
const DIRECTORY_INTERVAL_MS = 5000;

const NO_DIRECTORY: Directory = {
  departments: [],
  seats: [],
  agents: [],
  trunks: [],
  reasons: [],
  dispositions: [],
};

export class LiveMonitor {
  readonly helpRequests: HelpRequests;
  readonly workspaces: WorkspacePresence;
  readonly #options: LiveMonitorOptions;
  readonly #seen = new Map<string, SeenNode>();
  readonly #misses = new Map<string, number>();
  readonly #listeners = new Set<(snapshot: SiteSnapshot) => void>();
  readonly #timers = new Map<string, Timer>();
  readonly #alarmSources: (() => readonly FeatureAlarm[])[] = [];
  readonly #visibleCalls = new VisibleCalls();
  /** The nodes that have changed since their current poll began. */
  readonly #outdated = new Set<string>();
  /** The last answer of this node's call control. */
  #control: ControlSnapshot | undefined;
  #alerts: AlertExchange | undefined;
  #directory = NO_DIRECTORY;
  #directoryAtMs = -Infinity;
  #directoryRevision = '';
  /** The recent duration of a poll of this node, including the updates to the pages. */
  #localPollMs = 0;
  #isStopped = false;
  /** The cached snapshot; undefined if its inputs have changed. */
  #cached: { readonly snapshot: SiteSnapshot; readonly atMs: number } | undefined;
  /** The seats of the last snapshot, which carry forward since when each phone has been unreachable. */
  #seats: SiteSnapshot['seats'] = [];
  #calls: SiteSnapshot['calls'] = [];

  constructor(options: LiveMonitorOptions) {
    this.#options = options;
    this.helpRequests = new HelpRequests(options.clock);
    this.workspaces = new WorkspacePresence(options.clock);
  }

  start(): void {
    const { site, node } = this.#options;
    void this.#pollLoop(node, () => this.snapshot());
    for (const { id, role } of site.nodes)
      if (id !== node && role === 'full') void this.#pollLoop(id, () => this.#options.peers.snapshot(id));
  }

  stop(): void {
    this.#isStopped = true;
    for (const timer of this.#timers.values()) timer.cancel();
  }

  /**
   * Adds a feature's alarms to the alarm list of every panel.
   * @param source Returns the active alarms. It is called several times a second, so it must only read memory.
   */
  addAlarms(source: () => readonly FeatureAlarm[]): void {
    this.#alarmSources.push(source);
  }

  exchangeAlerts(exchange: AlertExchange): void {
    this.#alerts = exchange;
  }

  get directory(): Directory {
    return this.#directory;
  }

  /** Returns the status of a node's call control at the last poll; undefined if it did not respond. */
  findControlStatus(nodeId: string): ControlStatus | undefined {
    const seen = this.#seen.get(nodeId);
    return seen?.isAnswering === true ? seen.snapshot.control?.status : undefined;
  }

  siteSnapshot(): SiteSnapshot {
    const atMs = this.#options.clock.monotonicMs();
    // On a busy node, a snapshot would otherwise expire while it is being built. Every poll replaces it anyway.
    const cacheMs = Math.max(SNAPSHOT_CACHE_MS, 2 * this.#localPollMs);
    if (this.#cached === undefined || atMs - this.#cached.atMs >= cacheMs)
      this.#cached = { snapshot: this.#describe(), atMs };
    return this.#cached.snapshot;
  }

  #describe(): SiteSnapshot {
    const { site, node, clock, cache } = this.#options;
    const { departments, trunks } = this.#directory;
    const lines = trunks.reduce((sum, { callsMax }) => sum + callsMax, 0);
    const snapshot = describeSite({
      site,
      node,
      seen: this.#seen,
      nowWallMs: clock.wallMs(),
      departmentIds: departments.map(({ id }) => id),
      emergencyDepartmentIds: departments
        .filter(({ isEmergency }) => isEmergency === true)
        .map(({ id }) => id),
      trunkLines: trunks.length === 0 ? undefined : lines,
      approvals: cache.approvals,
      seatsBefore: this.#seats,
      services: this.#options.services(),
    });
    if (this.#listeners.size === 0) [this.#seats, this.#calls] = [snapshot.seats, snapshot.calls];
    else {
      this.#seats = reuseIfEqual(snapshot.seats, this.#seats);
      this.#calls = reuseIfEqual(snapshot.calls, this.#calls);
    }
    return {
      ...snapshot,
      seats: this.#seats,
      calls: this.#calls,
      helpRequests: this.helpRequests.visible,
      directoryRevision: this.#directoryRevision,
    };
  }

  /** Returns the part of the snapshot that an account may see, with phone numbers masked according to its roles. */
  snapshotOf(account: AccountRecord, snapshot = this.siteSnapshot()): SiteSnapshot {
    const calls = this.#visibleCalls.of(account, snapshot, this.#directory);
    const seen = calls === snapshot.calls ? snapshot : { ...snapshot, calls };
    if (isWallBoard(account.roles)) return withoutStaff(seen);
    const approvals = approvalsFor(snapshot, account);
    const { helpRequests: allRequests = [] } = snapshot;
    const helpRequests = allRequests.filter(
      ({ agentId, departmentIds }) =>
        supervises(account, departmentIds) || agentId === findAgent(this.#directory, account.name)?.id,
    );
    // Reuse the object where possible, so that it is serialised only once for all such clients (json-text.ts).
    const isWhole = approvals.length === seen.approvals.length && helpRequests.length === allRequests.length;
    return isWhole ? seen : { ...seen, approvals, helpRequests };
  }

  /**
   * Subscribes to snapshot updates.
   * @returns A function that unsubscribes.
   */
  onChange(listener: (snapshot: SiteSnapshot) => void): () => void {
    this.#listeners.add(listener);
    if (this.#listeners.size === 1) for (const id of [...this.#timers.keys()]) this.pollNow(id);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Returns the snapshot of this node only. Never rejects.
   * @param knownSeats The revision of the seats that another panel has already.
   */
  async snapshot(knownSeats?: string): Promise<NodeSnapshot> {
    const { node, status, cache, prompts, machine, clock } = this.#options;
    const [report, control] = await Promise.all([status.read(), this.#findControl()]);
    const { approvals, revocations } = cache;
    return {
      nodeId: node,
      atWallMs: clock.wallMs(),
      report,
      control: control && omitKnownSeats(control, knownSeats),
      approvals,
      revocations,
      promptsAwaited: prompts.awaited,
      machine: machine.facts,
      helpRequests: this.helpRequests.all,
      workspaceAgentIds: this.workspaces.local,
      alarms: this.#alarmSources.flatMap((source) => source()),
      alerts: this.#alerts?.readOwn(),
    };
  }

  async #findControl(): Promise<ControlSnapshot | null> {
    const { commands, clock } = this.#options;
    try {
      const known = this.#control;
      const params = known?.seatsRevision === undefined ? {} : { knownSeats: known.seatsRevision };
      const snapshot = restoreKnownSeats(await commands.ask('calls', 'snapshot', params), known);
      this.#control = snapshot;
      if (clock.monotonicMs() - this.#directoryAtMs > DIRECTORY_INTERVAL_MS) await this.#readDirectory();
      return snapshot;
    } catch {
      // Call control is restarting or down. The snapshot shows that, and the node service logs the reason.
      return null;
    }
  }

  /**
   * Reloads the directory after a change made through this panel. Never rejects: the change is already saved, and a
   * failed reload is retried at the next poll.
   */
  async refreshDirectory(): Promise<void> {
    try {
      await this.#readDirectory();
    } catch (error) {
      this.#directoryAtMs = -Infinity;
      this.#options.log.warn({ err: error }, 'cannot refresh the directory; using the cached one');
    }
  }

  async #readDirectory(): Promise<void> {
    const { commands, clock } = this.#options;
    // Call control of another release may omit some fields.
    this.#directory = { ...NO_DIRECTORY, ...(await commands.ask('calls', 'directory')) };
    this.#directoryRevision = sha256Of(jsonTextOf(this.#directory));
    this.#directoryAtMs = clock.monotonicMs();
    this.#cached = undefined;
  }

  async #pollLoop(id: string, ask: () => Promise<NodeSnapshot>): Promise<void> {
    do await this.#poll(id, ask);
    while (this.#outdated.delete(id));
    if (this.#isStopped) return;
    this.#timers.set(
      id,
      this.#options.clock.schedule(this.#pauseMsOf(id), () => {
        // A poll in progress has no timer, so it cannot be started twice.
        this.#timers.delete(id);
        void this.#pollLoop(id, ask);
      }),
    );
  }

  #pauseMsOf(id: string): number {
    if (this.#listeners.size === 0) return IDLE_POLL_INTERVAL_MS;
    const { nodes, calls } = this.siteSnapshot();
    const isActive =
      id === this.#options.node ||
      servingNodesOf(nodes).some(({ nodeId }) => nodeId === id) ||
      calls.some(({ node }) => node === id);
    const usualMs = isActive ? ACTIVE_POLL_INTERVAL_MS : STANDBY_POLL_INTERVAL_MS;
    return Math.min(Math.max(usualMs, PAUSE_FACTOR * this.#localPollMs), IDLE_POLL_INTERVAL_MS);
  }

  async #poll(id: string, ask: () => Promise<NodeSnapshot>): Promise<void> {
    const { clock, cache, node } = this.#options;
    const startMs = clock.monotonicMs();
    try {
      const snapshot = await ask();
      const [before, seenWallMs] = [this.#seen.get(id), clock.wallMs()];
      const { answeringSinceWallMs = seenWallMs } = before?.isAnswering === true ? before : {};
      this.#seen.set(id, { snapshot, seenWallMs, isAnswering: true, answeringSinceWallMs });
      this.#misses.set(id, 0);
      if (id !== node) cache.merge(snapshot);
      if (id !== node && snapshot.alerts !== undefined) this.#alerts?.onPeer(id, snapshot.alerts);
      this.helpRequests.merge(snapshot.helpRequests);
      this.workspaces.merge(snapshot.workspaceAgentIds);
    } catch (error) {
      this.#noteMiss(id, error);
    }
    this.#publish();
    // A call control that does not respond says nothing about this panel's load.
    if (id === node && this.findControlStatus(id) !== undefined)
      this.#localPollMs = (this.#localPollMs + clock.monotonicMs() - startMs) / 2;
  }

  #noteMiss(id: string, error: unknown): void {
    const misses = (this.#misses.get(id) ?? 0) + 1;
    this.#misses.set(id, misses);
    const before = this.#seen.get(id);
    if (misses < MISSES_MAX) return;
    if (misses === MISSES_MAX)
      this.#options.log.warn({ err: error, peer: id }, "a node's panel is not responding");
    if (before !== undefined) this.#seen.set(id, { ...before, isAnswering: false });
  }

  #publish(): void {
    this.#cached = undefined;
    if (this.#listeners.size === 0) return;
    const snapshot = this.siteSnapshot();
    for (const listener of this.#listeners) listener(snapshot);
  }

  /** Polls a node immediately, or after the poll that is in progress. */
  pollNow(id: string): void {
    const { node, peers } = this.#options;
    this.#timers.get(id)?.cancel();
    if (this.#timers.delete(id))
      void this.#pollLoop(id, id === node ? () => this.snapshot() : () => peers.snapshot(id));
    else this.#outdated.add(id);
  }
}
