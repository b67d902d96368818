/** The dialog that adds or edits an alert channel. */
import { Alert, Col, Form, Input, InputNumber, Radio, Row, Select, Switch } from 'antd';
import type { ReactNode } from 'react';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import type { ChannelInput, ChannelView } from '../api.ts';

const KINDS = ['email', 'sms', 'webhook', 'wecom', 'dingtalk'] as const;
const LANGUAGES = [
  { value: 'zh', label: '中文' },
  { value: 'en', label: 'English' },
];

/** Trims pasted text, except for the password, and leaves out the empty fields. */
function bodyOf(values: ChannelInput): ChannelInput {
  const trimmed = Object.entries<unknown>(values).map(([name, value]) => [
    name,
    typeof value === 'string' && name !== 'password' ? value.trim() : value,
  ]);
  return Object.fromEntries(trimmed.filter(([, value]) => value !== '' && value !== null)) as ChannelInput;
}

function MailFields({ kept }: { readonly kept: string | undefined }): ReactNode {
  const t = useTexts();
  const securities = [
    { value: 'starttls', label: 'STARTTLS' },
    { value: 'tls', label: 'TLS' },
    { value: 'none', label: t('channels.noEncryption') },
  ];
  return (
    <Row gutter={12}>
      <Col span={12}>
        <Form.Item name="host" label={t('channels.host')}>
          <Input placeholder="smtp.example.org" />
        </Form.Item>
      </Col>
      <Col span={5}>
        <Form.Item name="port" label={t('channels.port')}>
          <InputNumber precision={0} />
        </Form.Item>
      </Col>
      <Col span={7}>
        <Form.Item name="security" label={t('channels.security')}>
          <Select options={securities} />
        </Form.Item>
      </Col>
      <Col span={12}>
        <Form.Item name="username" label={t('channels.username')}>
          <Input autoComplete="off" />
        </Form.Item>
      </Col>
      <Col span={12}>
        <Form.Item name="password" label={t('channels.password')} extra={kept}>
          <Input.Password autoComplete="new-password" />
        </Form.Item>
      </Col>
      <Col span={12}>
        <Form.Item name="from" label={t('channels.from')}>
          <Input placeholder="wardline@example.org" />
        </Form.Item>
      </Col>
      <Col span={12}>
        <Form.Item name="to" label={t('channels.to')}>
          <Select mode="tags" open={false} suffix={null} tokenSeparators={[',', ';', ' ', '，', '；']} />
        </Form.Item>
      </Col>
    </Row>
  );
}

function WebhookFields(props: {
  readonly kind: ChannelInput['kind'];
  readonly kept: string | undefined;
}): ReactNode {
  const { kind, kept } = props;
  const t = useTexts();
  return (
    <>
      {kind === 'webhook' ? null : (
        <Alert type="info" showIcon className="gap-below" title={t('channels.untested')} />
      )}
      <Form.Item name="url" label={t('channels.url')} extra={kept}>
        <Input autoComplete="off" placeholder="https://" />
      </Form.Item>
      {kind === 'wecom' ? null : (
        <Form.Item name="secret" label={t('channels.secret')} extra={kept}>
          <Input.Password autoComplete="new-password" />
        </Form.Item>
      )}
    </>
  );
}

export function ChannelForm(props: {
  readonly saved: ChannelView | undefined;
  readonly close: () => void;
}): ReactNode {
  const { saved, close } = props;
  const { t, language } = useI18n();
  const [form] = Form.useForm<ChannelInput>();
  const kind = Form.useWatch((values: Partial<ChannelInput>) => values.kind, form) ?? saved?.kind ?? 'email';
  const kept = saved === undefined ? undefined : t('channels.kept');
  const send = (values: ChannelInput): Promise<unknown> =>
    saved === undefined
      ? callApi('POST /api/alert-channels', { body: bodyOf(values) })
      : callApi('POST /api/alert-channels/:channelId', {
          params: { channelId: saved.channelId },
          body: bodyOf(values),
        });
  return (
    <FormFrame<ChannelInput>
      title={saved?.name ?? t('channels.add')}
      form={form}
      initial={
        saved ?? {
          kind: 'email',
          language,
          severity: 'warning',
          isEnabled: true,
          port: 587,
          security: 'starttls',
        }
      }
      send={send}
      close={close}
    >
      <Form.Item name="kind" label={t('channels.kind')}>
        <Radio.Group
          optionType="button"
          buttonStyle="solid"
          disabled={saved !== undefined}
          options={KINDS.map((value) => ({ value, label: t(`channelKind.${value}`) }))}
        />
      </Form.Item>
      <Form.Item name="name" label={t('channels.name')}>
        <Input maxLength={60} />
      </Form.Item>
      {kind === 'sms' ? (
        <Form.Item name="numbers" label={t('sms.number')} extra={t('channels.smsHelp')}>
          <Select mode="tags" open={false} suffix={null} tokenSeparators={[',', ';', ' ', '，', '；']} />
        </Form.Item>
      ) : (
        <>
          {kind === 'email' ? <MailFields kept={kept} /> : <WebhookFields kind={kind} kept={kept} />}
          <Form.Item name="caCertificate" label={t('channels.caCertificate')}>
            <Input.TextArea rows={1} />
          </Form.Item>
        </>
      )}
      <Row gutter={12}>
        <Col span={10}>
          <Form.Item name="severity" label={t('channels.severity')}>
            <Select
              options={(['warning', 'critical'] as const).map((value) => ({
                value,
                label: t(`channels.severity.${value}`),
              }))}
            />
          </Form.Item>
        </Col>
        <Col span={9}>
          <Form.Item name="language" label={t('channels.language')}>
            <Select options={LANGUAGES} />
          </Form.Item>
        </Col>
        <Col span={5}>
          <Form.Item name="isEnabled" label={t('channels.isEnabled')}>
            <Switch />
          </Form.Item>
        </Col>
      </Row>
    </FormFrame>
  );
}
