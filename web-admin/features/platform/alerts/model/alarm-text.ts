/** Words an alarm, for the pages and for alert messages alike. Pure. */
import { trunkName, type NamedTrunks } from '#cluster/base/trunk-name.js';
import type { Alarm } from '#web-admin/site-state/site-snapshot.js';

const NODE_PARAMS = new Set(['node', 'homeNodeId', 'holder', 'from', 'to']);
/** The parameters that list codes, with the prefix of their texts. */
const LIST_PARAMS = new Map([
  ['approverRoles', 'role'],
  ['siteSettings', 'siteSetting'],
]);

/**
 * Returns the alarm's title and the operator's next action.
 * @param texts The messages of one language.
 */
export function describeAlarm(
  { code, params }: Pick<Alarm, 'code' | 'params'>,
  texts: Readonly<Record<string, string>>,
  departmentName: (id: string) => string,
  directory: NamedTrunks = { trunks: [] },
): { readonly title: string; readonly next: string } {
  const valueOf = (name: string): string => {
    // An alert leaves the site, and so lacks its alarm's detail.
    if (name === 'detail') return params[name] ?? '…';
    const value = params[name] ?? (name === 'code' ? code : '');
    if (NODE_PARAMS.has(name)) return value.toUpperCase();
    if (name === 'department') return departmentName(value);
    if (name === 'trunk' || name === 'trunks') return trunkName(directory, value);
    if (name === 'drill' || name === 'approvalCategory') return texts[`${name}.${value}`] ?? value;
    // A node of an older release reports no cause.
    if (name === 'stallCause') return texts[`stallCause.${value}`] ?? texts['stallCause.unknown'] ?? '';
    if (name === 'stallRemedy')
      return texts[`stallRemedy.${params['stallCause'] ?? ''}`] ?? texts['stallRemedy.stolenCpu'] ?? '';
    const family = LIST_PARAMS.get(name);
    if (family !== undefined)
      return value
        .split(',')
        .map((one) => texts[`${family}.${one}`] ?? one)
        .join(' / ');
    return name === 'of' ? (texts[`certificateOf.${value}`] ?? value) : value;
  };
  const key = Object.hasOwn(texts, `alarm.${code}`) ? `alarm.${code}` : 'alarm.unknown';
  const fill = (text = ''): string => text.replaceAll(/\{(\w+)\}/g, (_, name: string) => valueOf(name));
  return { title: fill(texts[key]), next: fill(texts[`${key}.next`]) };
}
