/** API contract for consent forms. The business process keeps the forms and the settings. */
import Type, { type Static } from 'typebox';
import {
  editedSettings,
  frozen,
  nullable,
  opaqueObject,
  strict,
  text,
  type Frozen,
} from '#appliance/business/base/schemas.js';
import {
  ConsentDraft,
  ConsentTemplate,
  TemplateChange,
} from '#appliance/business/patients/consents/schemas.js';
import {
  CONSENT_EVENTS,
  CONSENT_STATES,
  DOCUMENT_KINDS,
  SIGNER_RELATIONS,
  VERIFICATION_RESULTS,
  VERIFIED_BYTES_MAX,
} from '#cluster/schema/consent-types.js';
import { ConsentSettingsSchema } from '#cluster/schema/consents.js';
import { AGENT_ROLES, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { CONFIG_BYTES_MAX, type Endpoint } from '#web-admin/http/endpoint.js';
import {
  CONSENT_OFFICERS,
  CONSENT_SENDERS,
  CONSENT_USERS,
  CONSENT_VIEWERS,
  SIGNING_VIEWERS,
} from '#appliance/business/patients/consents/model/roles.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';

const CONTENT_READERS = [...CONSENT_OFFICERS, 'clinician'] as const;
const BASE64_LENGTH_MAX = 4 * Math.ceil(VERIFIED_BYTES_MAX / 3);

const key = Type.String({ minLength: 1, maxLength: 64 });
const ById = Type.Object({ id: key });
const OfCall = Type.Object({ callId: key, patientRef: key });
const Bilingual = Type.Object({ zh: Type.String(), en: Type.String() });
const Staff = Type.Object({ accountId: Type.String(), name: Type.String() });
const State = Type.Enum(CONSENT_STATES, { description: hints.formState.en });
const DocumentKind = Type.Enum(DOCUMENT_KINDS);
const patientId = text(64, hints.wholePatientId.en);
const Reason = Type.Object(
  {
    reason: Type.String({
      pattern: '\\S',
      maxLength: 500,
      description: requestHints.reason500.en,
    }),
  },
  strict,
);

const Summary = Type.Object({
  id: Type.String(),
  state: State,
  callId: nullable(Type.String()),
  createdWallMs: Type.Number(),
  expiresWallMs: Type.Number(),
  titles: Bilingual,
  patientName: Type.String({ description: 'Masked.' }),
  sender: Staff,
  clinician: Staff,
  isDemo: Type.Boolean(),
});
export type ConsentRow = Frozen<Static<typeof Summary>>;

const Status = Type.Object({
  ...Summary.properties,
  events: Type.Array(
    Type.Object({
      kind: Type.Enum(CONSENT_EVENTS),
      wallMs: Type.Number(),
      by: nullable(Type.String({ description: 'The name of a staff member. Null for the patient.' })),
    }),
  ),
  documents: Type.Array(
    Type.Object({
      kind: DocumentKind,
      signedWallMs: nullable(
        Type.Number({ description: 'The time of the time stamp. Null while it is pending.' }),
      ),
      sha256: nullable(Type.String()),
      problem: nullable(Type.String()),
      emr: Type.String({
        description:
          '`notQueued`, the state of the write in the HIS outbox, or `finished` once that has expired.',
      }),
    }),
  ),
});
export type ConsentStatus = Frozen<Static<typeof Status>>;

const Content = Type.Object({
  patientName: Type.String(),
  patientId: Type.String(),
  texts: Bilingual,
  details: Type.String(),
  signature: nullable(
    Type.Object({
      language: Type.Enum(['zh', 'en']),
      relation: Type.Enum(SIGNER_RELATIONS),
      name: Type.String(),
      drawing: Type.String({ description: 'An SVG path.' }),
    }),
  ),
  reason: Type.String({ description: 'Why it was declined, cancelled or withdrawn.' }),
});

const SettingsView = Type.Object({
  version: Type.Integer(),
  settings: nullable(ConsentSettingsSchema),
  secretNames: Type.Array(Type.String()),
});

export const CONSENTS_API = {
  'GET /api/consents/settings': {
    summary: 'Get the signing settings, without their secrets',
    access: SIGNING_VIEWERS,
    response: frozen(SettingsView),
  },
  'POST /api/consents/settings': {
    summary: 'Replace the signing settings; an omitted secret is kept unless its destination changes',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: editedSettings(ConsentSettingsSchema),
    response: frozen(SettingsView),
  },
  'POST /api/consents/test': {
    summary: 'Sign, time-stamp and verify a test page on this node with the saved settings',
    access: OPERATOR_ROLES,
    response: Type.Object({ problem: nullable(Type.String()) }),
  },
  'GET /api/consent-templates': {
    summary: 'List the current version of each template, and the clinicians who can countersign',
    access: CONSENT_VIEWERS,
    response: frozen(Type.Object({ templates: Type.Array(ConsentTemplate), clinicians: Type.Array(Staff) })),
  },
  'GET /api/consent-templates/:id': {
    summary: 'List the versions of a template, newest first',
    access: CONSENT_VIEWERS,
    params: ById,
    response: frozen(Type.Array(ConsentTemplate)),
  },
  'POST /api/consent-templates': {
    summary: 'Add a version of a template; forms that have been sent keep theirs',
    access: CONSENT_OFFICERS,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: TemplateChange,
    response: frozen(ConsentTemplate),
  },
  'POST /api/consents/search': {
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
  },
  'POST /api/consents': {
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
  },
  'GET /api/calls/:callId/patients/:patientRef/consents': {
    summary: 'List the forms of the patient whom you are serving; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: OfCall,
    response: frozen(Type.Array(Summary)),
  },
  'POST /api/calls/:callId/patients/:patientRef/consents': {
    summary: 'Send a form to the patient whom you are serving, and link it to the call',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: OfCall,
    body: ConsentDraft,
    response: frozen(Summary),
  },
  'POST /api/calls/:callId/patients/:patientRef/consents/:id/withdraw': {
    summary: 'Record that the patient whom you are serving withdraws a consent',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: Type.Object({ ...OfCall.properties, id: key }),
    body: Reason,
    response: frozen(Summary),
  },
  'GET /api/consents/:id': {
    summary: 'Get the state and history of a form',
    access: CONSENT_USERS,
    params: ById,
    response: frozen(Status),
  },
  'GET /api/consents/:id/content': {
    summary: "Get the text of a form and the patient's signature; audited",
    access: CONTENT_READERS,
    params: ById,
    response: frozen(Content),
  },
  'POST /api/consents/:id/resend': {
    summary: 'Replace the signing link or, after the signature, the receipt link',
    access: CONSENT_USERS,
    params: ById,
    response: frozen(Summary),
  },
  'POST /api/consents/:id/cancel': {
    summary: 'Cancel a form that has not been countersigned',
    access: CONSENT_USERS,
    params: ById,
    body: Reason,
    response: frozen(Summary),
  },
  'POST /api/consents/:id/withdraw': {
    summary: 'Record that the patient withdraws the consent',
    access: CONSENT_USERS,
    params: ById,
    body: Reason,
    response: frozen(Summary),
  },
  'POST /api/consents/:id/passkey-options': {
    summary: 'Get the WebAuthn options for countersigning this form with a passkey',
    access: ['clinician'],
    params: ById,
    response: opaqueObject<object>(),
  },
  'POST /api/consents/:id/countersign': {
    summary: 'Countersign a form with a fresh authenticator code or a passkey',
    access: ['clinician'],
    params: ById,
    body: Type.Object(
      {
        code: Type.Optional(Type.String({ pattern: '^\\d{6}$', description: hints.authenticatorDigits.en })),
        passkey: Type.Optional(
          Type.Unsafe<object>({ type: 'object', description: hints.passkeyResponse.en }),
        ),
      },
      strict,
    ),
    response: frozen(Summary),
  },
  'GET /api/consents/:id/documents/:kind': {
    summary: 'Download the signed PDF of a form or of its withdrawal; audited',
    access: CONTENT_READERS,
    params: Type.Object({ id: key, kind: DocumentKind }),
    produces: 'application/pdf',
    response: Type.String(),
  },
  'GET /api/consents/:id/evidence': {
    summary: 'Download the evidence bundle of a form; audited',
    access: CONTENT_READERS,
    params: ById,
    produces: 'application/zip',
    response: Type.String(),
  },
  'POST /api/consents/verify': {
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
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof CONSENTS_API> {}
}
