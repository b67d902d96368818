/** The order in which a user agent tries its servers for a new call (RFC 3263 4.3). */
import type { Clock } from '#cluster/base/clock.js';
import { nameOf, type HostPort } from './sip-wire.js';

/** A server that sends no response for this long is skipped. Carriers and desk phones use 1 to 4 s instead of timer B. */
export const FAILOVER_MS = 1500;
/** How long a server that did not respond is tried last. */
const SILENT_MS = 30_000;

export class ServerList {
  readonly #configured: readonly HostPort[];
  readonly #clock: Clock;
  readonly #silentUntilMs = new Map<string, number>();

  constructor(configured: readonly HostPort[], clock: Clock) {
    this.#configured = configured;
    this.#clock = clock;
  }

  /** @param registered For a carrier: the registered contacts, which come before the configured addresses. */
  inOrder(registered: readonly HostPort[]): readonly HostPort[] {
    const nowMs = this.#clock.monotonicMs();
    const isSilent = (server: HostPort): boolean => (this.#silentUntilMs.get(nameOf(server)) ?? 0) > nowMs;
    const servers = new Map([...registered, ...this.#configured].map((server) => [nameOf(server), server]));
    return [...servers.values()].sort((one, other) => Number(isSilent(one)) - Number(isSilent(other)));
  }

  onSilent(server: HostPort): void {
    this.#silentUntilMs.set(nameOf(server), this.#clock.monotonicMs() + SILENT_MS);
  }
}
