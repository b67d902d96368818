/** Bar chart of the duration and the result of recent drills of one kind. */
import { BarChart } from 'echarts/charts';
import { GridComponent, TooltipComponent } from 'echarts/components';
import { init, use, type ECharts } from 'echarts/core';
import { CanvasRenderer } from 'echarts/renderers';
import { useEffect, useRef, type ReactNode } from 'react';
import type { Operation } from '#ops/runner/plan.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

use([BarChart, GridComponent, TooltipComponent, CanvasRenderer]);

const COLORS = { passed: '#2fb3a3', failed: '#e5484d', aborted: '#8b98a5' } as const;

/** @param props.operations Finished operations, latest first. */
export function HistoryChart({ operations }: { readonly operations: readonly Operation[] }): ReactNode {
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
    const seconds = (value: unknown): string => t('operation.seconds', { value: String(value) });
    const shown = operations.toReversed();
    chart.current?.setOption({
      animation: false,
      grid: { left: 52, right: 12, top: 12, bottom: 24 },
      tooltip: { trigger: 'item', renderMode: 'richText', valueFormatter: seconds },
      xAxis: {
        type: 'category',
        data: shown.map(({ startedWallMs }) => timeText(startedWallMs, settings.zone, true).slice(5, 16)),
        axisLabel: { color },
        axisLine: line,
      },
      yAxis: { type: 'value', splitNumber: 3, axisLabel: { color, formatter: seconds }, splitLine: line },
      series: Object.entries(COLORS).map(([result, barColor]) => ({
        type: 'bar',
        name: t(`operationState.${result as keyof typeof COLORS}`),
        stack: 'duration',
        barMaxWidth: 24,
        color: barColor,
        data: shown.map(({ state, startedWallMs, endedWallMs = startedWallMs }) =>
          state === result ? Math.round((endedWallMs - startedWallMs) / 100) / 10 : null,
        ),
      })),
    });
  }, [operations, isDark, settings.zone, t]);

  return <div ref={container} style={{ height: 130 }} role="img" aria-label={t('drills.chart')} />;
}
