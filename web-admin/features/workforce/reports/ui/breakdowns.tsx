/** A report's tables: by department, agent, channel and time, and the use of the trunks. */
import { Card, Progress, Segmented } from 'antd';
import { useState, type ReactNode } from 'react';
import type { Drill, Report } from '#appliance/business/workforce/reports/schemas.ts';
import { HOUR_MS } from '#cluster/base/durations.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { BREAKDOWNS, METRICS, type Breakdown } from '#appliance/business/workforce/reports/model/metrics.ts';
import { CHANNELS } from '#appliance/business/workforce/reports/model/segment.ts';
import { trendConditions } from './charts.tsx';
import type { SectionProps } from './contact-list.tsx';
import { Explained, MetricValue } from './metric-tiles.tsx';
import { useWords } from './selection.tsx';

type Row = Report['departments'][number];
type Trunk = Report['trunks'][number];

function conditionsOf(report: Report, breakdown: Breakdown, id: string): Partial<Drill> {
  if (breakdown === 'trend') return trendConditions(report, id);
  if (breakdown === 'departments') return { department: id };
  if (breakdown === 'agents') return { agent: id };
  const channel = CHANNELS.find((one) => one === id);
  return channel === undefined ? {} : { channel };
}

export function Breakdowns({ report, drill }: SectionProps): ReactNode {
  const [breakdown, setBreakdown] = useState<Breakdown>('departments');
  const words = useWords();
  const { t } = words;
  const metricColumns = BREAKDOWNS[breakdown].map((metric): Column<Row> => ({
    ...column<Row>(t(`kpi.${metric}`), ({ id, figures }) => (
      <MetricValue
        metric={metric}
        figures={figures}
        row={{ name: words.row(breakdown, id), conditions: conditionsOf(report, breakdown, id) }}
        drill={drill}
      />
    )),
    align: 'right',
    showSorterTooltip: { title: words.definition(metric) },
    sorter: (one, other) =>
      (METRICS[metric].of(one.figures) ?? -1) - (METRICS[metric].of(other.figures) ?? -1),
  }));
  return (
    <Card size="small">
      <Segmented
        className="gap-below"
        value={breakdown}
        options={(Object.keys(BREAKDOWNS) as Breakdown[]).map((value) => ({
          value,
          label: t(`reportBy.${value}`),
        }))}
        onChange={setBreakdown}
      />
      <DataTable<Row>
        key={breakdown}
        rowKey="id"
        rows={report[breakdown].filter(({ id }) => id !== '')}
        columns={[
          column(t(`reportColumn.${breakdown}`), ({ id }) => words.row(breakdown, id)),
          ...metricColumns,
        ]}
        pageSize={31}
      />
    </Card>
  );
}

export function Trunks({ report, drill }: SectionProps): ReactNode {
  const words = useWords();
  const { t } = words;
  const columns: Column<Trunk>[] = [
    column(t('reports.trunk'), ({ id }) => words.trunk(id)),
    column(t('kpi.incoming'), ({ incoming }) => words.value(incoming, 'count')),
    column(t('reports.trunkCalls'), ({ id, calls }) => (
      <button
        type="button"
        className="report-value"
        onClick={() =>
          drill({ title: `${t('reports.trunk')} · ${words.trunk(id)}`, conditions: { trunk: id } })
        }
      >
        {words.value(calls, 'count')}
      </button>
    )),
    column(t('reports.trunkHours'), ({ busyMs }) => words.value(busyMs / HOUR_MS, 'hours')),
    column(t('reports.trunkPeak'), 'peak'),
    column(t('reports.trunkChannels'), ({ channels }) => words.value(channels ?? undefined, 'count')),
    column(t('reports.trunkUse'), ({ peak, channels }) =>
      channels === null ? null : (
        <Progress
          size="small"
          status="normal"
          aria-label={t('reports.trunkUse')}
          percent={Math.round((100 * peak) / channels)}
        />
      ),
    ),
  ];
  return (
    <Card
      size="small"
      title={<Explained name={t('reportChart.trunks')} definition={t('reportChartHelp.trunks')} />}
    >
      <DataTable rowKey="id" rows={report.trunks} columns={columns} />
    </Card>
  );
}
