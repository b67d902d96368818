/** Form fields for the settings: durations in seconds, and code lists. */
import { Form, InputNumber, Select } from 'antd';
import type { ReactNode } from 'react';
import { Field, SelectField, TextField } from '#web-admin/ui/fields.tsx';
import { LIMITS, type Limited } from '../model/settings-limits.ts';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';
import { codeOptions } from '#web-admin/ui/options.ts';

interface FieldProps {
  readonly name: readonly (string | number)[];
  readonly limits: Limited;
  readonly label: TextKey;
  readonly help?: TextKey;
  readonly isOptional?: boolean;
}

/** The form shows seconds where the configuration has milliseconds. */
const unitOf = (limits: Limited): number => (limits.endsWith('Ms') ? 1000 : 1);

export function NumberField(props: FieldProps): ReactNode {
  const { name, limits, label, help, isOptional = false } = props;
  const t = useTexts();
  const unit = unitOf(limits);
  const [least, most] = LIMITS[limits];
  const range = t('settings.range', { least: least / unit, most: most / unit });
  return (
    <Field
      name={[...name]}
      label={t(label)}
      {...(help === undefined ? {} : { extra: t(help) })}
      required={!isOptional}
      rules={[{ type: 'number', min: least, max: most, message: range }]}
      getValueProps={(value: unknown) => ({ value: typeof value === 'number' ? value / unit : undefined })}
      normalize={(value: unknown) => (typeof value === 'number' ? Math.round(value * unit) : undefined)}
    >
      <InputNumber
        {...(unit === 1 ? {} : { suffix: t('settings.seconds') })}
        {...(isOptional ? { placeholder: t('settings.never') } : {})}
      />
    </Field>
  );
}

const CODE = /^\d{1,16}$/;

/** Editor for the codes that agents dial or select on the seat page. */
export function CodeList({ name }: { readonly name: 'notReadyReasons' | 'dispositions' }): ReactNode {
  const t = useTexts();
  const rows = Form.useWatch<{ code: string }[] | undefined>(name, { preserve: true }) ?? [];
  let code = 1;
  while (rows.some((row) => Number(row.code) === code)) code += 1;
  return (
    <FormRows name={name} add="settings.addCode" fresh={{ code: String(code) }}>
      {(at) => (
        <>
          <TextField
            name={[at, 'code']}
            rules={[{ required: true, pattern: CODE, message: t('records.numberWrong') }]}
            aria-label={t('settings.code')}
            placeholder={t('settings.code')}
            maxLength={16}
          />
          <TextField
            name={[at, 'names', 'zh']}
            notBlank
            aria-label={t('rule.nameZh')}
            placeholder={t('rule.nameZh')}
            maxLength={64}
          />
          <TextField
            name={[at, 'names', 'en']}
            notBlank
            aria-label={t('rule.nameEn')}
            placeholder={t('rule.nameEn')}
            maxLength={64}
          />
          {name === 'dispositions' && (
            <SelectField
              name={[at, 'filledInFor']}
              mode="multiple"
              popupMatchSelectWidth={false}
              aria-label={t('settings.filledInFor')}
              placeholder={t('settings.filledInFor')}
              options={codeOptions(t, 'appointmentChange', ['book', 'move', 'cancel'])}
            />
          )}
        </>
      )}
    </FormRows>
  );
}

const ORDERS = ['zh en', 'en zh', 'zh', 'en'] as const;

export function LanguageField(): ReactNode {
  const t = useTexts();
  return (
    <Field
      name={['prompts', 'languageOrder']}
      label={t('settings.languages')}
      getValueProps={(value: readonly string[] = []) => ({ value: value.join(' ') })}
      normalize={(value: string) => value.split(' ')}
    >
      <Select options={ORDERS.map((order) => ({ value: order, label: t(`settings.languages.${order}`) }))} />
    </Field>
  );
}
