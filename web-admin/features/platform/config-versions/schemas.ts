/**
 * Shared schemas for configurations that are edited at run time. Each has numbered versions, one of which is active.
 */
import Type, { type Static, type TSchema } from 'typebox';
import { frozen, nullable, strict } from '#appliance/business/base/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { hints } from './messages.js';

export const version = Type.Integer({
  minimum: 1,
  maximum: 1e9,
  description: requestHints.versionNumber.en,
});

/** The version that the client expects to be active, so that two users cannot overwrite each other's activation. */
export const insteadOf = Type.Object(
  {
    insteadOf: Type.Optional(
      Type.Integer({
        minimum: 0,
        maximum: 1e9,
        description: hints.activeVersion.en,
      }),
    ),
  },
  strict,
);

export const VersionView = frozen(
  Type.Object({
    kind: Type.String(),
    version: Type.Integer(),
    sha256: Type.String({ description: 'SHA-256 of the config text, in hexadecimal.' }),
    createdBy: Type.String(),
    createdWallMs: Type.Number(),
    isActive: Type.Boolean(),
    activatedBy: nullable(Type.String()),
    activatedWallMs: nullable(Type.Number({ description: 'Time of the most recent activation.' })),
    isRolledBack: Type.Boolean({
      description: 'The version was rolled back and has not been activated since.',
    }),
  }),
);
export type VersionView = Static<typeof VersionView>;

/** Schema of the version that the responding node is using. */
const acceptedOf = <S extends TSchema>(config: S) =>
  Type.Object({
    version: Type.Integer({
      description: 'Version number; 0 is the config that the node was installed with.',
    }),
    sha256: Type.String(),
    acceptedWallMs: Type.Number(),
    config,
    refused: nullable(
      Type.Object(
        { version: Type.Integer(), problem: Type.String() },
        { description: 'An active version that this node rejected as incompatible.' },
      ),
    ),
    isFollowing: Type.Boolean({ description: 'The store was reachable at the last poll.' }),
  });

/** Schema of all versions of a configuration, plus the one in use on the responding node. */
export const versionsOf = <S extends TSchema>(config: S) =>
  frozen(
    Type.Object({
      isEditable: Type.Boolean({
        description: 'False if call control and the panel run different releases.',
      }),
      status: Type.Optional(acceptedOf(config)),
      versions: Type.Optional(Type.Array(VersionView, { description: 'Newest first.' })),
    }),
  );
