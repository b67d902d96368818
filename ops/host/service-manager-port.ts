/** The machine's service manager: systemd in production, the supervisor in the lab. */
import type { HostServiceStatus } from '#cluster/contracts/host.js';

export type ServiceAction = 'start' | 'stop' | 'restart';

/** Services are named as in `planServices`. The caller has checked that they are this machine's. */
export interface ServiceManager {
  status(services: readonly string[]): Promise<readonly HostServiceStatus[]>;
  /** Queues the action and does not wait for it. A service that has hit its start limit is started too. */
  control(service: string, action: ServiceAction): Promise<void>;
  /** Queues one restart of all these services, in the order of their dependencies. */
  restartAll(services: readonly string[]): Promise<void>;
  /** Starts `wardline apply` with this command unless it is running, and does not wait for it. */
  startApply(command: readonly string[]): Promise<void>;
  /** Queues an orderly reboot. */
  reboot(): Promise<void>;
  readBoot(): Promise<{ readonly id: string; readonly wallMs: number }>;
  readLog(service: string, lines: number): Promise<string>;
  /** Returns null if it cannot be determined. */
  isClockSynchronised(): Promise<boolean | null>;
}
