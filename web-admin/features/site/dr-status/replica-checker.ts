/** Runs the replica check, keeps its last result in the store, and raises its alarms. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { StoreMember } from '#cluster/contracts/node-service.js';
import { compareReplica, type ComparedReplica } from '#cluster/store/compare-replica.js';
import { digestRange, type RowRange } from '#cluster/store/row-ranges.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { compareReplicas, type ComparePair } from './compare-replicas.js';
import { findDisagreement, findLeaderId, listLive } from './model/decide-agreement.js';
import type { ReplicaCheck } from './schemas.js';

type Parts = Pick<RouteParts, 'store' | 'replicaOf' | 'commands' | 'peers' | 'settings' | 'clock' | 'log'>;

/** Keeps an operation short, whatever the size of the store. */
const QUICK_RANGES = 10;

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

  /** The table that this node is comparing; undefined if it is not running a full check. */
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

  /** Compares every row. Does nothing if such a check is running on this node. Never rejects. */
  async run(): Promise<void> {
    const { commands, clock } = this.#parts;
    if (this.#table !== undefined) return;
    this.#table = '';
    await this.refresh();
    try {
      const members = await commands.ask('node', 'storeMembers');
      await this.#record(
        await this.#compare(
          members,
          () => Infinity,
          (table) => (this.#table = table),
        ),
      );
    } catch (error) {
      const wallMs = Math.floor(clock.wallMs());
      await this.#record({
        startedWallMs: wallMs,
        endedWallMs: wallMs,
        tables: [],
        differences: this.#last?.differences ?? [],
        skippedNodeIds: [],
        problem: describeErrorChain(error),
      });
    }
    this.#table = undefined;
  }

  /**
   * Compares the upper end of each table, and all of a table that is known to differ. The result replaces that of the last
   * check only if it raises or may clear an alarm.
   */
  async runQuick(members: readonly StoreMember[], signal: AbortSignal): Promise<ReplicaCheck> {
    await this.refresh();
    const known = new Set(this.#last?.differences.map(({ table }) => table));
    const rangesOf = (table: string): number => (known.has(table) ? Infinity : QUICK_RANGES);
    const check = await this.#compare(members, rangesOf, () => {
      signal.throwIfAborted();
    });
    signal.throwIfAborted();
    if (known.size + check.differences.length > 0) await this.#record(check);
    return check;
  }

  async #record(check: ReplicaCheck): Promise<void> {
    const { store, log } = this.#parts;
    // A known difference stands until that node has been compared again, or has left the site.
    const standing = (this.#last?.differences ?? []).filter(({ nodeId }) =>
      check.skippedNodeIds.includes(nodeId),
    );
    this.#last = { ...check, differences: [...check.differences, ...standing] };
    const sql = 'INSERT OR REPLACE INTO replica_checks (ended_wall_ms, body) VALUES (?, ?)';
    await store
      .writeOnce([['DELETE FROM replica_checks'], [sql, check.endedWallMs, JSON.stringify(this.#last)]])
      .catch((error: unknown) => {
        log.warn({ err: error }, 'cannot store the result of the replica check');
      });
  }

  async #compare(
    members: readonly StoreMember[],
    rangesOf: (table: string) => number,
    onTable: (table: string) => void,
  ): Promise<ReplicaCheck> {
    const { clock } = this.#parts;
    const startedWallMs = Math.floor(clock.wallMs());
    const names = new Set<string>();
    const comparePair: ComparePair = (oneId, otherId, tables) =>
      compareReplica({
        leader: this.#open(oneId),
        replica: this.#open(otherId),
        rangesOf: (table) => (tables?.includes(table) === false ? 0 : rangesOf(table)),
        isKnownEqual: this.#compareDigests([oneId, otherId]),
        onTable: (table) => {
          names.add(table);
          onTable(table);
        },
        clock,
      });
    // The log indexes of two halves of a split store have nothing to do with each other.
    const leaderId = findDisagreement(members) === undefined ? findLeaderId(members) : undefined;
    const nodeIds = leaderId === undefined ? [] : [...new Set([leaderId, ...listLive(members)])];
    const { comparedIds, differences, problem } = await compareReplicas(nodeIds, comparePair);
    const expectedIds = members.length < 2 ? [] : members.map(({ nodeId }) => nodeId);
    return {
      startedWallMs,
      endedWallMs: Math.floor(clock.wallMs()),
      tables: [...names].map((name) => ({ name, digests: {} })),
      differences,
      skippedNodeIds: expectedIds.filter((id) => !comparedIds.includes(id)),
      problem,
    };
  }

  /** The panel's login may not read the status of a store, so the node service does. */
  #open(nodeId: string): ComparedReplica {
    const { replicaOf, commands } = this.#parts;
    return {
      query: (...query) => replicaOf(nodeId).port.query(...query),
      readDatabaseIndex: () => commands.ask('node', 'storeIndex', { nodeId }),
    };
  }

  /** Each panel hashes its own replica, so that large tables do not cross the WAN. Without that panel, they do. */
  #compareDigests(nodeIds: readonly string[]): (range: RowRange) => Promise<boolean> {
    const { replicaOf, peers, settings } = this.#parts;
    const direct = new Set([settings.node]);
    const readDigest = async (nodeId: string, body: RowRange): Promise<string> => {
      if (direct.has(nodeId)) return digestRange(replicaOf(nodeId).port, body);
      try {
        return await peers.command(nodeId, 'admin', 'digestRange', body);
      } catch {
        direct.add(nodeId);
        return readDigest(nodeId, body);
      }
    };
    return async (range) =>
      range.from !== undefined &&
      new Set(await Promise.all(nodeIds.map((id) => readDigest(id, range)))).size === 1;
  }
}
