/**
 * Keeps the number lists and the rules' restrictions in memory, so that a call never waits for the store. It holds keyed
 * hashes, not numbers. Until the first read succeeds, nothing is restricted.
 */
import { IS_IN_FORCE, matchingKeys } from '#cluster/store/risk-numbers.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { queryRows } from '#cluster/store/result-rows.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { RISK_ACTIONS, type RiskAction, type RiskList } from '#cluster/schema/risk.js';

type Entry = readonly [key: string, list: RiskList, expiresWallMs: number | null];
/** The key is that of a calling number, or the ID of a seat. */
type Restriction = readonly [
  key: string,
  action: RiskAction,
  untilWallMs: number,
  destinations: readonly string[] | null,
];

const DEADLINE_MS = 2000;
/** Kept small, because calls are handled only between pages. */
const PAGE_ROWS = 1000;
const RESTRICTIONS = `SELECT revision, (SELECT json_group_array(json_array(
    COALESCE(number_key, subject), json_extract(rule, '$.action'), until_wall_ms, json_extract(rule, '$.destinations')))
    FROM risk_events WHERE ${IS_IN_FORCE} AND json_extract(rule, '$.action') <> 'warn') AS json
  FROM risk_revision`;
/** The watch list only concerns the agent's screen. */
const ENTRIES =
  `SELECT json_group_array(json_array(number_key, list, expires_wall_ms)) AS json, MAX(number_key) AS last /* string | null */
  FROM (SELECT * FROM risk_numbers WHERE number_key > ? AND +list IN ('block', 'allow') ORDER BY number_key LIMIT ${String(PAGE_ROWS)})` as const;

export class RiskLists {
  readonly #store: Pick<StorePort, 'query'>;
  readonly #dataKey: DataKeyPort;
  #revision: unknown;
  #entries: ReadonlyMap<string, Entry> = new Map();
  #restrictions: ReadonlyMap<string, readonly Restriction[]> = new Map();

  constructor(store: Pick<StorePort, 'query'>, dataKey: DataKeyPort) {
    this.#store = store;
    this.#dataKey = dataKey;
  }

  /**
   * Returns the strictest action for a normalised calling number. The most specific list entry applies, and an allowed
   * number is exempt from the rules.
   */
  findCallerAction(number: string, nowWallMs: number): RiskAction | undefined {
    if (this.#entries.size + this.#restrictions.size === 0) return undefined;
    const keys = matchingKeys(this.#dataKey, number);
    const lists = keys.flatMap((key) => {
      const [, list, expiresWallMs] = this.#entries.get(key) ?? [];
      return list !== undefined && (expiresWallMs ?? Infinity) > nowWallMs ? list : [];
    });
    if (lists.length > 0) return lists[0] === 'block' ? 'block' : undefined;
    const actions = keys.flatMap((key) => this.#inForce(key, nowWallMs)).map(([, action]) => action);
    return RISK_ACTIONS.findLast((action) => actions.includes(action));
  }

  /** Returns the destinations that a toll fraud rule has blocked for a seat. */
  findBlockedDestinations(seatId: string, nowWallMs: number): readonly string[] {
    return this.#inForce(seatId, nowWallMs).flatMap(([, , , destinations]) => destinations ?? []);
  }

  /**
   * Reads the local replica, which needs no leader.
   * @throws The store's error. What was read before then stays in use until it expires.
   */
  async refresh(nowWallMs: number): Promise<void> {
    const [row] = await queryRows(this.#store, [RESTRICTIONS, Math.floor(nowWallMs)], 'none', DEADLINE_MS);
    const restrictions = new Map<string, readonly Restriction[]>();
    for (const one of JSON.parse(String(row?.json)) as readonly Restriction[])
      restrictions.set(one[0], [...(restrictions.get(one[0]) ?? []), one]);
    // The allow list must be current before a restriction applies.
    if (row?.revision !== this.#revision) this.#entries = await this.#readEntries();
    this.#revision = row?.revision;
    this.#restrictions = restrictions;
  }

  #inForce(key: string, nowWallMs: number): readonly Restriction[] {
    return this.#restrictions.get(key)?.filter(([, , untilWallMs]) => untilWallMs > nowWallMs) ?? [];
  }

  async #readEntries(): Promise<ReadonlyMap<string, Entry>> {
    const entries = new Map<string, Entry>();
    for (let after: unknown = ''; typeof after === 'string';) {
      const [page] = await queryRows(this.#store, [ENTRIES, after], 'none', DEADLINE_MS);
      for (const entry of JSON.parse(String(page?.json)) as readonly Entry[]) entries.set(entry[0], entry);
      after = page?.last;
    }
    return entries;
  }
}
