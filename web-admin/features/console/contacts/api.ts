/** API contract for the contact history. Other features add the routes of their parts of a contact. */
import Type from 'typebox';
import { frozen, strict } from '#appliance/business/base/schemas.js';
import { ContactChannel, ContactSummary } from '#appliance/business/channels/contacts/schemas.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { CallSearch, contactParams } from '../../telephony/calls/api.js';
import { CALL_READERS } from '../../telephony/calls/model/roles.js';

const Contacts = frozen(Type.Object({ contacts: Type.Array(ContactSummary) }));

export const CONTACTS_API = {
  'POST /api/contacts/search': {
    summary:
      'Search up to a year of calls and supervised conversations, newest first; only a whole number finds conversations',
    access: CALL_READERS,
    body: Type.Object({ ...CallSearch.properties, channel: Type.Optional(ContactChannel) }, strict),
    response: Contacts,
  },
  'GET /api/contacts/:contactId': {
    summary: 'Get the summary of a call or a supervised conversation',
    access: CALL_READERS,
    params: contactParams,
    response: ContactSummary,
  },
  'GET /api/contacts/:contactId/related': {
    summary:
      'List the latest 20 other contacts of the same number and, for supervisors, the same patient; audited',
    access: CALL_READERS,
    params: contactParams,
    response: Contacts,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof CONTACTS_API> {}
}
