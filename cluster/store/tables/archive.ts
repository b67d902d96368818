/** The register of the archive's files, and the archiver's working tables (docs/developer/archive.md). */
import { trackChanges } from '../changes.js';
import { ALWAYS, defineTables } from '../table-rules.js';

export const ARCHIVE_TABLES = defineTables({
  baseline: [
    // `signature` covers `manifest`. A file is a draft until enough nodes have it, which sets `stored_wall_ms`.
    `CREATE TABLE archive_files (
  sha256 TEXT NOT NULL PRIMARY KEY,
  stored_wall_ms INTEGER,
  manifest TEXT NOT NULL,
  signature TEXT NOT NULL)`,
    'CREATE INDEX archive_files_stored ON archive_files (stored_wall_ms)',
    // The records that are about to leave the store, as they were when they were compared with their file.
    'CREATE TABLE archive_batch (batch_id TEXT NOT NULL, record BLOB NOT NULL, content TEXT NOT NULL)',
    'CREATE TABLE archive_pauses (series TEXT NOT NULL PRIMARY KEY, until_wall_ms INTEGER NOT NULL)',
    // The data keys and CAs that the files may need, encrypted with the current data key. A restore re-encrypts them, but not the files.
    'CREATE TABLE archive_keys (key_id TEXT NOT NULL PRIMARY KEY, sealed TEXT NOT NULL)',
    'CREATE INDEX key_destruction_calls_call ON key_destruction_calls (call_id)',
    'CREATE INDEX consent_documents_created ON consent_documents (created_wall_ms)',
    ...trackChanges('archive_files'),
    ...trackChanges('archive_keys'),
    ...trackChanges('archive_pauses'),
  ],
  tables: {
    archive_files: {
      content: { authority: 'signed' },
      retention: {
        forever: {
          en: 'One row for each file. It shows that a file existed, and which one has replaced it.',
          zh: '每个归档文件一条记录，证明文件曾经存在及其被替换的情况。',
        },
      },
      merge: { order: 118, since: ALWAYS, version: ['stored_wall_ms'] },
      restore: 'protections',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
    archive_batch: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
      reencryption: { skipsTable: true },
    },
    archive_pauses: {
      content: 'data',
      retention: 'bounded',
      merge: 'ignore',
      restore: 'never',
      encrypted: [],
    },
    archive_keys: {
      content: { authority: 'encrypted' },
      retention: 'bounded',
      merge: { order: 119, since: ALWAYS, version: [] },
      restore: 'protections',
      encrypted: ['archive_keys.sealed'],
    },
  },
});
