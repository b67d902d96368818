/** The calls that this node is recording, and the RTP source of each. */
import type { ParamsOf, ResultOf } from '#cluster/base/contract.js';
import type { RecordedCall, RecorderContract } from '#cluster/contracts/recorder.js';
import {
  CallCapture,
  sourceOf,
  type CallSnapshot,
  type CallUpdate,
  type CaptureContext,
} from './call-capture.js';
import { EarlyAudio } from './early-audio.js';
import type { EndReason } from './part-encryptor.js';
import type { Sender } from './rtp-batch.js';
import type { RtpAudio } from '#cluster/base/rtp-packet.js';

/** A call that is neither listed nor sending for this long has ended without notice. */
const ABANDONED_MS = 15_000;
/** A call that is moving to the partner is recorded here until its packets have stopped for this long. */
const MOVED_MS = 1000;
/** A released call may be paused on the partner without this node's knowledge, so its recording here is limited. */
const RELEASED_MS_MAX = 5000;
/** Packets that were in flight when a call closed must not start it again. */
const CLOSED_MS = 2000;

/** The calls that the partner is recording, or was recording when it failed. */
export interface PartnerCalls {
  findCall(callId: string): CallSnapshot | undefined;
  findCallId(source: string): string | undefined;
  /** Stops offering a call until the partner mirrors it again. */
  forget(callId: string): void;
}

export class Capture {
  readonly #context: CaptureContext;
  readonly #partner: PartnerCalls;
  readonly #calls = new Map<string, CallCapture>();
  readonly #sources = new Map<string, CallCapture>();
  readonly #closedAtMs = new Map<string, number>();
  readonly #early = new EarlyAudio();
  /** Before the first list, an unknown source may belong to a call that was paused before this process started. */
  #hasSynced = false;
  #lastUpdates: CallUpdate[] = [];

  constructor(context: CaptureContext, partner: PartnerCalls) {
    this.#context = context;
    this.#partner = partner;
  }

  get activeCalls(): number {
    return this.#calls.size;
  }

  has(callId: string): boolean {
    return this.#calls.has(callId);
  }

  sync({ calls, ended }: ParamsOf<RecorderContract['sync']>): ResultOf<RecorderContract['sync']> {
    const nowMs = this.#context.clock.monotonicMs();
    this.#hasSynced = true;
    for (const { callId, reason } of ended) {
      const call = this.#calls.get(callId);
      if (reason === 'ended') this.#close(callId, reason);
      else if (call !== undefined) call.releasedAtMs ??= nowMs;
    }
    const ages = calls.flatMap((listed) => {
      const { storedAtMs } = this.#apply(listed);
      return storedAtMs === undefined ? [] : [[listed.callId, Math.round(nowMs - storedAtMs)] as const];
    });
    return { segmentAgesMs: Object.fromEntries(ages) };
  }

  /** @param ageMs How long ago the end of the audio arrived. */
  receive(audio: RtpAudio, sender: Sender, ageMs = 0): void {
    const source = sourceOf(sender);
    const call = this.#sources.get(source) ?? this.#takeOver(source);
    if (call !== undefined)
      call.receive(source, call.acceptsEarlyAudio ? this.#early.prependTo(source, audio) : audio, ageMs);
    else if (this.#hasSynced) this.#early.keep(source, audio, this.#context.clock.monotonicMs());
  }

  /**
   * Encrypts complete segments and closes the calls that are over. Call it at each tick (start-ticks.ts).
   * @param readAtMs The monotonic time up to which all packets have been received. After a stall, later ones still wait.
   */
  tick(readAtMs: number): void {
    this.#early.expire(readAtMs);
    for (const call of this.#calls.values()) {
      const reason = this.#findEndReason(call, readAtMs);
      if (reason === undefined) call.tick(readAtMs);
      else this.#close(call.callId, reason);
    }
    for (const [callId, atMs] of this.#closedAtMs)
      if (readAtMs - atMs > CLOSED_MS) this.#closedAtMs.delete(callId);
  }

  /** Returns what has changed since the previous call, for the mirror. The audio is kept until then. */
  takeUpdates(): readonly CallUpdate[] {
    const updates = [...this.#lastUpdates, ...[...this.#calls.values()].map((call) => call.takeUpdate())];
    this.#lastUpdates = [];
    return updates;
  }

  closeAll(): void {
    for (const callId of this.#calls.keys()) this.#close(callId, 'interrupted');
  }

  #findEndReason(call: CallCapture, nowMs: number): EndReason | undefined {
    const { callId, generation, packetAtMs, listedAtMs, releasedAtMs } = call;
    if (releasedAtMs !== undefined) {
      const hasMoved = nowMs - Math.max(packetAtMs, releasedAtMs) > MOVED_MS;
      return hasMoved || nowMs - releasedAtMs > RELEASED_MS_MAX ? 'released' : undefined;
    }
    const idleMs = nowMs - Math.max(packetAtMs, listedAtMs);
    if (idleMs > ABANDONED_MS) return 'interrupted';
    const isSuperseded = idleMs > MOVED_MS && (this.#partner.findCall(callId)?.generation ?? 0) > generation;
    return isSuperseded ? 'released' : undefined;
  }

  #apply(listed: RecordedCall): CallCapture {
    let call = this.#calls.get(listed.callId);
    if (call === undefined) {
      const { generation, retentionClass } = listed;
      const start = this.#partner.findCall(listed.callId) ?? {
        ...listed,
        state: 'recording',
        pauses: 0,
        nowMs: this.#context.clock.wallMs(),
      };
      call = this.#open({ ...start, generation, retentionClass });
    }
    for (const source of call.sources) this.#sources.delete(source);
    call.update(listed);
    for (const source of call.sources) {
      this.#sources.get(source)?.removeSource(source);
      this.#sources.set(source, call);
    }
    return call;
  }

  /** rtpengine copies a partner's call only once its media has moved here, so there is no need to wait for call control. */
  #takeOver(source: string): CallCapture | undefined {
    const callId = this.#partner.findCallId(source);
    if (callId === undefined || this.#calls.has(callId) || this.#closedAtMs.has(callId)) return undefined;
    const mirrored = this.#partner.findCall(callId);
    return mirrored && this.#open({ ...mirrored, generation: mirrored.generation + 1 });
  }

  #open(start: CallSnapshot): CallCapture {
    const streams = start.streams.filter((stream) => !this.#sources.has(sourceOf(stream)));
    const call = new CallCapture(this.#context, { ...start, streams });
    this.#calls.set(call.callId, call);
    for (const source of call.sources) this.#sources.set(source, call);
    return call;
  }

  #close(callId: string, reason: EndReason): void {
    this.#closedAtMs.set(callId, this.#context.clock.monotonicMs());
    if (reason !== 'released') this.#partner.forget(callId);
    const call = this.#calls.get(callId);
    if (call === undefined) return;
    for (const source of call.sources) this.#sources.delete(source);
    this.#calls.delete(callId);
    call.close(reason);
    this.#lastUpdates.push(call.takeUpdate());
  }
}
