/** The single entry point for validating config changes made at run time. Pure, but slow to load. */
import { checkDevicesChange, type DevicesToCheck } from './check-devices-change.js';
import { checkFlowsChange } from './check-flows.js';
import { checkStaffChange } from './check-staff-change.js';
import { checkRoutingChange } from './check-routing-change.js';
import { checkSettingsChange } from './check-settings-change.js';
import { checkTogether, type ChangedConfigs } from './check-together.js';
import type { Staff } from '../derive/staff.js';
import type { Devices } from '#cluster/schema/devices.js';
import type { Routing } from '#cluster/schema/routing.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { Site } from '../derive/site-nodes.js';

/** A proposed change, with this node's other configs. */
export type ChangeToCheck = { readonly telephony: Telephony; readonly site: Site } & (
  | { readonly kind: 'routing'; readonly config: unknown }
  | { readonly kind: 'flows'; readonly config: unknown }
  | { readonly kind: 'staff'; readonly config: Staff; readonly routing: Routing }
  | { readonly kind: 'settings'; readonly config: unknown; readonly routing: Routing }
  | ({ readonly kind: 'devices'; readonly routing: Routing } & DevicesToCheck)
  | { readonly kind: 'together'; readonly configs: ChangedConfigs; readonly before?: Devices }
);

/**
 * Validates a proposed change.
 * @returns The text of the config, with its checksum, or for `together` the JSON of a `ChangedConfigs<string>`.
 * @throws CONFIG_INVALID
 */
export function checkConfigChange(change: ChangeToCheck): string {
  const { telephony, site } = change;
  switch (change.kind) {
    case 'routing':
      return checkRoutingChange(change.config, telephony, site);
    case 'flows':
      return checkFlowsChange(change.config);
    case 'staff':
      return checkStaffChange(change.config, telephony, { routing: change.routing, site });
    case 'settings':
      return checkSettingsChange(change.config, telephony, { routing: change.routing, site });
    case 'devices':
      return checkDevicesChange(change, telephony, { routing: change.routing, site });
    case 'together':
      return JSON.stringify(checkTogether(change.configs, telephony, site, change.before));
  }
}
