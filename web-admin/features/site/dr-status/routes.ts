/** Routes and scheduled tasks of the DR page. */
import Type from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { strict } from '#appliance/business/base/schemas.js';
import { VIEWERS_AND_API_CLIENTS } from '#web-admin/http/endpoint.js';
import { routeWith } from '#web-admin/http/route.js';
import { findSampleDigest } from './compare-replicas.js';
import type { Parts } from './feature.js';
import { readReplication } from './read-replication.js';
import { ReplicaChecker } from './replica-checker.js';
import { DrStatusView, ReplicaDigest, type DrStatus } from './schemas.js';

/** Three hours. Longer trends are a job for Prometheus. */
const SAMPLES_MAX = 1080;

export function setUp(parts: Parts) {
  const { live, schedule, clock } = parts;
  const checker = new ReplicaChecker(parts);
  const trend: DrStatus['trend'][number][] = [];
  live.addAlarms(() => checker.alarms());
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
  return { trend, checker };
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
  'POST /api/peer/replica-digest': route({
    summary: "Get the digest of a sample in this node's replica (node to node)",
    access: 'peer',
    body: Type.Object({ sampleId: Type.String({ maxLength: 100 }) }, strict),
    response: ReplicaDigest,
    handle: async ({ replicaOf, settings, body }) => ({
      digest: await findSampleDigest(replicaOf(settings.node), body.sampleId),
    }),
  }),
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
