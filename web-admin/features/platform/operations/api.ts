/** API contract for operations of every kind. Each kind is started through its own feature. */
import Type from 'typebox';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import type { Operation } from '#ops/runner/plan.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { OPERATION_READERS } from './model/roles.js';
import { hints } from './messages.js';

const wallMs = Type.Number({ description: 'Unix time in milliseconds.' });
const anyFields = (description: string) => Type.Object({}, { additionalProperties: true, description });

export const OperationView = Type.Unsafe<Omit<Operation, 'proof'>>(
  Type.Object({
    operationId: Type.String(),
    kind: Type.String(),
    params: anyFields('The parameters of the plan.'),
    participants: Type.Array(Type.String(), { description: 'Empty for a scheduled operation.' }),
    state: Type.Enum(['running', 'undoing', 'passed', 'failed', 'aborted']),
    abortedBy: Type.Optional(Type.String()),
    nodeId: Type.String({ description: 'The node that runs it.' }),
    term: Type.Integer({ description: 'Increases each time the operation is resumed.' }),
    revision: Type.Integer(),
    startedWallMs: wallMs,
    endedWallMs: Type.Optional(wallMs),
    steps: Type.Array(
      Type.Object({
        id: Type.String(),
        state: Type.Enum(['pending', 'running', 'done', 'failed', 'undone', 'undoFailed']),
        startedWallMs: Type.Optional(wallMs),
        durationMs: Type.Optional(Type.Number()),
        findings: Type.Optional(anyFields('What the step measured.')),
        failure: Type.Optional(
          anyFields('The code, message, action and details of the error, and any `others`.'),
        ),
      }),
    ),
  }),
);

const id = text(64, hints.operationId.en);
const kind = text(40, requestHints.operationKind.en);
const params = Type.Object({ operationId: id }, strict);

export const OPERATIONS_API = {
  'GET /api/operations': {
    summary: 'List drills, promotions and other operations, latest first, 100 at a time',
    access: OPERATION_READERS,
    priority: 'essential',
    query: Type.Object({ kind: Type.Optional(kind), before: Type.Optional(id) }, strict),
    response: Type.Array(OperationView),
  },
  'POST /api/operations/preview': {
    summary: 'List the steps that an operation would run; changes nothing',
    access: OPERATION_READERS,
    priority: 'essential',
    body: Type.Object(
      {
        kind,
        params: Type.Record(Type.String(), Type.String({ maxLength: 500, description: hints.shortText.en }), {
          description: hints.parameters.en,
        }),
      },
      strict,
    ),
    response: frozen(Type.Object({ steps: Type.Array(Type.String()) })),
  },
  'GET /api/operations/:operationId': {
    summary: 'Get the progress or the result of an operation',
    access: OPERATION_READERS,
    priority: 'essential',
    params,
    response: OperationView,
  },
  'GET /api/operations/:operationId/report.json': {
    summary: 'Download the signed report of a finished operation as JSON',
    access: OPERATION_READERS,
    params,
    response: Type.String(),
    produces: 'application/octet-stream',
  },
  'GET /api/operations/:operationId/report.pdf': {
    summary: 'Download the signed report of a finished operation as a PDF',
    isJob: true,
    access: OPERATION_READERS,
    params,
    query: Type.Object(
      { language: Type.Enum(['zh', 'en'], { description: requestHints.language.en }) },
      strict,
    ),
    response: Type.String(),
    produces: 'application/pdf',
  },
  'POST /api/operations/:operationId/abort': {
    summary: 'Abort an operation and undo its steps',
    access: OPERATOR_ROLES,
    priority: 'essential',
    params,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof OPERATIONS_API> {}
}
