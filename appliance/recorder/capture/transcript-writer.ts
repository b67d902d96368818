/**
 * Stores the transcript of a call as a further part of its recording, with one segment per line. The archive treats it
 * like any other part, so it is replicated, held and erased with the audio.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { ParamsOf } from '#cluster/base/contract.js';
import type { RecorderContract } from '#cluster/contracts/recorder.js';
import { encodeLine } from '#cluster/recording/transcript-segment.js';
import type { EndReason, OpenPart, PartIdentity, PartEncryptor } from './part-encryptor.js';

/** The last utterance is recognised after the call has ended. A line that comes even later starts another part. */
const LATE_LINE_MS = 3000;

export interface TranscriptWriterOptions {
  readonly encryptor: PartEncryptor;
  readonly isCapturing: (callId: string) => boolean;
  readonly clock: Clock;
}

interface OpenTranscript extends Pick<PartIdentity, 'retentionClass'> {
  readonly part: OpenPart;
  activeAtMs: number;
}

export class TranscriptWriter {
  readonly #options: TranscriptWriterOptions;
  readonly #open = new Map<string, OpenTranscript>();

  constructor(options: TranscriptWriterOptions) {
    this.#options = options;
  }

  add({ callId, generation, retentionClass, line }: ParamsOf<RecorderContract['addLine']>): void {
    const { encryptor, clock } = this.#options;
    // Each retention class has its own keys.
    if (this.#open.get(callId)?.retentionClass !== retentionClass) this.#close(callId, 'released');
    const part =
      this.#open.get(callId)?.part ??
      encryptor.open({ callId, generation, retentionClass, isTranscript: true });
    this.#open.set(callId, { part, retentionClass, activeAtMs: clock.monotonicMs() });
    part.add([{ startWallMs: line.startWallMs, durationMs: line.durationMs, data: encodeLine(line) }]);
  }

  /** Closes the transcripts of the calls that are over. */
  tick(): void {
    const nowMs = this.#options.clock.monotonicMs();
    for (const [callId, open] of this.#open) {
      if (this.#options.isCapturing(callId)) open.activeAtMs = nowMs;
      else if (nowMs - open.activeAtMs > LATE_LINE_MS) this.#close(callId, 'ended');
    }
  }

  closeAll(): void {
    for (const callId of this.#open.keys()) this.#close(callId, 'interrupted');
  }

  #close(callId: string, reason: EndReason): void {
    this.#open.get(callId)?.part.close(reason);
    this.#open.delete(callId);
  }
}
