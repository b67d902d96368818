/** API contract for retention periods, codecs, legal holds and destruction certificates. */
import Type, { type Static } from 'typebox';
import { filled, frozen, nullable, strict, text, type Frozen } from '#appliance/business/base/schemas.js';
import { RECORDING_CODECS } from '#cluster/base/recording-policy.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { RETENTION_APPROVER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { ApprovalField, RetentionClassField } from '../keys/api.js';
import { CERTIFICATE_FILES, RETENTION_READER_ROLES } from './model/retention-rules.js';

const wallMs = Type.Integer({ minimum: 0, maximum: 8e12, description: 'Enter a Unix time in milliseconds.' });
const callId = text(64, 'Enter a call ID.');
const reason = filled(500, 'Enter a reason of at most 500 characters.');
const years = Type.Integer({
  minimum: 2,
  maximum: 100,
  description: 'Enter a number of years from 2 to 100.',
});
const yearsByClass = { emergency: years, outpatient: years, inpatient: years };

const PeriodsView = Type.Object({
  years: nullable(Type.Object(yearsByClass, { description: 'Null if no vault is responding.' })),
  pending: nullable(
    Type.Object({
      change: Type.Object(
        { kind: Type.Literal('retention'), siteId: Type.String(), wallMs, years: Type.Object(yearsByClass) },
        { description: 'The statement that two people sign.' },
      ),
      reason: Type.String(),
      proposedByName: Type.String(),
      signers: Type.Array(Type.Object({ id: Type.String(), name: Type.String() })),
    }),
  ),
});
export type PeriodsView = Frozen<Static<typeof PeriodsView>>;

const codec = Type.Enum([...RECORDING_CODECS], { description: `Use ${RECORDING_CODECS.join(', ')}.` });
const codecsByClass = { emergency: codec, outpatient: codec, inpatient: codec };

const CodecsView = Type.Object({
  codecs: Type.Object(codecsByClass),
  nodes: Type.Array(
    Type.Object({
      nodeId: Type.String(),
      opusMs: Type.Number(),
      fallbackMs: Type.Number({
        description: 'Stored in G.711 for lack of CPU, or because the encoder failed.',
      }),
    }),
    { description: 'The audio that was due for Opus since each responding recorder started.' },
  ),
  obstacles: Type.Array(
    Type.Object({
      code: Type.Enum(['upgrading', 'nodeSilent', 'nodeTooOld', 'vaultSilent', 'vaultTooOld']),
      id: Type.String(),
    }),
    { description: 'Why a class cannot change to Opus now.' },
  ),
});
export type CodecsView = Frozen<Static<typeof CodecsView>>;

const HoldView = Type.Object({
  holdId: Type.String({ description: 'The subject of a releaseHold request (POST /api/approvals).' }),
  callId: nullable(Type.String({ description: 'Null for a time range.' })),
  fromWallMs: nullable(Type.Number()),
  toWallMs: nullable(Type.Number()),
  reason: Type.String(),
  caseNumber: Type.String(),
  placedByName: Type.String(),
  placedWallMs: Type.Number(),
  releasedWallMs: nullable(Type.Number()),
  isReleaseRequested: Type.Boolean(),
});
export type HoldView = Frozen<Static<typeof HoldView>>;

const CallRetentionView = Type.Object({
  retentionClass: nullable(RetentionClassField),
  keptUntilWallMs: nullable(
    Type.Number({ description: 'The end of the period. Null if no vault is responding, or after erasure.' }),
  ),
  longerClasses: Type.Array(RetentionClassField, { description: 'The classes to which it can be raised.' }),
  expiredWallMs: nullable(Type.Number({ description: 'When its destruction began.' })),
  holds: Type.Array(HoldView, { description: 'The active holds that cover the call.' }),
});
export type CallRetentionView = Frozen<Static<typeof CallRetentionView>>;

const keyFields = {
  fingerprint: Type.String(),
  vaultId: Type.String(),
  retentionClass: Type.String(),
  period: Type.String(),
};

const DestructionView = Type.Object({ ...keyFields, calls: Type.Integer(), destroyedWallMs: Type.Number() });
export type DestructionView = Frozen<Static<typeof DestructionView>>;

const ErasureView = Type.Object({ callId: Type.String(), erasedWallMs: Type.Number() });
export type ErasureView = Frozen<Static<typeof ErasureView>>;

export const RETENTION_API = {
  'GET /api/retention/periods': {
    summary: 'Get the retention periods, and any change that is waiting for signatures',
    access: RETENTION_READER_ROLES,
    response: frozen(PeriodsView),
  },
  'POST /api/retention/periods': {
    summary: 'Change the retention periods; a shorter period takes effect once two people have signed',
    access: ['complianceOfficer'],
    body: Type.Object({ ...yearsByClass, reason }, strict),
    response: Done,
  },
  'POST /api/retention/periods/sign': {
    summary: 'Sign the pending change, which is identified by its wallMs',
    access: RETENTION_APPROVER_ROLES,
    body: Type.Object({ wallMs, approval: ApprovalField }, strict),
    response: Done,
  },
  'DELETE /api/retention/periods/pending': {
    summary: 'Discard the pending change',
    access: RETENTION_APPROVER_ROLES,
    response: Done,
  },
  'GET /api/retention/codecs': {
    summary: 'Get the codec in which each retention class is recorded',
    access: RETENTION_READER_ROLES,
    response: frozen(CodecsView),
  },
  'PUT /api/retention/codecs': {
    summary: 'Choose the codecs of new recordings; emergency calls are always recorded in G.711',
    access: ['complianceOfficer'],
    body: Type.Object({ ...codecsByClass, reason }, strict),
    response: Done,
  },
  'GET /api/retention/holds': {
    summary: 'List the active legal holds and the last 100 released ones',
    access: RETENTION_READER_ROLES,
    response: frozen(Type.Array(HoldView)),
  },
  'POST /api/retention/holds': {
    summary: 'Place a legal hold on a call, or on every call that overlaps a time range',
    access: ['complianceOfficer'],
    body: Type.Object(
      {
        callId: Type.Optional(callId),
        fromWallMs: Type.Optional(wallMs),
        toWallMs: Type.Optional(wallMs),
        reason,
        caseNumber: text(100, 'Enter a case number of at most 100 characters.'),
      },
      strict,
    ),
    response: frozen(HoldView),
  },
  'GET /api/retention/calls/:callId': {
    summary: "Get a recording's retention class, expiry and holds",
    access: RETENTION_READER_ROLES,
    params: Type.Object({ callId }, strict),
    response: frozen(CallRetentionView),
  },
  'POST /api/retention/calls/:callId/class': {
    summary: 'Raise the retention class of a recording; this cannot be undone',
    access: ['complianceOfficer'],
    params: Type.Object({ callId }, strict),
    body: Type.Object({ retentionClass: RetentionClassField, reason }, strict),
    response: Done,
  },
  'GET /api/retention/clock': {
    summary: 'Tell whether expiry is suspended because the clock has jumped',
    access: RETENTION_READER_ROLES,
    response: Type.Object({
      jump: nullable(
        Type.Object({
          today: Type.String({ description: 'The subject of a confirmDate request (POST /api/approvals).' }),
          lastDay: Type.String({ description: 'The last date on which the site ran with a trusted clock.' }),
        }),
      ),
    }),
  },
  'GET /api/retention/expiry': {
    summary:
      'List the keys that expire next, the destroyed keys, and recordings erased after a hold was released',
    access: RETENTION_READER_ROLES,
    response: frozen(
      Type.Object({
        upcoming: Type.Array(
          Type.Object({ ...keyFields, parts: Type.Integer(), destroyableWallMs: Type.Number() }),
        ),
        destructions: Type.Array(DestructionView),
        lateErasures: Type.Array(ErasureView),
      }),
    ),
  },
  'GET /api/retention/certificates/:fingerprint/:file': {
    summary: 'Download a file of a destruction certificate',
    access: RETENTION_READER_ROLES,
    params: Type.Object(
      {
        fingerprint: text(64, 'Enter the fingerprint of a destroyed key.'),
        file: Type.Enum([...CERTIFICATE_FILES], { description: `Use ${CERTIFICATE_FILES.join(', ')}.` }),
      },
      strict,
    ),
    response: Type.String(),
    produces: 'text/plain',
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof RETENTION_API> {}
}
