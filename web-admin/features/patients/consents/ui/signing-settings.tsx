/** Edits the links, the signing provider and the time-stamp service. It is read-only for a user who may not change them. */
import { useQueryClient } from '@tanstack/react-query';
import { App, Button, Col, Form, Input, InputNumber, Row, Select } from 'antd';
import type { ReactNode } from 'react';
import { SIGNING_PROVIDERS, SIGNING_SECRETS } from '#cluster/schema/consent-types.ts';
import type { ConsentSettings } from '#cluster/schema/consents.ts';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { ApiResponse } from '#web-admin/http/contract.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { Field, RadioField, TextField } from '#web-admin/ui/fields.tsx';
import { PageForm } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice, QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { PublicAddressField } from '../../../channels/public-address/ui/address-field.tsx';

type Provider = ConsentSettings['provider'];
type FieldName = Exclude<keyof ConsentSettings, 'hospital' | 'provider' | 'publicUrl'>;
type View = ApiResponse<'GET /api/consents/settings'>;

const LINK_FIELDS: readonly FieldName[] = [
  'validHours',
  'signTemplateId',
  'receiptTemplateId',
  'codeTemplateId',
];
const PROVIDER_FIELDS: Readonly<Record<Provider, readonly FieldName[]>> = {
  demo: [],
  pkcs11: ['module', 'tokenLabel', 'keyLabel', 'pin', 'certificates'],
  remote: ['serviceUrl', 'credentialId', 'username', 'password', 'pin'],
};
const TRUST_FIELDS: readonly FieldName[] = [
  'timeStampUrl',
  'timeStampUsername',
  'timeStampPassword',
  'trustedRoots',
  'caCertificate',
];
const PEM_FIELDS: readonly FieldName[] = ['certificates', 'trustedRoots', 'caCertificate'];
const SECRETS: readonly FieldName[] = SIGNING_SECRETS;

function SettingsForm({ view }: { readonly view: View }): ReactNode {
  const t = useTexts();
  const { modal } = App.useApp();
  const { directory } = useSite();
  const client = useQueryClient();
  const [form] = Form.useForm<ConsentSettings>();
  const { isBusy, notice, send } = useSubmission({ form });
  const mayChange = useHasRole(...OPERATOR_ROLES);
  const initial = view.settings ?? {
    hospital: directory.hospital,
    validHours: 24,
    provider: 'demo' as const,
  };
  const provider = (Form.useWatch('provider', form) as Provider | undefined) ?? initial.provider;
  const sms = useApi('GET /api/sms/settings', { enabled: mayChange });
  const templates = sms.data?.settings.templates.map(({ id, name }) => ({ value: id, label: name }));

  const inputOf = (field: FieldName): ReactNode => {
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
  const itemsOf = (fields: readonly FieldName[]): ReactNode =>
    fields.map((field) => (
      <Col key={field} xs={12} xl={6}>
        <Field name={field} label={t(`signing.${field}`)}>
          {inputOf(field)}
        </Field>
      </Col>
    ));
  const save = async (values: ConsentSettings, version: number) => {
    const filled = Object.entries(values).filter(([, value]) => value !== '');
    const body = { ...(Object.fromEntries(filled) as ConsentSettings), version };
    const saved = await callApi('POST /api/consents/settings', { body });
    form.resetFields([...SIGNING_SECRETS]);
    return saved;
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
    <PageForm
      name="signing"
      form={form}
      mayEdit={mayChange}
      initial={initial}
      version={view.version}
      save={save}
      reload={() => client.invalidateQueries({ queryKey: ['consents', 'settings'] })}
      savedText={t('signing.saved')}
      extra={
        view.settings !== null && (
          <Button disabled={isBusy} onClick={test}>
            {t('signing.test')}
          </Button>
        )
      }
    >
      {sms.data?.settings.isEnabled === false && <Notice type="warning" title={t('error.SMS_DISABLED')} />}
      <Row gutter={16}>
        {(['zh', 'en'] as const).map((language) => (
          <Col key={language} xs={12} xl={6}>
            <TextField name={['hospital', language]} label={t(`signing.hospital.${language}`)} />
          </Col>
        ))}
        <PublicAddressField span={12} name="publicUrl" />
        {itemsOf(LINK_FIELDS)}
      </Row>
      <RadioField
        name="provider"
        label={t('signing.provider')}
        extra={t(`signingProvider.${provider}.help`)}
        optionType="button"
        buttonStyle="solid"
        options={codeOptions(t, 'signingProvider', SIGNING_PROVIDERS)}
      />
      <Row gutter={16}>{itemsOf([...PROVIDER_FIELDS[provider], ...TRUST_FIELDS])}</Row>
      {notice}
    </PageForm>
  );
}

export function SigningSettings(): ReactNode {
  const query = useApi('GET /api/consents/settings');
  return <QueryResult query={query}>{(view) => <SettingsForm view={view} />}</QueryResult>;
}
