/** Routes and scheduled tasks for the page of one node. */
import Type from 'typebox';
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { NODE_OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, frozen, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { routeWith } from '#web-admin/http/route.js';
import type { DrillSite } from '../drills/drill-site.js';
import { findPartnerId } from '../drills/node-failover.js';
import { openDrillSite } from '../drills/routes.js';
import { machineErrors } from './errors.js';
import { failbackRoutes, setUpFailback } from './failback.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';
import { forecastUsage, type Forecast } from './model/forecast.js';
import { assertRestartIsSafe, findRestartRisks, getFullNode, isServing } from './node-drain.js';
import { restartPlan } from './restart-plan.js';
import { Capacity, MachineView, wallMs } from './schemas.js';
import { makeNodeBundle } from './support-bundle.js';

const KINDS = { services: 'nodeRestart', reboot: 'nodeReboot' } as const;
const LOG_LINES = 500;
const ALARM_DAYS = 30;

const node = text(8, requestHints.nodeId.en);
const params = Type.Object({ node }, strict);

const Sample = Type.Object({
  wallMs,
  cpuPercent: Type.Number(),
  memoryPercent: Type.Number(),
  dataDiskPercent: Type.Number(),
  systemDiskPercent: Type.Number(),
  liveStatePercent: Type.Number(),
  receivedKbps: Type.Number(),
  sentKbps: Type.Number(),
  calls: Type.Integer({ description: 'The peak; the other values are averages.' }),
});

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

function addForecastAlarms({ live, settings: { node }, schedule }: Parts, site: DrillSite): void {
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

function idOf(site: DrillSite, node: string): string {
  return getFullNode(site.snapshot(), node).nodeId;
}

export function setUp(parts: Parts) {
  const { operations } = parts;
  const site = openDrillSite(parts);
  for (const scope of ['services', 'reboot'] as const)
    operations.register(KINDS[scope], restartPlan(site, scope));
  addForecastAlarms(parts, site);
  setUpFailback(parts);
  return { site };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/nodes/:node': route({
    summary: "Get a node's versions, clock, certificates, capacity and forecasts",
    access: NODE_OPERATOR_ROLES,
    params,
    response: MachineView,
    handle: ({ site, params }) => readMachine(site, params.node),
  }),
  'GET /api/nodes/:node/usage': route({
    summary: "Get the history of a node's CPU, memory, disk and network usage",
    access: NODE_OPERATOR_ROLES,
    params,
    query: Type.Object(
      { range: Type.Enum(['hour', 'day', 'month'], { description: hints.interval.en }) },
      strict,
    ),
    response: frozen(Type.Array(Sample)),
    handle: ({ site, params, query }) => site.command(idOf(site, params.node), 'host', 'usageHistory', query),
  }),
  'GET /api/nodes/:node/services/:service/log': route({
    summary: "Get the end of a service's log, without secrets and patient data",
    access: NODE_OPERATOR_ROLES,
    params: Type.Object({ node, service: text(32, hints.serviceName.en) }, strict),
    response: Type.Object({ text: Type.String() }),
    async handle({ site, params: { node, service }, audit }) {
      const log = await site.command(idOf(site, node), 'host', 'readLog', { service, lines: LOG_LINES });
      audit('logRead', `${node} ${service}`);
      return log;
    },
  }),
  'GET /api/nodes/:node/support-bundle': route({
    summary: "Download a node's state and logs as gzipped JSON, without secrets and patient data",
    access: NODE_OPERATOR_ROLES,
    params,
    response: Type.String(),
    produces: 'application/gzip',
    async handle({ settings, site, params: { node }, reply, audit }) {
      const bundle = await makeNodeBundle(site, idOf(site, node), settings);
      audit('supportBundleDownloaded', node);
      return reply.type('application/gzip').send(bundle);
    },
  }),
  'POST /api/nodes/:node/capacity': route({
    summary: 'Measure the call capacity of a drained node',
    access: NODE_OPERATOR_ROLES,
    params,
    response: Capacity,
    async handle({ site, params: { node }, audit }) {
      const found = getFullNode(site.snapshot(), node);
      if (found.calls > 0 || (isServing(found) && !found.isDraining))
        throw machineErrors.NODE_NOT_IDLE({ node });
      const capacity = await site.command(node, 'host', 'measureCapacity');
      audit('capacityMeasured', node, { measuredCalls: String(capacity.callsMax) });
      return capacity;
    },
  }),
  'POST /api/nodes/:node/restart': route({
    summary: 'Drain a node, restart its services or reboot it, and return it to service',
    access: NODE_OPERATOR_ROLES,
    priority: 'essential',
    params,
    body: Type.Object(
      {
        scope: Type.Enum(['services', 'reboot'], { description: hints.restartScope.en }),
        acceptsRisks: Type.Optional(flag),
      },
      strict,
    ),
    response: Type.Object({ operationId: Type.String() }),
    handle({ operations, site, account, params: { node }, body }) {
      const { scope, acceptsRisks = false } = body;
      if (!acceptsRisks) assertRestartIsSafe(site.snapshot(), node);
      return operations.start({
        kind: KINDS[scope],
        params: acceptsRisks ? { node, acceptsRisks: 'true' } : { node },
        participants: [`${account.displayName} (${account.name})`],
        actor: account.accountId,
      });
    },
  }),
  ...failbackRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
