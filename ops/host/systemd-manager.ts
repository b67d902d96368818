/** Controls the services through systemctl. */
import { readFile } from 'node:fs/promises';
import { uptime } from 'node:os';
import type { Clock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { HostServiceStatus } from '#cluster/contracts/host.js';
import { signallingFirst, unitName } from '#firmware-config/render/systemd-unit.js';
import type { ServiceManager } from './service-manager-port.js';

const STATES: Readonly<Record<string, HostServiceStatus['state']>> = {
  active: 'running',
  reloading: 'running',
  activating: 'starting',
  deactivating: 'stopping',
  failed: 'failed',
};

export function systemdManager(clock: Clock): ServiceManager {
  const systemctl = (...args: string[]): Promise<string> => runCommand(['systemctl', ...args], { clock });
  return {
    async status(services) {
      const output = await systemctl('show', '--property=ActiveState,MainPID', ...services.map(unitName));
      // One paragraph for each unit, in the order of the arguments.
      const units = output.split('\n\n');
      return services.map((name, index) => {
        const read = (property: string): string =>
          new RegExp(`^${property}=(.*)$`, 'm').exec(units[index] ?? '')?.[1] ?? '';
        const pid = Number(read('MainPID'));
        return { name, state: STATES[read('ActiveState')] ?? 'stopped', pid: pid > 0 ? pid : null };
      });
    },
    async control(service, action) {
      // This fails for a unit that is not loaded, which has no start limit to reset.
      if (action !== 'stop') await systemctl('reset-failed', unitName(service)).catch(() => undefined);
      await systemctl(action, '--no-block', unitName(service));
    },
    async restartAll(services) {
      await systemctl('reset-failed', 'wardline-*');
      // systemctl queues the units one by one, and ends with the host service.
      const inOrder = services.toSorted((a, b) => Number(a === 'host') - Number(b === 'host'));
      await systemctl('restart', '--no-block', ...signallingFirst(inOrder.map(unitName)));
    },
    // It runs in a unit of its own, because it writes outside this service's sandbox and may restart this service.
    async startApply(command) {
      const options = ['--unit=wardline-apply', '--collect', '--no-block', '--quiet'];
      await runCommand(['systemd-run', ...options, ...command], { clock }).catch((error: unknown) => {
        if (!/already (exists|loaded)/.test(String(error))) throw error;
      });
    },
    async reboot() {
      // Unlike "systemctl reboot", this needs neither logind nor D-Bus.
      await systemctl('start', '--no-block', '--job-mode=replace-irreversibly', 'reboot.target');
    },
    readBoot: async () => ({
      id: (await readFile('/proc/sys/kernel/random/boot_id', 'utf8')).trim(),
      wallMs: Math.floor(clock.wallMs() - 1000 * uptime()),
    }),
    readLog: (service, lines) =>
      runCommand(
        [
          'journalctl',
          '--quiet',
          '--no-hostname',
          '--output=short-iso',
          `--lines=${String(lines)}`,
          `--unit=${unitName(service)}`,
        ],
        { clock },
      ),
    isClockSynchronised: () =>
      runCommand(['timedatectl', 'show', '--property=NTPSynchronized', '--value'], {
        clock,
        deadlineMs: 3000,
      }).then(
        (output) => output.trim() === 'yes',
        () => null,
      ),
  };
}
