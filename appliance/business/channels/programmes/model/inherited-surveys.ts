/** Turns the surveys that release 1.4 keeps in its settings into programmes. A new site starts from that release's defaults. Pure. */
import type { Question } from '#cluster/schema/questionnaire.js';
import type { Plan } from '../schemas.js';
import { SURVEY_PREFIX, type SurveyRule } from './survey.js';

export interface InheritedSettings {
  readonly questionnaires: readonly {
    readonly id: string;
    readonly name: string;
    readonly questions: readonly Question[];
  }[];
  readonly rules: readonly (SurveyRule & { readonly questionnaireId: string })[];
  readonly repeatAfterDays: number;
  /** A first answer up to this opens a ticket. 0 opens none. */
  readonly lowScoreMax: number;
  readonly ticketDepartmentId?: string;
  readonly links: { readonly validDays: number };
}

const STANDARD = {
  id: 'standard',
  name: '服务满意度 Service satisfaction',
  questions: [
    {
      id: 'overall',
      kind: 'rating',
      texts: { zh: '您对本次服务满意吗？', en: 'How would you rate our service?' },
      promptId: 'surveyOverall',
    },
    {
      id: 'resolved',
      kind: 'yesNo',
      texts: { zh: '您的问题解决了吗？', en: 'Was your request resolved?' },
      promptId: 'surveyResolved',
    },
    { id: 'comment', kind: 'comment', texts: { zh: '您有什么建议？', en: 'What could we do better?' } },
  ],
} as const;

export const DEFAULT_INHERITED: InheritedSettings = {
  questionnaires: [STANDARD],
  rules: [{ channel: 'chat', questionnaireId: STANDARD.id, percent: 100 }],
  repeatAfterDays: 7,
  lowScoreMax: 2,
  links: { validDays: 3 },
};

function planOf(settings: InheritedSettings, survey: InheritedSettings['questionnaires'][number]): Plan {
  const { rules, repeatAfterDays, lowScoreMax, ticketDepartmentId, links } = settings;
  // No programme may flag a satisfied patient.
  const ranges = [{ from: 1, to: Math.min(lowScoreMax, 3), score: 0, level: 'worrying' }] as const;
  return {
    name: survey.name,
    purpose: 'satisfaction',
    department: '',
    ...(ticketDepartmentId !== undefined && { lowScoreDepartment: ticketDepartmentId }),
    trigger: 'contact',
    rules: rules.flatMap(({ questionnaireId, ...rule }) => (questionnaireId === survey.id ? rule : [])),
    hisDepartments: [],
    diagnoses: [],
    ...(repeatAfterDays > 0 && { restDays: repeatAfterDays }),
    days: [],
    validDays: links.validDays,
    channels: [],
    questions: survey.questions.map((one, at) => (at === 0 && lowScoreMax > 0 ? { ...one, ranges } : one)),
  };
}

/** Returns each programme with its ID. */
export function inheritSurveys(settings: InheritedSettings): readonly (readonly [string, Plan])[] {
  return settings.questionnaires.map((survey) => [SURVEY_PREFIX + survey.id, planOf(settings, survey)]);
}

/** The survey of a new site, and the template of further ones. */
export const STANDARD_SURVEY = planOf(DEFAULT_INHERITED, STANDARD);
