/** The rules of every table, collected from tables/. Pure. */
import type { Statement } from './store-port.js';
import type { MergeRule, TableRules } from './table-rules.js';
import { FEATURE_TABLES } from './tables/index.js';

type EntryOf<Tables> = Tables extends unknown
  ? { [Name in keyof Tables]: Tables[Name] & { readonly name: Name } }[keyof Tables]
  : never;

/** The union of all declarations, each with the name of its table. */
export type DeclaredTable = EntryOf<(typeof FEATURE_TABLES)[number]['tables']>;

type CatalogueEntry = TableRules<DeclaredTable['encrypted'][number]> & { readonly name: string };

export const TABLES: readonly CatalogueEntry[] = FEATURE_TABLES.flatMap(({ tables }) =>
  Object.entries<Omit<CatalogueEntry, 'name'>>(tables).map(([name, rules]) => ({ name, ...rules })),
);

const BY_NAME = new Map(TABLES.map((table) => [table.name, table]));

/** Returns undefined for a table of a later release, which a store has during an upgrade and after a rollback. */
export function findTable(name: string): CatalogueEntry | undefined {
  return BY_NAME.get(name);
}

export function findMergeRule(name: string): MergeRule | undefined {
  const merge = findTable(name)?.merge;
  return typeof merge === 'object' ? merge : undefined;
}

export const ENCRYPTED_FIELDS = [...new Set(TABLES.flatMap(({ encrypted }) => encrypted))];

export const BEFORE_RESTORE = TABLES.flatMap(({ beforeRestore }) => beforeRestore ?? []);

export const AFTER_LOSS = TABLES.flatMap(({ afterLoss }) => afterLoss ?? []);

/** Returns the statements of `BEFORE_RESTORE` or `AFTER_LOSS`. */
export function atTime(rules: readonly string[], nowWallMs: number): readonly Statement[] {
  return rules.map((sql) => (sql.includes('?1') ? [sql, nowWallMs] : [sql]));
}

/** The rows of the other tables are derived or describe the present, and some code relies on their deletion. */
export function honoursHolds({ merge, restore }: Pick<TableRules, 'merge' | 'restore'>): boolean {
  return merge !== 'ignore' || restore !== 'never';
}
