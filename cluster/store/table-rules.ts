/** What a file in tables/ declares about each of its tables (docs/adr/0075-table-catalogue.md). */
import type { ManualText } from '../base/manual-text.js';
import type { ArchiveRule } from './archive/series.js';
import type { Before } from './sql-text.js';
import type { Row, Statement } from './store-port.js';

export interface TableRules<Field extends string = string> {
  /** A table is authority if a made-up row could grant a right, approve something or name a destination. */
  readonly content: 'data' | Authority;
  readonly retention: Retention;
  /**
   * What a failback does with the rows of the old site.
   * - ignore: they describe the present or are derived from other tables, so they are of no use.
   * - review: the differences are only listed, because a person must decide which version applies.
   *
   * The panels merge the rows that have a `seal`.
   */
  readonly merge: 'ignore' | 'review' | MergeRule;
  /**
   * What a restore does with the rows of a backup, which holds every table (docs/adr/0058).
   * - records: missing rows are added. Of two versions the store's stays, unless `merge.version` prefers the backup's.
   * - protections: the same, but before anything else.
   * - settings: the rows return to the backup's. Rows that were added later stay.
   * - separately: the restore has its own procedure for the table.
   * - never: the rows describe the present, or are derived again from the restored tables.
   */
  readonly restore: 'records' | 'protections' | 'settings' | 'separately' | 'never';
  /** Removes unfinished work from the copy of the backup. It has been finished or cancelled since, and must not start again. */
  readonly beforeRestore?: string;
  /** Runs in a store that has lost what happened after the backup. In both statements, `?1` is the current time. */
  readonly afterLoss?: string;
  /** The fields, as `table.name`, whose ciphertexts the table holds. A sealed table has at most one. */
  readonly encrypted: readonly Field[];
  /** Exceptions to the re-encryption, which searches every text column for ciphertexts and suspends the triggers. */
  readonly reencryption?: {
    readonly skipsTable?: true;
    readonly skipsColumn?: string;
    readonly keepsTriggers?: true;
  };
  /** For a table with keyed hashes of telephone numbers, which a key rotation replaces. */
  readonly hashes?: HashRule<Field>;
  /** For a table whose rows grant authority (docs/adr/0070). */
  readonly seal?: SealRule;
  /** For a table whose rows grant authority, and which the business process must verify or write (docs/adr/0097). */
  readonly proof?: ProofRule;
}

/**
 * What stops a row that a process without the keys has written to the store.
 * - sealed: the table has a `seal`, and only the panel writes it.
 * - proven: the table has a `proof`, which its readers check with `isProven`.
 * - encrypted: what the row grants or names is in an `encrypted` field, and `decrypt` refuses clear text.
 * - signed: the row carries a signature that its reader verifies.
 * - unprotected: nothing. The threat model must say what such a row achieves.
 */
interface Authority {
  readonly authority: 'sealed' | 'proven' | 'encrypted' | 'signed' | 'unprotected';
}

/**
 * The manual's retention schedule is generated from these (test/support/retention-schedule.ts).
 *
 * - forever: the table grows, and nothing expires, for the reason given.
 * - bounded: its size follows from the site's settings or its work in progress, not from its age.
 * - archive: closed records move to the archive, where they expire with their series (archive/series.ts). Rows that are
 *   never closed may `expire` in the store.
 * - expire: the business process deletes the rows that match one of the rules. The note explains their conditions.
 * - with: a trigger deletes a row with its parent in that table.
 * - custom: the feature's own code deletes the rows, as the text describes.
 */
type Retention =
  | { readonly forever: ManualText }
  | 'bounded'
  | { readonly archive: ArchiveRule; readonly expire?: readonly ExpiryRule[]; readonly note?: ManualText }
  | { readonly expire: readonly ExpiryRule[]; readonly note?: ManualText }
  | { readonly with: string }
  | { readonly custom: ManualText };

/**
 * Matches the rows whose time `after` is more than `days` ago and that meet `where`, in which `?1` is the current time.
 *
 * Unless both a failback and a restore ignore the table, a legal hold keeps a row: a hold on a call if the row's `call_id` or `contact_id`
 * names it, and a hold on a period if that overlaps the row's time, from `created_wall_ms` (if it has one) to `after`.
 */
export type ExpiryRule = (
  | {
      /** A number, or an SQL expression that reads a setting. */
      readonly days: number | { readonly sql: string };
      readonly after: string;
      /** `after` is a date such as 2026-03-01, instead of milliseconds. */
      readonly isDate?: true;
      readonly where?: string;
    }
  | { readonly where: string }
) & {
  /** The columns of the primary key of a table WITHOUT ROWID, separated by commas. */
  readonly key?: string;
  /** Assignments that are made instead of deleting the row. They must make `where` false. */
  readonly erase?: string;
};

export interface MergeRule {
  /** Lower numbers are copied first: protections from 100, what may have been sent from 200, and history from 300. */
  readonly order: number;
  /** Selects the rows since a time, which is the parameter. */
  readonly since: string;
  /** The columns that order the versions of a row (continuity rule 15). If there are none, a row is only inserted. */
  readonly version: readonly string[];
  /** An SQL expression that orders the versions in a merge, instead of `version`. A restore does not use it. */
  readonly rank?: string;
  /** Replaces the usual statements for a row in a merge. */
  readonly plan?: (
    row: Row,
    known: Row | undefined,
    usual: readonly Statement[],
    replicatedWallMs: number,
  ) => readonly Statement[];
  /** Selects the rows whose two versions a merge has joined (`planConflict`). A restore uses `version`. */
  readonly isJoined?: (row: Row) => boolean;
  /** Selects the rows of a merged table that still need a review. */
  readonly isListed?: (row: Row, known: Row | undefined) => boolean;
  /** Applies `isListed` to sealed rows too, which are otherwise left to the panels. */
  readonly listsSealedRows?: true;
  /** Columns that are written independently of the others. The first is the time of their last change. */
  readonly separate?: readonly [string, ...string[]];
  /** For a table without a primary key. */
  readonly key?: readonly string[];
  /** Limits the size of a request for a table with large rows. */
  readonly pageRows?: number;
}

/** The `since` of a table that is small enough to compare in full. */
export const ALWAYS = '? IS NOT NULL';

export interface SealRule {
  /** The columns of the primary key. */
  readonly key: readonly string[];
  /** Combines versions that two sites wrote independently. By default, the later one wins. */
  readonly merge?: (later: Row, earlier: Row) => Row;
  /** The part of a row whose last change decides which version is the later one. Default: all of it. */
  readonly decisivePart?: (row: Row) => string;
  /** `merge` also applies to a change that arrives only after a promotion, because the DR site relies on the row as it was. */
  readonly mergesLateChanges?: true;
  /** Older rows are history: they grant nothing and lose their seal. `sql` selects the rows since a time. */
  readonly window?: { readonly ms: number; readonly sql: string; readonly timeOf: (row: Row) => number };
  /** Like `beforeRestore`, for a sealed row. Returns undefined if it must not be restored. */
  readonly findRestorable?: (row: Row, nowWallMs: number) => Row | undefined;
}

/** The table has a column `proof`, and lists `row.proof` among its encrypted fields. */
export interface ProofRule {
  /** The columns that the proof covers. The first identifies the row. Changing the list invalidates the stored proofs. */
  readonly columns: readonly [string, ...string[]];
  /** Selects the rows that need a proof. Default: all. */
  readonly where?: string;
  /** Assignments that a repair makes instead of deleting a forged row. They must make `where` false. */
  readonly erase?: string;
}

export interface HashRule<Field> {
  readonly columns: readonly string[];
  /** The fields, named after their columns, that hold the numbers. */
  readonly fields: readonly Field[];
  /** The property with the number, if the field is JSON. */
  readonly property?: string;
  /** If the hash is the primary key: the column that tells which of two rows for one number is the later. */
  readonly version?: string;
}

/** SQL statements by the number of their migration (migrations.ts). */
export type Migrations = Readonly<Record<number, readonly string[]>>;

type TableName<Sql> = Before<Before<Sql extends `IF NOT EXISTS ${infer Rest}` ? Rest : Sql, ' '>, '('>;

/** The names of the tables that a list of statements creates. */
type Created<List extends readonly string[]> = {
  [At in keyof List]: List[At] extends `${string}CREATE TABLE ${infer Rest}` ? TableName<Rest> : never;
}[number];

export interface FeatureTables<Baseline, Later, Tables> {
  /** The feature's part of the schema of release 1.3.0. Never change it, and leave it out of a new feature. */
  readonly baseline: Baseline;
  /** The changes since then. */
  readonly migrations: Later;
  readonly tables: Tables;
}

/**
 * Declares a feature's tables. The call does not compile if a statement creates a table that has no rules.
 * Put a spread such as `trackChanges` after the last CREATE TABLE of its list: the compiler sees no text between two spreads.
 */
export function defineTables<
  const T extends Record<string, TableRules> & Record<Created<B> | Created<M[keyof M & number]>, TableRules>,
  const B extends readonly string[] = readonly [],
  const M extends Migrations = Migrations,
>(feature: Partial<FeatureTables<B, M, T>> & { readonly tables: T }): FeatureTables<B, M, T> {
  return { baseline: [], migrations: {}, ...feature } as FeatureTables<B, M, T>;
}
