import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import {
  EMERGENCY_CHANNELS,
  EMERGENCY_OUTCOMES,
  EMERGENCY_REASONS,
  STAFF_OUTCOMES,
} from '#cluster/schema/emergencies.js';
import { flag, nullable, strict, text } from '../../base/schemas.js';

const listed = { description: requestHints.listedValue.en };
const source = {
  department: Type.String({ maxLength: 64, ...listed }),
  channel: Type.Enum(EMERGENCY_CHANNELS, listed),
  reason: Type.Enum(EMERGENCY_REASONS, listed),
};
const entry = {
  ...source,
  id: Type.String(),
  contactId: nullable(Type.String()),
  phone: Type.String({ description: 'Empty if it is unknown. Masked once the entry is closed.' }),
  ownerName: nullable(Type.String()),
  createdWallMs: Type.Number(),
};

const OpenEmergency = Type.Object({
  ...entry,
  state: Type.Enum(['waiting', 'gone', 'callback', 'calledAgain', 'talking'], {
    description:
      'gone: nothing happens unless a user acts. calledAgain: the number is in another emergency call.',
  }),
  text: Type.String(),
  count: Type.Integer({
    description: 'Above 1 for the anonymous messages of a flood, of which only the last is kept.',
  }),
  mayEndCall: Type.Boolean({ description: 'The caller is on the line, and the account may hang up.' }),
  isNumberHelped: Type.Boolean({
    description:
      'Someone at this number has had an emergency conversation since, so the alarm is not critical.',
  }),
  isOwnCaller: Type.Boolean({ description: "The account's agent has a later call with this number." }),
});
export type OpenEmergency = Static<typeof OpenEmergency>;

const ClosedEmergency = Type.Object({
  ...entry,
  outcome: Type.Enum(EMERGENCY_OUTCOMES),
  note: Type.String(),
  closedWallMs: Type.Number(),
});
export type ClosedEmergency = Static<typeof ClosedEmergency>;

const period = { oldestWallMs: Type.Integer(listed), newestWallMs: Type.Integer(listed) };
const EmergencyGroup = Type.Object({ ...source, ...period, count: Type.Integer() });
export type EmergencyGroup = Static<typeof EmergencyGroup>;

export const EmergencyList = Type.Object({
  open: Type.Array(OpenEmergency),
  groups: Type.Array(EmergencyGroup, { description: 'The open entries of the later pages.' }),
  closed: Type.Array(ClosedEmergency, { description: 'The latest 100.' }),
  isStale: Type.Boolean({ description: 'The store cannot be read, so the list may be incomplete.' }),
});
export type EmergencyList = Static<typeof EmergencyList>;

const outcome = {
  outcome: Type.Enum(STAFF_OUTCOMES, listed),
  note: Type.Optional(text(200, requestHints.text200.en, 0)),
};

export const Closing = Type.Object(
  {
    ...outcome,
    ids: Type.Array(text(200, listed.description), { minItems: 1, maxItems: 1000, ...listed }),
    endsCall: Type.Optional(flag),
  },
  strict,
);
export type Closing = Static<typeof Closing>;

export const GroupClosing = Type.Object({ ...source, ...period, ...outcome }, strict);
export type GroupClosing = Static<typeof GroupClosing>;
