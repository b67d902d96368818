/** The table `reminder_answers`, which holds what a reply has asked for until the patient knows the outcome. */
import type { WriteState } from '#cluster/contracts/business.js';
import type { ConversationLanguage } from '#cluster/contracts/conversations.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { CampaignParts } from '../campaign-parts.js';
import type { Question, Visit } from './decide-reply.js';
import type { Answer } from './read-reply.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'reminder_answers.state': StoredAnswer['state'];
  }
}

interface AnswerContent {
  readonly action: Answer | 'acknowledge' | 'rebook' | 'ask';
  readonly number: string;
  readonly language: ConversationLanguage;
  /** For `ask`, the first choice. */
  readonly visit: Pick<Visit, 'id' | 'label'>;
  /** Only for `ask`. */
  readonly question?: Question;
}

export interface StoredAnswer extends AnswerContent {
  readonly id: string;
  /** A question is `asked`. A cancellation is `writing` until the patient has been told `delayed`, `failed` or `done`. */
  readonly state: 'new' | 'asked' | 'writing' | 'delayed' | 'failed' | 'done';
  /** The state of the cancellation in the HIS outbox. Null if it has none. */
  readonly writeState: WriteState | null;
  readonly wallMs: number;
}

const ENCRYPTED_FIELD = 'reminder_answers.sealed';
/** A condition with the ID of a received SMS. The transaction that acts on the SMS ends by marking it. */
export const IS_UNMARKED = 'EXISTS (SELECT 1 FROM sms_messages m WHERE m.id = ? AND m.claim IS NULL)';

export function planAddAnswer(
  { dataKey, nowWallMs }: CampaignParts,
  smsId: string,
  position: number,
  content: AnswerContent,
): Statement {
  return [
    `INSERT INTO reminder_answers (id, state, wall_ms, changed_wall_ms, sealed) SELECT ?, 'new', ?, ?, ?
      WHERE ${IS_UNMARKED} ON CONFLICT DO NOTHING`,
    `${smsId}.${String(position)}`,
    nowWallMs(),
    nowWallMs(),
    dataKey.encrypt(ENCRYPTED_FIELD, JSON.stringify(content)),
    smsId,
  ];
}

/** Applies only if the row is still in the state that was read. */
export function planAdvance(
  { nowWallMs }: CampaignParts,
  { id, state }: Pick<StoredAnswer, 'id' | 'state'>,
  next: StoredAnswer['state'],
  writeId: string | null = null,
): Statement {
  const sql = `UPDATE reminder_answers SET state = ?, write_id = COALESCE(?, write_id), changed_wall_ms = ?
    WHERE id = ? AND state = ?`;
  return [sql, next, writeId, nowWallMs(), id, state];
}

/** Returns the rows that meet a condition on the table `a`, oldest first. */
export async function readAnswers(
  { store, dataKey }: CampaignParts,
  source: 'read' | 'readReplica',
  [condition, ...values]: Statement,
): Promise<readonly StoredAnswer[]> {
  const rows = await store[source]([
    `SELECT a.id, a.state, a.wall_ms AS wallMs, a.sealed, iif(a.write_id = '', 'done', o.state) AS writeState /* his_outbox.state | null */
      FROM reminder_answers a LEFT JOIN his_outbox o ON o.id = a.write_id WHERE ${condition} ORDER BY a.wall_ms`,
    ...values,
  ]);
  return rows.map(({ sealed, ...row }) => ({
    ...(JSON.parse(dataKey.decrypt(ENCRYPTED_FIELD, sealed)) as AnswerContent),
    ...row,
  }));
}
