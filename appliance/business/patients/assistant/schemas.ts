import Type, { type Static } from 'typebox';
import { INTENTS } from '#cluster/rules/assistant/model/understanding.js';

const KnownVisit = Type.Object({
  date: Type.String(),
  time: Type.String(),
  department: Type.String(),
  doctor: Type.String(),
});
export type KnownVisit = Static<typeof KnownVisit>;

const visits = { slot: Type.Optional(KnownVisit), appointment: Type.Optional(KnownVisit) };

/** What the assistant has established in a contact. A move has both `slot` and `appointment`. */
export const KnownFacts = Type.Object({
  /** The request that is still open. */
  intent: Type.Optional(Type.Enum(INTENTS.filter((intent) => intent !== 'other'))),
  isForOther: Type.Boolean(),
  /** The request may be for another patient than the one whom the contact has verified. */
  isPatientUnconfirmed: Type.Optional(Type.Boolean()),
  departments: Type.Array(Type.String()),
  doctors: Type.Array(Type.String()),
  when: Type.Optional(
    Type.Object({
      from: Type.Optional(Type.String()),
      to: Type.Optional(Type.String()),
      period: Type.Optional(Type.Enum(['morning', 'afternoon', 'evening'])),
      time: Type.Optional(Type.String()),
    }),
  ),
  ...visits,
  /** The writes that have been sent. One that is not confirmed may have taken effect. */
  changes: Type.Array(Type.Object({ isConfirmed: Type.Boolean(), ...visits })),
});
export type KnownFacts = Static<typeof KnownFacts>;
