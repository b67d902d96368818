/** Draws an ECharts option in the panel's theme. The library is large, so pages use echart.tsx. */
import { BarChart, LineChart } from 'echarts/charts';
import { GridComponent, LegendComponent, TooltipComponent } from 'echarts/components';
import { init, use, type ECharts, type EChartsCoreOption } from 'echarts/core';
import { CanvasRenderer } from 'echarts/renderers';
import { useEffect, useRef, type ReactNode } from 'react';
import { useSite } from './site-context.ts';

use([BarChart, LineChart, GridComponent, LegendComponent, TooltipComponent, CanvasRenderer]);

function themeOf(isDark: boolean): object {
  const color = isDark ? '#c9d3de' : '#33404d';
  const line = { lineStyle: { color: isDark ? '#243142' : '#e3e8ee' } };
  const axis = { axisLabel: { color }, axisLine: line, splitLine: line };
  return { legend: { textStyle: { color } }, categoryAxis: axis, valueAxis: axis, timeAxis: axis };
}

export interface EChartProps {
  readonly option: EChartsCoreOption;
  /** The text alternative for screen readers. */
  readonly label: string;
  /** The page's scale factor. The canvas resolution must match it or the chart is blurred. */
  readonly zoom?: number;
  /** In pixels. By default, the style sheet sets it. */
  readonly height?: number;
  /** Called with the category of a bar or point that the user has clicked. */
  readonly onPick?: (category: string) => void;
}

export default function EChartCanvas({ option, label, zoom = 1, height, onPick }: EChartProps): ReactNode {
  const { isDark } = useSite();
  const container = useRef<HTMLDivElement>(null);
  const chart = useRef<ECharts>(undefined);
  useEffect(() => {
    if (container.current === null) return undefined;
    const made = init(container.current, themeOf(isDark), {
      devicePixelRatio: window.devicePixelRatio * zoom,
    });
    chart.current = made;
    const resize = new ResizeObserver(() => {
      made.resize();
    });
    resize.observe(container.current);
    return () => {
      resize.disconnect();
      made.dispose();
    };
  }, [isDark, zoom]);
  useEffect(() => {
    chart.current?.setOption({ animation: false, ...option }, { replaceMerge: 'series' });
  }, [option, isDark, zoom]);
  useEffect(() => {
    chart.current?.off('click');
    if (onPick !== undefined) chart.current?.on('click', ({ name }) => onPick(name));
  }, [onPick, isDark, zoom]);
  return <div ref={container} className="chart" style={{ height }} role="img" aria-label={label} />;
}
