/**
 * Validates the routing, staff, settings and devices configs as a set. Each was validated against the others when it was saved,
 * but they have since changed one by one, and none of them has to match the node's installed config. Pure, but slow to
 * load.
 */
import { findNewEntryProblems, parseDevices } from './check-devices-change.js';
import { withDevices } from '../derive/devices.js';
import type { Devices } from '#cluster/schema/devices.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { parseRouting } from '../load/parse-routing.js';
import { parseTelephony } from '../load/parse-telephony.js';
import { staffOf, withStaff, type Staff } from '../derive/staff.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { SettingsSchema, type Settings } from '#cluster/schema/settings.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { withChecksum } from '../load/config-checksum.js';
import { withoutOrphanedQueues, withSettings } from '../derive/settings.js';
import type { Site } from '../derive/site-nodes.js';

export interface ChangedConfigs<T = unknown> {
  readonly routing: T;
  readonly staff: T;
  readonly settings: T;
  readonly devices: T;
}

/**
 * @param before The devices config that an import replaces.
 * @returns The texts of the configs, with their checksums.
 * @throws CONFIG_INVALID, listing every problem of the first invalid config.
 */
export function checkTogether(
  { routing: input, staff, settings, devices: devicesInput }: ChangedConfigs,
  given: Telephony,
  site: Site,
  before?: Devices,
): ChangedConfigs<string> {
  const routing = parseRouting(input);
  const { config, problems } = checkAgainstSchema(SettingsSchema, settings);
  if (problems.length > 0) throw invalidConfig('settings', problems);
  const devices = parseDevices(devicesInput);
  const entered = before === undefined ? [] : findNewEntryProblems(devices, before, site);
  if (entered.length > 0) throw invalidConfig('devices', entered);
  const served = withSettings(withStaff(withDevices(given, devices), staff as Staff), config as Settings);
  const telephony = parseTelephony(withoutOrphanedQueues(served, routing), { routing, site });
  return {
    routing: withChecksum('routing', routing),
    staff: withChecksum('staff', staffOf(telephony)),
    settings: withChecksum('settings', config as Settings),
    devices: withChecksum('devices', devices),
  };
}
