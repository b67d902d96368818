/** The dialogs that open, edit and close a ticket. */
import { App, Form, Input, type FormInstance } from 'antd';
import { useEffect, useState, type ReactNode } from 'react';
import { isComplaintType, officeOf } from '#appliance/business/patients/tickets/model/hand-over.ts';
import { isSent } from '#appliance/business/patients/tickets/model/ticket-access.ts';
import { nameFields, offeredTypes } from '#appliance/business/patients/tickets/model/ticket-forms.ts';
import {
  isUnresolved,
  SUBJECT_LENGTH_MAX,
  TEXT_LENGTH_MAX,
} from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type { TicketView } from '#appliance/business/patients/tickets/schemas.ts';
import { TICKET_PRIORITIES } from '#cluster/schema/tickets.ts';
import { callApi, toApiError } from '#web-admin/ui/api.ts';
import { Field, RadioField, SelectField, TextAreaField, TextField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useI18n, useTexts } from '#web-admin/ui/i18n.tsx';
import { Notice } from '#web-admin/ui/notice.tsx';
import { codeOptions, namedOptions } from '#web-admin/ui/options.ts';
import { useSite } from '#web-admin/ui/site-context.ts';
import { findUnsavedInput, keepUnsavedInput } from '#web-admin/ui/unsaved-input.ts';
import { useDialogFocus } from '#web-admin/ui/use-dialog-focus.ts';
import { AssigneeField, DepartmentField, TypeFields, Unreached } from './ticket-fields.tsx';
import { useReloadTickets, useTicketForms, useTicketSettings } from './ticket-parts.tsx';

const FIELDS = [
  'subject',
  'description',
  'type',
  'priority',
  'department',
  'assignee',
  'phone',
  'owner',
  'source',
  'cause',
  'concerned',
] as const;
type Values = Pick<TicketView, (typeof FIELDS)[number] | 'fields'>;

const DIALOG_WIDTH = 760;
const RATINGS = [1, 2, 3, 4, 5];

function TicketFields(props: {
  readonly form: FormInstance<Values>;
  readonly phoneHint?: string;
  readonly saved?: TicketView;
  readonly onDepartment?: (department: string) => void;
}): ReactNode {
  const { form, phoneHint, saved, onDepartment } = props;
  const { t, language } = useI18n();
  const { forms } = useTicketForms();
  const department = Form.useWatch('department', form);
  const type = Form.useWatch('type', form);
  const owner = Form.useWatch('owner', form);
  const siteOffice = officeOf(forms, useSite().directory.departments);
  const office = isComplaintType(forms, type) ? siteOffice : '';
  const isSentOut = office === '' ? owner !== '' : department !== office;
  const subject = useDialogFocus();
  return (
    <>
      <Field name="subject" label={t('ticketField.subject')}>
        <Input
          ref={subject}
          autoComplete="off"
          maxLength={SUBJECT_LENGTH_MAX}
          onPressEnter={(event) => {
            if (!event.nativeEvent.isComposing) form.submit();
          }}
        />
      </Field>
      <TextAreaField
        name="description"
        label={t('ticketField.description')}
        extra={t('tickets.saveKeys')}
        rows={4}
        count={{ max: TEXT_LENGTH_MAX }}
        onPressEnter={(event) => {
          if (event.ctrlKey) form.submit();
        }}
      />
      <div className="ticket-fields">
        <SelectField
          name="type"
          label={t('ticketField.type')}
          showSearch={{ optionFilterProp: 'label' }}
          options={namedOptions(offeredTypes(forms, saved?.type ?? ''), language)}
        />
        <SelectField
          name="priority"
          label={t('ticketField.priority')}
          options={codeOptions(t, 'ticketPriority', TICKET_PRIORITIES)}
        />
        <TextField
          name="phone"
          label={t('ticketField.phone')}
          autoComplete="off"
          inputMode="tel"
          placeholder={phoneHint ?? ''}
        />
        <DepartmentField name="department" {...(onDepartment && { onChange: onDepartment })} />
        <AssigneeField department={department} />
        {office === '' && <DepartmentField name="owner" none={t('tickets.noOwner')} />}
        <TypeFields type={type} saved={saved} />
      </div>
      {isSentOut && saved === undefined && <Unreached department={department} />}
    </>
  );
}

/** Keeps typed text when its dialog is closed. Returns the function that discards it once it has been saved. */
function useKeptText(key: string, form: FormInstance<Values>, saved?: Values): () => void {
  const { accountId } = useSite().account;
  const subject = Form.useWatch('subject', form) as string | undefined;
  const description = Form.useWatch('description', form) as string | undefined;
  const [kept] = useState(() => findUnsavedInput(key, accountId) as Partial<Values> | undefined);
  const [savedSubject, savedDescription] = [saved?.subject ?? '', saved?.description ?? ''];
  useEffect(() => {
    if (kept !== undefined) form.setFieldsValue(kept);
  }, [form, kept]);
  useEffect(() => {
    if (subject === undefined || description === undefined) return;
    const typed = {
      ...(subject === savedSubject ? {} : { subject }),
      ...(description === savedDescription ? {} : { description }),
    };
    keepUnsavedInput(key, accountId, Object.keys(typed).length === 0 ? undefined : typed, true);
  }, [key, accountId, subject, description, savedSubject, savedDescription]);
  return () => {
    keepUnsavedInput(key, accountId, undefined);
  };
}

export interface NewTicketTarget {
  /** The ticket is for the caller of this call. */
  readonly callId?: string | undefined;
  readonly department?: string | undefined;
}

export function NewTicket({
  callId,
  department,
  close,
}: NewTicketTarget & { readonly close: () => void }): ReactNode {
  const t = useTexts();
  const { account, directory } = useSite();
  const { message } = App.useApp();
  const reload = useReloadTickets();
  const [form] = Form.useForm<Values>();
  const [requestKey] = useState(() => crypto.randomUUID());
  const discardText = useKeptText(`new ticket ${callId ?? ''}`, form);
  const assignees = useTicketSettings().data?.assignees ?? [];
  const own = department ?? account.departments[0];
  const initial: Values = {
    subject: '',
    description: '',
    type: 'enquiry',
    priority: 'normal',
    department: own ?? directory.departments[0]?.id ?? '',
    assignee: '',
    phone: '',
    owner: '',
    source: '',
    cause: '',
    concerned: '',
    fields: {},
  };
  // A handler's reply should come back to the department that has taken the call.
  const proposeOwner = (chosen: string): void => {
    const hasHandler = assignees.some((one) => one.isHandler && one.departments.includes(chosen));
    form.setFieldValue('owner', hasHandler && chosen !== own ? (own ?? '') : '');
  };
  const send = async (values: Values): Promise<void> => {
    const body = { ...values, requestKey, ...(callId === undefined ? {} : { callId }) };
    const { number } = await callApi('POST /api/tickets', { body });
    discardText();
    void message.success(t('tickets.opened', { number }));
    void reload();
  };
  return (
    <FormFrame
      title={t('tickets.new')}
      width={DIALOG_WIDTH}
      form={form}
      initial={initial}
      send={send}
      close={close}
    >
      <TicketFields
        form={form}
        onDepartment={proposeOwner}
        phoneHint={callId === undefined ? '' : t('tickets.callersNumber')}
      />
    </FormFrame>
  );
}

interface TicketDialogProps {
  /** The latest version that the page has read. */
  readonly ticket: TicketView;
  readonly close: () => void;
}

/** Lists what another user has saved since `base`. */
function Conflict({ base, ticket }: { readonly base: TicketView; readonly ticket: TicketView }): ReactNode {
  const { t, language } = useI18n();
  const { forms, nameOf } = useTicketForms();
  const shown: Partial<Record<keyof TicketView, string>> = {
    priority: t(`ticketPriority.${ticket.priority}`),
    assignee: ticket.assigneeName,
    status: t(`ticketStatus.${ticket.status}`),
  };
  const fields = Object.entries(ticket.fields).filter(([id, value]) => base.fields[id] !== value);
  const changed = [
    ...[...FIELDS, 'status' as const]
      .filter((name) => base[name] !== ticket[name])
      .map((name) => [t(`ticketField.${name}`), shown[name] ?? nameOf(name, ticket[name])] as const),
    ...nameFields(forms, { ...ticket, fields: Object.fromEntries(fields) }, language),
  ];
  return (
    <Notice
      type="warning"
      title={t('tickets.conflict')}
      description={changed.map(([name, value]) => (
        <div key={name} className="ticket-text">
          <b>{name}</b> {value}
        </div>
      ))}
    />
  );
}

/** Sends only the fields that the user has changed. After a conflict the form keeps them, and can be saved again. */
export function EditTicket({ ticket, close }: TicketDialogProps): ReactNode {
  const t = useTexts();
  const reload = useReloadTickets();
  const [form] = Form.useForm<Values>();
  const [base] = useState(ticket);
  const discardText = useKeptText(`ticket ${ticket.ticketId}`, form, base);
  // The form has no values for the fields of other types.
  const send = async (values: Partial<Values>): Promise<void> => {
    const edited = FIELDS.filter((name) => (values[name] ?? base[name]) !== base[name]);
    const fields = Object.entries(values.fields ?? {}).filter(([id, value]) => value !== base.fields[id]);
    const change = {
      ...Object.fromEntries(edited.map((name) => [name, values[name]])),
      fields: Object.fromEntries(fields),
    };
    const params = { ticketId: ticket.ticketId };
    try {
      await callApi('PATCH /api/tickets/:ticketId', { params, body: { revision: ticket.revision, change } });
    } catch (error) {
      if (toApiError(error).body.code === 'TICKET_CHANGED') await reload();
      throw error;
    }
    discardText();
    void reload();
  };
  return (
    <FormFrame<Values>
      title={t('tickets.edit')}
      width={DIALOG_WIDTH}
      form={form}
      initial={base}
      send={send}
      close={close}
    >
      {ticket.revision === base.revision ? null : <Conflict base={base} ticket={ticket} />}
      <TicketFields form={form} saved={base} />
    </FormFrame>
  );
}

export function CloseTicket({ ticket, close }: TicketDialogProps): ReactNode {
  const { ticketId, revision, status } = ticket;
  const t = useTexts();
  const reload = useReloadTickets();
  const send = ({
    rating,
    ...reason
  }: {
    readonly rating: number;
    readonly reason?: string;
  }): Promise<unknown> =>
    callApi('PATCH /api/tickets/:ticketId', {
      params: { ticketId },
      body: { ...reason, revision, change: { status: 'closed', ...(rating === 0 ? {} : { rating }) } },
    }).finally(() => void reload());
  const options = [
    ...RATINGS.map((value) => ({ value, label: String(value) })),
    { value: 0, label: t('tickets.noRating') },
  ];
  return (
    <FormFrame
      title={t('tickets.close')}
      saveText={t('tickets.close')}
      initial={{ rating: 0 }}
      send={send}
      close={close}
    >
      {isSent(ticket) && isUnresolved(status) && (
        <TextAreaField
          name="reason"
          label={t('tickets.recallText')}
          notBlank
          rows={3}
          count={{ max: TEXT_LENGTH_MAX }}
        />
      )}
      <RadioField
        name="rating"
        label={t('ticketField.rating')}
        extra={t('tickets.ratingHelp')}
        optionType="button"
        options={options}
      />
    </FormFrame>
  );
}
