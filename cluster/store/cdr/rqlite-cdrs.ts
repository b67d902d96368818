/** Reads CDRs from the store. */
import type { CallReport } from '../../schema/call-report.js';
import { POOR_MOS } from '../../schema/diagnosis.js';
import {
  QUEUEING_STEPS,
  WAS_ANSWERED_BY,
  type CallFilter,
  type CallHandlers,
  type CallHistory,
  type Cdr,
  type CdrReadPort,
  type RecordedStep,
  type PastTrigger,
  type RecordedTrigger,
  type TriggerFilter,
} from './cdr-read-port.js';
import type { SqlValue, Statement, StorePort } from '../store-port.js';
import type { DataKeyPort } from '../data-key-port.js';
import { SCAN_DEADLINE_MS } from '../query-batcher.js';
import { ofCall, readHistory, type HistoryQuery } from '../archive/history.js';
import type { ResultRow, ResultRows } from '../result-rows.js';
import type { TableRow } from '../table-rows.js';
import { CALL_DIAGNOSIS } from './call-diagnosis.js';
import { endingIn, endingLookups, partyHashes, decryptForDisplay } from './call-numbers.js';

export interface RqliteCdrsOptions {
  readonly store: StorePort;
  readonly dataKey: DataKeyPort;
  /** Timeout for each query. A search gets at least that of a scan. */
  readonly deadlineMs: number;
}

export const CALLS_LIMIT_MAX = 1000;

function checkLimit(limit: number): void {
  if (!Number.isSafeInteger(limit) || limit < 1 || limit > CALLS_LIMIT_MAX)
    throw new RangeError(`the call limit must be 1 to ${String(CALLS_LIMIT_MAX)}, not ${String(limit)}`);
}

/** The end reasons of calls whose node failed. */
const ESTIMATED_ENDS = ['processDied', 'siteLost', 'notRecorded'];

const CALLS = `SELECT *, (SELECT json_extract(detail, '$.number') FROM call_steps
  WHERE call_id = calls.call_id AND kind = 'diverted') AS diverted_from /* string | null */,
  ${CALL_DIAGNOSIS} AS diagnosis /* string | null */ FROM calls` as const;
const TRIGGERS = `SELECT trigger_log.*, calls.dialled, calls.caller, calls.opened_wall_ms
  FROM trigger_log JOIN calls USING (call_id)`;

type Condition = readonly [sql: string, ...parameters: readonly SqlValue[]];

/** Excludes placeholder rows that hold only a disposition. */
const IS_CALL: Condition = ['revision > 0'];

function oneOf(column: string, values: readonly string[]): Condition {
  return [`${column} IN (SELECT value FROM json_each(?))`, JSON.stringify(values)];
}

function conditionsOf(filter: CallFilter, dataKey: DataKeyPort): readonly Condition[] {
  const { fromWallMs, toWallMs, number, department, handlers, isEmergency, isOpen, before } = filter;
  const { party, callIds, agent } = filter;
  const hashes = party?.flatMap((form) => partyHashes(dataKey, form));
  return [
    IS_CALL,
    ['opened_wall_ms BETWEEN ? AND ?', fromWallMs, toWallMs],
    ...(number === undefined ? [] : [endingIn(dataKey, number)]),
    ...(department === undefined ? [] : [ofDepartment(department)]),
    ...(hashes === undefined ? [] : [oneOf('party_hash', hashes)]),
    ...(callIds === undefined ? [] : [oneOf('call_id', callIds)]),
    ...(agent === undefined ? [] : [[WAS_ANSWERED_BY, agent] as const]),
    ...(handlers === undefined ? [] : [handledBy(handlers)]),
    ...(isEmergency === undefined ? [] : [['is_emergency = ?', Number(isEmergency)] as const]),
    ...(isOpen === undefined ? [] : [[`ended_wall_ms IS ${isOpen ? '' : 'NOT '}NULL`] as const]),
    ...ofOutcome(filter),
    ...(before === undefined
      ? []
      : [['(opened_wall_ms, call_id) < (?, ?)', before.openedWallMs, before.callId] as const]),
  ];
}

const HAS_FAULT: Condition = [
  `EXISTS (SELECT 1 FROM call_steps WHERE call_id = calls.call_id AND kind = 'ended'
    AND json_extract(detail, '$.fault') IS NOT NULL)`,
];

function ofOutcome({ outcome, isPoorQuality, hasRecording }: CallFilter): readonly Condition[] {
  const conditions: Condition[] = [];
  if (outcome !== undefined)
    conditions.push(
      outcome === 'fault' ? HAS_FAULT : [`COALESCE(${CALL_DIAGNOSIS}, end_reason) = ?`, outcome],
    );
  if (hasRecording) conditions.push(['EXISTS (SELECT 1 FROM recording_parts WHERE call_id = calls.call_id)']);
  if (isPoorQuality !== undefined)
    conditions.push(['COALESCE(mos < ?, 0) = ?', POOR_MOS, Number(isPoorQuality)]);
  return conditions;
}

/** Also matches calls that the department had earlier, since a call that waits too long overflows to another. */
function ofDepartment(department: string | null): Condition {
  if (department === null) return ['department IS NULL'];
  const kinds = QUEUEING_STEPS.map((kind) => `'${kind}'`).join(', ');
  const hadIt =
    `SELECT 1 FROM call_steps WHERE call_id = calls.call_id AND kind IN (${kinds}) ` +
    "AND json_extract(detail, '$.department') = ?";
  return [`(department = ? OR EXISTS (${hadIt}))`, department, department];
}

function handledBy({ agents, seats }: CallHandlers): Condition {
  const sql = ['agent', 'seat'].map((column) => `${column} IN (SELECT value FROM json_each(?))`);
  return [`(${sql.join(' OR ')})`, JSON.stringify(agents), JSON.stringify(seats)];
}

/**
 * Builds the query for a call search. Pure.
 * @throws RangeError if the limit is out of range.
 */
export function planFindCalls(
  filter: CallFilter,
  dataKey: DataKeyPort,
): Statement<`${typeof CALLS} WHERE ${string}`> {
  const { limit } = filter;
  checkLimit(limit);
  const conditions = conditionsOf(filter, dataKey);
  const where = conditions.map(([sql]) => sql).join(' AND ');
  const parameters = conditions.flatMap(([, ...values]) => values);
  const order = 'ORDER BY opened_wall_ms DESC, call_id DESC LIMIT ?';
  return [`${CALLS} WHERE ${where} ${order}`, ...parameters, limit];
}

/**
 * Builds the query for a trigger search. Pure.
 * @throws RangeError if the limit is out of range.
 */
export function planFindTriggers({
  fromWallMs,
  toWallMs,
  before,
  limit,
}: TriggerFilter): Statement<`${typeof TRIGGERS} WHERE ${string}`> {
  checkLimit(limit);
  const where = `calls.${IS_CALL[0]} AND wall_ms BETWEEN ? AND ?`;
  const isBefore = before === undefined ? '' : ' AND (wall_ms, trigger_id) < (?, ?)';
  return [
    `${TRIGGERS} WHERE ${where}${isBefore} ORDER BY wall_ms DESC, trigger_id DESC LIMIT ?`,
    fromWallMs,
    toWallMs,
    ...(before === undefined ? [] : [before.wallMs, before.triggerId]),
    limit,
  ];
}

type CallRow = ResultRow<typeof CALLS>;

function numbersOf(
  row: Pick<CallRow, 'caller' | 'dialled'>,
  dataKey: DataKeyPort,
): Pick<Cdr, 'caller' | 'dialled'> {
  return {
    caller: decryptForDisplay(dataKey, 'calls.caller', row.caller),
    dialled: decryptForDisplay(dataKey, 'calls.dialled', row.dialled),
  };
}

function callOf(row: CallRow, dataKey: DataKeyPort): Cdr {
  const divertedFrom = row.diverted_from;
  return {
    callId: row.call_id,
    node: row.node,
    generation: row.generation,
    direction: row.direction,
    ...numbersOf(row, dataKey),
    department: row.department,
    priority: row.priority,
    isEmergency: row.is_emergency === 1,
    openedWallMs: row.opened_wall_ms,
    answeredWallMs: row.answered_wall_ms,
    endedWallMs: row.ended_wall_ms,
    isEndEstimated: ESTIMATED_ENDS.includes(row.end_reason ?? ''),
    divertedFrom:
      divertedFrom === null ? null : decryptForDisplay(dataKey, 'call_steps.number', divertedFrom),
    waitedMs: row.waited_ms,
    talkedMs: row.talked_ms,
    seat: row.seat,
    agent: row.agent,
    endReason: row.end_reason,
    ...(row.diagnosis !== null && { diagnosis: row.diagnosis }),
    mos: row.mos,
    recording: row.recording === null ? null : row.recording === 1,
    disposition: row.disposition,
  };
}

function detailOf(row: TableRow<'call_steps'>): RecordedStep['detail'] {
  return JSON.parse(row.detail) as RecordedStep['detail'];
}

function stepOf(row: TableRow<'call_steps'>, dataKey: DataKeyPort): RecordedStep {
  const { report: _report, ...detail } = detailOf(row);
  const { number } = detail;
  return {
    kind: row.kind,
    node: row.node,
    wallMs: row.wall_ms,
    detail:
      number === undefined
        ? detail
        : { ...detail, number: decryptForDisplay(dataKey, 'call_steps.number', number) },
  };
}

function triggerOf(row: TableRow<'trigger_log'>): RecordedTrigger {
  return {
    triggerId: row.trigger_id,
    callId: row.call_id,
    wallMs: row.wall_ms,
    node: row.node,
    input: row.input,
    word: row.word,
    source: row.source,
    confidence: row.confidence,
    reason: row.reason,
    outcome: row.outcome,
    undoneWallMs: row.undone_wall_ms,
  };
}

/**
 * The start and the end of the call are placed explicitly, because an estimated end or another node's clock may be off.
 * What the staff do afterwards has no node, and follows the end.
 */
const STEPS = `SELECT * FROM call_steps WHERE call_id = ?
  ORDER BY kind <> 'opened', node = '', kind = 'ended', wall_ms, node, step_no`;
const TRIGGERS_OF_CALL = 'SELECT * FROM trigger_log WHERE call_id = ? ORDER BY wall_ms, trigger_id';

export class RqliteCdrs implements CdrReadPort {
  readonly #options: RqliteCdrsOptions;

  constructor(options: RqliteCdrsOptions) {
    this.#options = options;
  }

  async findCalls(filter: CallFilter): Promise<readonly Cdr[]> {
    const { dataKey } = this.#options;
    const { fromWallMs, toWallMs, before, number, party, callIds, limit } = filter;
    const rows = await this.#scan(planFindCalls(filter, dataKey), {
      series: 'calls',
      fromWallMs,
      toWallMs: Math.min(toWallMs, before?.openedWallMs ?? toWallMs),
      keys: callIds,
      lookups:
        number === undefined
          ? party?.flatMap((form) => partyHashes(dataKey, form))
          : endingLookups(dataKey, number),
      narrow:
        number === undefined || callIds !== undefined
          ? undefined
          : (keys) => planFindCalls({ ...filter, callIds: keys.map(String) }, dataKey),
      idOf: (row) => row.call_id,
      newest: { limit, timeOf: (row) => row.opened_wall_ms },
    });
    return rows.map((row) => callOf(row, dataKey));
  }

  async findCall(callId: string): Promise<CallHistory | undefined> {
    const [row] = await this.#readOfCall(`${CALLS} WHERE call_id = ? AND ${IS_CALL[0]}`, callId, ['call_id']);
    if (row === undefined) return undefined;
    const [steps, triggers] = await Promise.all([
      this.#readOfCall(STEPS, callId, ['node', 'step_no']),
      this.#readOfCall(TRIGGERS_OF_CALL, callId, ['trigger_id']),
    ]);
    const { dataKey } = this.#options;
    const last = steps.findLast(({ kind }) => kind === 'ended');
    const report = last && detailOf(last)['report'];
    return {
      call: callOf(row, dataKey),
      steps: steps.map((step) => stepOf(step, dataKey)),
      triggers: triggers.map(triggerOf),
      ...(report !== undefined && { report: JSON.parse(report) as CallReport }),
    };
  }

  async findTriggers(filter: TriggerFilter): Promise<readonly PastTrigger[]> {
    const { fromWallMs, toWallMs, before, limit } = filter;
    const rows = await this.#scan(planFindTriggers(filter), {
      series: 'calls',
      fromWallMs,
      toWallMs: Math.min(toWallMs, before?.wallMs ?? toWallMs),
      idOf: (row) => row.trigger_id,
      newest: { limit, timeOf: (row) => row.wall_ms },
    });
    return rows.map((row) => ({
      ...triggerOf(row),
      ...numbersOf(row, this.#options.dataKey),
      openedWallMs: row.opened_wall_ms,
    }));
  }

  /** A search may read every row of its period, so it must not share a request with other reads. */
  #scan<Sql extends string>(
    statement: Statement<Sql>,
    query: HistoryQuery<ResultRow<Sql>>,
  ): Promise<ResultRows<Sql>> {
    const { store, deadlineMs } = this.#options;
    return readHistory(store, statement, query, Math.max(deadlineMs, SCAN_DEADLINE_MS));
  }

  #readOfCall<Sql extends string>(
    sql: Sql,
    callId: string,
    key: readonly (keyof ResultRow<Sql>)[],
  ): Promise<ResultRows<Sql>> {
    const { store, deadlineMs } = this.#options;
    const idOf = (row: ResultRow<Sql>): string => JSON.stringify(key.map((column) => row[column]));
    return readHistory(store, [sql, callId], ofCall(callId, idOf), deadlineMs);
  }
}
