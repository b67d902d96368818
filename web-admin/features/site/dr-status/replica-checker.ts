/** Runs the replica check, keeps its last result in the store, and raises its alarms. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { ReplicaCheck, ReplicaDigest } from './schemas.js';
import { compareReplicas, findSampleDigest } from './compare-replicas.js';

type Parts = Pick<RouteParts, 'store' | 'replicaOf' | 'peers' | 'live' | 'settings' | 'clock' | 'log'>;

const TIMEOUT_MS = 3000;

export class ReplicaChecker {
  readonly #parts: Parts;
  #last: ReplicaCheck | undefined;
  #table: string | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  get last(): ReplicaCheck | undefined {
    return this.#last;
  }

  /** The table that this node is comparing; undefined if it is not running a check. */
  get table(): string | undefined {
    return this.#table;
  }

  alarms(): readonly FeatureAlarm[] {
    if (this.#last === undefined) return [];
    const { differences, skippedNodeIds, problem } = this.#last;
    const differing = [...new Set(differences.map(({ nodeId }) => nodeId))].map((node): FeatureAlarm => {
      const tables = differences.flatMap(({ nodeId, table }) => (nodeId === node ? table : [])).join(', ');
      return { code: 'replicaDiffers', severity: 'critical', params: { node, tables } };
    });
    const isComplete = problem === null && skippedNodeIds.length === 0;
    return isComplete ? differing : [...differing, { code: 'replicaCheckIncomplete', severity: 'warning' }];
  }

  /** Adopts the result of a later check by any node. Never rejects. */
  async refresh(): Promise<void> {
    const sql = 'SELECT body FROM replica_checks ORDER BY ended_wall_ms DESC LIMIT 1';
    const stored = await this.#parts.store
      .readReplica([sql])
      .then(([row]) => row && (JSON.parse(row.body) as ReplicaCheck))
      .catch(() => undefined);
    if (stored !== undefined && stored.endedWallMs > (this.#last?.endedWallMs ?? 0)) this.#last = stored;
  }

  /** Does nothing if a check is running on this node. Never rejects. */
  async run(): Promise<void> {
    const { store, live, settings, clock, log } = this.#parts;
    if (this.#table !== undefined) return;
    this.#table = '';
    await this.refresh();
    const check = await compareReplicas({
      node: settings.node,
      nodeIds: live.siteSnapshot().nodes.map(({ nodeId }) => nodeId),
      store,
      findDigest: (nodeId, sampleId) => this.#findDigest(nodeId, sampleId),
      onTable: (table) => (this.#table = table),
      clock,
    });
    // A known difference stands until that table has been compared on that node again.
    const standing = (this.#last?.differences ?? []).filter(
      ({ nodeId, table }) => !check.tables.some(({ name, digests }) => name === table && nodeId in digests),
    );
    this.#last = { ...check, differences: [...check.differences, ...standing] };
    this.#table = undefined;
    const sql = 'INSERT OR REPLACE INTO replica_checks (ended_wall_ms, body) VALUES (?, ?)';
    await store
      .writeOnce([['DELETE FROM replica_checks'], [sql, check.endedWallMs, JSON.stringify(this.#last)]])
      .catch((error: unknown) => {
        log.warn({ err: error }, 'cannot store the result of the replica check');
      });
  }

  /** Each panel reads its own replica, so that only digests cross the WAN. A witness has no panel. */
  async #findDigest(nodeId: string, sampleId: string): Promise<string | null> {
    const { replicaOf, peers, live, settings } = this.#parts;
    const role = live.siteSnapshot().nodes.find((node) => node.nodeId === nodeId)?.role;
    if (nodeId === settings.node || role === 'witness') return findSampleDigest(replicaOf(nodeId), sampleId);
    const path = '/api/peer/replica-digest';
    const answer = await peers.request({
      nodeId,
      method: 'POST',
      path,
      body: { sampleId },
      timeoutMs: TIMEOUT_MS,
    });
    return (answer as ReplicaDigest).digest;
  }
}
