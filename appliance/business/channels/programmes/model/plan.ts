/** What a programme's fields mean together. Pure. */
import { findQuestionnaireProblem, listEffects } from '#cluster/rules/questionnaires/model/find-problem.js';
import { choicesOf, kindOf, type Effect } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { questionHints } from '#cluster/schema/question-hints.js';
import type { Question } from '#cluster/schema/questionnaire.js';
import { FORM_KINDS, QUESTIONS_MAX } from '#cluster/schema/survey-types.js';
import type { Obstacle } from '../../campaigns/model/obstacles.js';
import type { Plan } from '../schemas.js';
import { PROGRAMME_CHANNELS, type ProgrammeChannel } from './codes.js';
import { EXAMPLE_PLANS } from './examples.js';
import type { programmeHints } from './hints.js';
import { findRepeatedRule, isSurvey } from './survey.js';

export const isClinical = ({ purpose }: Pick<Plan, 'purpose'>): boolean => purpose !== 'satisfaction';

/** Lists every text of the questions and their options, in both languages. */
export const wordingOf = ({ texts, options = [] }: Question): readonly string[] =>
  [texts, ...options.map((one) => one.texts)].flatMap(({ zh, en = '' }) => (en === '' ? zh : [zh, en]));

const NEUTRAL_WORDING = new Set(
  [...EXAMPLE_PLANS.values()].flatMap((plan) => (isClinical(plan) ? [] : plan.questions.flatMap(wordingOf))),
);

/**
 * Wardline cannot tell whether a hospital's own wording is clinical or discloses a visit, so a clinician must read it.
 * A survey after a call or chat refers to no visit.
 */
export function needsClinician(
  plan: Pick<Plan, 'purpose' | 'questions' | 'corrections'> & Partial<Pick<Plan, 'trigger'>>,
): boolean {
  if (isSurvey(plan)) return false;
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
}: Pick<Plan, 'purpose' | 'channels'>): readonly (ProgrammeChannel | undefined)[] {
  const used = PROGRAMME_CHANNELS.filter((one) => channels.includes(one));
  return PROGRAMME_CHANNELS.map((one) => (purpose === undefined ? used : channels)[used.indexOf(one)]);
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
  readonly hint: keyof typeof programmeHints | keyof typeof questionHints;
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

/** The keypad and the outside service ask every question in turn, and a number is erased after 180 days. */
function findSurveyProblem(plan: Plan): PlanProblem | undefined {
  const { department, rules = [], restDays = 0, questions, worryingScore } = plan;
  if (isClinical(plan) || department !== '') return { path: 'trigger', hint: 'wholeHospital' };
  if (restDays > 180) return { path: 'restDays', hint: 'surveyRest' };
  const repeated = findRepeatedRule(rules);
  if (repeated >= 0) return { path: `rules.${String(repeated)}.departmentId`, hint: 'oneRule' };
  if (questions[0]?.kind !== 'rating') return { path: 'questions.0.kind', hint: 'firstIsRating' };
  if (rules.some(({ channel }) => channel === 'call') && questions[0].promptId === undefined)
    return { path: 'questions.0.promptId', hint: 'keypadPrompt' };
  if (worryingScore !== undefined) return { path: 'worryingScore', hint: 'formKinds' };
  const at = questions.findIndex(
    (one, index) =>
      index >= QUESTIONS_MAX ||
      !FORM_KINDS.some((kind) => kind === kindOf(one)) ||
      listEffects(one).some(({ next }) => next !== undefined),
  );
  return at < 0 ? undefined : { path: `questions.${String(at)}.kind`, hint: 'formKinds' };
}

function findEnrolmentProblem(plan: Plan): PlanProblem | undefined {
  const { trigger, rules, hisDepartments, diagnoses, days, everyDays, channels, questions } = plan;
  if (rules !== undefined) return { path: 'rules', hint: 'wholeHospital' };
  if (days.length === 0) return { path: 'days', hint: 'days' };
  if (channels.length === 0) return { path: 'channels', hint: 'atLeastOneChannel' };
  const hasCriteria = hisDepartments.length + diagnoses.length > 0;
  if (trigger === 'list' && hasCriteria) return { path: 'trigger', hint: 'noCriteria' };
  if (trigger !== 'list' && !hasCriteria && isClinical(plan))
    return { path: 'hisDepartments', hint: 'criteria' };
  if (everyDays !== undefined && days.length > 1) return { path: 'days', hint: 'oneDay' };
  // A call leaves out remarks whenever it cannot listen.
  if (channels.includes('call') && questions.every((one) => kindOf(one) === 'comment'))
    return { path: 'channels', hint: 'onlyRemarks' };
  return undefined;
}

/** Finds the first breach of the rules that involve several fields. */
export function findPlanProblem(plan: Plan): PlanProblem | undefined {
  return (
    (isSurvey(plan) ? findSurveyProblem(plan) : findEnrolmentProblem(plan)) ??
    (isClinical(plan) ? undefined : (findClinicalPart(plan) ?? findWideFlag(plan))) ??
    findQuestionnaireProblem(plan)
  );
}
