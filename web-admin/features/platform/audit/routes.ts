/** Routes for searching, verifying and exporting the audit log. */
import { Readable } from 'node:stream';
import type { AuditFilter, FoundEntry } from '#cluster/audit/audit-port.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import type { Query } from '#web-admin/http/contract.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { AuditEntryView } from './api.js';
import { actorNameOf } from '#appliance/business/base/model/audit-actors.js';

function filterOf({ from, to, before, ...fields }: Query<'GET /api/audit'>): AuditFilter {
  const [wallMs, index, ...logId] = before?.split(':') ?? [];
  return {
    ...fields,
    fromWallMs: from ?? 0,
    ...(to === undefined ? {} : { toWallMs: to + 1 }),
    ...(before === undefined
      ? {}
      : { before: { wallMs: Number(wallMs), index: Number(index), logId: logId.join(':') } }),
  };
}

function addDamageRoutes(routes: RouteRegistry, { audit, identity }: RouteParts): void {
  /** Returns the problem that the last verification found, as the detail of an audit entry. */
  const getProblem = (logId: string): Readonly<Record<string, string>> => {
    const problem = audit.verification.report?.logs.find((log) => log.logId === logId)?.problem ?? undefined;
    if (problem === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'damaged audit log', id: logId });
    return { problem: problem.kind, index: String(problem.index) };
  };
  routes.add('POST /api/audit/logs/:logId/repair', async ({ params: { logId }, session }) => {
    const problem = getProblem(logId);
    await audit.repair(logId);
    identity.audit(session.account.accountId, 'auditLogRepaired', logId, 'done', problem);
    return { done: true };
  });
  routes.add('POST /api/audit/logs/:logId/acknowledge', ({ params: { logId }, body, session }) => {
    const detail = { ...getProblem(logId), reason: body.reason };
    identity.audit(session.account.accountId, 'auditProblemAcknowledged', logId, 'done', detail);
    return { done: true };
  });
}

export function addAuditRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { audit, identity, records, settings, clock, schedule } = parts;
  const { cache } = identity.options;
  const viewEntry = (entry: FoundEntry): AuditEntryView => ({
    ...entry,
    actorName: actorNameOf(parts.context, entry),
  });

  routes.add('GET /api/audit', async ({ query }) => (await audit.search(filterOf(query))).map(viewEntry));
  routes.add('GET /api/audit/actors', () =>
    cache.accounts.map(({ accountId, name, displayName }) => ({ accountId, name, displayName })),
  );
  routes.add('GET /api/audit/accesses/:callId', async ({ params: { callId } }) => {
    const [{ accesses, report }, call] = await Promise.all([
      audit.findAccesses(callId),
      records.findCall(callId),
    ]);
    return { accesses: accesses.map(viewEntry), report, isKnownCall: call !== undefined };
  });
  routes.add('GET /api/audit/verification', () => audit.verification);
  routes.add('POST /api/audit/verification', () => {
    if (audit.verification.progress === null) void audit.verify();
    return audit.verification;
  });
  // A GET, so that the browser can save a file of any size without holding it in memory.
  routes.add('GET /api/audit/export', async ({ session, reply }) => {
    identity.audit(session.account.accountId, 'auditExported', '', 'done', {});
    const lines = await audit.openExport();
    const time = new Date(clock.wallMs()).toISOString().replaceAll(/[-:]|\.\d+/g, '');
    return reply
      .type('application/x-ndjson')
      .header('content-disposition', `attachment; filename="audit-${settings.siteId}-${time}.jsonl"`)
      .send(Readable.from(lines, { objectMode: false }));
  });
  routes.add('POST /api/peer/audit', ({ body }) => audit.serve(body.method, body.params));
  addDamageRoutes(routes, parts);

  // Every node runs it, because each has its own replica of the store.
  schedule({
    name: 'audit-verification',
    cron: '40 2 * * *',
    run: () => audit.verify(),
  });
}
