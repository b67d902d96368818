/** The templates of consent forms, and the request to send one. */
import Type, { type Static } from 'typebox';
import type { DocumentKind } from '#cluster/schema/consent-types.js';
import { ConsentTextSchema, type ConsentSettings } from '#cluster/schema/consents.js';
import { id } from '#cluster/schema/fields.js';
import { strict, text, type Frozen } from '../../base/schemas.js';
import { consentHints } from './model/hints.js';

export const TemplateChange = Type.Object(
  {
    id: id(consentHints.consentTemplateId.en),
    version: Type.Integer({
      minimum: 0,
      description: consentHints.templateVersion.en,
    }),
    isEnabled: Type.Boolean({ description: consentHints.templateEnabled.en }),
    ...ConsentTextSchema.properties,
  },
  strict,
);
export type TemplateChange = Static<typeof TemplateChange>;

export const ConsentTemplate = Type.Object({
  ...TemplateChange.properties,
  changedBy: Type.String(),
  changedWallMs: Type.Number(),
});
export type ConsentTemplate = Frozen<Static<typeof ConsentTemplate>>;

export const ConsentDraft = Type.Object(
  {
    templateId: text(64, consentHints.enabledTemplate.en),
    clinicianId: text(200, consentHints.clinician.en),
    details: Type.Optional(text(2000, consentHints.details.en, 0)),
  },
  strict,
);
export type ConsentDraft = Static<typeof ConsentDraft>;

export interface ConsentDocument {
  readonly kind: DocumentKind;
  /** The time of the time stamp. Null while the document is pending. */
  readonly signedWallMs: number | null;
  readonly sha256: string | null;
  /** Why the last attempt to sign failed. */
  readonly problem: string | null;
  /** The state of its write in the HIS outbox; `notQueued` until an interface is used for consents. */
  readonly emr: string;
}

export interface ConsentSettingsView {
  readonly version: number;
  /** Without the secrets. Null until they are saved for the first time. */
  readonly settings: ConsentSettings | null;
  /** The secrets that are stored. */
  readonly secretNames: readonly string[];
}
