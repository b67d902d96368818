/** Components and texts that the forecast and roster pages share. */
import './staffing.css';
import { LeftOutlined, RightOutlined } from '@ant-design/icons';
import { Button, Space } from 'antd';
import { useState, type ReactNode } from 'react';
import type { Hours } from '#appliance/business/workforce/staffing/model/shifts.ts';
import { mondayOf } from '#appliance/business/workforce/staffing/model/week.ts';
import { addDays, dayOf, weekdayOf } from '#cluster/base/calendar.ts';
import { codeText, useTexts, type Texts } from '#web-admin/ui/i18n.tsx';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { levelText } from '#cluster/base/formats.ts';

export function useToday(): string {
  return dayOf(nodeNowMs(), useSite().settings.zone);
}

/** Returns the selected week, which is initially the one that contains the day `daysAhead` from today. */
export function useWeek(daysAhead: number): readonly [string, (week: string) => void] {
  return useState(mondayOf(addDays(useToday(), daysAhead)));
}

/** Formats a date as `Mon 12-28`. */
export function dayText(t: Texts, date: string): string {
  return `${codeText(t, 'day', String(weekdayOf(date) + 1))} ${date.slice(5)}`;
}

export const hoursText = ({ from, to }: Hours): string => `${from}–${to}`;

/** Distinguishes night, day and evening shifts by colour. */
export function shiftClass(from: string): string {
  if (from < '06:00' || from >= '20:00') return 'shift shift-night';
  return from < '14:00' ? 'shift shift-day' : 'shift shift-evening';
}

export function shareText(part: number, whole: number): string {
  return whole === 0 ? '–' : levelText((100 * part) / whole, 0);
}

export function WeekPicker(props: {
  readonly week: string;
  readonly onChange: (week: string) => void;
}): ReactNode {
  const { week, onChange } = props;
  const t = useTexts();
  return (
    <Space>
      <Button
        icon={<LeftOutlined />}
        aria-label={t('roster.previousWeek')}
        onClick={() => {
          onChange(addDays(week, -7));
        }}
      />
      <b aria-live="polite">{`${week} – ${addDays(week, 6).slice(5)}`}</b>
      <Button
        icon={<RightOutlined />}
        aria-label={t('roster.nextWeek')}
        onClick={() => {
          onChange(addDays(week, 7));
        }}
      />
    </Space>
  );
}
