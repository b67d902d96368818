/** Summarises the dry run of a routing version, shown before the version is activated. Pure. */
import type { Translator } from '#web-admin/ui/messages.js';
import type { DryRunView } from '../schemas.js';

export interface DryRunSummary {
  readonly version: number;
  readonly state: string;
  readonly report: Pick<DryRunView['report'], 'calls' | 'emergenciesLost'>;
  readonly triggers: Pick<DryRunView['triggers'], 'emergenciesLost'>;
}

/**
 * Returns the summary for `version`.
 * @param dryRun The latest dry run, which may be of another version.
 */
export function describeDryRun(
  dryRun: DryRunSummary | undefined,
  version: number,
  { t }: Pick<Translator, 't'>,
): string {
  if (dryRun?.version !== version) return t('routing.untried');
  if (dryRun.state !== 'done') return t(dryRun.state === 'running' ? 'routing.trying' : 'routing.untried');
  const { report, triggers } = dryRun;
  const lost = report.emergenciesLost.length + triggers.emergenciesLost.length;
  return t(lost === 0 ? 'routing.tried' : 'routing.triedAndLost', { calls: report.calls, lost });
}
