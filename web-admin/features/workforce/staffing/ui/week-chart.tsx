/** A line chart over the half hours of a week, or of one of its days. */
import type { ReactNode } from 'react';
import { EChart } from '#web-admin/ui/echart.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { addDays } from '#cluster/base/calendar.ts';
import { DAY_SLOTS, range, timeOf, WEEK_SLOTS } from '#appliance/business/workforce/staffing/model/week.ts';
import { dayText } from './parts.tsx';

interface WeekChartProps {
  readonly label: string;
  readonly week: string;
  /** 0 is Monday. Without it the whole week is shown. */
  readonly day?: number | undefined;
  /** Draws steps, for numbers of agents. */
  readonly isStepped?: true;
  /** The first is filled. */
  readonly series: readonly { readonly name: string; readonly data: readonly (number | null)[] }[];
}

const DAY_LABEL_SLOTS = 4;

export function WeekChart({ label, week, day, isStepped, series }: WeekChartProps): ReactNode {
  const t = useTexts();
  const slots =
    day === undefined ? range(WEEK_SLOTS) : range(DAY_SLOTS).map((slot) => day * DAY_SLOTS + slot);
  const dateOf = (slot: number): string => dayText(t, addDays(week, Math.floor(slot / DAY_SLOTS)));
  const option = {
    color: ['#2fb3a3', '#e0a030'],
    grid: { left: 40, right: 16, top: 28, bottom: 24 },
    legend: { top: 0, icon: 'rect', itemHeight: 4 },
    tooltip: { trigger: 'axis', renderMode: 'richText' },
    xAxis: {
      type: 'category',
      boundaryGap: false,
      data: slots.map((slot) => `${dateOf(slot)} ${timeOf(slot)}`),
      axisLabel:
        day === undefined
          ? { interval: DAY_SLOTS - 1, align: 'left', formatter: (text: string) => text.slice(0, -6) }
          : { interval: DAY_LABEL_SLOTS - 1, formatter: (text: string) => text.slice(-5) },
    },
    yAxis: { type: 'value', minInterval: 1 },
    series: series.map(({ name, data }, at) => ({
      type: 'line',
      name,
      showSymbol: false,
      step: isStepped === true ? 'end' : false,
      lineStyle: { width: 1.5 },
      ...(at === 0 ? { areaStyle: { opacity: 0.25 } } : {}),
      data: slots.map((slot) => {
        const value = data[slot] ?? null;
        return value === null ? null : Math.round(value * 10) / 10;
      }),
    })),
  };
  return <EChart option={option} label={label} />;
}
