/**
 * Adds each received SMS to its sender's open conversation, or to a new one. The transaction that adds a message also
 * marks the SMS, so it is added once however many nodes try, or die while trying.
 */
import { nowOf } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import { isOutage } from '#cluster/jobs/attempts.js';
import { planOpenEmergency } from '#cluster/store/emergency-rows.js';
import { mainDepartmentOf } from '#firmware-config/derive/dispatch-settings.js';
import type { ConversationLanguage } from '#cluster/contracts/conversations.js';
import { LISTED } from '#cluster/store/store.js';
import { IS_ATTENDED, planAddMessage, planOpenConversation } from '../conversations/conversation-rows.js';
import { partyHashes, decryptForDisplay } from '#cluster/store/cdr/call-numbers.js';
import type { Statement } from '#cluster/store/store-port.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Verdict } from '#cluster/rules/triage/model/triage-types.js';
import type { ResultRow } from '#cluster/store/result-rows.js';
import type { FeatureContext } from '../../base/feature.js';
import { isSameNumber } from '../../base/model/directory-lookups.js';
import type { SmsPort } from '../../base/sms-port.js';
import type { TriageFeature } from '../../patients/triage/feature.js';
import type { Conversations } from '../conversations/feature.js';
import { findOptOut } from '../sms/opt-out-replies.js';
import { hideConsentLinks } from '../sms/sms-history.js';
import { SMS_FIELD } from '../sms/sms-rows.js';
import { draftEmergencySms, type EmergencySmsKind } from './emergency-sms.js';
import { planQueue, type QueueContext } from './plan-queue.js';
import { ADVICE_VALID_MS, decideUrgency, planUrgency, type Urgency } from './plan-urgency.js';
import type { PlannedReply, PlanReply, ReceivedReply } from './replies-port.js';

export interface SmsConversationParts {
  readonly conversations: Pick<Conversations, 'write'>;
  readonly sms: SmsPort;
  readonly triage: TriageFeature;
  readonly planReply: PlanReply;
  readonly getQueueContext: () => Promise<QueueContext>;
}

interface ReceivedSms {
  readonly id: string;
  readonly number: string;
  readonly text: string;
  readonly wallMs: number;
}

const UNOPENED: Urgency = { isAttended: false, suspicion: null, emergencyWallMs: null };
const BATCH = 50;
/** About 200 Chinese characters, once they are encrypted. */
const LONG_ROW_LENGTH = 900;
/** Such a reply to a reminder or a broadcast needs no agent. A 2 does, because it may ask to cancel or to rebook. */
export const ACKNOWLEDGEMENT =
  /^[013-9]?(?:好的?|收到了?|知道了|谢谢您?|确认|ok|thanks|thank you|[\s,.!，。！])*$/iu;
export const CALLBACK_REQUEST = /^\s*[1１][\s\p{P}]*$/u;

const UNMARKED = `SELECT id, number_hash, created_wall_ms, sealed FROM sms_messages
  WHERE state = 'received' AND priority = 0 AND created_wall_ms > ? AND claim IS NULL
  ORDER BY created_wall_ms, id LIMIT ${String(BATCH)}` as const;
const OPEN = `SELECT id, phone /* string */, language, suspicion, emergency_wall_ms AS emergencyWallMs,
    ${IS_ATTENDED} AS isAttended /* number */ FROM conversations
  WHERE phone_hash IN ${LISTED} AND channel = 'sms' AND +state <> 'ended'`;
/** Codes and links are left out, because they give access to the patient's data. */
const LAST_SENT = `SELECT id, created_wall_ms, sealed FROM sms_messages
  WHERE number_hash IN ${LISTED} AND created_wall_ms > ? AND purpose IN ('reminder', 'broadcast', 'reply')
  AND +state IN ('sent', 'delivered', 'unknown') ORDER BY created_wall_ms DESC LIMIT 1`;
const MARK = "UPDATE sms_messages SET claim = 'inbox' WHERE id = ?";
/** If the conversation has ended in the meantime, the SMS stays unmarked and opens a new one. */
const MARK_IF_ADDED = `${MARK} AND EXISTS
  (SELECT 1 FROM conversation_messages m WHERE m.conversation_id = ? AND m.id = sms_messages.id)`;
const REQUEST_CALLBACK =
  "UPDATE conversations SET callback = 'requested' WHERE id = ? AND callback = 'offered'";

type UnmarkedRow = ResultRow<typeof UNMARKED>;

const keyOf = ({ id }: UnmarkedRow): string => `sms ${id}`;

function isStoreOutage(error: unknown): boolean {
  return isOperatingError(error) && error.code.startsWith('STORE_') && isOutage(error);
}

function languageOf(text: string): ConversationLanguage {
  return /[a-z]{3}/i.test(text.normalize('NFKC')) && !/\p{Script=Han}/u.test(text) ? 'en' : 'zh';
}

export class SmsConversations {
  readonly #context: FeatureContext;
  readonly #parts: SmsConversationParts;

  constructor(context: FeatureContext, parts: SmsConversationParts) {
    this.#context = context;
    this.#parts = parts;
  }

  /** Asks the local replica, so that an idle site puts no load on the leader. */
  async hasWork(): Promise<boolean> {
    const { store, clock } = this.#context;
    return (await store.readReplica([UNMARKED, nowOf(clock) - DAY_MS])).length > 0;
  }

  /** @returns Whether more messages may be waiting. */
  async addBatch(): Promise<boolean> {
    const { store, clock, attempts } = this.#context;
    const rows = await store.read([UNMARKED, nowOf(clock) - DAY_MS]);
    if (rows.length === 0) return false;
    const queue = await this.#parts.getQueueContext();
    const senders = [...Map.groupBy(rows, (row) => row.number_hash).values()];
    // A long text is slow to read, and a suspect may hang the process again. Each sender's messages keep their order.
    const goesLast = (row: UnmarkedRow): boolean =>
      row.sealed.length > LONG_ROW_LENGTH || attempts.isSuspect(keyOf(row));
    const last = senders.filter((own) => own.some(goesLast));
    const fresh = rows.filter((row) => !last.some((own) => own.includes(row)));
    const isAdded = fresh.length === 0 || (await this.#addTogether(queue, fresh));
    await this.#addSingly(queue, isAdded ? last : senders);
    return rows.length === BATCH;
  }

  /** @returns False if one of the messages has failed. */
  async #addTogether(queue: QueueContext, rows: readonly UnmarkedRow[]): Promise<boolean> {
    try {
      await this.#context.attempts.run(rows.map(keyOf), () => this.#add(queue, rows));
      return true;
    } catch (error) {
      if (isStoreOutage(error)) throw error;
      return false;
    }
  }

  /** A message that waits for something, such as a key that this node lacks, holds up only those of its sender. */
  async #addSingly(queue: QueueContext, senders: readonly (readonly UnmarkedRow[])[]): Promise<void> {
    const errors: unknown[] = [];
    for (const own of senders) {
      try {
        for (const row of own)
          await this.#context.attempts.handle(
            keyOf(row),
            // A reply is not acted on without the sender's other messages, which may take it back.
            () => this.#add(queue, [row], own.length > 1),
            () => this.#setAside(queue, row),
          );
      } catch (error) {
        if (isStoreOutage(error)) throw error;
        errors.push(error);
      }
    }
    if (errors.length > 0) throw errors[0];
  }

  /** Only a person can now tell whether the message is an emergency. */
  async #setAside({ dataKey, routing }: QueueContext, row: UnmarkedRow): Promise<void> {
    const isDamaged = dataKey.findDecrypted(SMS_FIELD, row.sealed) === undefined;
    const { number: phone, text } = isDamaged ? { number: '', text: '' } : this.#read(row);
    await this.#parts.conversations.write([
      ...planOpenEmergency(
        dataKey,
        {
          id: `unreadable-${row.id}`,
          channel: 'sms',
          reason: 'unreadable',
          department: mainDepartmentOf(routing),
          phone,
          text,
          wallMs: row.created_wall_ms,
        },
        ['EXISTS (SELECT 1 FROM sms_messages WHERE id = ? AND claim IS NULL)', row.id],
      ),
      [MARK, row.id],
    ]);
  }

  async #add(queue: QueueContext, rows: readonly UnmarkedRow[], isForAgent = false): Promise<void> {
    const { triage } = this.#parts;
    // In parallel, so that a hung model costs the batch one deadline.
    const judged = await Promise.all(
      rows
        .map((row) => this.#read(row))
        .map(async (sms) => ({ ...sms, verdict: await triage.judge(queue.routing, sms.text) })),
    );
    const opened = new Map<string, string>();
    const statements: Statement[] = [];
    for (const sms of judged) {
      const otherTexts = judged.flatMap(({ id, number, text }) =>
        number === sms.number && id !== sms.id ? text : [],
      );
      statements.push(...(await this.#plan(queue, { ...sms, otherTexts, isForAgent }, opened)));
    }
    await this.#parts.conversations.write(statements);
  }

  #read(row: Omit<UnmarkedRow, 'number_hash'>): ReceivedSms {
    const json = this.#context.dataKey.decrypt(SMS_FIELD, row.sealed);
    const { number, text } = JSON.parse(json) as Pick<ReceivedSms, 'number' | 'text'>;
    return { id: row.id, number, text, wallMs: row.created_wall_ms };
  }

  /** @param opened The conversations that this batch opens, by number. */
  async #plan(
    queue: QueueContext,
    sms: ReceivedSms & {
      readonly verdict: Verdict;
      readonly otherTexts: readonly string[];
      readonly isForAgent: boolean;
    },
    opened: Map<string, string>,
  ): Promise<readonly Statement[]> {
    const { store, dataKey } = this.#context;
    const { number, text, wallMs, verdict } = sms;
    const hashes = partyHashes(dataKey, number);
    const isOptOut = verdict !== 'emergency' && findOptOut(text)?.saysMore === false;
    // A sender without a whole number is a carrier's service, which cannot be answered.
    if (isOptOut || hashes.length === 0) return [[MARK, sms.id]];
    const row = (await store.read([OPEN, JSON.stringify(hashes)])).find(({ phone }) =>
      isSameNumber(queue.routing, number, decryptForDisplay(dataKey, 'conversations.phone', phone)),
    );
    const openId = opened.get(number) ?? row?.id;
    const isFree = openId === undefined && verdict === 'routine' && !sms.isForAgent;
    const reply = isFree ? await this.#planReply({ ...sms, language: languageOf(text) }) : undefined;
    const needsAgent = reply?.needsAgent ?? (!isFree || !ACKNOWLEDGEMENT.test(text));
    if (!needsAgent) return [...(reply?.statements ?? []), [MARK, sms.id]];
    const id = openId ?? `sms-${sms.id}`;
    opened.set(number, id);
    const urgency = row === undefined ? UNOPENED : { ...row, isAttended: row.isAttended === 1 };
    const decided = decideUrgency(urgency, verdict, text);
    // A conversation gets one question by SMS, so an alarm after a denial escalates without another.
    const step = decided === 'ask' && urgency.suspicion === 'cleared' ? 'escalate' : decided;
    // An answer such as "1" does not show the language.
    const language = verdict === 'routine' && row !== undefined ? row.language : languageOf(text);
    if (step === 'escalate') await this.send('emergency', id, number, language);
    if (step === 'ask') await this.send('question', id, number, language);
    if (step === 'clear' || step === 'uphold') await this.send(step, id, number, language);
    return [
      ...(reply?.statements ?? []),
      ...(openId === undefined ? await this.#planOpen(id, sms) : []),
      planAddMessage(dataKey, id, { id: sms.id, sender: 'patient', text, wallMs }),
      [MARK_IF_ADDED, sms.id, id],
      ...planUrgency(queue, { id, channel: 'sms', language, revision: 0 }, step),
      ...(CALLBACK_REQUEST.test(text) ? [[REQUEST_CALLBACK, id] as const] : []),
      ...(step === 'escalate' ? [] : planQueue(queue, id, [text])),
    ];
  }

  /** A failure passes the reply to an agent, because it would otherwise hold up the emergencies in its batch. */
  #planReply(sms: ReceivedReply): Promise<PlannedReply | undefined> {
    return this.#parts.planReply(sms).catch((error: unknown) => {
      this.#context.log.warn({ err: error }, 'cannot match a reply with a reminder; passing it to an agent');
      return { needsAgent: true, statements: [] };
    });
  }

  /** The conversation starts with the hospital's message that the patient is probably replying to. */
  async #planOpen(id: string, { number: phone, text, wallMs }: ReceivedSms): Promise<readonly Statement[]> {
    const { store, dataKey } = this.#context;
    const rows = await store.readReplica([
      LAST_SENT,
      JSON.stringify(dataKey.hashes(phone)),
      wallMs - 3 * DAY_MS,
    ]);
    const language = languageOf(text);
    return [
      planOpenConversation(dataKey, {
        id,
        channel: 'sms',
        state: 'bot',
        language,
        phone,
        createdWallMs: wallMs,
      }),
      ...rows.map((row) => {
        const { number, ...sent } = this.#read(row);
        return planAddMessage(dataKey, id, { ...sent, sender: 'bot', text: hideConsentLinks(sent.text) });
      }),
    ];
  }

  /** The key allows one SMS of each kind in a conversation, so an automatic responder cannot cause a loop. */
  async send(
    kind: EmergencySmsKind,
    id: string,
    number: string,
    language: ConversationLanguage,
  ): Promise<void> {
    const messages = [{ key: `${kind} ${id}`, ...draftEmergencySms(kind, number, language) }];
    await this.#parts.sms
      .queue({ purpose: 'reply', validMs: ADVICE_VALID_MS, messages })
      .catch((error: unknown) => {
        if (!isOperatingError(error, 'SMS_DISABLED') && !isOperatingError(error, 'SMS_INVALID')) throw error;
        this.#context.log.warn({ err: error, conversation: id }, 'cannot send the emergency advice by SMS');
      });
  }
}
