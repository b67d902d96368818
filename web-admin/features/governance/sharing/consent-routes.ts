/** Routes that record and withdraw consents, and list the recordings that a consent could cover. */
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { stateOf } from '../../recording/recordings/model/access-request.js';
import { getOpenAgreement } from './agreements.js';
import { FIXES } from './api.js';
import {
  findConsent,
  findConsents,
  findSignedForms,
  findValidConsent,
  addConsent,
  withdrawConsent,
  viewConsent,
  type Consent,
} from './consents.js';
import { getPatient, labelOf } from './patients.js';
import { findConsentRecordings } from './recordings.js';

export function addConsentRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, commands, clock } = parts;
  const getConsent = async (id: string): Promise<Consent> => {
    const consent = await findConsent(parts, id);
    if (consent === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'consent', id });
    return consent;
  };
  routes.add(
    'POST /api/sharing/agreements/:agreementId/consents/search',
    async ({ params: { agreementId }, body: { identifier }, session: { account } }) => {
      const card = identifier === undefined ? undefined : await getPatient(parts, identifier);
      const consents = await findConsents(parts, agreementId, card);
      if (card !== undefined)
        identity.audit(account.accountId, 'patientLookedUp', agreementId, 'done', { patient: card.ref });
      return {
        patient: card === undefined ? null : labelOf(card),
        forms: card === undefined ? [] : await findSignedForms(parts, card),
        consents: consents.map((consent) => viewConsent(parts, consent)),
      };
    },
  );
  routes.add(
    'POST /api/sharing/agreements/:agreementId/consents',
    async ({ params: { agreementId }, body, session: { account } }) => {
      const { identifier, method, reference, formId = null } = body;
      const { document } = await getOpenAgreement(parts, agreementId);
      if (!document.terms.consentMethods.includes(method))
        throw badField('method', 'the agreement does not accept it', FIXES.method);
      const card = await getPatient(parts, identifier);
      if ((await findValidConsent(parts, agreementId, card)) !== undefined)
        throw badField('identifier', 'the patient has already consented', FIXES.consented);
      if (formId !== null && !(await findSignedForms(parts, card)).some((form) => form.formId === formId))
        throw badField('formId', 'the patient has no such signed form', FIXES.form);
      const consentId = identity.options.nextId();
      const consent = { consentId, agreementId, method, reference, formId, recordedBy: account.accountId };
      await addConsent(parts, card, consent);
      identity.audit(account.accountId, 'sharingConsented', agreementId, 'done', {
        patient: card.ref,
        sharingConsent: consentId,
      });
      return { consentId };
    },
  );
  routes.add('POST /api/sharing/consents/:consentId/withdraw', async ({ params: { consentId }, session }) => {
    const { agreementId, patientRef } = await getConsent(consentId);
    await withdrawConsent(parts, consentId);
    const detail = { patient: patientRef, sharingConsent: consentId };
    identity.audit(session.account.accountId, 'sharingConsentWithdrawn', agreementId, 'done', detail);
    return { done: true };
  });
  routes.add('GET /api/sharing/consents/:consentId/recordings', async ({ params: { consentId } }) => {
    const { patientRef } = await getConsent(consentId);
    const card = await commands.ask('business', 'patientCard', { patientRef, refresh: false });
    return (await findConsentRecordings(parts, consentId, card)).map(({ recording, requests, grantId }) => {
      const request = requests.find(({ grant }) => grant.grantId === grantId) ?? requests[0];
      return {
        callId: recording.callId,
        startedWallMs: recording.startedWallMs,
        durationMs: recording.durationMs,
        state: request === undefined ? null : stateOf(request, clock.wallMs()),
        expiresWallMs: request?.grant.expiresWallMs ?? null,
      };
    });
  });
}
