/**
 * Checks new config files against the changes made in the panel, as the local call control stores them
 * (appliance/call-control/config/active-config.ts). If the two conflict, call control discards the changes and uses its installed
 * config, and recently added emergency numbers would stop working.
 */
import { existsSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { runAsOwner } from '#cluster/base/run-as-owner.js';
import { checkTogether } from '../changes/check-together.js';
import { configErrors } from '#cluster/schema/errors.js';
import { devicesOf } from '../derive/devices.js';
import { staffOf } from '../derive/staff.js';
import type { ApplianceConfigs } from '../load/read-config.js';
import { openChecksummed } from '../load/config-checksum.js';
import { settingsOf } from '../derive/settings.js';

/** @returns `given` if nothing has been changed in the panel yet. */
async function readAccepted(
  kind: 'routing' | 'staff' | 'settings' | 'devices',
  folder: string,
  given: object,
): Promise<unknown> {
  const path = `${folder}/accepted-${kind}.json`;
  if (!existsSync(path)) return given;
  const text = await runAsOwner(folder, ['cat', path], { clock: new RealClock() });
  const { content } = JSON.parse(text) as { readonly content: string };
  const { json } = JSON.parse(content) as { readonly json: string };
  return openChecksummed(kind, JSON.parse(json)).config;
}

/** @throws CONFIG_DISCARDS_CHANGES */
export async function checkPanelChangesSurvive(
  { routing, telephony, site }: Pick<ApplianceConfigs, 'routing' | 'telephony' | 'site'>,
  folder: string,
): Promise<void> {
  const changed = {
    routing: await readAccepted('routing', folder, routing),
    staff: await readAccepted('staff', folder, staffOf(telephony)),
    settings: await readAccepted('settings', folder, settingsOf(telephony)),
    devices: await readAccepted('devices', folder, devicesOf(telephony)),
  };
  try {
    checkTogether(changed, telephony, site);
  } catch (error) {
    if (!isOperatingError(error, 'CONFIG_INVALID')) throw error;
    throw configErrors.CONFIG_DISCARDS_CHANGES({ list: error.details['list'] });
  }
}
