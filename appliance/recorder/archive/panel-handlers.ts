/** Implements ARCHIVE_CONTRACT, which the panels call. */
import type { Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import type { Handlers } from '#cluster/base/contract.js';
import type { CallRecord } from '#cluster/contracts/recorder-replication.js';
import type { ArchiveContract, KeyPacket, RecorderStatus } from '#cluster/contracts/recorder.js';
import { findPart, type PartIds } from './call-store.js';
import type { ChangeLog } from './change-log.js';
import { archiveErrors } from './errors.js';
import { mergePart } from './merge-parts.js';
import type { PartReader } from './part-reader.js';
import type { Repair } from './repair.js';
import { restorePart, type RestoreOptions } from './restore-part.js';
import type { S3Config } from './s3-config.js';

const CHANGES_MAX = 50;

export interface PanelHandlersOptions extends RestoreOptions {
  readonly changes: ChangeLog;
  readonly reader: PartReader;
  readonly repair: Repair;
  readonly s3Config: S3Config;
  readonly index: (callIds: readonly string[]) => Promise<void>;
  readonly status: () => Promise<RecorderStatus>;
  readonly clock: Clock;
  readonly log: Log;
}

function withKeyPacket(
  record: CallRecord,
  ids: PartIds,
  keyPacket: KeyPacket,
  nowWallMs: number,
): CallRecord {
  const part = findPart(record, ids.partId);
  if (part === undefined) throw archiveErrors.RECORDING_NOT_FOUND({ callId: ids.callId });
  const { vaultId, fingerprint, packet } = keyPacket;
  const replaced = part.keyPackets.find((one) => one.vaultId === vaultId);
  if (replaced?.packet === packet) return record;
  const wallMs = Math.max(nowWallMs, (replaced?.wallMs ?? 0) + 1);
  return {
    parts: mergePart(record.parts, { ...part, keyPackets: [{ vaultId, fingerprint, packet, wallMs }] }),
  };
}

export function panelHandlers(options: PanelHandlersOptions): Handlers<ArchiveContract> {
  const { calls, changes, reader, repair, s3, s3Config, clock, log } = options;
  const readOrRepair = <T>(callId: string, read: () => Promise<T>): Promise<T> =>
    read().catch(async (error: unknown) => {
      if (!isOperatingError(error, 'RECORDING_CORRUPT')) throw error;
      await repair.repair(callId);
      return read();
    });
  // The panel may query the index next. If the store is down, the index catches up from the change log.
  const indexNow = (callId: string): Promise<void> => options.index([callId]).catch(() => undefined);

  return {
    status: options.status,
    parts: async ({ callId }) => ({ parts: await readOrRepair(callId, () => reader.parts(callId)) }),
    segments: async (request) => {
      const segments = await readOrRepair(request.callId, () => reader.segments(request));
      return { segments: segments.map((segment) => segment.toString('base64')) };
    },
    putKeyPacket: async ({ callId, partId, keyPacket }) => {
      await calls.update(callId, (record) =>
        withKeyPacket(record, { callId, partId }, keyPacket, clock.wallMs()),
      );
      await indexNow(callId);
      return { done: true };
    },
    erase: async ({ callId, reason }) => {
      const parts = (await calls.find(callId))?.parts.length ?? 0;
      await calls.erase(callId, []);
      log.info({ callId, parts, reason }, 'recording erased');
      await indexNow(callId);
      await s3.removeErased([callId]);
      return { parts };
    },
    readChunk: async (chunk) => ({ base64: (await s3.readChunk(chunk)).toString('base64') }),
    writeChunk: async (chunk) => {
      await s3.writeChunk(chunk, Buffer.from(chunk.base64, 'base64'));
      return { done: true };
    },
    removeChunk: async (chunk) => {
      await s3.removeChunk(chunk);
      return { done: true };
    },
    changedCalls: async (cursor) => {
      const position = cursor.logId === changes.id && cursor.position <= changes.length ? cursor.position : 0;
      const [before, [oldest]] = [await changes.totalsBefore(position), await changes.read(position, 1)];
      const backlog = {
        parts: changes.totals.parts - before.parts,
        bytes: changes.totals.bytes - before.bytes,
        oldestWallMs: oldest?.wallMs ?? null,
      };
      return { ...(await changes.readCalls(position, CHANGES_MAX)), logId: changes.id, backlog };
    },
    callRecord: ({ callId }) => readOrRepair(callId, () => calls.read(callId)),
    restorePart: async (request) => ({ neededIndex: await restorePart(options, request) }),
    s3Settings: () => {
      const { settings, updatedWallMs } = s3Config.current;
      if (settings === null) return { settings, updatedWallMs };
      const { endpoint, region, bucket, accessKeyId, caCertificate, ageDays } = settings;
      return { settings: { endpoint, region, bucket, accessKeyId, caCertificate, ageDays }, updatedWallMs };
    },
    testS3: async ({ settings }) => {
      await s3.test(settings === undefined ? null : s3Config.parse(settings));
      return { done: true };
    },
    setS3: async ({ settings }) => {
      const parsed = settings === undefined ? null : s3Config.parse(settings);
      await s3.test(parsed);
      await s3Config.set(parsed);
      log.info({ endpoint: parsed?.endpoint, bucket: parsed?.bucket }, 'S3 settings changed');
      return { done: true };
    },
  };
}
