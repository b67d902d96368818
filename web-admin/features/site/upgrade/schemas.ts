/** Shared schemas for rolling upgrades. */
import Type, { type Static } from 'typebox';
import { frozen, nullable } from '#appliance/business/base/schemas.js';

export const UpgradeView = frozen(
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
