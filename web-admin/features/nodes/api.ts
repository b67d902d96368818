/** The site as it is now, and what is ordered of its nodes. */
import Type from 'typebox';
import { RESTARTABLE } from '../../../firmware-config/schema/restartable.js';
import { DirectoryView } from '../../site-state/directory.js';
import type { NodeSnapshot } from '../../site-state/node-snapshot.js';
import { LivePictureView } from '../../site-state/site-snapshot.js';
import { PanelStatusView } from '../../site-state/panel-status.js';
import {
  DOCUMENT_BYTES_MAX,
  Done,
  strict,
  text,
  WATCHERS,
  whole,
  type Endpoint,
} from '../../http/endpoint.js';

export const SITE_API = {
  'GET /api/status': {
    summary: 'How this node is, without calls or people',
    access: 'public',
    response: PanelStatusView,
  },
  'GET /healthz': {
    summary: 'Whether the panel answers',
    access: 'public',
    response: Type.Object({ ok: Type.Boolean(), node: Type.String() }),
  },
  'GET /api/live': {
    summary: 'The site as it is now',
    access: WATCHERS,
    response: LivePictureView,
    isPassedOn: true,
  },
  'GET /api/stream': {
    summary: 'The site as it is, all the time (server-sent events)',
    access: WATCHERS,
    response: Type.String(),
    produces: 'text/event-stream',
  },
  'GET /api/directory': {
    summary: 'Departments, seats, call-takers, trunks; for a wall board without seats, people and trunks',
    access: WATCHERS,
    response: DirectoryView,
    isPassedOn: true,
  },
  'POST /api/addresses/:home/move': {
    summary: 'Move the service address of a node to its partner, without losing a packet',
    access: ['operations', 'systemAdministrator'],
    params: Type.Object({ home: text(8, 'Give the node whose address it is.') }, strict),
    response: Done,
  },
  'POST /api/nodes/:node/drain': {
    summary: 'Take no new calls at a node but emergencies, or take them again',
    access: ['operations', 'systemAdministrator'],
    params: Type.Object({ node: text(8, 'Give the id of a node.') }, strict),
    body: Type.Object({ isDraining: Type.Boolean({ description: 'Use true or false.' }) }, strict),
    response: Done,
  },
  'POST /api/nodes/:node/services/:service/restart': {
    summary: 'Restart a service of a node; calls go on',
    access: ['operations', 'systemAdministrator'],
    params: Type.Object(
      {
        node: text(8, 'Give the id of a node.'),
        service: Type.Enum([...RESTARTABLE], {
          description: `Give one of ${RESTARTABLE.join(', ')}.`,
        }),
      },
      strict,
    ),
    response: Done,
  },
  'GET /api/peer/snapshot': {
    summary: 'This node, for the panels of the others',
    access: 'peer',
    response: whole<NodeSnapshot>(),
    isPassedOn: true,
  },
  'POST /api/peer/order': {
    summary: 'An order for this node, from the panel of another',
    access: 'peer',
    bodyBytesMax: DOCUMENT_BYTES_MAX,
    body: Type.Object(
      {
        service: Type.Enum(['calls', 'node']),
        method: text(40, 'Give the method.'),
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
