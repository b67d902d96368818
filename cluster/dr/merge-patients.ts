/** The parts of merging or restoring the patient index that need no data key. */
import { findDifferentTrait, planClearCard } from '../store/patient-traits.js';
import { queryRows, type ResultRow, type ResultRows } from '../store/result-rows.js';
import type { Row, SqlValue, Statement, StorePort } from '../store/store-port.js';

const PAGE_ROWS = 500;
const DEADLINE_MS = 120_000;

const REMOVALS = 'SELECT ref, person, wall_ms AS wallMs FROM his_removals';
const ADD_CONFLICT = `INSERT OR IGNORE INTO his_conflicts (ref, patient_ref, fields, event_wall_ms, changed_wall_ms)
  SELECT * FROM (SELECT ? AS other_ref, ?, ? AS other_fields, ?, ?)`;
const CHAINED_MERGES = `SELECT DISTINCT p.ref, p.merged_into FROM his_patients merged
    JOIN his_patients survivor ON survivor.ref = merged.merged_into JOIN his_patients p ON p.ref IN (merged.ref, survivor.ref)
  WHERE merged.merged_into IS NOT NULL AND survivor.merged_into IS NOT NULL ORDER BY p.merged_wall_ms DESC, p.ref`;
const DROP_CARD = [
  'DELETE FROM his_items WHERE patient_ref = ?',
  'DELETE FROM his_conflicts WHERE patient_ref = ?',
  'UPDATE his_patients SET merged_into = NULL, merged_wall_ms = 0 WHERE merged_into = ?',
  'DELETE FROM his_patients WHERE ref = ?',
];

type Removal = ResultRow<typeof REMOVALS>;

/** Hands the other version of a row to the business process, which can decrypt and join the two. */
export function planConflict(table: string, row: Row, known: Row | undefined): readonly Statement[] {
  const { ref, patient_ref = ref, fields, event_wall_ms, changed_wall_ms } = row;
  if (fields === known?.['fields']) return [];
  const sql = `${ADD_CONFLICT} WHERE other_fields <> (SELECT fields FROM ${table} WHERE ref = other_ref)`;
  return [[sql, ...([ref, patient_ref, fields, event_wall_ms, changed_wall_ms] as SqlValue[])]];
}

function planRemoval({ ref, person, wallMs }: Removal, known: Removal | undefined): readonly Statement[] {
  if (known !== undefined && known.wallMs >= wallMs) return [];
  const note: Statement = ['INSERT OR REPLACE INTO his_removals VALUES (?, ?, ?)', ref, person, wallMs];
  if (person === null)
    return [note, ['DELETE FROM his_items WHERE ref = ? AND changed_wall_ms < ?', ref, wallMs]];
  if (person === known?.person) return [note];
  // Even the later items of this card were accepted as the former person's.
  return [
    ...planClearCard(ref, person, wallMs),
    // Only an update has a trigger that empties his_lookup.
    ["UPDATE his_patients SET fields = '{}' WHERE ref = ?", ref],
    ['DELETE FROM his_patients WHERE ref = ?', ref],
  ];
}

/** Removes from `target` the cards that `ledger` has replaced since a time, and the items that it has dropped. */
export async function dropRemoved(ledger: StorePort, target: StorePort, sinceWallMs: number): Promise<void> {
  const read = (store: StorePort, ...[condition, ...values]: Statement) =>
    queryRows(store, [`${REMOVALS} WHERE ${condition}`, ...values], 'weak', DEADLINE_MS);
  for (let after: string | undefined = ''; after !== undefined;) {
    const page: readonly Removal[] = await read(
      ledger,
      'wall_ms >= ? AND ref > ? ORDER BY ref LIMIT ?',
      sinceWallMs,
      after,
      PAGE_ROWS,
    );
    const refs = page.map(({ ref }) => ref);
    const known = await read(target, 'ref IN (SELECT value FROM json_each(?))', JSON.stringify(refs));
    const byRef = new Map(known.map((one) => [one.ref, one]));
    const statements = page.flatMap((one) => planRemoval(one, byRef.get(one.ref)));
    if (statements.length > 0) await target.execute(statements, DEADLINE_MS);
    after = refs[PAGE_ROWS - 1];
  }
}

/**
 * Removes from `source` the cards whose ID `target` knows as another person's, so that nothing of them is merged. The
 * business process finds each among the conflicts, and puts it on the review list.
 */
export async function dropOtherPeople(
  source: StorePort,
  target: StorePort,
  sinceWallMs: number,
): Promise<void> {
  const traits = "SELECT ref, json_object('traits', fields -> 'traits') AS fields FROM his_patients WHERE";
  const read = <Sql extends string>(store: StorePort, ...statement: Statement<Sql>) =>
    queryRows(store, statement, 'weak', DEADLINE_MS);
  for (let after: string | undefined = ''; after !== undefined;) {
    const changed = `${traits} changed_wall_ms >= ? AND ref > ? ORDER BY ref LIMIT ?`;
    const page: ResultRows<typeof changed> = await read(source, changed, sinceWallMs, after, PAGE_ROWS);
    const fields = new Map(page.map((row) => [row.ref, row.fields]));
    const refs = [...fields.keys()];
    const known = await read(
      target,
      `${traits} ref IN (SELECT value FROM json_each(?))`,
      JSON.stringify(refs),
    );
    for (const one of known) {
      const ref = one.ref;
      if (findDifferentTrait(fields.get(ref), one.fields) === undefined) continue;
      const rows = await read(source, 'SELECT * FROM his_patients WHERE ref = ?', ref);
      await target.execute(
        rows.flatMap((row) => planConflict('his_patients', row, undefined)),
        DEADLINE_MS,
      );
      await source.execute(
        DROP_CARD.map((sql) => [sql, ref]),
        DEADLINE_MS,
      );
    }
    after = refs[PAGE_ROWS - 1];
  }
}

/**
 * Makes `merged_into` name the final survivor again, after the patient merges of two stores have been combined. The
 * oldest merge of a cycle is undone.
 */
export async function flattenMerges(store: StorePort): Promise<void> {
  const rows = await queryRows(store, [CHAINED_MERGES], 'weak', DEADLINE_MS);
  const merges = rows.map((row) => [row.ref, String(row.merged_into)] as const);
  const kept = new Map<string, string>();
  const rootOf = (ref: string): string => {
    const next = kept.get(ref);
    return next === undefined ? ref : rootOf(next);
  };
  for (const [ref, into] of merges) if (rootOf(into) !== ref) kept.set(ref, into);
  const sql = 'UPDATE his_patients SET merged_into = NULLIF(?, ref) WHERE ref = ? AND merged_into = ?';
  if (merges.length > 0)
    await store.execute(
      merges.map(([ref, into]) => [sql, rootOf(ref), ref, into]),
      DEADLINE_MS,
    );
}
