/** The archive's files as the backup target sees them. */
import { createReadStream } from 'node:fs';
import type { Archive } from '#cluster/archive/archive.js';
import type { ArchiveFile } from '#cluster/archive/register.js';
import type { ImmutableFiles } from '#ops/backup/target/immutable-files-port.js';

export function archiveForBackup({ register, copies }: Archive): ImmutableFiles {
  const findFile = async (sha256: string): Promise<ArchiveFile | undefined> =>
    (await register.read()).current.find((file) => file.sha256 === sha256);
  return {
    kind: 'archive',
    list: async (firstDigit) => {
      const { current, successors } = await register.read();
      const listed = current.map(({ sha256, bytes, storedWallMs }) => ({
        sha256,
        bytes,
        addedWallMs: storedWallMs ?? 0,
        removedWallMs: null,
      }));
      const notes = await copies.readNotes();
      // Any writer of the store can change the register, so the successor's own note must name the file.
      const removed = [...successors].flatMap(([sha256, successor]) => {
        const verified = notes.get(successor.sha256)?.manifest;
        if (verified?.replaces.includes(sha256) !== true) return [];
        const { bytes = 0, writtenWallMs = 0 } = notes.get(sha256)?.manifest ?? {};
        const removedWallMs = Math.max(successor.storedWallMs ?? 0, verified.writtenWallMs);
        return { sha256, bytes, addedWallMs: writtenWallMs, removedWallMs };
      });
      return [...listed, ...removed].filter(({ sha256 }) => sha256.startsWith(firstDigit));
    },
    listLocal: async () => new Set((await copies.readNotes()).keys()),
    open: async (sha256) => {
      const file = (await findFile(sha256)) ?? (await copies.readNotes()).get(sha256)?.manifest;
      const path = file && (await copies.open(file, true).catch(() => undefined));
      return path === undefined ? undefined : createReadStream(path);
    },
    has: (sha256) => copies.isRetrievable(sha256),
    add: async (sha256, path) => {
      const file = await findFile(sha256);
      if (file !== undefined) await copies.import(file, path);
    },
  };
}
