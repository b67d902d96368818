/** API contract for the versioned call-handling settings and the site's fixed setup. */
import Type, { type Static } from 'typebox';
import { strict } from '#appliance/business/base/schemas.js';
import { SettingsSchema, type Settings } from '#cluster/schema/settings.js';
import { OPERATOR_ROLES } from '#appliance/business/base/model/roles.js';
import { CONFIG_BYTES_MAX, VIEWERS, type Endpoint } from '#web-admin/http/endpoint.js';
import { insteadOf, version, versionsOf, VersionView } from '../../platform/config-versions/api.js';
import { SettingsView } from '#web-admin/site-state/settings-view.js';
import { hints } from './messages.js';

const SettingsResponse = versionsOf(SettingsSchema);
export type SettingsResponse = Static<typeof SettingsResponse>;

export const SETTINGS_API = {
  'GET /api/settings': {
    summary: "Get the site's installation settings",
    access: [...VIEWERS, 'wallBoard'],
    priority: 'essential',
    response: SettingsView,
  },
  'GET /api/settings/versions': {
    summary: 'Get the active call-handling settings and their version history',
    access: [...OPERATOR_ROLES, 'supervisor', 'auditor'],
    response: SettingsResponse,
    isPassThrough: true,
  },
  'POST /api/settings/versions': {
    summary: 'Propose settings',
    access: OPERATOR_ROLES,
    bodyBytesMax: CONFIG_BYTES_MAX,
    body: Type.Object(
      {
        /** Call control validates the content and reports the path and fix of each problem. */
        config: Type.Unsafe<Settings>({ type: 'object', description: hints.settingsConfig.en }),
      },
      strict,
    ),
    response: VersionView,
    isPassThrough: true,
  },
  'POST /api/settings/versions/:version/activate': {
    summary: 'Activate a version; rejected if another user has activated a different one in the meantime',
    access: OPERATOR_ROLES,
    params: Type.Object({ version }, strict),
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
  },
  'POST /api/settings/roll-back': {
    summary:
      'Roll back to the previous version; rejected if another user has activated a different one in the meantime',
    access: OPERATOR_ROLES,
    query: insteadOf,
    response: VersionView,
    isPassThrough: true,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof SETTINGS_API> {}
}
