/** Shared schemas for CDRs and for commands on active calls. */
import Type, { type Static } from 'typebox';
import { flag, frozen, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';
import { CALL_OUTCOMES } from './model/outcomes.js';

const wallMs = Type.Integer({ minimum: 0, description: requestHints.unixTime.en });
export const callFilter = {
  from: wallMs,
  to: wallMs,
  number: Type.Optional(
    Type.String({
      pattern: '^[+＋]?[\\d０-９ ()（）./－-]{1,32}$',
      description: requestHints.numberSearch.en,
    }),
  ),
  department: Type.Optional(text(64, requestHints.department.en)),
  agent: Type.Optional(text(64, requestHints.listedValue.en)),
  emergency: Type.Optional(flag),
  open: Type.Optional(flag),
  outcome: Type.Optional(Type.Enum(CALL_OUTCOMES, { description: requestHints.listedValue.en })),
  recorded: Type.Optional(Type.Literal(true, { description: requestHints.listedValue.en })),
  poorQuality: Type.Optional(flag),
};
export const CallSearch = Type.Object(
  {
    ...callFilter,
    beforeMs: Type.Optional(wallMs),
    beforeId: Type.Optional(text(40, requestHints.callId.en)),
    limit: Type.Integer({
      minimum: 1,
      maximum: 500,
      default: 100,
      description: requestHints.upTo500.en,
    }),
  },
  strict,
);
export type CallSearch = Static<typeof CallSearch>;
export const contactParams = Type.Object({ contactId: text(40, hints.contactId.en) }, strict);
export const callParams = Type.Object({ callId: text(40, requestHints.callId.en) }, strict);

/** The effect that the entered symptoms had on the call. */
export const ComplaintAnswer = frozen(
  Type.Object({
    action: Type.Object({
      kind: Type.String({ description: 'emergency, callback, department or none' }),
      departmentId: Type.Optional(Type.String()),
    }),
    reason: Type.Object({
      key: Type.String(),
      ruleId: Type.Optional(Type.String()),
      values: Type.Record(Type.String(), Type.String()),
    }),
    outcome: Type.String(),
    departmentId: Type.Optional(
      Type.String({
        description: 'Department that now has the call; a node running another release may omit it.',
      }),
    ),
  }),
);
export type ComplaintAnswer = Static<typeof ComplaintAnswer>;
