/** Edits the gateway, the limits and the templates. */
import { useQueryClient } from '@tanstack/react-query';
import {
  Alert,
  App,
  Button,
  Col,
  Form,
  Input,
  InputNumber,
  Radio,
  Row,
  Space,
  Switch,
  Typography,
} from 'antd';
import { useState, type ReactNode } from 'react';
import type { SmsSettingsView } from '#cluster/contracts/sms.ts';
import type { SmsGatewaySettings, SmsSettings } from '#firmware-config/schema/sms.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { SendDialog } from './send-dialog.tsx';

type Kind = SmsGatewaySettings['kind'];
type Field = Exclude<keyof SmsGatewaySettings, 'kind'>;

const FIELDS: Readonly<Record<Kind, readonly Field[]>> = {
  smpp: [
    'host',
    'port',
    'account',
    'secret',
    'systemType',
    'sender',
    'isTls',
    'hasCountryCode',
    'caCertificate',
  ],
  http: [
    'url',
    'body',
    'account',
    'secret',
    'authorization',
    'sender',
    'successText',
    'hasCountryCode',
    'caCertificate',
  ],
  aliyun: ['account', 'secret'],
  tencent: ['account', 'secret', 'appId', 'region'],
};
const WIDE: readonly Field[] = ['url', 'body', 'caCertificate'];
const URL_EXAMPLE = 'https://sms.example.org/send?user={account}&password={secret}&to={number}&text={text}';

/** Leaves out the empty fields, which the API does not accept. */
function withoutEmpty(values: SmsSettings): SmsSettings {
  const json = JSON.stringify(values, (_, value: unknown) =>
    value === '' || value === null ? undefined : value,
  );
  return JSON.parse(json) as SmsSettings;
}

function inputOf(field: Field): ReactNode {
  if (field === 'port') return <InputNumber precision={0} />;
  if (field === 'isTls' || field === 'hasCountryCode') return <Switch />;
  if (field === 'secret') return <Input.Password autoComplete="new-password" />;
  if (field === 'url') return <Input placeholder={URL_EXAMPLE} />;
  return WIDE.includes(field) ? <Input.TextArea rows={1} /> : <Input autoComplete="off" />;
}

function GatewayFields({ kind, view }: { readonly kind: Kind; readonly view: SmsSettingsView }): ReactNode {
  const t = useTexts();
  return (
    <>
      <Alert type="info" showIcon className="gap-below" title={t(`smsKindHelp.${kind}`)} />
      <Row gutter={16}>
        {FIELDS[kind].map((field) => (
          <Col key={field} span={WIDE.includes(field) ? 24 : 6}>
            <Form.Item
              name={['gateway', field]}
              label={t(`smsField.${field}`)}
              extra={field === 'secret' && view.hasSecret ? t('sms.secretKept') : undefined}
            >
              {inputOf(field)}
            </Form.Item>
          </Col>
        ))}
      </Row>
      {kind === 'http' && view.callbackToken !== '' && (
        <p>
          {t('sms.callback')}{' '}
          <Typography.Text code copyable>
            {`${window.location.origin}/api/sms/callback?token=${view.callbackToken}`}
          </Typography.Text>
        </p>
      )}
    </>
  );
}

function Templates(): ReactNode {
  const t = useTexts();
  return (
    <Form.List name="templates">
      {(rows, { add, remove }) => (
        <>
          <h2>{t('sms.templates')}</h2>
          <p className="hint">{t('sms.templateHelp', { example: '{date}' })}</p>
          {rows.map(({ key, name }) => (
            <Row key={key} gutter={16} align="middle">
              {(['id', 'name', 'text', 'providerId'] as const).map((field) => (
                <Col key={field} span={{ id: 3, name: 6, text: 9, providerId: 4 }[field]}>
                  <Form.Item name={[name, field]} label={t(`smsTemplate.${field}`)}>
                    {field === 'text' ? <Input.TextArea rows={2} /> : <Input />}
                  </Form.Item>
                </Col>
              ))}
              <Button size="small" onClick={() => remove(name)}>
                {t('sms.removeTemplate')}
              </Button>
            </Row>
          ))}
          <Button className="gap-below" onClick={() => add({})}>
            {t('sms.addTemplate')}
          </Button>
        </>
      )}
    </Form.List>
  );
}

function ReportPortal({ hasKey }: { readonly hasKey: boolean }): ReactNode {
  const t = useTexts();
  return (
    <>
      <h2>{t('sms.portal')}</h2>
      <p className="hint">{t('sms.portalHelp', { token: '{token}' })}</p>
      <Row gutter={16}>
        <Col span={9}>
          <Form.Item name={['reportPortal', 'url']} label={t('sms.portalUrl')}>
            <Input placeholder="https://reports.example.org/open?t={token}" />
          </Form.Item>
        </Col>
        <Col span={7}>
          <Form.Item
            name={['reportPortal', 'key']}
            label={t('sms.portalKey')}
            extra={hasKey ? t('sms.secretKept') : undefined}
          >
            <Input.Password autoComplete="new-password" />
          </Form.Item>
        </Col>
        <Col span={4}>
          <Form.Item name={['reportPortal', 'validMinutes']} label={t('sms.portalMinutes')}>
            <InputNumber precision={0} placeholder="30" />
          </Form.Item>
        </Col>
        <Col span={4}>
          <Form.Item name={['reportPortal', 'templateId']} label={t('sms.portalTemplate')}>
            <Input />
          </Form.Item>
        </Col>
      </Row>
    </>
  );
}

function TestDialog({
  settings,
  close,
}: {
  readonly settings: SmsSettings;
  readonly close: () => void;
}): ReactNode {
  const t = useTexts();
  const { modal } = App.useApp();
  return (
    <SendDialog
      title={t('sms.test')}
      settings={settings}
      close={close}
      send={async (body) => {
        const { state, problem } = await callApi('POST /api/sms/test', { body });
        void modal[state === 'sent' ? 'success' : 'error']({
          title: t(`smsTest.${state}`),
          content: problem,
        });
      }}
    />
  );
}

export function SettingsForm({ view }: { readonly view: SmsSettingsView }): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const client = useQueryClient();
  const [form] = Form.useForm<SmsSettings>();
  // A background refresh must not make this form look like an edit of another user's newer version.
  const [version, setVersion] = useState(view.version);
  const [isTesting, setTesting] = useState(false);
  const kind = (Form.useWatch(['gateway', 'kind'], form) as Kind | undefined) ?? view.settings.gateway.kind;
  const { isBusy, notice, send } = useSubmission(form);
  const save = async (values: SmsSettings): Promise<number> => {
    await callApi('POST /api/sms/settings', { body: { ...withoutEmpty(values), version } });
    await client.invalidateQueries({ queryKey: ['sms'] });
    return client.getQueryData<SmsSettingsView>(['sms', 'settings'])?.version ?? version;
  };
  const onSaved = (saved: number): void => {
    setVersion(saved);
    form.setFieldValue(['gateway', 'secret'], '');
    form.setFieldValue(['reportPortal', 'key'], '');
    void message.success(t('sms.saved'));
  };
  return (
    <>
      <Form
        name="sms"
        form={form}
        layout="vertical"
        initialValues={view.settings}
        onFinish={(values) => send(() => save(values), onSaved)}
      >
        <Space wrap size={[24, 0]} align="start">
          <Form.Item name="isEnabled" label={t('sms.isEnabled')}>
            <Switch />
          </Form.Item>
          <Form.Item name={['gateway', 'kind']} label={t('sms.kind')}>
            <Radio.Group
              optionType="button"
              buttonStyle="solid"
              options={(Object.keys(FIELDS) as Kind[]).map((value) => ({
                value,
                label: t(`smsKind.${value}`),
              }))}
            />
          </Form.Item>
          <Form.Item name="signature" label={t('sms.signature')}>
            <Input prefix="【" suffix="】" />
          </Form.Item>
          <Form.Item name="perSecond" label={t('sms.perSecond')}>
            <InputNumber precision={0} />
          </Form.Item>
          <Form.Item name="perNumberPerDay" label={t('sms.perNumberPerDay')}>
            <InputNumber precision={0} />
          </Form.Item>
        </Space>
        <GatewayFields kind={kind} view={view} />
        <Templates />
        <ReportPortal hasKey={view.hasPortalKey === true} />
        {notice}
        <div>
          <Space>
            <Button type="primary" htmlType="submit" loading={isBusy}>
              {t('common.save')}
            </Button>
            <Button disabled={!view.settings.isEnabled} onClick={() => setTesting(true)}>
              {t('sms.test')}
            </Button>
          </Space>
        </div>
      </Form>
      {isTesting && <TestDialog settings={view.settings} close={() => setTesting(false)} />}
    </>
  );
}
