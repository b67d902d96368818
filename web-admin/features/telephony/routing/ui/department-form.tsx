/** Form fields for a department, its opening hours and its recording policy. */
import { Form, Input, Select } from 'antd';
import type { ReactNode } from 'react';
import type { Routing } from '#cluster/schema/routing.ts';
import { Field, SelectField, SwitchField, TextField } from '#web-admin/ui/fields.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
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
    <TextField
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
      aria-label={t('rule.hours')}
      placeholder={isNeeded ? '08:00-12:00, 14:00-17:00' : t('rule.closedAllDay')}
    />
  );
}

function Hours(): ReactNode {
  const t = useTexts();
  return (
    <>
      <p className="hint">{t('rule.timesHelp')}</p>
      <FormRows name="weekly" add="rule.addHours" fresh={{ days: WORKDAYS, times: '08:00-17:00' }}>
        {(name) => (
          <>
            <Field name={[name, 'days']} required className="form-days">
              <Select
                mode="multiple"
                aria-label={t('rule.days')}
                options={DAYS.map((day) => ({ value: day, label: t(`day.${String(day)}` as TextKey) }))}
              />
            </Field>
            <TimesField name={[name, 'times']} isNeeded />
          </>
        )}
      </FormRows>
      <FormRows name="exceptions" add="rule.addException" fresh={{ times: '' }}>
        {(name) => (
          <>
            <TextField
              name={[name, 'date']}
              rules={[{ required: true, pattern: DATE, message: t('rule.dateHelp') }]}
              aria-label={t('rule.date')}
              placeholder="2027-02-06"
              maxLength={10}
            />
            <TimesField name={[name, 'times']} isNeeded={false} />
          </>
        )}
      </FormRows>
    </>
  );
}

export function DepartmentFields({ routing }: { readonly routing: Routing }): ReactNode {
  const { t, language } = useI18n();
  return (
    <>
      <TextField name={['names', 'zh']} label={t('rule.nameZh')} required maxLength={64} />
      <TextField name={['names', 'en']} label={t('rule.nameEn')} required maxLength={64} />
      <SwitchField name="isAlways" label={t('rule.always')} />
      <Form.Item noStyle dependencies={['isAlways']}>
        {({ getFieldValue }) => (getFieldValue('isAlways') === true ? null : <Hours />)}
      </Form.Item>
      <SelectField
        name="closedTo"
        label={t('rule.closedTo')}
        extra={t('rule.closedToHelp')}
        allowClear
        placeholder={t('rule.closedPrompt')}
        options={namedOptions(routing.departments, language)}
      />
      <SelectField
        name="voicemail"
        label={t('nav.voicemail')}
        extra={t('voicemail.ruleHelp')}
        allowClear
        placeholder={t('voicemail.off')}
        options={codeOptions(t, 'voicemailMode', VOICEMAIL_MODES)}
      />
      <Field
        name="onCallNumber"
        label={t('rule.onCallNumber')}
        extra={t('rule.onCallNumberHelp')}
        normalize={(text: string) => (text.trim() === '' ? undefined : text.replaceAll(/[\s-]/g, ''))}
      >
        <Input maxLength={21} inputMode="tel" />
      </Field>
      <SelectField
        name={['recording', 'mode']}
        label={t('rule.recording')}
        extra={t('rule.recordingHelp')}
        required
        options={RECORDING_MODES.map((value) => ({ value, label: codeText(t, 'recordingMode', value) }))}
      />
      <SelectField
        name={['recording', 'retentionClass']}
        label={t('rule.retentionClass')}
        extra={t('rule.retentionClassHelp')}
        required
        options={RETENTION_CLASSES.map((value) => ({ value, label: codeText(t, 'retentionClass', value) }))}
      />
    </>
  );
}
