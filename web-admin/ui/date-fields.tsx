/**
 * Fields for a date or a time of day. The browser's own controls follow its locale, and would show `12/24/2026` or `8:30 PM`
 * beside the panel's formats.
 */
import { DatePicker, type DatePickerProps } from 'antd';
import dayjs from 'dayjs';
import type { ReactNode } from 'react';
import { fieldOf } from './fields.tsx';

/** The first is shown, and all can be typed. The picker takes a date as soon as it fits, so `YYYY/M/D` would cut 2027/2/12 short. */
export const DAY_FORMATS = ['YYYY-MM-DD', 'YYYY/MM/DD', 'YYYY.MM.DD', 'YYYY年M月D日', 'YYYYMMDD'];

interface PickerProps extends Pick<DatePickerProps, 'id' | 'aria-label' | 'allowClear'> {
  /** In the picker's format. An empty picker has the empty string. */
  readonly value?: string | null | undefined;
  readonly onChange?: (value: string) => void;
}

function Picker(
  props: PickerProps & Pick<DatePickerProps, 'picker' | 'showTime'> & { readonly format: string },
): ReactNode {
  const { value, onChange, format, ...rest } = props;
  const text = value ?? '';
  return (
    <DatePicker
      {...rest}
      format={format === DAY_FORMATS[0] ? DAY_FORMATS : format}
      placeholder={format.toUpperCase()}
      needConfirm={false}
      // These buttons would use the browser's time zone, not the hospital's.
      showNow={false}
      value={text === '' ? null : dayjs(text, format)}
      onChange={(chosen) => onChange?.(chosen?.format(format) ?? '')}
    />
  );
}

export function TimePicker(props: PickerProps): ReactNode {
  return <Picker {...props} picker="time" format="HH:mm" />;
}

export const DateField = fieldOf<PickerProps>((props) => <Picker {...props} format="YYYY-MM-DD" />);
export const TimeField = fieldOf<PickerProps>((props) => <TimePicker {...props} />);
export const DateTimeField = fieldOf<PickerProps>((props) => (
  <Picker {...props} showTime format="YYYY-MM-DD HH:mm" />
));
