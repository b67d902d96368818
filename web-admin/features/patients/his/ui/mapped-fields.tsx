/** The connection fields of each kind of mapped interface. */
import { Form, Input, InputNumber, Select, Switch } from 'antd';
import type { ReactNode } from 'react';
import { nextId } from '#cluster/base/next-id.ts';
import { REPLY_PLACEHOLDERS } from '#cluster/schema/his-catalogue.ts';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { PUSH_PRESETS, type FormValues } from '../model/form-values.ts';
import {
  CharsetField,
  ConfigField,
  InboundFields,
  SecretField,
  TAGS,
  TEMPLATE,
  TemplateField,
} from './fields.tsx';
import { Operations } from './operation-fields.tsx';

const PROTOCOLS = [
  { value: 'soap11', label: 'SOAP 1.1' },
  { value: 'soap12', label: 'SOAP 1.2' },
  { value: 'xml', label: 'XML / HTTP' },
];
const FORMATS = [
  { value: 'xml', label: 'XML / SOAP / HL7 v3' },
  { value: 'json', label: 'JSON' },
];
const ENGINES = {
  oracle: { label: 'Oracle 12.1+', port: 1521 },
  sqlserver: { label: 'SQL Server', port: 1433 },
  mysql: { label: 'MySQL / MariaDB', port: 3306 },
  postgresql: { label: 'PostgreSQL', port: 5432 },
};

const ZONES = [...new Set(['Asia/Shanghai', 'UTC', ...Intl.supportedValuesOf('timeZone')])].map((value) => ({
  value,
}));

function ResultFields(): ReactNode {
  return (
    <div className="form-grid">
      <ConfigField name="payloadPath" />
      <ConfigField name="resultPath" />
      <ConfigField name="successCodes" />
      <ConfigField name="emptyCodes" />
    </div>
  );
}

export function SoapFields(): ReactNode {
  const t = useTexts();
  return (
    <>
      <Notice type="warning" title={t('interfaces.presetUntested')} />
      <div className="form-grid">
        <ConfigField name="url" />
        <ConfigField name="soapAction" />
        <ConfigField name="protocol">
          <Select options={PROTOCOLS} />
        </ConfigField>
        <CharsetField />
        <ConfigField name="username" />
        <SecretField name="password" />
      </div>
      <ConfigField name="envelope">
        <Input.TextArea {...TEMPLATE} />
      </ConfigField>
      <ResultFields />
      <Operations kind="soap" syntax="xml" />
    </>
  );
}

export function SqlFields(): ReactNode {
  const form = Form.useFormInstance();
  const engine: unknown = Form.useWatch(['database', 'engine'], form);
  const zone = <Select allowClear showSearch options={ZONES} />;
  return (
    <>
      <div className="form-grid">
        <ConfigField name="database.engine">
          <Select<keyof typeof ENGINES>
            options={Object.entries(ENGINES).map(([value, { label }]) => ({ value, label }))}
            onChange={(chosen) => form.setFieldValue(['database', 'port'], ENGINES[chosen].port)}
          />
        </ConfigField>
        <ConfigField name="database.name" />
        <ConfigField name="database.host" />
        <div className="form-row">
          <ConfigField name="database.port">
            <InputNumber precision={0} />
          </ConfigField>
          <ConfigField name="database.isTls">
            <Switch />
          </ConfigField>
        </div>
        <ConfigField name="database.username" />
        <SecretField name="password" />
        <CharsetField />
        <ConfigField name="database.timeZone">{zone}</ConfigField>
        {(engine === 'mysql' || engine === 'postgresql') && (
          <ConfigField name="database.sessionTimeZone">{zone}</ConfigField>
        )}
      </div>
      <Operations kind="sql" syntax="sql" />
    </>
  );
}

export function PushFields(): ReactNode {
  const t = useTexts();
  const form = Form.useFormInstance<FormValues>();
  const format = Form.useWatch('format', form) === 'json' ? 'json' : 'xml';
  return (
    <>
      <p className="hint">{t('mapping.pushHelp')}</p>
      <div className="form-grid">
        <InboundFields />
        <SecretField name="token" />
        <CharsetField />
        <ConfigField name="format">
          <Select<typeof format>
            options={FORMATS}
            onChange={(chosen) => form.setFieldsValue(PUSH_PRESETS[chosen])}
          />
        </ConfigField>
        <ConfigField name="payloadPath" />
        <ConfigField name="idPath" />
        <ConfigField name="timePath" />
        <ConfigField name="successCode" />
        <ConfigField name="failureCode" />
      </div>
      <TemplateField name={['reply']} label={t('interfaceField.reply')} placeholders={REPLY_PLACEHOLDERS} />
      {format === 'xml' && (
        <ConfigField name="envelope">
          <Input.TextArea {...TEMPLATE} />
        </ConfigField>
      )}
      <Operations kind="push" syntax={format} />
    </>
  );
}

export function HttpFields(): ReactNode {
  const t = useTexts();
  const id = nextId(
    'request',
    Form.useWatch<{ id: string }[] | undefined>('requests', { preserve: true }) ?? [],
  );
  return (
    <>
      <div className="form-grid">
        <ConfigField name="url" />
        <SecretField name="authorization" />
        <SecretField name="password" />
      </div>
      <ResultFields />
      <Operations kind="http" syntax="json" />
      <h2 className="form-heading">{t('interfaces.requests')}</h2>
      <p className="hint">{t('interfaces.requestsHelp')}</p>
      <FormRows
        name="requests"
        add="interfaces.addRequest"
        fresh={{ id, method: 'GET', needsIdentity: true }}
      >
        {(index) => {
          const row = ['requests', index] as const;
          return (
            <>
              <ConfigField row={row} name="id" />
              <ConfigField row={row} name="method">
                <Select options={[{ value: 'GET' }, { value: 'POST' }]} />
              </ConfigField>
              <ConfigField row={row} name="path" />
              <ConfigField row={row} name="results">
                <Select {...TAGS} />
              </ConfigField>
              <ConfigField row={row} name="needsIdentity">
                <Switch />
              </ConfigField>
            </>
          );
        }}
      </FormRows>
    </>
  );
}
