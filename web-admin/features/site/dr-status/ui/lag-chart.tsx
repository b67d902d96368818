/** Line chart of the replication lag. A period that could not be measured is a gap. */
import { LineChart } from 'echarts/charts';
import { GridComponent, LegendComponent, TooltipComponent } from 'echarts/components';
import { init, use, type ECharts } from 'echarts/core';
import { CanvasRenderer } from 'echarts/renderers';
import { useEffect, useRef, type ReactNode } from 'react';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { DrStatus } from '../api.ts';

use([LineChart, GridComponent, LegendComponent, TooltipComponent, CanvasRenderer]);

export function LagChart({ trend }: Pick<DrStatus, 'trend'>): ReactNode {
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
    const seriesOf = (name: string, lagsMs: readonly (number | null)[]) => ({
      name,
      type: 'line',
      showSymbol: false,
      data: lagsMs.map((ms) => (ms === null ? null : Math.round(ms / 100) / 10)),
    });
    chart.current?.setOption({
      animation: false,
      color: ['#2fb3a3', '#e0a030'],
      grid: { left: 48, right: 32, top: 36, bottom: 24 },
      legend: { top: 0, textStyle: { color } },
      tooltip: { trigger: 'axis', renderMode: 'richText' },
      xAxis: {
        type: 'category',
        boundaryGap: false,
        data: trend.map(({ wallMs }) => timeText(wallMs, settings.zone)),
        axisLabel: { color },
        axisLine: line,
      },
      yAxis: { type: 'value', minInterval: 1, axisLabel: { color }, splitLine: line },
      series: [
        seriesOf(
          t('drStatus.store'),
          trend.map(({ storeMs }) => storeMs),
        ),
        seriesOf(
          t('drStatus.recordings'),
          trend.map(({ recordingsMs }) => recordingsMs),
        ),
      ],
    });
  }, [trend, isDark, settings.zone, t]);

  return <div ref={container} className="chart" role="img" aria-label={t('drStatus.trend')} />;
}
