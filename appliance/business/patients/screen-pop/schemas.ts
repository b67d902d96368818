/** The views of a call's notes and earlier contacts. */
import Type, { type Static } from 'typebox';
import { nullable, type Frozen } from '../../base/schemas.js';
import { RISK_LISTS } from '#cluster/schema/risk.js';

export const NoteView = Type.Object({
  noteId: Type.String(),
  author: Type.String(),
  wallMs: Type.Number(),
  text: Type.String(),
  delivery: nullable(
    Type.String({
      description:
        'State in the write-back outbox, unsent, or noInterface if no HIS takes call notes; null for earlier calls and if unknown.',
    }),
  ),
});
export type NoteView = Frozen<Static<typeof NoteView>>;

export const NoteDraft = Type.Object({
  draftId: Type.String(),
  callId: Type.String(),
  patientRef: Type.String({ description: 'Empty if the caller is unidentified.' }),
  maskedName: Type.String(),
  text: Type.String(),
});
export type NoteDraft = Frozen<Static<typeof NoteDraft>>;

export const ContactView = Type.Object({
  callId: Type.String({ description: 'The ID of the call or conversation.' }),
  channel: Type.Enum(['call', 'chat', 'sms']),
  wallMs: Type.Number(),
  direction: Type.String(),
  department: nullable(Type.String()),
  agent: nullable(Type.String()),
  disposition: nullable(Type.String()),
  notes: Type.Array(NoteView),
});
export type ContactView = Frozen<Static<typeof ContactView>>;

/** What the fraud and risk rules know about a calling number. */
export const RiskWarning = Type.Object({
  list: nullable(Type.Enum([...RISK_LISTS])),
  note: Type.String(),
  rules: Type.Array(Type.Object({ zh: Type.String(), en: Type.String() })),
});
export type RiskWarning = Frozen<Static<typeof RiskWarning>>;
