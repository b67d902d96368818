/** Routes from which desk phones fetch their configuration, and the approval of a new device. */
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { Provisioning } from './provisioning.js';

export function addProvisioningRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity } = parts;
  const provisioning = new Provisioning(parts);
  routes.add('GET /provision/:file', ({ params, request, reply }) =>
    provisioning.serve(request, reply, params.file),
  );
  routes.add('GET /provision/:key/:file', ({ params, request, reply }) =>
    provisioning.serve(request, reply, params.file, params.key),
  );
  routes.add('POST /api/phones/:id/approve', async ({ params: { id }, body: { address }, session }) => {
    const mac = await provisioning.approve(id, address);
    identity.audit(session.account.accountId, 'phoneApproved', id, 'done', { mac, deviceAddress: address });
    return { done: true };
  });
  routes.add('GET /api/provisioning/requests', () => provisioning.listRequests());
}
