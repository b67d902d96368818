/** What the hardware service needs from its machine: Linux and systemd in production, a simulation in the lab. */
import type { HardwareStatus, UpsReading } from '#cluster/contracts/hardware.js';
import type { NutConfig } from './nut-config.js';

export interface Hardware extends PowerHardware {
  readonly readDisks: () => Promise<HardwareStatus['disks']>;
  /** Reads only what is in memory: /proc, /sys and /run. */
  readonly readKernel: () => Promise<Pick<HardwareStatus, 'arrays' | 'watchdog' | 'needsReboot' | 'start'>>;
}

export interface PowerHardware {
  /** Replaces the machine's own NUT driver and server. Undefined only stops them. */
  readonly runNut: (config: NutConfig | undefined) => Promise<void>;
  /** @throws UPS_UNREADABLE */
  readonly readOwnUps: (isAuthenticated: boolean) => Promise<UpsReading>;
  /** Queues an orderly shutdown, and has the machine's clock switch it on again. */
  readonly shutDown: (wakeAfterMinutes: number) => Promise<void>;
}

/** The node's part in serving calls. No method rejects, except `handOver`. */
export interface Serving {
  readonly canServe: () => Promise<boolean>;
  readonly hasCalls: () => Promise<boolean>;
  /** False if that cannot be determined. */
  readonly isHandedOver: () => Promise<boolean>;
  /** Moves the service addresses, with their calls, to the partner. */
  readonly handOver: () => Promise<void>;
}
