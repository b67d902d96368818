/** Controls the services of a lab machine through its supervisor (ops/tooling/lab/machine/machine-main.ts). */
import type { Clock } from '#cluster/base/clock.js';
import { callRpc, type RpcParams } from '#cluster/base/local-rpc.js';
import { runCommand } from '#cluster/base/run-command.js';
import type { HostServiceStatus } from '#cluster/contracts/host.js';
import { supervisorFiles, type ServiceStatus } from './lab-supervisor-port.js';
import type { ServiceManager } from './service-manager-port.js';

const DEADLINE_MS = 5000;

const STATES: Readonly<Record<ServiceStatus['state'], HostServiceStatus['state']>> = {
  Up: 'running',
  Starting: 'starting',
  Waiting: 'starting',
  Stopping: 'stopping',
  Stopped: 'stopped',
  Failed: 'failed',
};

/** @param stateFolder The machine's state folder, which the supervisor passes in WARDLINE_LAB_MACHINE. */
export function labManager(stateFolder: string, clock: Clock): ServiceManager {
  const { socket: path, logs } = supervisorFiles(stateFolder);
  const ask = (method: string, params: RpcParams = {}): Promise<unknown> =>
    callRpc({ path, method, params, deadlineMs: DEADLINE_MS, clock });
  return {
    async status(services) {
      const all = (await ask('services')) as readonly ServiceStatus[];
      return services.map((name) => {
        const found = all.find((one) => one.name === name);
        return { name, state: STATES[found?.state ?? 'Stopped'], pid: found?.pid ?? null };
      });
    },
    async control(service, action) {
      await ask('controlService', { service, action });
    },
    async restartAll(services) {
      await ask('restartServices', { services });
    },
    async startApply() {
      await ask('startApply');
    },
    async reboot() {
      await ask('reboot');
    },
    async readBoot() {
      const wallMs = Number(await ask('bootWallMs'));
      return { id: String(wallMs), wallMs };
    },
    // Not every unit has a log in the lab.
    readLog: (service, lines) =>
      runCommand(['tail', '-n', String(lines), `${logs}/${service}.log`], { clock }).catch(() => ''),
    isClockSynchronised: () => Promise.resolve(null),
  };
}
