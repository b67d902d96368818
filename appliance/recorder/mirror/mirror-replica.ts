/** Holds the partner's most recent audio in memory, and encrypts it if the partner's recorder fails. */
import type { ParamsOf } from '#cluster/base/contract.js';
import { toBuffer } from '#cluster/base/params.js';
import type { PartManifest } from '#cluster/contracts/recorder.js';
import { stitchParts } from '#cluster/recording/timeline.js';
import { AudioBuffer } from '../capture/audio-buffer.js';
import { sourceOf, type CallSnapshot, type CaptureContext } from '../capture/call-capture.js';
import type { PartnerCalls } from '../capture/capture.js';
import type { MirrorContract } from './mirror-contract.js';

/** Audio normally reaches this node's archive within 4 s: 2.2 s until it is encrypted, and 1.5 s to replicate it. */
const KEEP_AUDIO_MS = 8000;
const DISCARD_INTERVAL_MS = 1000;
/** The partner counts as failed after this silence. A false alarm only stores a few seconds twice. */
const FAILED_MS = 2500;
/** Longer than any takeover. */
const KEEP_CALL_MS = 60_000;
/** Lets the clock offset follow a drift between the two nodes. */
const OFFSET_DECAY_MS = 0.2;

interface MirroredCall {
  call: CallSnapshot;
  /** The call's timeline minus this node's monotonic clock. The nodes' wall clocks need not agree. */
  offsetMs: number;
  updatedAtMs: number;
  /** Undefined once it has been encrypted. */
  tail: AudioBuffer | undefined;
  /** Set only if all audio in the tail belongs to a message for this department. */
  readonly mailbox: string | undefined;
}

export interface MirrorReplicaOptions extends Omit<CaptureContext, 'compressor'> {
  /** Returns the parts of a call that are in this node's archive. */
  readonly readParts: (callId: string) => Promise<readonly PartManifest[]>;
}

export class MirrorReplica implements PartnerCalls {
  readonly #options: MirrorReplicaOptions;
  readonly #calls = new Map<string, MirroredCall>();
  #processId: string | undefined;
  #receivedAtMs = 0;
  #discardedAtMs = 0;
  /** Built on demand, because it is needed only for packets from an unknown source. */
  #callIds: Map<string, string> | undefined;

  constructor(options: MirrorReplicaOptions) {
    this.#options = options;
  }

  get hasCalls(): boolean {
    return this.#calls.size > 0;
  }

  receive({ processId, updates }: ParamsOf<MirrorContract['mirror']>): void {
    if (processId !== this.#processId) {
      void this.storeTails();
      this.#calls.clear();
    }
    const nowMs = this.#options.clock.monotonicMs();
    this.#processId = processId;
    this.#receivedAtMs = nowMs;
    this.#callIds = undefined;
    for (const { call, chunks } of updates) {
      const known = this.#calls.get(call.callId);
      // The message with the least delay gives the greatest, and best, offset.
      const offsetMs = Math.max(call.nowMs - nowMs, (known?.offsetMs ?? -Infinity) - OFFSET_DECAY_MS);
      const tail = known?.tail ?? new AudioBuffer(chunks[0]?.pauses ?? call.pauses);
      for (const { channel, pauses, position, samples } of chunks)
        tail.add({ channel, pauses, position, samples: toBuffer(samples) });
      const mailbox = known === undefined || known.mailbox === call.mailbox ? call.mailbox : undefined;
      this.#calls.set(call.callId, { call, offsetMs, updatedAtMs: nowMs, tail, mailbox });
    }
    if (nowMs - this.#discardedAtMs >= DISCARD_INTERVAL_MS) this.#discardOldAudio(nowMs);
  }

  tick(): void {
    const silenceMs = this.#options.clock.monotonicMs() - this.#receivedAtMs;
    if (silenceMs > FAILED_MS) void this.storeTails();
    if (silenceMs > KEEP_CALL_MS) this.#calls.clear();
  }

  /** Stores whatever this node's archive lacks of the mirrored audio. */
  async storeTails(): Promise<void> {
    const storing: Promise<void>[] = [];
    for (const mirrored of this.#calls.values()) {
      if (mirrored.tail?.isEmpty === false) storing.push(this.#encrypt(mirrored, mirrored.tail));
      mirrored.tail = undefined;
    }
    if (storing.length > 0)
      this.#options.log.warn(
        { calls: storing.length },
        "the partner's mirror has stopped; encrypting its audio",
      );
    await Promise.all(storing);
  }

  findCall(callId: string): CallSnapshot | undefined {
    const mirrored = this.#calls.get(callId);
    return mirrored && { ...mirrored.call, nowMs: this.#options.clock.monotonicMs() + mirrored.offsetMs };
  }

  findCallId(source: string): string | undefined {
    this.#callIds ??= new Map(
      [...this.#calls].flatMap(([callId, { call }]) =>
        call.streams.map((stream) => [sourceOf(stream), callId]),
      ),
    );
    return this.#callIds.get(source);
  }

  forget(callId: string): void {
    const mirrored = this.#calls.get(callId);
    if (mirrored !== undefined) mirrored.call = { ...mirrored.call, streams: [] };
    this.#callIds = undefined;
  }

  #discardOldAudio(nowMs: number): void {
    this.#discardedAtMs = nowMs;
    for (const [callId, { tail, offsetMs, updatedAtMs }] of this.#calls) {
      if (nowMs - updatedAtMs > KEEP_AUDIO_MS) this.#calls.delete(callId);
      else tail?.discardBefore(Math.floor(nowMs + offsetMs - KEEP_AUDIO_MS));
    }
  }

  async #encrypt({ call, mailbox }: MirroredCall, tail: AudioBuffer): Promise<void> {
    const { callId, generation, retentionClass } = call;
    const { readParts, encryptor, log } = this.#options;
    try {
      const parts = await readParts(callId);
      tail.discardBefore(stitchParts(parts.filter((part) => part.generation === generation)).endWallMs);
    } catch (error) {
      log.warn(
        { err: error, callId },
        'cannot read the stored parts of a call; encrypting all mirrored audio',
      );
    }
    const part = encryptor.open({ callId, generation, retentionClass, mailbox, isMirrored: true });
    part.add(tail.cut(Infinity));
    part.close('interrupted');
  }
}
