/**
 * Fields for a date or a time of day. The browser's own controls follow its locale, and would show `12/24/2026` or `8:30 PM`
 * beside the panel's formats.
 */
import { DatePicker, type DatePickerProps } from 'antd';
import dayjs from 'dayjs';
import { useMemo, type ChangeEvent, type ComponentProps, type ReactNode, type SyntheticEvent } from 'react';
import { fieldOf } from './fields.tsx';

function padDate(typed: string): string {
  return typed
    .normalize('NFKC')
    .trim()
    .replace(/^(\d{4})(\d\d)(\d\d)\b/, '$1-$2-$3')
    .replace(/^(\d{4})[-/.年](\d\d?)[-/.月](\d\d?)\b[日号]?/, (_, year: string, month: string, day: string) =>
      [year, month.padStart(2, '0'), day.padStart(2, '0')].join('-'),
    );
}

/**
 * Accepts a date such as `2027/2/5` or `2027年2月5日`, once the user has finished typing. A list of formats
 * cannot do that: the picker takes a date as soon as it fits, and would cut 2027/2/12 short.
 */
function DateInput(props: ComponentProps<'input'>): ReactNode {
  const finish = (event: SyntheticEvent<HTMLInputElement>): void => {
    const input = event.currentTarget;
    const text = padDate(input.value);
    if (text === input.value) return;
    input.value = text;
    props.onChange?.(event as ChangeEvent<HTMLInputElement>);
  };
  return (
    <input
      {...props}
      onBlurCapture={finish}
      onKeyDownCapture={(event) => {
        if (event.key === 'Enter' || event.key === 'Tab') finish(event);
      }}
    />
  );
}

/** The `components` of every picker that has a date. */
export const DATE_COMPONENTS = { input: DateInput };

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
  // The picker discards what is being typed whenever it gets a new object, and a page that polls renders all the time.
  const shown = useMemo(() => (text === '' ? null : dayjs(text, format)), [text, format]);
  return (
    <DatePicker
      {...rest}
      format={format}
      components={DATE_COMPONENTS}
      placeholder={format.toUpperCase()}
      needConfirm={false}
      // These buttons would use the browser's time zone, not the hospital's.
      showNow={false}
      value={shown}
      // `onChange` waits until the popup has closed, which a quick click on Save precedes.
      onCalendarChange={(typed) => {
        if (dayjs.isDayjs(typed)) onChange?.(typed.format(format));
      }}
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
