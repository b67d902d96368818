/**
 * Monitors disk usage and the expiry of the certificates that clients are served. Polls infrequently and never rejects.
 */
import { statfs } from 'node:fs/promises';
import { connect } from 'node:tls';
import type { Clock } from '#cluster/base/clock.js';

export interface MachineStatus {
  /** Usage of the data folder's file system, as df(1) reports it. */
  readonly disk: { readonly usedPercent: number; readonly freeBytes: number } | null;
  /** Ports that did not respond are omitted. */
  readonly certificates: readonly { readonly of: 'panel' | 'phones'; readonly expiresWallMs: number }[];
  /** The measured call capacity; absent until it has been measured. */
  readonly callsMax?: number | undefined;
}

interface Listener {
  readonly host: string;
  readonly port: number;
}

export interface MachineMonitorOptions {
  readonly dataFolder: string;
  readonly listeners: Readonly<Record<'panel' | 'phones', Listener>>;
  readonly clock: Clock;
}

const POLL_INTERVAL_MS = 60_000;
/** Poll interval after start-up, until both TLS ports respond. */
const STARTUP_POLL_INTERVAL_MS = 5000;
/** A port may stay closed, for example on a DR node. */
const STARTUP_POLLS_MAX = 12;
const CONNECT_TIMEOUT_MS = 2000;
const NOTHING: MachineStatus = { disk: null, certificates: [] };

async function readDisk(folder: string): Promise<MachineStatus['disk']> {
  const { bsize, blocks, bfree, bavail } = await statfs(folder);
  // Exclude the blocks reserved for root, which services cannot use.
  const used = blocks - bfree;
  return { usedPercent: Math.ceil((100 * used) / (used + bavail)), freeBytes: bavail * bsize };
}

/** Returns the expiry of the certificate served on a port, or undefined if the TLS connection fails. */
function readExpiry({ host, port }: Listener): Promise<number | undefined> {
  return new Promise((resolve) => {
    // Only the expiry date matters here, so the certificate is not validated.
    const socket = connect({ host, port, rejectUnauthorized: false, timeout: CONNECT_TIMEOUT_MS });
    const end = (expiresWallMs?: number): void => {
      socket.destroy();
      resolve(expiresWallMs);
    };
    socket.on('secureConnect', () => {
      const expiresWallMs = Date.parse(socket.getPeerCertificate().valid_to);
      end(Number.isNaN(expiresWallMs) ? undefined : expiresWallMs);
    });
    socket.on('timeout', end);
    socket.on('error', () => {
      end();
    });
  });
}

export class MachineMonitor {
  readonly #options: MachineMonitorOptions;
  #facts = NOTHING;
  #isStopped = false;

  constructor(options: MachineMonitorOptions) {
    this.#options = options;
  }

  get facts(): MachineStatus {
    return this.#facts;
  }

  start(): void {
    void this.#pollLoop();
  }

  stop(): void {
    this.#isStopped = true;
  }

  async poll(): Promise<void> {
    const { dataFolder, listeners } = this.#options;
    const [disk, ...expiries] = await Promise.all([
      readDisk(dataFolder).catch(() => null),
      readExpiry(listeners.panel),
      readExpiry(listeners.phones),
    ]);
    const certificates = (['panel', 'phones'] as const).flatMap((of, index) => {
      const expiresWallMs = expiries[index];
      return expiresWallMs === undefined ? [] : [{ of, expiresWallMs }];
    });
    this.#facts = { disk, certificates };
  }

  async #pollLoop(): Promise<void> {
    for (let polls = 1; !this.#isStopped; polls += 1) {
      await this.poll();
      const isStarting = this.#facts.certificates.length < 2 && polls < STARTUP_POLLS_MAX;
      await this.#options.clock.sleep(isStarting ? STARTUP_POLL_INTERVAL_MS : POLL_INTERVAL_MS);
    }
  }
}
