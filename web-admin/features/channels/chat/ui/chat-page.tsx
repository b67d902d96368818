/** Page for the web chat: its state, the snippet that embeds it, and its settings. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import {
  Alert,
  App,
  Badge,
  Button,
  Card,
  Col,
  Flex,
  Form,
  Input,
  InputNumber,
  QRCode,
  Row,
  Select,
  Space,
  Statistic,
  Switch,
  Typography,
} from 'antd';
import { useState, type ReactNode } from 'react';
import type { ChatSettings } from '#firmware-config/schema/chat.ts';
import { OPERATOR_ROLES } from '#web-admin/auth/model/roles.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { useSubmission } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';

interface View {
  readonly version: number;
  readonly settings: ChatSettings;
}

/** The form has one line for each entry of a list. */
type Fields = Omit<ChatSettings, 'allowedOrigins' | 'trustedProxies'> &
  Record<'allowedOrigins' | 'trustedProxies', string>;

const REFRESH_MS = 10_000;
const LANGUAGES = ['zh', 'en'] as const;

const listOf = (text: string): string[] => text.split(/[\s,，]+/).filter(Boolean);

function Status(): ReactNode {
  const t = useTexts();
  const query = useQuery({
    queryKey: ['chat', 'status'],
    queryFn: () => callApi('GET /api/chat/status'),
    refetchInterval: REFRESH_MS,
  });
  return (
    <QueryResult query={query}>
      {({ nodes, openChats, publicArticles }) => (
        <>
          <Flex wrap gap={32} className="gap-below">
            <Space orientation="vertical" size={0}>
              {nodes.map(({ nodeId, result }) => (
                <Badge
                  key={nodeId}
                  status={result?.isListening === true ? 'success' : 'error'}
                  text={`${nodeId.toUpperCase()}: ${t(result?.isListening === true ? 'webChat.listening' : 'webChat.notListening')}`}
                />
              ))}
            </Space>
            <Statistic title={t('webChat.openChats')} value={openChats} />
            <Statistic title={t('webChat.publicArticles')} value={publicArticles} />
            <Statistic
              title={t('webChat.refused')}
              value={nodes.reduce((sum, { result }) => sum + (result?.refused ?? 0), 0)}
            />
          </Flex>
          {publicArticles === 0 && (
            <Alert type="info" showIcon className="gap-below" title={t('webChat.noArticles')} />
          )}
        </>
      )}
    </QueryResult>
  );
}

function Embedding({ publicUrl }: { readonly publicUrl: string }): ReactNode {
  const t = useTexts();
  const pageUrl = `${publicUrl}/chat/`;
  return (
    <Card size="small" className="gap-below">
      <Flex gap={24} justify="space-between">
        <div>
          <Status />
          <div>
            {t('webChat.snippet')}{' '}
            <Typography.Text
              code
              copyable
            >{`<script src="${publicUrl}/chat/widget.js" async></script>`}</Typography.Text>
          </div>
          <div>
            {t('webChat.page')}{' '}
            <Typography.Link href={pageUrl} target="_blank" rel="noreferrer" underline>
              {pageUrl}
            </Typography.Link>
          </div>
        </div>
        <QRCode
          type="svg"
          size={128}
          value={pageUrl}
          color="#000"
          bgColor="#fff"
          aria-label={t('webChat.qrCode')}
        />
      </Flex>
    </Card>
  );
}

function LookupFields(): ReactNode {
  const t = useTexts();
  const { data } = useQuery({
    queryKey: ['sms', 'settings'],
    queryFn: () => callApi('GET /api/sms/settings'),
  });
  const templates = (data?.settings.templates ?? []).filter(
    ({ text }) => text.match(/\{\w+\}/g)?.join() === '{code}',
  );
  return (
    <>
      <Col span={6}>
        <Form.Item
          name="hasLookups"
          label={t('webChat.hasLookups')}
          extra={t(data?.settings.isEnabled === false ? 'webChat.noSms' : 'webChat.lookupsHelp')}
        >
          <Switch />
        </Form.Item>
      </Col>
      <Col span={6}>
        <Form.Item
          name="codeTemplateId"
          label={t('webChat.codeTemplate')}
          extra={t('webChat.codeTemplateHelp', { variable: '{code}' })}
        >
          <Select
            allowClear
            placeholder={t('webChat.freeText')}
            options={templates.map(({ id, name }) => ({ value: id, label: name }))}
          />
        </Form.Item>
      </Col>
    </>
  );
}

function SettingsForm({ view }: { readonly view: View }): ReactNode {
  const t = useTexts();
  const { message } = App.useApp();
  const client = useQueryClient();
  const mayEdit = hasRole(useSite().account, ...OPERATOR_ROLES);
  const [form] = Form.useForm<Fields>();
  // A background refresh must not make this form look like an edit of another user's newer version.
  const [version, setVersion] = useState(view.version);
  const { isBusy, notice, send } = useSubmission(form);
  const { settings } = view;
  const save = async ({ publicUrl = '', ...fields }: Fields): Promise<number> => {
    const body = {
      ...fields,
      ...(publicUrl.trim() !== '' && { publicUrl: publicUrl.trim() }),
      allowedOrigins: listOf(fields.allowedOrigins),
      trustedProxies: listOf(fields.trustedProxies),
      version,
    };
    await callApi('POST /api/chat/settings', { body });
    await client.invalidateQueries({ queryKey: ['chat'] });
    return client.getQueryData<View>(['chat', 'settings'])?.version ?? version;
  };
  const onSaved = (saved: number): void => {
    setVersion(saved);
    void message.success(t('webChat.saved'));
  };
  return (
    <Form
      name="chat"
      form={form}
      layout="vertical"
      disabled={!mayEdit}
      initialValues={{
        ...settings,
        allowedOrigins: settings.allowedOrigins.join('\n'),
        trustedProxies: settings.trustedProxies.join('\n'),
      }}
      onFinish={(values) => send(() => save(values), onSaved)}
    >
      <Row gutter={16}>
        <Col span={3}>
          <Form.Item name="isEnabled" label={t('webChat.isEnabled')}>
            <Switch />
          </Form.Item>
        </Col>
        <Col span={7}>
          <Form.Item name="publicUrl" label={t('webChat.publicUrl')} extra={t('webChat.publicUrlHelp')}>
            <Input placeholder="https://chat.hospital.example" />
          </Form.Item>
        </Col>
        {(['allowedOrigins', 'trustedProxies'] as const).map((name) => (
          <Col key={name} span={7}>
            <Form.Item name={name} label={t(`webChat.${name}`)} extra={t(`webChat.${name}Help`)}>
              <Input.TextArea rows={2} />
            </Form.Item>
          </Col>
        ))}
        <Col span={3}>
          <Form.Item name="colour" label={t('webChat.colour')}>
            <Input type="color" />
          </Form.Item>
        </Col>
        {LANGUAGES.map((language) => (
          <Col key={language} span={3}>
            <Form.Item name={['title', language]} label={t(`webChat.title.${language}`)}>
              <Input maxLength={40} />
            </Form.Item>
          </Col>
        ))}
        {LANGUAGES.map((language) => (
          <Col key={language} span={language === 'zh' ? 7 : 8}>
            <Form.Item name={['greeting', language]} label={t(`webChat.greeting.${language}`)}>
              <Input.TextArea rows={2} maxLength={300} />
            </Form.Item>
          </Col>
        ))}
        <LookupFields />
        {(['openChatsMax', 'retentionDays'] as const).map((name) => (
          <Col key={name} span={6}>
            <Form.Item name={name} label={t(`webChat.${name}`)} extra={t(`webChat.${name}Help`)}>
              <InputNumber precision={0} />
            </Form.Item>
          </Col>
        ))}
      </Row>
      {notice}
      {mayEdit && (
        <Button type="primary" htmlType="submit" loading={isBusy}>
          {t('common.save')}
        </Button>
      )}
    </Form>
  );
}

export default function ChatPage(): ReactNode {
  const t = useTexts();
  const query = useQuery({
    queryKey: ['chat', 'settings'],
    queryFn: () => callApi('GET /api/chat/settings'),
  });
  return (
    <>
      <h1>{t('nav.webChat')}</h1>
      <p className="hint">{t('webChat.help')}</p>
      <QueryResult query={query}>
        {(view) => (
          <>
            {view.settings.isEnabled ? (
              <Embedding publicUrl={view.settings.publicUrl ?? ''} />
            ) : (
              <Alert type="info" showIcon className="gap-below" title={t('webChat.disabled')} />
            )}
            <SettingsForm view={view} />
          </>
        )}
      </QueryResult>
    </>
  );
}
