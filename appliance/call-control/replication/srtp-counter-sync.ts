/**
 * Keeps the SRTP packet counters of the partner's rtpengine in sync with the local ones, so that audio continues after
 * a takeover (docs/adr/0040). If this process is down or late, the surviving node detects the mismatch and rekeys the
 * call.
 */
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { Log } from '#cluster/base/log.js';
import type { RelayRecords } from '#cluster/live-state/relay-records.js';
import type { CallState } from '../calls/model/call-types.js';
import type { MediaPort } from '../ports/media-port.js';
import {
  checkCounterContinuity,
  findLastSignal,
  missingCounters,
  type CounterStatus,
} from '../media/srtp-counters.js';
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

interface Saved {
  /** When rtpengine last wrote the call, or was asked to. */
  atMs: number;
  /** Whether the record has the counters of the call's current streams. */
  isSynced: boolean;
  lastSignal?: string | undefined;
}

const POLL_INTERVAL_MS = 2000;
/**
 * rtpengine shows a packet index only in the record, so a jump, a rollover or a new stream cannot be noticed without
 * saving the call. It does that by itself for each RTCP report that it encrypts, and those are usually at most 7.5 s apart
 * (RFC 3550 6.3.1). Only calls without RTCP therefore reach this age.
 */
const STALE_AFTER_MS = 8000;
/** Enough for a steady stream, whose index can be derived for 32,768 packets (eleven minutes). */
const STALE_AFTER_NO_PARTNER_MS = 300_000;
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
  /** Keyed by the media call IDs of the encrypted calls. */
  readonly #saved = new Map<string, Saved>();
  /** The media call IDs whose next write was requested here, and so does not follow a negotiation. */
  readonly #requested = new Set<string>();
  readonly #stopping = new AbortController();

  constructor(options: SrtpCounterSyncOptions) {
    this.#options = options;
  }

  start(): void {
    every(POLL_INTERVAL_MS, { clock: this.#options.clock, signal: this.#stopping.signal }, () =>
      this.#poll(),
    );
  }

  stop(): void {
    this.#stopping.abort();
    const { own, partner } = this.#options;
    for (const records of [own, partner]) records?.close();
  }

  /** Called when rtpengine has rewritten a call's record. */
  onWritten(mediaCallId: string): void {
    const { clock, isPartnerUp } = this.#options;
    // The write has removed the counters from the partner's replica, so an established call cannot wait for a batch.
    if (isPartnerUp() && this.#saved.get(mediaCallId)?.isSynced === true) {
      void this.#complete(new Set([mediaCallId]));
      return;
    }
    this.#written.add(mediaCallId);
    if (this.#written.size > 1) return;
    clock.schedule(
      isPartnerUp() ? BATCH_DELAY_MS : BATCH_DELAY_NO_PARTNER_MS,
      () => void this.#completeBatch(),
    );
  }

  /**
   * Brings the counters of all calls up to date. They are saved rarely while the partner is down, so a partner that has
   * returned must wait for this before it is given calls. Never rejects.
   */
  async catchUp(): Promise<void> {
    const { clock } = this.#options;
    const due = new Set(
      idsOf(this.#encrypted()).filter((id) => {
        const { atMs, isSynced } = this.#savedOf(id);
        return !isSynced || clock.monotonicMs() - atMs >= STALE_AFTER_MS;
      }),
    );
    if (due.size + this.#written.size === 0) return;
    await this.#persistEach((id) => due.has(id));
    // The notification of a write may arrive after rtpengine's response.
    await clock.sleep(BATCH_DELAY_MS);
    await this.#completeBatch();
  }

  #completeBatch(): Promise<void> {
    const batch = new Set(this.#written);
    this.#written.clear();
    return this.#complete(batch);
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
      this.#saved.delete(mediaCallId);
      this.onWritten(mediaCallId);
    }
    try {
      // Read only once, because a partner that is still up deletes its records shortly.
      const before = await partner?.read(idsOf(undecided));
      for (const listenMs of isPlanned ? LISTEN_MS : [...AFTER_FAILURE_MS, ...LISTEN_MS]) {
        if (undecided.length === 0 || this.#stopping.signal.aborted) return;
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

  #savedOf(mediaCallId: string): Saved {
    const saved = this.#saved.get(mediaCallId) ?? {
      atMs: this.#options.clock.monotonicMs(),
      isSynced: false,
    };
    this.#saved.set(mediaCallId, saved);
    return saved;
  }

  /** Adds the counters to the records that rtpengine has written. Never rejects. */
  async #complete(written: ReadonlySet<string>): Promise<void> {
    const { own, calls, clock, log, isPartnerUp } = this.#options;
    if (written.size === 0) return;
    const due = calls().filter((call) => written.has(call.mediaCallId) && isEncrypted(call));
    const negotiated = new Set(idsOf(due).filter((id) => !this.#requested.has(id)));
    for (const id of written) this.#requested.delete(id);
    const established = new Set(idsOf(due).filter((id) => this.#savedOf(id).isSynced));
    for (const id of idsOf(due))
      Object.assign(this.#savedOf(id), { atMs: clock.monotonicMs(), isSynced: false });
    try {
      const records = await own.read(idsOf(due));
      for (const call of due) {
        const { mediaCallId: id } = call;
        const [record = '', saved] = [records.get(id), this.#savedOf(id)];
        const lastSignal = findLastSignal(record);
        // Without a new offer or answer, the write was caused by an RTCP report.
        if (established.has(id) && lastSignal !== undefined && lastSignal === saved.lastSignal)
          negotiated.delete(id);
        saved.lastSignal = lastSignal;
        const missing = missingCounters(record, srtpLegTags(call));
        if (missing === undefined) continue;
        await own.complete(id, record, missing);
        saved.isSynced = !negotiated.has(id);
      }
    } catch (error) {
      log.debug({ err: error }, 'failed to replicate SRTP counters to the partner');
    }
    // Without a partner the poll is soon enough.
    if (negotiated.size > 0 && isPartnerUp())
      clock.schedule(SETTLE_MS, () => void this.#persistEach((id) => negotiated.has(id)));
  }

  async #poll(): Promise<void> {
    const { clock, isPartnerUp } = this.#options;
    const isOpen = new Set(idsOf(this.#encrypted()));
    for (const id of this.#saved.keys()) if (!isOpen.has(id)) this.#saved.delete(id);
    for (const id of this.#requested) if (!isOpen.has(id)) this.#requested.delete(id);
    await this.#persistEach((id) => {
      const { atMs, isSynced } = this.#savedOf(id);
      return (
        clock.monotonicMs() - atMs >=
        (isSynced && !isPartnerUp() ? STALE_AFTER_NO_PARTNER_MS : STALE_AFTER_MS)
      );
    });
  }

  /** Saves one call at a time so that other rtpengine commands are not delayed. */
  async #persistEach(isDue: (mediaCallId: string) => boolean): Promise<void> {
    for (const call of this.#encrypted())
      if (!this.#stopping.signal.aborted && isDue(call.mediaCallId)) await this.#persistCall(call);
  }

  /**
   * Makes rtpengine save a call. Never rejects.
   * @returns Whether rtpengine accepted the command.
   */
  async #persistCall({ mediaCallId }: CallState): Promise<boolean> {
    const { media, clock, log } = this.#options;
    this.#savedOf(mediaCallId).atMs = clock.monotonicMs();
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
