/**
 * Writes CDRs through the outbox. Each change rewrites the whole row with a higher revision, so the newest row is
 * sufficient. The journal keeps the row of an open call until it is closed, so that the next process knows which CDRs
 * were open at a crash.
 *
 * Revisions and step numbers are stamps: the wall clock in milliseconds, or the previous stamp plus one. A crashed
 * process may have sent rows that never reached its journal, and the next process's stamps are higher without any
 * coordination. Stamps also keep increasing if the clock restarts years in the past after a power cut.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import type {
  AgentStateRecord,
  CallbackRecord,
  CallEnd,
  CallAttributes,
  CdrPort,
  CallStepRecord,
  OpenedCall,
  RefusedCall,
  TriggerRecord,
} from '#cluster/store/cdr/cdr-port.js';
import type { Keep } from '#cluster/store/journal-line.js';
import type { OutboxPort } from '#cluster/store/outbox-port.js';
import type { LoginRecord } from '../ports/site-recovery-port.js';
import type { CallEntries, CallEntryKind, CallRow, StepRow } from './plan-call-statements.js';
import type { DataKeyPort } from '#cluster/store/data-key-port.js';
import { encryptCallNumbers, encryptNumber, partyHashes } from '#cluster/store/cdr/call-numbers.js';

export interface OutboxCdrsOptions {
  readonly outbox: OutboxPort;
  /** Numbers are encrypted before they reach the journal. */
  readonly dataKey: DataKeyPort;
  /** This node's ID. */
  readonly node: string;
  /** When an earlier process was last known to be running (last-alive-file.ts). */
  readonly lastAliveWallMs?: number;
  /** Called when the record of a call that has become an emergency is in the outbox. */
  readonly onEmergency?: () => void;
  readonly clock: Clock;
  readonly log: Log;
}

const KEEP_PREFIX = 'call/';

export class OutboxCdrs implements CdrPort {
  readonly #options: OutboxCdrsOptions;
  /** Open CDRs, keyed by call ID. */
  readonly #open = new Map<string, CallRow>();
  /** IDs of calls opened by earlier processes, until it is known which of them continue. */
  readonly #inherited = new Set<string>();
  #lastStamp = 0;

  constructor(options: OutboxCdrsOptions) {
    this.#options = options;
    this.#lastStamp = options.outbox.inheritedWallMs;
    for (const [key, value] of options.outbox.inherited) {
      if (!key.startsWith(KEEP_PREFIX)) continue;
      const row = value as CallRow;
      this.#open.set(row.call_id, row);
      this.#inherited.add(row.call_id);
      this.#lastStamp = Math.max(this.#lastStamp, row.revision);
    }
  }

  /** Ids of the calls whose records are open. */
  get openCallIds(): ReadonlySet<string> {
    return new Set(this.#open.keys());
  }

  open(call: OpenedCall): void {
    const { callId, generation, direction, caller, dialled, openedWallMs, trunkId, inviteKey } = call;
    this.#inherited.delete(callId);
    const known = this.#open.get(callId);
    const row: CallRow = {
      ...(known ?? UNKNOWN),
      call_id: callId,
      node: this.#options.node,
      direction,
      ...this.#numberColumns(direction, caller, dialled),
      generation: Math.max(generation, known?.generation ?? 0),
      revision: this.#stamp(),
      opened_wall_ms: Math.floor(openedWallMs),
      ...columnsOf(call),
    };
    const detail =
      trunkId === undefined ? {} : { trunk: trunkId, ...(inviteKey !== undefined && { inviteKey }) };
    if (known !== undefined) this.#write(row);
    else
      this.#write(row, { ...this.#newStep(callId, { kind: 'opened', detail }), wall_ms: row.opened_wall_ms });
  }

  change(callId: string, fields: Partial<CallAttributes>): void {
    const row = this.#find(callId, 'change');
    if (row !== undefined) this.#write(this.#changed(row, fields));
  }

  step(callId: string, step: CallStepRecord, fields?: Partial<CallAttributes>): void {
    const stepRow = this.#newStep(callId, step);
    const row = fields === undefined ? undefined : this.#find(callId, step.kind);
    if (row === undefined || fields === undefined) this.#put('call-step', stepRow);
    else this.#write(this.#changed(row, fields), stepRow);
  }

  close(callId: string, end: CallEnd): void {
    const row = this.#find(callId, 'close');
    if (row !== undefined) this.#end(row, end, Math.floor(this.#options.clock.wallMs()));
  }

  leave(callId: string): void {
    const row = this.#open.get(callId);
    this.#open.delete(callId);
    this.#inherited.delete(callId);
    // Write the row once more so that the journal stops keeping it as open.
    if (row !== undefined) this.#put('call', { row }, { key: `${KEEP_PREFIX}${callId}`, value: undefined });
  }

  disposition(callId: string, code: string): void {
    this.#put('call-disposition', { callId, code, node: this.#options.node, wallMs: this.#wallMs() });
  }

  refused(call: RefusedCall): void {
    this.#put('call-refused', { ...call, wallMs: this.#wallMs() });
  }

  trigger(trigger: TriggerRecord): void {
    this.#put('trigger', { ...trigger, node: this.#options.node, wallMs: this.#wallMs() });
  }

  undoTrigger(triggerId: string): void {
    this.#put('trigger-undone', { triggerId, wallMs: this.#wallMs() });
  }

  callback(entry: CallbackRecord): void {
    const { node, dataKey } = this.#options;
    const number = encryptNumber(dataKey, 'queue_entries.number', entry.number);
    this.#put('callback', { ...entry, number, node, revision: this.#stamp(), changedWallMs: this.#wallMs() });
  }

  login(login: LoginRecord): void {
    this.#put('login', login);
  }

  agentState(record: AgentStateRecord): void {
    this.#put('agent-state', record);
  }

  /** Closes the CDR of a call that was cut off when another site was lost, with an estimated end time. */
  closeCutOff(callId: string, endedWallMs: number): void {
    const step = this.#newStep(callId, { kind: 'ended', detail: { reason: 'siteLost' } });
    this.#put('call-cut-off', { step, endedWallMs: Math.floor(endedWallMs) });
  }

  /** Writes an audit entry that concerns no single call. */
  audit(entry: AuditEntry): void {
    this.#put('audit', entry);
  }

  closeOrphans(reason: string, continuingCallIds: ReadonlySet<string>): readonly string[] {
    const orphans = [...this.#inherited].filter((callId) => !continuingCallIds.has(callId));
    this.#inherited.clear();
    const { outbox, lastAliveWallMs = 0 } = this.#options;
    const crashedWallMs = Math.max(outbox.inheritedWallMs, lastAliveWallMs);
    for (const callId of orphans) {
      const row = this.#open.get(callId);
      if (row === undefined) continue;
      const endedWallMs = Math.max(crashedWallMs, row.answered_wall_ms ?? row.opened_wall_ms);
      this.#end(row, { reason, detail: { foundWallMs: String(this.#wallMs()) } }, Math.floor(endedWallMs));
    }
    return orphans;
  }

  #numberColumns(direction: CallRow['direction'], caller: string, dialled: string) {
    const { dataKey } = this.#options;
    return {
      ...encryptCallNumbers(dataKey, caller, dialled),
      party_hash: partyHashes(dataKey, direction === 'inbound' ? caller : dialled)[0] ?? null,
    };
  }

  /** A call may outlast a rotation, and must not put its numbers back under the old data key. */
  #withCurrentKey(row: CallRow): CallRow {
    const { dataKey } = this.#options;
    if (!dataKey.ids.slice(1).some((id) => row.caller.startsWith(`enc:${id}:`))) return row;
    const caller = dataKey.decrypt('calls.caller', row.caller);
    const dialled = dataKey.decrypt('calls.dialled', row.dialled);
    return { ...row, ...this.#numberColumns(row.direction, caller, dialled) };
  }

  #end(row: CallRow, { reason, mos, detail, talkEndWallMs }: CallEnd, endedWallMs: number): void {
    const { call_id, answered_wall_ms, opened_wall_ms } = row;
    const answeredMs = answered_wall_ms ?? endedWallMs;
    const ended: CallRow = {
      ...this.#withCurrentKey(row),
      revision: this.#stamp(),
      ended_wall_ms: endedWallMs,
      end_reason: reason,
      // Avoid negative durations if the wall clock was stepped back.
      waited_ms: Math.max(0, answeredMs - opened_wall_ms),
      talked_ms: Math.max(0, Math.floor(talkEndWallMs ?? endedWallMs) - answeredMs),
      mos: mos ?? null,
    };
    this.#open.delete(call_id);
    this.#inherited.delete(call_id);
    const step = {
      ...this.#newStep(call_id, { kind: 'ended', detail: { reason, ...detail } }),
      wall_ms: endedWallMs,
    };
    this.#put('call', { row: ended, step }, { key: `${KEEP_PREFIX}${call_id}`, value: undefined });
  }

  #write(row: CallRow, step?: StepRow): void {
    const isNewEmergency = row.is_emergency === 1 && this.#open.get(row.call_id)?.is_emergency !== 1;
    this.#open.set(row.call_id, row);
    const data = step === undefined ? { row } : { row, step };
    this.#put('call', data, { key: `${KEEP_PREFIX}${row.call_id}`, value: row });
    if (isNewEmergency) this.#options.onEmergency?.();
  }

  #changed(row: CallRow, fields: Partial<CallAttributes>): CallRow {
    return { ...row, ...columnsOf(fields), revision: this.#stamp() };
  }

  #find(callId: string, what: string): CallRow | undefined {
    const row = this.#open.get(callId);
    if (row === undefined)
      this.#options.log.warn({ call: callId, what }, 'the CDR is not open; leaving it unchanged');
    return row;
  }

  #newStep(callId: string, { kind, detail: given = {} }: CallStepRecord): StepRow {
    const { node, dataKey } = this.#options;
    const { number } = given;
    const detail =
      number === undefined
        ? given
        : { ...given, number: encryptNumber(dataKey, 'call_steps.number', number) };
    return { call_id: callId, step_no: this.#stamp(), wall_ms: this.#wallMs(), kind, node, detail };
  }

  #put<Kind extends CallEntryKind>(kind: Kind, data: CallEntries[Kind], keep?: Keep): void {
    this.#options.outbox.put({ kind, data, ...(keep === undefined ? {} : { keep }) });
  }

  #wallMs(): number {
    return Math.floor(this.#options.clock.wallMs());
  }

  #stamp(): number {
    this.#lastStamp = Math.max(this.#lastStamp + 1, this.#wallMs());
    return this.#lastStamp;
  }
}

/** Column defaults for a new call. */
const UNKNOWN = {
  department: null,
  priority: 0,
  is_emergency: 0,
  answered_wall_ms: null,
  ended_wall_ms: null,
  waited_ms: null,
  talked_ms: null,
  seat: null,
  agent: null,
  end_reason: null,
  mos: null,
  recording: null,
};

/** Maps only the fields that are present to columns. */
function columnsOf(fields: Partial<CallAttributes>): Partial<CallRow> {
  const { department, priority, isEmergency, answeredWallMs, seat, agent, recording } = fields;
  return {
    ...(department === undefined ? {} : { department }),
    ...(priority === undefined ? {} : { priority }),
    ...(isEmergency === undefined ? {} : { is_emergency: isEmergency ? 1 : 0 }),
    ...(answeredWallMs === undefined ? {} : { answered_wall_ms: floor(answeredWallMs) }),
    ...(seat === undefined ? {} : { seat }),
    ...(agent === undefined ? {} : { agent }),
    ...(recording === undefined ? {} : { recording: recording === null ? null : Number(recording) }),
  };
}

function floor(ms: number | null): number | null {
  return ms === null ? null : Math.floor(ms);
}
