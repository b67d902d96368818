/** Chart of today's calls and service level for each half hour. */
import { useMemo, type ReactNode } from 'react';
import EChart from '#web-admin/ui/echart-canvas.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import type { TodayView } from '../schemas.ts';
import {
  INTERVAL_MS,
  ratiosOf,
  type QueueCounts,
} from '#appliance/business/telephony/queue-metrics/model/queue-metrics.ts';
import { axisTimeText, levelText } from '#cluster/base/formats.ts';

const INTERVALS_PER_DAY = 48;

export default function TodayChart({
  today,
  zoom,
}: {
  readonly today: TodayView;
  readonly zoom: number;
}): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const option = useMemo(() => {
    const { fromWallMs, intervals } = today;
    const bar = (name: string, color: string, countOf: (counts: QueueCounts) => number) => ({
      type: 'bar',
      stack: 'calls',
      name,
      color,
      data: intervals.map(countOf),
    });
    const times = Array.from({ length: Math.max(INTERVALS_PER_DAY, intervals.length) }, (_, at) =>
      axisTimeText(fromWallMs + at * INTERVAL_MS, zone),
    );
    return {
      grid: { left: 36, right: 44, top: 34, bottom: 24 },
      legend: { top: 0, left: 0 },
      tooltip: { trigger: 'axis' },
      xAxis: { type: 'category', data: times, axisLabel: { interval: 5 } },
      yAxis: [
        { type: 'value', minInterval: 1, splitNumber: 3 },
        {
          type: 'value',
          min: 0,
          max: 100,
          interval: 50,
          splitLine: { show: false },
          axisLabel: { formatter: '{value}%' },
        },
      ],
      series: [
        bar(t('metric.answered'), '#2fb3a3', ({ answered }) => answered),
        bar(t('metric.abandoned'), '#e5484d', ({ abandoned }) => abandoned),
        bar(
          t('metric.other'),
          '#8b98a5',
          ({ offered, answered, abandoned }) => offered - answered - abandoned,
        ),
        {
          type: 'line',
          name: t('metric.serviceLevel'),
          color: '#e0a33a',
          yAxisIndex: 1,
          showAllSymbol: true,
          data: intervals.map((counts) => ratiosOf(counts).serviceLevelPercent ?? null),
          tooltip: { valueFormatter: (value: number | null) => levelText(value ?? undefined) },
        },
      ],
    };
  }, [today, zone, t]);
  return <EChart option={option} label={t('today.chart')} zoom={zoom} />;
}
