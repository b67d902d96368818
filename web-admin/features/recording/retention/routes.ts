/** Routes and scheduled tasks for retention periods, codecs, legal holds and expiry. */
import { requestErrors } from '#cluster/base/request-errors.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { backUpRecording } from '../../site/backups/routes.js';
import { addClockRoutes } from './clock-watch.js';
import { changeCodecs, describeCodecs } from './codecs.js';
import { ExpiryJob, formatCallIds, keysOf } from './expiry-job.js';
import { ExpiryLedger } from './expiry-ledger.js';
import { Holds } from './holds.js';
import { Periods } from './periods.js';

const UPCOMING_MAX = 12;
const EXPIRY_RETRY_MS = 3_600_000;

function addPeriodRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { schedule, isTaskRunner, live } = parts;
  const periods = new Periods(parts);
  schedule({
    name: 'retention-periods',
    scope: 'site',
    cron: '*/5 * * * *',
    run: () => periods.sync(),
  });
  live.addAlarms(() => (isTaskRunner() ? periods.alarms() : []));
  routes.add('GET /api/retention/periods', () => periods.describe());
  routes.add('POST /api/retention/periods', async ({ body: { reason, ...years }, session }) => {
    await periods.propose(session.account.accountId, years, reason);
    return { done: true };
  });
  routes.add('POST /api/retention/periods/sign', async ({ body, session }) => {
    await periods.sign(session.account.accountId, body.wallMs, body.approval);
    return { done: true };
  });
  routes.add('DELETE /api/retention/periods/pending', async ({ session }) => {
    await periods.withdraw(session.account.accountId);
    return { done: true };
  });
}

function addCodecRoutes(routes: RouteRegistry, parts: RouteParts): void {
  routes.add('GET /api/retention/codecs', () => describeCodecs(parts));
  routes.add('PUT /api/retention/codecs', async ({ body: { reason, ...codecs }, session }) => {
    await changeCodecs(parts, session.account.accountId, codecs, reason);
    return { done: true };
  });
}

function addHoldRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const holds = new Holds(parts);
  routes.add('GET /api/retention/holds', () => holds.list());
  routes.add('POST /api/retention/holds', ({ body, session }) =>
    holds.place(session.account.accountId, body),
  );
  routes.add('GET /api/retention/calls/:callId', ({ params }) => holds.describeCall(params.callId));
  routes.add('POST /api/retention/calls/:callId/class', async ({ params, body, session }) => {
    await holds.raiseClass(session.account.accountId, params.callId, body);
    return { done: true };
  });
}

function addExpiryRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { schedule, live, vaults, store } = parts;
  const job = new ExpiryJob(parts, (callId) => backUpRecording(parts, callId));
  schedule({
    name: 'expiry',
    scope: 'site',
    cron: '40 3 * * *',
    pauseMs: EXPIRY_RETRY_MS,
    run: () => job.run().then(() => (job.hasFailed ? AGAIN : IDLE)),
  });
  live.addAlarms(() => job.alarms());
  const ledger = new ExpiryLedger(store);
  routes.add('GET /api/retention/expiry', async () => {
    const next = keysOf(vaults)
      .filter(({ destroyedWallMs }) => destroyedWallMs === null)
      .sort((a, b) => a.destroyableWallMs - b.destroyableWallMs)
      .slice(0, UPCOMING_MAX);
    const [counts, destructions, lateErasures] = await Promise.all([
      ledger.countParts(next),
      ledger.listDestructions(),
      ledger.listLateErasures(),
    ]);
    const upcoming = next.map((key) => ({ ...key, parts: counts.get(key.fingerprint) ?? 0 }));
    return { upcoming, destructions, lateErasures };
  });
  routes.add('GET /api/retention/certificates/:fingerprint/:file', async ({ params, reply }) => {
    const { fingerprint, file } = params;
    const certificate = await ledger.findCertificate(fingerprint);
    if (certificate === undefined)
      throw requestErrors.PANEL_NOT_FOUND({ what: 'certificate', id: fingerprint });
    const { statement, signature, publicKey } = certificate;
    const files = { 'statement.json': statement, 'statement.json.asc': signature, 'vault.asc': publicKey };
    const content = file === 'calls.txt' ? formatCallIds(await ledger.callIdsOf(fingerprint)) : files[file];
    return reply.type('text/plain; charset=utf-8').send(content);
  });
}

export function addRetentionRoutes(routes: RouteRegistry, parts: RouteParts): void {
  addPeriodRoutes(routes, parts);
  addCodecRoutes(routes, parts);
  addHoldRoutes(routes, parts);
  addExpiryRoutes(routes, parts);
  addClockRoutes(routes, parts);
}
