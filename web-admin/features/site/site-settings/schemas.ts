/** Shared schemas for the settings that root applies on every machine. */
import Type from 'typebox';
import type { SettingsStatus } from '#cluster/contracts/site-settings.js';

export const RolloutView = Type.Unsafe<Omit<SettingsStatus, 'shown'>>(
  Type.Object({
    isManaged: Type.Boolean({ description: 'False on a site that was installed by hand, which uses files.' }),
    revisions: Type.Record(Type.String(), Type.String()),
    waiting: Type.Array(Type.Object({ hostId: Type.String(), problem: Type.Optional(Type.String()) }), {
      description: 'The machines on which the settings are not in effect yet.',
    }),
  }),
);

export const CertificateView = Type.Object({
  names: Type.String(),
  issuer: Type.String(),
  expiresWallMs: Type.Number(),
  fingerprint: Type.String(),
});
