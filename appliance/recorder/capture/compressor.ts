/**
 * The stage between cutting a segment and encrypting it, which replaces its A-law by Opus (ADR 50). The A-law is kept until
 * the encoder has answered, and is encrypted instead if the encoder is busy, late or broken, so no audio depends on it.
 * An encoder that begins to fall behind first changes to a faster mode.
 */
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import type {
  CaptureAlarmCode,
  CompressionStatus,
  RetentionClass,
  ServiceAlarm,
} from '#cluster/contracts/recorder.js';
import type { OpusMode } from '#cluster/recording/opus.js';
import type { RecordingCodecs } from '#cluster/store/recording-codecs.js';
import type { PlainSegment } from './audio-buffer.js';
import type { EndReason, OpenPart } from './part-encryptor.js';

/** The longest wait for the encoder. After a takeover all calls end their segments together; it covers 100 of them. */
const WAIT_MS_MAX = 1000;
/** An encoder that is this far behind gets no more segments, because it would finish them too late. */
const BACKLOG_MS_MAX = 300;
/** From this backlog on, the encoder uses the fast mode. A burst shows in the number of segments before any of them is old. */
const FAST_FROM = { backlogMs: 150, segments: 30 };
/** Without this, the compact mode would build the next backlog as soon as the last has gone. */
const FAST_HOLD_MS = 5000;
const RESTART_MS = 60_000;

type Encode = (data: Buffer, mode: OpusMode) => void;

/**
 * Starts an encoder, which answers each segment with `onEncoded`, in order, or ends with `onFailed`.
 * @returns The function that gives it a segment's A-law.
 */
export type StartEncoder = (handlers: {
  readonly onEncoded: (file: Buffer) => void;
  readonly onFailed: (error: Error) => void;
}) => Encode;

export interface CompressorOptions {
  readonly startEncoder: StartEncoder;
  readonly clock: Clock;
  readonly log: Log;
}

interface Job {
  readonly sentAtMs: number;
  /** Without a file, the segment stays in A-law. Only the first call has an effect. */
  readonly finish: (file?: Buffer) => void;
}

export class Compressor {
  readonly #options: CompressorOptions;
  /** The segments that the encoder has not answered, oldest first. A late one stays, to be matched with its answer. */
  readonly #jobs: Job[] = [];
  readonly #status = { opusMs: 0, fallbackMs: 0 };
  /** Until the store has been read, everything is G.711. */
  #codecs: RecordingCodecs | undefined;
  #encode: Encode | undefined;
  #fastUntilMs = -Infinity;
  #failure: { readonly detail: string; readonly atMs: number } | undefined;

  constructor(options: CompressorOptions) {
    this.#options = options;
  }

  get status(): CompressionStatus {
    return { ...this.#status };
  }

  get alarms(): readonly ServiceAlarm<CaptureAlarmCode>[] {
    const isWanted = Object.values(this.#codecs ?? {}).includes('opus');
    const detail = this.#failure?.detail;
    return isWanted && detail !== undefined ? [{ code: 'recordingOpusFailed', detail }] : [];
  }

  /** Applies from the next segment of every call. */
  useCodecs(codecs: RecordingCodecs): void {
    this.#codecs = codecs;
  }

  /**
   * Returns a part that passes its segments on to `part` in their order, and closes it after the last.
   * @param mayCompress Says whether a segment may be lossy, if its class has chosen Opus.
   */
  wrap(
    part: OpenPart,
    retentionClass: RetentionClass,
    mayCompress: (segment: PlainSegment) => boolean,
  ): OpenPart {
    const queue: { ready?: PlainSegment }[] = [];
    let endReason: EndReason | undefined;
    const passOn = (): void => {
      for (; queue[0]?.ready !== undefined; queue.shift()) part.add([queue[0].ready]);
      if (queue.length === 0 && endReason !== undefined) part.close(endReason);
    };
    return {
      add: (segments) => {
        for (const segment of segments) {
          const slot: (typeof queue)[number] = {};
          queue.push(slot);
          const onReady = (ready: PlainSegment): void => {
            slot.ready = ready;
            passOn();
          };
          if (this.#codecs?.[retentionClass] === 'opus' && mayCompress(segment))
            this.#compress(segment, onReady);
          else onReady(segment);
        }
      },
      close: (reason) => {
        endReason = reason;
        passOn();
      },
      storedAtMs: () => part.storedAtMs(),
    };
  }

  /** Passes on every waiting segment now, in A-law. */
  flush(): void {
    for (const { finish } of this.#jobs) finish();
  }

  #compress(segment: PlainSegment, onReady: (segment: PlainSegment) => void): void {
    const { clock } = this.#options;
    const nowMs = clock.monotonicMs();
    let isFinished = false;
    const finish = (file?: Buffer): void => {
      if (isFinished) return;
      isFinished = true;
      timer.cancel();
      this.#status[file === undefined ? 'fallbackMs' : 'opusMs'] += segment.durationMs;
      onReady(file === undefined ? segment : { ...segment, data: file, isOpus: true });
    };
    const timer = clock.schedule(WAIT_MS_MAX, finish);
    const backlogMs = nowMs - (this.#jobs[0]?.sentAtMs ?? nowMs);
    if (backlogMs >= FAST_FROM.backlogMs || this.#jobs.length >= FAST_FROM.segments)
      this.#fastUntilMs = nowMs + FAST_HOLD_MS;
    const encode = backlogMs > BACKLOG_MS_MAX ? undefined : this.#findEncoder(nowMs);
    if (encode === undefined) finish();
    else {
      this.#jobs.push({ sentAtMs: nowMs, finish });
      encode(segment.data, nowMs < this.#fastUntilMs ? 'fast' : 'compact');
    }
  }

  /** The encoder starts with its first segment, so a site that records only G.711 never loads it. */
  #findEncoder(nowMs: number): Encode | undefined {
    if (this.#encode !== undefined || nowMs - (this.#failure?.atMs ?? -Infinity) < RESTART_MS)
      return this.#encode;
    try {
      this.#encode = this.#options.startEncoder({
        onEncoded: (file) => {
          this.#failure = undefined;
          this.#jobs.shift()?.finish(file);
        },
        onFailed: (error) => {
          this.#fail(error);
        },
      });
    } catch (error) {
      this.#fail(error);
    }
    return this.#encode;
  }

  #fail(error: unknown): void {
    const { clock, log } = this.#options;
    log.error({ err: error }, 'the Opus encoder has failed; recording in G.711');
    this.#failure = { detail: describeErrorChain(error), atMs: clock.monotonicMs() };
    this.#encode = undefined;
    for (const { finish } of this.#jobs.splice(0)) finish();
  }
}
