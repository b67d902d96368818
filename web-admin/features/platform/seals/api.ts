/** API contract for sealed rows: what the panels have found in the store, and clearing it. */
import Type, { type Static } from 'typebox';
import { frozen, strict } from '#appliance/business/base/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { SEAL_READERS } from './model/roles.js';

const NodeSeals = Type.Object({
  node: Type.String(),
  phase: Type.Enum(['adopting', 'adopted', 'new', 'upgraded', 'installed'], {
    description:
      '`adopting` until an upgrade from release 1.1 has finished. Only that release reports the last two.',
  }),
  checksProofs: Type.Optional(Type.Boolean({ description: 'Absent if the node runs release 1.1.' })),
  keyId: Type.String({ description: 'Empty if the node has no seal key.' }),
  findings: Type.Array(
    Type.Object({
      table: Type.String(),
      id: Type.String(),
      problem: Type.Enum(['forged', 'older', 'missing', 'unknownKey']),
      wallMs: Type.Number(),
    }),
    { description: 'The first 100 since the alarm was last cleared.' },
  ),
});
const NodeSealsView = frozen(NodeSeals);
export type NodeSealsView = Static<typeof NodeSealsView>;

export const SEALS_API = {
  'GET /api/seals': {
    summary: 'List the sealed rows that were changed outside the panel',
    access: SEAL_READERS,
    response: frozen(Type.Object({ nodes: Type.Array(NodeSeals), silentNodes: Type.Array(Type.String()) })),
  },
  'POST /api/seals/clear': {
    summary: 'Remove the rows without a valid seal, and clear the alarm on all nodes that respond',
    access: ['securityAdministrator'],
    response: Done,
  },
  'POST /api/peer/seals': {
    summary: 'Exchange the state of the sealed rows (node to node)',
    access: 'peer',
    bodyBytesMax: 8 * 1024 * 1024,
    body: Type.Object(
      {
        /** Release 1.1 requires it. */
        isUpgraded: Type.Boolean(),
        isCleared: Type.Optional(Type.Boolean()),
        withheld: Type.Optional(Type.Array(Type.Object({ body: Type.String(), seal: Type.String() }))),
      },
      strict,
    ),
    response: NodeSealsView,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SEALS_API> {}
}
