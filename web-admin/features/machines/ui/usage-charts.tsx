/** Charts of a node's usage. */
import { useQuery } from '@tanstack/react-query';
import { Card, Col, Row, Segmented } from 'antd';
import { LineChart } from 'echarts/charts';
import { GridComponent, LegendComponent, TooltipComponent } from 'echarts/components';
import { init, use, type ECharts } from 'echarts/core';
import { CanvasRenderer } from 'echarts/renderers';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import type { HistoryRange, UsageSample } from '../../../../cluster/contracts/host.ts';
import { callApi } from '../../../ui/api.ts';
import { timeText } from '../../../ui/clock.ts';
import { useTexts } from '../../../ui/i18n.tsx';
import { QueryResult } from '../../../ui/notice.tsx';
import { useSite } from '../../../ui/site-context.ts';

use([LineChart, GridComponent, LegendComponent, TooltipComponent, CanvasRenderer]);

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
  const t = useTexts();
  const { isDark, settings } = useSite();
  const container = useRef<HTMLDivElement>(null);
  const chart = useRef<ECharts | undefined>(undefined);

  useEffect(() => {
    if (container.current === null) return undefined;
    const made = init(container.current);
    chart.current = made;
    const resize = new ResizeObserver(() => {
      made.resize();
    });
    resize.observe(container.current);
    return () => {
      resize.disconnect();
      made.dispose();
    };
  }, []);

  useEffect(() => {
    const color = isDark ? '#c9d3de' : '#33404d';
    const line = { lineStyle: { color: isDark ? '#243142' : '#e3e8ee' } };
    const labelOf = ({ wallMs }: UsageSample): string =>
      range === 'hour' ? timeText(wallMs, settings.zone) : timeText(wallMs, settings.zone, true).slice(5, 16);
    const isPercent = name === 'load' || name === 'disks';
    chart.current?.setOption({
      animation: false,
      color: ['#2fb3a3', '#e0a030', '#7a8ff0'],
      grid: { left: 56, right: 40, top: 36, bottom: 24 },
      legend: { top: 0, textStyle: { color } },
      tooltip: { trigger: 'axis', renderMode: 'richText' },
      xAxis: {
        type: 'category',
        boundaryGap: false,
        data: samples.map(labelOf),
        axisLabel: { color },
        axisLine: line,
      },
      yAxis: {
        type: 'value',
        min: 0,
        max: isPercent ? 100 : null,
        minInterval: 1,
        axisLabel: { color },
        splitLine: line,
      },
      series: CHARTS[name].map((field) => ({
        name: t(`usage.${field}`),
        type: 'line',
        showSymbol: samples.length === 1,
        data: samples.map((sample) => sample[field]),
      })),
    });
  }, [name, samples, range, isDark, settings.zone, t]);

  return <div ref={container} className="chart" role="img" aria-label={t(`usage.chart.${name}`)} />;
}

export function UsageCharts({ node }: { readonly node: string }): ReactNode {
  const t = useTexts();
  const [range, setRange] = useState<HistoryRange>('hour');
  const query = useQuery({
    queryKey: ['node-usage', node, range],
    queryFn: () => callApi('GET /api/nodes/:node/usage', { params: { node }, query: { range } }),
    refetchInterval: 10_000,
  });
  const options = (['hour', 'day', 'month'] as const).map((value) => ({
    value,
    label: t(`usage.range.${value}`),
  }));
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
      <QueryResult query={query} isEmpty={(samples) => samples.length === 0} emptyText={t('usage.none')}>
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
