/** Page for the hospital's own language model and speech server. */
import { useQueryClient } from '@tanstack/react-query';
import { Col, Form, Row } from 'antd';
import type { ReactNode } from 'react';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.ts';
import type { ModelSettings, ModelSettingsView } from '#appliance/business/patients/models/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { IntegerField, PasswordField, TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { PageForm, withoutBlanks } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Page } from '#web-admin/ui/layout.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import { UseCard } from './use-card.tsx';

function ServerFields(props: {
  readonly server: 'language' | 'voice';
  readonly view: ModelSettingsView;
  readonly children: ReactNode;
}): ReactNode {
  const { server, view, children } = props;
  const t = useTexts();
  const url = (Form.useWatch([server, 'url']) as string | undefined) ?? '';
  const help = t(url.startsWith('http:') ? 'models.unencrypted' : 'models.urlHelp');
  return (
    <Col span={12}>
      <h2>{t(`models.${server}Server`)}</h2>
      <TextField
        name={[server, 'url']}
        label={t('models.url')}
        placeholder="https://llm.hospital.example/v1"
        extra={url === '' ? undefined : help}
      />
      <Row gutter={16}>
        <TextField span={12} name={[server, 'model']} label={t('models.model')} />
        <PasswordField
          span={12}
          name={[server, 'apiKey']}
          label={t('models.apiKey')}
          placeholder={view.hasKey[server] ? t('models.keyKept') : ''}
        />
        {children}
      </Row>
      {url.startsWith('https:') && (
        <TextAreaField name={[server, 'caCertificate']} label={t('models.caCertificate')} rows={2} />
      )}
    </Col>
  );
}

function SettingsForm({ view }: { readonly view: ModelSettingsView }): ReactNode {
  const t = useTexts();
  const client = useQueryClient();
  const [form] = Form.useForm<ModelSettings>();
  const save = async (values: ModelSettings, version: number) => {
    const { language, voice, ...rest } = withoutBlanks(values);
    const servers = {
      ...(language?.url !== undefined && { language }),
      ...(voice?.url !== undefined && { voice }),
    };
    const saved = await callApi('POST /api/models/settings', { body: { ...rest, ...servers, version } });
    for (const server of ['language', 'voice'] as const) form.setFieldValue([server, 'apiKey'], '');
    return saved;
  };
  return (
    <PageForm
      name="models"
      form={form}
      initial={view.settings}
      version={view.version}
      save={save}
      reload={() => client.invalidateQueries({ queryKey: ['models'] })}
      savedText={t('models.saved')}
      mayEdit={hasRole(useSite().account, ...OPERATOR_ROLES)}
    >
      <Row gutter={16} className="gap-below">
        {(['understanding', 'notes', 'voice'] as const).map((use) => (
          <Col key={use} span={8}>
            <UseCard use={use} saved={view.settings} />
          </Col>
        ))}
      </Row>
      <Row gutter={32}>
        <ServerFields server="language" view={view}>
          <IntegerField span={12} name="understandingDeadlineMs" label={t('models.deadline')} step={100} />
        </ServerFields>
        <ServerFields server="voice" view={view}>
          <TextField span={12} name={['voice', 'chineseVoice']} label={t('models.chineseVoice')} />
          <TextField span={12} name={['voice', 'englishVoice']} label={t('models.englishVoice')} />
        </ServerFields>
      </Row>
    </PageForm>
  );
}

export default function ModelsPage(): ReactNode {
  const t = useTexts();
  const query = useApi('GET /api/models/settings');
  return (
    <Page title={t('nav.models')} help={t('models.help')}>
      <QueryResult query={query}>{(view) => <SettingsForm view={view} />}</QueryResult>
    </Page>
  );
}
