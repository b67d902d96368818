/** Routes for consent forms: settings, templates, sending, searching and verification. */
import {
  consentErrors,
  isOfficer,
  listClinicians,
  listConsents,
  listTemplates,
  listVersions,
  readConsentSettings,
  saveConsentSettings,
  saveTemplate,
  sendConsent,
  staffOf,
} from '#appliance/business/patients/consents/index.js';
import { admit, CallerIdentity, refuse } from '#appliance/business/patients/access/index.js';
import type { ServedPatient } from '#appliance/business/patients/access/model/purposes.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import type { Session } from '#web-admin/auth/identity.js';
import { withWordingApproval } from '#web-admin/http/approve-wording.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { callPatientsOf, getAnsweredCall } from '../screen-pop/call-access.js';
import { addFormRoutes, changeConsent, rowOf } from './form-routes.js';

const comparable = (name: string): string => name.replaceAll(/\s/g, '').toLowerCase();
const refsOf = ({ ref, mergedRefs }: PatientCard): readonly string[] => [ref, ...mergedRefs];

function addSetUpRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, identity } = parts;
  routes.add('GET /api/consents/settings', () => readConsentSettings(parts.context));
  routes.add(
    'POST /api/consents/settings',
    async ({ body: { version, ...settings }, session: { account } }) => {
      const { serviceUrl, timeStampUrl } = settings;
      await checkDestinations(parts, account, { serviceUrl, timeStampUrl });
      const saved = (await readConsentSettings(parts.context)).settings?.publicUrl;
      const view = await withWordingApproval(parts, account, { saved, next: settings.publicUrl }, () =>
        saveConsentSettings(parts.context, { settings, version, by: account.name }),
      );
      identity.audit(account.accountId, 'signingSettingsSaved', String(view.version), 'done', {
        signingProvider: settings.provider,
      });
      return view;
    },
  );
  routes.add('POST /api/consents/test', async ({ session: { account } }) => {
    const result = await commands.ask('business', 'testConsentSigning');
    identity.audit(account.accountId, 'signingTested', '', result.problem === null ? 'done' : 'failed', {});
    return result;
  });
  routes.add('GET /api/consent-templates', async () => ({
    templates: await listTemplates(parts.context),
    clinicians: listClinicians(parts.context),
  }));
  routes.add('GET /api/consent-templates/:id', ({ params }) => listVersions(parts.context, params.id));
  routes.add('POST /api/consent-templates', async ({ body, session: { account } }) => {
    const saved = await saveTemplate(parts.context, body, account.displayName);
    identity.audit(
      account.accountId,
      'consentTemplateSaved',
      `${saved.id} ${String(saved.version)}`,
      'done',
      {},
    );
    return saved;
  });
}

/** An agent has these rights for the patient of a call, even if another user sent the form. */
function addWorkspaceRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity } = parts;
  const patients = callPatientsOf(parts);
  const callers = new CallerIdentity(parts.context, patients);
  const serve = async (
    { account }: Session,
    { callId, patientRef }: Readonly<Record<'callId' | 'patientRef', string>>,
  ) => patients.get(await getAnsweredCall(parts, account, callId), patientRef);
  const list = async (served: ServedPatient) => {
    const ownOnly = !(await patients.showsAllCare(served)) && { accountId: served.call.account.accountId };
    return listConsents(parts.context, { patientRefs: refsOf(served.card), ...ownOnly });
  };
  routes.add('GET /api/calls/:callId/patients/:patientRef/consents', async ({ params, session }) => {
    const served = await serve(session, params);
    const consents = await list(served);
    identity.audit(session.account.accountId, 'consentsListed', params.callId, 'done', {
      patient: served.card.ref,
    });
    return consents.map(rowOf);
  });
  routes.add('POST /api/calls/:callId/patients/:patientRef/consents', async ({ params, body, session }) => {
    const { call, card } = await serve(session, params);
    const addressee = { callId: call.callId, callerNumber: call.number, patientRef: card.ref };
    return rowOf(await sendConsent(parts.context, staffOf(session.account), body, addressee));
  });
  routes.add(
    'POST /api/calls/:callId/patients/:patientRef/consents/:id/withdraw',
    async ({ params, body, session }) => {
      const { callId } = params;
      const served = await serve(session, params);
      admit(parts.context, 'withdrawConsent', await callers.get(served.call, served.card.ref));
      if ((await list(served)).every(({ id }) => id !== params.id))
        throw refuse(parts.context, session.account, callId, 'notServed');
      return changeConsent(parts, session.account, {
        id: params.id,
        kind: 'withdrawn',
        reason: `${body.reason} (${callId})`,
      });
    },
  );
}

export function addConsentRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, identity } = parts;
  const findPatient = async (
    actor: Session['account'],
    identifier: string,
  ): Promise<PatientCard | undefined> =>
    (await admit(parts.context, 'addressConsent', { actor })('patientCards', { identifier, refresh: false }))
      .cards[0];

  routes.add(
    'POST /api/consents/search',
    async ({ body: { patientId, ...filter }, session: { account } }) => {
      const card = patientId === undefined ? undefined : await findPatient(account, patientId);
      if (patientId !== undefined && card === undefined) return [];
      const consents = await listConsents(parts.context, {
        ...filter,
        ...(card && { patientRefs: refsOf(card) }),
        ...(!isOfficer(account) && { accountId: account.accountId }),
      });
      if (card !== undefined && consents.length > 0)
        identity.audit(account.accountId, 'consentsListed', '', 'done', { patient: card.ref });
      return consents.map(rowOf);
    },
  );

  // The name guards against a mistyped ID, and the answer tells nothing that the sender did not know.
  routes.add('POST /api/consents', async ({ body, session: { account } }) => {
    const card = await findPatient(account, body.patientId);
    if (card === undefined || comparable(card.patient.name ?? '') !== comparable(body.patientName)) {
      identity.audit(account.accountId, 'consentSent', '', 'refused', {});
      throw consentErrors.CONSENT_NO_PATIENT();
    }
    return rowOf(await sendConsent(parts.context, staffOf(account), body, { patientRef: card.ref }));
  });

  routes.add('POST /api/consents/verify', async ({ body, session: { account } }) => {
    const checked = await commands.ask('business', 'verifyConsentPdf', { pdf: body.base64 });
    const outcome = checked.verification.result === 'valid' ? 'done' : 'failed';
    identity.audit(account.accountId, 'consentVerified', checked.issued?.id ?? '', outcome, {});
    return checked;
  });

  addSetUpRoutes(routes, parts);
  addWorkspaceRoutes(routes, parts);
  addFormRoutes(routes, parts);
}
