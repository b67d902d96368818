/** The requests and views of the clinical review of triage. */
import Type, { type Static } from 'typebox';
import { requestHints } from '#cluster/base/request-hints.js';
import { TRIAGE_CASE_KINDS } from '#cluster/contracts/triage-cases.js';
import { TRIAGE_CATEGORIES } from '#cluster/rules/triage/model/triage-types.js';
import { nullable, strict, type Frozen } from '../../base/schemas.js';
import { triageHints } from './model/hints.js';

const LISTED = { description: requestHints.listedValue.en };

export const NewExample = Type.Object(
  {
    text: Type.String({
      pattern: '\\p{L}.*\\p{L}',
      maxLength: 200,
      description: triageHints.sentence.en,
    }),
    verdict: Type.Enum(['emergency', 'routine'], LISTED),
    category: Type.Enum([...TRIAGE_CATEGORIES], LISTED),
  },
  strict,
);
export type NewExample = Static<typeof NewExample>;

const Example = Type.Object({ id: Type.String(), ...NewExample.properties });
export type Example = Static<typeof Example>;

const TriageRules = Type.Object({
  rules: Type.Array(
    Type.Object({
      id: Type.String(),
      keywords: Type.Array(Type.String()),
      exceptions: Type.Array(Type.String()),
      examples: Type.Array(Type.String()),
    }),
    { description: 'The emergency rules of the routing config.' },
  ),
  examples: Type.Array(Example),
});
export type TriageRules = Frozen<Static<typeof TriageRules>>;

export const TriageDraft = Type.Object({
  approved: TriageRules,
  draft: TriageRules,
  digest: Type.String({ description: 'Identifies the draft in its approval.' }),
});
export type TriageDraft = Frozen<Static<typeof TriageDraft>>;

export const TriageApproval = Type.Object({
  state: Type.Enum(['unapproved', 'phrasesChanged', 'approved']),
  latest: nullable(Type.Object({ version: Type.Integer(), by: Type.String(), wallMs: Type.Number() })),
});
export type TriageApproval = Static<typeof TriageApproval>;

export const TriageCase = Type.Object({
  id: Type.String(),
  contactId: Type.String({ description: 'The ID of the call or the conversation.' }),
  kind: Type.Enum([...TRIAGE_CASE_KINDS]),
  channel: Type.Enum(['call', 'chat', 'sms']),
  department: Type.String(),
  wallMs: Type.Number(),
  text: Type.String({
    description: "The patient's last sentences, one on each line. Empty if none were kept.",
  }),
});
export type TriageCase = Static<typeof TriageCase>;
