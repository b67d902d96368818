/** Sends a form, once the route has decided which patient the user may send it to. */
import type { ConsentSummary, Staff } from '#cluster/contracts/consents.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import type { ConsentDraft } from './api.js';
import { consentRouteErrors } from './errors.js';
import { listTemplates } from './templates.js';

export const staffOf = ({ accountId, displayName }: AccountRecord): Staff => ({
  accountId,
  name: displayName,
});

export function listClinicians({ identity }: RouteParts): readonly Staff[] {
  const { accounts } = identity.options.cache;
  return accounts.filter(({ roles, isDisabled }) => roles.includes('clinician') && !isDisabled).map(staffOf);
}

/** @throws CONSENT_NO_TEMPLATE, CONSENT_NO_CLINICIAN, and the errors of the business process. */
export async function sendConsent(
  parts: RouteParts,
  sender: Staff,
  { templateId, clinicianId, details = '' }: ConsentDraft,
  to: { readonly patientRef: string; readonly callId?: string; readonly callerNumber?: string },
): Promise<ConsentSummary> {
  const template = (await listTemplates(parts)).find(({ id, isEnabled }) => id === templateId && isEnabled);
  const clinician = listClinicians(parts).find(({ accountId }) => accountId === clinicianId);
  if (template === undefined) throw consentRouteErrors.CONSENT_NO_TEMPLATE();
  if (clinician === undefined) throw consentRouteErrors.CONSENT_NO_CLINICIAN();
  const sent = await parts.commands.ask('business', 'sendConsent', {
    ...to,
    template,
    details: details.trim(),
    sender,
    clinician,
  });
  parts.identity.audit(sender.accountId, 'consentSent', sent.id, 'done', { patient: sent.patientRef });
  return sent;
}
