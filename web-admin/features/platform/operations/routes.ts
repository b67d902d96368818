/** Routes and local commands for following and aborting operations. */
import { OPERATIONS_CONTRACT } from '#ops/runner/contract.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { CONSOLE_ACTOR } from '#appliance/business/base/model/roles.js';
import { describeKind, describeStep } from './model/describe-operation.js';
import { getReport } from './reports.js';
import { textsOf } from './texts.js';

const PAGE_SIZE = 100;

export function addOperationRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { operations, settings, messages } = parts;
  routes.add('GET /api/operations', async ({ query }) => [
    ...(await operations.list({ ...query, limit: PAGE_SIZE })),
  ]);
  routes.add('POST /api/operations/preview', ({ body }) => ({
    steps: operations.preview(body.kind, body.params),
  }));
  routes.add('GET /api/operations/:operationId', ({ params }) => operations.get(params.operationId));
  routes.add('GET /api/operations/:operationId/report.json', async ({ params, reply }) => {
    const file = await getReport(parts, params.operationId, 'json');
    return reply.type('application/octet-stream').send(file);
  });
  routes.add('GET /api/operations/:operationId/report.pdf', async ({ params, query, reply, job }) => {
    const file = await getReport(parts, params.operationId, query.language, job);
    return reply.type('application/pdf').send(file);
  });
  routes.add('POST /api/operations/:operationId/abort', async ({ params, session: { account } }) => {
    await operations.abort(params.operationId, { actor: account.accountId, by: account.name });
    return { done: true };
  });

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
