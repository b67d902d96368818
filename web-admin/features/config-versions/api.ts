/** Documents that people change while the site runs, in versions of which one is active. */
import Type, { type Static, type TSchema } from 'typebox';
import { frozen, nullable, strict } from '../../http/endpoint.js';

export const version = Type.Integer({
  minimum: 1,
  maximum: 1e9,
  description: 'Give the number of a version.',
});

/** Whoever activates a version says which one he has seen active: two people do not overwrite each other's. */
export const insteadOf = Type.Object(
  {
    insteadOf: Type.Optional(
      Type.Integer({
        minimum: 0,
        maximum: 1e9,
        description: 'Give the number of the version that is active, 0 for none, or leave it out.',
      }),
    ),
  },
  strict,
);

export const VersionView = frozen(
  Type.Object({
    kind: Type.String(),
    version: Type.Integer(),
    sha256: Type.String({ description: 'Of its text, in hexadecimal.' }),
    createdBy: Type.String(),
    createdWallMs: Type.Number(),
    isActive: Type.Boolean(),
    activatedBy: nullable(Type.String()),
    activatedWallMs: nullable(Type.Number({ description: 'The last time.' })),
    isRolledBack: Type.Boolean({
      description: 'Somebody went back from it, and nobody has activated it since.',
    }),
  }),
);
export type VersionView = Static<typeof VersionView>;

/** By which version the node that answers goes. */
const acceptedOf = <S extends TSchema>(document: S) =>
  Type.Object({
    version: Type.Integer({ description: '0: as the node was set up.' }),
    sha256: Type.String(),
    acceptedWallMs: Type.Number(),
    document,
    refused: nullable(
      Type.Object(
        { version: Type.Integer(), problem: Type.String() },
        { description: 'A version that is active and does not fit this node.' },
      ),
    ),
    isFollowing: Type.Boolean({ description: 'The store was there when it was last asked.' }),
  });

/** All that there is of a document, and what counts at the node that answers. */
export const versionsOf = <S extends TSchema>(document: S) =>
  frozen(
    Type.Object({
      isEditable: Type.Boolean({ description: 'False: call control is of another release than the panel.' }),
      status: Type.Optional(acceptedOf(document)),
      versions: Type.Optional(Type.Array(VersionView, { description: 'The latest first.' })),
    }),
  );
