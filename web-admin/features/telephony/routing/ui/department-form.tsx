/** Form fields for a department, its opening hours and its recording policy. */
import { Form, Input, Select, Switch } from 'antd';
import type { ReactNode } from 'react';
import type { Routing } from '#firmware-config/schema/routing.ts';
import { readTimes, timesText, type Row, type Times } from '../model/edit-routing.ts';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { codeText, useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';

const VOICEMAIL_MODES = ['afterHours', 'overflow', 'both'] as const;
const RECORDING_MODES = ['always', 'onDemand', 'never'];
const RETENTION_CLASSES = ['outpatient', 'inpatient', 'emergency'];
/** What call control applies to a department without a policy. */
export const DEFAULT_RECORDING = { mode: 'onDemand', retentionClass: 'outpatient' } as const;

const DAYS = [1, 2, 3, 4, 5, 6, 7];
const WORKDAYS = DAYS.slice(0, 5);
const DATE = /^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])$/;

type Values = Readonly<Record<string, unknown>>;

/**
 * The form's representation of opening hours. A day's hours are one text, such as `08:00-12:00, 14:00-17:00`, which is
 * faster to type than to pick.
 */
interface HoursValues {
  readonly isAlways: boolean;
  readonly weekly?: readonly { readonly days: readonly number[]; readonly times: string }[];
  readonly exceptions?: readonly { readonly date: string; readonly times?: string }[];
}

export function toFormValues(department: object): Values {
  const { hours, ...rest } = department as Partial<Row<'departments'>>;
  const shown: HoursValues =
    hours === undefined
      ? // Default to all day, every day, so that adding one exception does not close the department on other days.
        { isAlways: true, weekly: [{ days: DAYS, times: '00:00-24:00' }], exceptions: [] }
      : {
          isAlways: false,
          weekly: hours.weekly.map(({ days, ...time }) => ({ days, times: timesText([time]) })),
          exceptions: hours.exceptions.map((day) => ({ date: day.date, times: timesText(day.hours) })),
        };
  return { recording: DEFAULT_RECORDING, ...rest, ...shown };
}

/** Maps a configuration field path to its form field. For example, `hours.weekly[0].to` belongs to the `times` text. */
export function formFieldOf(name: readonly (string | number)[]): readonly (string | number)[] {
  const [field, list, at, part] = name;
  // A list of phrases is one text in the form.
  if (typeof list === 'number' && field !== undefined) return [field];
  if (field !== 'hours' || list === undefined || at === undefined) return name;
  return [list, at, part === 'days' || part === 'date' ? part : 'times'];
}

export function readDepartment(values: Values): Values {
  const { isAlways, weekly = [], exceptions = [], ...rest } = values as unknown as HoursValues & Values;
  const timesOf = (text = ''): Times => readTimes(text) ?? [];
  if (isAlways) return rest;
  const hours = {
    weekly: weekly.flatMap(({ days, times }) => timesOf(times).map((time) => ({ days, ...time }))),
    exceptions: exceptions.map(({ date, times }) => ({ date, hours: timesOf(times) })),
  };
  return { ...rest, hours };
}

function TimesField({ name, isNeeded }: { readonly name: [number, string]; readonly isNeeded: boolean }) {
  const t = useTexts();
  return (
    <Form.Item
      name={name}
      rules={[
        {
          validator: (_, value = '') => {
            const times = readTimes(String(value));
            const isWrong = times === undefined || (isNeeded && times.length === 0);
            return isWrong ? Promise.reject(new Error(t('rule.timesHelp'))) : Promise.resolve();
          },
        },
      ]}
    >
      <Input
        aria-label={t('rule.hours')}
        placeholder={isNeeded ? '08:00-12:00, 14:00-17:00' : t('rule.closedAllDay')}
      />
    </Form.Item>
  );
}

function Hours(): ReactNode {
  const t = useTexts();
  const needed = [{ required: true, message: t('login.needed') }];
  return (
    <>
      <p className="hint">{t('rule.timesHelp')}</p>
      <FormRows name="weekly" add="rule.addHours" fresh={{ days: WORKDAYS, times: '08:00-17:00' }}>
        {(name) => (
          <>
            <Form.Item name={[name, 'days']} rules={needed} className="form-days">
              <Select
                mode="multiple"
                aria-label={t('rule.days')}
                options={DAYS.map((day) => ({ value: day, label: t(`day.${String(day)}` as TextKey) }))}
              />
            </Form.Item>
            <TimesField name={[name, 'times']} isNeeded />
          </>
        )}
      </FormRows>
      <FormRows name="exceptions" add="rule.addException" fresh={{ times: '' }}>
        {(name) => (
          <>
            <Form.Item
              name={[name, 'date']}
              rules={[{ required: true, pattern: DATE, message: t('rule.dateHelp') }]}
            >
              <Input aria-label={t('rule.date')} placeholder="2027-02-06" maxLength={10} />
            </Form.Item>
            <TimesField name={[name, 'times']} isNeeded={false} />
          </>
        )}
      </FormRows>
    </>
  );
}

export function DepartmentFields({ routing }: { readonly routing: Routing }): ReactNode {
  const { t, language } = useI18n();
  const needed = [{ required: true, message: t('login.needed') }];
  return (
    <>
      <Form.Item name={['names', 'zh']} label={t('rule.nameZh')} rules={needed}>
        <Input maxLength={64} />
      </Form.Item>
      <Form.Item name={['names', 'en']} label={t('rule.nameEn')} rules={needed}>
        <Input maxLength={64} />
      </Form.Item>
      <Form.Item name="isAlways" label={t('rule.always')} valuePropName="checked">
        <Switch />
      </Form.Item>
      <Form.Item noStyle dependencies={['isAlways']}>
        {({ getFieldValue }) => (getFieldValue('isAlways') === true ? null : <Hours />)}
      </Form.Item>
      <Form.Item name="closedTo" label={t('rule.closedTo')} extra={t('rule.closedToHelp')}>
        <Select
          allowClear
          placeholder={t('rule.closedPrompt')}
          options={routing.departments.map(({ id, names }) => ({ value: id, label: names[language] }))}
        />
      </Form.Item>
      <Form.Item name="voicemail" label={t('nav.voicemail')} extra={t('voicemail.ruleHelp')}>
        <Select
          allowClear
          placeholder={t('voicemail.off')}
          options={VOICEMAIL_MODES.map((value) => ({ value, label: t(`voicemailMode.${value}`) }))}
        />
      </Form.Item>
      <Form.Item
        name="onCallNumber"
        label={t('rule.onCallNumber')}
        extra={t('rule.onCallNumberHelp')}
        normalize={(text: string) => (text.trim() === '' ? undefined : text.replaceAll(/[\s-]/g, ''))}
      >
        <Input maxLength={21} inputMode="tel" />
      </Form.Item>
      <Form.Item
        name={['recording', 'mode']}
        label={t('rule.recording')}
        extra={t('rule.recordingHelp')}
        rules={needed}
      >
        <Select
          options={RECORDING_MODES.map((value) => ({ value, label: codeText(t, 'recordingMode', value) }))}
        />
      </Form.Item>
      <Form.Item
        name={['recording', 'retentionClass']}
        label={t('rule.retentionClass')}
        extra={t('rule.retentionClassHelp')}
        rules={needed}
      >
        <Select
          options={RETENTION_CLASSES.map((value) => ({ value, label: codeText(t, 'retentionClass', value) }))}
        />
      </Form.Item>
    </>
  );
}
