/** Shared schemas for consent forms. */
import Type, { type Static } from 'typebox';
import { nullable, strict, type Frozen } from '#appliance/business/base/schemas.js';
import { CONSENT_EVENTS, CONSENT_STATES, DOCUMENT_KINDS } from '#cluster/schema/consent-types.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';

export const key = Type.String({ minLength: 1, maxLength: 64 });
export const ById = Type.Object({ id: key });
export const Bilingual = Type.Object({ zh: Type.String(), en: Type.String() });
export const Staff = Type.Object({ accountId: Type.String(), name: Type.String() });
export const State = Type.Enum(CONSENT_STATES, { description: hints.formState.en });
export const DocumentKind = Type.Enum(DOCUMENT_KINDS);
export const Reason = Type.Object(
  {
    reason: Type.String({
      pattern: '\\S',
      maxLength: 500,
      description: requestHints.reason500.en,
    }),
  },
  strict,
);

export const Summary = Type.Object({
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

export const Status = Type.Object({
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
