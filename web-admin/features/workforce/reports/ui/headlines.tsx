/** What a report begins with: a few figures against their targets and the previous period, and the outcomes of the calls. */
import { Card } from 'antd';
import type { ReactNode } from 'react';
import type { CallOutcome } from '#appliance/business/workforce/reports/model/call-outcomes.ts';
import { HEADLINES, METRICS, type Metric } from '#appliance/business/workforce/reports/model/metrics.ts';
import { dayOf } from '#cluster/base/calendar.ts';
import { sum } from '#cluster/base/lists.ts';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { comparisonOf, outcomesOf } from '../model/sheets.ts';
import type { SectionProps } from './contact-list.tsx';
import { Explained, MetricValue } from './metric-tiles.tsx';
import { useWords } from './selection.tsx';

/** The other outcomes are lost calls. */
const COLOURS: Readonly<Partial<Record<CallOutcome, string>>> = {
  callsAnswered: 'var(--good)',
  callsSelfServed: 'var(--good)',
  callsCallback: 'var(--warn)',
  callsAfterHours: 'var(--warn)',
  callsEndedInIvr: 'var(--unknown)',
};

function Headline({ report, drill, metric }: SectionProps & { readonly metric: Metric }): ReactNode {
  const words = useWords();
  const { t } = words;
  const { value, previous, target } = comparisonOf(report, metric);
  const { unit } = METRICS[metric];
  return (
    <div data-metric={metric}>
      <dt>
        <Explained name={t(`kpi.${metric}`)} definition={words.definition(metric)} />
      </dt>
      <dd>
        <MetricValue metric={metric} figures={report.totals} drill={drill} />
      </dd>
      <dd className="hint">
        {t('reports.previous')} {words.value(previous, unit)}
      </dd>
      {target === undefined ? null : (
        <dd className="hint">
          {t('reports.target')} {words.value(target, unit)}{' '}
          {value === undefined ? null : (
            <b className={value < target ? 'report-missed' : 'report-met'}>
              {t(value < target ? 'reports.targetMissed' : 'reports.targetMet')}
            </b>
          )}
        </dd>
      )}
    </div>
  );
}

export function Headlines(props: SectionProps): ReactNode {
  return (
    <dl className="report-headlines">
      {HEADLINES.map((metric) => (
        <Headline key={metric} {...props} metric={metric} />
      ))}
    </dl>
  );
}

export function CallOutcomes({ report, drill }: SectionProps): ReactNode {
  const words = useWords();
  const { t } = words;
  const { zone } = useSite().settings;
  const total = sum(report.trunks.map(({ incoming }) => incoming));
  const days = [...new Set([report.previous.first, report.previous.last])].join(' – ');
  return (
    <Card
      size="small"
      title={<Explained name={t('reports.outcomes')} definition={t('reports.outcomesHelp')} />}
      extra={<span className="hint">{t('reports.ofTrunks', { calls: report.totals.incoming, total })}</span>}
    >
      <table className="report-outcomes">
        <thead>
          <tr>
            <th scope="col">{t('reportColumn.outcome')}</th>
            <th scope="col">{t('kpi.incoming')}</th>
            <th scope="col">{t('reports.share')}</th>
            <th scope="col">{t('reports.previous')}</th>
            <td>
              {t('reports.previousDays', { days })}{' '}
              {report.filter.last < dayOf(nodeNowMs(), zone) ? null : t('reports.notOver')}
            </td>
          </tr>
        </thead>
        <tbody>
          {outcomesOf(report, words).map(({ id, name, definition, calls, percent, previous }) => (
            <tr key={id}>
              <th scope="row">
                <Explained name={name} definition={definition} />
              </th>
              <td>
                {calls === 0 ? (
                  0
                ) : (
                  <button
                    type="button"
                    className="report-value"
                    onClick={() => drill({ title: name, conditions: { count: id } })}
                  >
                    {words.value(calls, 'count')}
                  </button>
                )}
              </td>
              <td>{words.value(percent, 'percent')}</td>
              <td>{words.value(previous, 'count')}</td>
              <td>
                <i style={{ width: `${String(percent ?? 0)}%`, background: COLOURS[id] ?? 'var(--bad)' }} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Card>
  );
}
