/**
 * Routes for consent forms: settings, templates, sending, searching and verification. The business process keeps the
 * forms and the settings.
 */
import Type from 'typebox';
import { AGENT_ROLES, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import {
  editedSettings,
  frozen,
  nullable,
  SavedVersion,
  strict,
  text,
} from '#appliance/business/base/schemas.js';
import {
  callPatientsOf,
  admit,
  CallerIdentity,
  refuse,
  type CallPatients,
} from '#appliance/business/patients/access/index.js';
import type { ServedPatient } from '#appliance/business/patients/access/model/purposes.js';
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
import {
  CONSENT_OFFICERS,
  CONSENT_SENDERS,
  CONSENT_USERS,
  CONSENT_VIEWERS,
  SIGNING_VIEWERS,
} from '#appliance/business/patients/consents/model/roles.js';
import {
  ConsentDraft,
  ConsentTemplate,
  TemplateChange,
} from '#appliance/business/patients/consents/schemas.js';
import type { PatientCard } from '#cluster/contracts/business.js';
import { VERIFICATION_RESULTS, VERIFIED_BYTES_MAX } from '#cluster/schema/consent-types.js';
import { ConsentSettingsSchema } from '#cluster/schema/consents.js';
import type { Session } from '#web-admin/auth/identity.js';
import { withWeakeningApproval } from '#web-admin/http/approve-weakening.js';
import { checkDestinations } from '#web-admin/http/check-destinations.js';
import { CONFIG_BYTES_MAX } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { getAnsweredCall } from '../screen-pop/call-access.js';
import type { Parts } from './feature.js';
import { changeConsent, formRoutes, rowOf } from './form-routes.js';
import { hints } from './messages.js';
import { ById, DocumentKind, key, Reason, Staff, State, Summary } from './schemas.js';

const BASE64_LENGTH_MAX = 4 * Math.ceil(VERIFIED_BYTES_MAX / 3);
const OfCall = Type.Object({ callId: key, patientRef: key });
const patientId = text(64, hints.wholePatientId.en);

const SettingsView = Type.Object({
  version: Type.Integer(),
  settings: nullable(ConsentSettingsSchema),
  secretNames: Type.Array(Type.String()),
});

const comparable = (name: string): string => name.replaceAll(/\s/g, '').toLowerCase();
const refsOf = ({ ref, mergedRefs }: PatientCard): readonly string[] => [ref, ...mergedRefs];

async function findPatient(
  { context }: Parts,
  actor: Session['account'],
  identifier: string,
): Promise<PatientCard | undefined> {
  return (
    await admit(context, 'addressConsent', { actor })('patientCards', {
      identifier,
      isSearch: true,
      refresh: false,
    })
  ).cards[0];
}

async function getServedPatient(
  parts: Parts,
  patients: CallPatients,
  { account }: Session,
  { callId, patientRef }: Readonly<Record<'callId' | 'patientRef', string>>,
) {
  return patients.get(await getAnsweredCall(parts, account, callId), patientRef);
}

async function listConsentsOf({ context }: Parts, patients: CallPatients, served: ServedPatient) {
  const ownOnly = !(await patients.showsAllCare(served)) && { accountId: served.call.account.accountId };
  return listConsents(context, { patientRefs: refsOf(served.card), ...ownOnly });
}

export function setUp(parts: Parts) {
  const { context } = parts;
  const patients = callPatientsOf(parts.context);
  const callers = new CallerIdentity(context, patients);
  return { patients, callers };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/consents/settings': route({
    summary: 'Get the signing settings, without their secrets',
    access: SIGNING_VIEWERS,
    response: frozen(SettingsView),
    handle: ({ context }) => readConsentSettings(context),
  }),
  'POST /api/consents/settings': route({
    summary: 'Replace the signing settings; an omitted secret is kept unless its destination changes',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: editedSettings(ConsentSettingsSchema),
    response: SavedVersion,
    async handle({ parts, context, account, body: { version, ...settings }, audit }) {
      const { serviceUrl, timeStampUrl } = settings;
      await checkDestinations(parts, account, { serviceUrl, timeStampUrl });
      const next = await withWeakeningApproval(parts, account, (approved) =>
        saveConsentSettings(context, { settings, version, by: account.name, approved }),
      );
      audit('signingSettingsSaved', next, { signingProvider: settings.provider });
      return { version: next };
    },
  }),
  'POST /api/consents/test': route({
    summary: 'Sign, time-stamp and verify a test page on this node with the saved settings',
    access: OPERATOR_ROLES,
    response: Type.Object({ problem: nullable(Type.String()) }),
    async handle({ commands, audit }) {
      const result = await commands.ask('business', 'testConsentSigning');
      audit('signingTested', '', {}, result.problem === null ? 'done' : 'failed');
      return result;
    },
  }),
  'GET /api/consent-templates': route({
    summary: 'List the current version of each template, and the clinicians who can countersign',
    access: CONSENT_VIEWERS,
    response: frozen(Type.Object({ templates: Type.Array(ConsentTemplate), clinicians: Type.Array(Staff) })),
    handle: async ({ context }) => ({
      templates: await listTemplates(context),
      clinicians: listClinicians(context),
    }),
  }),
  'GET /api/consent-templates/:id': route({
    summary: 'List the versions of a template, newest first',
    access: CONSENT_VIEWERS,
    params: ById,
    response: frozen(Type.Array(ConsentTemplate)),
    handle: ({ context, params }) => listVersions(context, params.id),
  }),
  'POST /api/consent-templates': route({
    summary: 'Add a version of a template; forms that have been sent keep theirs',
    access: CONSENT_OFFICERS,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: TemplateChange,
    response: frozen(ConsentTemplate),
    async handle({ context, account, body, audit }) {
      const saved = await saveTemplate(context, body, account.displayName);
      audit('consentTemplateSaved', `${saved.id} ${String(saved.version)}`);
      return saved;
    },
  }),
  'POST /api/consents/search': route({
    summary: 'List up to 100 of the forms that you may see, newest first',
    access: CONSENT_USERS,
    body: Type.Object(
      {
        state: Type.Optional(State),
        patientId: Type.Optional(patientId),
        beforeWallMs: Type.Optional(Type.Integer({ minimum: 0, description: hints.formCursor.en })),
      },
      strict,
    ),
    response: frozen(Type.Array(Summary)),
    async handle({ parts, context, account, body: { patientId, ...filter }, audit }) {
      const card = patientId === undefined ? undefined : await findPatient(parts, account, patientId);
      if (patientId !== undefined && card === undefined) return [];
      const consents = await listConsents(context, {
        ...filter,
        ...(card && { patientRefs: refsOf(card) }),
        ...(!isOfficer(account) && { accountId: account.accountId }),
      });
      if (card !== undefined && consents.length > 0) audit('consentsListed', '', { patient: card.ref });
      return consents.map(rowOf);
    },
  }),
  // The name guards against a mistyped ID, and the answer tells nothing that the sender did not know.
  'POST /api/consents': route({
    summary: "Send a form to a patient's registered mobile number, outside a call",
    access: CONSENT_SENDERS,
    body: Type.Object(
      {
        ...ConsentDraft.properties,
        patientId,
        patientName: text(100, hints.patientName.en),
      },
      strict,
    ),
    response: frozen(Summary),
    async handle({ parts, context, account, body, audit }) {
      const card = await findPatient(parts, account, body.patientId);
      if (card === undefined || comparable(card.patient.name ?? '') !== comparable(body.patientName)) {
        audit('consentSent', '', {}, 'refused');
        throw consentErrors.CONSENT_NO_PATIENT();
      }
      return rowOf(await sendConsent(context, staffOf(account), body, { patientRef: card.ref }));
    },
  }),
  // An agent has these rights for the patient of a call, even if another user sent the form.
  'GET /api/calls/:callId/patients/:patientRef/consents': route({
    summary: 'List the forms of the patient whom you are serving; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: OfCall,
    response: frozen(Type.Array(Summary)),
    async handle({ parts, patients, session, params, audit }) {
      const served = await getServedPatient(parts, patients, session, params);
      const consents = await listConsentsOf(parts, patients, served);
      audit('consentsListed', params.callId, { patient: served.card.ref });
      return consents.map(rowOf);
    },
  }),
  'POST /api/calls/:callId/patients/:patientRef/consents': route({
    summary: 'Send a form to the patient whom you are serving, and link it to the call',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: OfCall,
    body: ConsentDraft,
    response: frozen(Summary),
    async handle({ parts, context, patients, account, session, params, body }) {
      const { call, card } = await getServedPatient(parts, patients, session, params);
      const addressee = { callId: call.callId, callerNumber: call.number, patientRef: card.ref };
      return rowOf(await sendConsent(context, staffOf(account), body, addressee));
    },
  }),
  'POST /api/calls/:callId/patients/:patientRef/consents/:id/withdraw': route({
    summary: 'Record that the patient whom you are serving withdraws a consent',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: Type.Object({ ...OfCall.properties, id: key }),
    body: Reason,
    response: frozen(Summary),
    async handle({ parts, context, patients, callers, account, session, params, body }) {
      const { callId } = params;
      const served = await getServedPatient(parts, patients, session, params);
      admit(context, 'withdrawConsent', await callers.get(served.call, served.card.ref));
      if ((await listConsentsOf(parts, patients, served)).every(({ id }) => id !== params.id))
        throw refuse(context, account, callId, 'notServed');
      return changeConsent(parts, account, {
        id: params.id,
        kind: 'withdrawn',
        reason: `${body.reason} (${callId})`,
      });
    },
  }),
  'POST /api/consents/verify': route({
    summary: 'Verify the signature and the time stamp of a PDF',
    access: CONSENT_VIEWERS,
    bodyBytesMax: BASE64_LENGTH_MAX + 1024,
    body: Type.Object({ base64: text(BASE64_LENGTH_MAX, hints.pdfFile.en) }, strict),
    response: frozen(
      Type.Object({
        verification: Type.Object({
          result: Type.Enum(VERIFICATION_RESULTS),
          signer: Type.String(),
          issuer: Type.String(),
          timeStampAuthority: Type.String(),
          timeStampWallMs: nullable(Type.Number()),
          isDemo: Type.Boolean(),
        }),
        issued: nullable(Type.Object({ id: Type.String(), kind: DocumentKind, state: State })),
      }),
    ),
    async handle({ commands, body, audit }) {
      const checked = await commands.ask('business', 'verifyConsentPdf', { pdf: body.base64 });
      const outcome = checked.verification.result === 'valid' ? 'done' : 'failed';
      audit('consentVerified', checked.issued?.id ?? '', {}, outcome);
      return checked;
    },
  }),
  ...formRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
