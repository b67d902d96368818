/** Routes and scheduled tasks of the DR page. */
import Type from 'typebox';
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { strict } from '#appliance/business/base/schemas.js';
import { method } from '#cluster/base/contract.js';
import { HOUR_MS } from '#cluster/base/durations.js';
import { anyValue, array, optional, string, type Schema } from '#cluster/base/params.js';
import { digestRange } from '#cluster/store/row-ranges.js';
import type { SqlValue } from '#cluster/store/store-port.js';
import { SiteNodeSchema } from '#firmware-config/schema/site.js';
import { toFailure } from '#ops/runner/execution.js';
import { VIEWERS_AND_API_CLIENTS } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { openDrillSite } from '../drills/routes.js';
import { AGREED_KINDS, agreementStep } from './agreement-step.js';
import type { Parts } from './feature.js';
import { decideSnapshotAlarms, MemberWatch } from './member-watch.js';
import { readCopies, type StoreCopy } from './read-copies.js';
import { readReplication } from './read-replication.js';
import { prepareRepair, REFUSALS, repairPlan } from './repair-plan.js';
import { ReplicaChecker } from './replica-checker.js';
import { CopyView, DrStatusView, type DrStatus } from './schemas.js';

/** Three hours. Longer trends are a job for Prometheus. */
const SAMPLES_MAX = 1080;
const REPAIR_KIND = 'repairStore';

const bound = optional(array(anyValue as Schema<SqlValue>));
const PEER_CONTRACT = {
  /** Hashes a range of rows in this node's replica. */
  digestRange: method({
    table: string,
    key: array(string),
    columns: array(string),
    from: bound,
    below: bound,
  }).returns<string>(),
};

function viewOf(copy: StoreCopy): CopyView {
  const { nodeId, state, leaderId, voterIds, newestCallWallMs, configChanges, rows, repair } = copy;
  const facts = { nodeId, state, leaderId, voterIds, newestCallWallMs, configChanges, rows };
  if ('method' in repair)
    return { ...facts, method: repair.method, replacedNodeIds: repair.replacedIds, refusal: null };
  const refusal = toFailure(REFUSALS[repair.refusal]({ node: repair.nodeId.toUpperCase() }));
  return { ...facts, method: null, replacedNodeIds: [], refusal };
}

function findRepairId({ operations, clock }: Parts): string | null {
  const latest = operations.own.find(({ kind }) => kind === REPAIR_KIND);
  return latest !== undefined && clock.wallMs() - (latest.endedWallMs ?? Infinity) < HOUR_MS
    ? latest.operationId
    : null;
}

export function setUp(parts: Parts) {
  const { live, commands, operations, schedule, clock } = parts;
  const checker = new ReplicaChecker(parts);
  const trend: DrStatus['trend'][number][] = [];
  const watch = new MemberWatch();
  let snapshotAlarms: readonly FeatureAlarm[] = [];
  const site = openDrillSite(parts);
  operations.addCommands(PEER_CONTRACT, {
    digestRange: (range) => digestRange(parts.replicaOf(parts.settings.node).port, range),
  });
  operations.register(REPAIR_KIND, repairPlan(site));
  operations.endWith(AGREED_KINDS, agreementStep(parts, checker));
  live.addAlarms(() => [...watch.alarms, ...snapshotAlarms, ...checker.alarms()]);
  schedule({
    name: 'store-members',
    cron: '*/10 * * * * *',
    run: async () => {
      const members = await commands.ask('node', 'storeMembers');
      watch.observe(members, clock.monotonicMs());
      snapshotAlarms = decideSnapshotAlarms(members, clock.wallMs());
    },
  });
  schedule({
    name: 'replica-check',
    scope: 'site',
    cron: '10 4 * * *',
    run: () => checker.run(),
  });
  schedule({
    name: 'replication-trend',
    cron: '*/10 * * * * *',
    run: async () => {
      const { rpo } = await readReplication(parts);
      if (trend.push({ wallMs: Math.floor(clock.wallMs()), ...rpo }) > SAMPLES_MAX) trend.shift();
      await checker.refresh();
    },
  });
  return { trend, checker, site };
}

const route = routeWith<Parts, ReturnType<typeof setUp>>();

export const routes = {
  'GET /api/dr-status': route({
    summary: 'Get the replication lag, the current RPO and the last replica check',
    access: VIEWERS_AND_API_CLIENTS,
    priority: 'essential',
    response: DrStatusView,
    handle: async ({ parts, trend, checker }) => ({
      ...(await readReplication(parts)),
      trend,
      check: checker.last ?? null,
      checkingTable: checker.table ?? null,
      repairId: findRepairId(parts),
    }),
  }),
  'POST /api/dr-status/replica-check': route({
    summary: 'Start comparing the replicas of the store, unless this node is already doing so',
    access: OPERATOR_ROLES,
    handle({ settings, checker, audit }) {
      audit('replicaCheckStarted', settings.siteId);
      void checker.run();
    },
  }),
  'GET /api/dr-status/copies': route({
    summary: "Describe each node's copy of the store, and what a repair that keeps it would do",
    access: OPERATOR_ROLES,
    priority: 'essential',
    response: Type.Object({ copies: Type.Array(CopyView) }),
    handle: async ({ parts, checker }) => ({
      copies: (await readCopies(parts, checker.last?.differences)).map(viewOf),
    }),
  }),
  'POST /api/dr-status/repair': route({
    summary: "Keep one node's copy of the store, and rebuild those that disagree with it, as an operation",
    access: OPERATOR_ROLES,
    body: Type.Object({ keptNodeId: SiteNodeSchema.properties.id }, strict),
    response: Type.Object({ operationId: Type.String() }),
    async handle({ parts, site, checker, operations, account, body }) {
      const copies = await readCopies(parts, checker.last?.differences);
      const { operationId } = await operations.start({
        kind: REPAIR_KIND,
        params: await prepareRepair(site, copies, body.keptNodeId),
        participants: [account.name],
        actor: account.accountId,
      });
      return { operationId };
    },
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}

declare module '#web-admin/site-state/commands-port.js' {
  interface FeatureCommands extends Readonly<typeof PEER_CONTRACT> {}
}
