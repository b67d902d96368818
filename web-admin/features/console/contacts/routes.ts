/** Other features add the routes of their parts of a contact. */
import Type from 'typebox';
import { frozen, strict } from '#appliance/business/base/schemas.js';
import {
  listContactBookings,
  listRelatedContacts,
  searchContacts,
} from '#appliance/business/channels/contacts/index.js';
import {
  ContactBooking,
  ContactChannel,
  ContactSummary,
} from '#appliance/business/channels/contacts/schemas.js';
import { routeWith } from '#web-admin/http/route.js';
import { CALL_READERS } from '../../telephony/calls/model/roles.js';
import { pageFilterOf } from '../../telephony/calls/routes.js';
import { CallSearch, contactParams } from '../../telephony/calls/schemas.js';
import type { Parts } from './feature.js';
import { BOOKING_READERS } from './model/roles.js';
import { addLoneRecordings, getRecordedContact } from './recorded-contacts.js';

const Contacts = frozen(Type.Object({ contacts: Type.Array(ContactSummary) }));

const route = routeWith<Parts>();

export const routes = {
  'POST /api/contacts/search': route({
    summary:
      'Search up to a year of calls and supervised conversations, newest first; only a whole number finds conversations',
    access: CALL_READERS,
    body: Type.Object({ ...CallSearch.properties, channel: Type.Optional(ContactChannel) }, strict),
    response: Contacts,
    async handle({ parts, account, session, body }) {
      const filter = { ...pageFilterOf(parts, session, body), channel: body.channel };
      const contacts = await searchContacts(parts, account, filter);
      const { channel = 'call', number, department, agent, outcome, emergency, open, poorQuality } = body;
      const needsCdr = [number, department, agent, outcome, emergency, open, poorQuality].some(Boolean);
      if (needsCdr || channel !== 'call') return { contacts };
      return { contacts: await addLoneRecordings(parts, account, filter, contacts) };
    },
  }),
  'GET /api/contacts/:contactId': route({
    summary: 'Get the summary of a call or a supervised conversation',
    access: CALL_READERS,
    params: contactParams,
    response: ContactSummary,
    handle: ({ parts, account, params }) => getRecordedContact(parts, account, params.contactId),
  }),
  'GET /api/contacts/:contactId/bookings': route({
    summary: 'List the appointments that were changed in a contact of the last 30 days; audited',
    access: BOOKING_READERS,
    params: contactParams,
    response: frozen(Type.Object({ bookings: Type.Array(ContactBooking) })),
    async handle({ parts, account, params }) {
      return { bookings: await listContactBookings(parts, account, params.contactId) };
    },
  }),
  'GET /api/contacts/:contactId/related': route({
    summary:
      'List the latest 20 other contacts of the same number and, for supervisors, the same patient; audited',
    access: CALL_READERS,
    params: contactParams,
    response: Contacts,
    async handle({ parts, account, params: { contactId }, audit }) {
      const contacts = await listRelatedContacts(parts, account, contactId);
      if (contacts.length > 0) audit('relatedContactsViewed', contactId);
      return { contacts };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
