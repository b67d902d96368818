/** What somebody should know before calls go by other rules: whether anybody has tried them on past calls. Pure. */
import type { Speech } from '../../calls/model/describe-call.js';

export interface Trial {
  readonly version: number;
  readonly state: string;
  readonly calls: number;
  readonly emergenciesLost: number;
  readonly triggers: { readonly emergenciesLost: number } | undefined;
}

/** @param trial the last one, which may be of another version */
export function tellTrial(trial: Trial | undefined, version: number, { t }: Pick<Speech, 't'>): string {
  if (trial?.version !== version) return t('routing.untried');
  if (trial.state !== 'done') return t(trial.state === 'running' ? 'routing.trying' : 'routing.untried');
  const lost = trial.emergenciesLost + (trial.triggers?.emergenciesLost ?? 0);
  return t(lost === 0 ? 'routing.tried' : 'routing.triedAndLost', { calls: trial.calls, lost });
}
