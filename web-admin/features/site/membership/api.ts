/** API contract for adding and replacing machines. A token is known only to the node that created it. */
import Type, { type Static } from 'typebox';
import { flag, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { INVITATION_KINDS } from '#cluster/contracts/membership.js';
import { LocationSchema, SiteNodeSchema } from '#firmware-config/schema/site.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { hints } from './messages.js';

const HostView = Type.Object({
  id: Type.String(),
  location: Type.String(),
  role: Type.Enum(['full', 'witness', 'vault']),
  address: Type.String(),
});

const MembershipView = Type.Object({
  isManaged: Type.Boolean({ description: 'False if the site was not set up with "wardline init".' }),
  hosts: Type.Array(HostView),
  needsServiceAddress: Type.Array(HostView, {
    description: 'Nodes that serve on their own address. A partner for one needs `partnerServiceAddress`.',
  }),
  invitations: Type.Array(
    Type.Object({
      invitationId: Type.String(),
      kind: Type.Enum(INVITATION_KINDS),
      host: HostView,
      state: Type.Enum(['issued', 'waiting', 'admitted', 'released']),
      expiresWallMs: Type.Number(),
      words: Type.String({ description: 'The verification words; empty until the machine has connected.' }),
    }),
  ),
  operationId: nullable(Type.String({ description: 'The latest admission of the last hour.' })),
});
export type MembershipView = Static<typeof MembershipView>;

const node = SiteNodeSchema.properties;
const params = Type.Object({ invitationId: text(64, hints.tokenId.en) });

export const MEMBERSHIP_API = {
  'GET /api/membership': {
    summary: "Get the site's machines, and the join tokens that were created on this node",
    access: OPERATOR_ROLES,
    response: MembershipView,
  },
  'POST /api/membership/invitations': {
    summary: 'Create a join token, which is valid for one machine and 30 minutes',
    access: OPERATOR_ROLES,
    body: Type.Object(
      {
        kind: Type.Enum(INVITATION_KINDS, { description: hints.purpose.en }),
        hostId: node.id,
        address: Type.Optional(node.address),
        serviceAddress: node.serviceAddress,
        partnerServiceAddress: node.serviceAddress,
        subnet: Type.Optional(LocationSchema.properties.subnet),
        gateway: Type.Optional(LocationSchema.properties.gateway),
      },
      strict,
    ),
    response: Type.Object({
      invitationId: Type.String(),
      token: Type.String(),
      expiresWallMs: Type.Number(),
    }),
  },
  'DELETE /api/membership/invitations/:invitationId': {
    summary: 'Withdraw a join token',
    access: OPERATOR_ROLES,
    params,
    response: Done,
  },
  'POST /api/membership/invitations/:invitationId/admit': {
    summary: 'Admit the waiting machine, as an operation',
    access: OPERATOR_ROLES,
    params,
    body: Type.Object(
      {
        words: text(100, hints.verificationWords.en),
        mayInterrupt: Type.Optional(flag),
      },
      strict,
    ),
    response: Type.Object({ operationId: Type.String() }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof MEMBERSHIP_API> {}
}
