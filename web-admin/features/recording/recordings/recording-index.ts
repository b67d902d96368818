/** Searches the index that the recorders write, joined with the CDRs. Reads the local replica, so it needs no leader. */
import { fillPage } from '#cluster/base/fill-page.js';
import { maskNumber } from '#cluster/base/masks.js';
import { QUEUEING_STEPS, WAS_ANSWERED_BY, type CallHandlers } from '#cluster/store/cdr/cdr-read-port.js';
import type { SqlValue, Statement } from '#cluster/store/store-port.js';
import { LISTED, type Store } from '#cluster/store/store.js';
import { maskDialled } from '#web-admin/auth/model/mask-numbers.js';
import type { RecordingView } from './schemas.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { endingIn, endingLookups, decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { ResultRow } from '#cluster/store/result-rows.js';

/** Bounds the index scan for recordings that started before the searched range and reach into it. */
const CALL_MS_MAX = 24 * 3_600_000;
/** From the shortest retention to the longest. */
const CLASS_ORDER = ['emergency', 'outpatient', 'inpatient'];

export interface Recording extends Omit<RecordingView, 'access'> {
  /** The departments that have or had the call. */
  readonly departments: readonly string[];
  readonly seat: string | null;
}

export interface RecordingFilter {
  /** The recording must overlap this range. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly callId?: string | undefined;
  readonly callIds?: readonly string[] | undefined;
  readonly number?: string | undefined;
  /** Confirms a match of `number` with the unmasked numbers. */
  readonly isWanted?: (call: Record<'caller' | 'dialled', string>) => boolean;
  readonly agent?: string | undefined;
  readonly department?: string | undefined;
  readonly emergency?: boolean | undefined;
  readonly lacksCdr?: true;
  /** Limits the search to calls of these departments, and to calls without a department that their staff handled. */
  readonly scope?: (CallHandlers & { readonly departments: readonly string[] }) | undefined;
  /** Pagination cursor: the start and call ID of the last recording of the previous page. */
  readonly beforeMs?: number | undefined;
  readonly beforeId?: string | undefined;
  readonly limit: number;
  readonly masksNumbers?: boolean;
}

const PARTS = `SELECT json_group_array(json_object(
    'partId', part_id, 'node', node, 'retentionClass', retention_class, 'startedWallMs', started_wall_ms,
    'endedWallMs', ended_wall_ms, 'durationMs', duration_ms, 'bytes', bytes,
    'copies', json((SELECT json_group_array(holder) FROM recording_copies WHERE part_id = part.part_id))))
  FROM recording_parts part WHERE call_id = head.call_id`;
const QUEUED_IN = `SELECT json_extract(detail, '$.department') AS id FROM call_steps
  WHERE call_id = head.call_id AND kind IN (${QUEUEING_STEPS.map((kind) => `'${kind}'`).join(', ')})`;
const OF_DEPARTMENTS = `(department IN ${LISTED} OR EXISTS (SELECT 1 FROM (${QUEUED_IN}) WHERE id IN ${LISTED}))`;

/** A recording is represented by its first part, so that the index on the start time gives the order. */
const SELECT =
  `SELECT head.call_id, calls.direction, calls.caller, calls.dialled, calls.department, calls.agent, calls.seat,
    head.started_wall_ms,
    calls.is_emergency, (${PARTS}) AS parts /* string */, (SELECT json_group_array(id) FROM (${QUEUED_IN})) AS queued_in /* string */
  FROM recording_parts head LEFT JOIN calls ON calls.call_id = head.call_id AND calls.revision > 0
  WHERE NOT EXISTS (SELECT 1 FROM recording_parts WHERE call_id = head.call_id
    AND (started_wall_ms, part_id) < (head.started_wall_ms, head.part_id))` as const;

/** The columns of `calls` are null if the CDR is missing. */
type IndexRow = ResultRow<typeof SELECT>;

type IndexedPart = Omit<Recording['parts'][number], 'isTranscript'> & Pick<Recording, 'retentionClass'>;
type Condition = readonly [sql: string, ...parameters: readonly SqlValue[]];

function conditionsOf(filter: RecordingFilter, dataKey: DataKeyPort): readonly Condition[] {
  const given = <T>(value: T | undefined, condition: (value: T) => Condition): readonly Condition[] =>
    value === undefined ? [] : [condition(value)];
  const twice = (ids: readonly string[]): readonly string[] => [JSON.stringify(ids), JSON.stringify(ids)];
  return [
    ...given(filter.from, (from) => [
      `head.started_wall_ms >= ?
       AND (SELECT MAX(ended_wall_ms) FROM recording_parts WHERE call_id = head.call_id) > ?`,
      from - CALL_MS_MAX,
      from,
    ]),
    ...given(filter.to, (to) => ['head.started_wall_ms <= ?', to]),
    ...given(filter.callId, (callId) => ['head.call_id = ?', callId]),
    ...given(filter.callIds, (callIds) => [`head.call_id IN ${LISTED}`, JSON.stringify(callIds)]),
    ...given(filter.number, (number) => endingIn(dataKey, number)),
    ...given(filter.agent, (agent) => [WAS_ANSWERED_BY, agent]),
    ...given(filter.department, (department) => [OF_DEPARTMENTS, ...twice([department])]),
    ...given(filter.emergency, (emergency) => ['IFNULL(is_emergency, 0) = ?', Number(emergency)]),
    ...given(filter.lacksCdr, () => ['calls.call_id IS NULL']),
    ...given(filter.scope, ({ departments, agents, seats }) => [
      `(${OF_DEPARTMENTS} OR (department IS NULL AND (agent IN ${LISTED} OR seat IN ${LISTED})))`,
      ...twice(departments),
      JSON.stringify(agents),
      JSON.stringify(seats),
    ]),
    ...given(filter.beforeMs, (beforeMs) => [
      '(head.started_wall_ms, head.call_id) < (?, ?)',
      beforeMs,
      filter.beforeId ?? '',
    ]),
  ];
}

/** The parts are in order. An overlap counts once: a recorder that stops also stores the last seconds of its partner's calls. */
function sumDurations(parts: RecordingView['parts']): number {
  let [sumMs, coveredWallMs] = [0, 0];
  for (const part of parts.filter(({ isTranscript }) => !isTranscript)) {
    sumMs += Math.min(part.durationMs, Math.max(0, part.endedWallMs - coveredWallMs));
    coveredWallMs = Math.max(coveredWallMs, part.endedWallMs);
  }
  return sumMs;
}

function numbersOf(row: IndexRow, dataKey: DataKeyPort): Record<'caller' | 'dialled', string> {
  return {
    caller: decryptForDisplay(dataKey, 'calls.caller', row.caller ?? ''),
    dialled: decryptForDisplay(dataKey, 'calls.dialled', row.dialled ?? ''),
  };
}

function recordingOf(
  row: IndexRow,
  raised: readonly string[],
  dataKey: DataKeyPort,
  masksNumbers: boolean,
): Recording {
  const { department, agent } = row;
  const { caller, dialled } = numbersOf(row, dataKey);
  const parts = (JSON.parse(row.parts) as IndexedPart[])
    .map((part) => ({ ...part, isTranscript: part.durationMs === 0 && part.bytes > 0 }))
    .sort((a, b) => a.startedWallMs - b.startedWallMs);
  const departments = [department, ...(JSON.parse(row.queued_in) as (string | null)[])];
  const classes = [...parts.map(({ retentionClass }) => retentionClass), ...raised];
  return {
    callId: row.call_id,
    startedWallMs: Math.min(...parts.map(({ startedWallMs }) => startedWallMs)),
    endedWallMs: Math.max(...parts.map(({ endedWallMs }) => endedWallMs)),
    durationMs: sumDurations(parts),
    retentionClass: CLASS_ORDER.findLast((name) => classes.includes(name)) ?? classes[0] ?? '',
    copies: (parts[0]?.copies ?? []).filter((holder) => parts.every(({ copies }) => copies.includes(holder))),
    call:
      row.caller === null
        ? null
        : {
            caller: masksNumbers ? maskNumber(caller) : caller,
            dialled: masksNumbers ? maskDialled(row.direction ?? '', dialled) : dialled,
            department,
            agent,
            isEmergency: row.is_emergency === 1,
          },
    parts,
    departments: [...new Set(departments.filter((id) => id !== null))],
    seat: row.seat,
  };
}

/**
 * Returns the matching recordings, newest first.
 * @throws ARCHIVE_UNAVAILABLE, STORE_UNAVAILABLE, STORE_NO_TABLES
 */
export async function findRecordings(
  store: Store,
  dataKey: DataKeyPort,
  filter: RecordingFilter,
): Promise<readonly Recording[]> {
  const { from, to, callId, number, limit, isWanted, masksNumbers = false } = filter;
  const read = (last: IndexRow | undefined): Promise<readonly IndexRow[]> => {
    const cursor = last && { beforeMs: last.started_wall_ms, beforeId: last.call_id };
    const plan = (callIds: readonly string[] | undefined): Statement<`${typeof SELECT} AND ${string}`> => {
      const conditions = conditionsOf({ ...filter, ...cursor, callIds }, dataKey);
      const where = ['true', ...conditions.map(([sql]) => sql)].join(' AND ');
      const sql =
        `${SELECT} AND ${where} ORDER BY head.started_wall_ms DESC, head.call_id DESC LIMIT ?` as const;
      return [sql, ...conditions.flatMap(([, ...values]) => values), limit];
    };
    return store.history(plan(filter.callIds), {
      series: 'calls',
      fromWallMs: from === undefined ? undefined : from - CALL_MS_MAX,
      toWallMs: Math.min(to ?? Infinity, cursor?.beforeMs ?? filter.beforeMs ?? Infinity),
      keys: callId === undefined ? filter.callIds : [callId],
      lookups: number === undefined ? undefined : endingLookups(dataKey, number),
      narrow: filter.callIds === undefined ? (keys) => plan(keys.map(String)) : undefined,
      idOf: (row) => row.call_id,
      newest: { limit, timeOf: (row) => row.started_wall_ms },
    });
  };
  const rows = await fillPage(limit, read, (row) => isWanted?.(numbersOf(row, dataKey)) ?? true);
  const raised = await store.readReplica([
    `SELECT call_id AS callId, retention_class AS name FROM raised_classes WHERE call_id IN ${LISTED}`,
    JSON.stringify(rows.map((row) => row.call_id)),
  ]);
  return rows.map((row) => {
    const classes = raised.filter((one) => one.callId === row.call_id).map(({ name }) => name);
    return recordingOf(row, classes, dataKey, masksNumbers);
  });
}
