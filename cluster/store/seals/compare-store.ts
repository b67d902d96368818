/** Compares the store with the ledger. */
import { accountOf, accountRowOf, renameAccount } from '../identity/account-rows.js';
import type { ReadLevel, Row } from '../store-port.js';
import type { LedgerEntry, SealFinding } from './ledger.js';
import { includes, isSameRow } from './row-version.js';
import { selectPlain } from './seal-statements.js';
import { rowIdOf, SEALED_TABLES, type SealedTable } from './sealed-tables.js';
import { ifDropped, lastSeqOf, type Seals, type StoredSeal } from './seals.js';

/** What the ledger and the store have for one row. */
export interface RowState {
  readonly table: SealedTable;
  readonly id: string;
  known?: LedgerEntry;
  plain: Row | null;
  readonly seals: StoredSeal[];
}

const ALL_SEALS_DEADLINE_MS = 30_000;
/** Short enough for the queries to share one request. */
const DEADLINE_MS = 3000;

export function hasKnownSeal({ known, seals }: RowState): boolean {
  return seals.some(({ verdict, body }) => verdict === 'valid' && body === known?.body);
}

export function isIntact(state: RowState): boolean {
  const { known, plain, seals } = state;
  if (known === undefined) return plain === null && seals.every(({ verdict }) => verdict === 'valid');
  return seals.length === 1 && hasKnownSeal(state) && isSameRow(known.version.row, plain);
}

/** Returns undefined for a difference that the outbox, a promotion or a failback can cause. Pure. */
export function decideProblem(state: RowState, epoch: number): SealFinding['problem'] | undefined {
  const { known, plain, seals } = state;
  for (const { verdict } of seals) if (verdict !== 'valid') return verdict;
  const isAuthentic = [known, ...seals].some(
    (one) => one?.version !== undefined && isSameRow(one.version.row, plain),
  );
  if (plain !== null && !isAuthentic) return 'forged';
  if (known?.storedEpoch !== epoch || (hasKnownSeal(state) && isSameRow(known.version.row, plain)))
    return undefined;
  return plain === null || seals.length === 0 ? 'missing' : 'older';
}

/** During a promotion, both sites can create an account with one name. The later one is in use, and keeps the name. */
function disableNamesakes(seals: Seals): void {
  const { ledger } = seals.options;
  const names = new Set<unknown>();
  for (const [
    id,
    {
      version: { row },
    },
  ] of [...ledger.entries('accounts')].toSorted(([a], [b]) => (a < b ? 1 : -1))) {
    if (row !== null && names.has(row['name']))
      ledger.accept(
        seals.nextVersion(
          'accounts',
          id,
          accountRowOf({ ...renameAccount(accountOf(row)), isDisabled: true }),
        ),
      );
    names.add(row?.['name']);
  }
}

/**
 * Returns the state of every row that no panel changed during the comparison.
 * @throws STORE_...
 */
export async function compareStore(seals: Seals, level: ReadLevel): Promise<readonly RowState[]> {
  const { store, ledger, clock } = seals.options;
  const states = new Map<string, RowState>();
  const stateOf = (table: SealedTable, id: string): RowState => {
    const state = states.get(table + id) ?? { table, id, plain: null, seals: [] };
    states.set(table + id, state);
    return state;
  };
  const stored = await seals.readSeals(0, level, ALL_SEALS_DEADLINE_MS).catch(ifDropped);
  for (const seal of stored) stateOf(seal.table, seal.id).seals.push(seal);
  disableNamesakes(seals);
  const nowWallMs = clock.wallMs();
  await Promise.all(
    SEALED_TABLES.map(async (table) => {
      ledger.dropHistory(table, nowWallMs);
      for (const [id, entry] of ledger.entries(table)) stateOf(table, id).known = entry;
      for (const row of await store.query(selectPlain(table, nowWallMs), level, DEADLINE_MS).catch(ifDropped))
        stateOf(table, rowIdOf(table, row)).plain = row;
    }),
  );
  const added = await seals.readSeals(lastSeqOf(stored), level, DEADLINE_MS).catch(ifDropped);
  for (const { table, id, version } of added) {
    if (version === undefined) continue;
    // A writer must not be able to hide a row from the check by replaying it again and again.
    const { counters = {} } = states.get(table + id)?.known?.version ?? {};
    if (includes(version.counters, counters) || !includes(counters, version.counters))
      states.delete(table + id);
  }
  return [...states.values()];
}
