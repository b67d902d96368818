import { openSettingsBackup } from '#web-admin/features/site/site-settings/settings-backup.js';
import { withSettings } from '../business/data-context.js';
import type { OpenedPanel } from './open-panel.js';

/** Restores the present settings of the host service as if root could not decrypt them, which lists them as to-dos. */
export async function leaveUnrestored({ parts, settings }: OpenedPanel, observed = {}): Promise<void> {
  const port = openSettingsBackup({ ...parts, settings, context: withSettings(parts) });
  await port.restore({ ...(await port.read()), encrypted: null, observed }, true);
}
