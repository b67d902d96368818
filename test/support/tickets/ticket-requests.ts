/** Requests about tickets, as the pages send them. */
import type { TicketForms, TicketView } from '#appliance/business/patients/tickets/schemas.js';
import { assert } from '../spec.js';
import type { User } from './ticket-site.js';

let keys = 0;

/** Opens a complaint for the complaints office, unless the fields say otherwise. Returns its path. */
export async function open(user: User, fields: object = {}): Promise<string> {
  const body = { requestKey: String(++keys), type: 'complaint', department: 'complaints', ...fields };
  const answer = await user<{ ticketId: string }>('POST', 'tickets', body);
  assert.is(answer.httpStatus, 200, JSON.stringify(answer));
  return `tickets/${answer.ticketId}`;
}

/** Sets the complaints office as a duty manager. Returns the field of the error, or `ok`. */
export async function setOffice(manager: User, office: string | undefined): Promise<string> {
  const { types, sources, causes, version } = await manager<TicketForms & { version: number }>(
    'GET',
    'ticket-forms',
  );
  const { error } = await manager('PUT', 'ticket-forms', { types, sources, causes, version, office });
  return error?.fields?.[0]?.path ?? error?.code ?? 'ok';
}

/** Returns the field or else the code of the error, or `ok`. */
export async function attempt(
  user: User,
  method: 'PATCH' | 'POST',
  path: string,
  body: object,
  reason?: string,
): Promise<string> {
  const { revision = 1 } = await user<Partial<TicketView>>('GET', path);
  const { error } = await (method === 'PATCH'
    ? user(method, path, { revision, change: body, ...(reason !== undefined && { reason }) })
    : user(method, `${path}/steps`, { revision, text: '', ...body }));
  return error?.fields?.[0]?.path ?? error?.code ?? 'ok';
}
