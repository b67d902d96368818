/** Shared schemas for the site's keys. */
import Type, { type Static } from 'typebox';
import { frozen, nullable } from '#appliance/business/base/schemas.js';

export const SiteKeysView = frozen(
  Type.Object({
    isManaged: Type.Boolean({ description: 'False if the site was not set up with "wardline init".' }),
    dataKeyId: nullable(Type.String()),
    ca: Type.String({ description: 'The content of ca.pem, including the retired CAs.' }),
    caFingerprint: Type.String({ description: "The SHA-256 of the cluster CA's certificate." }),
    rotatedWallMs: nullable(Type.Number()),
    rotation: Type.Integer({
      description: 'The subject of the approval that starts or continues a rotation.',
    }),
    hostIds: Type.Array(Type.String(), { description: 'In the order in which they get new keys.' }),
    isRunning: Type.Boolean(),
    isUnfinished: Type.Boolean({ description: 'A rotation has begun, and has not been completed.' }),
    hasReplacedHost: Type.Boolean({
      description: 'The disk of a replaced machine may hold the current keys.',
    }),
    needsKit: Type.Boolean({ description: 'No recovery kit with the current keys has been saved.' }),
    operationId: nullable(Type.String({ description: 'The latest rotation.' })),
  }),
);
export type SiteKeysView = Static<typeof SiteKeysView>;
