import {
  getContact,
  listRelatedContacts,
  searchContacts,
} from '#appliance/business/channels/contacts/index.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { pageFilterOf } from '../../telephony/calls/routes.js';

export function addContactRoutes(routes: RouteRegistry, parts: RouteParts): void {
  routes.add('POST /api/contacts/search', async ({ body, session }) => {
    const filter = { ...pageFilterOf(parts, session, body), channel: body.channel };
    return { contacts: await searchContacts(parts, session.account, filter) };
  });
  routes.add('GET /api/contacts/:contactId', ({ params, session }) =>
    getContact(parts, session.account, params.contactId),
  );
  routes.add(
    'GET /api/contacts/:contactId/related',
    async ({ params: { contactId }, session: { account } }) => {
      const contacts = await listRelatedContacts(parts, account, contactId);
      if (contacts.length > 0)
        parts.identity.audit(account.accountId, 'relatedContactsViewed', contactId, 'done', {});
      return { contacts };
    },
  );
}
