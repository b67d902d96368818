/** API contract for the site's cryptography profile. */
import Type, { type Static } from 'typebox';
import { frozen, nullable, strict, type Frozen } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { CRYPTO_PROFILES } from '#cluster/contracts/crypto-profiles.js';
import { KEY_READER_ROLES } from '#web-admin/auth/model/key-roles.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';

const profile = Type.Enum([...CRYPTO_PROFILES], {
  description: fillHint(requestHints.use, { choices: CRYPTO_PROFILES.join(', ') }),
});

const ProfileView = Type.Object({
  profile,
  changedWallMs: nullable(Type.Number({ description: 'Null if the site has never switched.' })),
  isApplied: Type.Boolean({
    description: 'True once all fields and attachments are in this profile, and every recorder uses it.',
  }),
  fields: nullable(
    Type.Object(
      {
        rows: Type.Number(),
        examinedRows: Type.Number(),
        convertedValues: Type.Number(),
        unreadableValues: Type.Number(),
        finishedWallMs: nullable(Type.Number()),
      },
      { description: 'The re-encryption of stored fields; null until it has started.' },
    ),
  ),
  nodes: Type.Array(
    Type.Object({
      nodeId: Type.String(),
      recordingProfile: nullable(profile),
      attachmentsLeft: nullable(Type.Number({ description: 'Null until the node has counted them.' })),
    }),
  ),
  obstacles: Type.Array(
    Type.Object({
      code: Type.Enum(['upgrading', 'nodeSilent', 'nodeTooOld', 'vaultNotReady', 'vaultTooOld']),
      id: Type.String(),
    }),
    { description: 'Why the site cannot switch to the SM profile now.' },
  ),
});
export type ProfileView = Frozen<Static<typeof ProfileView>>;

export const CRYPTO_PROFILE_API = {
  'GET /api/crypto-profile': {
    summary: 'Show the cryptography profile and the progress of the re-encryption',
    access: KEY_READER_ROLES,
    response: frozen(ProfileView),
  },
  'PUT /api/crypto-profile': {
    summary: 'Switch the cryptography profile; naming the active one repeats the re-encryption',
    access: ['securityAdministrator'],
    body: Type.Object({ profile }, strict),
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof CRYPTO_PROFILE_API> {}
}
