/**
 * The granted stretch of one recording as continuous stereo audio. Segments are decrypted on demand and never kept;
 * only their keys are, so that a seek needs neither the vault nor another audit entry.
 */
import { decodeALaw } from '../../../../cluster/base/tone.js';
import type { Grant } from '../../../../cluster/contracts/key-vault.js';
import type { PartManifest, SegmentEntry, StoredPart } from '../../../../cluster/contracts/recorder.js';
import { openSegment, SAMPLES_PER_MS } from '../../../../cluster/openpgp/open-segment.js';
import { stitchParts, type Span, type Timeline } from '../../../../cluster/recording/timeline.js';
import { panelErrors } from '../../../errors.js';
import type { PlaybackView } from '../api.js';
import type { Recording } from '../recording-index.js';
import type { SegmentSource } from './stored-recording.js';
import type { VaultAccess } from './vault-access.js';

/** The recorders and the vaults accept up to 60 segments per request. */
const BATCH_SEGMENTS = 30;
const LINEAR = Int16Array.from({ length: 256 }, (_, byte) => decodeALaw(byte));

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

function findLosses({ recording, parts }: PlaybackOptions): readonly Loss[] {
  const missing = recording.parts
    .filter(({ partId }) => parts.every(({ manifest }) => manifest.partId !== partId))
    .map(({ partId, startedWallMs, endedWallMs }): Loss => {
      return {
        partId,
        startWallMs: startedWallMs,
        durationMs: endedWallMs - startedWallMs,
        reason: 'unavailable',
      };
    });
  const tails = parts.flatMap(({ manifest: { partId, lostTail } }): Loss[] =>
    lostTail === undefined ? [] : [{ ...lostTail, partId: `${partId} tail`, reason: 'diskFull' }],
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

  get gaps(): PlaybackView['gaps'] {
    const lost = this.#timeline.spans.flatMap((span) => {
      const loss = this.#losses.find(({ partId }) => partId === span.partId);
      if (loss !== undefined) return { ...span, reason: loss.reason };
      return this.#corrupt.has(keyOf(span.partId, span.seq)) ? { ...span, reason: 'corrupt' } : [];
    });
    return [...this.#timeline.gaps, ...lost]
      .map(({ startWallMs, durationMs, reason }) => {
        const offsetMs = Math.max(0, startWallMs - this.startWallMs);
        const endMs = Math.min(this.durationMs, startWallMs + durationMs - this.startWallMs);
        return { offsetMs, durationMs: endMs - offsetMs, reason };
      })
      .filter(({ durationMs }) => durationMs > 0)
      .sort((a, b) => a.offsetMs - b.offsetMs);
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
    const audioOf = await this.#decrypt(spans);
    for (const span of spans) {
      const audio = audioOf.get(keyOf(span.partId, span.seq));
      if (audio === undefined) continue;
      const perChannel = audio.length / 2;
      const spanStart = (span.startWallMs - this.startWallMs - offsetMs) * SAMPLES_PER_MS;
      const shift = span.offsetMs * SAMPLES_PER_MS - spanStart;
      const end = Math.min(frames, spanStart + span.durationMs * SAMPLES_PER_MS, perChannel - shift);
      for (let frame = Math.max(0, spanStart); frame < end; frame += 1) {
        samples[2 * frame] = LINEAR[audio[frame + shift] ?? 0] ?? 0;
        samples[2 * frame + 1] = LINEAR[audio[perChannel + frame + shift] ?? 0] ?? 0;
      }
    }
    return samples;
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

  async #decrypt(spans: readonly Span[]): Promise<ReadonlyMap<string, Buffer>> {
    const audioOf = new Map<string, Buffer>();
    for (const part of this.#options.parts) {
      const seqs = spans.filter(({ partId }) => partId === part.manifest.partId).map(({ seq }) => seq);
      const [first, last] = [Math.min(...seqs), Math.max(...seqs)];
      const entries = part.manifest.segments.filter(({ seq }) => seq >= first && seq <= last);
      for (let index = 0; index < entries.length; index += BATCH_SEGMENTS)
        await this.#decryptBatch(part, entries.slice(index, index + BATCH_SEGMENTS), audioOf);
    }
    return audioOf;
  }

  async #decryptBatch(
    { manifest, keyPackets }: StoredPart,
    entries: readonly SegmentEntry[],
    audioOf: Map<string, Buffer>,
  ): Promise<void> {
    const { source, vault } = this.#options;
    const packets = await source.read(manifest, entries);
    const intact = entries.flatMap(({ seq }, index) => {
      const [id, packet] = [keyOf(manifest.partId, seq), packets[index]];
      if (packet === undefined) this.#corrupt.add(id);
      // A segment that was reported as a gap stays one, even if it has been repaired since.
      return packet === undefined || this.#corrupt.has(id) ? [] : { id, packet };
    });
    const locked = intact.filter(({ id }) => !this.#keys.has(id));
    const wanted = locked.map(({ packet }) => packet);
    const keys = wanted.length === 0 ? [] : await vault.releaseKeys(keyPackets, wanted);
    for (const [index, { id }] of locked.entries()) this.#keys.set(id, keys[index] ?? Buffer.of());
    for (const { id, packet } of intact) {
      try {
        // The signed manifest has the packet's hash, so its header need not be compared.
        audioOf.set(id, openSegment(this.#keys.get(id) ?? Buffer.of(), packet).audio);
      } catch {
        this.#corrupt.add(id);
      }
    }
  }
}
