/** Chart of active and waiting calls since the page was opened, for at most 15 minutes. */
import { LineChart } from 'echarts/charts';
import { AriaComponent, GridComponent, LegendComponent, TooltipComponent } from 'echarts/components';
import { init, use, type ECharts } from 'echarts/core';
import { CanvasRenderer } from 'echarts/renderers';
import { useEffect, useRef, type ReactNode } from 'react';
import { addSample, SAMPLE_MS, type FlowSample } from '../../../site-state/model/flow-samples.ts';
import { timeText } from '../../../ui/clock.ts';
import { useTexts } from '../../../ui/i18n.tsx';
import { nodeNowMs, useLive } from '../../../ui/live.ts';
import { useSite } from '../../../ui/site-context.ts';

use([LineChart, GridComponent, TooltipComponent, LegendComponent, AriaComponent, CanvasRenderer]);

/** Minimum time span of the chart. On a newly opened page the line starts at the right edge. */
const SPAN_MS_MIN = 60_000;

/** Module-level, so that the history survives navigation to other pages. */
let samples: readonly FlowSample[] = [];

/** @param zoom The page's scale factor. The canvas resolution must match it or the chart is blurred. */
export default function FlowChart({ zoom }: { readonly zoom: number }): ReactNode {
  const t = useTexts();
  const { snapshot, link } = useLive();
  const { settings, isDark } = useSite();
  const container = useRef<HTMLDivElement>(null);
  const chart = useRef<ECharts | undefined>(undefined);
  /** The language and theme in which the chart was last drawn. */
  const drawn = useRef<string | undefined>(undefined);

  useEffect(() => {
    if (container.current === null) return undefined;
    const made = init(container.current, undefined, { devicePixelRatio: window.devicePixelRatio * zoom });
    chart.current = made;
    const resize = new ResizeObserver(() => {
      made.resize();
    });
    resize.observe(container.current);
    return () => {
      resize.disconnect();
      made.dispose();
      chart.current = undefined;
      drawn.current = undefined;
    };
  }, [zoom]);

  useEffect(() => {
    // Do not sample stale data while the link is down.
    if (snapshot === undefined || link !== 'open') return;
    const atMs = nodeNowMs();
    const isDue = atMs - (samples.at(-1)?.atMs ?? 0) >= SAMPLE_MS;
    const appearance = `${t('figure.calls')} ${String(isDark)}`;
    // Draw at once, without waiting for a sample, if the chart is new or its language or theme has changed.
    if (!isDue && drawn.current === appearance) return;
    drawn.current = appearance;
    const waiting = snapshot.queues.reduce((sum, queue) => sum + queue.waiting, 0);
    const calls = snapshot.nodes.reduce((sum, node) => sum + node.calls, 0);
    if (isDue) samples = addSample(samples, { atMs, calls, waiting });
    const ink = isDark ? '#c9d3de' : '#33404d';
    const grid = isDark ? '#243142' : '#e3e8ee';
    const line = (name: string, colour: string, values: readonly (readonly number[])[]) => ({
      name,
      type: 'line' as const,
      showSymbol: false,
      data: values.map((pair) => [...pair]),
      lineStyle: { width: 2, color: colour },
      itemStyle: { color: colour },
      step: 'end' as const,
    });
    chart.current?.setOption({
      aria: { enabled: true },
      animation: false,
      grid: { left: 36, right: 12, top: 30, bottom: 24 },
      legend: { top: 0, left: 0, textStyle: { color: ink } },
      tooltip: { trigger: 'axis' },
      xAxis: {
        type: 'time',
        min: Math.min(samples[0]?.atMs ?? atMs, atMs - SPAN_MS_MIN),
        max: atMs,
        axisLabel: {
          color: ink,
          hideOverlap: true,
          // A short time span has ticks every few seconds, so label only whole minutes.
          formatter: (value: number) =>
            value % 60_000 === 0 ? timeText(value, settings.zone).slice(0, 5) : '',
        },
        axisLine: { lineStyle: { color: grid } },
        // The tooltip heading. By default the chart would use the browser's time zone.
        axisPointer: {
          label: {
            formatter: ({ value }: { readonly value: unknown }) => timeText(Number(value), settings.zone),
          },
        },
      },
      yAxis: {
        type: 'value',
        minInterval: 1,
        axisLabel: { color: ink },
        splitLine: { lineStyle: { color: grid } },
      },
      series: [
        line(
          t('figure.calls'),
          '#2fb3a3',
          samples.map(({ atMs: at, calls }) => [at, calls]),
        ),
        line(
          t('figure.waiting'),
          '#e0a33a',
          samples.map(({ atMs: at, waiting: count }) => [at, count]),
        ),
      ],
    });
  }, [snapshot, link, isDark, settings.zone, t, zoom]);

  return <div ref={container} className="chart" role="img" aria-label={t('flow.title')} />;
}
