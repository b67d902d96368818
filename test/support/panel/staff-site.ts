/** Gives a test panel call control's own agents as well as its phones, so that changes are validated and kept. */
import { adminMethods, type AdminParts } from '#appliance/call-control/api/admin-methods.js';
import type { OpenedPanel } from './open-panel.js';
import { serveRealDevices } from './real-devices.js';

/** Returns the live telephony configuration, which starts as the demo hospital's. */
export async function connectStaff(panel: OpenedPanel, folder: string) {
  const runtimeConfig = await serveRealDevices(panel, folder);
  await runtimeConfig.staff.accepted.poll();
  const control = {
    dialPlan: { routing: runtimeConfig.routing.accepted.config },
    seats: { nodes: ['a', 'b'] },
  };
  const methods = adminMethods({ runtimeConfig, control } as unknown as AdminParts);
  for (const name of ['directory', 'changeStaff']) panel.answers.set(name, methods[name]);
  await panel.live.refreshDirectory();
  return runtimeConfig.telephony;
}
