/** Translates the node service's daemon status details. Unknown details are shown unchanged. */
import type { Texts } from '../../../ui/i18n.tsx';
import type { TextKey } from '../../../ui/messages.ts';

const DETAILS: readonly (readonly [said: RegExp, key: TextKey])[] = [
  [/^partner follows$/, 'daemonDetail.partnerFollows'],
  [/^nobody follows$/, 'daemonDetail.nobodyFollows'],
  [/^in sync with (?<of>\S+)$/, 'daemonDetail.inSync'],
  [/^cannot reach (?<of>[^\s,]+), keeps/, 'daemonDetail.cannotReach'],
  [/^answers$/, 'daemonDetail.answers'],
  [/^runs$/, 'daemonDetail.runs'],
  [/^its process is gone$|ECONNREFUSED/, 'daemonDetail.gone'],
  [/^gives no answer$|^no answer /, 'daemonDetail.noAnswer'],
  [/^leader, term \d+$/, 'daemonDetail.leader'],
  [/^follows (?<of>\w+), term \d+$/, 'daemonDetail.follows'],
  [/^no leader, term/, 'daemonDetail.noLeader'],
  [/, not in step with it$/, 'daemonDetail.behind'],
];

export function daemonDetail(t: Texts, detail: string): string {
  for (const [pattern, key] of DETAILS) {
    const found = pattern.exec(detail);
    if (found !== null)
      return t(key, { of: (found.groups?.['of'] ?? '').replace(/^[a-z]$/, (id) => id.toUpperCase()) });
  }
  return detail;
}
