import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { nullable } from '../../base/schemas.js';

export const ContactChannel = Type.Enum(['call', 'chat', 'sms'], {
  description: requestHints.listedValue.en,
});

/** A call, a web chat or an SMS conversation. */
export const ContactSummary = Type.Object({
  contactId: Type.String({ description: 'The ID of the call or conversation.' }),
  channel: ContactChannel,
  direction: Type.String({ description: 'inbound, internal or outbound' }),
  openedWallMs: Type.Number(),
  caller: Type.String({ description: 'A number or seat; empty if unknown. Most roles get masked numbers.' }),
  dialled: Type.String({ description: 'Empty for a conversation.' }),
  divertedFrom: nullable(Type.String()),
  department: nullable(Type.String()),
  agent: nullable(Type.String()),
  isEmergency: Type.Boolean(),
  isRecorded: Type.Boolean(),
  isPoorQuality: Type.Boolean(),
  waitedMs: nullable(Type.Number()),
  talkedMs: nullable(Type.Number()),
  estimated: nullable(
    Type.Enum(['waitedMs', 'talkedMs'], { description: 'The duration whose end a failure has hidden.' }),
  ),
  endReason: nullable(
    Type.String({ description: 'Null while the contact is in progress; noCdr if only a recording remains.' }),
  ),
  diagnosis: Type.Optional(
    Type.String({
      description:
        'Why the call was not connected, such as unreachable. It is then the result, not endReason.',
    }),
  ),
  disposition: nullable(Type.String()),
});
export type ContactSummary = Static<typeof ContactSummary>;

export const ContactBooking = Type.Object({
  id: Type.String(),
  kind: Type.Enum(['book', 'move', 'confirm', 'cancel']),
  state: Type.Enum(['done', 'pending', 'unknown', 'failed']),
  visit: nullable(
    Type.Object(
      { startWallMs: Type.Number(), department: Type.String(), doctor: Type.String() },
      { description: 'Null for agents.' },
    ),
  ),
});
export type ContactBooking = Static<typeof ContactBooking>;
