/** Bar chart of the recordings that one node added on each of the last 30 days. */
import { BarChart } from 'echarts/charts';
import { GridComponent, TooltipComponent } from 'echarts/components';
import { init, use, type ECharts } from 'echarts/core';
import { CanvasRenderer } from 'echarts/renderers';
import { useEffect, useRef, type ReactNode } from 'react';
import type { NodeStorage } from '../api.ts';
import { bytesText } from '../model/bytes-text.ts';
import { useTexts } from '../../../ui/i18n.tsx';
import { useSite } from '../../../ui/site-context.ts';

use([BarChart, GridComponent, TooltipComponent, CanvasRenderer]);

export function DailyChart({ daily }: Pick<NonNullable<NodeStorage['disk']>, 'daily'>): ReactNode {
  const t = useTexts();
  const { isDark } = useSite();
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
    chart.current?.setOption({
      animation: false,
      grid: { left: 60, right: 12, top: 12, bottom: 24 },
      tooltip: { trigger: 'axis', renderMode: 'richText', valueFormatter: bytesText },
      xAxis: {
        type: 'category',
        data: daily.map(({ day }) => day.slice(5)),
        axisLabel: { color },
        axisLine: line,
      },
      yAxis: { type: 'value', axisLabel: { color, formatter: bytesText }, splitLine: line },
      series: [{ type: 'bar', barMaxWidth: 24, color: '#2fb3a3', data: daily.map(({ bytes }) => bytes) }],
    });
  }, [daily, isDark]);

  return <div ref={container} className="chart" role="img" aria-label={t('storage.daily')} />;
}
