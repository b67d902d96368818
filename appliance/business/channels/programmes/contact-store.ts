/**
 * The table of contacts, each of which is one questionnaire of one patient. Both nodes work on it at once. A change fails
 * its whole transaction unless the row is as it was read, so a message or a ticket that goes with it exists once.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { HOLDS_INVITATIONS } from '#cluster/dr/held-work.js';
import type { Answer } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Statement } from '#cluster/store/store-port.js';
import { isProven, prove } from '#cluster/store/proofs.js';
import { RUNNING_UPGRADE } from '#cluster/store/tables/operations.js';
import type { DataContext } from '../../base/context.js';
import {
  isFinal,
  type ContactProblem,
  type ContactState,
  type EndReason,
  type ProgrammeChannel,
} from './model/codes.js';
import { judgeAnswer, withCurrentLimits, type Version } from './model/versions.js';
import type { Plan } from './schemas.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'follow_up_contacts.state': ContactState;
    'follow_up_contacts.channel': ProgrammeChannel;
    'follow_up_contacts.problem': ContactProblem;
    'follow_up_enrolments.end_reason': EndReason;
  }
}

export interface Contact {
  readonly id: string;
  readonly enrolmentId: string;
  readonly revision: number;
  readonly day: number;
  readonly state: ContactState;
  /** How many of the plan's steps (`stepsOf`) have been tried or passed over. */
  readonly step: number;
  /** That of the last invitation or answer. */
  readonly channel: ProgrammeChannel | null;
  readonly problem: ContactProblem | null;
  /** The ID of the last SMS or automated call. */
  readonly deliveryId: string | null;
  /** How often the patient has asked to be called later. */
  readonly deferrals: number;
  readonly tokenHash: string | null;
  /** The wrong dates of birth by link and by keypad. */
  readonly failures: number;
  /** Identifies the browser, call or agent that was verified last. */
  readonly sessionHash: string | null;
  readonly sessionUntilWallMs: number;
  /** The account that has reserved the patient. */
  readonly agent: string | null;
  readonly agentAttempts: number;
  readonly agentFailures: number;
  /** From when any agent may take the patient. Null if the patient is not on the agents' list. */
  readonly agentDueWallMs: number | null;
  readonly answers: readonly Answer[];
  readonly answeredWallMs: number | null;
  /** The latest one. */
  readonly ticketId: string | null;
  readonly writeId: string | null;
  readonly opensWallMs: number;
  readonly expiresWallMs: number;
  /** When the job next looks at the contact. Null once it is closed and its answers have been passed on. */
  readonly dueWallMs: number | null;
  readonly patientRef: string;
  readonly enrolledWallMs: number;
  /** The local date of the discharge or visit. */
  readonly anchorDay: string;
  readonly endReason: EndReason | null;
  readonly planId: string;
  /** The version whose questions are asked: that in force until the questionnaire has been started. */
  readonly version: number;
  readonly versionId: string;
  /** `versionId` once the questionnaire has been started, and null before. */
  readonly askedVersionId: string | null;
  /** Whom it asks is as at the enrolment, and the wording is that of `version`. The rest is as now in force. */
  readonly plan: Plan & Version & { readonly enrollingDepartment?: string };
}

const ENCRYPTED_FIELD = 'follow_up_contacts.sealed';
/** Keyed by the property of `Contact`. */
const CHANGEABLE = {
  state: 'state',
  step: 'step',
  channel: 'channel',
  problem: 'problem',
  deliveryId: 'delivery_id',
  deferrals: 'deferrals',
  tokenHash: 'token_hash',
  failures: 'failures',
  sessionHash: 'session_hash',
  sessionUntilWallMs: 'session_until_wall_ms',
  agent: 'agent',
  agentAttempts: 'agent_attempts',
  agentFailures: 'agent_failures',
  agentDueWallMs: 'agent_due_wall_ms',
  answeredWallMs: 'answered_wall_ms',
  ticketId: 'ticket_id',
  writeId: 'write_id',
  dueWallMs: 'due_wall_ms',
  askedVersionId: 'asked_version_id',
} as const;
const COLUMNS = Object.entries(CHANGEABLE) as [keyof typeof CHANGEABLE, string][];

const IN_FORCE = 'IFNULL((SELECT version_id FROM follow_up_plans WHERE id = e.plan_id), e.version_id)';
/** Release 1.4 asks in the words of the enrolment's version, and a patient may continue on its node during an upgrade. */
const IS_UNSTARTED =
  `sealed IS NULL AND state IN ('scheduled', 'open') AND NOT EXISTS (${RUNNING_UPGRADE})` as const;
/** CROSS JOIN makes SQLite start from the index of the contacts. */
const SELECT = `SELECT c.id, enrolment_id AS enrolmentId, revision, c.day, opens_wall_ms AS opensWallMs,
    expires_wall_ms AS expiresWallMs, sealed, state, step, channel, problem, delivery_id AS deliveryId, deferrals,
    token_hash AS tokenHash, failures, session_hash AS sessionHash, session_until_wall_ms AS sessionUntilWallMs, agent,
    agent_attempts AS agentAttempts, agent_failures AS agentFailures, agent_due_wall_ms AS agentDueWallMs,
    answered_wall_ms AS answeredWallMs, ticket_id AS ticketId, write_id AS writeId, due_wall_ms AS dueWallMs,
    patient_ref AS patientRef, created_wall_ms AS enrolledWallMs, e.day AS anchorDay, end_reason AS endReason, e.plan_id AS planId, e.department,
    asked_version_id AS askedVersionId, v.id AS versionId, version, e.version_id AS enrolledId, ${IN_FORCE} AS inForceId /* string */, c.proof
  FROM follow_up_contacts c CROSS JOIN follow_up_enrolments e ON e.id = enrolment_id
  CROSS JOIN follow_up_versions v ON v.id = IFNULL(asked_version_id, iif(${IS_UNSTARTED}, ${IN_FORCE}, e.version_id))` as const;
/** Violates NOT NULL if the row has changed. */
const SAVE = `UPDATE follow_up_contacts SET revision = iif(revision = ?, revision + 1, NULL), changed_wall_ms = ?,
  answer_count = ?, sealed = ?, proof = ?, ${COLUMNS.map(([, column]) => `${column} = ?`).join(', ')} WHERE id = ?`;
const SET_END = `UPDATE follow_up_enrolments SET end_reason = ?1, is_final = ?2, changed_wall_ms = ?3
  WHERE id = ?4 AND NOT is_final AND end_reason IS NOT ?1`;
const HAS_ENDED = '(SELECT end_reason IS NOT NULL FROM follow_up_enrolments WHERE id = ?2)';
const CLOSE = `UPDATE follow_up_contacts SET revision = revision + 1, changed_wall_ms = ?1, agent_due_wall_ms = NULL,
    state = iif(answer_count > 0, 'partial', 'cancelled'), due_wall_ms = iif(answer_count > 0, ?1, NULL)
  WHERE enrolment_id = ?2 AND state IN ('scheduled', 'open') AND ${HAS_ENDED}`;
const queuedIn = (outbox: string): string => `(SELECT o.created_wall_ms FROM ${outbox} o
  WHERE o.id = delivery_id AND o.state NOT IN ('cancelled', 'optedOut', 'expired', 'limited'))`;
/** When the last invitation was queued. Null if there is none, or if its outbox has dropped it. */
const INVITED_WALL_MS = `IFNULL(${queuedIn('sms_messages')}, ${queuedIn('outbound_calls')})`;
/**
 * A contact continues where it stopped, so a link that was sent works again and is not sent twice. The last step is
 * repeated only if the end has undone it: an invitation that was dropped, or the place on the agents' list.
 */
const REOPEN = `UPDATE follow_up_contacts SET revision = revision + 1, changed_wall_ms = ?1,
    state = iif(step > 0, 'open', 'scheduled'),
    step = MAX(0, step - iif(delivery_id IS NULL, channel IS 'agent', ${INVITED_WALL_MS} IS NULL)), channel = NULLIF(channel, 'agent'),
    delivery_id = iif(${INVITED_WALL_MS} IS NULL, NULL, delivery_id),
    due_wall_ms = MAX(opens_wall_ms, ?1,
      IFNULL(${INVITED_WALL_MS} + MIN(${String(DAY_MS)}, (expires_wall_ms - ${INVITED_WALL_MS}) / 2), 0))
  WHERE enrolment_id = ?2 AND state = 'cancelled' AND expires_wall_ms > ?1 AND NOT ${HAS_ENDED}`;

/** Ends an enrolment and its unfinished contacts or, with null, continues them. A final end stays. Safe to repeat. */
export function planEnd(
  enrolmentId: string,
  reason: EndReason | null,
  nowWallMs: number,
): readonly Statement[] {
  return [
    [SET_END, reason, Number(isFinal(reason)), nowWallMs, enrolmentId],
    [reason === null ? REOPEN : CLOSE, nowWallMs, enrolmentId],
  ];
}

/** Undoes an end by the staff. The check that follows applies any other end. */
export function planRestart(enrolmentId: string, nowWallMs: number): readonly Statement[] {
  return [
    [
      `UPDATE follow_up_enrolments SET end_reason = NULL, is_final = 0, restarts = restarts + 1, changed_wall_ms = ?1
        WHERE id = ?2 AND end_reason = 'stopped'`,
      nowWallMs,
      enrolmentId,
    ],
    [REOPEN, nowWallMs, enrolmentId],
    [
      `INSERT INTO follow_up_checks SELECT 'patient', patient_ref, ?1 FROM follow_up_enrolments WHERE id = ?2 ON CONFLICT DO NOTHING`,
      nowWallMs,
      enrolmentId,
    ],
  ];
}

function composePlan(enrolled: Plan, asked: Plan & Version, inForce: Plan, isOver: boolean): Contact['plan'] {
  const { questions, worryingScore, series } =
    isOver || asked === inForce ? asked : withCurrentLimits(asked, inForce);
  const { name, purpose, channels, lowScoreDepartment, reportsUnreached } = inForce;
  const current = { name, purpose, channels, lowScoreDepartment, reportsUnreached };
  return { ...enrolled, ...current, questions, worryingScore, series } as Contact['plan'];
}

/** Returns the columns that open a questionnaire. */
function accessOf({ id, tokenHash, sessionHash, sessionUntilWallMs }: Omit<Contact, 'answers' | 'plan'>) {
  return { id, token_hash: tokenHash, session_hash: sessionHash, session_until_wall_ms: sessionUntilWallMs };
}

export class ContactStore {
  readonly #context: DataContext;
  /** Keyed by version ID. */
  readonly #plans = new Map<string, Plan>();

  constructor(context: DataContext) {
    this.#context = context;
  }

  /** Reads from the leader. @param condition What follows WHERE, with its parameters. */
  async list(...[condition, ...values]: Statement): Promise<readonly Contact[]> {
    const { store, dataKey } = this.#context;
    const contacts: Contact[] = [];
    const rows = await store.read([`${SELECT} WHERE ${condition}`, ...values]);
    for (const { sealed, department, enrolledId, inForceId, proof, ...row } of rows) {
      const givesAccess = row.tokenHash !== null || row.sessionHash !== null;
      if (givesAccess && !isProven(dataKey, 'follow_up_contacts', { ...accessOf(row), proof })) continue;
      const [enrolled, asked, inForce] = [
        await this.#findPlan(enrolledId),
        await this.#findPlan(row.versionId),
        await this.#findPlan(inForceId),
      ];
      if (enrolled === undefined || asked === undefined || inForce === undefined) continue;
      const stored =
        sealed === null ? [] : (JSON.parse(dataKey.decrypt(ENCRYPTED_FIELD, sealed)) as Answer[]);
      // An answer without a score has been judged by the version that asked it.
      const answers = stored.map((one) => (one.score === undefined ? judgeAnswer(asked, one) : one));
      const isOver = row.state !== 'scheduled' && row.state !== 'open';
      const plan = composePlan(enrolled, asked, inForce, isOver);
      contacts.push({
        ...row,
        answers,
        plan: { ...plan, department, enrollingDepartment: enrolled.department },
      });
    }
    return contacts;
  }

  async find(...condition: Statement): Promise<Contact | undefined> {
    return (await this.list(...condition))[0];
  }

  /** Returns the contacts that the job must look at, longest due first. One that is held after a promotion or a restore is left as it is. */
  listDue(limit: number): Promise<readonly Contact[]> {
    const isHeld = `${HOLDS_INVITATIONS} AND state IN ('scheduled', 'open') AND +expires_wall_ms > ?1`;
    return this.list(
      `due_wall_ms <= ?1 AND NOT (${isHeld}) ORDER BY due_wall_ms LIMIT ?2`,
      nowOf(this.#context.clock),
      limit,
    );
  }

  /** The statement makes its transaction fail with STORE_REFUSED if the contact has changed since it was read. */
  planSave(contact: Contact): Statement {
    const { dataKey, clock } = this.#context;
    const { id, revision, answers } = contact;
    const encrypted = answers.length === 0 ? null : dataKey.encrypt(ENCRYPTED_FIELD, JSON.stringify(answers));
    const count = answers.filter(({ value }) => value !== '').length;
    const proof = prove(dataKey, 'follow_up_contacts', accessOf(contact));
    return [
      SAVE,
      revision,
      nowOf(clock),
      count,
      encrypted,
      proof,
      ...COLUMNS.map(([name]) => contact[name]),
      id,
    ];
  }

  /** @returns The contact as it is now stored. */
  async save(contact: Contact): Promise<Contact> {
    await this.#context.store.write([this.planSave(contact)]);
    return { ...contact, revision: contact.revision + 1 };
  }

  async #findPlan(versionId: string): Promise<Plan | undefined> {
    let plan = this.#plans.get(versionId);
    if (plan === undefined) {
      const sql = 'SELECT * FROM follow_up_versions WHERE id = ?';
      const [row] = await this.#context.store.read([sql, versionId]);
      if (row === undefined || !isProven(this.#context.dataKey, 'follow_up_versions', row)) return undefined;
      plan = JSON.parse(row.content) as Plan;
      this.#plans.set(versionId, plan);
    }
    return plan;
  }
}
