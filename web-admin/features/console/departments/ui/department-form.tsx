/** The dialog for a department's name, opening hours and recording policy. */
import { Form, Select } from 'antd';
import type { ReactNode } from 'react';
import { decideSiteRecordingMode, DEFAULT_RECORDING_POLICY } from '#cluster/base/recording-policy.ts';
import { findDailyHours } from '#cluster/base/written-time.ts';
import type { Routing } from '#cluster/schema/routing.ts';
import { CheckboxField, Field, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { nodeNowMs } from '#web-admin/ui/live.ts';
import { timesText, type Row } from '../../../telephony/routing/model/edit-routing.ts';
import { dayOptions, TimesField } from '../../../telephony/routing/ui/hours.tsx';

export type Department = Row<'departments'>;

const OFFICE_HOURS = { days: [1, 2, 3, 4, 5], times: '08:00-17:00' };

interface Values extends Omit<Department, 'id' | 'hours' | 'names'> {
  readonly names: { readonly zh: string; readonly en?: string };
  readonly id?: string;
  readonly isAlways: boolean;
  readonly ignoresCalendar?: boolean;
  readonly weekly?: readonly (typeof OFFICE_HOURS)[];
}

function toValues({ hours, ...rest }: Partial<Department>): Partial<Values> {
  return {
    recording: DEFAULT_RECORDING_POLICY,
    ...rest,
    isAlways: hours === undefined && rest.id !== undefined,
    ignoresCalendar: hours?.ignoresCalendar === true,
    weekly: hours?.weekly.map(({ days, ...time }) => ({ days, times: timesText([time]) })) ?? [OFFICE_HOURS],
  };
}

function toDepartment(values: Values, before: Department | undefined): Department {
  const { isAlways, ignoresCalendar = false, weekly = [], names, ...rest } = withoutBlanks(values);
  const hours = {
    weekly: weekly.flatMap(({ days, times }) =>
      (findDailyHours(times) ?? []).map((time) => ({ days: days.toSorted((a, b) => a - b), ...time })),
    ),
    exceptions: before?.hours?.exceptions ?? [],
    ...(ignoresCalendar && { ignoresCalendar }),
  };
  // A generated ID is never used again, because the records, accounts and clinics of a deleted department keep it.
  const id = before?.id ?? `department-${Math.floor(nodeNowMs()).toString(36)}`;
  return { id, names: { zh: names.zh, en: names.en ?? names.zh }, ...rest, ...(!isAlways && { hours }) };
}

function Hours(): ReactNode {
  const t = useTexts();
  return (
    <>
      <FormRows name="weekly" add="rule.addHours" fresh={OFFICE_HOURS}>
        {(name) => (
          <>
            <Field name={[name, 'days']} required className="form-days">
              <Select mode="multiple" aria-label={t('rule.days')} options={dayOptions(t)} />
            </Field>
            <TimesField name={[name, 'times']} isNeeded />
          </>
        )}
      </FormRows>
      <CheckboxField name="ignoresCalendar" label={t('departmentPage.ignoresCalendar')} />
    </>
  );
}

export function DepartmentForm(props: {
  readonly routing: Routing;
  /** Absent for a new department. */
  readonly department?: Department;
  readonly save: (department: Department) => Promise<unknown>;
  readonly close: () => void;
}): ReactNode {
  const { routing, department, save, close } = props;
  const { t, language } = useI18n();
  const others = routing.departments.filter((one) => one !== department);
  const checkName = (_: unknown, name: string): Promise<void> =>
    name !== department?.names.zh && others.some(({ names }) => names.zh === name)
      ? Promise.reject(new Error(t('departmentPage.nameTaken')))
      : Promise.resolve();
  return (
    <FormFrame<Values>
      title={department?.names[language] ?? t('departmentPage.add')}
      width={1000}
      initial={toValues(
        department ?? { recording: { ...DEFAULT_RECORDING_POLICY, mode: decideSiteRecordingMode(others) } },
      )}
      revision={JSON.stringify(department)}
      saveText={t('rollout.save')}
      send={(values) => save(toDepartment(values, department))}
      close={close}
    >
      <div className="form-grid">
        <TextField
          name={['names', 'zh']}
          label={t('rule.nameZh')}
          notBlank
          rules={[{ validator: checkName }]}
          maxLength={64}
        />
        <TextField name={['names', 'en']} label={t('departmentPage.nameEn')} maxLength={64} />
      </div>
      <CheckboxField name="isAlways" label={t('rule.always')} />
      <Form.Item noStyle dependencies={['isAlways']}>
        {({ getFieldValue }) => (getFieldValue('isAlways') === true ? null : <Hours />)}
      </Form.Item>
      <div className="form-grid">
        <SelectField
          name="closedTo"
          label={t('rule.closedTo')}
          extra={t('rule.closedToHelp')}
          allowClear
          placeholder={t('rule.closedPrompt')}
          options={namedOptions(others, language)}
        />
        <SelectField
          name="voicemail"
          label={t('nav.voicemail')}
          extra={t('voicemail.ruleHelp')}
          allowClear
          placeholder={t('voicemail.off')}
          options={codeOptions(t, 'voicemailMode', ['afterHours', 'overflow', 'both'])}
        />
        <TextField
          name="onCallNumber"
          label={t('rule.onCallNumber')}
          extra={t('rule.onCallNumberHelp')}
          inputMode="tel"
        />
        <SelectField
          name={['recording', 'mode']}
          label={t('rule.recording')}
          extra={t('rule.recordingHelp')}
          options={codeOptions(t, 'recordingMode', ['always', 'onDemand', 'never'])}
        />
        <SelectField
          name={['recording', 'retentionClass']}
          label={t('rule.retentionClass')}
          extra={t('rule.retentionClassHelp')}
          options={codeOptions(t, 'retentionClass', ['outpatient', 'inpatient', 'emergency'])}
        />
        {department === undefined && (
          <TextField
            name="id"
            label={t('departmentPage.id')}
            extra={t('departmentPage.idHelp')}
            maxLength={32}
            autoComplete="off"
          />
        )}
      </div>
    </FormFrame>
  );
}
