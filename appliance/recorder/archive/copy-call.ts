/** Copies the closed parts of one call from another recorder, for replication and for repair. */
import { dirname } from 'node:path';
import type { Client } from '#cluster/base/contract.js';
import { syncPath } from '#cluster/base/durable-file.js';
import { toBuffer } from '#cluster/base/params.js';
import type { ClosedPart, ReplicationContract } from '#cluster/contracts/recorder-replication.js';
import type { PartManifest } from '#cluster/contracts/recorder.js';
import { findManifestSigner } from '#cluster/recording/manifest.js';
import { findPart, findSegments, rangesOf, type CallStore } from './call-store.js';
import type { DiskSpace } from './disk-space.js';
import { ensureFolder, writeAt } from './files.js';
import { extendsManifest, mergePart, outranks } from './merge-parts.js';

export interface Peer {
  readonly nodeId: string;
  readonly request: Client<ReplicationContract>;
}

/** About 0.5 MB per request, which a slow WAN delivers within the deadline. */
const COPY_SEGMENTS = 16;

export interface CallCopierOptions {
  readonly calls: CallStore;
  readonly disk: DiskSpace;
  /** Returns the content of `ca.pem`, which changes during a rotation. */
  readonly getCa: () => string;
}

export class CallCopier {
  readonly #options: CallCopierOptions;

  constructor(options: CallCopierOptions) {
    this.#options = options;
  }

  /**
   * Merges a peer's record of a call into this node's, after fetching the segments that this node lacks.
   * @throws RECORDING_CORRUPT, RECORDING_DISK_FULL, or the error of the request.
   */
  async copy(peer: Peer, callId: string): Promise<void> {
    const { calls } = this.#options;
    const { parts, erased } = await peer.request('record', { callId });
    if (erased !== undefined) {
      await calls.erase(callId, erased.partIds);
      return;
    }
    if (parts.length === 0) return;
    await calls.setAsideIfDamaged(callId);
    await calls.transfers.run(callId, async () => {
      for (const part of parts) await this.#copyPart(peer, callId, part);
    });
  }

  /**
   * Makes the local file of a part complete and durable. Only missing and damaged ranges are fetched, so an interrupted
   * transfer resumes. The caller holds the call's transfer lock.
   */
  async fetchSegments(peer: Peer, manifest: PartManifest): Promise<void> {
    const { calls, disk } = this.#options;
    const { callId, partId } = manifest;
    if (manifest.segments.length === 0) return;
    const path = calls.segmentsPath(manifest);
    await ensureFolder(dirname(path));
    try {
      for (const range of rangesOf(manifest, COPY_SEGMENTS)) {
        if ((await calls.findLocalSegments(range)) !== undefined) continue;
        disk.requireRoom();
        const request = { callId, partId, fromSeq: range.entries[0]?.seq ?? 0, count: range.entries.length };
        const { segments } = await peer.request('segments', request);
        const data = Buffer.concat(segments.map(toBuffer));
        if (data.length !== range.bytes || findSegments(range, data) === undefined) {
          throw calls.reportDamage(
            callId,
            `node ${peer.nodeId} sent segments that do not match their hashes`,
          );
        }
        await writeAt(path, range.offset, data, false);
      }
      await syncPath(path);
      await syncPath(dirname(path));
    } finally {
      // The call may have been erased during the transfer.
      if ((await calls.read(callId)).erased !== undefined) await calls.removeSegments(manifest);
    }
  }

  async #copyPart(peer: Peer, callId: string, part: ClosedPart): Promise<void> {
    const { calls } = this.#options;
    const { manifest } = part;
    const record = await calls.read(callId);
    if (record.erased !== undefined) return;
    const known = findPart(record, manifest.partId);
    // A part that is new to this node and already in S3 is not brought back onto the disk.
    const isInS3 = part.isInS3 && known === undefined;
    if (outranks(part, known)) {
      this.#verify(peer, callId, part, known);
      const isLonger = manifest.segments.length > (known?.manifest.segments.length ?? 0);
      if (isLonger && !isInS3) await this.fetchSegments(peer, manifest);
    }
    await calls.update(callId, (current) =>
      current.erased === undefined ? { parts: mergePart(current.parts, { ...part, isInS3 }) } : current,
    );
  }

  #verify(peer: Peer, callId: string, part: ClosedPart, known: ClosedPart | undefined): void {
    const { calls, getCa } = this.#options;
    const signer = findManifestSigner(getCa(), part);
    if (signer === undefined || signer !== part.closedBy || part.manifest.callId !== callId) {
      throw calls.reportDamage(callId, `node ${peer.nodeId} has a manifest with an invalid signature`);
    }
    if (known !== undefined && !extendsManifest(part.manifest, known.manifest)) {
      throw calls.reportDamage(callId, `node ${peer.nodeId} has a manifest that contradicts the local one`);
    }
  }
}
