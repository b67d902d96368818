/**
 * What moves from the store to the archive, and when (docs/developer/archive.md). A record is the rows that share a key in
 * the tables of one series, such as a call with its steps. It always moves as a whole. Pure.
 */
import { DAY_MS } from '../../base/durations.js';

/** The store keeps at least this much history, so a query of a shorter period need not read the archive. */
export const WORKING_DAYS = 40;

export interface Series {
  /** A closed record leaves the store when it is this old, and its month is over or it fills a file. */
  readonly afterDays: number;
  readonly recordsPerFile: number;
  /** Limits the size of a request to the store. */
  readonly recordsPerBatch: number;
  /** `site` is the site's CDR retention period. */
  readonly keepYears: number | 'site' | 'forever';
  /** The files never move to S3. */
  readonly staysLocal?: true;
  /** The table that has one row for each record. A row of another table without it has arrived late. */
  readonly root?: string;
  /** Returns the SQL condition under which a record must stay in the store. `key` is an SQL expression. */
  readonly isOpen: (key: string, beforeWallMs: number) => string;
  /** Records of different classes have different files. */
  readonly classOf?: (key: string) => string;
  /** Returns a query for the IDs of the calls whose legal holds also protect the record. */
  readonly callsOf?: (key: string) => string;
  /** The records have the keys of that series, and a hold that protects one there also protects it here. */
  readonly heldWith?: 'consents';
  /** Returns the condition under which an archived record outlives its period. It is evaluated in the file. */
  readonly outlives?: (key: string, beforeWallMs: number) => string;
  /** Statements that a new file runs on its rows. */
  readonly tidy?: readonly string[];
  /** A query for `name` and `count`. The register keeps the result, so that some searches need not open the file. */
  readonly tallies?: string;
}

/** How the rows of a table belong to records. */
export interface RecordKey {
  /** Returns the SQL for the key, which is text, given the name or alias of the table. */
  readonly of: (row: string) => string;
  /** Returns a condition with which an index finds the rows of a key. */
  readonly matches: (row: string, key: string) => string;
  /** Set if the key is simply this column. */
  readonly column?: string;
}

export function keyColumn(column: string): RecordKey {
  return { column, of: (row) => `${row}.${column}`, matches: (row, key) => `${row}.${column} = ${key}` };
}

export const CALL_OF_PART: RecordKey = {
  of: (row) => `(SELECT call_id FROM recording_parts WHERE part_id = ${row}.part_id)`,
  matches: (row, key) => `${row}.part_id IN (SELECT part_id FROM recording_parts WHERE call_id = ${key})`,
};

const QUARTER_MS = 900_000;
const QUARTER = String(QUARTER_MS);

export function quarterHourKey(wallMs: number): string {
  return String(Math.floor(wallMs / QUARTER_MS)).padStart(8, '0');
}

export function quarterHourOf(column: string): RecordKey {
  return {
    of: (row) => `printf('%08d', ${row}.${column} / ${QUARTER})`,
    matches: (row, key) => `${row}.${column} BETWEEN ${key} * ${QUARTER} AND (${key} + 1) * ${QUARTER} - 1`,
  };
}

export const AUDIT_BLOCK_ENTRIES = 256;
const BLOCK = String(AUDIT_BLOCK_ENTRIES);
const logOf = (key: string): string => `substr(${key}, 11)`;
const firstOf = (key: string): string => `substr(${key}, 1, 9) * ${BLOCK}`;

export function auditBlockKey(logId: string, index: number): string {
  return `${String(Math.floor(index / AUDIT_BLOCK_ENTRIES)).padStart(9, '0')}/${logId}`;
}

export const AUDIT_BLOCK: RecordKey = {
  of: (row) => `printf('%09d/%s', ${row}.idx / ${BLOCK}, ${row}.log_id)`,
  matches: (row, key) =>
    `${row}.log_id = ${logOf(key)} AND ${row}.idx BETWEEN ${firstOf(key)} AND ${firstOf(key)} + ${BLOCK} - 1`,
};

const anyOf = (...queries: readonly string[]): string =>
  `(${queries.map((from) => `EXISTS (SELECT 1 FROM ${from})`).join(' OR ')})`;

const PENDING_PERIODS = 'report_periods INDEXED BY report_periods_pending WHERE changes > rolled_up';
const ERASED = 'SELECT call_id FROM expired_recordings WHERE erased_wall_ms IS NOT NULL';
const OF_ERASED_PART = `part_id IN (SELECT part_id FROM recording_parts WHERE call_id IN (${ERASED}))`;
/** The roll-up of a period rebuilds its day and the next one, and reads some hours around them. */
const ROLL_UP_REACH = String(3 * DAY_MS);

const DEFINITIONS = {
  calls: {
    afterDays: WORKING_DAYS,
    recordsPerFile: 50_000,
    recordsPerBatch: 200,
    keepYears: 'site',
    root: 'calls',
    isOpen: (key, beforeWallMs) =>
      anyOf(
        `calls own WHERE call_id = ${key} AND (ended_wall_ms IS NULL AND revision > 0
          OR disposition_wall_ms >= ${String(beforeWallMs)}
          OR EXISTS (SELECT 1 FROM ${PENDING_PERIODS} AND start_wall_ms = own.opened_wall_ms - own.opened_wall_ms % ${QUARTER}))`,
        `open_voicemails WHERE call_id = ${key}`,
        `queue_entries WHERE call_id = ${key} AND +state IN ('waiting', 'calling')`,
        // The notes and the patient of a chat have its ID as their call ID.
        `conversations WHERE id = ${key}`,
        `rewrapped_calls WHERE call_id = ${key} AND (is_overdue OR NOT is_confirmed)`,
        `expired_recordings WHERE call_id = ${key} AND erased_wall_ms IS NULL`,
        `recording_parts CROSS JOIN recording_keys USING (part_id) CROSS JOIN due_keys USING (fingerprint) WHERE call_id = ${key}`,
      ),
    classOf: (key) => `(SELECT MAX(retention_class) FROM recording_parts WHERE call_id = ${key})`,
    callsOf: (key) => `SELECT ${key}`,
    // After a power cut a machine's clock may restart years in the past, but revisions do not go back with it.
    outlives: (key, beforeWallMs) =>
      anyOf(
        `recording_parts WHERE call_id = ${key}`,
        `calls WHERE call_id = ${key} AND (revision >= ${String(beforeWallMs)}
          OR recording = 1 AND NOT EXISTS (SELECT 1 FROM expired_recordings WHERE call_id = ${key}))`,
      ),
    tidy: [
      `DELETE FROM recording_copies WHERE ${OF_ERASED_PART}`,
      `DELETE FROM recording_keys WHERE ${OF_ERASED_PART}`,
      `DELETE FROM recording_parts WHERE call_id IN (${ERASED})`,
    ],
    // The number of recording parts for each combination of vault keys.
    tallies: `SELECT IFNULL((SELECT group_concat(fingerprint, ' ') FROM recording_keys WHERE part_id = part.part_id), '') AS name,
      COUNT(*) AS count FROM recording_parts part GROUP BY 1`,
  },
  /** The details behind the reports, by quarter hour. */
  activity: {
    afterDays: WORKING_DAYS,
    recordsPerFile: 1000,
    recordsPerBatch: 4,
    keepYears: 'site',
    isOpen: (key) =>
      anyOf(
        `${PENDING_PERIODS} AND start_wall_ms BETWEEN ${key} * ${QUARTER} - ${ROLL_UP_REACH} AND ${key} * ${QUARTER} + ${ROLL_UP_REACH}`,
      ),
    callsOf: (key) =>
      `SELECT contact_id FROM report_segments WHERE ${quarterHourOf('wall_ms').matches('report_segments', key)}`,
  },
  /** A log verifies only from its first entry, so its files never expire, and every panel reads them when it starts. */
  audit: {
    afterDays: WORKING_DAYS,
    recordsPerFile: 1000,
    recordsPerBatch: 4,
    keepYears: 'forever',
    staysLocal: true,
    // The last block stays, because it tells where the log ends.
    isOpen: (key, beforeWallMs) =>
      `(${anyOf(`audit_entries own WHERE ${AUDIT_BLOCK.matches('own', key)} AND +wall_ms >= ${String(beforeWallMs)}`)}
        OR NOT ${anyOf(`audit_entries WHERE log_id = ${logOf(key)} AND idx >= ${firstOf(key)} + ${BLOCK}`)})`,
    classOf: logOf,
  },
  tickets: {
    afterDays: WORKING_DAYS,
    recordsPerFile: 50_000,
    recordsPerBatch: 100,
    keepYears: 30,
    // The list of tickets counts those of every file.
    staysLocal: true,
    root: 'tickets',
    // The next ticket's number follows from the highest one.
    isOpen: (key, beforeWallMs) =>
      anyOf(
        `tickets WHERE ticket_id = ${key} AND (status <> 'closed' OR changed_wall_ms >= ${String(beforeWallMs)}
          OR number = (SELECT MAX(number) FROM tickets))`,
      ),
    callsOf: (key) => `SELECT contact_id FROM tickets WHERE ticket_id = ${key}`,
    outlives: (key, beforeWallMs) =>
      anyOf(`tickets WHERE ticket_id = ${key} AND changed_wall_ms >= ${String(beforeWallMs)}`),
  },
  consents: {
    afterDays: WORKING_DAYS,
    recordsPerFile: 10_000,
    recordsPerBatch: 50,
    keepYears: 30,
    staysLocal: true,
    root: 'consents',
    isOpen: (key, beforeWallMs) =>
      anyOf(
        `consents WHERE id = ${key} AND (state IN ('sent', 'signed', 'pending') OR changed_wall_ms >= ${String(beforeWallMs)})`,
        `consent_documents WHERE consent_id = ${key} AND signed_wall_ms IS NULL`,
        `consent_links WHERE consent_id = ${key}`,
      ),
    callsOf: (key) => `SELECT call_id FROM consents WHERE id = ${key}`,
    outlives: (key, beforeWallMs) =>
      anyOf(`consents WHERE id = ${key} AND changed_wall_ms >= ${String(beforeWallMs)}`),
  },
  /** Signed PDFs. They are too large to wait for the end of the working period. */
  documents: {
    afterDays: 1,
    recordsPerFile: 1000,
    recordsPerBatch: 10,
    keepYears: 30,
    // A document that the HIS has not taken waits for a week, in case its interface is being set up.
    isOpen: (key, beforeWallMs) =>
      anyOf(
        `consent_documents WHERE consent_id = ${key} AND (signed_wall_ms IS NULL
          OR write_id IS NULL AND signed_wall_ms >= ${String(beforeWallMs - 6 * DAY_MS)})`,
      ),
    heldWith: 'consents',
    outlives: (key, beforeWallMs) =>
      anyOf(`consent_documents WHERE consent_id = ${key} AND created_wall_ms >= ${String(beforeWallMs)}`),
  },
  /** The signed reports of drills and other operations. */
  reports: {
    afterDays: 1,
    recordsPerFile: 200,
    recordsPerBatch: 4,
    keepYears: 'forever',
    staysLocal: true,
    isOpen: () => 'false',
  },
  /** A response moves once its personal data has been erased. */
  surveys: {
    afterDays: 181,
    recordsPerFile: 100_000,
    recordsPerBatch: 1000,
    keepYears: 'site',
    root: 'survey_responses',
    isOpen: (key) =>
      anyOf(`survey_responses WHERE contact_id = ${key} AND (sealed IS NOT NULL OR ticket = 'due')`),
    callsOf: (key) => `SELECT ${key}`,
  },
  /** The lists of calls to which the certificates of destroyed keys refer. */
  destructions: {
    afterDays: 1,
    recordsPerFile: 500_000,
    recordsPerBatch: 2000,
    keepYears: 'forever',
    isOpen: (key) =>
      anyOf(
        `key_destruction_calls CROSS JOIN key_destructions USING (fingerprint) WHERE call_id = ${key} AND certificate IS NULL`,
        `expired_recordings WHERE call_id = ${key} AND erased_wall_ms IS NULL`,
      ),
  },
} as const satisfies Record<string, Series>;

export type SeriesName = keyof typeof DEFINITIONS;
export const SERIES: Readonly<Record<SeriesName, Series>> = DEFINITIONS;

/** What a table declares whose closed records move to the archive. */
export interface ArchiveRule {
  readonly series: SeriesName;
  readonly key: RecordKey;
  /** The SQL for the time of a row. It decides when the record moves, and which period the file covers. */
  readonly time?: string;
  /** The SQL for the values by which a search finds the files that it needs. One may list several, with spaces or commas. */
  readonly lookups?: readonly string[];
  /** A later change to these rows is not worth a supplement, so the archive keeps them as they were. */
  readonly isSnapshot?: true;
}

/** The rule of a table whose rows belong to the call in `call_id`. */
export function withCall(time: string, ...lookups: readonly string[]): { readonly archive: ArchiveRule } {
  return { archive: { series: 'calls', key: keyColumn('call_id'), time, lookups } };
}
