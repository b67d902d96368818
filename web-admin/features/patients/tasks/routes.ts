/** Routes for the task list. Other features supply the tasks through the hook `taskSources`. */
import type { FastifyRequest } from 'fastify';
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { nullable, strict, text } from '#appliance/business/base/schemas.js';
import { Tasks, type TaskReader } from '#appliance/business/patients/tasks/index.js';
import { PAGE_ROWS } from '#appliance/business/patients/tasks/model/limits.js';
import { TASK_RESULTS } from '#appliance/business/patients/tasks/model/results.js';
import { TASK_VIEWERS } from '#appliance/business/patients/tasks/model/roles.js';
import { TaskFilter, TaskList, TaskView } from '#appliance/business/patients/tasks/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { routeWith } from '#web-admin/http/route.js';
import { auditNumberSearch } from '../../telephony/calls/number-search.js';
import { dialPatient, findCallProof } from '../screen-pop/call-access.js';
import { DialResult } from '../tickets/schemas.js';
import type { Parts } from './feature.js';

const KEYS_MAX = 4000;
/** The workspace shows only the head of the list. */
const HEAD_ROWS = 20;

const key = text(250, requestHints.idFromList.en);
const keys = Type.Array(key, { maxItems: KEYS_MAX, description: requestHints.idFromList.en });
const params = Type.Object({ id: key }, strict);

/** @param request A page that only refreshes itself reads from the replica. */
function tasksOf({ hooks, context, account }: Parts & TaskReader, request?: FastifyRequest): Tasks {
  const sources = Object.fromEntries(hooks.flatMap(({ taskSources = {} }) => Object.entries(taskSources)));
  const toleratesLag = request?.headers['x-wardline-read'] === 'replica';
  const store = toleratesLag ? context.store.toleratingLag() : context.store;
  return new Tasks(sources, { context: { ...context, store }, account });
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/tasks': route({
    summary:
      "List the first 100 open tasks of the account's departments, the first 20, or the latest finished ones",
    access: TASK_VIEWERS,
    query: Type.Object(
      {
        list: Type.Optional(
          Type.Enum(['open', 'head', 'done'], { description: requestHints.listedValue.en }),
        ),
      },
      strict,
    ),
    response: TaskList,
    handle({ parts, account, request, query: { list } }) {
      const tasks = tasksOf({ ...parts, account }, request);
      return list === 'done'
        ? tasks.listDone()
        : tasks.list({ limit: list === 'head' ? HEAD_ROWS : PAGE_ROWS });
    },
  }),
  'POST /api/tasks/search': route({
    summary:
      "List a page of the open tasks of the account's departments, by kind, department or whole number",
    access: TASK_VIEWERS,
    body: TaskFilter,
    response: TaskList,
    handle({ parts, account, request, body }) {
      auditNumberSearch(parts, account, body.number);
      return tasksOf({ ...parts, account }, request).list({ limit: PAGE_ROWS, ...body });
    },
  }),
  'POST /api/tasks/take': route({
    summary: 'Reserve a task for 30 minutes: the named one, or the next of one source or of any; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    body: Type.Object({ id: Type.Optional(key), source: Type.Optional(key) }, strict),
    response: Type.Object({ task: nullable(TaskView) }),
    handle: async ({ parts, account, body }) => ({
      task: await tasksOf({ ...parts, account }).takeTask(body),
    }),
  }),
  'POST /api/tasks/:id/call': route({
    summary: "Call the task's patient from the user's desk phone",
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    response: Type.Object({
      ...DialResult.properties,
      isReserved: Type.Boolean({ description: 'False without a quorum: a colleague may call too.' }),
    }),
    handle: ({ parts, account, session, params: { id } }) =>
      tasksOf({ ...parts, account }).call(id, (number, reason, department) =>
        dialPatient(parts, session, number, reason, department),
      ),
  }),
  'POST /api/tasks/:id/result': route({
    summary: 'Record a result. `handled` finishes the parts that `seen` names; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    body: Type.Object(
      { result: Type.Enum(TASK_RESULTS, { description: requestHints.result.en }), seen: Type.Optional(keys) },
      strict,
    ),
    response: Type.Object({
      isAgentsWord: Type.Boolean({
        description: 'No call was answered, so the result has gone to a supervisor.',
      }),
    }),
    async handle({ parts, account, params: { id }, body: { result, seen } }) {
      const findCall = (number: string) => findCallProof(parts, account, number);
      return { isAgentsWord: await tasksOf({ ...parts, account }).finish(id, { result, findCall }, seen) };
    },
  }),
  'POST /api/tasks/dismiss': route({
    summary:
      'Finish missed calls and callbacks without a call; emergencies and callers who have called again stay',
    access: AGENT_ROLES,
    bodyBytesMax: 128 * KEYS_MAX,
    body: Type.Object({ seen: keys }, strict),
    handle: ({ parts, account, body }) => tasksOf({ ...parts, account }).dismiss(body.seen),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
