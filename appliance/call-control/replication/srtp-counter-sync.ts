/**
 * Keeps the SRTP packet counters of the partner's rtpengine in sync with the local ones, so that audio continues after
 * a takeover (docs/adr/0040). If this process is down or late, the surviving node detects the mismatch and rekeys the
 * call.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { RelayRecords } from '#cluster/live-state/relay-records.js';
import type { CallState } from '../calls/model/call-types.js';
import type { MediaPort } from '../ports/media-port.js';
import { checkCounterContinuity, missingCounters, type CounterStatus } from '../media/srtp-counters.js';
import { srtpLegTags, isTwoWayAudio } from '../calls/model/call-media.js';

export interface SrtpCounterSyncOptions {
  /** The records that the local rtpengine writes. */
  readonly own: Pick<RelayRecords, 'read' | 'complete' | 'close'>;
  /** The local replica of the partner's records; undefined if there is no partner. */
  readonly partner: Pick<RelayRecords, 'read' | 'close'> | undefined;
  readonly media: Pick<MediaPort, 'persistCall'>;
  /** Whether the partner is up. If not, syncing is not urgent. */
  readonly isPartnerUp: () => boolean;
  readonly calls: () => readonly CallState[];
  readonly clock: Clock;
  readonly log: Log;
}

const POLL_INTERVAL_MS = 10_000;
/** A replica derives the correct packet index as long as it is less than 32,768 packets (eleven minutes) behind. */
const STALE_AFTER_MS = 300_000;
/** Increasing waits for a party that has not sent a packet yet. */
const LISTEN_MS = [300, 1000, 2000, 4000, 8000, 16_000, 30_000];
/**
 * Extra early checks after a node failure. After a planned move they would needlessly rekey a party that is slightly
 * late.
 */
const AFTER_FAILURE_MS = [0, 100];
/** After waits up to this length, the calls may not have reached this node's call control yet. */
const SOON_MS = 1000;
/**
 * Batches updates, because rtpengine writes a call several times during setup and each pass scans all calls. The delay
 * is harmless for a call that is not yet minutes old.
 */
const BATCH_DELAY_MS = 100;
/**
 * Longer batching without a partner: right after a node failure all calls are rewritten and the node is busy. The
 * partner takes longer than this to return.
 */
const BATCH_DELAY_NO_PARTNER_MS = 2000;
/**
 * rtpengine writes a call when it is negotiated, before the new streams have counters, and never again if their
 * sources are pinned (docs/adr/0053). The call is therefore saved once more after this delay.
 */
const SETTLE_MS = 2000;

export class SrtpCounterSync {
  readonly #options: SrtpCounterSyncOptions;
  readonly #written = new Set<string>();
  /** When the counters were last made available to the partner, keyed by media call ID. */
  readonly #syncedMs = new Map<string, number>();
  /** The media call IDs whose next write was requested here, and so does not follow a negotiation. */
  readonly #requested = new Set<string>();
  #isStopped = false;
  #timer: Timer | undefined;

  constructor(options: SrtpCounterSyncOptions) {
    this.#options = options;
  }

  start(): void {
    this.#timer = this.#options.clock.schedule(POLL_INTERVAL_MS, () => void this.#poll());
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
    const { own, partner } = this.#options;
    for (const records of [own, partner]) records?.close();
  }

  /** Called when rtpengine has rewritten a call's record. */
  onWritten(mediaCallId: string): void {
    this.#syncedMs.delete(mediaCallId);
    this.#written.add(mediaCallId);
    if (this.#written.size > 1) return;
    const { clock, isPartnerUp } = this.#options;
    clock.schedule(isPartnerUp() ? BATCH_DELAY_MS : BATCH_DELAY_NO_PARTNER_MS, () => void this.#complete());
  }

  /**
   * Compares the local SRTP counters with the partner's after a takeover, once the local rtpengine has saved all calls.
   * Never rejects.
   * @param calls The calls as the partner had them; they need not have resumed here yet.
   * @param isPlanned After a planned move the local rtpengine may have owned the calls recently and lags until packets
   *   arrive, so packets are awaited first.
   * @param onLost Receives the media call IDs of encrypted calls in which a party may hear nothing, each once.
   */
  async compare(
    calls: readonly CallState[],
    isPlanned: boolean,
    onLost: (mediaCallIds: ReadonlySet<string>) => void,
  ): Promise<void> {
    const { partner, clock, log } = this.#options;
    let undecided: readonly CallState[] = calls.filter(isEncrypted);
    // These records were written before this process knew about the calls.
    for (const mediaCallId of idsOf(undecided)) {
      this.#requested.add(mediaCallId);
      this.onWritten(mediaCallId);
    }
    try {
      // Read only once, because a partner that is still up deletes its records shortly.
      const before = await partner?.read(idsOf(undecided));
      for (const listenMs of isPlanned ? LISTEN_MS : [...AFTER_FAILURE_MS, ...LISTEN_MS]) {
        if (undecided.length === 0 || this.#isStopped) return;
        if (listenMs > 0) await clock.sleep(listenMs);
        if (listenMs > SOON_MS) undecided = this.#stillTalking(undecided);
        const judged = await this.#compareCounters(undecided, before, listenMs > 0);
        const lost = judged.flatMap(({ call, is }) => (is === 'lost' ? call.mediaCallId : []));
        undecided = judged.flatMap(({ call, is }) => (is === 'noRtp' ? call : []));
        if (lost.length > 0) onLost(new Set(lost));
      }
      if (undecided.length > 0)
        log.info(
          { mediaCallIds: idsOf(undecided) },
          'SRTP counters cannot be verified because a party sends no RTP; keeping the keys',
        );
    } catch (error) {
      log.warn({ err: error }, 'failed to compare SRTP counters; rekeying');
      onLost(new Set(idsOf(undecided)));
    }
  }

  /**
   * Compares the counters of each call.
   * @param isStale Whether rtpengine must save the calls again first.
   * @throws LIVE_STATE_UNAVAILABLE if live state is unavailable.
   */
  async #compareCounters(
    calls: readonly CallState[],
    before: ReadonlyMap<string, string> | undefined,
    isStale: boolean,
  ): Promise<readonly { readonly call: CallState; readonly is: CounterStatus }[]> {
    // Run in parallel, because a party may hear nothing in the meantime.
    const areWritten = await Promise.all(
      calls.map(async (call) => !isStale || (await this.#persistCall(call))),
    );
    const now = await this.#options.own.read(idsOf(calls));
    return calls.map((call, index) => {
      const { mediaCallId: id, rekeyDueMediaCallId } = call;
      if (rekeyDueMediaCallId === id || areWritten[index] !== true) return { call, is: 'lost' };
      return {
        call,
        is: checkCounterContinuity(before?.get(id) ?? '', now.get(id) ?? '', srtpLegTags(call)),
      };
    });
  }

  /**
   * Keeps the calls that are still connected with the same SRTP legs. A held call was saved when the hold began, and a
   * newly joined leg has new counters.
   */
  #stillTalking(calls: readonly CallState[]): readonly CallState[] {
    const nameOf = (call: CallState): string => [call.mediaCallId, ...srtpLegTags(call)].join(' ');
    const connected = new Set(this.#encrypted().filter(isTwoWayAudio).map(nameOf));
    return calls.filter((call) => connected.has(nameOf(call)));
  }

  #encrypted(): readonly CallState[] {
    return this.#options.calls().filter(isEncrypted);
  }

  async #complete(): Promise<void> {
    const { own, clock, log, isPartnerUp } = this.#options;
    const due = this.#encrypted().filter(({ mediaCallId }) => this.#written.has(mediaCallId));
    const negotiated = new Set(idsOf(due).filter((id) => !this.#requested.has(id)));
    for (const id of this.#written) this.#requested.delete(id);
    this.#written.clear();
    // Without a partner the next poll is soon enough.
    if (negotiated.size > 0 && isPartnerUp())
      clock.schedule(SETTLE_MS, () => void this.#persistEach((id) => negotiated.has(id)));
    try {
      const records = await own.read(idsOf(due));
      for (const call of due) {
        const record = records.get(call.mediaCallId);
        if (record === undefined) continue;
        const missing = missingCounters(record, srtpLegTags(call));
        if (missing === undefined) continue;
        await own.complete(call.mediaCallId, record, missing);
        if (!negotiated.has(call.mediaCallId)) this.#syncedMs.set(call.mediaCallId, clock.monotonicMs());
      }
    } catch (error) {
      log.debug({ err: error }, 'failed to replicate SRTP counters to the partner');
    }
  }

  async #poll(): Promise<void> {
    const { clock } = this.#options;
    const isOpen = new Set(idsOf(this.#encrypted()));
    for (const id of this.#syncedMs.keys()) if (!isOpen.has(id)) this.#syncedMs.delete(id);
    for (const id of this.#requested) if (!isOpen.has(id)) this.#requested.delete(id);
    const isOld = (id: string): boolean =>
      clock.monotonicMs() - (this.#syncedMs.get(id) ?? -Infinity) >= STALE_AFTER_MS;
    await this.#persistEach(isOld);
    if (!this.#isStopped) this.start();
  }

  /** Saves one call at a time so that other rtpengine commands are not delayed. */
  async #persistEach(isDue: (mediaCallId: string) => boolean): Promise<void> {
    for (const call of this.#encrypted())
      if (!this.#isStopped && isDue(call.mediaCallId)) await this.#persistCall(call);
  }

  /**
   * Makes rtpengine save a call. Never rejects.
   * @returns Whether rtpengine accepted the command.
   */
  async #persistCall({ mediaCallId }: CallState): Promise<boolean> {
    const { media, log } = this.#options;
    this.#requested.add(mediaCallId);
    try {
      await media.persistCall(mediaCallId);
      return true;
    } catch (error) {
      this.#requested.delete(mediaCallId);
      log.debug({ err: error, mediaCallId }, 'rtpengine failed to save the SRTP counters of a call');
      return false;
    }
  }
}

function isEncrypted(call: CallState): boolean {
  return srtpLegTags(call).length > 0;
}

function idsOf(calls: readonly CallState[]): readonly string[] {
  return calls.map(({ mediaCallId }) => mediaCallId);
}
