/** Translates the node service's daemon status details. Unknown details are shown unchanged. */
import type { Texts } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';

const DETAILS: readonly (readonly [pattern: RegExp, key: TextKey])[] = [
  [/^replica connected$/, 'daemonDetail.partnerFollows'],
  [/^no replica connected$/, 'daemonDetail.noReplica'],
  [/^in sync with (?<of>\S+)$/, 'daemonDetail.inSync'],
  [/^cannot reach (?<of>[^\s,]+), serving/, 'daemonDetail.cannotReach'],
  [/^responding$/, 'daemonDetail.answers'],
  [/^running$/, 'daemonDetail.runs'],
  [/^process not running$|ECONNREFUSED/, 'daemonDetail.gone'],
  [/^not responding$|^no answer /, 'common.notResponding'],
  [/^leader, term \d+$/, 'daemonDetail.leader'],
  [/^follows (?<of>\w+), term \d+$/, 'daemonDetail.follows'],
  [/^no leader, term/, 'daemonDetail.noLeader'],
  [/, not in sync$/, 'daemonDetail.behind'],
];

export function daemonDetail(t: Texts, detail: string): string {
  for (const [pattern, key] of DETAILS) {
    const found = pattern.exec(detail);
    if (found !== null)
      return t(key, { of: (found.groups?.['of'] ?? '').replace(/^[a-z]$/, (id) => id.toUpperCase()) });
  }
  return detail;
}
