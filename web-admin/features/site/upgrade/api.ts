/** API contract for rolling upgrades. An override is requested as an approval of the kind `upgradeOverride`. */
import Type, { type Static } from 'typebox';
import { flag, frozen, nullable, strict, text } from '#appliance/business/base/schemas.js';
import { PACKAGE_CHUNK_LENGTH_MAX } from '#cluster/contracts/upgrade.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { hints } from './messages.js';

const UpgradeView = frozen(
  Type.Object({
    isManaged: Type.Boolean({ description: 'False if the site was not set up with "wardline init".' }),
    machines: Type.Array(
      Type.Object({
        id: Type.String(),
        role: Type.Enum(['full', 'witness', 'vault']),
        location: Type.String(),
        release: nullable(Type.String({ description: 'Null if the machine does not respond.' })),
        faults: Type.Array(Type.String()),
      }),
      { description: 'In the order in which they are upgraded.' },
    ),
    version: nullable(Type.String({ description: 'The newest uploaded package.' })),
    refusals: Type.Array(
      Type.Object({
        code: Type.String(),
        message: Type.String(),
        action: Type.String(),
        isOverridable: Type.Boolean(),
      }),
    ),
    interruptsCalls: Type.Boolean({ description: 'A node that serves calls has no healthy partner.' }),
    operationId: nullable(Type.String({ description: 'The latest upgrade.' })),
    isRunning: Type.Boolean(),
  }),
);
export type UpgradeView = Static<typeof UpgradeView>;

export const UPGRADE_API = {
  'GET /api/upgrade': {
    summary: "Get each machine's release, the uploaded package, and why an upgrade would be refused",
    access: OPERATOR_ROLES,
    response: UpgradeView,
  },
  'PUT /api/upgrade/package': {
    summary: 'Upload the next chunk of a package; send all chunks to the same node',
    access: OPERATOR_ROLES,
    bodyBytesMax: PACKAGE_CHUNK_LENGTH_MAX + 100,
    body: Type.Object(
      {
        offset: Type.Integer({ minimum: 0, description: requestHints.chunkOffset.en }),
        base64: text(PACKAGE_CHUNK_LENGTH_MAX, requestHints.chunk.en, 0),
      },
      strict,
    ),
    response: Done,
  },
  'POST /api/upgrade/package/finish': {
    summary: 'Verify the signature and version of the uploaded package; installs nothing',
    access: OPERATOR_ROLES,
    response: Type.Object({ version: Type.String() }),
  },
  'POST /api/upgrade': {
    summary: 'Upgrade all machines to the uploaded package, as an operation',
    access: OPERATOR_ROLES,
    body: Type.Object(
      {
        version: text(64, hints.packageVersion.en),
        acceptsInterruption: Type.Optional(flag),
      },
      strict,
    ),
    response: Type.Object({ operationId: Type.String() }),
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof UPGRADE_API> {}
}
