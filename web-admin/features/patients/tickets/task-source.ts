/** Puts the open tickets on the task list. A ticket is finished on its own form, or with its voicemail. */
import type { TaskSource } from '#appliance/business/patients/tasks/index.js';
import {
  listTicketsToCall,
  noteCall,
  readPresentedNumber,
  selectTicketsToCall,
} from '#appliance/business/patients/tickets/index.js';
import { TYPE_NAMES } from '#appliance/business/patients/tickets/model/ticket-forms.js';

export const ticketTasks: TaskSource = {
  select: ({ account }) => selectTicketsToCall(account),
  async list({ context, account }, ids) {
    return (await listTicketsToCall(context, ids)).map(({ row, number, subject, assignee }) => {
      const messageId = row.channel === 'voicemail' ? row.contact_id : null;
      const isResolved = row.status === 'resolved';
      return {
        id: row.ticket_id,
        cause: messageId === null ? `ticket ${row.ticket_id}` : `call ${messageId}`,
        category: row.category,
        wallMs: row.resolved_wall_ms ?? row.created_wall_ms,
        department: row.next_department,
        number,
        assignee,
        isUrgent: !isResolved && row.priority === 'urgent',
        facts: [
          { text: 'tasks.named', values: { name: `#${String(row.number)} ${subject}`.trim() } },
          ...(subject === '' && messageId === null && row.type in TYPE_NAMES
            ? [{ text: `ticketType.${row.type}` }]
            : []),
          ...(isResolved ? [{ text: 'tickets.awaitsCall' }] : []),
        ],
        results: number === '' ? ['release'] : ['noAnswer', 'release'],
        dial: async () => ({
          number: await readPresentedNumber(context, row.contact_id, number),
          reason: messageId === null ? 'agent' : { returns: messageId },
        }),
        onDialled: () => noteCall(context, account, row),
        async record({ result }) {
          if (result === 'noAnswer') await noteCall(context, account, row, result);
        },
      };
    });
  },
};
