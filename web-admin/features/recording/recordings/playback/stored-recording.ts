/** Reads the encrypted parts of one recording from the nearest recorder that has an intact copy. */
import { describeErrorChain, isOperatingError } from '#cluster/base/errors.js';
import type { PartManifest, SegmentEntry, StoredPart } from '#cluster/contracts/recorder.js';
import { findManifestSigner, matchesEntry } from '#cluster/recording/manifest.js';
import { panelErrors } from '#web-admin/errors.js';
import type { Archives } from '#web-admin/site-state/service-group.js';
import type { Recording } from '../recording-index.js';

/**
 * Returns the parts whose manifest a recorder of this cluster has signed. A part that is still being recorded has no
 * signature yet. Recorders are asked until every indexed part has been found.
 * @throws PANEL_RECORDING_UNAVAILABLE if there is no such part.
 */
export async function readParts(
  archives: Archives,
  ca: string,
  { callId, parts: indexed }: Recording,
): Promise<readonly StoredPart[]> {
  const found = new Map<string, StoredPart>();
  const problems: string[] = [];
  for (const { id, ask } of archives.preferred) {
    try {
      const { parts } = await ask('parts', { callId });
      const valid = parts.filter(
        (part) => part.manifest.callId === callId && findManifestSigner(ca, part) !== undefined,
      );
      for (const part of valid) if (!found.has(part.manifest.partId)) found.set(part.manifest.partId, part);
      problems.push(`node ${id} has ${parts.length === 0 ? 'no copy' : 'no part with a valid signature'}`);
    } catch (error) {
      problems.push(describeErrorChain(error));
    }
    if (indexed.every(({ partId }) => found.has(partId))) break;
  }
  if (found.size === 0) throw panelErrors.PANEL_RECORDING_UNAVAILABLE({ problem: problems.join('; ') });
  return [...found.values()];
}

export class SegmentSource {
  readonly #archives: Archives;
  /** Recorders that did not answer are asked last for the rest of the playback. */
  readonly #unreachable = new Set<string>();

  constructor(archives: Archives) {
    this.#archives = archives;
  }

  /**
   * Reads consecutive segments and verifies them against the manifest.
   * @returns Undefined for each segment of which every available copy is damaged.
   * @throws PANEL_RECORDING_UNAVAILABLE if no recorder with a copy answers.
   */
  async read(manifest: PartManifest, entries: readonly SegmentEntry[]): Promise<(Buffer | undefined)[]> {
    const { callId, partId } = manifest;
    const problems: string[] = [];
    let isDamaged = false;
    const recorders = this.#archives.preferred.toSorted(
      (a, b) => Number(this.#unreachable.has(a.id)) - Number(this.#unreachable.has(b.id)),
    );
    for (const { id, ask, problem } of recorders) {
      // Locating a damaged segment takes several rounds, which must not each wait for a dead node.
      if (isDamaged && (problem !== undefined || this.#unreachable.has(id))) continue;
      try {
        const range = { fromSeq: entries[0]?.seq ?? 0, count: entries.length };
        const { segments } = await ask('segments', { callId, partId, ...range });
        const packets = segments.map((segment) => Buffer.from(segment, 'base64'));
        if (entries.every((entry, index) => matchesEntry(entry, packets[index] ?? Buffer.of())))
          return packets.slice(0, entries.length);
        isDamaged = true;
      } catch (error) {
        if (isOperatingError(error, 'RECORDING_CORRUPT')) isDamaged = true;
        if (isOperatingError(error, 'PKI_PEER_UNREACHABLE')) this.#unreachable.add(id);
        problems.push(describeErrorChain(error));
      }
    }
    if (!isDamaged) throw panelErrors.PANEL_RECORDING_UNAVAILABLE({ problem: problems.join('; ') });
    return this.#readHalves(manifest, entries);
  }

  async #readHalves(
    manifest: PartManifest,
    entries: readonly SegmentEntry[],
  ): Promise<(Buffer | undefined)[]> {
    if (entries.length === 1) return [undefined];
    const half = entries.length >> 1;
    return [
      ...(await this.read(manifest, entries.slice(0, half))),
      ...(await this.read(manifest, entries.slice(half))),
    ];
  }
}
