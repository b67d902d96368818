/** Routes for following and cancelling long requests. */
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

export function addUserJobRoutes(routes: RouteRegistry, { userJobs }: RouteParts): void {
  routes.add('GET /api/jobs', ({ session }) => userJobs.list(session.account.accountId));
  routes.add('DELETE /api/jobs/:id', ({ params, session }) => ({
    done: userJobs.cancel(session.account.accountId, params.id),
  }));
}
