/** Records one call on this node. */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { RecordedCall } from '#cluster/contracts/recorder.js';
import { AudioBuffer, endMsOf, type Channel, type Chunk } from './audio-buffer.js';
import type { Compressor } from './compressor.js';
import type { EndReason, OpenPart, PartEncryptor } from './part-encryptor.js';
import type { RtpAudio } from '#cluster/base/rtp-packet.js';
import { StreamPlacer, type Anchor } from './stream-placer.js';

/** How long a segment waits for reordered packets while both parties are sending. */
const REORDER_MS = 100;
/** How long it waits for a party that is not sending. Longer than the lateness that StreamPlacer accepts. */
const SILENT_PARTY_MS = 800;

type Stream = RecordedCall['streams'][number];

/** Everything that another recorder needs to continue a call. */
export interface CallSnapshot extends RecordedCall {
  readonly streams: readonly (Stream & { readonly anchor?: Anchor })[];
  readonly pauses: number;
  /** The current time on the call's timeline. */
  readonly nowMs: number;
}

export interface CallUpdate {
  readonly call: CallSnapshot;
  /** The audio since the previous update. */
  readonly chunks: readonly Chunk[];
}

export interface CaptureContext {
  readonly encryptor: PartEncryptor;
  readonly compressor: Compressor;
  readonly clock: Clock;
  readonly log: Log;
}

export function sourceOf({ address, port }: { readonly address: string; readonly port: number }): string {
  return `${address}:${String(port)}`;
}

export class CallCapture {
  readonly callId: string;
  /** On the monotonic clock, like `listedAtMs` and `releasedAtMs`. */
  packetAtMs: number;
  listedAtMs: number;
  releasedAtMs: number | undefined;
  readonly #context: CaptureContext;
  /** The timeline follows the monotonic clock, so a step of the wall clock does not disturb a running call. */
  readonly #offsetMs: number;
  readonly #streams = new Map<string, { readonly stream: Stream; readonly placer: StreamPlacer }>();
  readonly #buffer: AudioBuffer;
  readonly #latestMs: Record<Channel, number> = { caller: 0, callee: 0, guests: 0 };
  #call: RecordedCall;
  #pauses: number;
  #part: OpenPart;
  /** Earlier audio may belong to an emergency: one that was cleared, or a call taken over before it was listed here. */
  #compressFromMs = -Infinity;
  #storedAtMs: number | undefined;
  #unmirrored: Chunk[] = [];

  constructor(context: CaptureContext, start: CallSnapshot) {
    this.#context = context;
    this.callId = start.callId;
    this.packetAtMs = this.listedAtMs = context.clock.monotonicMs();
    this.#offsetMs = start.nowMs - this.packetAtMs;
    this.#call = start;
    this.#pauses = start.pauses;
    this.#buffer = new AudioBuffer(start.state === 'paused' ? start.pauses - 1 : start.pauses);
    this.#part = this.#openPart();
    for (const { anchor, ...stream } of start.streams) this.#addStream(stream, anchor);
  }

  get generation(): number {
    return this.#call.generation;
  }

  get sources(): readonly string[] {
    return [...this.#streams.keys()];
  }

  /** False if audio from before a source was listed could be from a pause, or from a conversation before a voicemail. */
  get acceptsEarlyAudio(): boolean {
    return this.#pauses === 0 && this.generation === 0 && this.#call.mailbox === undefined;
  }

  /** When the newest segment reached the disk, on the monotonic clock. */
  get storedAtMs(): number | undefined {
    return this.#part.storedAtMs() ?? this.#storedAtMs;
  }

  /** Applies call control's view of the call. */
  update(call: RecordedCall): void {
    this.listedAtMs = this.#context.clock.monotonicMs();
    this.releasedAtMs = undefined;
    const listed = call.streams.map(sourceOf);
    for (const source of this.sources) if (!listed.includes(source)) this.removeSource(source);
    for (const stream of call.streams) {
      const known = this.#streams.get(sourceOf(stream));
      const placer = known?.stream.channel === stream.channel ? known.placer : this.#addStream(stream);
      placer.confirm(this.#nowMs());
    }
    const previous = this.#call;
    if (call.state === 'paused' && previous.state !== 'paused') {
      for (const { placer } of this.#streams.values()) this.#release(placer, true);
      this.#pauses += 1;
    }
    if (previous.mayCompress !== true) this.#compressFromMs = this.#nowMs();
    this.#call = { ...call, generation: Math.max(call.generation, previous.generation) };
    const isReclassified =
      call.retentionClass !== previous.retentionClass || call.mailbox !== previous.mailbox;
    if (call.generation > previous.generation || isReclassified) {
      this.#storedAtMs = this.storedAtMs;
      this.#closePart('released');
      this.#part = this.#openPart();
    }
  }

  removeSource(source: string): void {
    const placer = this.#streams.get(source)?.placer;
    if (placer !== undefined) this.#release(placer, true);
    this.#streams.delete(source);
  }

  receive(source: string, packet: RtpAudio, ageMs: number): void {
    this.packetAtMs = this.#context.clock.monotonicMs() - ageMs;
    if (this.#call.state === 'recording')
      this.#streams.get(source)?.placer.receive(packet, this.packetAtMs + this.#offsetMs);
  }

  /** Encrypts the segments that are complete. */
  tick(readAtMs: number): void {
    let heldSinceMs = Infinity;
    for (const { placer } of this.#streams.values()) {
      // After a slow read, the packets that would explain the held ones may still be in their socket.
      this.#release(placer, false, readAtMs + this.#offsetMs);
      heldSinceMs = Math.min(heldSinceMs, placer.heldSinceMs);
    }
    const { caller, callee } = this.#latestMs;
    const untilMs = Math.max(
      Math.min(caller, callee) - REORDER_MS,
      readAtMs + this.#offsetMs - SILENT_PARTY_MS,
    );
    this.#part.add(this.#buffer.cut(Math.min(untilMs, heldSinceMs - SILENT_PARTY_MS)));
  }

  close(reason: EndReason): void {
    for (const source of this.sources) this.removeSource(source);
    this.#closePart(reason);
  }

  takeUpdate(): CallUpdate {
    const streams = [...this.#streams.values()].map(({ stream, placer: { anchor } }) =>
      anchor === undefined ? stream : { anchor, ...stream },
    );
    const chunks = this.#unmirrored;
    this.#unmirrored = [];
    const { callId, generation, retentionClass, mailbox, state } = this.#call;
    const call = {
      callId,
      generation,
      retentionClass,
      state,
      streams,
      pauses: this.#pauses,
      nowMs: this.#nowMs(),
    };
    return { call: mailbox === undefined ? call : { ...call, mailbox }, chunks };
  }

  #nowMs(): number {
    return this.#context.clock.monotonicMs() + this.#offsetMs;
  }

  #addStream(stream: Stream, anchor?: Anchor): StreamPlacer {
    const { channel } = stream;
    const placer = new StreamPlacer((position, samples) => {
      const chunk = { channel, pauses: this.#pauses, position, samples };
      this.#latestMs[channel] = Math.max(this.#latestMs[channel], endMsOf(chunk));
      this.#buffer.add(chunk);
      this.#unmirrored.push(chunk);
    }, anchor);
    this.#streams.set(sourceOf(stream), { stream, placer });
    return placer;
  }

  #release(placer: StreamPlacer, isFinal: boolean, nowMs = this.#nowMs()): void {
    const runs = placer.release(nowMs, isFinal);
    if (runs === 0) return;
    const fields = { callId: this.callId, runs };
    this.#context.log.warn(fields, 'discarded packets whose source call control did not confirm');
  }

  #openPart(): OpenPart {
    const { callId, generation, retentionClass, mailbox } = this.#call;
    const { encryptor, compressor } = this.#context;
    return compressor.wrap(
      encryptor.open({ callId, generation, retentionClass, mailbox }),
      retentionClass,
      ({ startWallMs }) => this.#call.mayCompress === true && startWallMs >= this.#compressFromMs,
    );
  }

  #closePart(reason: EndReason): void {
    this.#part.add(this.#buffer.cut(Infinity));
    this.#part.close(reason);
  }
}
