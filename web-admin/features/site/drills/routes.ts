/**
 * Routes and local commands for drills, and the commands `wardline status` and `wardline drain`. Their progress,
 * history and reports are in features/operations.
 */
import Type from 'typebox';
import { CONSOLE_ACTOR, OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { strict, text } from '#appliance/business/base/schemas.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { revisionOf } from '#cluster/base/sha256.js';
import { expiresWallMsOf } from '#cluster/pki/credentials.js';
import { DRILLS_CONTRACT, type SiteStatus } from '#ops/drill/contract.js';
import type { Params } from '#ops/runner/plan.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { routeWith } from '#web-admin/http/route.js';
import { describeKind, describeStep } from '../../platform/operations/model/describe-operation.js';
import { OPERATION_READERS } from '../../platform/operations/model/roles.js';
import { textsOf } from '../../platform/operations/texts.js';
import { DrillJob } from './drill-job.js';
import type { DrillSite } from './drill-site.js';
import { DRILLS, planOf, type Drill } from './drills.js';
import { drillErrors } from './errors.js';
import type { Parts } from './feature.js';
import { readMarker } from './health-check.js';
import { DrillView, Schedule } from './schemas.js';

type DrillParts = Pick<
  RouteParts,
  'archives' | 'clock' | 'commands' | 'live' | 'peers' | 'settings' | 'store' | 'vaults'
>;

/** Two of the polls that the panel makes while it has a listener. */
const POLL_MS = 700;
const DAYS_OF_WEEK = 7;

const params = Type.Object({ kind: text(40, requestHints.operationKind.en) }, strict);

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
}: DrillParts): DrillSite {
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

async function readStatus({ operations, settings, messages }: Parts, site: DrillSite): Promise<SiteStatus> {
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

function addCommands(parts: Parts, site: DrillSite): void {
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

export function setUp(parts: Parts) {
  const { operations, live, schedule } = parts;
  const site = openDrillSite(parts);
  const drillJob = new DrillJob(parts);
  for (const [kind, drill] of Object.entries(DRILLS))
    if (drill.steps !== undefined) operations.register(kind, planOf(drill, site));
  addCommands(parts, site);
  live.addAlarms(() => drillJob.alarms());
  schedule(drillJob);
  return { drillJob, site };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/drills': route({
    summary: 'List the kinds of drill; their schedules are null while the store is unavailable',
    access: OPERATION_READERS,
    response: Type.Array(DrillView),
    handle: ({ drillJob, site }) =>
      Promise.all(
        Object.entries(DRILLS).map(async ([kind, drill]) => {
          // A health check is most useful when something is down, so it can be started without the store.
          const state = await drillJob.read(kind, drill).catch(() => undefined);
          return {
            kind,
            choices: drill.choices(site.snapshot()),
            needsApproval: drill.steps === undefined,
            schedule: state?.schedule ?? null,
            revision: revisionOf(state?.schedule),
            last: state?.recent[0] ?? null,
            nextWallMs: state?.nextWallMs ?? null,
            isPostponed: state?.isPostponed ?? false,
          };
        }),
      ),
  }),
  'POST /api/drills/:kind': route({
    summary: 'Start a drill',
    access: OPERATOR_ROLES,
    params,
    body: Type.Object({ node: Type.Optional(text(8, requestHints.nodeId.en)) }, strict),
    response: Type.Object({ operationId: Type.String() }),
    handle({ operations, account, params: { kind }, body }) {
      assertMayStartAlone(kind);
      const participants = [`${account.displayName} (${account.name})`];
      return operations.start({ kind, params: body, participants, actor: account.accountId });
    },
  }),
  'PUT /api/drills/:kind/schedule': route({
    summary: 'Set the schedule of a drill',
    access: OPERATOR_ROLES,
    params,
    body: Schedule,
    revision: async ({ drillJob, params: { kind } }) =>
      revisionOf((await drillJob.read(kind, getDrill(kind), 'weak')).schedule),
    async handle({ drillJob, params: { kind }, body, audit }) {
      getDrill(kind);
      const { every, day, time } = body;
      if (every === 'week' && day > DAYS_OF_WEEK) throw drillErrors.DRILL_BAD_DAY();
      await drillJob.save(kind, body);
      audit('drillScheduled', kind, { drillSchedule: `${every} ${String(day)} ${time}` });
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
