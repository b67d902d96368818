/** Shared schemas for partners, data-sharing agreements and consents. */
import Type, { type Static } from 'typebox';
import { nullable, type Frozen } from '#appliance/business/base/schemas.js';
import { REQUEST_STATES } from '../../recording/recordings/model/access-request.js';

export const Recording = Type.Object({
  callId: Type.String(),
  startedWallMs: Type.Number(),
  durationMs: Type.Number(),
  state: nullable(Type.Enum(REQUEST_STATES)),
  expiresWallMs: nullable(Type.Number()),
});

export type SharedRecordingView = Frozen<Static<typeof Recording>>;
