/** Encrypts segments and hands them to the archive. This is the only path from audio or text to the disk. */
import type { Log } from '#cluster/base/log.js';
import type { PartManifest, RetentionClass } from '#cluster/contracts/recorder.js';
import { SAMPLES_PER_MS } from '#cluster/openpgp/open-segment.js';
import type { sealSegment, SessionKey } from '#cluster/openpgp/segment.js';
import { wrapSegment } from '#cluster/sm/recording-envelope.js';
import type { ArchivePort, NewPart, PartWriter } from '../archive/archive-port.js';
import type { PlainSegment } from './audio-buffer.js';

/** About 48 MB. Segments wait this long only while no vault's certificate is known. */
const WAITING_SEGMENTS_MAX = 1500;

export type PartIdentity = Omit<NewPart, 'partId' | 'keyPackets'>;
export type EndReason = NonNullable<PartManifest['endReason']>;

/** No method waits or throws. */
export interface OpenPart {
  add(segments: readonly PlainSegment[]): void;
  close(reason: EndReason): void;
  /** When the newest segment reached the disk, on the monotonic clock. */
  storedAtMs(): number | undefined;
}

export interface PartSealerOptions {
  readonly archive: ArchivePort;
  readonly takeKey: (retentionClass: RetentionClass) => Promise<SessionKey>;
  readonly seal: typeof sealSegment;
  /** Resolves in a later turn of the event loop. */
  readonly nextTurn: () => Promise<void>;
  readonly nextId: () => string;
  readonly log: Log;
}

interface PartState {
  readonly identity: PartIdentity;
  readonly partId: string;
  /** The part's steps run in order. */
  queue: Promise<void>;
  seq: number;
  key?: SessionKey;
  writer?: PartWriter;
}

export class PartSealer {
  readonly #options: PartSealerOptions;
  readonly #steps = new Set<Promise<void>>();
  #turn: Promise<void> = Promise.resolve();
  #waiting = 0;

  constructor(options: PartSealerOptions) {
    this.#options = options;
  }

  /** A part takes a session key and appears in the archive only once it has a segment. */
  open(identity: PartIdentity): OpenPart {
    const part: PartState = { identity, partId: this.#options.nextId(), queue: Promise.resolve(), seq: 0 };
    return {
      add: (segments) => {
        for (const segment of segments) this.#add(part, segment);
      },
      close: (reason) => {
        this.#enqueue(part, () => {
          part.key?.sessionKey.fill(0);
          part.writer?.close(reason);
        });
      },
      storedAtMs: () => part.writer?.storedAtMs,
    };
  }

  /** Resolves when everything added so far has been handed to the archive. */
  async settle(): Promise<void> {
    await Promise.all(this.#steps);
  }

  #add(part: PartState, segment: PlainSegment): void {
    if (this.#waiting >= WAITING_SEGMENTS_MAX) {
      const { callId } = part.identity;
      this.#options.log.error(
        { callId },
        'too much audio is waiting for a session key; discarding a segment',
      );
      return;
    }
    this.#waiting += 1;
    this.#enqueue(part, () => this.#seal(part, segment).finally(() => (this.#waiting -= 1)));
  }

  async #seal(part: PartState, { data: plaintext, ...entry }: PlainSegment): Promise<void> {
    const { archive, takeKey, seal, nextTurn } = this.#options;
    const { identity, partId, seq } = part;
    part.key ??= await takeKey(identity.retentionClass);
    // One segment per turn of the event loop, so that the RTP sockets are read in between.
    await (this.#turn = this.#turn.then(nextTurn));
    const header = {
      callId: identity.callId,
      partId,
      mailbox: identity.mailbox,
      seq,
      startWallMs: entry.startWallMs,
      samples: entry.durationMs * SAMPLES_PER_MS,
      codec: identity.isTranscript === true ? 'TEXT' : 'PCMA',
    } as const;
    const { sessionKey, isSm = false } = part.key;
    const packet = await seal(sessionKey, header, plaintext);
    const data = isSm ? wrapSegment(sessionKey, packet) : packet;
    part.writer ??= archive.openPart({ ...identity, partId, keyPackets: part.key.keyPackets });
    part.writer.append({ ...entry, seq, data });
    part.seq += 1;
  }

  #enqueue(part: PartState, run: () => void | Promise<void>): void {
    const step: Promise<void> = part.queue
      .then(run)
      .catch((error: unknown) => {
        // Call control raises the alarm when the call has no recent segment.
        this.#options.log.error({ err: error, callId: part.identity.callId }, 'cannot store a segment');
      })
      .finally(() => this.#steps.delete(step));
    this.#steps.add(step);
    part.queue = step;
  }
}
