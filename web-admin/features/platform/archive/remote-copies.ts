/** Reaches the archive's files on the other panels, and in S3 through a recorder, because only recorders have its secret. */
import type { ArchivePeers, ArchiveTier } from '#cluster/archive/copies-port.js';
import type { PeerCommandsPort } from '#web-admin/site-state/commands-port.js';
import { readPeerFile } from '#web-admin/site-state/peer-commands.js';
import type { Archives } from '#web-admin/site-state/service-group.js';

export function archivePeersOf(peers: PeerCommandsPort, nodeIds: readonly string[]): ArchivePeers {
  return {
    nodeIds: () => nodeIds,
    read: (nodeId, sha256, chunk) => readPeerFile(peers, nodeId, { kind: 'archive', sha256, chunk }),
    hasIntact: (nodeId, sha256) => peers.command(nodeId, 'admin', 'hasIntactArchiveFile', { sha256 }),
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
