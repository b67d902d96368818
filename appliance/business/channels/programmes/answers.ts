/**
 * Verifies a patient and stores the answers, whatever the channel. Nothing about a clinical plan is given out before the
 * verification, and no channel ever shows an earlier answer. Each function throws STORE_REFUSED if the contact has changed
 * since it was read.
 */
import { nowOf } from '#cluster/base/clock.js';
import { MINUTE_MS } from '#cluster/base/durations.js';
import { isImpossiblePressure } from '#cluster/rules/questionnaires/model/blood-pressure.js';
import {
  answerText,
  findValue,
  kindOf,
  progressOf,
  type Answer,
} from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { Statement } from '#cluster/store/store-port.js';
import { retryIfChanged } from '../../base/retry-if-changed.js';
import { matchesProof } from '../../patients/access/model/identity-proof.js';
import { planEnd, type Contact } from './contact-store.js';
import { listCurrent } from './enrol.js';
import { isComplaint, reportsNothing } from './model/free-text.js';
import { isClinical, maySkip } from './model/plan.js';
import { hashOf, stepOf, type Respondent } from './model/step.js';
import { judgeAnswer } from './model/versions.js';
import { planEscalation } from './nurse-tasks.js';
import type { ProgrammeParts } from './parts.js';

const SESSION_MS = 30 * MINUTE_MS;

/**
 * Reads a contact for its respondent, as `listCurrent` does. From then on an open questionnaire keeps its wording, because
 * the respondent may have seen a question.
 */
export function findCurrent(parts: ProgrammeParts, ...condition: Statement): Promise<Contact | undefined> {
  const { contacts } = parts;
  return retryIfChanged(async () => {
    const [contact] = await listCurrent(parts, ...condition);
    if (contact?.state !== 'open' || contact.askedVersionId !== null) return contact;
    return contacts.save({ ...contact, askedVersionId: contact.versionId });
  });
}

/**
 * Checks the date of birth. The link and the calls go only to the patient's registered number, so this makes the level
 * `verified` of docs/adr/0083. A wrong attempt counts only if its write succeeds, and a right one too, so parallel guesses
 * gain nothing.
 */
export async function verify(
  parts: ProgrammeParts,
  contact: Contact,
  respondent: Respondent,
  digits: string,
): Promise<Contact> {
  const { contacts, patients, clock } = parts;
  const { channel } = respondent;
  if (stepOf(contact, respondent, nowOf(clock)).kind !== 'identify') return contact;
  const followed = await patients.findContacted(contact);
  const isUnique =
    followed !== undefined && (channel === 'agent' || (await patients.canIdentifyAlone(followed)));
  const proof = channel === 'agent' && digits.length === 6 ? 'idEnding' : 'birthDate';
  if (isUnique && matchesProof(followed.patient, proof, digits.toUpperCase()))
    return contacts.save({
      ...contact,
      sessionHash: hashOf(respondent),
      sessionUntilWallMs: nowOf(clock) + SESSION_MS,
    });
  const counter = channel === 'agent' ? 'agentFailures' : 'failures';
  return contacts.save({ ...contact, [counter]: contact[counter] + 1 });
}

/** Returns undefined unless the value answers the question, or is empty and the question may be skipped. */
async function findAnswer(
  { inbox }: ProgrammeParts,
  { plan }: Contact,
  question: Question,
  given: string,
): Promise<Answer | undefined> {
  const questionId = question.id;
  const value = given === '' && maySkip(plan, question) ? '' : findValue(question, given);
  if (value === undefined) return undefined;
  // No option of a satisfaction programme can be marked as an emergency, so triage reads the chosen one.
  const isUnmarked = value !== '' && kindOf(question) === 'choice' && !isClinical(plan);
  if (isUnmarked && (await inbox.judge(answerText(question, value, 'zh'))) === 'emergency')
    return { questionId, value, level: 'emergency' };
  if (value === '' || kindOf(question) !== 'comment') return { questionId, value };
  const verdict = await inbox.judge(value);
  if (verdict === 'emergency') return { questionId, value, level: 'emergency' };
  // Triage finds only emergencies. Without a ticket, no nurse would read of an infected wound.
  const isHarmless =
    verdict === 'routine' && (isClinical(plan) ? reportsNothing(value) : !isComplaint(value));
  return { questionId, value, level: isHarmless ? 'normal' : 'worrying' };
}

/**
 * Stores an answer together with the ticket that it calls for, so that a questionnaire that is abandoned afterwards loses
 * nothing. An answer to any question but the current one has no effect, which makes it safe to repeat.
 * @returns The contact has one answer fewer if this one has made a blood pressure impossible. Both are then asked again.
 */
export async function answer(
  parts: ProgrammeParts,
  contact: Contact,
  respondent: Respondent,
  { questionId, value }: Pick<Answer, 'questionId' | 'value'>,
): Promise<Contact> {
  const { contacts, conversations, store, clock } = parts;
  const step = stepOf(contact, respondent, nowOf(clock));
  if (step.kind !== 'question' || step.question.id !== questionId) return contact;
  const given = await findAnswer(parts, contact, step.question, value);
  if (given === undefined) return contact;
  const kept = contact.answers.slice(0, -1);
  const [question, last] = [progressOf(contact.plan, kept).next, contact.answers.at(-1)];
  if (
    question &&
    last &&
    isImpossiblePressure({ question, value: last.value }, { ...step, value: given.value })
  )
    return contacts.save({ ...contact, answers: kept });
  const nowWallMs = nowOf(clock);
  // A limit may have been corrected since the earlier answers.
  const answers = [...contact.answers, given].map((one) => judgeAnswer(contact.plan, one));
  const after = progressOf(contact.plan, answers);
  const answered: Contact = {
    ...contact,
    answers,
    channel: respondent.channel,
    problem: null,
    answeredWallMs: given.value === '' ? contact.answeredWallMs : nowWallMs,
    sessionUntilWallMs: nowWallMs + SESSION_MS,
    ...(after.next === undefined && { state: 'answered', agentDueWallMs: null, dueWallMs: nowWallMs }),
  };
  const escalation =
    after.level === 'normal' ? undefined : await planEscalation(parts, contact, answered, respondent);
  const changed = { ...answered, ticketId: escalation?.ticketId ?? contact.ticketId };
  await store.write([contacts.planSave(changed), ...(escalation?.statements ?? [])]);
  if (after.level === 'emergency') conversations.announce();
  return { ...changed, revision: changed.revision + 1 };
}

/** Ends the plan at the patient's request. It does not enrol this patient again. */
export function decline({ store, clock }: ProgrammeParts, contact: Contact): Promise<void> {
  return store.write(planEnd(contact.enrolmentId, 'declined', nowOf(clock)));
}
