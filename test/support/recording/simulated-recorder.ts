/** The capture side of a recorder on virtual time, with an in-memory archive and without encryption. */
import type { ArchivePort, NewPart, EncryptedSegment } from '#appliance/recorder/archive/archive-port.js';
import { Capture } from '#appliance/recorder/capture/capture.js';
import { Compressor } from '#appliance/recorder/capture/compressor.js';
import { PartEncryptor, type EndReason } from '#appliance/recorder/capture/part-encryptor.js';
import { MirrorReplica } from '#appliance/recorder/mirror/mirror-replica.js';
import type { Clock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { PartManifest } from '#cluster/contracts/recorder.js';
import { ALAW_SILENCE } from '#cluster/openpgp/open-segment.js';
import { stitchParts, type Gap } from '#cluster/recording/timeline.js';

/** The simulated encoder only puts this byte in front of the A-law, so that the samples can still be compared. */
const OPUS_MARK = Buffer.of(0);
const ENCODE_MS = 10;

export function isOpus(data: Uint8Array): boolean {
  return data.length % 2 === 1;
}

export interface MemoryPart extends NewPart {
  readonly nodeId: string;
  readonly segments: (EncryptedSegment & { readonly bytes: number; readonly sha256: string })[];
  endReason?: EndReason;
}

export interface SimulatedRecorder {
  readonly capture: Capture;
  readonly replica: MirrorReplica;
  readonly encryptor: PartEncryptor;
  readonly compressor: Compressor;
}

/** @param parts The archive. Recorders that share it behave as if replication took no time. */
export function simulateRecorder(nodeId: string, clock: Clock, parts: MemoryPart[]): SimulatedRecorder {
  const archive: ArchivePort = {
    reportLoss: () => undefined,
    openPart: (opened) => {
      const part: MemoryPart = { ...opened, nodeId, segments: [] };
      parts.push(part);
      const writer = {
        storedAtMs: undefined as number | undefined,
        append: (segment: EncryptedSegment) => {
          part.segments.push({ ...segment, bytes: segment.data.length, sha256: '' });
          writer.storedAtMs = clock.monotonicMs();
        },
        close: (reason: EndReason) => {
          part.endReason = reason;
        },
      };
      return writer;
    },
  };
  const log = openLog({ name: 'recorder', level: 'silent' });
  let count = 0;
  const encryptor = new PartEncryptor({
    archive,
    takeKey: () => Promise.resolve({ sessionKey: Buffer.alloc(32), keyPackets: [] }),
    encrypt: (_key, _header, audio) => Buffer.from(audio),
    nextId: () => `${nodeId}${String((count += 1))}`,
    log,
  });
  const readParts = (callId: string): Promise<PartManifest[]> =>
    Promise.resolve(parts.filter((part) => part.callId === callId));
  const replica = new MirrorReplica({ encryptor, clock, log, readParts });
  const compressor = new Compressor({
    startEncoder:
      ({ onEncoded }) =>
      (data) =>
        clock.schedule(ENCODE_MS, () => {
          onEncoded(Buffer.concat([OPUS_MARK, data]));
        }),
    clock,
    log,
  });
  return {
    capture: new Capture({ encryptor, compressor, clock, log }, replica),
    replica,
    encryptor,
    compressor,
  };
}

/** Consecutive samples with one value: `[value, durationMs]`. The value of silence is null. */
export type Run = [number | null, number];

/** Returns what a player would play for each party, leaving out the gaps. */
export function listen(
  parts: readonly MemoryPart[],
  callId: string,
): { caller: Run[]; callee: Run[]; gaps: [Gap['reason'], number][] } {
  const { spans, gaps } = stitchParts(parts.filter((part) => part.callId === callId));
  const runsOf = (channel: number): Run[] => {
    const runs: Run[] = [];
    for (const { partId, seq, offsetMs, durationMs } of spans) {
      const stored = parts.find((part) => part.partId === partId)?.segments[seq]?.data ?? new Uint8Array();
      const data = stored.subarray(isOpus(stored) ? OPUS_MARK.length : 0);
      const start = (channel * data.length) / 2 + offsetMs * 8;
      for (const byte of data.subarray(start, start + durationMs * 8)) {
        const value = byte === ALAW_SILENCE ? null : byte;
        const last = runs.at(-1);
        if (last?.[0] === value) last[1] += 1 / 8;
        else runs.push([value, 1 / 8]);
      }
    }
    return runs;
  };
  return { caller: runsOf(0), callee: runsOf(1), gaps: gaps.map((gap) => [gap.reason, gap.durationMs]) };
}
