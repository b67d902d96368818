/** Routes and scheduled tasks for the page of one node. */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { DrillSite } from '../drills/drill-site.js';
import { findPartnerId } from '../drills/node-failover.js';
import { openDrillSite } from '../drills/routes.js';
import type { MachineView } from './api.js';
import { machineErrors } from './errors.js';
import { addFailback } from './failback.js';
import { forecastUsage, type Forecast } from './model/forecast.js';
import { assertRestartIsSafe, findRestartRisks, getFullNode, isServing } from './node-drain.js';
import { restartPlan } from './restart-plan.js';
import { makeSupportBundle } from './support-bundle.js';

const KINDS = { services: 'nodeRestart', reboot: 'nodeReboot' } as const;
const LOG_LINES = 500;
const ALARM_DAYS = 30;

async function readForecasts({ command, snapshot }: DrillSite, node: string): Promise<readonly Forecast[]> {
  // Either node of a pair must be able to carry the calls of both.
  const share = findPartnerId(snapshot(), node) === undefined ? 1 : 0.5;
  const samples = await command(node, 'host', 'usageHistory', { range: 'month' });
  return forecastUsage(samples, share * snapshot().capacity.aloneCalls);
}

async function readMachine(site: DrillSite, node: string): Promise<MachineView> {
  const { command, snapshot } = site;
  const { certificates } = getFullNode(snapshot(), node);
  const [facts, status, services, forecasts, cluster] = await Promise.all([
    command(node, 'host', 'hostFacts'),
    command(node, 'host', 'hostStatus'),
    command(node, 'host', 'services'),
    readForecasts(site, node),
    // A missing certificate has its own alarm.
    command(node, 'admin', 'clusterCertificate').catch(() => undefined),
  ]);
  const { version, system, cores, memoryBytes, bootWallMs, wallMs, isClockSynchronised } = facts;
  return {
    version,
    system,
    cores,
    memoryBytes,
    bootWallMs,
    wallMs,
    isClockSynchronised,
    ...(status.firewall.isUnused === true ? {} : { isFirewallLoaded: status.firewall.problem === null }),
    capacity: status.capacity,
    services: services.map(({ name }) => name),
    certificates: [
      ...certificates,
      ...(cluster === undefined ? [] : [{ of: 'cluster' as const, ...cluster }]),
    ],
    forecasts,
    restartRisks: findRestartRisks(snapshot(), node),
  };
}

function addForecastAlarms({ live, settings: { node }, schedule }: RouteParts, site: DrillSite): void {
  let alarms: readonly FeatureAlarm[] = [];
  live.addAlarms(() => alarms);
  const run = async (): Promise<void> => {
    alarms = (await readForecasts(site, node))
      // The storage page warns of the data disk earlier, and knows the cause.
      .filter(
        ({ resource, daysLeft }) => resource !== 'dataDisk' && daysLeft !== null && daysLeft < ALARM_DAYS,
      )
      .map(({ resource }) => ({ code: `runningOut.${resource}`, severity: 'warning', params: { node } }));
  };
  // A host service that does not answer has its own alarm.
  schedule({
    name: 'forecast',
    cron: '*/10 * * * *',
    run: () => run().catch(() => undefined),
  });
}

export function addMachineRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { operations, identity, settings } = parts;
  const site = openDrillSite(parts);
  const { command, snapshot } = site;
  const idOf = (node: string): string => getFullNode(snapshot(), node).nodeId;
  for (const scope of ['services', 'reboot'] as const)
    operations.register(KINDS[scope], restartPlan(site, scope));
  addForecastAlarms(parts, site);
  addFailback(routes, parts);

  routes.add('GET /api/nodes/:node', ({ params }) => readMachine(site, params.node));
  routes.add('GET /api/nodes/:node/usage', ({ params, query }) =>
    command(idOf(params.node), 'host', 'usageHistory', query),
  );
  routes.add('GET /api/nodes/:node/services/:service/log', async ({ params: { node, service }, session }) => {
    const log = await command(idOf(node), 'host', 'readLog', { service, lines: LOG_LINES });
    identity.audit(session.account.accountId, 'logRead', `${node} ${service}`, 'done', {});
    return log;
  });
  routes.add('GET /api/nodes/:node/support-bundle', async ({ params: { node }, session, reply }) => {
    const bundle = await makeSupportBundle(site, idOf(node), settings);
    identity.audit(session.account.accountId, 'supportBundleDownloaded', node, 'done', {});
    return reply.type('application/gzip').send(bundle);
  });
  routes.add('POST /api/nodes/:node/capacity', async ({ params: { node }, session }) => {
    const found = getFullNode(snapshot(), node);
    if (found.calls > 0 || (isServing(found) && !found.isDraining))
      throw machineErrors.NODE_NOT_IDLE({ node });
    const capacity = await command(node, 'host', 'measureCapacity');
    identity.audit(session.account.accountId, 'capacityMeasured', node, 'done', {
      measuredCalls: String(capacity.callsMax),
    });
    return capacity;
  });
  routes.add('POST /api/nodes/:node/restart', ({ params: { node }, body, session: { account } }) => {
    const { scope, acceptsRisks = false } = body;
    if (!acceptsRisks) assertRestartIsSafe(snapshot(), node);
    return operations.start({
      kind: KINDS[scope],
      params: acceptsRisks ? { node, acceptsRisks: 'true' } : { node },
      participants: [`${account.displayName} (${account.name})`],
      actor: account.accountId,
    });
  });
}
