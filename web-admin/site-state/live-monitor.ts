/**
 * The panel's view of the running site. It polls this node and the panels of the other nodes, and tells the open pages
 * after each poll.
 *
 *     own-node.ts, peers ──► seen-nodes.ts ──► site-snapshot-cache.ts ──► visible-snapshot.ts ──► a page
 *          (node snapshots)                         (site snapshot)         (one account's part)
 *
 * Polling cannot slow down calls: each node gets one request at a time, with a deadline, and less often while no page is
 * open.
 */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { Directory } from '#appliance/business/base/directory.js';
import type { Log } from '#cluster/base/log.js';
import type { ControlStatus } from '#cluster/contracts/call-control-status.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { SiteConfig } from '#firmware-config/schema/site.js';
import type { PeerCommandsPort } from './commands-port.js';
import { DirectoryCache } from './directory-cache.js';
import { HelpRequests } from './help-requests.js';
import { servingNodesOf } from './model/serving-site.js';
import { NodePoller } from './node-poller.js';
import type { AlertState, NodeSnapshot } from './node-snapshot.js';
import { OwnNode, type OwnNodeSources } from './own-node.js';
import { SeenNodes } from './seen-nodes.js';
import type { WatchedService } from './service-alarms.js';
import { SiteSnapshotCache } from './site-snapshot-cache.js';
import type { SiteSnapshot, UnattendedEmergencies } from './site-snapshot.js';
import { VisibleSnapshot } from './visible-snapshot.js';
import { WorkspacePresence } from './workspace-presence.js';

/** Client for the panels of the other nodes. */
export interface PeersPort extends PeerCommandsPort {
  /** Fetches a node's snapshot. Rejects if its panel does not respond or fails authentication. */
  snapshot(nodeId: string): Promise<NodeSnapshot>;
}

export interface LiveMonitorOptions extends OwnNodeSources {
  readonly site: SiteConfig;
  readonly peers: PeersPort;
  /** Returns the last known state of the recorders and vaults. */
  readonly services: () => readonly WatchedService[];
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

export class LiveMonitor {
  readonly helpRequests: HelpRequests;
  readonly workspaces: WorkspacePresence;
  readonly #options: LiveMonitorOptions;
  readonly #directory: DirectoryCache;
  readonly #ownNode: OwnNode;
  readonly #seen: SeenNodes;
  readonly #site: SiteSnapshotCache;
  readonly #visible = new VisibleSnapshot();
  /** By node ID. A witness has no panel to poll. */
  readonly #pollers = new Map<string, NodePoller>();
  readonly #listeners = new Set<(snapshot: SiteSnapshot) => void>();
  #alerts: AlertExchange | undefined;
  #countUnattended: (snapshot: SiteSnapshot) => UnattendedEmergencies = () => [];
  /** The recent duration of a poll of this node, including the updates to the pages. */
  #localPollMs = 0;

  constructor(options: LiveMonitorOptions) {
    const { site, node, clock, log } = options;
    const helpRequests = new HelpRequests(clock);
    const workspaces = new WorkspacePresence(clock);
    const seen = new SeenNodes(clock, log);
    const directory = new DirectoryCache({
      ...options,
      onLoaded: () => {
        this.#site.invalidate();
      },
    });
    this.helpRequests = helpRequests;
    this.workspaces = workspaces;
    this.#options = options;
    this.#seen = seen;
    this.#directory = directory;
    this.#ownNode = new OwnNode({
      ...options,
      directory,
      helpRequests,
      workspaces,
      readAlerts: () => this.#alerts?.readOwn(),
    });
    this.#site = new SiteSnapshotCache({
      ...options,
      seen,
      directory,
      helpRequests,
      countUnattended: (snapshot) => this.#countUnattended(snapshot),
      isWatched: () => this.#listeners.size > 0,
    });
    const peerIds = site.nodes.filter(({ id, role }) => id !== node && role === 'full').map(({ id }) => id);
    for (const id of [node, ...peerIds])
      this.#pollers.set(
        id,
        new NodePoller({ poll: () => this.#poll(id), pauseMs: () => this.#pauseMsOf(id), clock }),
      );
  }

  start(): void {
    for (const poller of this.#pollers.values()) poller.start();
  }

  stop(): void {
    for (const poller of this.#pollers.values()) poller.stop();
  }

  /** Polls a node immediately, or after the poll that is in progress. */
  pollNow(nodeId: string): void {
    this.#pollers.get(nodeId)?.pollNow();
  }

  /**
   * Adds a feature's alarms to the alarm list of every panel.
   * @param source Returns the active alarms. It is called several times a second, so it must only read memory.
   */
  addAlarms(source: () => readonly FeatureAlarm[]): void {
    this.#ownNode.addAlarms(source);
  }

  /** Adds the figures of the list of emergencies to each site snapshot. `count` must only read memory. */
  countEmergenciesWith(count: (snapshot: SiteSnapshot) => UnattendedEmergencies): void {
    this.#countUnattended = count;
  }

  exchangeAlerts(exchange: AlertExchange): void {
    this.#alerts = exchange;
  }

  get directory(): Directory {
    return this.#directory.directory;
  }

  /** Reloads the directory after a change made through this panel. Never rejects, because the change is already saved. */
  refreshDirectory(): Promise<void> {
    return this.#directory.refresh();
  }

  /** Returns the status of a node's call control at the last poll; undefined if it did not respond. */
  findControlStatus(nodeId: string): ControlStatus | undefined {
    return this.#seen.findControlStatus(nodeId);
  }

  /**
   * Returns the snapshot of this node only. Never rejects.
   * @param knownSeats The revision of the seats that another panel has already.
   */
  snapshot(knownSeats?: string): Promise<NodeSnapshot> {
    return this.#ownNode.snapshot(knownSeats);
  }

  siteSnapshot(): SiteSnapshot {
    // On a busy node, a snapshot would otherwise expire while it is being built. Every poll replaces it anyway.
    return this.#site.get(Math.max(SNAPSHOT_CACHE_MS, 2 * this.#localPollMs));
  }

  /** Returns the part of the snapshot that an account may see, with phone numbers masked according to its roles. */
  snapshotOf(account: AccountRecord, snapshot = this.siteSnapshot()): SiteSnapshot {
    return this.#visible.of(account, snapshot, this.directory);
  }

  /**
   * Subscribes to snapshot updates.
   * @returns A function that unsubscribes.
   */
  onChange(listener: (snapshot: SiteSnapshot) => void): () => void {
    this.#listeners.add(listener);
    // The first page must not wait for the long pauses of an unwatched site.
    if (this.#listeners.size === 1) for (const poller of this.#pollers.values()) poller.endPause();
    return () => this.#listeners.delete(listener);
  }

  async #poll(nodeId: string): Promise<void> {
    const { node, peers, clock } = this.#options;
    const startMs = clock.monotonicMs();
    try {
      this.#accept(nodeId, await (nodeId === node ? this.snapshot() : peers.snapshot(nodeId)));
    } catch (error) {
      this.#seen.noteMiss(nodeId, error);
    }
    this.#publish();
    // A call control that does not respond says nothing about this panel's load.
    if (nodeId === node && this.findControlStatus(node) !== undefined)
      this.#localPollMs = (this.#localPollMs + clock.monotonicMs() - startMs) / 2;
  }

  /** A snapshot also carries the state that the panels share without the store. */
  #accept(nodeId: string, snapshot: NodeSnapshot): void {
    const { node, cache } = this.#options;
    this.#seen.noteAnswer(nodeId, snapshot);
    if (nodeId !== node) {
      cache.merge(snapshot);
      if (snapshot.alerts !== undefined) this.#alerts?.onPeer(nodeId, snapshot.alerts);
    }
    this.helpRequests.merge(snapshot.helpRequests);
    this.workspaces.merge(snapshot.workspaceAgentIds);
  }

  #publish(): void {
    this.#site.invalidate();
    if (this.#listeners.size === 0) return;
    const snapshot = this.siteSnapshot();
    for (const listener of this.#listeners) listener(snapshot);
  }

  #pauseMsOf(nodeId: string): number {
    if (this.#listeners.size === 0) return IDLE_POLL_INTERVAL_MS;
    const { nodes, calls } = this.siteSnapshot();
    const isActive =
      nodeId === this.#options.node ||
      servingNodesOf(nodes).some((serving) => serving.nodeId === nodeId) ||
      calls.some(({ node }) => node === nodeId);
    const usualMs = isActive ? ACTIVE_POLL_INTERVAL_MS : STANDBY_POLL_INTERVAL_MS;
    return Math.min(Math.max(usualMs, PAUSE_FACTOR * this.#localPollMs), IDLE_POLL_INTERVAL_MS);
  }
}
