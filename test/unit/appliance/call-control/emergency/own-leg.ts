import type { OwnLeg } from '#appliance/call-control/emergency/model/own-legs.js';

/** A leg that rings the duty mobile for a patient's emergency. */
export const LEG: OwnLeg = {
  legId: 'c-1',
  callId: 'c',
  number: 'mobile',
  caller: 'patient',
  purpose: 'external',
  phase: 'ringing',
  sinceWallMs: 1000,
  rootId: 'c',
};
export const CALLBACK = { purpose: 'urgentCallback', caller: undefined } as const;
