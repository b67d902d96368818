/** Routes and local commands for following and aborting operations. Each kind is started through its own feature. */
import Type from 'typebox';
import { CONSOLE_ACTOR, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { OPERATIONS_CONTRACT } from '#ops/runner/contract.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { describeKind, describeStep } from './model/describe-operation.js';
import { OPERATION_READERS } from './model/roles.js';
import { getReport } from './reports.js';
import { OperationView } from './schemas.js';
import { textsOf } from './texts.js';

const PAGE_SIZE = 100;

const id = text(64, hints.operationId.en);
const kind = text(40, requestHints.operationKind.en);
const params = Type.Object({ operationId: id }, strict);

export function setUp({ operations, messages, settings }: Parts): void {
  operations.addCommands(OPERATIONS_CONTRACT, {
    operation: async ({ operationId }) => {
      const operation = await operations.get(operationId);
      const texts = textsOf(messages.en, settings.zone);
      return {
        operation,
        title: describeKind(operation, texts),
        steps: operation.steps.map((step) => describeStep(step, texts)),
      };
    },
    abort: async ({ operationId, by }) => {
      await operations.abort(operationId, { actor: CONSOLE_ACTOR, by });
      return { done: true };
    },
    abortHere: async ({ operationId, by }) => {
      await operations.abortHere(operationId, by);
      return { done: true };
    },
  });
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/operations': route({
    summary: 'List drills, promotions and other operations, latest first, 100 at a time',
    access: OPERATION_READERS,
    priority: 'essential',
    query: Type.Object({ kind: Type.Optional(kind), before: Type.Optional(id) }, strict),
    response: Type.Array(OperationView),
    handle: async ({ operations, query }) => [...(await operations.list({ ...query, limit: PAGE_SIZE }))],
  }),
  'POST /api/operations/preview': route({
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
    handle: ({ operations, body }) => ({ steps: operations.preview(body.kind, body.params) }),
  }),
  'GET /api/operations/:operationId': route({
    summary: 'Get the progress or the result of an operation',
    access: OPERATION_READERS,
    priority: 'essential',
    params,
    response: OperationView,
    handle: ({ operations, params }) => operations.get(params.operationId),
  }),
  'GET /api/operations/:operationId/report.json': route({
    summary: 'Download the signed report of a finished operation as JSON',
    access: OPERATION_READERS,
    params,
    response: Type.String(),
    produces: 'application/octet-stream',
    async handle({ parts, params, reply }) {
      const file = await getReport(parts, params.operationId, 'json');
      return reply.type('application/octet-stream').send(file);
    },
  }),
  'GET /api/operations/:operationId/report.pdf': route({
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
    async handle({ parts, params, query, reply, job }) {
      const file = await getReport(parts, params.operationId, query.language, job);
      return reply.type('application/pdf').send(file);
    },
  }),
  'POST /api/operations/:operationId/abort': route({
    summary: 'Abort an operation and undo its steps',
    access: OPERATOR_ROLES,
    priority: 'essential',
    params,
    async handle({ operations, account, params }) {
      await operations.abort(params.operationId, { actor: account.accountId, by: account.name });
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
