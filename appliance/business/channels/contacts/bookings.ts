/** What was booked, moved, confirmed or cancelled in a contact, by an agent or in self-service. */
import type { Actor } from '../../base/model/actor.js';
import { admit } from '../../patients/access/index.js';
import type { HistorySources } from '../../telephony/call-history/index.js';
import { getContact } from './contacts.js';
import { isSupervisor } from './find-conversations.js';
import type { ContactBooking } from './schemas.js';

/**
 * A clinic says what a patient is being treated for. An agent learns it only from a caller whose identity is confirmed,
 * so the history shows agents no visits.
 */
export function maySeeVisits(actor: Actor): boolean {
  return isSupervisor(actor) || actor.roles.includes('complianceOfficer');
}

/** @throws PANEL_NOT_FOUND */
export async function listContactBookings(
  sources: HistorySources,
  actor: Actor,
  contactId: string,
): Promise<readonly ContactBooking[]> {
  const { context } = sources;
  await getContact(sources, actor, contactId);
  const { changes } = await admit(context, 'reviewContact', { actor })('contactChanges', {
    callId: contactId,
  });
  const showsVisits = maySeeVisits(actor);
  if (showsVisits)
    for (const patient of new Set(changes.map(({ patientRef }) => patientRef)))
      context.audit(actor.accountId, 'contactBookingsViewed', contactId, 'done', { patient });
  return changes.map(({ id, kind, state, visit }) => ({
    id,
    kind,
    state,
    visit: showsVisits ? visit : null,
  }));
}
