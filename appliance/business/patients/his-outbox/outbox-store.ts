/**
 * The table of writes to hospital systems. A write is sent only by the process that has read its own claim back from the
 * leader. A claim that expires makes the outcome unknown; it never makes the write due again.
 */
import { randomUUID } from 'node:crypto';
import type { InterfaceStatus, OutboxEntry, WriteState } from '#cluster/contracts/business.js';
import type { BookingChannel } from '#cluster/contracts/desk.js';
import type {
  Appointment,
  CallNote,
  ConsentRecord,
  NewPatient,
  Patient,
  QuestionnaireRecord,
  Slot,
} from '#cluster/contracts/patient.js';
import { claimDue, planExpiry, type AtMostOnce } from '#cluster/store/claim.js';
import { IDLE } from '#cluster/jobs/job.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import { openGenuine } from '#cluster/store/data-key-port.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { FeatureContext } from '../../base/feature.js';
import { businessErrors } from '../../errors.js';
import type { HisFailure, WriteExchange } from '../connectors/his-adapter.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'his_outbox.kind': OutboxEntry['kind'];
    'his_outbox.state': WriteState;
    'his_outbox.failure': HisFailure;
  }
}

type OutboxRow = TableRow<'his_outbox'>;

export type Values = Readonly<Record<string, string>>;

export type AppointmentWrite =
  | {
      readonly kind: 'confirm' | 'cancel';
      readonly patient: Patient;
      readonly appointment: Appointment;
      /** The patient is not notified by SMS. */
      readonly isSilent?: boolean;
      readonly author?: WriteExchange['author'];
    }
  | {
      readonly kind: 'book';
      readonly patient: Patient;
      readonly slot: Slot;
      /** Default: `ivr`. */
      readonly channel?: BookingChannel;
      /** Makes it a move: this appointment is cancelled once the HIS has confirmed the booking. */
      readonly replaces?: Appointment;
      /** The patient's open appointments before the booking, none of which can be its result. */
      readonly knownIds?: readonly string[];
      readonly author?: WriteExchange['author'];
    };

export type Write =
  | AppointmentWrite
  | { readonly kind: 'register'; readonly newPatient: NewPatient }
  | { readonly kind: 'callNote'; readonly patient: Patient; readonly note: CallNote }
  /** `pdf` is added for each attempt, which keeps the rows small. */
  | {
      readonly kind: 'consent';
      readonly patient: Patient;
      readonly record: ConsentRecord;
      readonly pdf?: string;
    }
  | { readonly kind: 'questionnaire'; readonly patient: Patient; readonly record: QuestionnaireRecord }
  | { readonly kind: 'http'; readonly requestId: string; readonly values: Values };

export interface NewWrite {
  readonly id: string;
  readonly interfaceId: string;
  readonly callId: string;
  /** A hash of what the write changes. A write is not added while another with the same target is unresolved. */
  readonly target: string;
  /** An unresolved write with one of these targets prevents it as well. */
  readonly otherTargets?: readonly string[];
  readonly write: Write;
}

export interface StoredWrite {
  readonly entry: OutboxEntry;
  readonly write: Write;
  readonly claim: string;
  readonly failure: HisFailure | null;
  /** The results of an HTTP request, or what `findAssigned` reads. */
  readonly values: Values;
}

export interface Ending {
  readonly state: WriteState;
  readonly failure?: HisFailure;
  readonly problem?: string;
  readonly dueWallMs?: number;
  readonly values?: Values;
}

export interface Backlog {
  readonly byInterface: ReadonlyMap<string, InterfaceStatus['backlog']>;
  /** When the next write is due, or the next claim expires. */
  readonly dueWallMs: number;
}

const FIELD = 'his_outbox.sealed';
const LIST_MAX = 200;
/**
 * The writes that prevent another; the parameters are the targets and the time. A change that has just been
 * confirmed counts too, because the other request may have read the appointment before. A slot may be booked again.
 */
const BLOCKING = `target IN ${LISTED} AND (+state IN ('waiting', 'sending', 'unknown')
  OR (+state = 'done' AND kind <> 'book' AND due_wall_ms > ?))`;
const OPEN = "state IN ('waiting', 'sending', 'unknown', 'dead')";

const ADD = `INSERT INTO his_outbox
    (id, interface_id, kind, call_id, target, state, claim, attempts, created_wall_ms, due_wall_ms, sealed)
  SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ? WHERE NOT EXISTS (SELECT 1 FROM his_outbox WHERE ${BLOCKING})
  ON CONFLICT (id) DO NOTHING`;
const ADDED = `SELECT * FROM his_outbox WHERE id = ? OR (${BLOCKING}) ORDER BY id = ? DESC LIMIT 1`;
const WORK: AtMostOnce<'his_outbox'> = {
  table: 'his_outbox',
  onExpiry: 'markUnknown',
  claimedState: 'sending',
  expiry: 'due_wall_ms',
  setOnExpiry: "failure = 'unknown'",
};
/** The sender knows the outcome better than the expiry of its claim. */
const END = `UPDATE his_outbox SET state = ?, failure = ?, problem = ?, due_wall_ms = COALESCE(?, due_wall_ms), result = ?
  WHERE id = ? AND claim = ? AND state IN ('sending', 'unknown')`;
const BACKLOG = `SELECT interface_id /* string */, SUM(is_active) AS waiting /* number */, SUM(NOT is_active) AS dead /* number */,
    MIN(iif(is_active, created_wall_ms, NULL)) AS oldest /* number | null */, MIN(iif(is_active, due_wall_ms, NULL)) AS due /* number | null */
  FROM (SELECT *, state IN ('waiting', 'sending') AS is_active FROM his_outbox WHERE ${OPEN}) GROUP BY interface_id`;

const targetsOf = ({ target, otherTargets = [] }: NewWrite): string =>
  JSON.stringify([target, ...otherTargets]);

function entryOf(
  row: Pick<
    OutboxRow,
    | 'id'
    | 'interface_id'
    | 'kind'
    | 'call_id'
    | 'state'
    | 'attempts'
    | 'created_wall_ms'
    | 'due_wall_ms'
    | 'problem'
  >,
): OutboxEntry {
  return {
    id: row.id,
    interfaceId: row.interface_id,
    kind: row.kind,
    callId: row.call_id,
    state: row.state,
    attempts: row.attempts,
    createdWallMs: row.created_wall_ms,
    dueWallMs: row.due_wall_ms,
    problem: row.problem,
  };
}

export class OutboxStore {
  readonly #context: FeatureContext;

  constructor(context: FeatureContext) {
    this.#context = context;
  }

  async find(id: string): Promise<StoredWrite | undefined> {
    const [row] = await this.#context.store.read(['SELECT * FROM his_outbox WHERE id = ?', id]);
    return row && this.#open(row);
  }

  /**
   * Adds a write unless its ID exists or its target is unresolved.
   * @param leaseMs If given, the write is claimed at once for this long. Otherwise it waits for the worker.
   * @returns The new write or the one that prevented it, and whether this call holds the claim.
   */
  async add(
    write: NewWrite,
    leaseMs?: number,
  ): Promise<{ readonly stored: StoredWrite | undefined; readonly isClaimed: boolean }> {
    const { store } = this.#context;
    const claim = randomUUID();
    const nowWallMs = this.#nowWallMs();
    await store.write([this.planAdd(write, leaseMs, claim)]);
    const [row] = await store.read([ADDED, write.id, targetsOf(write), nowWallMs, write.id]);
    return { stored: row && this.#open(row), isClaimed: row?.claim === claim };
  }

  /** The statement of `add`, for a write that follows from another in the same transaction. */
  planAdd(added: NewWrite, leaseMs?: number, claim = randomUUID()): Statement {
    const { id, interfaceId, callId, target, write } = added;
    const nowWallMs = this.#nowWallMs();
    const [state, attempts] = leaseMs === undefined ? ['waiting', 0] : ['sending', 1];
    return [
      ADD,
      id,
      interfaceId,
      write.kind,
      callId,
      target,
      state,
      claim,
      attempts,
      nowWallMs,
      nowWallMs + (leaseMs ?? 0),
      this.#context.dataKey.encrypt(FIELD, JSON.stringify(write)),
      targetsOf(added),
      nowWallMs,
    ];
  }

  /** Returns the unfinished writes and the dead letters of these targets, oldest first. */
  async listOpen(targets: readonly string[]): Promise<readonly StoredWrite[]> {
    const sql = `SELECT * FROM his_outbox INDEXED BY his_outbox_target WHERE target IN ${LISTED} AND ${OPEN}
      ORDER BY created_wall_ms`;
    return openGenuine(await this.#context.store.read([sql, JSON.stringify(targets)]), (row) =>
      this.#open(row),
    );
  }

  /** Returns the writes of a call or conversation, oldest first. */
  async listOfContact(callId: string): Promise<readonly StoredWrite[]> {
    const sql = 'SELECT * FROM his_outbox WHERE call_id = ? ORDER BY created_wall_ms, rowid LIMIT ?';
    return openGenuine(await this.#context.store.readLatest([sql, callId, LIST_MAX]), (row) =>
      this.#open(row),
    );
  }

  async wasDone(target: string): Promise<boolean> {
    const sql = "SELECT 1 FROM his_outbox WHERE target = ? AND +state = 'done' LIMIT 1";
    return (await this.#context.store.read([sql, target])).length > 0;
  }

  /** Whether a write of this call may have changed the target. */
  async wasSentIn(callId: string, target: string): Promise<boolean> {
    const sql = "SELECT 1 FROM his_outbox WHERE target = ? AND +call_id = ? AND +state <> 'failed' LIMIT 1";
    return (await this.#context.store.read([sql, target, callId])).length > 0;
  }

  /** @returns Undefined if another process was faster. */
  async claim(waiting: StoredWrite, interfaceId: string, leaseMs: number): Promise<StoredWrite | undefined> {
    const now = this.#nowWallMs();
    const { rows } = await claimDue(this.#context.store, WORK, now, {
      selections: [{ where: ['id = ? AND claim = ?', waiting.entry.id, waiting.claim] }],
      set: ['interface_id = ?, attempts = attempts + 1, due_wall_ms = ?', interfaceId, now + leaseMs],
    });
    return rows[0] && this.#open(rows[0]);
  }

  /** Records the outcome of an attempt, together with its effects on the patient index. */
  end({ entry, claim }: StoredWrite, ending: Ending, effects: readonly Statement[]): Promise<void> {
    const { store, dataKey } = this.#context;
    const { state, failure = null, problem = null, dueWallMs = null, values } = ending;
    const result = values === undefined ? null : dataKey.encrypt(FIELD, JSON.stringify(values));
    return store.write([[END, state, failure, problem, dueWallMs, result, entry.id, claim], ...effects]);
  }

  async expireClaims(): Promise<void> {
    const { store } = this.#context;
    const nowWallMs = this.#nowWallMs();
    const sql = "SELECT 1 FROM his_outbox WHERE state = 'sending' AND due_wall_ms <= ? LIMIT 1";
    if ((await store.read([sql, nowWallMs])).length > 0) await store.write([planExpiry(WORK, nowWallMs)]);
  }

  /** Returns the waiting writes that are due, oldest first. */
  async listDue(): Promise<readonly StoredWrite[]> {
    const sql =
      "SELECT * FROM his_outbox WHERE state = 'waiting' AND due_wall_ms <= ? ORDER BY created_wall_ms LIMIT ?";
    return openGenuine(await this.#context.store.read([sql, this.#nowWallMs(), LIST_MAX]), (row) =>
      this.#open(row),
    );
  }

  /**
   * Returns up to 20 registrations and changes to appointments whose outcome became unknown after a time. They are drawn
   * at random, so that those that the HIS never carried out cannot hide the others.
   */
  async listUnknown(sinceWallMs: number): Promise<readonly StoredWrite[]> {
    const sql = `SELECT * FROM his_outbox WHERE state = 'unknown' AND due_wall_ms > ?
      AND kind IN ('confirm', 'cancel', 'book', 'register') ORDER BY random() LIMIT 20`;
    return openGenuine(await this.#context.store.read([sql, sinceWallMs]), (row) => this.#open(row));
  }

  async list(filter: {
    readonly interfaceId?: string;
    readonly callId?: string;
  }): Promise<readonly OutboxEntry[]> {
    const { interfaceId = null, callId } = filter;
    const [condition, ...values] = callId === undefined ? [OPEN] : ['call_id = ?', callId];
    const sql =
      `SELECT id, interface_id, kind, call_id, state, attempts, created_wall_ms, due_wall_ms, problem
      FROM his_outbox WHERE ${condition} AND interface_id = COALESCE(?, interface_id) ORDER BY created_wall_ms DESC LIMIT ?` as const;
    return (await this.#context.store.readLatest([sql, ...values, interfaceId, LIST_MAX])).map(entryOf);
  }

  async readBacklog(): Promise<Backlog> {
    const { store, isServing } = this.#context;
    const statement = [BACKLOG] as const;
    const rows = await (isServing() ? store.read(statement) : store.readReplica(statement));
    const backlogOf = (row: ResultRow<typeof BACKLOG>): InterfaceStatus['backlog'] => ({
      waiting: row.waiting,
      dead: row.dead,
      oldestWallMs: row.oldest,
    });
    return {
      byInterface: new Map(rows.map((row) => [row.interface_id, backlogOf(row)])),
      dueWallMs: Math.min(...rows.map((row) => row.due ?? IDLE)),
    };
  }

  /**
   * Applies an operator's decision to a waiting write or a dead letter. Replacing the claim makes the statement safe to
   * repeat: it cannot hit the write again after that has been sent.
   * @throws HIS_NOT_FOUND
   */
  async decide(id: string, state: 'waiting' | 'discarded'): Promise<void> {
    // It is not decrypted, so that a forged write can be discarded.
    const select = 'SELECT state, claim FROM his_outbox WHERE id = ?';
    const [stored] = await this.#context.store.read([select, id]);
    if (stored === undefined || !['waiting', 'dead', 'unknown'].includes(stored.state))
      throw businessErrors.HIS_NOT_FOUND({ what: 'waiting write or dead letter' });
    const sql =
      'UPDATE his_outbox SET state = ?, claim = ?, due_wall_ms = ? WHERE id = ? AND claim = ? AND state = ?';
    await this.#context.store.write([
      [sql, state, randomUUID(), this.#nowWallMs(), id, stored.claim, stored.state],
    ]);
  }

  #open(row: OutboxRow): StoredWrite {
    const decrypt = (encrypted: string): unknown =>
      JSON.parse(this.#context.dataKey.decrypt(FIELD, encrypted));
    return {
      entry: entryOf(row),
      write: decrypt(row.sealed) as Write,
      claim: row.claim,
      failure: row.failure,
      values: typeof row.result === 'string' ? (decrypt(row.result) as Values) : {},
    };
  }

  #nowWallMs(): number {
    return Math.floor(this.#context.clock.wallMs());
  }
}
