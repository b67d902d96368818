/** Shared schemas for the site's cryptography profile. */
import Type, { type Static } from 'typebox';
import { nullable, type Frozen } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { fillHint } from '#cluster/base/text-table.js';
import { CRYPTO_PROFILES } from '#cluster/contracts/crypto-profiles.js';

export const profile = Type.Enum([...CRYPTO_PROFILES], {
  description: fillHint(requestHints.use, { choices: CRYPTO_PROFILES.join(', ') }),
});

export const ProfileView = Type.Object({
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
