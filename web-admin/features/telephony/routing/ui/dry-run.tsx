/**
 * Dry runs, which show what a routing version would have changed. They run on the node, so the result survives a page
 * reload.
 */
import { Card, Progress } from 'antd';
import { useCallback, useEffect, useState, type ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { codeText } from '#web-admin/ui/i18n.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import type { DryRunView } from '../schemas.ts';

interface DryRun extends Omit<DryRunView, 'state'> {
  /** `lost`: the process that was running it is gone, along with its results. */
  readonly state: DryRunView['state'] | 'lost';
}

const POLL_INTERVAL_MS = 1000;

/**
 * Tracks the latest dry run.
 * @returns That dry run, and a function that shows a newly started one.
 */
export function useDryRun(): readonly [DryRun | undefined, (started: DryRunView) => void] {
  const [run, setRun] = useState<DryRun>();
  const show = useCallback((next: DryRunView | null) => {
    // A running dry run has disappeared: another node is serving the page, or call control has restarted.
    setRun((before) => next ?? (before?.state === 'running' ? { ...before, state: 'lost' } : before));
  }, []);
  const isRunning = run?.state === 'running';
  useEffect(() => {
    // Ignore failures: the next poll retries, and the page reports a lost connection itself.
    const poll = (): void => {
      callApi('GET /api/routing/dry-run').then(
        ({ dryRun }) => {
          show(dryRun);
        },
        () => undefined,
      );
    };
    poll();
    if (!isRunning) return undefined;
    const timer = window.setInterval(poll, POLL_INTERVAL_MS);
    return () => {
      window.clearInterval(timer);
    };
  }, [isRunning, show]);
  return [run, show];
}

function TriggersReport({ report }: { readonly report: DryRun['triggers'] }): ReactNode {
  const { t, department } = useTranslator();
  const { triggers, same, moves, emergenciesLost } = report;
  /** Translates an outcome from call control: `emergency`, `callback`, `none` or `to reception`. */
  const outcomeText = (outcome: string): string =>
    outcome.startsWith('to ') ? department(outcome.slice(3)) : codeText(t, 'rule', outcome);
  return (
    <>
      <p>{t('routing.sameTriggers', { same, triggers })}</p>
      <ul>
        {moves.map(({ input, word, from, to, calls }) => (
          <li key={`${input} ${word} ${from} ${to}`}>
            {t('routing.triggerMove', {
              calls,
              cause: `${codeText(t, 'triggerKind', input)} ${word}`,
              from: outcomeText(from),
              to: from === to ? t('routing.otherRank') : outcomeText(to),
            })}
          </li>
        ))}
      </ul>
      {emergenciesLost.length === 0 ? null : (
        <p className="bad-text">{t('routing.triggersLost', { count: emergenciesLost.length })}</p>
      )}
      <p className="hint">{t('routing.triggersHelp')}</p>
    </>
  );
}

export function DryRunCard({ run }: { readonly run: DryRun }): ReactNode {
  const { t, department } = useTranslator();
  const { state, version, by, share, problem, report, triggers } = run;
  const { calls, same, moves, emergenciesLost } = report;
  /** Translates an outcome from call control: `reception`, `!emergency`, `closed reception` or `unknown`. */
  const outcomeText = (outcome: string): string => {
    if (outcome === 'unknown') return t('routing.toUnstaffed');
    const name = department(outcome.replace(/^(!|closed )/, ''));
    if (outcome.startsWith('!')) return `${name} (${t('rule.emergency')})`;
    return outcome.startsWith('closed ') ? t('routing.toClosed', { name }) : name;
  };
  return (
    <Card size="small" title={t('routing.report', { version, by })} className="gap-above">
      {state === 'running' ? (
        <Progress percent={Math.round(share * 100)} status="active" aria-label={t('routing.dryRun')} />
      ) : null}
      {state === 'lost' ? <p className="bad-text">{t('routing.dryRunLost')}</p> : null}
      {state === 'failed' ? (
        <p className="bad-text">{t('routing.dryRunFailed', { problem: problem ?? '' })}</p>
      ) : null}
      <p>{t('routing.same', { same, calls })}</p>
      <ul>
        {moves.map(({ from, to, calls: count }) => (
          <li key={`${from} ${to}`}>
            {t('routing.move', {
              calls: count,
              from: outcomeText(from),
              to: from === to ? t('routing.otherRank') : outcomeText(to),
            })}
          </li>
        ))}
      </ul>
      {emergenciesLost.length === 0 ? null : (
        <p className="bad-text">{t('routing.emergenciesLost', { count: emergenciesLost.length })}</p>
      )}
      <TriggersReport report={triggers} />
    </Card>
  );
}
