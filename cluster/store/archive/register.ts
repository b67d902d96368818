/** Reads the register of the archive's files. */
import type { Signature } from '../../pki/signature.js';
import type { Row, Statement } from '../store-port.js';
import { STAGE } from '../tables/archive.js';
import type { SeriesName } from './series.js';

/** What the node that wrote a file has signed. */
export interface ArchiveManifest {
  readonly fileId: string;
  readonly series: SeriesName;
  /** The UTC month of the records, such as `2026-03`. */
  readonly month: string;
  /** Such as the retention class of the calls' recordings. Empty if there is none. */
  readonly class: string;
  readonly sha256: string;
  readonly bytes: number;
  readonly records: number;
  /** The range of the rows' times. */
  readonly fromWallMs: number;
  readonly toWallMs: number;
  /** The range of the records' keys. */
  readonly firstKey: string;
  readonly lastKey: string;
  readonly tallies: Readonly<Record<string, number>>;
}

export interface ArchiveFile extends ArchiveManifest {
  readonly stage: number;
  /** Grows with each record that is voided. */
  readonly revision: number;
  readonly signature: Signature;
  readonly removal: Signature | null;
}

/** Selects the rows for `fileOf`. Append further conditions with AND. */
export const WRITTEN_FILES = 'SELECT * FROM archive_files WHERE manifest IS NOT NULL';

export function fileOf(row: Row): ArchiveFile {
  return {
    ...(JSON.parse(String(row['manifest'])) as ArchiveManifest),
    stage: Number(row['stage']),
    revision: Number(row['revision']),
    signature: JSON.parse(String(row['signature'])) as Signature,
    removal: typeof row['removal'] === 'string' ? (JSON.parse(row['removal']) as Signature) : null,
  };
}

export function holdsRecords({ stage }: ArchiveFile): boolean {
  return stage === STAGE.moving || stage === STAGE.stored;
}

/**
 * Lists every file that has been written, including drafts and removed ones, oldest first. Only those that pass
 * `holdsRecords` need a backup. A file never changes, and its name is its SHA-256.
 */
export async function listArchiveFiles(
  read: (statement: Statement) => Promise<readonly Row[]>,
): Promise<readonly ArchiveFile[]> {
  return (await read([`${WRITTEN_FILES} ORDER BY file_id`])).map(fileOf);
}
