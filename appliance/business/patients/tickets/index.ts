/** The ticket service, as the panel uses it. */
export {
  attachFile,
  convertProfile,
  detachFile,
  getAttachment,
  listFiles,
  listFilesOfDigit,
  openAttachment,
  summariseFiles,
} from './attachments.js';
export { changeTicket, listAssignees, takeStep } from './change-ticket.js';
export { ticketErrors } from './errors.js';
export { ticketForms } from './forms.js';
export { matchImported } from './match-imported.js';
export { openImported } from './import-tickets.js';
export { planOpenTicket, type NewTicket } from './open-ticket.js';
export { loadParties } from './parties.js';
export { readAllTickets, type ScannedTicket } from './scan-tickets.js';
export {
  listCallerTickets,
  listContactTickets,
  listTicketsToCall,
  selectTicketsToCall,
  searchTickets,
} from './search-tickets.js';
export { loadSla, readSlaTargets, saveSlaTargets } from './sla.js';
export { TicketAlarms } from './ticket-alarms.js';
export { fieldsFor, getTicket, planEvent, summaryOf } from './ticket-store.js';
export { readTotals } from './ticket-totals.js';
export { addComment, noteCall, openTicket, revealNumbers, revealPhone, viewTicket } from './tickets.js';
export { readPresentedNumber } from './presented-number.js';
