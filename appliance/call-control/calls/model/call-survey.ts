/** Starts the keypad survey when the agent hangs up. ivr/survey-application.ts plans it and asks the questions. */
import type { CallDraft } from './call-draft.js';
import { isTwoWayAudio } from './call-media.js';
import type { CallState, CallStep, PlannedSurvey, SurveyProgress } from './call-types.js';
import { isUrgent } from './shown-number.js';

export const SURVEY_APPLICATION = 'survey';

/** The step carries the answers so far, so that they are stored however the survey ends, and on whichever node. */
export function surveyExitStep(survey: PlannedSurvey, { answers }: SurveyProgress): CallStep {
  const given = answers.map((value, at) => `${survey.questions[at]?.id ?? ''}=${String(value)}`);
  const detail = {
    department: survey.departmentId,
    questionnaire: survey.questionnaireId,
    answers: given.join('&'),
  };
  return { kind: 'surveyExit', detail };
}

/** Returns when the survey started, unless the caller has been connected to someone since. */
export function findTalkEndWallMs({ survey, other }: CallState): number | undefined {
  return other === undefined ? survey?.startedWallMs : undefined;
}

/**
 * Keeps the caller on the line for the survey, after the connected party has hung up.
 * @returns false if the call is unchanged: it has no survey for this agent, is an emergency, is held or has guests.
 */
export function startSurvey(draft: CallDraft): boolean {
  const call = draft.state;
  const { survey, other, keywords, conference, mixing } = call;
  if (survey === undefined || other?.legId !== survey.agentLegId || !isTwoWayAudio(call)) return false;
  const hasGuests = (conference?.guests.length ?? 0) > 0 || mixing !== undefined;
  if (isUrgent(call) || keywords?.alert !== undefined || hasGuests) return false;
  const state: SurveyProgress = { answers: [], misses: 0, isOver: false };
  const exitStep = surveyExitStep(survey, state);
  draft.dismiss(other, false);
  draft.note('surveyStarted');
  draft.change({
    name: 'waiting',
    other: undefined,
    survey: { ...survey, startedWallMs: draft.nowWallMs },
    application: { name: SURVEY_APPLICATION, state, exitStep, endReason: 'completed' },
  });
  draft.do({ kind: 'runApplication' });
  return true;
}
