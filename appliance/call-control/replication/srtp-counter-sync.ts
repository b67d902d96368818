/**
 * Sees to it that the partner's relay counts the packets of calls that are encrypted as ours does, so that whoever talks goes on
 * hearing when it takes over (docs/adr/0040). Without this process, or when it is late, the survivor finds that out and the
 * phone gets fresh keys.
 */
import type { Clock, Timer } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import type { RelayRecords } from '../../../cluster/live-state/relay-records.js';
import type { CallState } from '../calls/model/call-types.js';
import type { MediaPort } from '../ports/media-port.js';
import { judgeCounting, missingCounters, type Counting } from '../media/srtp-counters.js';
import { encryptingIn, isTalk } from '../calls/call-session.js';

export interface CopiedCountersOptions {
  /** What this node's relay writes down. */
  readonly own: Pick<RelayRecords, 'read' | 'complete' | 'close'>;
  /** What the partner's has, in the local replica; undefined: there is none. */
  readonly partner: Pick<RelayRecords, 'read' | 'close'> | undefined;
  readonly media: Pick<MediaPort, 'writeDown'>;
  /** Without it there is no hurry. */
  readonly isPartnerThere: () => boolean;
  readonly calls: () => readonly CallState[];
  readonly clock: Clock;
  readonly log: Log;
}

const LOOK_EVERY_MS = 10_000;
/** A copy finds the right number as long as it is not 32,768 packets behind: eleven minutes. */
const OLD_AFTER_MS = 300_000;
/** Who has sent no packet is waited for longer each time. */
const LISTEN_MS = [300, 1000, 2000, 4000, 8000, 16_000, 30_000];
/** Before those. After a planned move a party that is a little late would get fresh keys for nothing. */
const AFTER_DEATH_MS = [0, 100];
/** After waits up to this one the calls may still be on their way to this node's call control. */
const SOON_MS = 1000;
/**
 * The relay writes each call several times while it is worked on, and each look goes through all calls. Who has not talked for
 * minutes misses nothing.
 */
const GATHER_MS = 100;
/** Right after a death all are written, and there is more to do. The partner needs longer to come back. */
const GATHER_ALONE_MS = 2000;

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
    this.#written.add(mediaCallId);
    if (this.#written.size > 1) return;
    const { clock, isPartnerThere } = this.#options;
    clock.schedule(isPartnerThere() ? GATHER_MS : GATHER_ALONE_MS, () => void this.#complete());
  }

  /**
   * After a takeover, when our relay has written down all calls: compares how it counts with how the partner's did. Never rejects.
   * @param calls as the partner had them; they need not go on here yet
   * @param isPlanned our relay may have had them a moment ago, and is behind until packets have come: then these are waited for
   * @param onLost told of encrypted calls in which somebody may hear nothing, each once, by their names at the relay
   */
  async compare(
    calls: readonly CallState[],
    isPlanned: boolean,
    onLost: (mediaCallIds: ReadonlySet<string>) => void,
  ): Promise<void> {
    const { partner, clock, log } = this.#options;
    let unheard: readonly CallState[] = calls.filter(isEncrypted);
    // They were written before anybody here knew of them.
    for (const mediaCallId of idsOf(unheard)) this.onWritten(mediaCallId);
    try {
      // Once: a partner that lives removes it in a moment.
      const before = await partner?.read(idsOf(unheard));
      for (const listenMs of isPlanned ? LISTEN_MS : [...AFTER_DEATH_MS, ...LISTEN_MS]) {
        if (unheard.length === 0 || this.#isStopped) return;
        if (listenMs > 0) await clock.sleep(listenMs);
        if (listenMs > SOON_MS) unheard = this.#stillTalking(unheard);
        const judged = await this.#judge(unheard, before, listenMs > 0);
        const lost = judged.flatMap(({ call, is }) => (is === 'lost' ? call.mediaCallId : []));
        unheard = judged.flatMap(({ call, is }) => (is === 'unheard' ? call : []));
        if (lost.length > 0) onLost(new Set(lost));
      }
      if (unheard.length > 0)
        log.info({ mediaCallIds: idsOf(unheard) }, 'encrypted calls keep their keys, a party sends nothing');
    } catch (error) {
      log.warn({ err: error }, 'how far encrypted calls are is not known, they get fresh keys');
      onLost(new Set(idsOf(unheard)));
    }
  }

  /** @param isStale the relay has to write them anew first @throws LIVE_STATE_AWAY */
  async #judge(
    calls: readonly CallState[],
    before: ReadonlyMap<string, string> | undefined,
    isStale: boolean,
  ): Promise<readonly { readonly call: CallState; readonly is: Counting }[]> {
    // All at once, since somebody may hear nothing meanwhile.
    const areWritten = await Promise.all(
      calls.map(async (call) => !isStale || (await this.#writeDown(call))),
    );
    const now = await this.#options.own.read(idsOf(calls));
    return calls.map((call, index) => {
      const { mediaCallId: id, miscountedId } = call;
      if (miscountedId === id || areWritten[index] !== true) return { call, is: 'lost' };
      return { call, is: judgeCounting(before?.get(id) ?? '', now.get(id) ?? '', encryptingIn(call)) };
    });
  }

  /** A call on hold was written down when that began, and whoever has joined one since counts from then on. */
  #stillTalking(calls: readonly CallState[]): readonly CallState[] {
    const nameOf = (call: CallState): string => [call.mediaCallId, ...encryptingIn(call)].join(' ');
    const talks = new Set(this.#encrypted().filter(isTalk).map(nameOf));
    return calls.filter((call) => talks.has(nameOf(call)));
  }

  #encrypted(): readonly CallState[] {
    return this.#options.calls().filter(isEncrypted);
  }

  async #complete(): Promise<void> {
    const { own, clock, log } = this.#options;
    const due = this.#encrypted().filter(({ mediaCallId }) => this.#written.has(mediaCallId));
    this.#written.clear();
    try {
      const records = await own.read(idsOf(due));
      for (const call of due) {
        const record = records.get(call.mediaCallId);
        if (record === undefined) continue;
        const missing = missingCounters(record, encryptingIn(call));
        if (missing !== undefined) await own.complete(call.mediaCallId, record, missing);
        this.#toldMs.set(call.mediaCallId, clock.monotonicMs());
      }
    } catch (error) {
      log.debug({ err: error }, 'the partner does not know how far encrypted calls are');
    }
  }

  async #look(): Promise<void> {
    const { clock } = this.#options;
    const isOpen = new Set(idsOf(this.#encrypted()));
    for (const id of this.#toldMs.keys()) if (!isOpen.has(id)) this.#toldMs.delete(id);
    const isOld = (id: string): boolean =>
      clock.monotonicMs() - (this.#toldMs.get(id) ?? -Infinity) >= OLD_AFTER_MS;
    // One after the other: others have orders for the relay.
    for (const call of this.#encrypted())
      if (!this.#isStopped && isOld(call.mediaCallId)) await this.#writeDown(call);
    if (!this.#isStopped) this.start();
  }

  /** Never rejects. @returns whether the relay has taken the order */
  async #writeDown({ mediaCallId }: CallState): Promise<boolean> {
    const { media, log } = this.#options;
    try {
      await media.writeDown(mediaCallId);
      return true;
    } catch (error) {
      log.debug({ err: error, mediaCallId }, 'the relay has not written down how far a call is');
      return false;
    }
  }
}

function isEncrypted(call: CallState): boolean {
  return encryptingIn(call).length > 0;
}

function idsOf(calls: readonly CallState[]): readonly string[] {
  return calls.map(({ mediaCallId }) => mediaCallId);
}
