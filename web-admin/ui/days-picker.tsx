/** The period of a search or report. */
import { DatePicker } from 'antd';
import dayjs from 'dayjs';
import type { ReactNode } from 'react';
import { lastDays, type Days } from '#cluster/base/calendar.ts';
import { useTexts } from './i18n.tsx';
import { nodeNowMs } from './live.ts';
import { useSite } from './site-context.ts';

/** Chooses days in the hospital's time zone. A `Form.Item` supplies the props. */
export function DaysPicker(props: {
  readonly value?: Days;
  readonly onChange?: (days: Days) => void;
}): ReactNode {
  const t = useTexts();
  const { zone } = useSite().settings;
  const shown = (days: Days): [dayjs.Dayjs, dayjs.Dayjs] => [dayjs(days[0]), dayjs(days[1])];
  return (
    <DatePicker.RangePicker
      allowClear={false}
      aria-label={t('records.days')}
      className="input-days"
      format="YYYY-MM-DD"
      value={props.value === undefined ? null : shown(props.value)}
      onChange={(_, days) => props.onChange?.(days)}
      presets={[1, 7, 30, 90].map((days) => ({
        label: days === 1 ? t('records.today') : t('records.lastDays', { days }),
        value: () => shown(lastDays(days, nodeNowMs(), zone)),
      }))}
    />
  );
}
