/** Edits the links, the signing provider and the time-stamp service. It is read-only for a user who may not change them. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Alert, App, Button, Col, Form, Input, InputNumber, Radio, Row, Select, Space } from 'antd';
import type { ReactNode } from 'react';
import { SIGNING_PROVIDERS, SIGNING_SECRETS } from '#firmware-config/schema/consent-types.ts';
import type { ConsentSettings } from '#firmware-config/schema/consents.ts';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';

type Provider = ConsentSettings['provider'];
type Field = Exclude<keyof ConsentSettings, 'hospital' | 'provider'>;
type View = ApiResponse<'GET /api/consents/settings'>;

const SETTINGS_KEY = ['consents', 'settings'];
const LINK_FIELDS: readonly Field[] = [
  'publicUrl',
  'validHours',
  'signTemplateId',
  'receiptTemplateId',
  'codeTemplateId',
];
const PROVIDER_FIELDS: Readonly<Record<Provider, readonly Field[]>> = {
  demo: [],
  pkcs11: ['module', 'tokenLabel', 'keyLabel', 'pin', 'certificates'],
  remote: ['serviceUrl', 'credentialId', 'username', 'password', 'pin'],
};
const TRUST_FIELDS: readonly Field[] = [
  'timeStampUrl',
  'timeStampUsername',
  'timeStampPassword',
  'trustedRoots',
  'caCertificate',
];
const PEM_FIELDS: readonly Field[] = ['certificates', 'trustedRoots', 'caCertificate'];
const SECRETS: readonly Field[] = SIGNING_SECRETS;

function SettingsForm({ view }: { readonly view: View }): ReactNode {
  const t = useTexts();
  const { message, modal } = App.useApp();
  const { account, directory } = useSite();
  const client = useQueryClient();
  const [form] = Form.useForm<ConsentSettings>();
  const { isBusy, notice, send } = useSubmission(form);
  const mayChange = hasRole(account, ...OPERATOR_ROLES);
  const initial = view.settings ?? {
    hospital: directory.hospital,
    validHours: 24,
    provider: 'demo' as const,
  };
  const provider = (Form.useWatch('provider', form) as Provider | undefined) ?? initial.provider;
  const sms = useQuery({
    queryKey: ['sms', 'settings'],
    queryFn: () => callApi('GET /api/sms/settings'),
    enabled: mayChange,
  });
  const templates = sms.data?.settings.templates.map(({ id, name }) => ({ value: id, label: name }));

  const inputOf = (field: Field): ReactNode => {
    if (field === 'validHours') return <InputNumber precision={0} />;
    if (field.endsWith('TemplateId'))
      return <Select allowClear placeholder={t('signing.builtInText')} options={templates ?? []} />;
    if (PEM_FIELDS.includes(field)) return <Input.TextArea rows={1} />;
    if (!SECRETS.includes(field)) return <Input />;
    return (
      <Input.Password
        autoComplete="new-password"
        placeholder={view.secretNames.includes(field) ? t('signing.kept') : ''}
      />
    );
  };
  const itemsOf = (fields: readonly Field[]): ReactNode =>
    fields.map((field) => (
      <Col key={field} xs={12} xl={6}>
        <Form.Item name={field} label={t(`signing.${field}`)}>
          {inputOf(field)}
        </Form.Item>
      </Col>
    ));
  const save = (values: ConsentSettings): void => {
    const filled = Object.entries(values).filter(([, value]) => value !== '');
    const body = { ...(Object.fromEntries(filled) as ConsentSettings), version: view.version };
    send(
      () => callApi('POST /api/consents/settings', { body }),
      (saved) => {
        client.setQueryData(SETTINGS_KEY, saved);
        form.resetFields([...SIGNING_SECRETS]);
        void message.success(t('signing.saved'));
      },
    );
  };
  const test = (): void =>
    send(
      () => callApi('POST /api/consents/test'),
      ({ problem }) =>
        void (problem === null
          ? modal.success({ title: t('signing.testPassed') })
          : modal.error({ title: t('signing.testFailed'), content: problem })),
    );
  return (
    <Form
      name="signing"
      form={form}
      layout="vertical"
      disabled={!mayChange}
      initialValues={initial}
      onFinish={save}
    >
      {sms.data?.settings.isEnabled === false && (
        <Alert type="warning" showIcon className="gap-below" title={t('error.SMS_DISABLED')} />
      )}
      <Row gutter={16}>
        {(['zh', 'en'] as const).map((language) => (
          <Col key={language} xs={12} xl={6}>
            <Form.Item name={['hospital', language]} label={t(`signing.hospital.${language}`)}>
              <Input />
            </Form.Item>
          </Col>
        ))}
        {itemsOf(LINK_FIELDS)}
      </Row>
      <Form.Item name="provider" label={t('signing.provider')} extra={t(`signingProvider.${provider}.help`)}>
        <Radio.Group
          optionType="button"
          buttonStyle="solid"
          options={SIGNING_PROVIDERS.map((value) => ({ value, label: t(`signingProvider.${value}`) }))}
        />
      </Form.Item>
      <Row gutter={16}>{itemsOf([...PROVIDER_FIELDS[provider], ...TRUST_FIELDS])}</Row>
      {notice}
      {mayChange && (
        <Space>
          <Button type="primary" htmlType="submit" loading={isBusy}>
            {t('common.save')}
          </Button>
          {view.settings !== null && (
            <Button disabled={isBusy} onClick={test}>
              {t('signing.test')}
            </Button>
          )}
        </Space>
      )}
    </Form>
  );
}

export function SigningSettings(): ReactNode {
  const query = useQuery({ queryKey: SETTINGS_KEY, queryFn: () => callApi('GET /api/consents/settings') });
  return <QueryResult query={query}>{(view) => <SettingsForm view={view} />}</QueryResult>;
}
