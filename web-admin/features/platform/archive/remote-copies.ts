/** Reaches the archive's files on the other panels, and in S3 through a recorder, because only recorders have its secret. */
import type { ArchivePeers, ArchiveTier } from '#cluster/archive/copies-port.js';
import type { PeerRequests } from '#web-admin/site-state/https-peers.js';
import type { Archives } from '#web-admin/site-state/service-group.js';

/** Enough for a chunk over a slow WAN. */
const TIMEOUT_MS = 30_000;

export function archivePeersOf(peers: PeerRequests, nodeIds: readonly string[]): ArchivePeers {
  const get = (nodeId: string, path: string): Promise<unknown> =>
    peers.request({ nodeId, method: 'GET', path: `/api/peer/archive/${path}`, timeoutMs: TIMEOUT_MS });
  return {
    nodeIds: () => nodeIds,
    read: async (nodeId, sha256, chunk) => {
      const { base64 } = (await get(nodeId, `${sha256}/${String(chunk)}`)) as { base64: string };
      return Buffer.from(base64, 'base64');
    },
    hasIntact: async (nodeId, sha256) => ((await get(nodeId, sha256)) as { isIntact: boolean }).isIntact,
  };
}

export function archiveTierOf(recorders: Pick<Archives, 'preferred'>): ArchiveTier {
  const nearest = (): Archives['all'][number]['ask'] => {
    const [recorder] = recorders.preferred;
    if (recorder === undefined) throw new TypeError('a site with a panel has a recorder');
    return recorder.ask;
  };
  return {
    findAgeDays: async () => (await nearest()('s3Settings')).settings?.ageDays,
    read: async (sha256, chunk) =>
      Buffer.from((await nearest()('readChunk', { sha256, chunk })).base64, 'base64'),
    write: async (sha256, chunk, bytes) => {
      await nearest()('writeChunk', { sha256, chunk, base64: bytes.toString('base64') });
    },
    remove: async (sha256, chunk) => {
      await nearest()('removeChunk', { sha256, chunk });
    },
  };
}
