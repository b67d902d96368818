/** API contract for following and cancelling long requests. */
import Type from 'typebox';
import { nullable } from '#appliance/business/base/schemas.js';
import { Done, IdParams, VIEWERS_AND_API_CLIENTS, type Endpoint } from '#web-admin/http/endpoint.js';

export const USER_JOBS_API = {
  'GET /api/jobs': {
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
  },
  'DELETE /api/jobs/:id': {
    summary: "Cancel one of the account's jobs; `done` is false if it is not running; audited",
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    params: IdParams,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof USER_JOBS_API> {}
}
