/** API contract for the interfaces to hospital systems. The business process does the work. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { SLICE_BASE64_LENGTH } from '#cluster/contracts/his-bulk.js';
import { INTERFACE_USES, InterfaceSchema } from '#cluster/schema/interfaces.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { CONFIG_BYTES_MAX, Done, IdParams, type Endpoint } from '#web-admin/http/endpoint.js';
import { FULL_MESSAGE_READERS, INTERFACE_VIEWERS, MASKED_MESSAGE_READERS } from './model/roles.js';
import { HIS_REVIEW_API } from './review-api.js';
import { hints } from './messages.js';

const Interfaces = frozen(
  Type.Object({
    version: Type.Integer(),
    interfaces: Type.Array(Type.Object({ config: InterfaceSchema, secretNames: Type.Array(Type.String()) })),
  }),
);

const InterfaceStatusView = Type.Object({
  id: Type.String(),
  uses: Type.Array(Type.Enum(INTERFACE_USES)),
  health: Type.Enum(['up', 'degraded', 'down', 'unknown', 'disabled', 'standby'], {
    description:
      'down: the circuit breaker is open, or the listener could not start. degraded: the last request failed.',
  }),
  problem: nullable(Type.String()),
  lastInboundWallMs: nullable(Type.Number()),
  lastOutboundWallMs: nullable(Type.Number()),
  counts: Type.Object({
    received: Type.Integer(),
    refused: Type.Integer(),
    sent: Type.Integer(),
    failed: Type.Integer(),
  }),
  backlog: Type.Object({
    waiting: Type.Integer(),
    dead: Type.Integer(),
    oldestWallMs: nullable(Type.Number()),
  }),
  unindexed: Type.Optional(
    Type.Object(
      { count: Type.Integer(), oldestWallMs: Type.Number() },
      {
        description:
          'The acknowledged messages that wait to be indexed, site-wide. Absent if there are none.',
      },
    ),
  ),
});

/** The result is null if the node's business process has not answered. */
const NodeStatus = frozen(
  Type.Object({
    nodeId: Type.String(),
    result: nullable(
      Type.Object({ patientCount: Type.Integer(), interfaces: Type.Array(InterfaceStatusView) }),
    ),
  }),
);

const NodeTest = Type.Object({
  nodeId: Type.String(),
  result: nullable(Type.Object({ isOk: Type.Boolean(), detail: Type.String(), durationMs: Type.Number() })),
});

const Message = Type.Object({
  id: Type.Integer(),
  interfaceId: Type.String(),
  nodeId: Type.String(),
  wallMs: Type.Number(),
  direction: Type.Enum(['in', 'out']),
  type: Type.String(),
  outcome: Type.Enum(['ok', 'duplicate', 'held', 'refused', 'notSent', 'unknown']),
  durationMs: nullable(Type.Number()),
});

const Content = Type.Object({
  request: Type.String(),
  response: Type.Optional(Type.String()),
  problem: Type.Optional(Type.String()),
});

const Write = Type.Object({
  id: Type.String(),
  interfaceId: Type.String(),
  kind: Type.Enum(['confirm', 'cancel', 'book', 'register', 'callNote', 'consent', 'questionnaire', 'http']),
  callId: Type.String(),
  state: Type.Enum(['waiting', 'sending', 'done', 'failed', 'dead', 'unknown', 'discarded']),
  attempts: Type.Integer(),
  createdWallMs: Type.Number(),
  dueWallMs: Type.Number(),
  problem: nullable(Type.String()),
});

export type SavedInterface = Static<typeof Interfaces>['interfaces'][number];
export type NodeStatus = Static<typeof NodeStatus>;
export type NodeTest = Static<typeof NodeTest>;

/** The business process validates it, and names each invalid field. */
const config = Type.Unsafe<object>({
  type: 'object',
  additionalProperties: true,
  description: hints.interfaceObject.en,
});
const interfaceId = text(32, hints.interfaceId.en);
const MessageParams = Type.Object({ id: Type.Integer({ minimum: 0 }) });

const FilePosition = Type.Object(
  {
    offset: Type.Integer({ minimum: 0 }),
    line: Type.Integer({ minimum: 1 }),
    isSkipping: Type.Optional(Type.Boolean()),
    batchMessages: Type.Optional(Type.Integer({ minimum: 0 })),
  },
  { ...strict, description: hints.fileOffset.en },
);

export const HIS_API = {
  ...HIS_REVIEW_API,
  'GET /api/his/interfaces': {
    summary: 'List the HIS interfaces, without their secrets',
    access: INTERFACE_VIEWERS,
    response: Interfaces,
    isPassThrough: true,
  },
  'POST /api/his/interfaces': {
    summary: 'Add or replace an interface; an omitted secret is kept unless the address changes',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object(
      {
        config,
        version: Type.Integer({
          minimum: 0,
          description: hints.listVersion.en,
        }),
      },
      strict,
    ),
    response: Done,
  },
  'DELETE /api/his/interfaces/:interfaceId': {
    summary: 'Delete an interface',
    access: OPERATOR_ROLES,
    params: Type.Object({ interfaceId }),
    response: Done,
  },
  'POST /api/his/interfaces/:interfaceId/load': {
    summary: 'Load the next slice of an HL7 batch file or of FHIR NDJSON; safe to repeat, on any active node',
    access: OPERATOR_ROLES,
    params: Type.Object({ interfaceId }),
    bodyBytesMax: SLICE_BASE64_LENGTH + 1000,
    body: Type.Object(
      {
        exportedWallMs: Type.Integer({ minimum: 1, description: hints.exportTime.en }),
        position: FilePosition,
        base64: text(SLICE_BASE64_LENGTH, hints.fileSlice.en),
        isLast: Type.Boolean({ description: hints.lastSlice.en }),
      },
      strict,
    ),
    response: frozen(
      Type.Object({
        next: FilePosition,
        stored: Type.Integer(),
        problems: Type.Array(
          Type.Object({ line: Type.Integer(), isHeld: Type.Boolean(), problem: Type.String() }),
        ),
      }),
    ),
  },
  'POST /api/his/test': {
    summary: 'Test an interface from every node; it need not be saved',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object({ config }, strict),
    response: Type.Array(NodeTest),
  },
  'GET /api/his/status': {
    summary: 'Get the health, traffic and backlog of the interfaces on every node',
    access: [...INTERFACE_VIEWERS, 'integration'],
    response: Type.Array(NodeStatus),
  },
  'GET /api/his/messages': {
    summary: 'List up to 200 entries of the message log, newest first, without patient data',
    access: INTERFACE_VIEWERS,
    query: Type.Object(
      {
        interfaceId: Type.Optional(interfaceId),
        only: Type.Optional(Type.Enum(['problems'])),
        beforeId: Type.Optional(Type.Integer({ minimum: 0 })),
      },
      strict,
    ),
    response: frozen(Type.Array(Message)),
  },
  'GET /api/his/messages/:id': {
    summary: 'Open a message with its values masked; audited',
    access: MASKED_MESSAGE_READERS,
    params: MessageParams,
    response: Content,
  },
  'POST /api/his/messages/:id/reveal': {
    summary: 'Open a message with its patient data; audited with the reason',
    access: FULL_MESSAGE_READERS,
    params: MessageParams,
    body: Type.Object(
      {
        reason: Type.String({
          pattern: '\\S',
          maxLength: 200,
          description: hints.reasonWithoutPatient.en,
        }),
      },
      strict,
    ),
    response: Content,
  },
  'GET /api/his/outbox': {
    summary: 'List up to 200 unfinished writes and dead letters, newest first',
    access: INTERFACE_VIEWERS,
    query: Type.Object({ interfaceId: Type.Optional(interfaceId) }, strict),
    response: frozen(Type.Array(Write)),
  },
  'POST /api/his/outbox/:id/replay': {
    summary: 'Send a dead letter again, or a waiting write at once',
    access: OPERATOR_ROLES,
    params: IdParams,
    response: Done,
  },
  'DELETE /api/his/outbox/:id': {
    summary: 'Discard a dead letter or a waiting write',
    access: OPERATOR_ROLES,
    params: IdParams,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof HIS_API> {}
}
