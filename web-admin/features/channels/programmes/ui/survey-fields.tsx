/** Where and when the links of the surveys after a call are sent. */
import { App, Button, Form, Row } from 'antd';
import type { ReactNode } from 'react';
import type { SurveySettingsView } from '#appliance/business/channels/programmes/schemas.ts';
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
import { Fold } from '#web-admin/ui/layout.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { PublicAddressField } from '../../public-address/ui/address-field.tsx';
import { OutboundData } from './outbound-data.tsx';

const REFRESH_MS = 10_000;

function Status(): ReactNode {
  const { t, dateTime } = useTranslator();
  const { data } = useApi('GET /api/programme-links/status', { refetchInterval: REFRESH_MS });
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
    <Row gutter={16}>
      <TextField
        span={9}
        name={['links', 'url']}
        label={t('surveys.url')}
        placeholder="https://survey.example.org/hospital"
      />
      <PasswordField
        span={7}
        name={['links', 'key']}
        label={t('surveys.key')}
        extra={hasKey ? t('surveys.keyKept') : undefined}
      />
      <TextAreaField span={8} name={['links', 'caCertificate']} label={t('surveys.caCertificate')} rows={1} />
    </Row>
  );
}

export function SurveyFields({ view }: { readonly view: SurveySettingsView }): ReactNode {
  const t = useTexts();
  const { modal } = App.useApp();
  const form = Form.useFormInstance<SurveySettings>();
  const saved = view.settings.links;
  const isOutside = (Form.useWatch(['links', 'isOutside'], form) as boolean | undefined) ?? saved.isOutside;
  const sms = useApi('GET /api/sms/settings');
  const templates = (sms.data?.settings.templates ?? [])
    .filter(({ text }) => /\{(link|token)\}/.test(text))
    .map(({ id, name }) => ({ value: id, label: name }));
  const testing = useSubmission();
  const test = (): void =>
    testing.send(
      () => callApi('POST /api/programme-links/test'),
      ({ problem }) =>
        void (problem === null
          ? modal.success({ title: t('surveys.testPassed') })
          : modal.error({ title: t('surveys.testFailed'), content: problem })),
    );
  const places = [
    { value: false, label: t('surveys.inside') },
    { value: true, label: t('surveys.outside') },
  ];
  return (
    <>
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
      {isOutside ? (
        <OutsideFields hasKey={view.hasKey} />
      ) : (
        <PublicAddressField isOptional name={['links', 'url']} />
      )}
      {saved.isOutside && (
        <Button className="gap-below" loading={testing.isBusy} onClick={test}>
          {t('surveys.test')}
        </Button>
      )}
      {testing.notice}
      <Row gutter={16}>
        <SelectField
          span={9}
          name={['links', 'templateId']}
          label={t('surveys.template', { link: '{link}', token: '{token}' })}
          allowClear
          placeholder={t('surveys.builtInText')}
          options={templates}
        />
        {(['fromHour', 'toHour'] as const).map((field) => (
          <IntegerField key={field} span={5} name={['links', field]} label={t(`surveys.${field}`)} />
        ))}
      </Row>
      <Fold title={t('surveys.outbound')}>
        <OutboundData links={saved} />
      </Fold>
    </>
  );
}
