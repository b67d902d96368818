/**
 * Listens for the partner's VRRP advertisements. Node has no raw sockets, so socat receives them; this needs the
 * net_raw capability. Used only while this node is yielding an address because the advertisements stopped arriving.
 */
import { spawn } from 'node:child_process';
import type { Clock } from '../base/clock.js';
import type { HeartbeatPort } from './heartbeat-port.js';

export interface VrrpListenerOptions {
  /** Advertisements from any other sender are ignored. */
  readonly partnerAddress: string;
  readonly routerIdOf: (homeNodeId: string) => number;
  readonly clock: Clock;
}

/** Ten advertisement intervals. */
const LISTEN_MS = 300;
/** VRRP is IP protocol 112 (RFC 5798 section 5.1.1.4). */
const SOURCE = 'IP4-RECV:112';
/** Size of an advertisement with one IPv4 address (RFC 5798 section 5.1). socat strips the IP header. */
const ADVERT_BYTES = 12;
const VERSION_3_ADVERT = 0x31;

/** Returns the router IDs of the advertisements with a non-zero priority in a stream of advertisements. Pure. */
export function parseAdverts(bytes: Uint8Array): ReadonlySet<number> {
  const found = new Set<number>();
  for (let at = 0; at + ADVERT_BYTES <= bytes.length; at += ADVERT_BYTES) {
    const [kind, routerId, priority] = bytes.subarray(at, at + 3);
    if (kind === VERSION_3_ADVERT && routerId !== undefined && (priority ?? 0) > 0) found.add(routerId);
  }
  return found;
}

export class VrrpListener implements HeartbeatPort {
  readonly #options: VrrpListenerOptions;

  constructor(options: VrrpListenerOptions) {
    this.#options = options;
  }

  /** @throws Error when socat cannot be started */
  isHeard(homeNodeId: string): Promise<boolean> {
    const { partnerAddress, routerIdOf, clock } = this.#options;
    const args = ['-u', `${SOURCE},range=${partnerAddress}/32`, 'STDOUT'];
    return new Promise((resolve, reject) => {
      const child = spawn('socat', args, { stdio: ['ignore', 'pipe', 'ignore'] });
      const chunks: Buffer[] = [];
      child.stdout.on('data', (chunk: Buffer) => chunks.push(chunk));
      const timer = clock.schedule(LISTEN_MS, () => child.kill('SIGKILL'));
      child.on('error', (error) => {
        timer.cancel();
        reject(error);
      });
      child.on('close', () => {
        timer.cancel();
        resolve(parseAdverts(Buffer.concat(chunks)).has(routerIdOf(homeNodeId)));
      });
    });
  }
}
