/** The views of voicemail and missed calls. */
import Type, { type Static } from 'typebox';
import { nullable } from '../../base/schemas.js';

export const VoicemailView = Type.Object({
  /** Also identifies the recording. */
  callId: Type.String(),
  wallMs: Type.Number(),
  department: Type.String(),
  /** Masked according to the account's roles; empty if withheld. */
  caller: Type.String(),
  /** Null if no audio has been stored. */
  durationMs: nullable(Type.Number()),
  /** `none` if no callback was requested, for example because the number is withheld. */
  callback: Type.Enum(['none', 'waiting', 'calling', 'done', 'givenUp']),
  handled: nullable(Type.Object({ by: Type.String(), wallMs: Type.Number() })),
});
export type VoicemailView = Static<typeof VoicemailView>;

export const MissedCall = Type.Object({
  /** The latest of the caller's missed calls. */
  callId: Type.String(),
  wallMs: Type.Number(),
  department: Type.String(),
  /** Masked according to the account's roles. */
  caller: Type.String(),
  endReason: Type.String(),
  /** Whether any of these calls was an emergency. */
  isEmergency: Type.Boolean(),
  calls: Type.Integer(),
  attempts: Type.Integer({ description: 'Unanswered calls to this number since then.' }),
});
export type MissedCall = Static<typeof MissedCall>;
