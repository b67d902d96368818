/** The simulated hardware of a lab machine: two mirrored disks, and a UPS whose status is the content of a file. */
import type { Clock } from '#cluster/base/clock.js';
import { findFileText } from '#cluster/base/durable-file.js';
import type { Hardware } from './hardware-port.js';
import { parseUpsVariables } from './nut-client.js';

const DISKS = ['sda', 'sdb'];

/**
 * @param statusFile Holds NUT's status flags, such as `OB LB`. Without it, the UPS is on mains.
 * @param reboot Stands in for a shutdown and the wake alarm.
 */
export function labHardware(statusFile: string, reboot: () => Promise<void>, clock: Clock): Hardware {
  return {
    readDisks: () =>
      Promise.resolve(
        DISKS.map((name) => ({
          device: `/dev/${name}`,
          model: 'Simulated SSD',
          serial: `LAB-${name.toUpperCase()}`,
          bytes: 960e9,
          health: 'good',
          temperatureCelsius: 31,
          wearPercent: 4,
        })),
      ),
    readKernel: () =>
      Promise.resolve({
        arrays: [
          {
            name: 'md127',
            level: 'raid1',
            state: 'good',
            members: DISKS.map((name) => `${name}3`),
            failedMembers: [],
            rebuiltPercent: null,
          },
        ],
        watchdog: null,
        needsReboot: false,
        start: {
          checkedWallMs: Math.floor(clock.wallMs()),
          checks: [
            { topic: 'unlocking', finding: 'notEncrypted', detail: '' },
            { topic: 'bootDisks', finding: 'disksBoot', detail: DISKS.join(', ') },
          ],
        },
      }),
    runNut: () => Promise.resolve(),
    async readOwnUps(isAuthenticated) {
      const status = (await findFileText(statusFile))?.trim() ?? 'OL';
      const answer = `VAR ups ups.model "Simulated UPS"\nVAR ups ups.status "${status}"\n`;
      return parseUpsVariables(answer, isAuthenticated);
    },
    shutDown: reboot,
  };
}
