/** API contract for the live site state and for node commands. */
import Type from 'typebox';
import { flag, opaqueObject, strict, text } from '#appliance/business/base/schemas.js';
import { RESTARTABLE } from '#firmware-config/schema/restartable.js';
import { DirectoryView } from '#appliance/business/base/directory.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { configHints } from '#cluster/schema/hints.js';
import type { NodeSnapshot } from '#web-admin/site-state/node-snapshot.js';
import { SiteSnapshotView } from '#web-admin/site-state/site-snapshot.js';
import { PanelStatusView } from '#web-admin/site-state/panel-status.js';
import { CONFIG_BYTES_MAX, Done, LIVE_VIEWERS, type Endpoint } from '#web-admin/http/endpoint.js';
import { hints } from './messages.js';

export const SITE_API = {
  'GET /api/status': {
    summary: "Get this node's status, without call or staff data",
    access: 'public',
    response: PanelStatusView,
  },
  'GET /healthz': {
    summary: 'Check that the panel is responding',
    access: 'public',
    response: Type.Object({ ok: Type.Boolean(), node: Type.String() }),
  },
  'GET /api/live': {
    summary: 'Get a site snapshot',
    access: LIVE_VIEWERS,
    priority: 'essential',
    response: SiteSnapshotView,
    isPassThrough: true,
  },
  'GET /api/stream': {
    summary: 'Stream site snapshots (server-sent events)',
    access: LIVE_VIEWERS,
    priority: 'essential',
    query: Type.Object(
      {
        format: Type.Optional(Type.Enum(['full', 'compact'], { description: requestHints.listedValue.en })),
        view: Type.Optional(Type.Enum(['site', 'seat'], { description: requestHints.listedValue.en })),
      },
      strict,
    ),
    response: Type.String(),
    produces: 'text/event-stream',
  },
  'GET /api/directory': {
    summary:
      'List departments, seats, agents and trunks; a wallboard account gets no seats, agents or trunks',
    access: LIVE_VIEWERS,
    priority: 'essential',
    response: DirectoryView,
    isPassThrough: true,
  },
  'POST /api/addresses/:homeNodeId/move': {
    summary: "Move a node's service address to its partner without packet loss",
    access: ['operations', 'systemAdministrator'],
    priority: 'essential',
    params: Type.Object({ homeNodeId: text(8, hints.homeNode.en) }, strict),
    response: Done,
  },
  'POST /api/nodes/:node/drain': {
    summary: 'Drain a node (it accepts only emergency calls) or end the drain',
    access: ['operations', 'systemAdministrator'],
    priority: 'essential',
    params: Type.Object({ node: text(8, requestHints.nodeId.en) }, strict),
    body: Type.Object({ isDraining: flag }, strict),
    response: Done,
  },
  'POST /api/nodes/:node/services/:service/restart': {
    summary: 'Restart a service on a node; calls continue',
    access: ['operations', 'systemAdministrator'],
    priority: 'essential',
    params: Type.Object(
      {
        node: text(8, requestHints.nodeId.en),
        service: Type.Enum([...RESTARTABLE], {
          description: fillHint(configHints.useOneOf, { choices: RESTARTABLE.join(', ') }),
        }),
      },
      strict,
    ),
    response: Done,
  },
  'GET /api/peer/snapshot': {
    summary: "Get this node's snapshot (node to node)",
    access: 'peer',
    query: Type.Object({ knownSeats: Type.Optional(Type.String({ maxLength: 64 })) }),
    response: opaqueObject<NodeSnapshot>(),
    isPassThrough: true,
  },
  'POST /api/peer/command': {
    summary: 'Execute a command on this node (node to node)',
    access: 'peer',
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object(
      {
        service: Type.Enum(['calls', 'business', 'node', 'host', 'shadow', 'admin']),
        method: text(40, requestHints.methodName.en),
        params: Type.Unsafe<Readonly<Record<string, unknown>>>({
          type: 'object',
          additionalProperties: true,
        }),
      },
      strict,
    ),
    response: Type.Object({ result: Type.Unknown() }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SITE_API> {}
}
