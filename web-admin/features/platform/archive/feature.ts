import { method } from '#cluster/base/contract.js';
import { defineFeature } from '#web-admin/feature.js';
import { fileHash } from '#web-admin/site-state/peer-commands.js';
import { archiveForBackup } from './backup-files.js';
import { messages } from './messages.js';

const NEEDS = ['live', 'operations', 'recordArchive'] as const;

const PEER_CONTRACT = {
  /** Reads this node's copy back. */
  hasIntactArchiveFile: method({ sha256: fileHash }).returns<boolean>(),
};

export const archive = defineFeature(NEEDS, {
  setUp({ live, operations, recordArchive }) {
    live.addAlarms(() => recordArchive.alarms());
    operations.addCommands(PEER_CONTRACT, {
      hasIntactArchiveFile: ({ sha256 }) => recordArchive.copies.hasIntact(sha256),
    });
  },
  messages,
  hooks: ({ recordArchive }) => ({
    backedUpFiles: () => [archiveForBackup(recordArchive)],
    peerFiles: { archive: ({ sha256, chunk = 0 }) => recordArchive.copies.readChunk(sha256, chunk) },
  }),
});

declare module '#web-admin/site-state/commands-port.js' {
  interface FeatureCommands extends Readonly<typeof PEER_CONTRACT> {}
}
