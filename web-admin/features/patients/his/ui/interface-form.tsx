/** The dialog that adds or edits an interface of any kind. */
import { Button, Form, Input, InputNumber, Select, Switch } from 'antd';
import { useState, type ComponentType, type ReactNode } from 'react';
import type { InterfaceKind, InterfaceUse } from '#firmware-config/schema/interfaces.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { FormFrame, useSubmission } from '#web-admin/ui/form-frame.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import type { NodeTest, SavedInterface } from '../api.ts';
import { configOf, initialValuesOf, type FormValues } from '../model/form-values.ts';
import { CharsetField, Field, SecretField, Section, StoredSecrets } from './fields.tsx';
import { TestResults } from './parts.tsx';
import { SoapFields } from './soap-fields.tsx';

export interface Editing {
  readonly kind: InterfaceKind;
  readonly saved?: SavedInterface;
  /** The version of the list when the dialog was opened. */
  readonly version: number;
  /** Saving one of these IDs would replace another interface. */
  readonly takenIds: readonly string[];
}

const ALL_USES: readonly InterfaceUse[] = [
  'patients',
  'appointments',
  'slots',
  'booking',
  'reports',
  'medication',
  'callNotes',
  'consents',
];
const USES: Readonly<Record<InterfaceKind, readonly InterfaceUse[]>> = {
  // HL7 receives reports without being asked, and has no medication query.
  hl7: ALL_USES.filter((use) => use !== 'reports' && use !== 'medication'),
  fhir: ALL_USES,
  soap: ALL_USES.filter((use) => use !== 'consents'),
  http: [],
};
const TAGS = {
  mode: 'tags',
  open: false,
  suffix: null,
  tokenSeparators: [',', ' ', '，'] as string[],
} as const;

function Hl7Fields(): ReactNode {
  return (
    <>
      <div className="form-grid">
        <CharsetField />
        <Field name="assigningAuthority" />
        <Field name="patientIdType" />
      </div>
      <Section name="inbound">
        <Field name="inbound.port">
          <InputNumber precision={0} />
        </Field>
        <Field name="inbound.sources">
          <Select {...TAGS} />
        </Field>
        <Field name="inbound.isTls">
          <Switch />
        </Field>
        <Field name="inbound.needsClientCertificate">
          <Switch />
        </Field>
      </Section>
      <Section name="outbound">
        <Field name="outbound.host" />
        <div className="form-row">
          <Field name="outbound.port">
            <InputNumber precision={0} />
          </Field>
          <Field name="outbound.isTls">
            <Switch />
          </Field>
        </div>
        <Field name="outbound.sendingApplication" />
        <Field name="outbound.sendingFacility" />
        <Field name="outbound.receivingApplication" />
        <Field name="outbound.receivingFacility" />
      </Section>
    </>
  );
}

function FhirFields(): ReactNode {
  return (
    <>
      <div className="form-grid">
        <Field name="url" />
        <Field name="updatesSlots">
          <Switch />
        </Field>
        <Field name="patientIdSystem" />
        <Field name="idNumberSystem" />
      </div>
      <Section name="oauth" otherwise={<SecretField name="authorization" />}>
        <Field name="oauth.tokenUrl" />
        <Field name="oauth.scope" />
        <Field name="oauth.clientId" />
        <SecretField name="clientSecret" />
        <Field name="oauth.isSecretInBody">
          <Switch />
        </Field>
      </Section>
    </>
  );
}

function HttpFields(): ReactNode {
  const t = useTexts();
  return (
    <>
      <div className="form-grid">
        <Field name="url" />
        <SecretField name="authorization" />
      </div>
      <h2 className="form-heading">{t('interfaces.requests')}</h2>
      <p className="hint">{t('interfaces.requestsHelp')}</p>
      <FormRows name="requests" add="interfaces.addRequest" fresh={{ method: 'GET', needsIdentity: true }}>
        {(index) => {
          const row = ['requests', index] as const;
          return (
            <>
              <Field row={row} name="id" />
              <Field row={row} name="method">
                <Select options={[{ value: 'GET' }, { value: 'POST' }]} />
              </Field>
              <Field row={row} name="path" />
              <Field row={row} name="results">
                <Select {...TAGS} />
              </Field>
              <Field row={row} name="needsIdentity">
                <Switch />
              </Field>
            </>
          );
        }}
      </FormRows>
    </>
  );
}

const KIND_FIELDS: Readonly<Record<InterfaceKind, ComponentType>> = {
  hl7: Hl7Fields,
  fhir: FhirFields,
  soap: SoapFields,
  http: HttpFields,
};

export function InterfaceForm({
  kind,
  saved,
  version,
  takenIds,
  close,
}: Editing & { readonly close: () => void }): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<FormValues>();
  const { isBusy, notice, send } = useSubmission(form);
  const [results, setResults] = useState<readonly NodeTest[]>([]);
  const KindFields = KIND_FIELDS[kind];
  const test = (): void => {
    setResults([]);
    send(
      async () => callApi('POST /api/his/test', { body: { config: configOf(kind, form.getFieldsValue()) } }),
      setResults,
    );
  };
  const checkId = (_: unknown, id = ''): Promise<void> =>
    takenIds.includes(id.trim()) ? Promise.reject(new Error(t('interfaces.idTaken'))) : Promise.resolve();
  return (
    <FormFrame<FormValues>
      title={`${saved?.config.name ?? t('interfaces.add')} · ${t(`interfaceKind.${kind}`)}`}
      width={880}
      form={form}
      initial={initialValuesOf(kind, saved?.config)}
      send={(values) =>
        callApi('POST /api/his/interfaces', { body: { config: configOf(kind, values), version } })
      }
      close={close}
      extra={
        <Button loading={isBusy} onClick={test}>
          {t('interfaces.test')}
        </Button>
      }
    >
      <StoredSecrets value={saved?.secretNames ?? []}>
        <div className="form-grid">
          <Field name="name" />
          <Form.Item name="id" label={t('interfaceField.id')} rules={[{ validator: checkId }]}>
            <Input disabled={saved !== undefined} placeholder="his" />
          </Form.Item>
          {kind === 'http' ? null : (
            <Field name="uses">
              <Select
                mode="multiple"
                options={USES[kind].map((value) => ({ value, label: t(`interfaceUse.${value}`) }))}
              />
            </Field>
          )}
          <div className="form-row">
            <Field name="deadlineMs">
              <InputNumber precision={0} />
            </Field>
            <Field name="isEnabled">
              <Switch />
            </Field>
          </div>
        </div>
        <KindFields />
        <h2 className="form-heading">{t('interfaces.certificates')}</h2>
        <Field name="caCertificate">
          <Input.TextArea rows={2} spellCheck={false} />
        </Field>
        <div className="form-grid">
          <Field name="certificate">
            <Input.TextArea rows={2} spellCheck={false} />
          </Field>
          <SecretField name="privateKey" />
        </div>
      </StoredSecrets>
      {notice}
      <TestResults results={results} />
    </FormFrame>
  );
}
