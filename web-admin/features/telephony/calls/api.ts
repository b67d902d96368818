/** API contract for CDRs and for commands on active calls. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { REVEALER_ROLES } from '#web-admin/auth/model/mask-numbers.js';
import { CALL_READERS } from './model/roles.js';
import { hints } from './messages.js';

const CALL_ROLES = [...CALL_READERS, 'integration'] as const;

const wallMs = Type.Integer({ minimum: 0, description: requestHints.unixTime.en });
const callFilter = {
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

const CdrView = Type.Object({
  callId: Type.String(),
  node: Type.String({ description: 'Node that last handled the call.' }),
  generation: Type.Number({
    description: 'Ownership generation of the service address that handled the call.',
  }),
  direction: Type.String({ description: 'inbound, internal or outbound' }),
  caller: Type.String({
    description: "Caller's number or seat; empty if withheld. Most roles get masked numbers.",
  }),
  dialled: Type.String(),
  divertedFrom: nullable(
    Type.String({ description: 'The number from which the carrier diverted the call; empty if withheld.' }),
  ),
  department: nullable(Type.String()),
  priority: Type.Number(),
  isEmergency: Type.Boolean(),
  openedWallMs: Type.Number({
    description: 'Time of the first INVITE. All times are Unix times in milliseconds.',
  }),
  answeredWallMs: nullable(Type.Number()),
  endedWallMs: nullable(Type.Number({ description: 'Null while the call is in progress.' })),
  isEndEstimated: Type.Boolean({
    description: 'Whether a failure hid the end, so that the end time and durations are estimates.',
  }),
  waitedMs: nullable(Type.Number()),
  talkedMs: nullable(Type.Number()),
  seat: nullable(Type.String()),
  agent: nullable(Type.String()),
  endReason: nullable(Type.String()),
  recording: nullable(Type.Boolean({ description: 'Whether the call is recorded; null if unknown.' })),
  mos: nullable(Type.Number({ description: 'MOS of the worse leg, from 1.0 to 5.0.' })),
  disposition: nullable(Type.String({ description: 'Disposition code entered by the agent.' })),
});

const CallHistoryView = frozen(
  Type.Object({
    call: CdrView,
    steps: Type.Array(
      Type.Object({
        kind: Type.String(),
        detail: Type.Record(Type.String(), Type.String()),
        node: Type.String(),
        wallMs: Type.Number(),
      }),
      { description: 'Events from all nodes that handled the call, in time order.' },
    ),
    triggers: Type.Array(
      Type.Object({
        triggerId: Type.String(),
        callId: Type.String(),
        input: Type.String({ description: 'number, key, text, speech, question or hotKey' }),
        word: Type.String({ description: 'The DTMF digit, number or keyword that matched.' }),
        source: Type.String({ description: 'The user or speech recogniser that supplied the input.' }),
        confidence: Type.Number({ description: '0 to 1' }),
        reason: Type.String({ description: 'The rule that matched.' }),
        outcome: Type.String(),
        node: Type.String(),
        wallMs: Type.Number(),
        undoneWallMs: nullable(Type.Number()),
      }),
    ),
  }),
);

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

const TestCallView = Type.Object({
  number: Type.String(),
  trunkId: Type.String(),
  outcome: Type.Optional(Type.String()),
  status: Type.Optional(
    Type.Number({ description: 'SIP status that ended the call; absent if it was answered.' }),
  ),
  returnedMs: Type.Optional(
    Type.Number({
      description: 'Time from sending the INVITE until the call arrived back, in milliseconds.',
    }),
  ),
  atWallMs: Type.Optional(Type.Number()),
  failuresInARow: Type.Integer(),
  dueWallMs: Type.Number({ description: 'Earliest time of the next test call.' }),
  returnsAs: Type.Optional(
    Type.String({ description: 'The caller ID with which the call came back, if its mark was removed.' }),
  ),
});

export const CALLS_API = {
  // The search is a POST because it may contain a patient's number, and URLs end up in logs and browser history.
  'POST /api/calls/search': {
    summary: 'Search CDRs, newest first',
    access: CALL_ROLES,
    body: CallSearch,
    response: frozen(Type.Array(CdrView)),
    isPassThrough: true,
  },
  'POST /api/calls/csv': {
    summary: 'Export CDRs as CSV',
    isJob: true,
    access: CALL_ROLES,
    body: Type.Object(callFilter, strict),
    response: Type.String(),
    produces: 'text/csv',
  },
  'GET /api/calls/:callId': {
    summary: 'Get a CDR with its events',
    access: CALL_ROLES,
    params: callParams,
    response: CallHistoryView,
    isPassThrough: true,
  },
  'POST /api/calls/:callId/number': {
    summary:
      "Reveal the full number of a call's external party; audited, and limited to live calls for agents",
    access: REVEALER_ROLES,
    params: callParams,
    response: Type.Object({ number: Type.String({ description: 'Empty if withheld or internal.' }) }),
  },
  'POST /api/calls/:callId/complaint': {
    summary: "Submit the caller's symptoms, typed or from speech recognition, to the keyword rules",
    access: ['dutyManager', 'supervisor', 'agent', 'integration'],
    params: callParams,
    body: Type.Object(
      {
        text: text(500, hints.callerWords.en),
        /** Supplied by speech recognisers. */
        confidence: Type.Optional(
          Type.Number({
            minimum: 0,
            maximum: 1,
            description: hints.confidence.en,
          }),
        ),
      },
      strict,
    ),
    response: ComplaintAnswer,
    isPassThrough: true,
  },
  'POST /api/calls/:callId/emergency': {
    summary: 'Escalate a call to an emergency; its agent stays connected until an emergency seat answers',
    access: ['dutyManager', 'supervisor', 'agent'],
    priority: 'essential',
    params: callParams,
    response: Type.Object({
      outcome: Type.String({ description: 'done, already, or tooLate if the call cannot be escalated now' }),
    }),
    isPassThrough: true,
  },
  'POST /api/calls/:callId/keyword-alert/dismiss': {
    summary:
      'Dismiss a keyword alert, or mark what a spoken phrase did to the call as a false alarm and undo it',
    access: ['dutyManager', 'supervisor', 'agent'],
    priority: 'essential',
    params: callParams,
    body: Type.Object({ isFalseAlarm: flag }, strict),
    response: Type.Object({ isDismissed: Type.Boolean() }),
    isPassThrough: true,
  },
  'POST /api/calls/:callId/emergency/undo': {
    summary: 'Undo an emergency escalation, or a transfer triggered by a DTMF digit or keyword',
    access: ['dutyManager', 'supervisor', 'agent'],
    priority: 'essential',
    params: callParams,
    response: Type.Object({ isUndone: Type.Boolean() }),
    isPassThrough: true,
  },
  'POST /api/calls/:callId/callback/end': {
    summary: 'Mark a callback request as handled and cancel further attempts',
    access: ['dutyManager', 'supervisor', 'agent'],
    priority: 'essential',
    params: callParams,
    response: Type.Object({ isEnded: Type.Boolean() }),
    isPassThrough: true,
  },
  'POST /api/test-calls': {
    summary: "Place a test call to one of the hospital's emergency numbers over a trunk",
    access: OPERATOR_ROLES,
    body: Type.Object(
      {
        number: Type.String({
          pattern: '^\\+\\d{3,20}$',
          description: hints.testCallNumber.en,
        }),
        trunk: text(64, requestHints.trunk.en),
      },
      strict,
    ),
    response: TestCallView,
    isPassThrough: true,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof CALLS_API> {}
}
