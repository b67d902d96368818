/** Shared schemas for the recovery objectives. */
import Type, { type Static } from 'typebox';
import { editedSettings, nullable } from '#appliance/business/base/schemas.js';
import { hints } from './messages.js';

const seconds = Type.Union(
  [Type.Integer({ minimum: 1, maximum: 86_400, description: hints.target.en }), Type.Null()],
  { default: null },
);

export const Targets = Type.Object({ rtoSeconds: seconds, rpoSeconds: seconds });
export type Targets = Static<typeof Targets>;

const Proof = Type.Object({
  ms: Type.Number(),
  kind: Type.String({ description: 'The kind of operation that measured it.' }),
  wallMs: Type.Number(),
  hasFailedSince: Type.Boolean({ description: 'A later DR drill or promotion has failed.' }),
  isOld: Type.Boolean({ description: 'It is more than 30 days old.' }),
});
export type Proof = Static<typeof Proof>;

export const RecoveryView = Type.Object({
  rto: nullable(Proof),
  rpo: nullable(Proof),
  targets: editedSettings(Targets),
});
