/**
 * Passes the answers that came by SMS to the HIS, and tells the patient what has become of them. Each step has an
 * idempotency key and comes before the change of its row, so both nodes run this and either may fail at any point.
 */
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { draftSms, type SmsDraft } from '../../sms/model/sms-draft.js';
import type { CampaignParts } from '../campaign-parts.js';
import { outreachOf } from '../model/settings.js';
import { openPatientTicket } from '../patient-tickets.js';
import type { Recipient } from '../recipient-store.js';
import { planAdvance, readAnswers, type StoredAnswer } from './answer-rows.js';
import type { Answer } from './read-reply.js';
import { draftChoice, draftOutcome, writeQuestion, type Outcome } from './reply-texts.js';

/** After this time without an answer from the HIS, the patient is told that the cancellation is still open. */
const DELAYED_MS = MINUTE_MS;
/** A patient who has asked to cancel and does not say which appointment is called after this time. */
const UNANSWERED_MS = HOUR_MS;
const VALID_MS = 12 * HOUR_MS;
const IS_OPEN = "a.state <> 'done'";

function writeOutcomeOf({ writeState }: StoredAnswer): 'done' | 'delayed' | 'failed' {
  if (writeState === 'done') return 'done';
  return writeState === 'waiting' || writeState === 'sending' ? 'delayed' : 'failed';
}

function dueWallMsOf(answer: StoredAnswer): number {
  const { state, wallMs } = answer;
  if (state === 'new') return 0;
  if (state === 'asked') return wallMs + UNANSWERED_MS;
  const outcome = writeOutcomeOf(answer);
  if (outcome === 'delayed') return state === 'writing' ? wallMs + DELAYED_MS : IDLE;
  return outcome === state ? IDLE : 0;
}

async function send(
  { sms, log }: CampaignParts,
  { id }: StoredAnswer,
  kind: Outcome | 'question',
  drafts: readonly SmsDraft[],
): Promise<void> {
  const about = `${kind === 'question' ? kind : 'outcome'} ${id}`;
  const messages = drafts.map((draft, at) => ({
    key: `answer ${id} ${kind}${at === 0 ? '' : ` ${String(at)}`}`,
    about,
    ...draft,
  }));
  await sms.queue({ purpose: 'reply', validMs: VALID_MS, messages }).catch((error: unknown) => {
    if (!isOperatingError(error, 'SMS_DISABLED') && !isOperatingError(error, 'SMS_INVALID')) throw error;
    log.warn({ err: error }, 'cannot answer a reply to a reminder');
  });
}

/** Returns the ID of the write, as `OutreachIndex.writeAnswer` does. */
async function write(
  { his, store, campaigns }: CampaignParts,
  answerId: string,
  kind: Answer,
  { id, campaignId, content: { link, number } }: Recipient,
): Promise<string | undefined> {
  const key = `answer ${answerId}`;
  const work = outreachOf((await campaigns.get(campaignId)).settings);
  const writeId =
    link &&
    (await his.writeAnswer({ key, callId: id, kind, number, link, work, proof: 'reply', isSilent: true }));
  const result = kind === 'confirm' ? 'confirmed' : 'declined';
  await store.write([
    [
      'UPDATE campaign_recipients SET write_id = ?, result = ?, revision = revision + 1 WHERE id = ? AND result = ?',
      writeId ?? null,
      writeId === undefined ? `${result}Unwritten` : result,
      id,
      result,
    ],
  ]);
  return writeId;
}

async function carryOut(parts: CampaignParts, answer: StoredAnswer): Promise<void> {
  const { id, number, action, state, visit, question, language } = answer;
  const advance = (next: StoredAnswer['state'], writeId?: string): Promise<void> =>
    parts.store.write([planAdvance(parts, answer, next, writeId)]);
  const tell = (outcome: Outcome): Promise<void> =>
    send(parts, answer, outcome, [draftOutcome(number, outcome, visit.label, language)]);
  const [recipient] = await parts.recipients.list('id = ?', visit.id);
  // A DR merge brings the recipients first, so only a deleted one is missing.
  if (recipient === undefined) return advance('done');

  if (question !== undefined && state === 'new') {
    const whole = draftSms(number, { text: writeQuestion(question, language) });
    const apart = question.choices.map((choice) => draftChoice(number, question.answer, choice));
    const isSplit = !parts.sms.canCarry(whole) && apart.every((draft) => parts.sms.canCarry(draft));
    await send(parts, answer, 'question', isSplit ? apart : [whole]);
    return advance(question.answer === 'cancel' ? 'asked' : 'done');
  }
  if (action === 'cancel' && state === 'new')
    return advance('writing', await write(parts, id, action, recipient));
  if (action === 'cancel') {
    const outcome = writeOutcomeOf(answer);
    if (outcome === 'failed') await openPatientTicket(parts, 'notCancelled', recipient);
    await tell(outcome === 'done' ? 'cancelled' : outcome);
    return advance(outcome);
  }
  if (action === 'ask') await openPatientTicket(parts, 'notChosen', recipient);
  else if (action === 'acknowledge') await tell('acknowledged');
  else if (action === 'rebook') {
    await openPatientTicket(parts, 'rebooking', recipient);
    await tell('rebooking');
  } else {
    // A cancellation that has followed at once must not be undone.
    if (recipient.result?.startsWith('confirmed') === true) await write(parts, id, action, recipient);
    await tell('confirmed');
  }
  return advance('done');
}

/**
 * @returns The wall time at which it is due again.
 * @throws The first error of a row, after trying the others.
 */
export async function carryOutAnswers(parts: CampaignParts): Promise<number> {
  const { dataKey, nowWallMs } = parts;
  if (!dataKey.isLoaded) return IDLE;
  const dueWallMs = Math.min(IDLE, ...(await readAnswers(parts, 'readReplica', [IS_OPEN])).map(dueWallMsOf));
  if (dueWallMs > nowWallMs()) return dueWallMs;
  const errors: unknown[] = [];
  for (const answer of await readAnswers(parts, 'read', [IS_OPEN]))
    if (dueWallMsOf(answer) <= nowWallMs())
      await carryOut(parts, answer).catch((error: unknown) => errors.push(error));
  if (errors.length > 0) throw errors[0];
  return AGAIN;
}
