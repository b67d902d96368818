/** The archive as the readers of the store see it. cluster/archive implements it, and history.ts uses it. */
import type { RecordKey, SeriesName } from './series.js';

/** What the node that wrote a file has signed. */
export interface ArchiveManifest {
  /** The file's name. */
  readonly sha256: string;
  readonly bytes: number;
  readonly series: SeriesName;
  /** The UTC day of the records' keys, counted from 1970. */
  readonly day: number;
  readonly writtenWallMs: number;
  /** Every earlier version of the day that this file includes. */
  readonly replaces: readonly string[];
  readonly records: number;
  /** The records that expire with age alone. */
  readonly expirable: number;
  /** The range of the rows' times. */
  readonly fromWallMs: number;
  readonly toWallMs: number;
  readonly tallies: Readonly<Record<string, number>>;
  /** Set if expired records were left out: the IDs of the legal holds that were honoured. */
  readonly holdIds?: readonly string[];
}

/** Selects the files that may have the rows of a query. Every given condition must be met. */
export interface Scope {
  readonly series: SeriesName;
  /** Both ends are included. */
  readonly fromWallMs?: number | undefined;
  readonly toWallMs?: number | undefined;
  /** The keys of the records, such as call IDs. */
  readonly keys?: readonly RecordKey[] | undefined;
  /** Values of the tables' `lookups`, of which a file must have one. */
  readonly lookups?: readonly string[] | undefined;
  readonly isWanted?: (file: ArchiveManifest) => boolean;
  /** For a page that an agent needs during a call: leaves out the files that would have to be fetched. */
  readonly isLocalOnly?: true;
}

/** The types of store-port.ts, which imports this file. */
type Query = readonly [sql: string, ...parameters: readonly (string | number | boolean | null)[]];
type Rows = readonly Readonly<Record<string, unknown>>[];

/** Each method throws ARCHIVE_UNAVAILABLE and the store's errors. */
export interface ArchivePort {
  /** Returns the current files according to the local replica, the one with the latest rows first. */
  list(scope: Scope): Promise<readonly ArchiveManifest[]>;
  /** Returns the keys of a file's records that may have one of the values, or undefined if any record may. */
  findKeys(file: ArchiveManifest, lookups: readonly string[]): Promise<readonly RecordKey[] | undefined>;
  /** Runs a statement on one file, which has only the tables of its series. */
  query(file: ArchiveManifest, statement: Query): Promise<Rows>;
  /** Runs a statement on the files and the store's rows of a period together. The series' keys must be times. */
  queryMerged(scope: Scope & Record<'fromWallMs' | 'toWallMs', number>, statement: Query): Promise<Rows>;
  /**
   * Copies archived rows into the store, for work that changes them or derives other rows from them. No record of the series
   * leaves the store for `forMs`, or until `resume`.
   * @param conditions Selects the rows, by table.
   */
  recall(scope: Scope, conditions: Readonly<Record<string, Query>>, forMs: number): Promise<void>;
  resume(series: SeriesName): Promise<void>;
}
