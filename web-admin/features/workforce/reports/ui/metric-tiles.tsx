/** The totals of a report, each with its definition. */
import { QuestionCircleOutlined } from '@ant-design/icons';
import { Card, Tooltip } from 'antd';
import type { ReactNode } from 'react';
import {
  METRICS,
  OTHER_METRICS,
  type Figures,
  type Metric,
} from '#appliance/business/workforce/reports/model/metrics.ts';
import type { Drill } from '#appliance/business/workforce/reports/schemas.ts';
import type { SectionProps } from './contact-list.tsx';
import { useWords } from './selection.tsx';

export function Explained({
  name,
  definition,
}: {
  readonly name: string;
  readonly definition: string;
}): ReactNode {
  return (
    <span>
      {name}{' '}
      <Tooltip title={definition} trigger={['hover', 'focus']}>
        <button type="button" className="report-help" aria-label={`${name}: ${definition}`}>
          <QuestionCircleOutlined aria-hidden />
        </button>
      </Tooltip>
    </span>
  );
}

interface ValueProps extends Pick<SectionProps, 'drill'> {
  readonly metric: Metric;
  readonly figures: Figures;
  /** Identifies the row of a breakdown. */
  readonly row?: { readonly name: string; readonly conditions: Partial<Drill> };
}

/** Shows a metric as a button that lists its contacts. */
export function MetricValue({ metric, figures, row, drill }: ValueProps): ReactNode {
  const words = useWords();
  const { lists: count } = METRICS[metric];
  const text = words.metric(metric, figures);
  if (count === undefined || figures[count] === 0) return text;
  const title = [words.t(`kpi.${metric}`), ...(row === undefined ? [] : [row.name])].join(' · ');
  return (
    <button
      type="button"
      className="report-value"
      onClick={() => drill({ title, conditions: { count, ...row?.conditions } })}
    >
      {text}
    </button>
  );
}

export function OtherMetrics({ report, drill }: SectionProps): ReactNode {
  const words = useWords();
  return (
    <Card size="small" title={words.t('reports.otherMetrics')}>
      <dl className="report-metrics">
        {OTHER_METRICS.map((metric) => (
          <div key={metric} data-metric={metric}>
            <dt>
              <Explained name={words.t(`kpi.${metric}`)} definition={words.definition(metric)} />
            </dt>
            <dd>
              <MetricValue metric={metric} figures={report.totals} drill={drill} />
            </dd>
          </div>
        ))}
      </dl>
    </Card>
  );
}
