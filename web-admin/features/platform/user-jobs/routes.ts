/** Routes for following and cancelling long requests. */
import Type from 'typebox';
import { nullable } from '#appliance/business/base/schemas.js';
import { Done, IdParams, VIEWERS_AND_API_CLIENTS } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import type { Parts } from './feature.js';

const route = routeWith<Parts>();

export const routes = {
  'GET /api/jobs': route({
    summary: "List the account's running exports and other jobs on this node, with their progress",
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    response: Type.Array(
      Type.Object({
        id: Type.String(),
        route: Type.String(),
        done: Type.Integer(),
        total: nullable(Type.Integer()),
      }),
    ),
    handle: ({ userJobs, account }) => userJobs.list(account.accountId),
  }),
  'DELETE /api/jobs/:id': route({
    summary: "Cancel one of the account's jobs; `done` is false if it is not running; audited",
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    params: IdParams,
    response: Done,
    handle: ({ userJobs, account, params }) => ({ done: userJobs.cancel(account.accountId, params.id) }),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
