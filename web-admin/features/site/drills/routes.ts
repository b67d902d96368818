/** Routes and local commands for drills, and the commands `wardline status` and `wardline drain`. */
import { requestErrors } from '#cluster/base/request-errors.js';
import { expiresWallMsOf } from '#cluster/pki/credentials.js';
import { DRILLS_CONTRACT, type SiteStatus } from '#ops/drill/contract.js';
import type { Params } from '#ops/runner/plan.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { CONSOLE_ACTOR } from '#appliance/business/base/model/roles.js';
import { describeKind, describeStep } from '../../platform/operations/model/describe-operation.js';
import { textsOf } from '../../platform/operations/texts.js';
import type { DrillSite } from './drill-site.js';
import { DRILLS, planOf, type Drill } from './drills.js';
import { drillErrors } from './errors.js';
import { DrillJob } from './drill-job.js';
import { readMarker } from './health-check.js';

/** Two of the polls that the panel makes while it has a listener. */
const POLL_MS = 700;
const DAYS_OF_WEEK = 7;

function getDrill(kind: string): Drill {
  const drill = Object.hasOwn(DRILLS, kind) ? DRILLS[kind] : undefined;
  if (drill === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'drill', id: kind });
  return drill;
}

/** @throws PANEL_NOT_FOUND, DRILL_NEEDS_APPROVAL */
function assertMayStartAlone(kind: string): void {
  if (getDrill(kind).steps === undefined) throw drillErrors.DRILL_NEEDS_APPROVAL();
}

export function openDrillSite({
  live,
  commands,
  peers,
  settings,
  archives,
  vaults,
  store,
  clock,
}: RouteParts): DrillSite {
  return {
    snapshot: () => live.siteSnapshot(),
    poll: async (signal) => {
      const stopListening = live.onChange(() => undefined);
      await clock.sleep(POLL_MS, signal).finally(stopListening);
      return live.siteSnapshot();
    },
    command: (node, ...request) =>
      node === settings.node ? commands.ask(...request) : peers.command(node, ...request),
    archives,
    vaults,
    store,
    clock,
  };
}

async function readStatus(
  { operations, settings, messages }: RouteParts,
  site: DrillSite,
): Promise<SiteStatus> {
  const { nodes, addresses, alarms } = await site.poll();
  const texts = textsOf(messages.en, settings.zone);
  return {
    siteId: settings.siteId,
    node: settings.node,
    nodes: nodes.map(({ nodeId, location, state, summary, calls, isDraining }) => ({
      nodeId,
      location,
      state,
      summary,
      calls,
      isDraining,
    })),
    addresses,
    alarms: alarms.map(({ code, severity, params }) => ({
      code,
      severity,
      text: texts.find(`alarm.${code}`, params) ?? code,
    })),
    operations: (await operations.findUnfinished()).map((operation) => ({
      operationId: operation.operationId,
      title: describeKind(operation, texts),
      nodeId: operation.nodeId,
    })),
  };
}

function addCommands(parts: RouteParts, site: DrillSite): void {
  const { operations, identity, settings, messages, store, credentials } = parts;
  const texts = textsOf(messages.en, settings.zone);
  const instanceId = identity.options.nextId();
  const paramsOf = (kind: string, node: string | undefined): Params => {
    getDrill(kind);
    return node === undefined ? {} : { node };
  };
  operations.addCommands(DRILLS_CONTRACT, {
    status: () => readStatus(parts, site),
    drain: async ({ node = settings.node, isDraining, by }) => {
      if (!site.snapshot().nodes.some(({ nodeId, role }) => nodeId === node && role === 'full'))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'node', id: node });
      const result = await site.command(node, 'calls', 'drain', { isDraining });
      identity.audit(CONSOLE_ACTOR, isDraining ? 'nodeDrained' : 'nodeOpened', node, 'done', { name: by });
      return { ...result, node };
    },
    drills: () =>
      Object.entries(DRILLS)
        .filter(([, { steps }]) => steps !== undefined)
        .map(([kind, drill]) => ({
          kind,
          description: texts.find(`drill.${kind}.help`) ?? '',
          choices: drill.choices(site.snapshot()),
        })),
    previewDrill: ({ kind, node }) =>
      operations
        .preview(kind, paramsOf(kind, node))
        .map((id) => describeStep({ id, state: 'pending' }, texts).title),
    startDrill: ({ kind, node, by }) => {
      assertMayStartAlone(kind);
      return operations.start({
        kind,
        params: paramsOf(kind, node),
        participants: [by],
        actor: CONSOLE_ACTOR,
      });
    },
    panelInstance: () => ({ instanceId }),
    clusterCertificate: async () => ({ expiresWallMs: expiresWallMsOf(await credentials()) }),
    readMarker: () => readMarker(store),
  });
}

export function addDrillRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { operations, identity, live, schedule } = parts;
  const site = openDrillSite(parts);
  const job = new DrillJob(parts);
  for (const [kind, drill] of Object.entries(DRILLS))
    if (drill.steps !== undefined) operations.register(kind, planOf(drill, site));
  addCommands(parts, site);
  live.addAlarms(() => job.alarms());
  schedule(job);

  routes.add('GET /api/drills', () =>
    Promise.all(
      Object.entries(DRILLS).map(async ([kind, drill]) => {
        // A health check is most useful when something is down, so it can be started without the store.
        const state = await job.read(kind, drill).catch(() => undefined);
        return {
          kind,
          choices: drill.choices(site.snapshot()),
          needsApproval: drill.steps === undefined,
          schedule: state?.schedule ?? null,
          nextWallMs: state?.nextWallMs ?? null,
          isPostponed: state?.isPostponed ?? false,
        };
      }),
    ),
  );
  routes.add('POST /api/drills/:kind', ({ params: { kind }, body, session: { account } }) => {
    assertMayStartAlone(kind);
    const participants = [`${account.displayName} (${account.name})`];
    return operations.start({ kind, params: body, participants, actor: account.accountId });
  });
  routes.add('PUT /api/drills/:kind/schedule', async ({ params: { kind }, body, session }) => {
    getDrill(kind);
    const { every, day, time } = body;
    if (every === 'week' && day > DAYS_OF_WEEK) throw drillErrors.DRILL_BAD_DAY();
    await job.save(kind, body);
    identity.audit(session.account.accountId, 'drillScheduled', kind, 'done', {
      drillSchedule: `${every} ${String(day)} ${time}`,
    });
    return { done: true };
  });
}
