/** Keeps the searchable index in the store up to date with this node's call records. Every statement is idempotent. */
import { canonicalize } from 'json-canonicalize';
import { idTimeMs } from '#cluster/base/ids.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { CallRecord, ClosedPart } from '#cluster/contracts/recorder-replication.js';
import type { Statement, StorePort } from '#cluster/store/store-port.js';
import type { CallStore } from './call-store.js';
import { bytesOf } from './merge-parts.js';

const STORE_DEADLINE_MS = 3000;
const SCAN_DEADLINE_MS = 30_000;

/** A node that has only a shorter version of the part must not overwrite the row of a longer one. */
const UPSERT_PART = `INSERT INTO recording_parts
  (part_id, call_id, node, retention_class, started_wall_ms, ended_wall_ms, duration_ms, bytes, manifest_sha256)
VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
ON CONFLICT (part_id) DO UPDATE SET ended_wall_ms = excluded.ended_wall_ms, duration_ms = excluded.duration_ms,
  bytes = excluded.bytes, manifest_sha256 = excluded.manifest_sha256
WHERE excluded.bytes >= bytes`;

const OF_CALL = 'part_id IN (SELECT part_id FROM recording_parts WHERE call_id = ?)';

function planPart(nodeId: string, { manifest, keyPackets, isInS3 }: ClosedPart): readonly Statement[] {
  const { partId, segments, lostTail, isTranscript } = manifest;
  const stretches = lostTail === undefined ? segments : [...segments, lostTail];
  const startedWallMs = stretches[0]?.startWallMs ?? idTimeMs(partId);
  const endedWallMs = stretches.reduce(
    (latest, { startWallMs, durationMs }) => Math.max(latest, startWallMs + durationMs),
    startedWallMs,
  );
  // The index counts only audio as duration, so a transcript is a part that has bytes but no duration.
  const audio = isTranscript === true ? [] : segments;
  return [
    [
      UPSERT_PART,
      partId,
      manifest.callId,
      manifest.nodeId,
      manifest.retentionClass,
      Math.round(startedWallMs),
      Math.round(endedWallMs),
      Math.round(audio.reduce((sum, { durationMs }) => sum + durationMs, 0)),
      bytesOf(segments),
      sha256Of(canonicalize(manifest)),
    ],
    ['DELETE FROM recording_copies WHERE part_id = ? AND holder = ?', partId, nodeId],
    [
      'INSERT OR IGNORE INTO recording_copies (part_id, holder) VALUES (?, ?)',
      partId,
      isInS3 ? 's3' : nodeId,
    ],
    ...keyPackets.map(({ vaultId, fingerprint }): Statement => [
      'INSERT OR REPLACE INTO recording_keys (part_id, vault_id, fingerprint) VALUES (?, ?, ?)',
      partId,
      vaultId,
      fingerprint,
    ]),
  ];
}

function planCall(nodeId: string, callId: string, record: CallRecord): readonly Statement[] {
  if (record.erased === undefined) return record.parts.flatMap((part) => planPart(nodeId, part));
  return [
    [`DELETE FROM recording_copies WHERE ${OF_CALL}`, callId],
    [`DELETE FROM recording_keys WHERE ${OF_CALL}`, callId],
    ['DELETE FROM recording_parts WHERE call_id = ?', callId],
  ];
}

/**
 * Deletes the copies that the index lists for a node. They may have been on the disk of the machine that it replaces.
 * @throws The errors of `StorePort`.
 */
export function forgetCopies(store: StorePort, nodeId: string): Promise<void> {
  return store.execute([['DELETE FROM recording_copies WHERE holder = ?', nodeId]], SCAN_DEADLINE_MS);
}

/** @throws The errors of `StorePort`. */
export async function indexCalls(
  { store, calls, nodeId }: { readonly store: StorePort; readonly calls: CallStore; readonly nodeId: string },
  callIds: readonly string[],
): Promise<void> {
  const statements: Statement[] = [];
  for (const callId of callIds) {
    const record = await calls.find(callId);
    if (record !== undefined) statements.push(...planCall(nodeId, callId, record));
  }
  if (statements.length > 0) await store.execute(statements, STORE_DEADLINE_MS);
}
