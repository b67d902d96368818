/** Edits the gateway, the limits and the templates. */
import { useQueryClient } from '@tanstack/react-query';
import { Button, Form, Input, InputNumber, Row, Select, Space, Switch } from 'antd';
import { useState, type ReactNode } from 'react';
import {
  CHANGE_TEMPLATE,
  CODE_TEMPLATE,
  LONG_CODE_TEMPLATE,
  NOTICE_TEMPLATE,
  TEXT_TEMPLATE,
} from '#appliance/business/channels/sms/model/abilities.ts';
import {
  isFetching,
  PROVIDERS,
  takesCallbacks,
  type GatewayField,
  type ProviderKind,
} from '#appliance/business/channels/sms/model/providers.ts';
import type { CatalogueRow, SmsSettingsView } from '#appliance/business/channels/sms/schemas.ts';
import { nextId } from '#cluster/base/next-id.ts';
import type { SmsSettings } from '#cluster/schema/sms.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import {
  Field,
  IntegerField,
  PasswordField,
  RadioField,
  SelectField,
  SwitchField,
  TextField,
} from '#web-admin/ui/fields.tsx';
import { PageForm, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { CallbackToken } from './callback-token.tsx';
import { TestDialog } from './test-dialog.tsx';

const WIDE: readonly GatewayField[] = ['url', 'body', 'caCertificate', 'callbackSources'];
const LIST = <Select mode="tags" open={false} suffix={null} tokenSeparators={[' ', ',', '，']} />;

const DEFAULTS: Readonly<Partial<Record<GatewayField, string>>> = {
  replyFromName: 'from',
  replyTextName: 'text',
  replyIdName: 'id',
  receiptIdName: 'id',
  receiptStatusName: 'status',
};

function inputOf(field: GatewayField, kind: ProviderKind): ReactNode {
  if (field === 'port') return <InputNumber precision={0} />;
  if (field === 'valueLengthMax')
    return <InputNumber precision={0} placeholder={String(PROVIDERS[kind].valueLengthMax)} />;
  if (field === 'isTls' || field === 'hasCountryCode') return <Switch />;
  if (field === 'callbackSources') return LIST;
  if (field === 'secret') return <Input.Password autoComplete="new-password" />;
  if (field === 'url') return <Input placeholder={PROVIDERS[kind].urlExample} />;
  return WIDE.includes(field) ? (
    <Input.TextArea rows={1} />
  ) : (
    <Input autoComplete="off" placeholder={DEFAULTS[field]} />
  );
}

function GatewayFields({
  kind,
  isFetched,
  view,
}: {
  readonly kind: ProviderKind;
  readonly isFetched: boolean;
  readonly view: SmsSettingsView;
}): ReactNode {
  const t = useTexts();
  const { required, optional, queueFields } = PROVIDERS[kind];
  const rest = isFetching({ kind, isFetched })
    ? [...(queueFields ?? []), ...optional.filter((field) => field !== 'callbackSources')]
    : optional;
  return (
    <>
      <Notice type="info" title={t(`smsKindHelp.${kind}`)} />
      {queueFields && <SwitchField name={['gateway', 'isFetched']} label={t('smsField.isFetched')} />}
      <Row gutter={16}>
        {[...required, ...rest].map((field) => (
          <Field
            key={field}
            span={WIDE.includes(field) ? 24 : 6}
            name={['gateway', field]}
            label={t(`smsField.${field}`)}
            extra={field === 'secret' && view.hasSecret ? t('sms.secretKept') : undefined}
          >
            {inputOf(field, kind)}
          </Field>
        ))}
      </Row>
    </>
  );
}

/** Wardline finds these templates by their IDs. */
const OWN_TEMPLATES = [TEXT_TEMPLATE.id, CODE_TEMPLATE, LONG_CODE_TEMPLATE, CHANGE_TEMPLATE, NOTICE_TEMPLATE];

function useTemplates(): SmsSettings['templates'] {
  return Form.useWatch<SmsSettings['templates'] | undefined>('templates', { preserve: true }) ?? [];
}

function Templates({
  saved,
  catalogue,
}: {
  readonly saved: SmsSettings['templates'];
  readonly catalogue: readonly CatalogueRow[];
}): ReactNode {
  const t = useTexts();
  const templates = useTemplates();
  // A campaign may still name a template that is being removed.
  const newId = nextId('template', [...saved, ...templates]);
  const usesOf = (id = newId) =>
    [
      { value: OWN_TEMPLATES.includes(id) ? newId : id, use: 'other' },
      ...OWN_TEMPLATES.map((value) => ({ value, use: value })),
    ].map(({ value, use }) => ({ value, label: `${codeText(t, 'smsTemplateUse', use)} (${value})` }));
  const missing = catalogue.filter(
    ({ id, text, state }) =>
      state === 'missing' && !templates.some((one) => one.id === id || one.text === text),
  );
  return (
    <Form.List name="templates">
      {(rows, { add, remove }) => (
        <>
          <h2>{t('sms.templates')}</h2>
          <p className="hint">{t('sms.templateHelp', { example: '{date}' })}</p>
          {rows.map(({ key, name }) => (
            <Row key={key} gutter={16} align="middle">
              <SelectField
                span={5}
                name={[name, 'id']}
                label={t('smsTemplate.use')}
                popupMatchSelectWidth={false}
                options={usesOf(templates[name]?.id)}
              />
              {(['name', 'text', 'providerId'] as const).map((field) => (
                <Field
                  key={field}
                  span={{ name: 5, text: 8, providerId: 4 }[field]}
                  name={[name, field]}
                  label={t(`smsTemplate.${field}`)}
                >
                  {field === 'text' ? <Input.TextArea rows={2} /> : <Input />}
                </Field>
              ))}
              <SmallButton onClick={() => remove(name)}>{t('sms.removeTemplate')}</SmallButton>
            </Row>
          ))}
          <Space className="gap-below">
            <Button onClick={() => add({ id: newId })}>{t('sms.addTemplate')}</Button>
            {missing.length > 0 && (
              <Button
                onClick={() => {
                  for (const { id, text } of missing)
                    add({ id, name: codeText(t, 'smsTemplateUse', id), text });
                }}
              >
                {t('sms.addMissing', { count: missing.length })}
              </Button>
            )}
          </Space>
        </>
      )}
    </Form.List>
  );
}

function ReportPortal({ hasKey }: { readonly hasKey: boolean }): ReactNode {
  const t = useTexts();
  const templates = useTemplates();
  return (
    <>
      <h2>{t('sms.portal')}</h2>
      <p className="hint">{t('sms.portalHelp', { token: '{token}' })}</p>
      <Row gutter={16}>
        <TextField
          span={9}
          name={['reportPortal', 'url']}
          label={t('sms.portalUrl')}
          placeholder="https://reports.example.org/open?t={token}"
        />
        <PasswordField
          span={7}
          name={['reportPortal', 'key']}
          label={t('sms.portalKey')}
          extra={hasKey ? t('sms.secretKept') : undefined}
        />
        <IntegerField
          span={4}
          name={['reportPortal', 'validMinutes']}
          label={t('sms.portalMinutes')}
          placeholder="30"
        />
        <SelectField
          span={4}
          name={['reportPortal', 'templateId']}
          label={t('sms.portalTemplate')}
          allowClear
          options={templates.map(({ id, name }) => ({ value: id, label: name }))}
        />
      </Row>
    </>
  );
}

export function SettingsForm({
  view,
  catalogue,
}: {
  readonly view: SmsSettingsView;
  readonly catalogue: readonly CatalogueRow[];
}): ReactNode {
  const t = useTexts();
  const client = useQueryClient();
  const [form] = Form.useForm<SmsSettings>();
  const [isTesting, setTesting] = useState(false);
  const kind =
    (Form.useWatch(['gateway', 'kind'], form) as ProviderKind | undefined) ?? view.settings.gateway.kind;
  const isFetched = Form.useWatch(['gateway', 'isFetched'], form) === true;
  const reload = () => client.invalidateQueries({ queryKey: ['sms'] });
  const save = async (values: SmsSettings, version: number) => {
    const saved = await callApi('POST /api/sms/settings', { body: { ...withoutBlanks(values), version } });
    form.setFieldValue(['gateway', 'secret'], '');
    form.setFieldValue(['reportPortal', 'key'], '');
    return saved;
  };
  return (
    <>
      <PageForm
        name="sms"
        form={form}
        initial={view.settings}
        version={view.version}
        save={save}
        reload={reload}
        savedText={t('sms.saved')}
        extra={
          <Button disabled={!view.settings.isEnabled} onClick={() => setTesting(true)}>
            {t('sms.test')}
          </Button>
        }
      >
        <Space wrap size={[24, 0]} align="start">
          <SwitchField name="isEnabled" label={t('sms.isEnabled')} />
          <RadioField
            name={['gateway', 'kind']}
            label={t('sms.kind')}
            optionType="button"
            buttonStyle="solid"
            options={codeOptions(t, 'smsKind', Object.keys(PROVIDERS) as ProviderKind[])}
          />
          <TextField name="signature" label={t('sms.signature')} prefix="【" suffix="】" />
          <IntegerField name="perSecond" label={t('sms.perSecond')} />
          <IntegerField name="perNumberPerDay" label={t('sms.perNumberPerDay')} />
        </Space>
        <GatewayFields kind={kind} isFetched={isFetched} view={view} />
        <SwitchField name={['gateway', 'isOneWay']} label={t('smsField.isOneWay')} />
        {takesCallbacks({ kind, isFetched }) && kind === view.settings.gateway.kind && (
          <CallbackToken view={view} done={() => void reload()} />
        )}
        <h2>{t('sms.reach')}</h2>
        <p className="hint">{t('sms.reachHelp')}</p>
        <Row gutter={16}>
          <IntegerField span={6} name="recipientsPerUser" label={t('sms.recipientsPerUser')} />
          <IntegerField span={8} name="freeTextRecipientsPerKey" label={t('sms.freeTextRecipientsPerKey')} />
          <Field span={10} name="foreignPrefixes" label={t('sms.foreignPrefixes')}>
            {LIST}
          </Field>
        </Row>
        <Templates saved={view.settings.templates} catalogue={catalogue} />
        <ReportPortal hasKey={view.hasPortalKey === true} />
      </PageForm>
      <TestDialog view={view} isWriting={isTesting} close={() => setTesting(false)} />
    </>
  );
}
