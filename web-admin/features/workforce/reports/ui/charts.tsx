/** The charts of a report. A click on a bar or a cell lists its contacts. */
import { Card, Empty, Select } from 'antd';
import { useMemo, useState, type ReactNode } from 'react';
import type { Drill, Report } from '#appliance/business/workforce/reports/schemas.ts';
import { EChart } from '#web-admin/ui/echart.tsx';
import {
  hourText,
  METRIC_NAMES,
  METRICS,
  type Figures,
  type Metric,
} from '#appliance/business/workforce/reports/model/metrics.ts';
import { DISTRIBUTIONS, sharesOf, type Distribution } from '../model/sheets.ts';
import { WEEKDAYS } from '../model/words.ts';
import type { SectionProps } from './contact-list.tsx';
import { Explained } from './metric-tiles.tsx';
import { useWords } from './selection.tsx';

/** Limits a drill-down to one row of the trend. */
export function trendConditions({ filter }: Report, id: string): Partial<Drill> {
  return filter.first === filter.last ? { hour: Number.parseInt(id, 10) } : { first: id, last: id };
}

export function Trend({ report, drill }: SectionProps): ReactNode {
  const words = useWords();
  const { t } = words;
  const [metric, setMetric] = useState<Metric>('serviceLevel');
  const { trend } = report;
  const option = useMemo(() => {
    const { unit, of } = METRICS[metric];
    const bar = (name: string, color: string, countOf: (figures: Figures) => number) => ({
      type: 'bar',
      stack: 'contacts',
      barMaxWidth: 28,
      name,
      color,
      data: trend.map(({ figures }) => countOf(figures)),
    });
    const format = (value: number | null): string => words.value(value ?? undefined, unit);
    return {
      grid: { left: 48, right: 64, top: 34, bottom: 24 },
      legend: { top: 0, left: 0 },
      tooltip: { trigger: 'axis', renderMode: 'richText' },
      xAxis: { type: 'category', data: trend.map(({ id }) => id) },
      yAxis: [
        { type: 'value', minInterval: 1, splitNumber: 3 },
        {
          type: 'value',
          min: 0,
          max: unit === 'percent' || unit === 'level' ? 100 : null,
          splitNumber: unit === 'percent' || unit === 'level' ? 2 : 3,
          splitLine: { show: false },
          axisLabel: { formatter: format },
        },
      ],
      series: [
        bar(words.t('kpi.answered'), '#2fb3a3', ({ answered }) => answered),
        bar(words.t('kpi.abandoned'), '#e5484d', ({ abandoned }) => abandoned),
        bar(
          words.t('metric.other'),
          '#8b98a5',
          ({ offered, answered, abandoned }) => offered - answered - abandoned,
        ),
        {
          type: 'line',
          name: words.t(`kpi.${metric}`),
          color: '#e0a33a',
          yAxisIndex: 1,
          data: trend.map(({ figures }) => of(figures) ?? null),
          tooltip: { valueFormatter: format },
        },
      ],
    };
  }, [trend, metric, words]);
  const choice = (
    <Select<Metric>
      size="small"
      className="report-select"
      aria-label={t('reports.metric')}
      popupMatchSelectWidth={false}
      value={metric}
      onChange={setMetric}
      options={METRIC_NAMES.filter((name) => METRICS[name].unit !== 'count').map((name) => ({
        value: name,
        label: t(`kpi.${name}`),
      }))}
    />
  );
  const open = (id: string): void =>
    drill({
      title: `${t('kpi.offered')} · ${id}`,
      conditions: { count: 'offered', ...trendConditions(report, id) },
    });
  return (
    <Card size="small" title={t('reportChart.trend')} extra={choice}>
      <EChart option={option} label={t('reportChart.trend')} onPick={open} />
    </Card>
  );
}

export function HeatMap({ report: { heatMap }, drill }: SectionProps): ReactNode {
  const { t } = useWords();
  const most = Math.max(1, ...heatMap.flat());
  const cell = (day: string, weekday: number, hour: number, count: number): ReactNode => {
    const title = `${t('kpi.offered')} · ${day} ${hourText(hour)}`;
    return (
      <td key={hour} style={{ background: `rgb(47 179 163 / ${String(0.04 + (0.56 * count) / most)})` }}>
        {count === 0 ? null : (
          <button
            type="button"
            className="report-value"
            onClick={() => drill({ title, conditions: { count: 'offered', weekday, hour } })}
          >
            {count}
          </button>
        )}
      </td>
    );
  };
  return (
    <Card
      size="small"
      title={<Explained name={t('reportChart.heatMap')} definition={t('reportChartHelp.heatMap')} />}
    >
      <table className="report-heat">
        <thead>
          <tr>
            <td />
            {heatMap[0]?.map((_, hour) => (
              <th key={hour} scope="col">
                {hour}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {WEEKDAYS.map((key, weekday) => (
            <tr key={key}>
              <th scope="row">{t(key)}</th>
              {heatMap[weekday]?.map((count, hour) => cell(t(key), weekday, hour, count))}
            </tr>
          ))}
        </tbody>
      </table>
    </Card>
  );
}

const CONDITIONS: Readonly<Record<Distribution, (id: string) => Partial<Drill>>> = {
  waits: (id) => ({ wait: Number(id) }),
  enquiries: (enquiry) => ({ enquiry }),
  dispositions: (disposition) => ({ disposition }),
};

function Bars({
  report,
  drill,
  distribution,
}: SectionProps & { readonly distribution: Distribution }): ReactNode {
  const words = useWords();
  const title = words.t(`reportChart.${distribution}`);
  const shares = sharesOf(report, distribution, words);
  const most = Math.max(1, ...shares.map(({ contacts }) => contacts));
  return (
    <Card
      size="small"
      title={<Explained name={title} definition={words.t(`reportChartHelp.${distribution}`)} />}
    >
      {shares.length === 0 ? (
        <Empty image={Empty.PRESENTED_IMAGE_SIMPLE} description={words.t('common.nothing')} />
      ) : null}
      {shares.map(({ id, name, contacts, percent }) => (
        <button
          key={id}
          type="button"
          className="report-bar"
          onClick={() => drill({ title: `${title} · ${name}`, conditions: CONDITIONS[distribution](id) })}
        >
          <span title={name}>{name}</span>
          <i style={{ width: `${String((100 * contacts) / most)}%` }} />
          <span>{words.value(contacts, 'count')}</span>
          <span>{words.value(percent, 'percent')}</span>
        </button>
      ))}
    </Card>
  );
}

export function Distributions(props: SectionProps): ReactNode {
  return (
    <div className="report-distributions">
      {DISTRIBUTIONS.map((distribution) => (
        <Bars key={distribution} {...props} distribution={distribution} />
      ))}
    </div>
  );
}
