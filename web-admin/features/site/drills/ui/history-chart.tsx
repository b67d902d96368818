/** Bar chart of the duration and the result of recent drills of one kind. */
import type { ReactNode } from 'react';
import type { Operation } from '#ops/runner/plan.ts';
import { EChart } from '#web-admin/ui/echart.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';

const COLORS = { passed: '#2fb3a3', failed: '#e5484d', aborted: '#8b98a5' } as const;

/** @param props.operations Finished operations, latest first. */
export function HistoryChart({ operations }: { readonly operations: readonly Operation[] }): ReactNode {
  const { t, minute, elapsed } = useTranslator();
  const seconds = (value: unknown): string => elapsed(Number(value) * 1000);
  const shown = operations.toReversed();
  const option = {
    grid: { left: 64, right: 12, top: 12, bottom: 24 },
    tooltip: { trigger: 'item', renderMode: 'richText', valueFormatter: seconds },
    xAxis: {
      type: 'category',
      data: shown.map(({ startedWallMs }) => minute(startedWallMs)),
    },
    yAxis: { type: 'value', splitNumber: 3, axisLabel: { formatter: seconds } },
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
  };

  return <EChart option={option} height={130} label={t('drills.chart')} />;
}
