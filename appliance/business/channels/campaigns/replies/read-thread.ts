/** Finds out what a reply may refer to, from the SMS that its number has received. */
import { DAY_MS } from '#cluster/base/durations.js';
import { foldKeyword } from '#cluster/base/written-text.js';
import { LISTED } from '#cluster/store/store.js';
import type { OutgoingSms } from '../../sms/sms-outbox.js';
import { SMS_FIELD } from '../../sms/sms-rows.js';
import type { CampaignParts } from '../campaign-parts.js';
import { findCurrent } from '../current-recipient.js';
import type { Recipient } from '../recipient-store.js';
import { readAnswers, type StoredAnswer } from './answer-rows.js';
import type { Thread, Visit } from './decide-reply.js';
import { labelOf } from './reply-texts.js';

type Sent = OutgoingSms['content'] & { readonly purpose: string; readonly wallMs: number };

/** The longest time from a reminder to its appointment. */
const HISTORY_MS = 90 * DAY_MS;
/** How long a message without an appointment time can be answered. */
const UNDATED_MS = 3 * DAY_MS;
/** The reply may have been stored by the other node's clock. */
const CLOCK_MARGIN_MS = 1000;
const SENT = `SELECT purpose /* string */, claimed_wall_ms AS wallMs, sealed FROM sms_messages INDEXED BY sms_messages_number
  WHERE number_hash IN ${LISTED} AND created_wall_ms > ? AND claimed_wall_ms <= ?
    AND state IN ('sending', 'sent', 'delivered', 'unknown') ORDER BY claimed_wall_ms DESC LIMIT 200`;
const KEYS_PROMPT =
  /确认请?回复?1取消请?回复?2|回复?1确认(?:预约|就诊)?(?:回复?)?2取消|1toconfirm(?:or)?2tocancel/;
const CONFIRMED = ['confirmed', 'confirmedUnwritten', 'acknowledged', 'wantsRebooking'];

const answerKindOf = ({ about = '' }: Pick<Sent, 'about'>): Thread['lastAnswer'] =>
  (['question', 'outcome'] as const).find((kind) => about.startsWith(`${kind} `));

const isAt = (current: Awaited<ReturnType<typeof findCurrent>>, number: string): boolean =>
  current !== 'unconfirmed' && current?.content.number === number;

async function readSent({ store, dataKey }: CampaignParts, number: string, wallMs: number) {
  const rows = await store.read([
    SENT,
    JSON.stringify(dataKey.hashes(number)),
    wallMs - HISTORY_MS,
    wallMs + CLOCK_MARGIN_MS,
  ]);
  return rows
    .map(({ sealed, ...row }): Sent => ({
      ...(JSON.parse(dataKey.decrypt(SMS_FIELD, sealed)) as Sent),
      ...row,
    }))
    .filter((sent) => sent.number === number);
}

/** Returns the visits by the ID of each recipient. Several campaigns may have written about one; the latest counts. */
async function readVisits(parts: CampaignParts, sent: readonly Sent[]): Promise<ReadonlyMap<string, Visit>> {
  const { campaigns, recipients, nowWallMs } = parts;
  const found = await recipients.list(
    `id IN ${LISTED}`,
    JSON.stringify(sent.flatMap(({ about }) => about ?? [])),
  );
  const sessions = await campaigns.listCancelledSessions(nowWallMs() - DAY_MS);
  const describe = async (recipient: Recipient, { text, number }: Sent, isAhead: boolean): Promise<Visit> => {
    const { settings, state } = await campaigns.get(recipient.campaignId);
    const isNotice = settings.kind === 'clinic';
    const isAsked = isNotice ? state !== 'stopped' : settings.asksAnswer === true;
    const isDeclined = recipient.result?.startsWith('declined') === true;
    return {
      id: recipient.id,
      isNotice,
      label: labelOf(recipient.content.values, text),
      isAnswerable:
        isAsked &&
        isAhead &&
        !isDeclined &&
        recipient.content.isCancellation !== true &&
        isAt(await findCurrent(parts, recipient, settings, sessions), number),
      hasKeys: KEYS_PROMPT.test(foldKeyword(text)),
      isConfirmed: CONFIRMED.includes(recipient.result ?? ''),
      wantsRebooking: recipient.result === 'wantsRebooking',
    };
  };
  const byAppointment = new Map<string, Visit>();
  const byRecipient = new Map<string, Visit>();
  for (const message of sent) {
    const recipient = found.find(({ id }) => id === message.about);
    if (recipient === undefined) continue;
    const leftMs = (recipient.expiresWallMs ?? message.wallMs + UNDATED_MS) - nowWallMs();
    if (leftMs < -DAY_MS) continue;
    const { link } = recipient.content;
    const key = link === undefined ? recipient.id : JSON.stringify([link.patientId, link.id]);
    const visit = byAppointment.get(key) ?? (await describe(recipient, message, leftMs > 0));
    byAppointment.set(key, visit);
    byRecipient.set(recipient.id, visit);
  }
  return byRecipient;
}

/** @returns Undefined if the number has had no SMS about an appointment that is ahead or has just passed. */
export async function readThread(
  parts: CampaignParts,
  number: string,
  wallMs: number,
): Promise<(Thread & { readonly asked: StoredAnswer | undefined }) | undefined> {
  const sent = await readSent(parts, number, wallMs);
  if (sent.every(({ about }) => about === undefined)) return undefined;
  const visits = await readVisits(parts, sent);
  if (visits.size === 0) return undefined;
  const questionSms = sent.find((one) => answerKindOf(one) === 'question' && one.wallMs > wallMs - DAY_MS);
  const askedId = questionSms?.about?.replace('question ', '');
  const [asked] = askedId === undefined ? [] : await readAnswers(parts, 'read', ['a.id = ?', askedId]);
  return {
    visits: [...new Set(visits.values())].toSorted((a, b) =>
      a.label.localeCompare(b.label, 'en', { numeric: true }),
    ),
    hasOtherVisit: sent.some(
      (one) => one.purpose === 'reminder' && one.about === undefined && one.wallMs > wallMs - UNDATED_MS,
    ),
    subject: visits.get(sent.find((one) => answerKindOf(one) === undefined)?.about ?? ''),
    lastAnswer: answerKindOf(sent[0] ?? {}),
    question: asked?.question,
    asked,
  };
}
