/**
 * Sees to it that the partner's relay counts the packets of calls that are encrypted as ours does, so that whoever talks goes on
 * hearing when it takes over (docs/adr/0040). Without this process, or when it is late, the survivor finds that out and the
 * phone gets fresh keys.
 */
import type { Clock, Timer } from '../cluster/base/clock.js';
import type { Log } from '../cluster/base/log.js';
import type { RelayRecords } from '../cluster/live-state/relay-records.js';
import type { CallState } from './call/call-types.js';
import type { MediaPort } from './call/media-port.js';
import { goesOnCounting, missingCounters } from './media/srtp-counters.js';
import { isSrtp } from './running-call.js';

export interface CopiedCountersOptions {
  /** What this node's relay writes down. */
  readonly own: Pick<RelayRecords, 'read' | 'complete' | 'close'>;
  /** What the partner's has, in the local replica; undefined: there is none. */
  readonly partner: Pick<RelayRecords, 'read' | 'close'> | undefined;
  readonly media: Pick<MediaPort, 'writeDown'>;
  /** Without it nobody reads what is written. */
  readonly isPartnerThere: () => boolean;
  readonly calls: () => readonly CallState[];
  readonly clock: Clock;
  readonly log: Log;
}

const LOOK_EVERY_MS = 10_000;
/**
 * A copy finds the right number as long as it is not 32,768 packets behind: eleven minutes. Each order lets the relay learn anew
 * where the parties send from, so there are few.
 */
const OLD_AFTER_MS = 300_000;
/** With the next packet. */
const WRITTEN_MS = 100;
/**
 * The relay writes each call several times while it is worked on, and each look goes through all calls. Who has not talked for
 * minutes misses nothing.
 */
const GATHER_MS = 100;

export class CopiedCounters {
  readonly #options: CopiedCountersOptions;
  readonly #written = new Set<string>();
  /** By call at the relay: when the partner was last told how far it is. */
  readonly #toldMs = new Map<string, number>();
  #isStopped = false;
  #timer: Timer | undefined;

  constructor(options: CopiedCountersOptions) {
    this.#options = options;
  }

  start(): void {
    this.#timer = this.#options.clock.schedule(LOOK_EVERY_MS, () => void this.#look());
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    const { own, partner } = this.#options;
    for (const records of [own, partner]) records?.close();
  }

  /** The relay has written the call anew. */
  onWritten(mediaCallId: string): void {
    this.#toldMs.delete(mediaCallId);
    // Right after a death all are, and there is more to do.
    if (!this.#options.isPartnerThere()) return;
    this.#written.add(mediaCallId);
    if (this.#written.size === 1) this.#options.clock.schedule(GATHER_MS, () => void this.#complete());
  }

  /**
   * After a takeover.
   * @returns of these calls those that are encrypted, and that our relay does not count as the partner's did. Never rejects.
   */
  async findLost(mediaCallIds: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    const { own, partner, clock, log } = this.#options;
    const calls = this.#encrypted().filter(({ mediaCallId }) => mediaCallIds.has(mediaCallId));
    const ids = calls.map(({ mediaCallId }) => mediaCallId);
    try {
      const before = await partner?.read(ids);
      // What came here is written down for the first time; all at once, since somebody may hear nothing meanwhile.
      await Promise.all(calls.map((call) => this.#writeDown(call)));
      if (ids.length > 0) await clock.sleep(WRITTEN_MS);
      const now = await own.read(ids);
      return new Set(ids.filter((id) => !goesOnCounting(before?.get(id) ?? '', now.get(id) ?? '')));
    } catch (error) {
      log.warn({ err: error }, 'how far encrypted calls are is not known, they get fresh keys');
      return new Set(ids);
    }
  }

  #encrypted(): readonly CallState[] {
    return this.#options.calls().filter(isEncrypted);
  }

  async #complete(): Promise<void> {
    const { own, calls, clock, log } = this.#options;
    for (const call of calls())
      if (this.#written.has(call.mediaCallId) && !isEncrypted(call)) this.#written.delete(call.mediaCallId);
    const due = [...this.#written];
    this.#written.clear();
    try {
      for (const [mediaCallId, record] of await own.read(due)) {
        const missing = missingCounters(record);
        if (missing !== undefined) await own.complete(mediaCallId, record, missing);
        this.#toldMs.set(mediaCallId, clock.monotonicMs());
      }
    } catch (error) {
      log.debug({ err: error }, 'the partner does not know how far encrypted calls are');
    }
  }

  async #look(): Promise<void> {
    const { isPartnerThere, clock } = this.#options;
    const isOpen = new Set(this.#encrypted().map(({ mediaCallId }) => mediaCallId));
    for (const id of this.#toldMs.keys()) if (!isOpen.has(id)) this.#toldMs.delete(id);
    // A partner that was away has lost its copies.
    if (!isPartnerThere()) this.#toldMs.clear();
    const isOld = (id: string): boolean =>
      clock.monotonicMs() - (this.#toldMs.get(id) ?? -Infinity) >= OLD_AFTER_MS;
    // One after the other: others have orders for the relay.
    for (const call of this.#encrypted())
      if (!this.#isStopped && isPartnerThere() && isOld(call.mediaCallId)) await this.#writeDown(call);
    if (!this.#isStopped) this.start();
  }

  /** Never rejects. */
  async #writeDown({ mediaCallId, caller }: CallState): Promise<void> {
    const { media, log } = this.#options;
    try {
      await media.writeDown({ mediaCallId, legTag: caller.legId });
    } catch (error) {
      log.debug({ err: error, mediaCallId }, 'the relay has not written down how far a call is');
    }
  }
}

/** By one party at least: where both are, the relay may still have a key of its own with each. */
function isEncrypted({ caller, other }: CallState): boolean {
  return isSrtp(caller) || (other !== undefined && isSrtp(other));
}
