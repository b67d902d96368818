/** Edits the types of tickets with their fields, and the office, sources and causes of complaints. */
import { useQueryClient } from '@tanstack/react-query';
import { Form, Input, Select } from 'antd';
import type { ReactNode } from 'react';
import { officeOf } from '#appliance/business/patients/tickets/model/hand-over.ts';
import { offered } from '#appliance/business/patients/tickets/model/ticket-forms.ts';
import type { TicketForms } from '#appliance/business/patients/tickets/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { CheckboxField, Field, SelectField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { FormRows } from '#web-admin/ui/form-rows.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import type { TextKey } from '#web-admin/ui/messages.ts';
import { QueryResult } from '#web-admin/ui/notice.tsx';
import { namedOptions } from '#web-admin/ui/options.ts';
import { useApi } from '#web-admin/ui/queries.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';

type Entry = TicketForms['sources'][number];

const NEW_ENTRY = { id: '', names: { zh: '', en: '' } };

/** A new entry gets an ID, and its Chinese name also serves in English unless it has another. */
function complete<T extends Entry>(entry: T): T {
  const { zh, en } = entry.names;
  const names = { zh: zh.trim(), en: en.trim() === '' ? zh.trim() : en.trim() };
  return { ...entry, id: entry.id === '' ? crypto.randomUUID().slice(0, 8) : entry.id, names };
}

function mapEntries(
  { types, sources, causes, office = '' }: TicketForms,
  map: <T extends Entry>(list: readonly T[]) => T[],
): TicketForms {
  return {
    types: map(types).map((type) => ({ ...type, fields: map(type.fields) })),
    sources: map(sources),
    causes: map(causes),
    office,
  };
}

function Names({ at, label }: { readonly at: number; readonly label: TextKey }): ReactNode {
  const t = useTexts();
  return (
    <>
      <Field name={[at, 'names', 'zh']} notBlank>
        <Input aria-label={t(label)} placeholder={t(label)} maxLength={40} />
      </Field>
      <Field name={[at, 'names', 'en']}>
        <Input aria-label={t('tickets.nameEn')} placeholder={t('tickets.nameEn')} maxLength={40} />
      </Field>
    </>
  );
}

function TypeRow({ at }: { readonly at: number }): ReactNode {
  const t = useTexts();
  return (
    <div className="ticket-type">
      <div className="form-row">
        <Names at={at} label="ticketField.type" />
        <CheckboxField name={[at, 'isComplaint']} label={t('tickets.isComplaint')} />
      </div>
      <div className="ticket-type-fields">
        <FormRows name={[at, 'fields']} add="tickets.addField" fresh={NEW_ENTRY}>
          {(field) => (
            <>
              <Names at={field} label="tickets.fieldName" />
              <Field name={[field, 'choices']} className="form-days">
                <Select
                  mode="tags"
                  open={false}
                  suffix={null}
                  tokenSeparators={[',', '，', '、']}
                  aria-label={t('tickets.choices')}
                  placeholder={t('tickets.choices')}
                />
              </Field>
              <CheckboxField name={[field, 'isRequired']} label={t('tickets.isRequired')} />
            </>
          )}
        </FormRows>
      </div>
    </div>
  );
}

function Editor(props: {
  readonly saved: TicketForms & { readonly version: number };
  readonly close: () => void;
}): ReactNode {
  const { saved, close } = props;
  const { t, language } = useI18n();
  const { departments } = useSite().directory;
  const client = useQueryClient();
  const [form] = Form.useForm<TicketForms>();
  const send = async (_: unknown, version: string): Promise<void> => {
    // The IDs have no fields, and are therefore only in the form's store.
    const body = mapEntries(form.getFieldsValue(true) as TicketForms, (list) => list.map(complete));
    await callApi('PUT /api/ticket-forms', { body: { ...body, version: Number(version) } });
    await client.invalidateQueries({ queryKey: ['ticket-forms'] });
  };
  return (
    <FormFrame<TicketForms>
      title={t('tickets.forms')}
      width={900}
      form={form}
      initial={mapEntries({ ...saved, office: officeOf(saved, departments) }, (list) => [...offered(list)])}
      revision={String(saved.version)}
      send={send}
      close={close}
    >
      <SelectField
        name="office"
        label={t('tickets.office')}
        extra={t('tickets.officeHelp')}
        showSearch={{ optionFilterProp: 'label' }}
        options={[{ value: '', label: t('tickets.noOffice') }, ...namedOptions(departments, language)]}
      />
      <p className="hint">{t('tickets.formsHelp')}</p>
      <FormRows name="types" add="tickets.addType" fresh={{ ...NEW_ENTRY, fields: [] }}>
        {(at) => <TypeRow at={at} />}
      </FormRows>
      <div className="form-grid">
        {(['source', 'cause'] as const).map((name) => (
          <section key={name}>
            <h3>{t(`ticketField.${name}`)}</h3>
            <FormRows name={`${name}s`} add="tickets.addEntry" fresh={NEW_ENTRY}>
              {(at) => <Names at={at} label={`ticketField.${name}`} />}
            </FormRows>
          </section>
        ))}
      </div>
    </FormFrame>
  );
}

export function FormsDialog({ close }: { readonly close: () => void }): ReactNode {
  const query = useApi('GET /api/ticket-forms', { queryKey: ['edited ticket forms'] });
  return <QueryResult query={query}>{(saved) => <Editor saved={saved} close={close} />}</QueryResult>;
}
