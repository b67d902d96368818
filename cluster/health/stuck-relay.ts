/**
 * Detects an rtpengine that has stalled for too long. rtpengine 10.5.3 reads 50 packets from a socket each time a new
 * packet arrives, and no new packet arrives in a full socket buffer. After a 6 s stall its calls therefore stay silent
 * for good, even if the process resumes (docs/adr/0036). After a restart it restores all of them within half a second.
 */
import type { Clock } from '../base/clock.js';
import type { DaemonHealth } from '../contracts/node-service.js';

/**
 * A 208 KiB socket buffer holds 277 G.711 packets (20 ms, 160 bytes of payload, 768 bytes of buffer each), or 5.5 s of
 * audio.
 */
const STUCK_MS = 4000;

export class RelayStallDetector {
  readonly #clock: Clock;
  #answeredMs: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Records one round of health checks. A long gap between rounds also counts as a stall, because the whole node was
   * stalled then.
   * @returns Whether to restart rtpengine now. True only once per stall.
   */
  observe(daemons: readonly DaemonHealth[]): boolean {
    const relay = daemons.find(({ name }) => name === 'rtpengine');
    const isRunning = relay?.state === 'up' || relay?.isSilent === true;
    const nowMs = this.#clock.monotonicMs();
    const isStuck = isRunning && this.#answeredMs !== undefined && nowMs - this.#answeredMs > STUCK_MS;
    // An rtpengine that has exited is restarted by its supervisor, so tracking starts again.
    if (!isRunning || isStuck) this.#answeredMs = undefined;
    else if (relay.state === 'up') this.#answeredMs = nowMs;
    return isStuck;
  }
}
