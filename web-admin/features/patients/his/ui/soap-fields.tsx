/** The fields of a SOAP interface: the envelope, and a template and a mapping for each operation. */
import { Button, Card, Dropdown, Form, Input, Select } from 'antd';
import type { ReactNode } from 'react';
import {
  COMMON_PLACEHOLDERS,
  SOAP_OPERATION_NAMES,
  SOAP_OPERATIONS,
  type SoapOperationName,
} from '#cluster/schema/soap-operations.ts';
import { SmallButton } from '#web-admin/ui/buttons.tsx';
import { Field, TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { codeText, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { WST846_ACTIONS } from '../model/wst846-preset.ts';
import { CharsetField, ConfigField, SecretField } from './fields.tsx';

const PROTOCOLS = [
  { value: 'soap11', label: 'SOAP 1.1' },
  { value: 'soap12', label: 'SOAP 1.2' },
  { value: 'xml', label: 'XML / HTTP' },
];
const TEMPLATE = { rows: 8, wrap: 'off', spellCheck: false, className: 'message-text' };

function OperationCard(props: {
  readonly index: number;
  readonly name: SoapOperationName;
  readonly remove: () => void;
}): ReactNode {
  const { index, name, remove } = props;
  const t = useTexts();
  const {
    placeholders,
    requiredFields = [],
    optionalFields = [],
    statuses = [],
    isQuery,
  } = SOAP_OPERATIONS[name];
  const row = ['operations', index] as const;
  const allowed = [...placeholders, ...COMMON_PLACEHOLDERS].map((one) => `{{${one}}}`).join(' ');
  return (
    <Card
      size="small"
      className="gap-below"
      title={t(`soapOperation.${name}`)}
      extra={<SmallButton onClick={remove}>{t('common.delete')}</SmallButton>}
    >
      <Field hidden name={[index, 'name']}>
        <Input />
      </Field>
      <ConfigField row={row} name="action" />
      <TextAreaField
        name={[index, 'template']}
        label={t('interfaceField.operations.template')}
        extra={allowed}
        {...TEMPLATE}
      />
      {isQuery === true ? <ConfigField row={row} name="itemsPath" /> : null}
      <div className="form-grid">
        {[...requiredFields, ...optionalFields].map((field) => (
          <TextField
            key={field}
            name={[index, 'fields', field]}
            label={t(requiredFields.includes(field) ? 'interfaces.xpathOf' : 'interfaces.optionalXpathOf', {
              field: codeText(t, 'soapField', field),
            })}
            spellCheck={false}
          />
        ))}
        {statuses.map((status) => (
          <TextField
            key={status}
            name={[index, 'statuses', status]}
            label={t('interfaces.codesOf', { status: codeText(t, 'soapStatus', status) })}
          />
        ))}
      </div>
    </Card>
  );
}

function Operations(): ReactNode {
  const t = useTexts();
  const form = Form.useFormInstance();
  const nameAt = (index: number) => form.getFieldValue(['operations', index, 'name']) as SoapOperationName;
  return (
    <Form.List name="operations">
      {(rows, { add, remove }) => {
        const unused = SOAP_OPERATION_NAMES.filter((name) => rows.every((row) => nameAt(row.name) !== name));
        const items = unused.map((name) => ({
          key: name,
          label: t(`soapOperation.${name}`),
          onClick: () => add({ name, action: WST846_ACTIONS[name] }),
        }));
        return (
          <>
            {rows.map(({ key, name: index }) => (
              <OperationCard key={key} index={index} name={nameAt(index)} remove={() => remove(index)} />
            ))}
            <Dropdown trigger={['click']} disabled={items.length === 0} menu={{ items }}>
              <Button size="small">{t('interfaces.addOperation')}</Button>
            </Dropdown>
          </>
        );
      }}
    </Form.List>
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
      <div className="form-grid">
        <ConfigField name="payloadPath" />
        <ConfigField name="resultPath" />
        <ConfigField name="successCodes" />
        <ConfigField name="emptyCodes" />
      </div>
      <h2 className="form-heading">{t('interfaces.operations')}</h2>
      <Operations />
    </>
  );
}
