/** Calls that were, and orders about those that are. */
import Type, { type Static } from 'typebox';
import { RUNS_SITE } from '../../auth/model/roles.js';
import { frozen, nullable, strict, text, type Endpoint } from '../../http/endpoint.js';

const CALLS = [
  'operations',
  'dutyManager',
  'supervisor',
  'complianceOfficer',
  'callTaker',
  'integration',
] as const;

const wallMs = Type.Integer({ minimum: 0, description: 'Give ms of the wall clock.' });
const callFilter = {
  from: wallMs,
  to: wallMs,
  number: Type.Optional(
    Type.String({
      pattern: '^\\+?[\\d ()./-]{1,32}$',
      description: 'Give digits that the number contains.',
    }),
  ),
  department: Type.Optional(text(64, 'Give the id of a department.')),
  emergency: Type.Optional(Type.Boolean({ description: 'Write true or false.' })),
  open: Type.Optional(Type.Boolean({ description: 'Write true or false.' })),
};
const callParams = Type.Object({ callId: text(40, 'Give the id of a call.') }, strict);

const CallRecordView = Type.Object({
  callId: Type.String(),
  node: Type.String({ description: 'That had the call last.' }),
  generation: Type.Number({ description: 'Of the service address that had the call.' }),
  direction: Type.String({ description: 'inbound, internal or outbound' }),
  caller: Type.String({ description: 'A number or a seat; empty when it is withheld.' }),
  dialled: Type.String(),
  department: nullable(Type.String()),
  priority: Type.Number(),
  isEmergency: Type.Boolean(),
  openedWallMs: Type.Number({ description: 'Of the first INVITE, ms of the wall clock as all times.' }),
  answeredWallMs: nullable(Type.Number()),
  endedWallMs: nullable(Type.Number({ description: 'Null: it goes on.' })),
  waitedMs: nullable(Type.Number()),
  talkedMs: nullable(Type.Number()),
  seat: nullable(Type.String()),
  callTaker: nullable(Type.String()),
  endReason: nullable(Type.String()),
  recording: nullable(Type.Boolean({ description: 'Null: nobody knows whether it is recorded.' })),
  mos: nullable(Type.Number({ description: '1.0 to 5.0 of the worse leg.' })),
  disposition: nullable(Type.String({ description: 'What it was about, as the call-taker wrote it up.' })),
});

const CallHistoryView = frozen(
  Type.Object({
    call: CallRecordView,
    steps: Type.Array(
      Type.Object({
        kind: Type.String(),
        detail: Type.Record(Type.String(), Type.String()),
        node: Type.String(),
        wallMs: Type.Number(),
      }),
      { description: 'Of all nodes that had the call, by time.' },
    ),
    triggers: Type.Array(
      Type.Object({
        triggerId: Type.String(),
        callId: Type.String(),
        input: Type.String({ description: 'number, key, text or hotKey' }),
        word: Type.String({ description: 'The key, the number, or the word that matched.' }),
        source: Type.String({ description: 'A person, or a recogniser by its name.' }),
        confidence: Type.Number({ description: '0 to 1' }),
        reason: Type.String({ description: 'The rule that decided.' }),
        outcome: Type.String(),
        node: Type.String(),
        wallMs: Type.Number(),
        undoneWallMs: nullable(Type.Number()),
      }),
    ),
  }),
);

/** What a complaint has done to its call. */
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
      Type.String({ description: 'Which has the call now; a node of another release does not say so.' }),
    ),
  }),
);
export type ComplaintAnswer = Static<typeof ComplaintAnswer>;

const TestCallView = Type.Object({
  number: Type.String(),
  trunkId: Type.String(),
  outcome: Type.Optional(Type.String()),
  status: Type.Optional(Type.Number({ description: 'SIP status that ended it; absent: it was answered.' })),
  returnedMs: Type.Optional(Type.Number({ description: 'From the INVITE to its return.' })),
  atWallMs: Type.Optional(Type.Number()),
  failuresInARow: Type.Integer(),
  dueWallMs: Type.Number({ description: 'Of the next one: not sooner.' }),
});

export const CALLS_API = {
  // By a body, because a number that is looked for is a patient's, and addresses are kept in too many places.
  'POST /api/calls/search': {
    summary: 'Records of calls, the latest first',
    access: CALLS,
    body: Type.Object(
      {
        ...callFilter,
        beforeMs: Type.Optional(wallMs),
        beforeId: Type.Optional(text(40, 'Give the id of a call.')),
        limit: Type.Integer({ minimum: 1, maximum: 500, default: 100, description: 'Give 1 to 500.' }),
      },
      strict,
    ),
    response: frozen(Type.Array(CallRecordView)),
    isPassedOn: true,
  },
  'POST /api/calls/csv': {
    summary: 'Records of calls for a spreadsheet',
    access: CALLS,
    body: Type.Object(callFilter, strict),
    response: Type.String(),
    produces: 'text/csv',
  },
  'GET /api/calls/:callId': {
    summary: 'One call with its steps',
    access: CALLS,
    params: callParams,
    response: CallHistoryView,
    isPassedOn: true,
  },
  'POST /api/calls/:callId/complaint': {
    summary:
      'What the caller complains of, as somebody types it or a program hears it; words of the rules act on it',
    access: ['dutyManager', 'supervisor', 'callTaker', 'integration'],
    params: callParams,
    body: Type.Object(
      {
        text: text(500, 'Type what the caller says, at most 500 characters.'),
        /** Of a program that recognises speech. */
        confidence: Type.Optional(
          Type.Number({
            minimum: 0,
            maximum: 1,
            description: 'Give how certain a recogniser is, from 0 to 1, or leave it out.',
          }),
        ),
      },
      strict,
    ),
    response: ComplaintAnswer,
    isPassedOn: true,
  },
  'POST /api/calls/:callId/emergency/undo': {
    summary: 'An emergency that is none, or a caller whom a key or a word has moved for nothing',
    access: ['dutyManager', 'supervisor', 'callTaker'],
    params: callParams,
    response: Type.Object({ isUndone: Type.Boolean() }),
    isPassedOn: true,
  },
  'POST /api/calls/:callId/callback/end': {
    summary: 'Somebody takes care of a caller who waits to be called back: he is not called any more',
    access: ['dutyManager', 'supervisor', 'callTaker'],
    params: callParams,
    response: Type.Object({ isEnded: Type.Boolean() }),
    isPassedOn: true,
  },
  'POST /api/test-calls': {
    summary: 'Call an emergency number of the house over a trunk now, as a test',
    access: RUNS_SITE,
    body: Type.Object(
      {
        number: Type.String({
          pattern: '^\\+\\d{3,20}$',
          description: 'Give a number of the list of test calls.',
        }),
        trunk: text(64, 'Give the id of a trunk.'),
      },
      strict,
    ),
    response: TestCallView,
    isPassedOn: true,
  },
} as const satisfies Record<string, Endpoint>;
