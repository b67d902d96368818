/** Shared schemas for the versioned call-handling settings and the site's fixed setup. */
import type { Static } from 'typebox';
import { SettingsSchema } from '#cluster/schema/settings.js';
import { versionsOf } from '../../platform/config-versions/schemas.js';

export const SettingsResponse = versionsOf(SettingsSchema);
export type SettingsResponse = Static<typeof SettingsResponse>;
