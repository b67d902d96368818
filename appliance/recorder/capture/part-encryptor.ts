/** Encrypts segments and hands them to the archive. This is the only path from audio or text to the disk. */
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import type { PartManifest, RetentionClass } from '#cluster/contracts/recorder.js';
import { SAMPLES_PER_MS } from '#cluster/openpgp/open-segment.js';
import type { encryptSegment, SessionKey } from '#cluster/openpgp/segment.js';
import { wrapSegment } from '#cluster/sm/recording-envelope.js';
import type { ArchivePort, NewPart, PartWriter } from '../archive/archive-port.js';
import type { PlainSegment } from './audio-buffer.js';

/** This much waits for session keys only while no vault's certificate is known, or after a long overload. */
const WAITING_BYTES_MAX = 48_000_000;

export type PartIdentity = Omit<NewPart, 'partId' | 'keyPackets'>;
export type EndReason = NonNullable<PartManifest['endReason']>;

/** No method waits or throws. */
export interface OpenPart {
  add(segments: readonly PlainSegment[]): void;
  close(reason: EndReason): void;
  /** When the newest segment reached the disk, on the monotonic clock. */
  storedAtMs(): number | undefined;
}

export interface PartEncryptorOptions {
  readonly archive: ArchivePort;
  readonly takeKey: (retentionClass: RetentionClass) => Promise<SessionKey>;
  readonly encrypt: typeof encryptSegment;
  readonly nextId: () => string;
  readonly log: Log;
}

interface PartState {
  readonly identity: PartIdentity;
  readonly partId: string;
  /** The segments that wait for the session key. */
  readonly waiting: PlainSegment[];
  seq: number;
  key?: SessionKey;
  writer?: PartWriter;
  endReason?: EndReason;
}

export class PartEncryptor {
  readonly #options: PartEncryptorOptions;
  /** The parts that wait for a session key, oldest first. */
  readonly #keyless = new Set<PartState>();
  #supplying: Promise<void> | undefined;
  #waitingBytes = 0;

  constructor(options: PartEncryptorOptions) {
    this.#options = options;
  }

  /** A part takes a session key and appears in the archive only once it has a segment. */
  open(identity: PartIdentity): OpenPart {
    const part: PartState = { identity, partId: this.#options.nextId(), waiting: [], seq: 0 };
    return {
      add: (segments) => {
        for (const segment of segments) {
          if (part.key === undefined) this.#hold(part, segment);
          else this.#encrypt(part, part.key, segment);
        }
      },
      close: (reason) => {
        part.endReason = reason;
        this.#closeIfEnded(part);
      },
      storedAtMs: () => part.writer?.storedAtMs,
    };
  }

  /** Resolves when everything added so far has been handed to the archive. */
  async settle(): Promise<void> {
    await this.#supplying;
  }

  /** When the memory is used up, the calls that have ended give way to the live ones. */
  #hold(part: PartState, segment: PlainSegment): void {
    const hasRoom = (): boolean => this.#waitingBytes + segment.data.length <= WAITING_BYTES_MAX;
    const problem = 'too much audio is waiting for a session key';
    for (const other of this.#keyless) {
      if (hasRoom()) break;
      if (other.endReason !== undefined) this.#discard(other, this.#takeWaiting(other), problem);
    }
    if (!hasRoom()) {
      this.#discard(part, [segment], problem);
      return;
    }
    part.waiting.push(segment);
    this.#waitingBytes += segment.data.length;
    this.#keyless.add(part);
    this.#supplying ??= this.#supplyKeys();
  }

  /** A key costs about 7 ms of CPU, so a burst of calls builds a queue. Live calls go first. */
  async #supplyKeys(): Promise<void> {
    for (;;) {
      const parts = [...this.#keyless];
      const part = parts.find(({ endReason }) => endReason === undefined) ?? parts[0];
      if (part === undefined) break;
      try {
        part.key = await this.#options.takeKey(part.identity.retentionClass);
        for (const segment of this.#takeWaiting(part)) this.#encrypt(part, part.key, segment);
        this.#closeIfEnded(part);
      } catch (error) {
        this.#discard(part, this.#takeWaiting(part), describeErrorChain(error));
      }
    }
    this.#supplying = undefined;
  }

  #takeWaiting(part: PartState): readonly PlainSegment[] {
    this.#keyless.delete(part);
    for (const { data } of part.waiting) this.#waitingBytes -= data.length;
    return part.waiting.splice(0);
  }

  #encrypt(
    part: PartState,
    { sessionKey, keyPackets, isSm = false }: SessionKey,
    segment: PlainSegment,
  ): void {
    const { archive, encrypt } = this.#options;
    const { identity, partId, seq } = part;
    const { data: plaintext, isOpus = false, ...entry } = segment;
    const audioCodec = isOpus ? 'OPUS' : 'PCMA';
    const header = {
      callId: identity.callId,
      partId,
      mailbox: identity.mailbox,
      seq,
      startWallMs: segment.startWallMs,
      samples: segment.durationMs * SAMPLES_PER_MS,
      codec: identity.isTranscript === true ? 'TEXT' : audioCodec,
    } as const;
    try {
      const packet = encrypt(sessionKey, header, plaintext);
      const data = isSm ? wrapSegment(sessionKey, packet) : packet;
      part.writer ??= archive.openPart({ ...identity, partId, keyPackets });
      part.writer.append({ seq, data, ...entry });
      part.seq += 1;
    } catch (error) {
      this.#discard(part, [segment], describeErrorChain(error));
    }
  }

  #closeIfEnded({ key, writer, endReason }: PartState): void {
    if (endReason === undefined) return;
    key?.sessionKey.fill(0);
    writer?.close(endReason);
  }

  #discard({ identity: { callId } }: PartState, segments: readonly PlainSegment[], problem: string): void {
    const audioMs = segments.reduce((sum, { durationMs }) => sum + durationMs, 0);
    this.#options.log.error({ callId, audioMs, problem }, 'cannot store segments; discarding them');
    this.#options.archive.reportLoss(audioMs);
  }
}
