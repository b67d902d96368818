/** Words a change of the hospital login for its approver and the auditor, with the labels of its form. Pure. */
import { fieldsOf, findJson } from '#cluster/base/json.js';
import type { Translator } from '#web-admin/ui/messages.js';

const stringsOf = (value: unknown): string[] => [value].flat().filter((one) => typeof one === 'string');

/** The quotes keep a value from passing for further lines. */
const quote = (value: unknown): string =>
  stringsOf(value)
    .map((one) => JSON.stringify(one))
    .join(', ');

/** @param terms The JSON that site-settings/sign-in-routes.ts writes. Any other text is returned as it is. */
export function describeSignIn(
  terms: string,
  { word, department }: Pick<Translator, 'word' | 'department'>,
): string {
  const { provider, groups, ...fields } = fieldsOf(findJson(terms));
  if (typeof provider !== 'string' || !Array.isArray(groups)) return terms;
  const grants = groups.map(fieldsOf).map(({ group, roles, departments }) => {
    const granted = [
      ...stringsOf(roles).map((role) => word('role', role)),
      ...stringsOf(departments).map((id) => department(id)),
    ];
    return `${word('signIn', 'group')} ${quote(group)} → ${granted.join(' · ')}`;
  });
  const settings = Object.entries(fields).map(([name, value]) => `${word('signIn', name)} ${quote(value)}`);
  return [provider, ...grants, ...settings].join('\n');
}
