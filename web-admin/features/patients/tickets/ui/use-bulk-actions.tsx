/** What can be done to several tickets at once. */
import { AGENT_ROLES } from '#appliance/business/base/model/roles.ts';
import { isUnresolved } from '#appliance/business/patients/tickets/model/ticket-rules.ts';
import type { TicketChange, TicketSummary } from '#appliance/business/patients/tickets/schemas.ts';
import { TICKET_PRIORITIES } from '#cluster/schema/tickets.ts';
import { callApi } from '#web-admin/ui/api.ts';
import type { BulkAction } from '#web-admin/ui/bulk-table.tsx';
import { SelectField } from '#web-admin/ui/fields.tsx';
import { useTexts } from '#web-admin/ui/i18n.tsx';
import { codeOptions } from '#web-admin/ui/options.ts';
import { useHasRole } from '#web-admin/ui/site-context.ts';
import { useTicketSettings } from './ticket-parts.tsx';

const isActive = ({ status }: TicketSummary): boolean => isUnresolved(status);
/** An urgent ticket may be a patient in danger, so it has to be opened before it is put aside. */
const isRoutine = (ticket: TicketSummary): boolean => isActive(ticket) && ticket.priority !== 'urgent';

function save({ ticketId, revision }: TicketSummary, change: TicketChange): Promise<unknown> {
  return callApi('PATCH /api/tickets/:ticketId', { params: { ticketId }, body: { revision, change } });
}

export function useBulkActions(): readonly BulkAction<TicketSummary>[] {
  const t = useTexts();
  const assignees = useTicketSettings().data?.assignees ?? [];
  if (!useHasRole(...AGENT_ROLES)) return [];
  return [
    {
      label: t('tickets.assign'),
      appliesTo: isActive,
      fields: (
        <SelectField
          name="assignee"
          label={t('ticketField.assignee')}
          required
          showSearch={{ optionFilterProp: 'label' }}
          options={assignees.map(({ accountId, name }) => ({ value: accountId, label: name }))}
        />
      ),
      run: save,
    },
    {
      label: t('tickets.setPriority'),
      note: t('tickets.urgentAlone'),
      appliesTo: isRoutine,
      fields: (
        <SelectField
          name="priority"
          label={t('ticketField.priority')}
          required
          options={codeOptions(t, 'ticketPriority', TICKET_PRIORITIES)}
        />
      ),
      run: save,
    },
    {
      label: t('tickets.resolve'),
      note: t('tickets.urgentAlone'),
      appliesTo: isRoutine,
      run: (ticket) => save(ticket, { status: 'resolved' }),
    },
    {
      label: t('tickets.close'),
      appliesTo: ({ status }) => status === 'resolved',
      run: (ticket) => save(ticket, { status: 'closed' }),
    },
  ];
}
