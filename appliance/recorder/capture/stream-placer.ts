/**
 * Places the packets of one RTP source on the call's timeline. Pure. A position counts samples since the Unix epoch.
 * A run of consecutive packets (rtp-batch.ts) counts as one long packet.
 *
 * A packet whose timestamp matches its time of arrival is placed by that timestamp. Any other packet is held, and then
 * starts a new anchor. If it does not continue the stream's SSRC and timestamps, it may belong to a later call that was
 * given the same source port. It then waits until call control has confirmed, after its arrival, that the source still
 * belongs to this call.
 */
import { SAMPLES_PER_MS } from '#cluster/openpgp/open-segment.js';
import type { RtpAudio } from '#cluster/base/rtp-packet.js';

/** How far a packet's timestamp may disagree with its time of arrival. */
const TOLERANCE_MS = 500;
/**
 * How far an unbroken stream may run ahead of its arrival, which it does after a delay has ended. A new anchor would
 * overwrite the delayed audio.
 */
const AHEAD_MS_MAX = 3000;
/**
 * Long enough to tell a burst of delayed packets from a timestamp jump. Held audio is not mirrored, so this is less than
 * a tick (start-ticks.ts).
 */
const HOLD_MS_MIN = 150;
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
  /** The SSRC and timestamp that would follow the last placed packet. */
  #next: Pick<Anchor, 'ssrc' | 'timestamp'> | undefined;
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
    const aheadMsMax = this.#isContinuedBy(packet) ? AHEAD_MS_MAX : TOLERANCE_MS;
    if (anchor === undefined || lateMs > TOLERANCE_MS || -lateMs > aheadMsMax) {
      if (this.#held.length < HELD_PACKETS_MAX) this.#held.push(arrival);
      return;
    }
    // A delayed burst has caught up, so its earlier packets belong to this stream too.
    if (this.#held.length > 0) this.#placeHeld(anchor, this.#findHeld(anchor, 0));
    const position = this.#placePacket(packet, anchor);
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

  #isContinuedBy({ ssrc, timestamp }: RtpAudio): boolean {
    const next = this.#next;
    return next?.ssrc === ssrc && Math.abs((timestamp - next.timestamp) | 0) <= TOLERANCE_MS * SAMPLES_PER_MS;
  }

  #isConfirmed({ packet, atMs }: Arrival): boolean {
    if (atMs <= this.#listedAtMs || this.#isContinuedBy(packet)) return true;
    return this.#anchor === undefined && atMs <= (this.#firstListedAtMs ?? -Infinity) + NEW_SOURCE_MS;
  }

  /** Returns the held packets of the anchor's SSRC whose lateness is within the limits. */
  #findHeld(anchor: Anchor, minMs: number, maxMs = HOLD_MS_MAX): Arrival[] {
    return this.#held.filter((arrival) => {
      const lateMs = latenessMs(arrival, anchor);
      return arrival.packet.ssrc === anchor.ssrc && lateMs >= minMs && lateMs <= maxMs;
    });
  }

  /** @returns The packet's position. */
  #placePacket(packet: RtpAudio, anchor: Anchor): number {
    const position = positionOf(packet, anchor);
    this.#place(position, packet.samples);
    this.#next = { ssrc: packet.ssrc, timestamp: packet.timestamp + packet.samples.length };
    return position;
  }

  #placeHeld(anchor: Anchor, group: readonly Arrival[]): void {
    for (const { packet } of group) this.#placePacket(packet, anchor);
    const placed = new Set(group);
    this.#held = this.#held.filter((arrival) => !placed.has(arrival));
  }
}
