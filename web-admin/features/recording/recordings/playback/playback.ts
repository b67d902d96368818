/**
 * The granted stretch of one recording as continuous stereo audio, and its transcript. Segments are decrypted on demand
 * and never kept; only their keys are, so that a seek needs neither the vault nor another audit entry.
 */
// oxlint-disable-next-line no-restricted-imports -- It yields to the event loop, and waits for no time.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { batchesOf } from '#cluster/base/lists.js';
import type { Grant } from '#cluster/contracts/key-vault.js';
import type { PartManifest, SegmentEntry, StoredPart } from '#cluster/contracts/recorder.js';
import type { TranscriptLine } from '#cluster/contracts/transcript.js';
import { openSegment, SAMPLES_PER_MS, type OpenedSegment } from '#cluster/openpgp/open-segment.js';
import { decodeSegment } from '#cluster/recording/segment-audio.js';
import { findMissingParties, stitchParts, type Span, type Timeline } from '#cluster/recording/timeline.js';
import { decodeLine } from '#cluster/recording/transcript-segment.js';
import { panelErrors } from '#web-admin/errors.js';
import type { PlaybackView, StoredTranscriptView } from '../schemas.js';
import type { Recording } from '../recording-index.js';
import type { SegmentSource } from './stored-recording.js';
import type { VaultAccess } from './vault-access.js';

/** The recorders and the vaults accept up to 60 segments per request. */
const BATCH_SEGMENTS = 30;

export interface PlaybackOptions {
  readonly recording: Recording;
  readonly parts: readonly StoredPart[];
  readonly grant: Grant;
  readonly source: SegmentSource;
  readonly vault: VaultAccess;
}

/** Audio that was recorded but cannot be played. */
interface Loss {
  /** Unlike the ID of any playable part. */
  readonly partId: string;
  readonly startWallMs: number;
  readonly durationMs: number;
  readonly reason: 'unavailable' | 'diskFull';
}

/** Returns the indexed parts that no recorder has supplied. */
function findMissing({ recording, parts }: PlaybackOptions): Recording['parts'] {
  return recording.parts.filter(({ partId }) => parts.every(({ manifest }) => manifest.partId !== partId));
}

function findLosses(options: PlaybackOptions): readonly Loss[] {
  const missing = findMissing(options)
    .filter(({ isTranscript }) => !isTranscript)
    .map(({ partId, startedWallMs, endedWallMs }): Loss => {
      return {
        partId,
        startWallMs: startedWallMs,
        durationMs: endedWallMs - startedWallMs,
        reason: 'unavailable',
      };
    });
  const tails = options.parts.flatMap(({ manifest: { partId, lostTail, isTranscript } }): Loss[] =>
    lostTail === undefined || isTranscript === true
      ? []
      : [{ ...lostTail, partId: `${partId} tail`, reason: 'diskFull' }],
  );
  return [...missing, ...tails];
}

/** Gives a loss a place in the timeline, below every real part, so that it is stated even at the start or the end. */
function placeholderFor({ partId, startWallMs, durationMs }: Loss): PartManifest {
  return {
    partId,
    callId: '',
    nodeId: '',
    generation: -1,
    retentionClass: 'outpatient',
    segments: [{ seq: 0, startWallMs, durationMs, bytes: 0, sha256: '' }],
  };
}

const keyOf = (partId: string, seq: number): string => `${partId} ${String(seq)}`;

export class Playback {
  readonly startWallMs: number;
  readonly durationMs: number;
  readonly #options: PlaybackOptions;
  readonly #losses: readonly Loss[];
  readonly #timeline: Timeline;
  readonly #keys = new Map<string, Buffer>();
  readonly #corrupt = new Set<string>();
  readonly #codecs = new Set<string>();

  /** @throws PANEL_RECORDING_UNAVAILABLE if the grant includes no audio. */
  constructor(options: PlaybackOptions) {
    const { parts, grant } = options;
    this.#options = options;
    this.#losses = findLosses(options);
    this.#timeline = stitchParts([
      ...parts.map(({ manifest }) => manifest),
      ...this.#losses.map(placeholderFor),
    ]);
    this.startWallMs = Math.max(this.#timeline.startWallMs, grant.fromWallMs);
    this.durationMs = Math.min(this.#timeline.endWallMs, grant.toWallMs) - this.startWallMs;
    if (this.#spansIn(0, this.durationMs).length === 0)
      throw panelErrors.PANEL_RECORDING_UNAVAILABLE({ problem: 'the granted range contains no audio' });
  }

  get parts(): readonly StoredPart[] {
    return this.#options.parts;
  }

  /** The codecs in which the audio that has been read so far is stored. */
  get codecs(): readonly string[] {
    return [...this.#codecs].sort();
  }

  get gaps(): PlaybackView['gaps'] {
    const lost = this.#timeline.spans.flatMap((span) => {
      const loss = this.#losses.find(({ partId }) => partId === span.partId);
      if (loss !== undefined) return { ...span, reason: loss.reason };
      return this.#corrupt.has(keyOf(span.partId, span.seq)) ? { ...span, reason: 'corrupt' } : [];
    });
    return [...this.#timeline.gaps, ...lost]
      .map((gap) => ({ ...this.#clip(gap), reason: gap.reason }))
      .filter(({ durationMs }) => durationMs > 0)
      .sort((a, b) => a.offsetMs - b.offsetMs);
  }

  get missingParties(): PlaybackView['missingParties'] {
    return findMissingParties(this.parts.map(({ manifest }) => manifest))
      .map((stretch) => ({ ...this.#clip(stretch), party: stretch.party }))
      .filter(({ durationMs }) => durationMs > 0);
  }

  /** Returns the part of a stretch that lies within the playback. Its duration is not positive if there is none. */
  #clip({ startWallMs, durationMs }: Pick<Span, 'startWallMs' | 'durationMs'>) {
    const offsetMs = Math.max(0, startWallMs - this.startWallMs);
    const endMs = Math.min(this.durationMs, startWallMs + durationMs - this.startWallMs);
    return { offsetMs, durationMs: endMs - offsetMs };
  }

  /** Decrypts the first segment, so that a problem with the vault or the grant is reported at once. */
  async open(): Promise<void> {
    const [first] = this.#spansIn(0, this.durationMs);
    await this.read(Math.max(0, (first?.startWallMs ?? 0) - this.startWallMs), 1);
  }

  /**
   * Returns interleaved samples, the caller's first. Gaps are silent, and the result stops at the end of the playback.
   * @throws PANEL_RECORDING_UNAVAILABLE, PANEL_VAULT_REFUSED, PANEL_VAULT_UNAVAILABLE
   */
  async read(offsetMs: number, wantedMs: number): Promise<Int16Array> {
    const durationMs = Math.max(0, Math.min(wantedMs, this.durationMs - offsetMs));
    const frames = durationMs * SAMPLES_PER_MS;
    const samples = new Int16Array(2 * frames);
    const spans = this.#spansIn(offsetMs, durationMs);
    const wanted = new Set(spans.map(({ partId, seq }) => keyOf(partId, seq)));
    const audioOf = new Map<string, Int16Array | undefined>();
    for (const part of this.#options.parts) {
      const opened = await this.#decrypt(part, ({ seq }) => wanted.has(keyOf(part.manifest.partId, seq)));
      for (const [id, segment] of opened) audioOf.set(id, await this.#decode(id, segment));
    }
    for (const span of spans) {
      const audio = audioOf.get(keyOf(span.partId, span.seq));
      if (audio === undefined) continue;
      const perChannel = audio.length / 2;
      const spanStart = (span.startWallMs - this.startWallMs - offsetMs) * SAMPLES_PER_MS;
      const shift = span.offsetMs * SAMPLES_PER_MS - spanStart;
      const end = Math.min(frames, spanStart + span.durationMs * SAMPLES_PER_MS, perChannel - shift);
      const start = Math.max(0, spanStart);
      if (start < end) samples.set(audio.subarray(2 * (start + shift), 2 * (end + shift)), 2 * start);
    }
    return samples;
  }

  /**
   * Returns the lines that lie entirely within the grant, because a line cannot be cut as audio can.
   * @throws PANEL_RECORDING_UNAVAILABLE, PANEL_VAULT_REFUSED, PANEL_VAULT_UNAVAILABLE
   */
  async readTranscript(): Promise<StoredTranscriptView> {
    const { parts, grant } = this.#options;
    const isGranted = ({ startWallMs, durationMs }: SegmentEntry): boolean =>
      startWallMs >= grant.fromWallMs && startWallMs + durationMs <= grant.toWallMs;
    const lines: TranscriptLine[] = [];
    let isIncomplete = findMissing(this.#options).some(({ isTranscript }) => isTranscript);
    for (const part of parts.filter(({ manifest }) => manifest.isTranscript === true)) {
      const { segments, lostTail } = part.manifest;
      const opened = await this.#decrypt(part, isGranted);
      lines.push(...[...opened.values()].map(({ data }) => decodeLine(data)));
      const isDiskFull = lostTail !== undefined || segments.some(({ gapBefore }) => gapBefore === 'diskFull');
      isIncomplete ||= isDiskFull || opened.size < segments.filter(isGranted).length;
    }
    return { lines: lines.sort((a, b) => a.startWallMs - b.startWallMs), isIncomplete };
  }

  /** Returns undefined for a corrupt segment. A missing libopus fails the playback, and is not taken for damage. */
  async #decode(id: string, segment: OpenedSegment): Promise<Int16Array | undefined> {
    const { codec } = segment.header;
    // A minute of Opus takes about 70 ms, for which other requests must not wait.
    if (codec === 'OPUS') await nextTurn();
    this.#codecs.add(codec);
    try {
      return await decodeSegment(segment);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.#corrupt.add(id);
      return undefined;
    }
  }

  #spansIn(offsetMs: number, durationMs: number): readonly Span[] {
    const fromWallMs = this.startWallMs + offsetMs;
    return this.#timeline.spans.filter(
      (span) =>
        Math.max(span.startWallMs, fromWallMs) <
          Math.min(span.startWallMs + span.durationMs, fromWallMs + durationMs) &&
        this.#losses.every(({ partId }) => partId !== span.partId),
    );
  }

  /** Returns the plaintext of the wanted segments of a part, keyed by `keyOf`. Corrupt ones are left out. */
  async #decrypt(
    { manifest, keyPackets }: StoredPart,
    isWanted: (entry: SegmentEntry) => boolean,
  ): Promise<ReadonlyMap<string, OpenedSegment>> {
    const { partId, segments } = manifest;
    // The recorders serve only consecutive segments.
    const range = segments.slice(segments.findIndex(isWanted), segments.findLastIndex(isWanted) + 1);
    const opened = new Map<string, OpenedSegment>();
    for (const entries of batchesOf(range, BATCH_SEGMENTS)) {
      const packets = await this.#options.source.read(manifest, entries);
      const intact = entries.flatMap((entry, index) => {
        const [id, packet] = [keyOf(partId, entry.seq), packets[index]];
        if (packet === undefined) this.#corrupt.add(id);
        // A segment that was reported as a gap stays one, even if it has been repaired since.
        return packet === undefined || this.#corrupt.has(id) || !isWanted(entry) ? [] : { id, packet };
      });
      await this.#openBatch(keyPackets, intact, opened);
    }
    return opened;
  }

  async #openBatch(
    keyPackets: StoredPart['keyPackets'],
    intact: readonly { readonly id: string; readonly packet: Buffer }[],
    opened: Map<string, OpenedSegment>,
  ): Promise<void> {
    const locked = intact.filter(({ id }) => !this.#keys.has(id));
    const wanted = locked.map(({ packet }) => packet);
    const keys = wanted.length === 0 ? [] : await this.#options.vault.releaseKeys(keyPackets, wanted);
    for (const [index, { id }] of locked.entries()) this.#keys.set(id, keys[index] ?? Buffer.of());
    for (const { id, packet } of intact) {
      try {
        // The signed manifest has the packet's hash, so its header need not be compared.
        opened.set(id, openSegment(this.#keys.get(id) ?? Buffer.of(), packet));
      } catch {
        this.#corrupt.add(id);
      }
    }
  }
}
