/** Charts of a node's usage. */
import { Card, Col, Row, Segmented } from 'antd';
import { useState, type ReactNode } from 'react';
import type { HistoryRange, UsageSample } from '#cluster/contracts/host.ts';
import { Chart } from '#web-admin/ui/chart.tsx';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { axisTimeText } from '#cluster/base/formats.ts';

const CHARTS = {
  load: ['cpuPercent', 'memoryPercent'],
  disks: ['dataDiskPercent', 'systemDiskPercent', 'liveStatePercent'],
  network: ['receivedKbps', 'sentKbps'],
  calls: ['calls'],
} as const;

interface ChartProps {
  readonly name: keyof typeof CHARTS;
  readonly samples: readonly UsageSample[];
  readonly range: HistoryRange;
}

function UsageChart({ name, samples, range }: ChartProps): ReactNode {
  const { t } = useTranslator();
  const { settings } = useSite();
  const labelOf = ({ wallMs }: UsageSample): string =>
    range === 'hour' ? timeText(wallMs, settings.zone) : axisTimeText(wallMs, settings.zone, true);
  return (
    <Chart
      type="line"
      label={t(`usage.chart.${name}`)}
      categories={samples.map(labelOf)}
      max={name === 'load' || name === 'disks' ? 100 : undefined}
      series={CHARTS[name].map((field) => ({
        name: t(`usage.${field}`),
        data: samples.map((sample) => sample[field]),
      }))}
    />
  );
}

export function UsageCharts({ node }: { readonly node: string }): ReactNode {
  const t = useTexts();
  const [range, setRange] = useState<HistoryRange>('hour');
  const query = useApi('GET /api/nodes/:node/usage', {
    params: { node },
    query: { range },
    refetchInterval: 10_000,
  });
  const options = codeOptions(t, 'usage.range', ['hour', 'day', 'month']);
  return (
    <Card
      size="small"
      title={t('usage.title')}
      extra={
        <Segmented
          size="small"
          aria-label={t('usage.title')}
          options={options}
          value={range}
          onChange={setRange}
        />
      }
    >
      <QueryResult query={query} emptyText={t('usage.none')}>
        {(samples) => (
          <Row gutter={[14, 14]}>
            {(['load', 'disks', 'network', 'calls'] as const).map((name) => (
              <Col key={name} xs={24} lg={12}>
                <b>{t(`usage.chart.${name}`)}</b>
                <UsageChart name={name} samples={samples} range={range} />
              </Col>
            ))}
          </Row>
        )}
      </QueryResult>
    </Card>
  );
}
