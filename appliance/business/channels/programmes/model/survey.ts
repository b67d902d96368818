/** The rules of a programme that follows a call or chat, whose respondent may be unknown. Pure. */
import type { Plan } from '../schemas.js';

export type SurveyRule = NonNullable<Plan['rules']>[number];

/** Starts the ID of such a programme, and of no other. */
export const SURVEY_PREFIX = 'survey.';

export const isSurveyId = (id: string): boolean => id.startsWith(SURVEY_PREFIX);
export const isSurvey = ({ trigger }: Partial<Pick<Plan, 'trigger'>>): boolean => trigger === 'contact';

export const sendsLinks = ({ rules = [] }: Pick<Plan, 'rules'>): boolean =>
  rules.some(({ channel, percent }) => channel === 'sms' && percent > 0);

/** Returns the position of the first rule whose channel and department an earlier one has, or -1. */
export function findRepeatedRule(rules: readonly SurveyRule[]): number {
  const keys = rules.map(({ channel, departmentId = '' }) => `${channel} ${departmentId}`);
  return keys.findIndex((key, at) => keys.indexOf(key) < at);
}
