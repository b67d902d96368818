/**
 * Keeps the latest audio of sources that no call has yet, because a media tap may start before the recorder has
 * accepted its call. Pure.
 */
import type { RtpAudio } from '#cluster/base/rtp-packet.js';
import { SAMPLES_PER_MS } from '#cluster/openpgp/open-segment.js';

const KEPT_MS = 5000;
const SOURCES_MAX = 500;

export class EarlyAudio {
  readonly #sources = new Map<string, { readonly audio: RtpAudio; readonly atMs: number }>();

  keep(source: string, next: RtpAudio, atMs: number): void {
    const { ssrc, timestamp, samples } = this.prependTo(source, next);
    if (this.#sources.size >= SOURCES_MAX) return;
    const excess = Math.max(0, samples.length - KEPT_MS * SAMPLES_PER_MS);
    const audio = { ssrc, timestamp: (timestamp + excess) >>> 0, samples: samples.subarray(excess) };
    this.#sources.set(source, { audio, atMs });
  }

  /** Uses up the source's audio. Unless `next` continues it exactly, it may be an earlier call's, and is discarded. */
  prependTo(source: string, next: RtpAudio): RtpAudio {
    const kept = this.#sources.get(source)?.audio;
    if (kept === undefined) return next;
    this.#sources.delete(source);
    const isContinued =
      kept.ssrc === next.ssrc && (kept.timestamp + kept.samples.length) >>> 0 === next.timestamp;
    return isContinued ? { ...kept, samples: Buffer.concat([kept.samples, next.samples]) } : next;
  }

  expire(nowMs: number): void {
    for (const [source, { atMs }] of this.#sources) if (nowMs - atMs > KEPT_MS) this.#sources.delete(source);
  }
}
