/** API contract for the site's keys. A rotation is requested as an approval of the kind `keyRotation`. */
import Type, { type Static } from 'typebox';
import { frozen, nullable } from '#appliance/business/base/schemas.js';
import type { Endpoint } from '#web-admin/http/endpoint.js';
import { ROTATION_ROLES } from './model/roles.js';

const SiteKeysView = frozen(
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

export const KEY_ROTATION_API = {
  'GET /api/site-keys': {
    summary: "Identify the site's data key and cluster CA, and show the state of their rotation",
    access: ROTATION_ROLES,
    response: SiteKeysView,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof KEY_ROTATION_API> {}
}
