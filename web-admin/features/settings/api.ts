/** How the hospital serves its callers, in versions; and what the site was set up with. */
import Type, { type Static } from 'typebox';
import { SettingsSchema, type Settings } from '../../../firmware-config/schema/settings.js';
import { RUNS_SITE } from '../../auth/model/roles.js';
import { DOCUMENT_BYTES_MAX, strict, VIEWERS, type Endpoint } from '../../http/endpoint.js';
import { insteadOf, version, versionsOf, VersionView } from '../config-versions/api.js';

export const SettingsView = Type.Object({
  siteId: Type.String(),
  layout: Type.String(),
  zone: Type.String({ description: "IANA name; the hospital's." }),
  node: Type.String(),
  version: Type.String(),
  ports: Type.Record(Type.String(), Type.Integer()),
  advertIntervalMs: Type.Number(),
});
export type SettingsView = Static<typeof SettingsView>;

const SettingsAnswer = versionsOf(SettingsSchema);
export type SettingsAnswer = Static<typeof SettingsAnswer>;

export const SETTINGS_API = {
  'GET /api/settings': {
    summary: 'What the site was set up with',
    access: [...VIEWERS, 'wallBoard'],
    response: SettingsView,
  },
  'GET /api/settings/versions': {
    summary: 'How callers are served: the settings that are active, and all versions',
    access: [...RUNS_SITE, 'supervisor', 'auditor'],
    response: SettingsAnswer,
    isPassedOn: true,
  },
  'POST /api/settings/versions': {
    summary: 'Propose settings',
    access: RUNS_SITE,
    bodyBytesMax: DOCUMENT_BYTES_MAX,
    body: Type.Object(
      {
        /** The check of its content, with path and fix, is call control's. */
        document: Type.Unsafe<Settings>({ type: 'object', description: 'Give a settings document.' }),
      },
      strict,
    ),
    response: VersionView,
    isPassedOn: true,
  },
  'POST /api/settings/versions/:version/activate': {
    summary: 'Activate a version; refused when somebody else has activated another one meanwhile',
    access: RUNS_SITE,
    params: Type.Object({ version }, strict),
    query: insteadOf,
    response: VersionView,
    isPassedOn: true,
  },
  'POST /api/settings/roll-back': {
    summary: 'Back to the version before; refused when somebody else has activated another one meanwhile',
    access: RUNS_SITE,
    query: insteadOf,
    response: VersionView,
    isPassedOn: true,
  },
} as const satisfies Record<string, Endpoint>;
