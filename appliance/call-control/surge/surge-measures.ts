/**
 * Reports the site's load to the business process, which starts and ends the surge plan, and applies the plan's measures
 * to this node's calls (docs/developer/dialer.md). Emergency calls are never affected.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Client } from '#cluster/base/contract.js';
import { every } from '#cluster/base/every.js';
import type { CallMeasures, LoadContract } from '#cluster/contracts/surge.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { AcdBridge } from '../acd/acd-bridge.js';
import type { Acd } from '../acd/acd.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import type { TrunkCapacity } from '../trunks/trunk-capacity.js';
import { measureQueues } from './model/measure-queues.js';

export interface SurgeMeasuresOptions {
  readonly business: Client<LoadContract>;
  readonly telephony: Pick<Telephony, 'trunks'>;
  readonly acd: Pick<Acd, 'state'>;
  readonly queue: Pick<AcdBridge, 'onDispatch'>;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly lines: Pick<TrunkCapacity, 'countLines' | 'prefer'>;
  readonly prompts: Pick<PromptResolver, 'has' | 'spoken'>;
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_MS = 5000;
/** The measures outlast a restart of the business process, but not its loss. */
const KEEP_MS = 60_000;
const BUILT_IN_ANNOUNCEMENT = 'surge';

export class SurgeMeasures {
  readonly #options: SurgeMeasuresOptions;
  readonly #informed = new WeakSet<CallSession>();
  readonly #offered = new WeakSet<CallSession>();
  #measures: CallMeasures | null = null;
  #answeredMs = 0;
  readonly #stopping = new AbortController();

  constructor(options: SurgeMeasuresOptions) {
    this.#options = options;
  }

  start(): void {
    every(POLL_MS, { clock: this.#options.clock, signal: this.#stopping.signal }, () => this.#poll());
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #poll(): Promise<void> {
    const { lines, log } = this.#options;
    try {
      const measures = await this.#fetchMeasures();
      if ((measures === null) !== (this.#measures === null))
        log.info(measures === null ? 'surge measures ended' : 'surge measures started');
      this.#measures = measures;
      lines.prefer(measures?.trunkIds ?? []);
      if (measures !== null) this.#treatCallers(measures);
    } catch (error) {
      log.error({ err: error }, 'failed to apply the surge measures');
    }
  }

  async #fetchMeasures(): Promise<CallMeasures | null> {
    const { business, acd, clock } = this.#options;
    const load = { queues: measureQueues(acd.state, clock.wallMs()), trunkPercent: this.#measureTrunks() };
    const answer = await business('reportLoad', load).catch(() => undefined);
    if (answer === undefined) return clock.monotonicMs() - this.#answeredMs < KEEP_MS ? this.#measures : null;
    this.#answeredMs = clock.monotonicMs();
    return answer.measures;
  }

  /** Returns the share of the ordinary lines that is in use on the fullest trunk that is not a backup. */
  #measureTrunks(): number {
    const { telephony, lines } = this.#options;
    const shares = telephony.trunks
      .filter(({ backupFor }) => backupFor === undefined)
      .map(({ id }) => lines.countLines(id))
      .map(({ used, ordinary }) => used / Math.max(1, ordinary));
    return Math.round(100 * Math.min(1, Math.max(0, ...shares)));
  }

  #treatCallers({ announcement, callbackAfterSeconds }: CallMeasures): void {
    const { acd, calls, queue, prompts, clock } = this.#options;
    for (const { callId, emergency, offer, enteredWallMs, isCallbackOffered } of Object.values(
      acd.state.entries,
    )) {
      const call = calls.sessions.get(callId);
      if (call === undefined || emergency !== undefined || offer !== undefined) continue;
      if (announcement !== undefined && !this.#informed.has(call)) {
        this.#informed.add(call);
        call.announce(
          prompts.spoken(prompts.has(announcement) ? announcement : BUILT_IN_ANNOUNCEMENT),
          'wait',
        );
      }
      const isDue = clock.wallMs() - enteredWallMs >= (callbackAfterSeconds ?? Infinity) * 1000;
      if (!isDue || isCallbackOffered || this.#offered.has(call)) continue;
      this.#offered.add(call);
      queue.onDispatch({ kind: 'offerCallback', callId });
    }
  }
}
