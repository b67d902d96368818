/** Shared schemas for agents, seat assignments and the logged-in user's own seat. */
import Type, { type Static } from 'typebox';
import { strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';

export const SEAT_ROLES = ['agent', 'supervisor', 'dutyManager'] as const;
const code = Type.String({
  pattern: '^\\d{0,16}$',
  description: requestHints.optionalCode.en,
});
export const pin = Type.String({ pattern: '^\\d{4,16}$', description: hints.pin.en });
export const seatId = text(64, requestHints.seat.en);

/** Seat commands, equivalent to the feature codes dialled at the phone (appliance/call-control/routing/model/feature-codes.ts). */
export const SeatCommand = Type.Union(
  [
    Type.Object({ kind: Type.Literal('login'), seatId, pin: Type.Optional(pin) }, strict),
    Type.Object({ kind: Type.Enum(['logout', 'ready', 'emergency', 'record', 'pauseRecording']) }, strict),
    Type.Object({ kind: Type.Literal('notReady'), reason: code }, strict),
    Type.Object({ kind: Type.Literal('disposition'), code }, strict),
  ],
  { description: hints.seatCommand.en },
);

export type SeatCommand = Static<typeof SeatCommand>;
