/** Lists the templates, and edits one in both languages. */
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Button, Col, Form, Input, Row, Select, Switch, Table } from 'antd';
import { useState, type ReactNode } from 'react';
import { CONSENT_KINDS } from '#firmware-config/schema/consent-types.ts';
import type { ConsentText } from '#firmware-config/schema/consents.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { timeText } from '#web-admin/ui/clock.ts';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n } from '#web-admin/ui/i18n.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { hasRole, useSite } from '#web-admin/ui/site-context.ts';
import type { ConsentTemplate, TemplateChange } from '../api.ts';
import { CONSENT_OFFICERS } from '../model/roles.ts';
import { SAMPLE_TEMPLATES } from '../model/sample-templates.ts';
import { TEMPLATES_KEY, useTemplates } from './common.tsx';

function Editor({
  edited,
  close,
}: {
  readonly edited: ConsentTemplate | 'new';
  readonly close: () => void;
}): ReactNode {
  const { t, language } = useI18n();
  const { account, settings } = useSite();
  const [form] = Form.useForm<TemplateChange>();
  const mayChange = hasRole(account, ...CONSENT_OFFICERS);
  const known = edited === 'new' ? undefined : edited;
  const id = known?.id ?? '';
  const { data: versions = [] } = useQuery({
    queryKey: [...TEMPLATES_KEY, id],
    queryFn: () => callApi('GET /api/consent-templates/:id', { params: { id } }),
    enabled: known !== undefined,
  });
  const sources: readonly (ConsentText & { readonly label: string })[] = [
    ...versions.map((one) => ({
      ...one,
      label: `v${String(one.version)} ${timeText(one.changedWallMs, settings.zone, true)} ${one.changedBy}`,
    })),
    ...Object.values(SAMPLE_TEMPLATES).map((one) => ({
      ...one,
      label: t('consents.sample', { title: one.titles[language] }),
    })),
  ];
  const load = (index: number): void => {
    const source = sources[index];
    if (source !== undefined)
      form.setFieldsValue({ kind: source.kind, titles: source.titles, texts: source.texts });
  };
  const save = (values: TemplateChange): Promise<unknown> =>
    mayChange
      ? callApi('POST /api/consent-templates', { body: { ...values, version: known?.version ?? 0 } })
      : Promise.resolve();
  return (
    <FormFrame<TemplateChange>
      title={known?.titles[language] ?? t('consents.newTemplate')}
      saveText={t(mayChange ? 'consents.saveVersion' : 'consents.close')}
      width={1000}
      form={form}
      initial={known ?? { kind: 'treatment', isEnabled: true }}
      send={save}
      close={close}
    >
      <Row gutter={16}>
        <Col span={6}>
          <Form.Item name="id" label={t('consents.templateId')}>
            <Input readOnly={known !== undefined} />
          </Form.Item>
        </Col>
        <Col span={6}>
          <Form.Item name="kind" label={t('consents.kind')}>
            <Select
              disabled={!mayChange}
              options={CONSENT_KINDS.map((value) => ({ value, label: t(`consentKind.${value}`) }))}
            />
          </Form.Item>
        </Col>
        <Col span={9}>
          <Form.Item label={t('consents.load')} htmlFor="template-source">
            <Select<number>
              id="template-source"
              options={sources.map(({ label }, value) => ({ value, label }))}
              onChange={load}
            />
          </Form.Item>
        </Col>
        <Col span={3}>
          <Form.Item name="isEnabled" label={t('consents.enabled')}>
            <Switch disabled={!mayChange} />
          </Form.Item>
        </Col>
        {(['zh', 'en'] as const).map((one) => (
          <Col key={one} span={12}>
            <Form.Item name={['titles', one]} label={t(`consents.title.${one}`)}>
              <Input readOnly={!mayChange} maxLength={100} />
            </Form.Item>
            <Form.Item name={['texts', one]} label={t(`consents.text.${one}`)}>
              <Input.TextArea readOnly={!mayChange} rows={11} />
            </Form.Item>
          </Col>
        ))}
      </Row>
      <p className="hint">{t('consents.templateHelp')}</p>
    </FormFrame>
  );
}

export function Templates(): ReactNode {
  const { t, language } = useI18n();
  const { account, settings } = useSite();
  const client = useQueryClient();
  const [edited, setEdited] = useState<ConsentTemplate | 'new'>();
  const columns = [
    {
      title: t('consents.form'),
      render: (one: ConsentTemplate) => (
        <Button type="link" size="small" onClick={() => setEdited(one)}>
          {one.titles[language]}
        </Button>
      ),
    },
    { title: t('consents.kind'), render: (one: ConsentTemplate) => t(`consentKind.${one.kind}`) },
    { title: t('consents.version'), dataIndex: 'version' },
    {
      title: t('consents.changed'),
      render: (one: ConsentTemplate) =>
        `${timeText(one.changedWallMs, settings.zone, true)} ${one.changedBy}`,
    },
    {
      title: t('consents.state'),
      render: (one: ConsentTemplate) => t(one.isEnabled ? 'consents.enabled' : 'consents.disabled'),
    },
  ];
  const close = (): void => {
    setEdited(undefined);
    void client.invalidateQueries({ queryKey: TEMPLATES_KEY });
  };
  return (
    <>
      {hasRole(account, ...CONSENT_OFFICERS) && (
        <Button type="primary" className="gap-below" onClick={() => setEdited('new')}>
          {t('consents.newTemplate')}
        </Button>
      )}
      <QueryResult
        query={useTemplates()}
        isEmpty={({ templates }) => templates.length === 0}
        emptyText={t('consents.noTemplates')}
      >
        {({ templates }) => (
          <Table size="small" rowKey="id" columns={columns} dataSource={templates} pagination={false} />
        )}
      </QueryResult>
      {edited !== undefined && <Editor edited={edited} close={close} />}
    </>
  );
}
