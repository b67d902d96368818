/** Routes for IVR flows. Call control validates and applies versions; the panel keeps the drafts. */
import { DAY_MS } from '#cluster/base/durations.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { audited, readConfig } from '../../platform/config-versions/routes.js';
import { countCalls } from './count-calls.js';
import { deleteDraft, readDraft, saveDraft } from './draft-store.js';

export function addFlowRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { commands, clock, store } = parts;
  routes.add('GET /api/flows/draft', async ({ session }) => ({
    draft: await readDraft(store, session.account.accountId),
  }));
  routes.add('POST /api/flows/draft', async ({ body, session }) => {
    await saveDraft(store, session.account.accountId, body);
    return { done: true };
  });
  routes.add('DELETE /api/flows/draft', async ({ session }) => {
    await deleteDraft(store, session.account.accountId);
    return { done: true };
  });
  routes.add('GET /api/flows', () =>
    readConfig(async () => {
      const [status, versions] = await Promise.all([
        commands.ask('calls', 'flows'),
        commands.ask('calls', 'flowsVersions'),
      ]);
      return { isEditable: true, status, versions };
    }),
  );
  // The response schema omits everything except the names.
  routes.add('GET /api/flows/names', async () => (await commands.ask('calls', 'flows')).config.flows);
  routes.add('GET /api/flows/http-requests', async () => {
    const { interfaces } = await commands.ask('business', 'interfaces');
    return interfaces.flatMap(({ config }) =>
      (config.kind === 'http' ? config.requests : []).map(({ id, results, needsIdentity }) => ({
        interfaceName: config.name,
        interfaceId: config.id,
        requestId: id,
        receive: results,
        needsIdentity,
      })),
    );
  });
  routes.add('GET /api/flows/:flowId/counts', ({ params, query }) =>
    countCalls(store, params.flowId, clock.wallMs() - query.days * DAY_MS),
  );
  routes.add('GET /api/flows/versions/:version', async ({ params }) => ({
    config: await commands.ask('calls', 'flowsVersion', params),
  }));
  routes.add('POST /api/flows/versions', ({ body, session }) => {
    const command = commands.ask('calls', 'proposeFlows', { config: body.config, by: session.account.name });
    return audited(parts, session, 'flowsProposed', command);
  });
  routes.add('POST /api/flows/versions/:version/activate', ({ params, query, session }) => {
    const command = commands.ask('calls', 'activateFlows', { ...params, ...query, by: session.account.name });
    return audited(parts, session, 'flowsActivated', command);
  });
  routes.add('POST /api/flows/roll-back', ({ query, session }) => {
    const command = commands.ask('calls', 'rollBackFlows', { ...query, by: session.account.name });
    return audited(parts, session, 'flowsRolledBack', command);
  });
}
