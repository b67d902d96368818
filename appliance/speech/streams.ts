/**
 * Assigns RTP packets to parties and detects their utterances. A party keeps its detector when its tap is replaced, so
 * that an offer to a seat does not cut a word.
 */
import type { Clock } from '#cluster/base/clock.js';
import { findRtpAudio } from '#cluster/base/rtp-packet.js';
import { decodeALaw } from '#cluster/base/tone.js';
import type { SpeechPriority, SpeechStart, SpeechStream } from '#cluster/contracts/speech.js';
import { PAUSE_MS, VoiceDetector, type VoiceEvent, type VoiceModel } from './model/voice-detector.js';

export interface StreamsOptions {
  readonly processId: string;
  readonly voiceModel: VoiceModel;
  readonly onStart: (start: SpeechStart) => void;
  /** @param samples The utterance at 8 kHz. */
  readonly onEnd: (
    start: SpeechStart,
    endWallMs: number,
    samples: Float32Array,
    stream: SpeechStream,
  ) => void;
  readonly clock: Clock;
}

interface Party {
  stream: SpeechStream;
  readonly detector: VoiceDetector;
  /** Resolves when the detector has worked through everything that it was given. */
  detected: Promise<void>;
  lastPacketMs: number;
  /** The utterance in progress. */
  start: SpeechStart | undefined;
}

/** A party without a stream is forgotten after this time. */
const KEPT_MS = 5000;
const SAMPLES = Float32Array.from({ length: 256 }, (_, byte) => decodeALaw(byte) / 32_768);

export class Streams {
  readonly #options: StreamsOptions;
  /** Keyed by leg ID and call ID. */
  readonly #parties = new Map<string, Party>();
  /** Keyed by `address:port`. */
  #sources: ReadonlyMap<string, Party> = new Map();
  #utterances = 0;

  constructor(options: StreamsOptions) {
    this.#options = options;
  }

  count(priority: SpeechPriority): number {
    return [...this.#sources.values()].filter(({ stream }) => stream.priority === priority).length;
  }

  replace(streams: readonly SpeechStream[]): void {
    const nowMs = this.#options.clock.monotonicMs();
    const sources = new Map<string, Party>();
    for (const stream of streams) {
      const key = `${stream.legId} ${stream.callId}`;
      const party = this.#parties.get(key) ?? {
        stream,
        detector: new VoiceDetector(this.#options.voiceModel),
        detected: Promise.resolve(),
        lastPacketMs: nowMs,
        start: undefined,
      };
      party.stream = stream;
      this.#parties.set(key, party);
      sources.set(`${stream.address}:${String(stream.port)}`, party);
    }
    this.#sources = sources;
    const listed = new Set(sources.values());
    for (const [key, party] of this.#parties)
      if (!listed.has(party) && nowMs - party.lastPacketMs > KEPT_MS) this.#parties.delete(key);
  }

  /** Ignores anything but G.711 from a known source. */
  receive(datagram: Buffer, address: string, port: number): void {
    const party = this.#sources.get(`${address}:${String(port)}`);
    const audio = party === undefined ? undefined : findRtpAudio(datagram);
    if (party === undefined || audio === undefined) return;
    party.lastPacketMs = this.#options.clock.monotonicMs();
    const samples = new Float32Array(audio.samples).map((byte) => SAMPLES[byte] ?? 0);
    this.#detect(party, () => party.detector.push(samples));
  }

  #detect(party: Party, step: () => readonly VoiceEvent[] | Promise<readonly VoiceEvent[]>): void {
    const packetMs = party.lastPacketMs;
    party.detected = party.detected.then(async () => {
      this.#handle(party, await step(), packetMs);
    });
  }

  #handle(party: Party, events: readonly VoiceEvent[], packetMs: number): void {
    const { processId, onStart, onEnd, clock } = this.#options;
    for (const event of events) {
      const wallMs = Math.round(clock.wallMs() - (clock.monotonicMs() - packetMs) - event.agoMs);
      if (event.kind === 'started') {
        const { callId, legId, speaker, priority } = party.stream;
        this.#utterances += 1;
        const id = `${processId}-${String(this.#utterances)}`;
        party.start = { id, callId, legId, speaker, priority, startWallMs: wallMs };
        onStart(party.start);
        this.#endWhenIdle(party, party.start);
      } else if (party.start !== undefined) {
        onEnd(party.start, Math.max(wallMs, party.start.startWallMs), event.samples, party.stream);
        party.start = undefined;
      }
    }
  }

  /** Ends an utterance after which no packets arrive: at a hang-up, on hold or with silence suppression. */
  #endWhenIdle(party: Party, start: SpeechStart): void {
    const { clock } = this.#options;
    if (party.start !== start) return;
    const idleMs = clock.monotonicMs() - party.lastPacketMs;
    if (idleMs >= PAUSE_MS) this.#detect(party, () => party.detector.flush());
    else
      clock.schedule(PAUSE_MS - idleMs, () => {
        this.#endWhenIdle(party, start);
      });
  }
}
