/**
 * Converts call entries of the outbox to SQL. Pure. A statement may arrive twice, late, or from a node that no longer
 * owns the call. A row is therefore replaced only by one with a higher (generation, revision) (continuity rule 15),
 * steps and triggers are inserted once, and an older disposition never replaces a newer one. Every node that handles a
 * call opens it and may close it, but its history has one `opened` step, and one `ended` step that matches the row.
 */
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type { EmergencyReport } from '#cluster/schema/emergencies.js';
import { planEmergencyReport } from '#cluster/store/emergency-rows.js';
import { PERIOD_MS } from '#cluster/store/tables/reports.js';
import type {
  AgentStateRecord,
  CallbackRecord,
  RefusedCall,
  TriggerRecord,
} from '#cluster/store/cdr/cdr-port.js';
import type { LoginRecord } from '../ports/site-recovery-port.js';
import type { OutboxEntry } from '#cluster/store/journal-line.js';
import { auditStatement } from '#cluster/store/identity/plan-panel-statements.js';
import type { SqlValue, Statement } from '#cluster/store/store-port.js';
import type { NumberColumns } from '#cluster/store/cdr/call-numbers.js';

/** A row of the `calls` table without the disposition, which is written separately. */
export interface CallRow extends NumberColumns {
  readonly call_id: string;
  readonly node: string;
  readonly generation: number;
  readonly revision: number;
  readonly direction: string;
  /** Identifies the external party's number (`partyHashes`). Absent in an older journal. */
  readonly party_hash?: string | null;
  readonly department: string | null;
  readonly priority: number;
  readonly is_emergency: number;
  readonly opened_wall_ms: number;
  readonly answered_wall_ms: number | null;
  readonly ended_wall_ms: number | null;
  readonly waited_ms: number | null;
  readonly talked_ms: number | null;
  readonly seat: string | null;
  readonly agent: string | null;
  readonly end_reason: string | null;
  readonly mos: number | null;
  readonly recording: number | null;
}

export interface StepRow {
  readonly call_id: string;
  readonly step_no: number;
  readonly wall_ms: number;
  readonly kind: string;
  readonly node: string;
  readonly detail: Readonly<Record<string, string>>;
}

type RecoveryFields = 'homeNodeId' | 'trunkId' | 'reason' | 'skills' | 'trigger';
/** Older journals lack the fields needed to recover a callback request. */
type OldCallback = Omit<CallbackRecord, RecoveryFields> & Partial<Pick<CallbackRecord, RecoveryFields>>;

/** Outbox entry types by kind. Journals outlive an upgrade, so add fields and kinds but never change existing ones. */
export interface CallEntries {
  readonly call: { readonly row: CallRow; readonly step?: StepRow };
  readonly 'call-step': StepRow;
  readonly 'call-disposition': {
    readonly callId: string;
    readonly node: string;
    readonly code: string;
    readonly wallMs: number;
  };
  readonly 'call-refused': RefusedCall & { readonly wallMs: number };
  readonly trigger: TriggerRecord & { readonly node: string; readonly wallMs: number };
  readonly 'trigger-undone': { readonly triggerId: string; readonly wallMs: number };
  readonly callback: OldCallback & {
    readonly node: string;
    readonly revision: number;
    readonly changedWallMs: number;
  };
  readonly emergency: EmergencyReport;
  readonly login: LoginRecord;
  readonly 'agent-state': AgentStateRecord;
  /** Closes the CDR of a call of a lost site. `step` is its last step. */
  readonly 'call-cut-off': { readonly step: StepRow; readonly endedWallMs: number };
  /** An event that affects many calls, such as a takeover. */
  readonly audit: AuditEntry;
}

export type CallEntryKind = keyof CallEntries;

type Values = Readonly<Record<string, SqlValue>>;

interface Insert {
  readonly head: string;
  /** The placeholders of one row, such as `(?, ?)`. */
  readonly placeholders: string;
  readonly tail: string;
  /**
   * Whether the statement replaces the whole row. Its first three values are then the key, the generation and the
   * revision.
   */
  readonly isWhole: boolean;
}

/** The known INSERT statements, keyed by their SQL text, which is the same for every call. */
const INSERTS = new Map<string, Insert>();

function insert(table: string, values: Values, onConflict: string, isWhole = false): Statement {
  const columns = Object.keys(values);
  const head = `INSERT INTO ${table} (${columns.join(', ')}) VALUES `;
  const placeholders = `(${columns.map(() => '?').join(', ')})`;
  const tail = ` ON CONFLICT ${onConflict}`;
  const sql = `${head}${placeholders}${tail}`;
  INSERTS.set(sql, { head, placeholders, tail, isWhole });
  return [sql, ...Object.values(values)];
}

type Versioned = Values & { readonly generation: number; readonly revision: number };

/** Writes the whole row, unless the store has a newer one. */
function upsert(table: string, key: string, { generation, revision, ...others }: Versioned): Statement {
  const values = { [key]: others[key] ?? null, generation, revision, ...others };
  const columns = Object.keys(values).filter((column) => column !== key);
  const sets = columns.map((column) => `${column} = excluded.${column}`).join(', ');
  const isNewer = `(excluded.generation, excluded.revision) > (${table}.generation, ${table}.revision)`;
  return insert(table, values, `(${key}) DO UPDATE SET ${sets} WHERE ${isNewer}`, true);
}

function isNewer(one: Statement, other: Statement): boolean {
  const [, , generation, revision] = one;
  const [, , otherGeneration, otherRevision] = other;
  if (generation !== otherGeneration) return Number(generation) > Number(otherGeneration);
  return Number(revision) > Number(otherRevision);
}

/** Keeps only the newest of several replacements of the same row, since each one is complete. */
function withoutReplaced(statements: readonly Statement[]): readonly Statement[] {
  const rowOf = ([sql, key]: Statement): string | undefined =>
    INSERTS.get(sql)?.isWhole === true ? `${sql}\n${String(key)}` : undefined;
  const newest = new Map<string, Statement>();
  for (const statement of statements) {
    const row = rowOf(statement);
    const known = row === undefined ? undefined : newest.get(row);
    if (row !== undefined && (known === undefined || isNewer(statement, known))) newest.set(row, statement);
  }
  return statements.filter((statement) => {
    const row = rowOf(statement);
    return row === undefined || newest.get(row) === statement;
  });
}

/**
 * Merges INSERTs with the same SQL into one multi-row statement at the position of the first. SQLite handles each row
 * as if it were inserted alone.
 */
function mergeInserts(statements: readonly Statement[]): readonly Statement[] {
  const added = new Map<string, Statement[]>();
  for (const statement of statements) {
    const [sql] = statement;
    if (INSERTS.has(sql)) added.set(sql, [...(added.get(sql) ?? []), statement]);
  }
  return statements.flatMap((statement) => {
    const [sql] = statement;
    const [form, rows] = [INSERTS.get(sql), added.get(sql)];
    if (form === undefined || rows === undefined) return [statement];
    if (rows[0] !== statement) return [];
    const placeholders = rows.map(() => form.placeholders).join(', ');
    return [[`${form.head}${placeholders}${form.tail}`, ...rows.flatMap(([, ...values]) => values)]];
  });
}

/**
 * Merges the statements of one transaction into equivalent ones that cost each voter less. This pays off because a call
 * is often opened, offered and answered within a fraction of a second.
 */
export function combineCallStatements(statements: readonly Statement[]): readonly Statement[] {
  return mergeInserts(withoutReplaced(statements));
}

function stepStatement({ call_id, step_no, wall_ms, kind, node, detail }: StepRow): Statement {
  const values = { call_id, step_no, wall_ms, kind, node, detail: JSON.stringify(detail) };
  return insert('call_steps', values, 'DO NOTHING');
}

/** Inserts a step if the SQL condition holds. */
function stepIf(
  { call_id, step_no, wall_ms, kind, node, detail }: StepRow,
  [condition, ...values]: Statement,
): Statement {
  const sql = `INSERT INTO call_steps (call_id, step_no, wall_ms, kind, node, detail)
    SELECT ?, ?, ?, ?, ?, ? WHERE ${condition} ON CONFLICT DO NOTHING`;
  return [sql, call_id, step_no, wall_ms, kind, node, JSON.stringify(detail), ...values];
}

function deleteEndIf(callId: string, [condition, ...values]: Statement): Statement {
  return [`DELETE FROM call_steps WHERE call_id = ? AND kind = 'ended' AND ${condition}`, callId, ...values];
}

function isOpen(callId: string): Statement {
  return ['EXISTS (SELECT 1 FROM calls WHERE call_id = ? AND ended_wall_ms IS NULL)', callId];
}

/** Plans the step that accompanies a row. These statements must follow the row's. */
function planStep(step: StepRow, { call_id, generation, revision }: CallRow): readonly Statement[] {
  if (step.kind === 'opened')
    return [
      stepIf(step, ["NOT EXISTS (SELECT 1 FROM call_steps WHERE call_id = ? AND kind = 'opened')", call_id]),
    ];
  if (step.kind !== 'ended') return [stepStatement(step)];
  const sql = 'EXISTS (SELECT 1 FROM calls WHERE call_id = ? AND generation = ? AND revision = ?)';
  const isCurrent: Statement = [sql, call_id, generation, revision];
  return [deleteEndIf(call_id, isCurrent), stepIf(step, isCurrent)];
}

/** The revision is unchanged, so that a node that returns with its journal can still correct the row. */
const END_CUT_OFF = `UPDATE calls SET end_reason = 'siteLost', ended_wall_ms = MAX(?, opened_wall_ms),
  waited_ms = MAX(0, COALESCE(answered_wall_ms, ?) - opened_wall_ms),
  talked_ms = MAX(0, COALESCE(? - answered_wall_ms, 0)) WHERE call_id = ? AND ended_wall_ms IS NULL`;

/** Bounds the rows of one interval, which could otherwise span the years of a clock correction. */
const STATE_MS_MAX = 4 * 86_400_000;

/** Splits an interval at each quarter hour, so that no piece belongs to two days in any time zone. */
function planAgentState(record: AgentStateRecord): readonly Statement[] {
  const { seatId: seat, agentId: agent, state, reason, callId: call_id } = record;
  const endWallMs = Math.floor(record.toWallMs);
  const statements: Statement[] = [];
  let from_wall_ms = Math.max(Math.floor(record.fromWallMs), endWallMs - STATE_MS_MAX);
  while (from_wall_ms < endWallMs) {
    const to_wall_ms = Math.min(endWallMs, (Math.floor(from_wall_ms / PERIOD_MS) + 1) * PERIOD_MS);
    const values = { from_wall_ms, seat, to_wall_ms, agent, state, reason, call_id };
    statements.push(insert('agent_states', values, 'DO NOTHING'));
    from_wall_ms = to_wall_ms;
  }
  return statements;
}

type Plans = {
  readonly [Kind in CallEntryKind]: (data: CallEntries[Kind]) => readonly Statement[];
};

const PLANS: Plans = {
  call: ({ row, step }) => [
    upsert('calls', 'call_id', { ...row, number_hashes: row.number_hashes ?? null }),
    ...(step === undefined ? [] : planStep(step, row)),
  ],
  // The previous node's estimate of the end may have reached the store before the news that the call continues.
  'call-step': (step) => [
    stepStatement(step),
    ...(step.kind === 'adopted' ? [deleteEndIf(step.call_id, isOpen(step.call_id))] : []),
  ],
  // The call's row may still be pending on another node. In that case insert a placeholder that any real row
  // supersedes.
  'call-disposition': ({ callId, node, code, wallMs }) => [
    insert(
      'calls',
      {
        call_id: callId,
        node,
        generation: 0,
        revision: 0,
        disposition: code,
        disposition_wall_ms: wallMs,
      },
      '(call_id) DO UPDATE SET disposition = excluded.disposition, ' +
        'disposition_wall_ms = excluded.disposition_wall_ms ' +
        'WHERE excluded.disposition_wall_ms >= COALESCE(calls.disposition_wall_ms, 0)',
    ),
  ],
  'call-refused': ({
    callId: call_id,
    wallMs: wall_ms,
    inviteKey: invite_key,
    trunkId: trunk,
    department,
  }) => [insert('refused_calls', { wall_ms, call_id, invite_key, trunk, department }, 'DO NOTHING')],
  trigger: ({ triggerId, callId, wallMs, node, input, word, source, confidence, reason, outcome }) => [
    insert(
      'trigger_log',
      {
        trigger_id: triggerId,
        call_id: callId,
        wall_ms: wallMs,
        node,
        input,
        word,
        source,
        confidence,
        reason,
        outcome,
      },
      'DO NOTHING',
    ),
  ],
  'trigger-undone': ({ triggerId, wallMs }) => [
    [
      'UPDATE trigger_log SET undone_wall_ms = ? WHERE trigger_id = ? AND undone_wall_ms IS NULL',
      wallMs,
      triggerId,
    ],
  ],
  callback: (entry) => [
    upsert('queue_entries', 'entry_id', {
      entry_id: entry.entryId,
      call_id: entry.callId,
      node: entry.node,
      generation: entry.generation,
      revision: entry.revision,
      department: entry.department,
      priority: entry.priority,
      number: entry.number,
      arrived_wall_ms: entry.arrivedWallMs,
      state: entry.state,
      attempts: entry.attempts,
      home_node_id: entry.homeNodeId ?? '',
      trunk: entry.trunkId ?? '',
      reason: entry.reason ?? 'requested',
      skills: JSON.stringify(entry.skills ?? []),
      trigger_name: entry.trigger ?? null,
      changed_wall_ms: entry.changedWallMs,
    }),
  ],
  login: ({ seatId, agentId, notReadyReason, revision }) => [
    upsert('seat_logins', 'seat_id', {
      seat_id: seatId,
      generation: 0,
      revision,
      agent_id: agentId,
      not_ready_reason: notReadyReason,
    }),
  ],
  emergency: planEmergencyReport,
  'agent-state': planAgentState,
  'call-cut-off': ({ step, endedWallMs }) => [
    stepIf(step, isOpen(step.call_id)),
    [END_CUT_OFF, endedWallMs, endedWallMs, endedWallMs, step.call_id],
  ],
  audit: (entry) => [auditStatement(entry)],
};

function isCallEntryKind(kind: string): kind is CallEntryKind {
  return Object.hasOwn(PLANS, kind);
}

/** @throws RangeError if the entry kind is unknown. */
export function planCallStatements({ kind, data }: OutboxEntry): readonly Statement[] {
  if (!isCallEntryKind(kind)) throw new RangeError(`"${kind}" is not a call entry kind`);
  const plan = PLANS[kind] as (data: object) => readonly Statement[];
  return plan(data);
}
