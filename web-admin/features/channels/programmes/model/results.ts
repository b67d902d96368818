/** What the list, the results page and its export share. Pure. */
import type { Directory } from '#appliance/business/base/directory.js';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import { STANDARD_SURVEY } from '#appliance/business/channels/programmes/model/inherited-surveys.js';
import { PLAN_MANAGERS } from '#appliance/business/channels/programmes/model/roles.js';
import type { QuestionResult, Ranking } from '#appliance/business/channels/programmes/schemas.js';
import { textIn } from '#cluster/rules/questionnaires/model/questionnaire.js';
import type { Question } from '#cluster/schema/questionnaire.js';

export const PROGRAMME_READERS = [...PLAN_MANAGERS, 'complianceOfficer'] as const;

const CHANNELS = ['link', 'call', 'agent', 'after.call', 'after.chat', 'after.sms'] as const;

export const reachKeyOf = (channel: string) =>
  `programmeChannel.${CHANNELS.find((one) => one === channel) ?? 'none'}` as const;

const BUILT_IN = [...EXAMPLE_PLANS.values(), STANDARD_SURVEY];

/** A built-in name is stored as its Chinese name, a space and its English name. Any other is shown as it was entered. */
export function titleIn(name: string, language: 'zh' | 'en'): string {
  if (!BUILT_IN.some((one) => one.name === name)) return name;
  const [zh = '', ...en] = name.split(' ');
  return language === 'zh' ? zh : en.join(' ');
}

/** A question that is being edited may lack its texts. */
const textsOf = (question: Question): string =>
  JSON.stringify(
    [question, ...(question.options ?? [])].map(({ texts }: Partial<Pick<Question, 'texts'>>) => [
      texts?.zh,
      texts?.en ?? '',
    ]),
  );

/** Returns the question in force that a draft's question rewords. */
export function findReworded(inForce: readonly Question[], question: Question): Question | undefined {
  return inForce.find((one) => one.id === question.id && textsOf(one) !== textsOf(question));
}

/** A wording that is no longer asked, or that has replaced another, is shown with the days of its answers. */
export function labelOf(
  result: QuestionResult,
  all: readonly QuestionResult[],
  language: 'zh' | 'en',
): string {
  const { question, asked, isCurrent } = result;
  const isAlone = isCurrent && all.every((other) => other === result || other.question.id !== question.id);
  const text = textIn(question.texts, language);
  return isAlone || asked === null ? text : `${text} (${[...new Set([asked.from, asked.to])].join(' – ')})`;
}

/** Returns an empty string for the answers that name no party. Two parties with one name also show their IDs. */
export function nameOf(
  by: Ranking['by'],
  { id, name }: Ranking['rows'][number],
  rows: Ranking['rows'],
  { departments, agents }: Pick<Directory, 'departments' | 'agents'>,
  language: 'zh' | 'en',
): string {
  if (name !== '')
    return rows.some((other) => other.name === name && other.id !== id) ? `${name} (${id})` : name;
  if (by === 'agent') return agents.find((one) => one.id === id)?.name ?? id;
  return (by === 'department' ? departments.find((one) => one.id === id)?.names[language] : undefined) ?? id;
}
