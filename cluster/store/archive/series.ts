/**
 * What moves from the store to the archive, and when (docs/developer/archive.md). A record is the rows that share a key in
 * the tables of one series, such as a call with its steps. Keys sort by time, and a file holds those of one UTC day. Pure.
 */
import { DAY_MS } from '../../base/durations.js';
import { firstIdAt, ID_LENGTH } from '../../base/ids.js';

/** The store keeps at least this much history, so a query of a shorter period need not read the archive. */
export const WORKING_DAYS = 40;

export type RecordKey = string | number;

export interface Series {
  /** A closed record leaves the store when its day is this old. */
  readonly afterDays: number;
  /** Returns the lowest key of a time. */
  readonly firstKeyAt: (wallMs: number) => RecordKey;
  /** Limits how long one transaction blocks the other writes. */
  readonly recordsPerBatch: number;
  /** The table for whose `lookups` a file's index names the rows, so that a search need not read the whole day. */
  readonly indexedTable?: string;
  /** The files never move to S3. */
  readonly staysLocal?: true;
  /** Returns the SQL condition under which a record must stay in the store. `key` is an SQL expression. */
  readonly isOpen: (key: string) => string;
  /**
   * The records expire after the site's CDR retention period. Without this they are kept for ever. Both functions return
   * conditions that are evaluated in the file.
   */
  readonly expiry?: {
    /** The record is not due, whatever its age. */
    readonly outlives: (key: string) => string;
    /** The record belongs to one of the calls on legal hold, or is younger than its file. */
    readonly isKept: (key: string, heldCalls: string, beforeWallMs: number) => string;
  };
  /** Statements that a new file runs on its rows. */
  readonly tidy?: readonly string[];
  /** A query for `name` and `value`. The manifest keeps the result, so that some searches need not open the file. */
  readonly tallies?: string;
}

const anyOf = (...queries: readonly string[]): string =>
  `(${queries.map((from) => `EXISTS (SELECT 1 FROM ${from})`).join(' OR ')})`;

const PENDING_PERIODS = 'report_periods INDEXED BY report_periods_pending WHERE changes > rolled_up';
const PERIOD_MS = '900000';
/** The roll-up of a period rebuilds its day and the next one, and reads some hours around them. */
const REACH = String(3 * DAY_MS);
const ERASED = 'SELECT call_id FROM expired_recordings WHERE erased_wall_ms IS NOT NULL';
const OF_ERASED_PART = `part_id IN (SELECT part_id FROM recording_parts WHERE call_id IN (${ERASED}))`;

const DEFINITIONS = {
  calls: {
    afterDays: WORKING_DAYS,
    firstKeyAt: firstIdAt,
    recordsPerBatch: 200,
    indexedTable: 'calls',
    // The notes and the patient of a chat have its random ID as their call ID, which tells no day.
    isOpen: (key) =>
      `(length(${key}) <> ${String(ID_LENGTH)} OR ${anyOf(
        `calls own WHERE call_id = ${key} AND revision > 0 AND (ended_wall_ms IS NULL OR number_hashes IS NULL
          OR EXISTS (SELECT 1 FROM ${PENDING_PERIODS} AND start_wall_ms = own.opened_wall_ms - own.opened_wall_ms % ${PERIOD_MS}))`,
        `open_voicemails WHERE call_id = ${key}`,
        `queue_entries WHERE call_id = ${key} AND (+state IN ('waiting', 'calling') OR substr(number, 1, 4) <> 'enc:')`,
        `call_steps WHERE call_id = ${key} AND instr(detail, '"number":') > 0 AND instr(detail, '"number":"enc:') = 0`,
        `rewrapped_calls WHERE call_id = ${key} AND (is_overdue OR NOT is_confirmed)`,
        `expired_recordings WHERE call_id = ${key} AND erased_wall_ms IS NULL`,
        `key_destruction_calls CROSS JOIN key_destructions USING (fingerprint) WHERE call_id = ${key} AND certificate IS NULL`,
      )})`,
    expiry: {
      outlives: (key) =>
        anyOf(
          `recording_parts WHERE call_id = ${key}`,
          `calls WHERE call_id = ${key} AND recording = 1
            AND NOT EXISTS (SELECT 1 FROM expired_recordings WHERE call_id = ${key})`,
        ),
      // After a power cut a machine's clock may restart years in the past, but revisions do not go back with it.
      isKept: (key, heldCalls, beforeWallMs) =>
        `(${key} IN ${heldCalls} OR ${anyOf(`calls WHERE call_id = ${key} AND revision >= ${String(beforeWallMs)}`)})`,
    },
    tidy: [
      `DELETE FROM recording_copies WHERE ${OF_ERASED_PART}`,
      `DELETE FROM recording_keys WHERE ${OF_ERASED_PART}`,
      `DELETE FROM recording_parts WHERE call_id IN (${ERASED})`,
      // A recorder reports its move to S3 by deleting its row, which a file cannot see.
      "DELETE FROM recording_copies WHERE holder <> 's3' AND part_id IN (SELECT part_id FROM recording_copies WHERE holder = 's3')",
    ],
    // The number of recording parts in all, and under each vault key.
    tallies: `SELECT 'parts' AS name, COUNT(*) AS value FROM recording_parts
      UNION ALL SELECT fingerprint, COUNT(*) FROM recording_keys GROUP BY fingerprint`,
  },
  /** The details behind the reports. */
  activity: {
    afterDays: WORKING_DAYS,
    firstKeyAt: (wallMs) => wallMs,
    recordsPerBatch: 1000,
    isOpen: (key) =>
      anyOf(`${PENDING_PERIODS} AND start_wall_ms BETWEEN ${key} - ${REACH} AND ${key} + ${REACH}`),
    expiry: {
      outlives: () => 'false',
      isKept: (key, heldCalls) =>
        anyOf(`report_segments WHERE wall_ms = ${key} AND contact_id IN ${heldCalls}`),
    },
  },
  /** A log verifies only from its first entry, so its files never expire, and every panel reads them each night. */
  audit: {
    afterDays: WORKING_DAYS,
    firstKeyAt: (wallMs) => wallMs,
    recordsPerBatch: 500,
    staysLocal: true,
    // The last entry stays, because it tells where its log ends.
    isOpen: (key) =>
      anyOf(`audit_entries own WHERE wall_ms = ${key}
        AND NOT EXISTS (SELECT 1 FROM audit_entries WHERE log_id = own.log_id AND idx > own.idx)`),
    tallies: `SELECT 'first ' || log_id AS name, MIN(idx) AS value FROM audit_entries GROUP BY log_id
      UNION ALL SELECT 'last ' || log_id, MAX(idx) FROM audit_entries GROUP BY log_id`,
  },
  /** Signed consent forms. They are too large to wait for the end of the working period. */
  documents: {
    afterDays: 1,
    firstKeyAt: (wallMs) => wallMs,
    recordsPerBatch: 10,
    // The business process reads them, and cannot fetch a file.
    staysLocal: true,
    // A document that the HIS has not taken waits for a week of newer ones, in case its interface is being set up.
    isOpen: (key) =>
      anyOf(`consent_documents WHERE created_wall_ms = ${key} AND (signed_wall_ms IS NULL
        OR write_id IS NULL AND created_wall_ms > (SELECT MAX(created_wall_ms) FROM consent_documents) - ${String(7 * DAY_MS)}
        OR EXISTS (SELECT 1 FROM his_outbox WHERE id = write_id AND state NOT IN ('done', 'discarded')))`),
  },
  /** The records of answered consent forms, each with its wording and the drawn signature. */
  consents: {
    afterDays: WORKING_DAYS,
    firstKeyAt: (wallMs) => wallMs,
    recordsPerBatch: 50,
    staysLocal: true,
    // Each disclosure to a partner checks the patient's form for data sharing in the store.
    isOpen: (key) =>
      anyOf(`consents INDEXED BY consents_time WHERE created_wall_ms = ${key}
        AND (state IN ('sent', 'signed', 'pending') OR kind = 'dataSharing')`),
  },
  /** The signed reports of drills and other operations. */
  reports: {
    afterDays: 1,
    firstKeyAt: firstIdAt,
    recordsPerBatch: 4,
    staysLocal: true,
    isOpen: () => 'false',
  },
} as const satisfies Record<string, Series>;

export type SeriesName = keyof typeof DEFINITIONS;
export const SERIES: Readonly<Record<SeriesName, Series>> = DEFINITIONS;
export const SERIES_NAMES = Object.keys(SERIES) as readonly SeriesName[];

/** The year 2328. */
const DAYS_MAX = 2 ** 17;

/** Returns the day, counted from 1970, whose file holds a key. */
export function dayOfKey(series: SeriesName, key: RecordKey): number {
  let day = 0;
  for (let step = DAYS_MAX / 2; step >= 1; step /= 2)
    if (SERIES[series].firstKeyAt((day + step) * DAY_MS) <= key) day += step;
  return day;
}

/** What a table declares whose closed records move to the archive. */
export interface ArchiveRule {
  readonly series: SeriesName;
  /** The indexed column with the record's key. `part_id` stands for the call of that recording part. */
  readonly key: string;
  /** The SQL for the time of a row. It decides which period the file covers. */
  readonly time?: string;
  /** The SQL for the values by which a search finds the files that it needs. One may list several, with spaces or commas. */
  readonly lookups?: readonly string[];
  /** An archived row is never replaced. Otherwise the store's version wins, unless the table's merge rule says it is older. */
  readonly isFinal?: true;
  /** The rows stay when their record expires. */
  readonly isPermanent?: true;
  /** The condition for rows that are dropped instead of archived. */
  readonly isObsolete?: string;
}

/** The rule of a table whose rows belong to the call in `call_id`. */
export function withCall(time: string, ...lookups: readonly string[]): { readonly archive: ArchiveRule } {
  return { archive: { series: 'calls', key: 'call_id', time, lookups } };
}
