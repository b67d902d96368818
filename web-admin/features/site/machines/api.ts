/** API contract for the page of one node, and for automatic failback. */
import Type, { type Static } from 'typebox';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { Done, VIEWERS, type Endpoint } from '#web-admin/http/endpoint.js';
import { RESOURCES } from './model/forecast.js';
import { hints } from './messages.js';

const wallMs = Type.Number({ description: 'Unix time in milliseconds.' });
const node = text(8, requestHints.nodeId.en);
const params = Type.Object({ node }, strict);

const Capacity = Type.Object({
  callsMax: Type.Integer(),
  limit: Type.Enum(['cpu', 'memory']),
  measuredWallMs: wallMs,
});

const MachineView = frozen(
  Type.Object({
    version: Type.String(),
    system: Type.String(),
    cores: Type.Integer(),
    memoryBytes: Type.Number(),
    bootWallMs: wallMs,
    wallMs,
    isClockSynchronised: nullable(Type.Boolean()),
    /** Absent on a node that listens only on loopback, and so has no firewall. */
    isFirewallLoaded: Type.Optional(Type.Boolean()),
    capacity: nullable(Capacity),
    services: Type.Array(Type.String()),
    certificates: Type.Array(
      Type.Object({ of: Type.Enum(['panel', 'phones', 'cluster']), expiresWallMs: wallMs }),
    ),
    forecasts: Type.Array(
      Type.Object({
        resource: Type.Enum([...RESOURCES]),
        peakPercent: Type.Number({ description: 'The highest use on the last day.' }),
        trend: Type.Enum(['unknown', 'steady', 'rising']),
        daysLeft: nullable(Type.Integer()),
      }),
    ),
    restartRisks: Type.Array(Type.Enum(['noPartner', 'partnerUnhealthy', 'quorumLost']), {
      description: 'Why a restart would interrupt the service now.',
    }),
  }),
);
export type MachineView = Static<typeof MachineView>;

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

const Failback = Type.Object(
  {
    afterMinutes: Type.Integer({
      minimum: 0,
      maximum: 1440,
      description: hints.failbackMinutes.en,
    }),
  },
  strict,
);

export const MACHINES_API = {
  'GET /api/nodes/:node': {
    summary: "Get a node's versions, clock, certificates, capacity and forecasts",
    access: OPERATOR_ROLES,
    params,
    response: MachineView,
  },
  'GET /api/nodes/:node/usage': {
    summary: "Get the history of a node's CPU, memory, disk and network usage",
    access: OPERATOR_ROLES,
    params,
    query: Type.Object(
      { range: Type.Enum(['hour', 'day', 'month'], { description: hints.interval.en }) },
      strict,
    ),
    response: frozen(Type.Array(Sample)),
  },
  'GET /api/nodes/:node/services/:service/log': {
    summary: "Get the end of a service's log, without secrets and patient data",
    access: OPERATOR_ROLES,
    params: Type.Object({ node, service: text(32, hints.serviceName.en) }, strict),
    response: Type.Object({ text: Type.String() }),
  },
  'GET /api/nodes/:node/support-bundle': {
    summary: "Download a node's state and logs as gzipped JSON, without secrets and patient data",
    access: OPERATOR_ROLES,
    params,
    response: Type.String(),
    produces: 'application/gzip',
  },
  'POST /api/nodes/:node/capacity': {
    summary: 'Measure the call capacity of a drained node',
    access: OPERATOR_ROLES,
    params,
    response: Capacity,
  },
  'POST /api/nodes/:node/restart': {
    summary: 'Drain a node, restart its services or reboot it, and return it to service',
    access: OPERATOR_ROLES,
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
  },
  'GET /api/failback': {
    summary: 'Get the time after which a healthy node takes its service address back',
    access: VIEWERS,
    response: Failback,
  },
  'PUT /api/failback': {
    summary: 'Set the time after which a healthy node takes its service address back',
    access: OPERATOR_ROLES,
    body: Failback,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof MACHINES_API> {}
}
