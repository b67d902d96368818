/** Keeps two clinical programmes from asking one patient the same questionnaire on the same occasion. Pure. */
import { kindOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Contact } from '../contact-store.js';
import type { Plan } from '../schemas.js';
import type { ContactProblem, ProgrammeChannel } from './codes.js';
import { isClinical, stepsOf } from './plan.js';

type Compared = Pick<
  Contact,
  | 'id'
  | 'planId'
  | 'plan'
  | 'state'
  | 'step'
  | 'channel'
  | 'problem'
  | 'enrolledWallMs'
  | 'opensWallMs'
  | 'expiresWallMs'
  | 'dueWallMs'
  | 'answeredWallMs'
>;

export interface Overlap {
  /** `answered`: another programme has all the answers. `wait`: another one is still trying to get them. */
  readonly verdict: 'answered' | 'wait' | 'ask';
  /** The channels by which the patient has had this questionnaire already. */
  readonly tried: readonly ProgrammeChannel[];
  /** Whether the same nurses get another programme's task if the patient is not reached. */
  readonly isReported: boolean;
}

/** A contact with one of these cannot reach the patient, so it must not hold up another that can. */
const STUCK: readonly (ContactProblem | null)[] = ['noSms', 'notMobile', 'cannotVerify'];

const sortKeys = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.entries(value).toSorted(([a], [b]) => a.localeCompare(b))
    : value;

/** Includes the flags, because an answer that is normal in one programme may be worrying in another. */
const questionnaireOf = ({ questions, worryingScore }: Plan): string =>
  JSON.stringify(
    [worryingScore, questions.map((one) => ({ options: [], ...one, kind: kindOf(one) }))],
    sortKeys,
  );

/** Answers from before a questionnaire has opened are about an earlier day, so they do not replace it. */
function isSameOccasion(own: Compared, other: Compared, nowWallMs: number): boolean {
  if (other.state === 'cancelled' || other.state === 'duplicate' || other.opensWallMs > nowWallMs)
    return false;
  if (other.state === 'answered') return (other.answeredWallMs ?? 0) >= own.opensWallMs;
  return other.opensWallMs >= own.opensWallMs || other.expiresWallMs > nowWallMs;
}

/** Both nodes must find the same order. One that has invited the patient keeps its turn. */
const goesFirst = (a: Compared, b: Compared): boolean =>
  (Number(b.step > 0) - Number(a.step > 0) ||
    a.opensWallMs - b.opensWallMs ||
    a.enrolledWallMs - b.enrolledWallMs ||
    a.id.localeCompare(b.id)) < 0;

/** @param others All contacts of the patient, including those of merged records. */
export function decideOverlap(own: Compared, others: readonly Compared[], nowWallMs: number): Overlap {
  const same = others.filter(
    (other) =>
      other.planId !== own.planId &&
      isClinical(other.plan) &&
      isSameOccasion(own, other, nowWallMs) &&
      questionnaireOf(other.plan) === questionnaireOf(own.plan),
  );
  const tried = same
    .flatMap(({ plan, step, channel }) => [...stepsOf(plan).slice(0, step), channel])
    .flatMap((channel) => channel ?? []);
  const isTrying = ({ plan, state, step, problem, dueWallMs, expiresWallMs }: Compared): boolean => {
    if ((state !== 'scheduled' && state !== 'open') || STUCK.includes(problem)) return false;
    const awaitsReply = step > 0 && problem !== 'askedElsewhere' && (dueWallMs ?? 0) < expiresWallMs;
    const left = stepsOf(plan).slice(step);
    return awaitsReply || left.some((channel) => channel !== undefined && !tried.includes(channel));
  };
  // After a doubtful call, no programme asks again until a nurse has checked it.
  const mustWait = same.some(
    (other) => other.problem === 'doubt' || (goesFirst(other, own) && isTrying(other)),
  );
  const isAnswered = same.some(({ state }) => state === 'answered');
  return {
    verdict: isAnswered ? 'answered' : mustWait ? 'wait' : 'ask',
    tried: [...new Set(tried)],
    isReported: same.some(
      (other) =>
        other.plan.reportsUnreached === true &&
        other.plan.department === own.plan.department &&
        goesFirst(other, own),
    ),
  };
}

type Audience = Pick<Plan, 'purpose' | 'diagnoses' | 'questions'>;

/** Whether two clinical programmes may ask the same patients one of the same questions, which the form warns of. */
export function mayOverlap(a: Audience, b: Audience): boolean {
  const [own, other] = [a, b].map(({ diagnoses }) =>
    diagnoses.length === 0 ? [''] : diagnoses.map((code) => code.replaceAll('.', '').toUpperCase()),
  ) as [string[], string[]];
  const asked = a.questions.flatMap((one) => (kindOf(one) === 'comment' ? [] : one.texts.zh));
  return (
    isClinical(a) &&
    isClinical(b) &&
    own.some((one) => other.some((code) => code.startsWith(one) || one.startsWith(code))) &&
    b.questions.some(({ texts }) => asked.includes(texts.zh))
  );
}
