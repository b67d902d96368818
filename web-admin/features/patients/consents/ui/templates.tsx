/** Lists the templates, and edits one in both languages. */
import { useQueryClient } from '@tanstack/react-query';
import { Button, Col, Form, Row, Select } from 'antd';
import { useState, type ReactNode } from 'react';
import { CONSENT_OFFICERS } from '#appliance/business/patients/consents/model/roles.ts';
import type { ConsentTemplate, TemplateChange } from '#appliance/business/patients/consents/schemas.ts';
import { nextId } from '#cluster/base/next-id.ts';
import { CONSENT_KINDS } from '#cluster/schema/consent-types.ts';
import type { ConsentText } from '#cluster/schema/consents.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { SelectField, SwitchField, TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { hasRole, useHasRole, useSite } from '#web-admin/ui/site-context.ts';
import { column, DataTable, type Column } from '#web-admin/ui/table.tsx';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { SAMPLE_TEMPLATES } from '#appliance/business/patients/consents/model/sample-templates.ts';
import { TEMPLATES_KEY, useTemplates } from './common.tsx';

function Editor({
  edited,
  close,
}: {
  readonly edited: ConsentTemplate | 'new';
  readonly close: () => void;
}): ReactNode {
  const { t, language, dateTime } = useTranslator();
  const [form] = Form.useForm<TemplateChange>();
  const mayChange = useHasRole(...CONSENT_OFFICERS);
  const known = edited === 'new' ? undefined : edited;
  const { data } = useTemplates();
  const id = known?.id ?? nextId('consent', data?.templates ?? []);
  const { data: versions = [] } = useApi('GET /api/consent-templates/:id', {
    params: { id },
    enabled: known !== undefined,
  });
  const sources: readonly (ConsentText & { readonly label: string })[] = [
    ...versions.map((one) => ({
      ...one,
      label: `v${String(one.version)} ${dateTime(one.changedWallMs)} ${one.changedBy}`,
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
      ? callApi('POST /api/consent-templates', { body: { ...values, id, version: known?.version ?? 0 } })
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
        <SelectField
          span={9}
          name="kind"
          label={t('consents.kind')}
          disabled={!mayChange}
          options={codeOptions(t, 'consentKind', CONSENT_KINDS)}
        />
        <Col span={12}>
          <Form.Item label={t('consents.load')} htmlFor="template-source">
            <Select<number>
              id="template-source"
              options={sources.map(({ label }, value) => ({ value, label }))}
              onChange={load}
            />
          </Form.Item>
        </Col>
        <SwitchField span={3} name="isEnabled" label={t('consents.enabled')} disabled={!mayChange} />
        {(['zh', 'en'] as const).map((one) => (
          <Col key={one} span={12}>
            <TextField
              name={['titles', one]}
              label={t(`consents.title.${one}`)}
              readOnly={!mayChange}
              maxLength={100}
            />
            <TextAreaField
              name={['texts', one]}
              label={t(`consents.text.${one}`)}
              readOnly={!mayChange}
              rows={11}
            />
          </Col>
        ))}
      </Row>
      <p className="hint">{t('consents.templateHelp')}</p>
    </FormFrame>
  );
}

export function Templates(): ReactNode {
  const { t, language, dateTime } = useTranslator();
  const { account } = useSite();
  const client = useQueryClient();
  const [edited, setEdited] = useState<ConsentTemplate | 'new'>();
  const columns: Column<ConsentTemplate>[] = [
    column(t('consents.form'), (one) => (
      <SmallButton type="link" onClick={() => setEdited(one)}>
        {one.titles[language]}
      </SmallButton>
    )),
    column(t('consents.kind'), (one) => t(`consentKind.${one.kind}`)),
    column(t('consents.version'), 'version'),
    column(t('consents.changed'), (one) => `${dateTime(one.changedWallMs)} ${one.changedBy}`),
    column(t('consents.state'), (one) => t(one.isEnabled ? 'consents.enabled' : 'consents.disabled')),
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
        {({ templates }) => <DataTable rowKey="id" columns={columns} rows={templates} />}
      </QueryResult>
      {edited !== undefined && <Editor edited={edited} close={close} />}
    </>
  );
}
