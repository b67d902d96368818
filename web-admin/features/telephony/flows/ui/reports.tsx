/** Two lists that point to steps: the flow's problems, and where callers leave it. */
import { CheckCircleFilled } from '@ant-design/icons';
import type { UseQueryResult } from '@tanstack/react-query';
import { Segmented } from 'antd';
import type { ReactNode } from 'react';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import type { FlowCounts } from '../schemas.ts';
import { findStep } from '../model/edit-flow.ts';
import { useEditor } from './editor-context.ts';
import { stepName } from '../../routing/ui/flow-name.tsx';

const WAYS = ['hungUp', 'agent', 'emergency', 'routed'] as const;

export function ProblemList({ open }: { readonly open: (stepId: string | undefined) => void }): ReactNode {
  const t = useTexts();
  const { flow, problems } = useEditor();
  if (problems.length === 0)
    return (
      <p className="flow-valid">
        <CheckCircleFilled aria-hidden="true" /> {t('flows.noProblems')}
      </p>
    );
  return (
    <ul className="plain flow-list">
      {problems.map(({ stepId, text }, at) => {
        const step = findStep(flow, stepId);
        return (
          <li key={at}>
            <button
              type="button"
              className="flow-problem"
              onClick={() => {
                open(stepId);
              }}
            >
              {step === undefined ? null : <b>{stepName(t, step)}</b>}
              {text}
            </button>
          </li>
        );
      })}
    </ul>
  );
}

function Exits({ counts }: { readonly counts: FlowCounts }): ReactNode {
  const t = useTexts();
  const { flow, reveal } = useEditor();
  const rows = counts.steps
    .map((count) => ({ count, left: WAYS.reduce((sum, way) => sum + count[way], 0) }))
    .filter(({ left }) => left > 0)
    .toSorted((a, b) => b.left - a.left);
  return (
    <>
      <p>{t('flowCount.total', { calls: counts.calls })}</p>
      <ul className="plain flow-list">
        {rows.map(({ count, left }) => (
          <li key={count.stepId}>
            <button
              type="button"
              onClick={() => {
                reveal(count.stepId);
              }}
            >
              <span className="count-head">
                <b>{stepName(t, findStep(flow, count.stepId) ?? { id: count.stepId })}</b>
                {t('flowCount.left', { left, calls: count.calls })}
              </span>
              <span className="count-bar" aria-hidden="true">
                {WAYS.map((way) => (
                  <i
                    key={way}
                    className={`step-count-${way}`}
                    style={{ width: `${String((100 * count[way]) / (rows[0]?.left ?? 1))}%` }}
                  />
                ))}
              </span>
              <span className="count-ways">
                {WAYS.filter((way) => count[way] > 0).map((way) => (
                  <span key={way} className={`step-count-${way}`}>
                    {t(`flowCount.${way}`)} {count[way]}
                  </span>
                ))}
              </span>
            </button>
          </li>
        ))}
      </ul>
      <p className="hint">{t('flowCount.help')}</p>
    </>
  );
}

export function CountList(props: {
  readonly query: UseQueryResult<FlowCounts>;
  readonly days: number;
  readonly setDays: (days: number) => void;
}): ReactNode {
  const t = useTexts();
  return (
    <>
      <Segmented
        block
        className="gap-below"
        aria-label={t('flowCount.period')}
        value={props.days}
        options={[1, 7, 30].map((days) => ({
          value: days,
          label: days === 1 ? t('flowCount.day') : t('flowCount.days', { days }),
        }))}
        onChange={props.setDays}
      />
      <QueryResult query={props.query} isEmpty={({ calls }) => calls === 0} emptyText={t('flowCount.none')}>
        {(counts) => <Exits counts={counts} />}
      </QueryResult>
    </>
  );
}
