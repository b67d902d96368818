/** What staff do with a form. The business process sends and changes the forms, and relies on these checks. */
import type { Consent, ConsentSummary, Staff } from '#cluster/contracts/consents.js';
import type { ServiceContext } from '../../base/context.js';
import type { Actor } from '../../base/model/actor.js';
import { consentErrors } from './errors.js';
import { CONSENT_OFFICERS } from './model/roles.js';
import { readConsent } from './read-consents.js';
import { listDocuments } from './read-documents.js';
import type { ConsentDocument, ConsentDraft } from './schemas.js';
import { listTemplates } from './templates.js';

export const staffOf = ({ accountId, displayName }: Actor): Staff => ({
  accountId,
  name: displayName,
});

export function listClinicians({ accounts: { accounts } }: ServiceContext): readonly Staff[] {
  return accounts.filter(({ roles, isDisabled }) => roles.includes('clinician') && !isDisabled).map(staffOf);
}

/**
 * Sends a form, once the route has decided which patient the user may send it to.
 * @throws CONSENT_NO_TEMPLATE, CONSENT_NO_CLINICIAN, and the errors of the business process.
 */
export async function sendConsent(
  context: ServiceContext,
  sender: Staff,
  { templateId, clinicianId, details = '' }: ConsentDraft,
  to: { readonly patientRef: string; readonly callId?: string; readonly callerNumber?: string },
): Promise<ConsentSummary> {
  const template = (await listTemplates(context)).find(({ id, isEnabled }) => id === templateId && isEnabled);
  const clinician = listClinicians(context).find(({ accountId }) => accountId === clinicianId);
  if (template === undefined) throw consentErrors.CONSENT_NO_TEMPLATE();
  if (clinician === undefined) throw consentErrors.CONSENT_NO_CLINICIAN();
  const sent = await context.business('sendConsent', {
    ...to,
    template,
    details: details.trim(),
    sender,
    clinician,
  });
  context.audit(sender.accountId, 'consentSent', sent.id, 'done', { patient: sent.patientRef });
  return sent;
}

export const isOfficer = ({ roles }: Actor): boolean => CONSENT_OFFICERS.some((role) => roles.includes(role));

/** @throws CONSENT_NOT_YOURS, CONSENT_NOT_FOUND */
export async function getConsent(
  context: ServiceContext,
  actor: Actor,
  id: string,
  right: 'follow' | 'read' | 'countersign',
): Promise<{ readonly consent: Consent; readonly documents: readonly ConsentDocument[] }> {
  const consent = await readConsent(context, id);
  const { clinician, sender } = consent;
  const isAllowed =
    actor.accountId === clinician.accountId ||
    (right !== 'countersign' && isOfficer(actor)) ||
    (right === 'follow' && actor.accountId === sender.accountId);
  if (isAllowed) return { consent, documents: await listDocuments(context, id) };
  context.audit(actor.accountId, 'consentDenied', id, 'refused', {});
  throw consentErrors.CONSENT_NOT_YOURS();
}
