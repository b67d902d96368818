/** Decides what a reply means, given what the hospital has sent to its number. When in doubt, an agent reads it. Pure. */
import { CHOICE_LETTERS, type Answer, type Reply } from './read-reply.js';

/** An appointment about which the number has received an SMS. */
export interface Visit {
  /** The ID of the campaign's recipient. */
  readonly id: string;
  /** Whether the SMS announced a clinic cancellation. Otherwise it was a reminder. */
  readonly isNotice: boolean;
  /** Names the appointment with nothing but what the SMS said. */
  readonly label: string;
  /** Whether the SMS asked for an answer, and the appointment has not changed or begun since. */
  readonly isAnswerable: boolean;
  /** Whether the SMS explained the digits 1 and 2. */
  readonly hasKeys: boolean;
  /** Whether the patient has confirmed the reminder or acknowledged the notice. */
  readonly isConfirmed: boolean;
  readonly wantsRebooking: boolean;
}

/** A visit that a question offers. The letter is in lower case. */
export type Choice = Pick<Visit, 'id' | 'label'> & { readonly letter: string };

export interface Question {
  readonly answer: Answer;
  readonly choices: readonly Choice[];
}

export interface Thread {
  /** Earliest first. Includes those that were cancelled or have just passed, because the patient may still mean them. */
  readonly visits: readonly Visit[];
  /** Whether the number has recently had a reminder whose appointment is not known. */
  readonly hasOtherVisit: boolean;
  /** The visit of the latest SMS, apart from our answers. Undefined if that SMS was about something else, such as a survey. */
  readonly subject: Visit | undefined;
  /** What the very latest SMS was, if it answered an earlier reply. */
  readonly lastAnswer: 'question' | 'outcome' | undefined;
  /** The latest question of the last 24 hours. */
  readonly question: Question | undefined;
}

export type Action =
  | { readonly action: Answer | 'acknowledge' | 'rebook'; readonly visits: readonly Visit[] }
  | { readonly action: 'ask'; readonly question: Question };

/** `ignore`: the reply needs nothing. `other`: it does not concern an appointment. */
type Decision =
  | Action
  | { readonly action: 'agent' }
  | { readonly action: 'ignore' }
  | { readonly action: 'other' };

const AGENT: Decision = { action: 'agent' };

function decideChoice(
  { letters, answer }: Extract<Reply, { intent: 'choose' }>,
  { visits, subject, lastAnswer, question }: Thread,
): Decision {
  const isMeant = subject !== undefined || lastAnswer === 'question';
  if (question === undefined || !isMeant || (answer ?? question.answer) !== question.answer) return AGENT;
  const { choices } = question;
  const ids =
    letters === 'all'
      ? choices.map(({ id }) => id)
      : letters.map((chosen) => choices.find(({ letter }) => letter === chosen)?.id);
  const chosen = visits.filter(({ id, isAnswerable }) => isAnswerable && ids.includes(id));
  return chosen.length === ids.length ? { action: question.answer, visits: chosen } : AGENT;
}

/** Anyone with a shared phone answers for the household. A wish to cancel or to attend needs an agent. */
function decideNotice(reply: Reply, { visits }: Thread): Decision {
  const notices = visits.filter(({ isNotice, isAnswerable }) => isNotice && isAnswerable);
  if (reply.intent === 'thanks') return { action: 'ignore' };
  if (notices.length === 0) return AGENT;
  if (reply.intent === 'rebook' || (reply.intent === 'cancel' && reply.form === 'key'))
    return notices.every(({ wantsRebooking }) => wantsRebooking)
      ? AGENT
      : { action: 'rebook', visits: notices };
  if (reply.intent === 'cancel' || (reply.intent === 'confirm' && reply.form === 'explicit')) return AGENT;
  const open = notices.filter(({ isConfirmed }) => !isConfirmed);
  return open.length === 0 ? { action: 'ignore' } : { action: 'acknowledge', visits: open };
}

function decideAnswer(answer: Answer, { visits, hasOtherVisit, subject }: Thread): Decision {
  const open = visits.filter(({ isNotice, isAnswerable }) => isAnswerable && !isNotice);
  if (open.length === 0) return AGENT;
  // Only a cancellation does harm if it hits the wrong appointment, so it is never inferred.
  if (answer === 'confirm' && open.length === visits.length) {
    const unconfirmed = open.filter(({ isConfirmed }) => !isConfirmed);
    // An automatic responder would otherwise cause a loop.
    if (unconfirmed.length === 0) return { action: 'ignore' };
    if (unconfirmed.length === 1) return { action: answer, visits: unconfirmed };
  }
  // A later SMS, such as that of a booking, may have named another appointment.
  if (visits.length === 1 && !hasOtherVisit && subject !== undefined) return { action: answer, visits: open };
  const labels = new Set(visits.map(({ label }) => label));
  if (labels.size < visits.length || labels.has('') || visits.length > CHOICE_LETTERS.length) return AGENT;
  // A cancelled visit keeps its letter, so that a patient who repeats the answer cannot cancel a relative's visit.
  const choices = visits.flatMap((visit, position) =>
    open.includes(visit) ? { id: visit.id, label: visit.label, letter: CHOICE_LETTERS[position] ?? '' } : [],
  );
  return { action: 'ask', question: { answer, choices } };
}

export function decideReply(reply: Reply | undefined, thread: Thread): Decision {
  const { subject, lastAnswer } = thread;
  if (reply === undefined) return AGENT;
  if (reply.intent === 'choose') return decideChoice(reply, thread);
  const isAnswer = reply.intent === 'confirm' || reply.intent === 'cancel';
  // After the question, a digit may count the choices, and "OK" chooses none.
  if (lastAnswer === 'question') return AGENT;
  if (subject?.isNotice === true) return decideNotice(reply, thread);
  if (isAnswer) {
    const isMeant = { key: subject?.hasKeys === true, word: subject !== undefined, explicit: true }[
      reply.form
    ];
    return isMeant ? decideAnswer(reply.intent, thread) : AGENT;
  }
  if (reply.intent === 'rebook') return AGENT;
  if (subject === undefined) return { action: 'other' };
  const isConfirmation = reply.intent === 'agree' && lastAnswer === undefined && subject.isAnswerable;
  return isConfirmation ? decideAnswer('confirm', thread) : { action: 'ignore' };
}
