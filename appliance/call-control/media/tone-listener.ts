/**
 * Receives copies of parties' audio from rtpengine and reports the keys that they send as tones (docs/adr/0094). The
 * audio is never stored or logged, because the keys may be a patient's ID number.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { TONE_ADDRESS } from '#cluster/base/tone-address.js';
import type { MediaLeg } from '../ports/media-port.js';
import type { RtpEndpoint } from '../ports/tap-port.js';
import { openLoopbackSocket, type DtmfEvent, type DtmfListener } from './dtmf-listener.js';
import type { NgPool } from './ng-pool.js';
import { readCopiesTo } from './read-statistics.js';
import { ToneDetector, type KeyTone } from './tone-detector.js';

export interface ToneListenerOptions {
  readonly ng: Pick<NgPool, 'send'>;
  readonly onPress: (press: DtmfEvent) => void;
  readonly clock: Clock;
  readonly log: Log;
}

interface Stream {
  readonly detector: ToneDetector;
  flushTimer?: Timer | undefined;
  isActive: boolean;
}

/** A gateway that suppresses silence sends nothing after a tone. */
const FLUSH_AFTER_MS = 100;
const SWEEP_INTERVAL_MS = 10_000;
/** About a second of 100 streams, if the system's limit allows it. */
const RECEIVE_BUFFER_BYTES = 4_000_000;

function nameOf({ address, port }: RtpEndpoint): string {
  return `${address}:${String(port)}`;
}

export class ToneListener {
  readonly #options: ToneListenerOptions;
  /** Keyed by source, as is `#legs`. */
  readonly #streams = new Map<string, Stream>();
  readonly #legs = new Map<string, MediaLeg>();
  /** Media calls that another process has set up, and whose sources are not known yet. */
  readonly #adopted = new Set<string>();
  #lookups: Promise<void> = Promise.resolve();
  #socket: DtmfListener | undefined;
  #sweptAtMs = 0;

  constructor(options: ToneListenerOptions) {
    this.#options = options;
  }

  /** Where the copies must be sent. It is the same on both nodes, so they continue after a takeover. */
  get endpoint(): RtpEndpoint {
    return { address: TONE_ADDRESS, port: this.#socket?.port ?? 0 };
  }

  /** @throws The system error if the port is in use. */
  async open(port: number): Promise<void> {
    const binding = { address: TONE_ADDRESS, port, recvBufferSize: RECEIVE_BUFFER_BYTES };
    this.#socket = await openLoopbackSocket(binding, this.#options.log, (datagram, source) => {
      this.#receive(datagram, nameOf(source));
    });
  }

  close(): void {
    this.#socket?.close();
    for (const { flushTimer } of this.#streams.values()) flushTimer?.cancel();
  }

  /** Records whose audio comes from `source`. */
  expect(source: RtpEndpoint, { mediaCallId, legTag }: MediaLeg): void {
    this.#legs.set(nameOf(source), { mediaCallId, legTag });
  }

  adopt(mediaCallId: string): void {
    this.#adopted.add(mediaCallId);
  }

  forget(mediaCallId: string): void {
    this.#adopted.delete(mediaCallId);
    for (const [source, leg] of this.#legs) if (leg.mediaCallId === mediaCallId) this.#legs.delete(source);
  }

  #receive(datagram: Buffer, source: string): void {
    const stream = this.#streams.get(source) ?? this.#addStream(source);
    const { detector } = stream;
    stream.isActive = true;
    stream.flushTimer?.cancel();
    detector.push(datagram);
    stream.flushTimer = detector.isPending
      ? this.#options.clock.schedule(FLUSH_AFTER_MS, detector.flush.bind(detector))
      : undefined;
  }

  #addStream(source: string): Stream {
    this.#sweep();
    const detector = new ToneDetector((tone) => {
      // The chain keeps the keys in order while a source is being looked up.
      this.#lookups = this.#lookups
        .then(() => this.#report(source, tone))
        .catch((error: unknown) => {
          this.#options.log.error({ err: error }, 'failed to handle a DTMF tone');
        });
    });
    const stream = { detector, isActive: true };
    this.#streams.set(source, stream);
    return stream;
  }

  /** Removes the streams that have sent nothing since the last sweep. */
  #sweep(): void {
    const nowMs = this.#options.clock.monotonicMs();
    if (nowMs - this.#sweptAtMs < SWEEP_INTERVAL_MS) return;
    this.#sweptAtMs = nowMs;
    for (const [source, stream] of this.#streams) {
      if (!stream.isActive) this.#streams.delete(source);
      stream.isActive = false;
    }
  }

  /** Adopted calls are looked up only when a key needs it, because commands during a takeover delay other calls. */
  async #report(source: string, tone: KeyTone): Promise<void> {
    for (const mediaCallId of [...this.#adopted])
      if (!this.#legs.has(source)) await this.#lookUp(mediaCallId);
    const leg = this.#legs.get(source);
    if (leg !== undefined) this.#options.onPress({ leg, ...tone });
  }

  async #lookUp(mediaCallId: string): Promise<void> {
    const { ng, log } = this.#options;
    try {
      const answer = await ng.send('query', { 'call-id': mediaCallId }, 'tap');
      if (!this.#adopted.delete(mediaCallId)) return;
      for (const { source, legTag } of readCopiesTo(answer, this.endpoint))
        this.expect(source, { mediaCallId, legTag });
    } catch (error) {
      log.warn({ err: error, mediaCallId }, 'failed to look up the sender of a DTMF tone');
    }
  }
}
