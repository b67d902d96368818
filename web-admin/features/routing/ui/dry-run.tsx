/** What a version would have changed: begun here, done by the node, and still there when the page is opened anew. */
import { Card, Progress } from 'antd';
import { useCallback, useEffect, useState, type ReactNode } from 'react';
import { ask } from '../../../ui/api.ts';
import { useSpoken, wordOf } from '../../../ui/i18n.tsx';
import { departmentName, useSite } from '../../../ui/site-context.ts';
import { readDryRun, type DryRun } from './read-routing.ts';

const LOOK_MS = 1000;

/** @returns the last one of the node that serves this page, and how to show one that was just begun */
export function useDryRun(): readonly [DryRun | undefined, (answer: unknown) => void] {
  const [run, setRun] = useState<DryRun>();
  const show = useCallback((answer: unknown) => {
    const next = readDryRun(answer);
    // Another node serves the page now, or call control was restarted.
    setRun((before) => next ?? (before?.state === 'running' ? { ...before, state: 'lost' } : before));
  }, []);
  const isRunning = run?.state === 'running';
  useEffect(() => {
    // Who does not answer now is asked again; the page says so by itself.
    const look = (): void => {
      ask('GET /api/routing/dry-run').then(
        ({ dryRun }) => {
          show(dryRun);
        },
        () => undefined,
      );
    };
    look();
    if (!isRunning) return undefined;
    const timer = window.setInterval(look, LOOK_MS);
    return () => {
      window.clearInterval(timer);
    };
  }, [isRunning, show]);
  return [run, show];
}

function TriggersReport({ report }: { readonly report: NonNullable<DryRun['triggers']> }): ReactNode {
  const { t, language } = useSpoken();
  const { directory } = useSite();
  const { triggers, same, moves, emergenciesLost } = report;
  /** As call control writes it: `emergency`, `callback`, `none`, `to reception`. */
  const outcomeText = (outcome: string): string =>
    outcome.startsWith('to ')
      ? departmentName(directory, outcome.slice(3), language)
      : wordOf(t, 'rule', outcome);
  return (
    <>
      <p>{t('routing.sameTriggers', { same, triggers })}</p>
      <ul>
        {moves.map(({ input, word, from, to, calls }) => (
          <li key={`${input} ${word} ${from} ${to}`}>
            {t('routing.triggerMove', {
              calls,
              cause: `${wordOf(t, 'triggerKind', input)} ${word}`,
              from: outcomeText(from),
              to: from === to ? t('routing.otherRank') : outcomeText(to),
            })}
          </li>
        ))}
      </ul>
      {emergenciesLost === 0 ? null : (
        <p className="bad-text">{t('routing.triggersLost', { count: emergenciesLost })}</p>
      )}
      <p className="hint">{t('routing.triggersHelp')}</p>
    </>
  );
}

export function DryRunCard({ run }: { readonly run: DryRun }): ReactNode {
  const { t, language } = useSpoken();
  const { directory } = useSite();
  const { state, version, by, share, problem, calls, same, moves, emergenciesLost, triggers } = run;
  /** As call control writes it: `reception`, `!emergency`, `closed reception`, `unknown`. */
  const outcomeText = (outcome: string): string => {
    if (outcome === 'unknown') return t('routing.toNobody');
    const name = departmentName(directory, outcome.replace(/^(!|closed )/, ''), language);
    if (outcome.startsWith('!')) return `${name} (${t('rule.emergency')})`;
    return outcome.startsWith('closed ') ? t('routing.toClosed', { name }) : name;
  };
  return (
    <Card size="small" title={t('routing.report', { version, by })} className="gap-above">
      {state === 'running' ? (
        <Progress percent={Math.round(share * 100)} status="active" aria-label={t('routing.dryRun')} />
      ) : null}
      {state === 'lost' ? <p className="bad-text">{t('routing.dryRunLost')}</p> : null}
      {state === 'failed' ? <p className="bad-text">{t('routing.dryRunFailed', { problem })}</p> : null}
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
      {emergenciesLost === 0 ? null : (
        <p className="bad-text">{t('routing.emergenciesLost', { count: emergenciesLost })}</p>
      )}
      {triggers === undefined ? null : <TriggersReport report={triggers} />}
    </Card>
  );
}
