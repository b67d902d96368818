/** What a programme's fields mean together. Pure. */
import { findQuestionnaireProblem, listEffects } from '#cluster/rules/questionnaires/model/find-problem.js';
import { choicesOf, kindOf, type Effect } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { questionHints } from '#cluster/schema/question-hints.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import type { Obstacle } from '../../campaigns/model/obstacles.js';
import type { Plan } from '../schemas.js';
import { FOLLOW_UP_CHANNELS, type FollowUpChannel } from './codes.js';
import { EXAMPLE_PLANS } from './examples.js';
import type { followUpHints } from './hints.js';

export const isClinical = ({ purpose }: Pick<Plan, 'purpose'>): boolean => purpose !== 'satisfaction';

/** Lists every text of the questions and their options, in both languages. */
export const wordingOf = ({ texts, options = [] }: Question): readonly string[] =>
  [texts, ...options.map((one) => one.texts)].flatMap(({ zh, en = '' }) => (en === '' ? zh : [zh, en]));

const NEUTRAL_WORDING = new Set(
  [...EXAMPLE_PLANS.values()].flatMap((plan) => (isClinical(plan) ? [] : plan.questions.flatMap(wordingOf))),
);

/** Wardline cannot tell whether a hospital's own wording is clinical or discloses a visit, so a clinician must read it. */
export function needsClinician(plan: Pick<Plan, 'purpose' | 'questions' | 'corrections'>): boolean {
  return (
    isClinical(plan) ||
    (plan.corrections ?? []).length > 0 ||
    plan.questions.flatMap(wordingOf).some((text) => !NEUTRAL_WORDING.has(text))
  );
}

/** A clinical choice must be answered, because a skipped one could hide a flag. */
export function maySkip(plan: Pick<Plan, 'purpose'>, question: Question): boolean {
  return !isClinical(plan) || ['number', 'comment'].includes(kindOf(question));
}

/**
 * Returns the channel of each step of a contact, or undefined for a step that the plan does not use. The plan's channels
 * take the places that they have in release 1.3, whose contacts have their step stored and whose plans have no order.
 */
export function stepsOf({
  purpose,
  channels,
}: Pick<Plan, 'purpose' | 'channels'>): readonly (FollowUpChannel | undefined)[] {
  const used = FOLLOW_UP_CHANNELS.filter((one) => channels.includes(one));
  return FOLLOW_UP_CHANNELS.map((one) => (purpose === undefined ? used : channels)[used.indexOf(one)]);
}

/** Returns those of the site's obstacles that concern a plan's patients or one of its channels. */
export function listObstacles(
  { trigger, channels }: Pick<Plan, 'trigger' | 'channels'>,
  lacking: readonly Obstacle[],
): readonly Obstacle[] {
  const matters: Partial<Record<Obstacle, boolean>> = {
    noEncounters: trigger !== 'list',
    noPatients: trigger === 'list',
    noHospitalName: channels.includes('call'),
    noTrunk: channels.some((one) => one !== 'link'),
  };
  return lacking.filter((one) => matters[one] ?? channels.includes('link'));
}

interface PlanProblem {
  readonly path: string;
  readonly hint: keyof typeof followUpHints | keyof typeof questionHints;
}

/** Any holder of the phone can answer a satisfaction programme. */
function findClinicalPart({ diagnoses, questions }: Plan): PlanProblem | undefined {
  if (diagnoses.length > 0) return { path: 'diagnoses', hint: 'onlyClinical' };
  const at = questions.findIndex(
    (one) => kindOf(one) === 'number' || listEffects(one).some(({ level }) => level === 'emergency'),
  );
  return at < 0 ? undefined : { path: `questions.${String(at)}.kind`, hint: 'onlyClinical' };
}

const isFlagged = ({ level, score }: Effect): boolean => level !== 'normal' || score > 0;

/** A flagged answer goes to a department with the patient's name, so a satisfied patient must not be flagged. */
function findWideFlag({ questions, worryingScore }: Plan): PlanProblem | undefined {
  const counts = (effect: Effect): boolean =>
    isFlagged(worryingScore === undefined ? { ...effect, score: 0 } : effect);
  const at = questions.findIndex((question) => {
    const choices = choicesOf(question);
    if (kindOf(question) === 'rating') return choices.slice(3).some(counts);
    return choices.length > 0 && choices.every(counts);
  });
  return at < 0 ? undefined : { path: `questions.${String(at)}.kind`, hint: 'onlyLowScores' };
}

/** Finds the first breach of the rules that involve several fields. */
export function findPlanProblem(plan: Plan): PlanProblem | undefined {
  const { trigger, hisDepartments, diagnoses, days, everyDays, channels, questions } = plan;
  const hasCriteria = hisDepartments.length + diagnoses.length > 0;
  if (trigger === 'list' && hasCriteria) return { path: 'trigger', hint: 'noCriteria' };
  if (trigger !== 'list' && !hasCriteria && isClinical(plan))
    return { path: 'hisDepartments', hint: 'criteria' };
  if (everyDays !== undefined && days.length > 1) return { path: 'days', hint: 'oneDay' };
  // A call leaves out remarks whenever it cannot listen.
  if (channels.includes('call') && questions.every((one) => kindOf(one) === 'comment'))
    return { path: 'channels', hint: 'onlyRemarks' };
  return (
    (isClinical(plan) ? undefined : (findClinicalPart(plan) ?? findWideFlag(plan))) ??
    findQuestionnaireProblem(plan)
  );
}
