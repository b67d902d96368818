/**
 * What wears out on a machine without anybody's doing: the disk, and certificates, as whoever connects is shown them.
 * Looked at seldom; never rejects.
 */
import { statfs } from 'node:fs/promises';
import { connect } from 'node:tls';
import type { Clock } from '../../cluster/base/clock.js';

export interface MachineFacts {
  /** Of the data folder, as df(1) has it. */
  readonly disk: { readonly usedPercent: number; readonly freeBytes: number } | null;
  /** Those that did not answer are not in it. */
  readonly certificates: readonly { readonly of: 'panel' | 'phones'; readonly expiresWallMs: number }[];
}

export interface MachineWatchOptions {
  readonly dataFolder: string;
  /** Of the node: not all listen on loopback. */
  readonly address: string;
  readonly ports: { readonly panel: number; readonly phones: number };
  readonly clock: Clock;
}

const LOOK_EVERY_MS = 60_000;
/** Until all processes of a node that has just started answer. */
const LOOK_SOON_MS = 5000;
const ANSWER_MS_MAX = 2000;
const NOTHING: MachineFacts = { disk: null, certificates: [] };

async function readDisk(folder: string): Promise<MachineFacts['disk']> {
  const { bsize, blocks, bfree, bavail } = await statfs(folder);
  // Of what a service may use, not of what is kept for root.
  const used = blocks - bfree;
  return { usedPercent: Math.ceil((100 * used) / (used + bavail)), freeBytes: bavail * bsize };
}

/** @returns undefined when nobody answers, or not with TLS */
function readExpiry(host: string, port: number): Promise<number | undefined> {
  return new Promise((resolve) => {
    // Whether it can be believed is for others to say: here it counts until when.
    const socket = connect({ host, port, rejectUnauthorized: false, timeout: ANSWER_MS_MAX });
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

export class MachineWatch {
  readonly #options: MachineWatchOptions;
  #facts = NOTHING;
  #isStopped = false;

  constructor(options: MachineWatchOptions) {
    this.#options = options;
  }

  get facts(): MachineFacts {
    return this.#facts;
  }

  start(): void {
    void this.#follow();
  }

  stop(): void {
    this.#isStopped = true;
  }

  async look(): Promise<void> {
    const { dataFolder, address, ports } = this.#options;
    const [disk, ...expiries] = await Promise.all([
      readDisk(dataFolder).catch(() => null),
      readExpiry(address, ports.panel),
      readExpiry(address, ports.phones),
    ]);
    const certificates = (['panel', 'phones'] as const).flatMap((of, index) => {
      const expiresWallMs = expiries[index];
      return expiresWallMs === undefined ? [] : [{ of, expiresWallMs }];
    });
    this.#facts = { disk, certificates };
  }

  async #follow(): Promise<void> {
    while (!this.#isStopped) {
      await this.look();
      const isWhole = this.#facts.certificates.length === 2;
      await this.#options.clock.sleep(isWhole ? LOOK_EVERY_MS : LOOK_SOON_MS);
    }
  }
}
