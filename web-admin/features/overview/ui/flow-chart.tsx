/** Calls and waiting callers since this page was opened, at most the last quarter of an hour. */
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

/** A page that was just opened has no line yet: it begins at the right and fills this. */
const SPAN_MS_MIN = 60_000;

/** Outlives the page that shows it: whoever comes back sees what was. */
let samples: readonly FlowSample[] = [];

/** @param zoom by which the page enlarges it: a canvas that is not drawn that much finer is blurred */
export default function FlowChart({ zoom }: { readonly zoom: number }): ReactNode {
  const t = useTexts();
  const { picture, link } = useLive();
  const { settings, isDark } = useSite();
  const place = useRef<HTMLDivElement>(null);
  const chart = useRef<ECharts | undefined>(undefined);
  /** Language and colours in which it stands there. */
  const drawn = useRef<string | undefined>(undefined);

  useEffect(() => {
    if (place.current === null) return undefined;
    const made = init(place.current, undefined, { devicePixelRatio: window.devicePixelRatio * zoom });
    chart.current = made;
    const resize = new ResizeObserver(() => {
      made.resize();
    });
    resize.observe(place.current);
    return () => {
      resize.disconnect();
      made.dispose();
      chart.current = undefined;
      drawn.current = undefined;
    };
  }, [zoom]);

  useEffect(() => {
    // What was heard last is no news while nothing is heard.
    if (picture === undefined || link !== 'open') return;
    const atMs = nodeNowMs();
    const isDue = atMs - (samples.at(-1)?.atMs ?? 0) >= SAMPLE_MS;
    const look = `${t('figure.calls')} ${String(isDark)}`;
    // A chart that was just made, or looks different from now on, is drawn at once, with what is known.
    if (!isDue && drawn.current === look) return;
    drawn.current = look;
    const waiting = picture.queues.reduce((sum, queue) => sum + queue.waiting, 0);
    const calls = picture.nodes.reduce((sum, node) => sum + node.calls, 0);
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
          // A young chart has marks every few seconds: each minute is named once.
          formatter: (value: number) =>
            value % 60_000 === 0 ? timeText(value, settings.zone).slice(0, 5) : '',
        },
        axisLine: { lineStyle: { color: grid } },
        // It heads the tooltip: by itself the chart would write the time of the desk.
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
  }, [picture, link, isDark, settings.zone, t, zoom]);

  return <div ref={place} className="chart" role="img" aria-label={t('flow.title')} />;
}
