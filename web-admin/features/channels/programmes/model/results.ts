/** What the list, the results page and its export share. Pure. */
import type { Directory } from '#appliance/business/base/directory.js';
import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import { PLAN_MANAGERS } from '#appliance/business/channels/programmes/model/roles.js';
import type { Ranking } from '#appliance/business/channels/programmes/results/schemas.js';
import { DEFAULT_SURVEY_SETTINGS } from '#cluster/rules/surveys/model/default-surveys.js';

export const PROGRAMME_READERS = [...PLAN_MANAGERS, 'complianceOfficer'] as const;

const CHANNELS = ['link', 'call', 'agent', 'after.call', 'after.chat', 'after.sms'] as const;

export const reachKeyOf = (channel: string) =>
  `followUpChannel.${CHANNELS.find((one) => one === channel) ?? 'none'}` as const;

const BUILT_IN = [...EXAMPLE_PLANS.values(), ...DEFAULT_SURVEY_SETTINGS.questionnaires];

/** A built-in name is stored as its Chinese name, a space and its English name. Any other is shown as it was entered. */
export function titleIn(name: string, language: 'zh' | 'en'): string {
  if (!BUILT_IN.some((one) => one.name === name)) return name;
  const [zh = '', ...en] = name.split(' ');
  return language === 'zh' ? zh : en.join(' ');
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
