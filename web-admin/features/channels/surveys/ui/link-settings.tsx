/** Edits where the form behind an SMS link runs, and when links are sent. */
import { App, Button, Form, Row, Space } from 'antd';
import type { ReactNode } from 'react';
import type { SurveySettings } from '#cluster/schema/surveys.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import {
  IntegerField,
  PasswordField,
  RadioField,
  SelectField,
  TextAreaField,
  TextField,
} from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { PublicAddressField } from '../../public-address/ui/address-field.tsx';
import { SettingsForm, type TabProps } from './settings-form.tsx';

const REFRESH_MS = 10_000;

function Status(): ReactNode {
  const { t, dateTime } = useTranslator();
  const { data } = useApi('GET /api/surveys/status', { refetchInterval: REFRESH_MS });
  if (data === undefined) return null;
  const { waiting, contactedWallMs, problem } = data;
  const contact = contactedWallMs === null ? '' : t('surveys.contacted', { time: dateTime(contactedWallMs) });
  return (
    <Notice
      type={problem === null ? 'info' : 'warning'}
      title={`${t('surveys.waiting', { count: waiting })} ${contact}`}
      description={problem}
    />
  );
}

function OutsideFields({ hasKey }: { readonly hasKey: boolean }): ReactNode {
  const t = useTexts();
  return (
    <>
      <PasswordField
        span={12}
        name={['links', 'key']}
        label={t('surveys.key')}
        extra={hasKey ? t('surveys.keyKept') : undefined}
      />
      <TextAreaField
        span={12}
        name={['links', 'caCertificate']}
        label={t('surveys.caCertificate')}
        rows={1}
      />
    </>
  );
}

export function LinkSettings({ view }: TabProps): ReactNode {
  const t = useTexts();
  const { modal } = App.useApp();
  const [form] = Form.useForm<SurveySettings>();
  const saved = view.settings.links;
  const isOutside = (Form.useWatch(['links', 'isOutside'], form) as boolean | undefined) ?? saved.isOutside;
  const sms = useApi('GET /api/sms/settings');
  const templates = (sms.data?.settings.templates ?? [])
    .filter(({ text }) => /\{(link|token)\}/.test(text))
    .map(({ id, name }) => ({ value: id, label: name }));
  const testing = useSubmission();
  const test = (): void =>
    testing.send(
      () => callApi('POST /api/surveys/test'),
      ({ problem }) =>
        void (problem === null
          ? modal.success({ title: t('surveys.testPassed') })
          : modal.error({ title: t('surveys.testFailed'), content: problem })),
    );
  const testButton = saved.isOutside && (
    <Button loading={testing.isBusy} onClick={test}>
      {t('surveys.test')}
    </Button>
  );
  const places = [
    { value: false, label: t('surveys.inside') },
    { value: true, label: t('surveys.outside') },
  ];
  return (
    <SettingsForm name="delivery" view={view} form={form} extra={testButton}>
      {sms.data?.settings.isEnabled === false ? (
        <Notice type="warning" title={t('error.SMS_DISABLED')} />
      ) : (
        <Status />
      )}
      <RadioField
        name={['links', 'isOutside']}
        label={t('surveys.place')}
        extra={t(isOutside ? 'surveys.outsideHelp' : 'surveys.insideHelp')}
        optionType="button"
        buttonStyle="solid"
        options={places}
        onChange={() => form.setFieldValue(['links', 'url'], isOutside === saved.isOutside ? '' : saved.url)}
      />
      <Row gutter={16}>
        {isOutside ? (
          <TextField
            span={12}
            name={['links', 'url']}
            label={t('surveys.url')}
            placeholder="https://survey.example.org/hospital"
          />
        ) : (
          <PublicAddressField isOptional span={12} name={['links', 'url']} />
        )}
        <SelectField
          span={12}
          name={['links', 'templateId']}
          label={t('surveys.template', { link: '{link}', token: '{token}' })}
          allowClear
          placeholder={t('surveys.builtInText')}
          options={templates}
        />
        {isOutside && <OutsideFields hasKey={view.hasKey} />}
      </Row>
      <Space wrap size={[24, 0]} align="start">
        {(['validDays', 'fromHour', 'toHour'] as const).map((field) => (
          <IntegerField key={field} name={['links', field]} label={t(`surveys.${field}`)} />
        ))}
      </Space>
      {testing.notice}
    </SettingsForm>
  );
}
