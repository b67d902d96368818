/**
 * Passes the emergency callbacks that arise on a fenced node, or on a DR node on standby, to the site that is in service
 * (ADR 90). They would otherwise wait for agents who are elsewhere. A request stays here until another node has confirmed it.
 */
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { Acd } from '../acd/acd.js';
import type { CallbackService } from '../callbacks/callback-service.js';
import type { TieTrunks } from './tie-trunks.js';

export interface CallbackHandOverOptions {
  readonly isOutOfService: () => boolean;
  readonly acd: Pick<Acd, 'state'>;
  readonly callbacks: Pick<CallbackService, 'onOver'>;
  readonly ties: Pick<TieTrunks, 'offerCallback' | 'poll'>;
  readonly clock: Clock;
}

const INTERVAL_MS = 1000;

export class CallbackHandOver {
  readonly #options: CallbackHandOverOptions;
  readonly #stopping = new AbortController();
  /** The requests that date from the time in service. The other site takes those from the store (rule 19e). */
  #storedIds: ReadonlySet<string> = new Set();

  constructor(options: CallbackHandOverOptions) {
    this.#options = options;
  }

  start(): void {
    every(INTERVAL_MS, { clock: this.#options.clock, signal: this.#stopping.signal }, () => this.#handOver());
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #handOver(): Promise<void> {
    const { isOutOfService, acd, callbacks, ties, clock } = this.#options;
    const { entries, node } = acd.state;
    const requests = Object.values(entries).filter(
      ({ callback, emergency, mediaNode }) =>
        mediaNode === node && callback !== undefined && emergency !== undefined,
    );
    if (!isOutOfService()) this.#storedIds = new Set(requests.map(({ callId }) => callId));
    for (const { callId, callback, departmentId, arrivedWallMs } of requests) {
      if (callback === undefined || this.#storedIds.has(callId)) continue;
      const { number, trunkId, reason, ofCallId } = callback;
      const request = {
        number,
        trunkId,
        reason,
        ofCallId,
        departmentId,
        waitedMs: clock.wallMs() - arrivedWallMs,
      };
      for (const nodeId of ties.poll(() => undefined).keys()) {
        if (!(callId in acd.state.entries)) break;
        if (await ties.offerCallback(nodeId, request)) callbacks.onOver(number);
      }
    }
  }
}
