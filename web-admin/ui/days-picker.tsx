/** Pickers for a range of days in the hospital's time zone. A `Field` can supply their props. */
import { DatePicker } from 'antd';
import dayjs from 'dayjs';
import 'dayjs/locale/zh-cn';
import { useMemo, type ReactNode } from 'react';
import { lastDays, type Days } from '#cluster/base/calendar.ts';
import { DATE_COMPONENTS } from './date-fields.tsx';
import { useTexts } from './i18n.tsx';
import { nodeNowMs } from './live.ts';
import { useSite } from './site-context.ts';

interface PickerProps<Value> {
  readonly id?: string;
  readonly value?: Value;
  readonly onChange?: (days: Value) => void;
}

const shown = ([first, last]: Days): [dayjs.Dayjs, dayjs.Dayjs] => [dayjs(first), dayjs(last)];

/** Keeps the range's identity between renders, because a new one makes the picker discard a half-chosen range. */
function useShown(days: Days | undefined): [dayjs.Dayjs, dayjs.Dayjs] | null {
  const [first, last] = days ?? [];
  return useMemo(
    () => (first === undefined || last === undefined ? null : shown([first, last])),
    [first, last],
  );
}

/** Always has a value, and offers the most recent days as presets. */
export function DaysPicker({ value, onChange, ...rest }: PickerProps<Days>): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  return (
    <DatePicker.RangePicker
      allowClear={false}
      // In a field, the field's label names the picker.
      aria-label={rest.id === undefined ? t('records.days') : undefined}
      {...rest}
      className="input-days"
      format="YYYY-MM-DD"
      components={DATE_COMPONENTS}
      value={useShown(value)}
      onChange={(_, days) => onChange?.(days)}
      presets={[1, 7, 30, 90].map((days) => ({
        label: days === 1 ? t('common.today') : t('records.lastDays', { days }),
        value: () => shown(lastDays(days, nodeNowMs(), zone)),
      }))}
    />
  );
}

/** A filter that the user can leave empty. */
export function OptionalDaysPicker({ value, onChange, ...rest }: PickerProps<Days | undefined>): ReactNode {
  return (
    <DatePicker.RangePicker
      {...rest}
      className="input-days"
      format="YYYY-MM-DD"
      components={DATE_COMPONENTS}
      value={useShown(value)}
      onChange={(range, days) => onChange?.(range === null ? undefined : days)}
    />
  );
}
