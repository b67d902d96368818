/** The dialog that adds or edits an interface of any kind. */
import { Button, Form, Input, InputNumber, Select, Switch } from 'antd';
import { useState, type ComponentType, type ReactNode } from 'react';
import { OPERATIONS, operationsOf } from '#cluster/schema/his-catalogue.ts';
import type { InterfaceKind, InterfaceUse, MappedConfig } from '#cluster/schema/interfaces.ts';
import { useSubmission } from '#web-admin/ui/actions.tsx';
import { callApi } from '#web-admin/ui/api.ts';
import { TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import type { NodeTest, SavedInterface } from '../schemas.ts';
import { configOf, initialValuesOf, type FormValues } from '../model/form-values.ts';
import { CharsetField, ConfigField, InboundFields, SecretField, Section, StoredSecrets } from './fields.tsx';
import { TestResults } from './parts.tsx';
import { HttpFields, PushFields, SoapFields, SqlFields } from './mapped-fields.tsx';

export interface Editing {
  readonly kind: InterfaceKind;
  readonly saved?: SavedInterface;
  /** The version of the list when the dialog was opened. */
  readonly version: number;
  /** Saving one of these IDs would replace another interface. */
  /** Generated for a new interface. */
  readonly id: string;
}

const ALL_USES: readonly InterfaceUse[] = [
  'patients',
  'appointments',
  'slots',
  'booking',
  'registration',
  'reports',
  'medication',
  'callNotes',
  'consents',
  'questionnaires',
];
const usesOf = (kind: MappedConfig['kind']): readonly InterfaceUse[] =>
  [...ALL_USES, 'encounters' as const].filter((use) =>
    operationsOf(kind).some((name) => OPERATIONS[name].use === use),
  );
const USES: Readonly<Record<InterfaceKind, readonly InterfaceUse[]>> = {
  // HL7 receives reports without being asked, and has no medication query.
  hl7: ALL_USES.filter((use) => use !== 'reports' && use !== 'medication'),
  fhir: [...ALL_USES, 'encounters'],
  soap: usesOf('soap'),
  http: usesOf('http'),
  sql: usesOf('sql'),
  push: [],
};

function Hl7Fields(): ReactNode {
  return (
    <>
      <div className="form-grid">
        <CharsetField />
        <ConfigField name="assigningAuthority" />
        <ConfigField name="patientIdType" />
      </div>
      <Section name="inbound">
        <InboundFields />
      </Section>
      <Section name="outbound">
        <ConfigField name="outbound.host" />
        <div className="form-row">
          <ConfigField name="outbound.port">
            <InputNumber precision={0} />
          </ConfigField>
          <ConfigField name="outbound.isTls">
            <Switch />
          </ConfigField>
        </div>
        <ConfigField name="outbound.sendingApplication" />
        <ConfigField name="outbound.sendingFacility" />
        <ConfigField name="outbound.receivingApplication" />
        <ConfigField name="outbound.receivingFacility" />
      </Section>
    </>
  );
}

function FhirFields(): ReactNode {
  return (
    <>
      <div className="form-grid">
        <ConfigField name="url" />
        <ConfigField name="updatesSlots">
          <Switch />
        </ConfigField>
        <ConfigField name="patientIdSystem" />
        <ConfigField name="idNumberSystem" />
      </div>
      <Section name="oauth" otherwise={<SecretField name="authorization" />}>
        <ConfigField name="oauth.tokenUrl" />
        <ConfigField name="oauth.scope" />
        <ConfigField name="oauth.clientId" />
        <SecretField name="clientSecret" />
        <ConfigField name="oauth.isSecretInBody">
          <Switch />
        </ConfigField>
      </Section>
    </>
  );
}

const KIND_FIELDS: Readonly<Record<InterfaceKind, ComponentType>> = {
  hl7: Hl7Fields,
  fhir: FhirFields,
  soap: SoapFields,
  http: HttpFields,
  sql: SqlFields,
  push: PushFields,
};

export function InterfaceForm({
  kind,
  saved,
  version,
  id,
  close,
}: Editing & { readonly close: () => void }): ReactNode {
  const t = useTexts();
  const [form] = Form.useForm<FormValues>();
  const { isBusy, notice, send } = useSubmission({ form });
  const [results, setResults] = useState<readonly NodeTest[]>([]);
  const KindFields = KIND_FIELDS[kind];
  const test = (): void => {
    setResults([]);
    send(
      async () => callApi('POST /api/his/test', { body: { config: configOf(kind, form.getFieldsValue()) } }),
      setResults,
    );
  };
  return (
    <FormFrame<FormValues>
      title={`${saved?.config.name ?? t('interfaces.add')} · ${t(`interfaceKind.${kind}`)}`}
      width={880}
      form={form}
      initial={{ ...initialValuesOf(kind, saved?.config), id }}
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
          <ConfigField name="name" />
          {/* A program that loads files names the interface by its ID. */}
          <TextField name="id" label={t('interfaceField.id')} disabled />
          {kind === 'push' ? null : (
            <ConfigField name="uses">
              <Select mode="multiple" options={codeOptions(t, 'interfaceUse', USES[kind])} />
            </ConfigField>
          )}
          <div className="form-row">
            <ConfigField name="deadlineMs">
              <InputNumber precision={0} />
            </ConfigField>
            <ConfigField name="isEnabled">
              <Switch />
            </ConfigField>
          </div>
        </div>
        <KindFields />
        <h2 className="form-heading">{t('interfaces.certificates')}</h2>
        <ConfigField name="caCertificate">
          <Input.TextArea rows={2} spellCheck={false} />
        </ConfigField>
        <div className="form-grid">
          <ConfigField name="certificate">
            <Input.TextArea rows={2} spellCheck={false} />
          </ConfigField>
          <SecretField name="privateKey" />
        </div>
      </StoredSecrets>
      {notice}
      <TestResults results={results} />
    </FormFrame>
  );
}
