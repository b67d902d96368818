/** Shared schemas for adding and replacing machines. */
import Type, { type Static } from 'typebox';
import { nullable } from '#appliance/business/base/schemas.js';
import { INVITATION_KINDS } from '#cluster/contracts/membership.js';

const HostView = Type.Object({
  id: Type.String(),
  location: Type.String(),
  role: Type.Enum(['full', 'witness', 'vault']),
  address: Type.String(),
});

export const OnlyCopy = Type.Object({
  kind: Type.String({ description: 'keys, recordings, archive, attachments or unmerged' }),
  count: Type.Integer({
    description: 'Recording parts for keys and recordings, promotions for unmerged, and otherwise files.',
  }),
});
export type OnlyCopy = Static<typeof OnlyCopy>;

export const MembershipView = Type.Object({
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
      takesKeys: Type.Optional(Type.Boolean({ description: 'The vault host takes over existing keys.' })),
    }),
  ),
  vaultSteps: Type.Array(
    Type.Object({
      vaultId: Type.String(),
      hostId: Type.String(),
      otherHostId: nullable(
        Type.String({ description: 'The machine of the other vault, unless that has no keys.' }),
      ),
      step: Type.Enum(['findBackup', 'restore', 'unlock', 'reencrypt']),
    }),
    { description: 'The next step for each vault that waits for its custodians.' },
  ),
  operationId: nullable(Type.String({ description: 'The latest admission or removal of the last hour.' })),
});
export type MembershipView = Static<typeof MembershipView>;
