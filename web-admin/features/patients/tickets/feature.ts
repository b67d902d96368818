import { ticketErrors } from '#appliance/business/patients/tickets/errors.js';
import type { Feature } from '#web-admin/feature.js';
import { TICKETS_API } from './api.js';
import { AttachmentFiles } from './attachment-files.js';
import { messages } from './messages.js';
import { addTicketRoutes } from './routes.js';

export const tickets: Feature = {
  api: TICKETS_API,
  setUp: addTicketRoutes,
  messages,
  errors: [ticketErrors],
  backedUpFiles: (parts) => [new AttachmentFiles(parts).forBackup()],
};
