/** The dialogs with which a ticket goes to a department and comes back. */
import { Form } from 'antd';
import type { ReactNode } from 'react';
import { decideAccess } from '#appliance/business/patients/tickets/model/ticket-access.ts';
import { TEXT_LENGTH_MAX } from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type { TicketStep, TicketView } from '#appliance/business/patients/tickets/schemas.ts';
import { callApi } from '#web-admin/ui/api.ts';
import { TextAreaField } from '#web-admin/ui/fields.tsx';
import { FormFrame } from '#web-admin/ui/form-frame.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { useSite } from '#web-admin/ui/site-context.ts';
import { useTranslator } from '#web-admin/ui/use-translator.ts';
import { AssigneeField, DepartmentField, Unreached } from './ticket-fields.tsx';
import { useReloadTickets } from './ticket-parts.tsx';

interface DialogProps {
  readonly ticket: TicketView;
  readonly close: () => void;
}

function Recipient({ owner }: { readonly owner: string }): ReactNode {
  const { t, department: nameOf } = useTranslator();
  const department = Form.useWatch<string | undefined>('department');
  return (
    <>
      <DepartmentField
        name="department"
        required
        extra={t('tickets.dispatchHelp', { department: nameOf(owner) })}
      />
      <Unreached department={department} />
      <AssigneeField department={department} />
    </>
  );
}

export function StepDialog(
  props: DialogProps & { readonly step: TicketStep['step']; readonly onSaved: () => void },
): ReactNode {
  const { step, ticket, close, onSaved } = props;
  const { ticketId, revision, concerned } = ticket;
  const t = useTexts();
  const { account } = useSite();
  const reload = useReloadTickets();
  const owner = ticket.owner === '' ? ticket.department : ticket.owner;
  // A ticket that is with a department already is usually sent there again, for a better reply.
  const department = [ticket.department, concerned].find((id) => id !== '' && id !== owner);
  const send = (values: Omit<TicketStep, 'step'>): Promise<unknown> =>
    callApi('POST /api/tickets/:ticketId/steps', {
      params: { ticketId },
      body: { ...values, step, revision },
    }).catch(async (error: unknown) => {
      await reload();
      throw error;
    });
  return (
    <FormFrame
      title={t(`tickets.${step}`)}
      saveText={t(`tickets.${step}`)}
      initial={{ text: '', assignee: '', ...(department !== undefined && { department }) }}
      send={send}
      close={close}
      onSaved={() => {
        onSaved();
        // Asking for a ticket that the user has just given up would be audited as a refusal.
        void reload(step === 'return' && decideAccess(account, ticket) !== 'manage' ? 'search' : undefined);
      }}
    >
      {step === 'dispatch' && <Recipient owner={owner} />}
      <TextAreaField
        name="text"
        label={t(`tickets.${step}Text`)}
        notBlank={step !== 'dispatch'}
        rows={5}
        count={{ max: TEXT_LENGTH_MAX }}
      />
    </FormFrame>
  );
}

export function AssignTicket({
  ticket: { ticketId, revision, department, assignee },
  close,
}: DialogProps): ReactNode {
  const t = useTexts();
  const reload = useReloadTickets();
  const send = (change: { readonly assignee: string }): Promise<unknown> =>
    callApi('PATCH /api/tickets/:ticketId', { params: { ticketId }, body: { revision, change } }).finally(
      () => void reload(),
    );
  return (
    <FormFrame title={t('tickets.assign')} initial={{ assignee }} send={send} close={close}>
      <AssigneeField department={department} />
    </FormFrame>
  );
}
