/** Routes for the patient access report and its exports. */
import { findAccesses } from '#appliance/business/governance/access-report/index.js';
import { getPatient } from '#appliance/business/governance/sharing/index.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';

export function addAccessReportRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, audit, identity, settings, messages, clock, workers } = parts;
  routes.add('POST /api/access-report', async ({ body, session: { account } }) => {
    const card = await getPatient(context, account.accountId, body.identifier);
    const report = await findAccesses(context, audit, card, body);
    identity.audit(account.accountId, 'accessReportViewed', '', 'done', { patient: card.ref });
    return report;
  });
  routes.add('POST /api/access-report/export', async ({ body, session: { account }, reply, job }) => {
    const card = await getPatient(context, account.accountId, body.identifier);
    const report = await findAccesses(context, audit, card, body);
    const input = { ...body, report, settings, messages: messages[body.language], nowWallMs: clock.wallMs() };
    const file = await workers.run('accessReport', input, job);
    const fileDigest = sha256Of(file);
    identity.audit(account.accountId, 'accessReportExported', '', 'done', { patient: card.ref, fileDigest });
    return reply.type('application/octet-stream').send(file);
  });
}
