/**
 * Places the packets of one RTP source on the call's timeline. Pure. A position counts samples since the Unix epoch.
 * A run of consecutive packets (rtp-batch.ts) counts as one long packet.
 *
 * A packet that continues the stream is placed by its timestamp. Any other packet (a new SSRC, or a timestamp that does
 * not match the time of arrival) may belong to a later call that was given the same source port. It is held until call
 * control has confirmed, after its arrival, that the source still belongs to this call.
 */
import { SAMPLES_PER_MS } from '#cluster/openpgp/open-segment.js';
import type { RtpAudio } from '#cluster/base/rtp-packet.js';

/** How far a packet's timestamp may disagree with its time of arrival. */
const TOLERANCE_MS = 500;
/** Long enough to tell a burst of delayed packets from a timestamp jump. */
const HOLD_MS_MIN = 200;
const HOLD_MS_MAX = 10_000;
const HELD_PACKETS_MAX = 1000;
/** A source that call control has just named cannot have been reused yet. */
const NEW_SOURCE_MS = 1000;
/** Beyond this drift the stream slips by 1 ms per window, which follows a clock error of up to 1,000 ppm. */
const DRIFT_MS_MAX = 40;
const DRIFT_WINDOW_MS = 1000;

/** Ties one RTP timestamp of a stream to a position. */
export interface Anchor {
  readonly ssrc: number;
  readonly timestamp: number;
  readonly position: number;
}

interface Arrival {
  readonly packet: RtpAudio;
  readonly atMs: number;
}

/** The signed 32-bit difference survives the wrap-around of the timestamp. */
function positionOf(packet: RtpAudio, anchor: Anchor): number {
  return anchor.position + ((packet.timestamp - anchor.timestamp) | 0);
}

function latenessMs({ packet, atMs }: Arrival, anchor: Anchor): number {
  return atMs - (positionOf(packet, anchor) + packet.samples.length) / SAMPLES_PER_MS;
}

export class StreamPlacer {
  readonly #place: (position: number, samples: Uint8Array) => void;
  #anchor: Anchor | undefined;
  #held: Arrival[] = [];
  #firstListedAtMs: number | undefined;
  #listedAtMs = -Infinity;
  #windowStartMs = 0;
  #windowLatenessMs = Infinity;

  /** @param anchor From the partner's mirror, if the stream started there. */
  constructor(place: (position: number, samples: Uint8Array) => void, anchor?: Anchor) {
    this.#place = place;
    this.#anchor = anchor;
  }

  get anchor(): Anchor | undefined {
    return this.#anchor;
  }

  /** When the oldest packet arrived that may still be placed. Infinity if none is held. */
  get heldSinceMs(): number {
    return this.#held[0]?.atMs ?? Infinity;
  }

  /** Records that call control has listed the source for this call. */
  confirm(nowMs: number): void {
    this.#firstListedAtMs ??= nowMs;
    this.#listedAtMs = nowMs;
  }

  receive(packet: RtpAudio, atMs: number): void {
    const arrival = { packet, atMs };
    const anchor = this.#anchor;
    const lateMs = anchor?.ssrc === packet.ssrc ? latenessMs(arrival, anchor) : Infinity;
    if (anchor === undefined || Math.abs(lateMs) > TOLERANCE_MS) {
      if (this.#held.length < HELD_PACKETS_MAX) this.#held.push(arrival);
      return;
    }
    // A delayed burst has caught up, so its earlier packets belong to this stream too.
    if (this.#held.length > 0) this.#placeHeld(anchor, this.#findHeld(anchor, 0));
    const position = positionOf(packet, anchor);
    this.#place(position, packet.samples);
    this.#windowLatenessMs = Math.min(this.#windowLatenessMs, lateMs);
    if (atMs - this.#windowStartMs < DRIFT_WINDOW_MS) return;
    const slipMs = Math.abs(this.#windowLatenessMs) > DRIFT_MS_MAX ? Math.sign(this.#windowLatenessMs) : 0;
    this.#anchor = {
      ssrc: packet.ssrc,
      timestamp: packet.timestamp,
      position: position + slipMs * SAMPLES_PER_MS,
    };
    this.#windowStartMs = atMs;
    this.#windowLatenessMs = Infinity;
  }

  /**
   * Places the held packets that have been confirmed, and discards those that have waited too long.
   * @param isFinal No more packets will arrive.
   * @returns The number of discarded packets.
   */
  release(nowMs: number, isFinal: boolean): number {
    for (let first = this.#held[0]; first !== undefined; first = this.#held[0]) {
      if (!this.#isConfirmed(first) || (!isFinal && nowMs - first.atMs < HOLD_MS_MIN)) break;
      const { ssrc, timestamp, samples } = first.packet;
      const trial = { ssrc, timestamp, position: Math.round(first.atMs) * SAMPLES_PER_MS - samples.length };
      const group = this.#findHeld(trial, -HOLD_MS_MAX, TOLERANCE_MS);
      // The packet with the least delay shows the sender's clock best.
      const shiftMs = Math.round(Math.min(...group.map((arrival) => latenessMs(arrival, trial))));
      this.#anchor = { ssrc, timestamp, position: trial.position + shiftMs * SAMPLES_PER_MS };
      this.#placeHeld(this.#anchor, group);
    }
    const count = this.#held.length;
    if (count > 0) this.#held = this.#held.filter(({ atMs }) => !isFinal && nowMs - atMs < HOLD_MS_MAX);
    return count - this.#held.length;
  }

  #isConfirmed({ atMs }: Arrival): boolean {
    if (atMs <= this.#listedAtMs) return true;
    return this.#anchor === undefined && atMs <= (this.#firstListedAtMs ?? -Infinity) + NEW_SOURCE_MS;
  }

  /** Returns the held packets of the anchor's SSRC whose lateness is within the limits. */
  #findHeld(anchor: Anchor, minMs: number, maxMs = HOLD_MS_MAX): Arrival[] {
    return this.#held.filter((arrival) => {
      const lateMs = latenessMs(arrival, anchor);
      return arrival.packet.ssrc === anchor.ssrc && lateMs >= minMs && lateMs <= maxMs;
    });
  }

  #placeHeld(anchor: Anchor, group: readonly Arrival[]): void {
    for (const { packet } of group) this.#place(positionOf(packet, anchor), packet.samples);
    const placed = new Set(group);
    this.#held = this.#held.filter((arrival) => !placed.has(arrival));
  }
}
