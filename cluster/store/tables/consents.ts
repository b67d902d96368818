/** The tables of consent forms (docs/developer/consents.md). `summary` and `sealed` are encrypted. */
import { trackChanges } from '../changes.js';
import { ALWAYS, defineTables } from '../table-rules.js';

export const CONSENTS_TABLES = defineTables({
  baseline: [
    // Rows are never changed. The highest version of a template is the current one.
    `CREATE TABLE consent_templates (
  id TEXT NOT NULL,
  version INTEGER NOT NULL,
  is_enabled INTEGER NOT NULL,
  json TEXT NOT NULL,
  changed_by TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  PRIMARY KEY (id, version))`,
    // `stage` never decreases and is highest after a withdrawal, so that neither a restore nor a failback undoes one.
    `CREATE TABLE consents (
  id TEXT NOT NULL PRIMARY KEY,
  kind TEXT NOT NULL,
  template_id TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  call_id TEXT,
  sender TEXT NOT NULL,
  clinician TEXT NOT NULL,
  state TEXT NOT NULL,
  stage INTEGER NOT NULL,
  change_id TEXT NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  summary TEXT NOT NULL,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX consents_time ON consents (created_wall_ms, sender, clinician)',
    'CREATE INDEX consents_patient ON consents (patient_ref)',
    'CREATE INDEX consents_state ON consents (state, created_wall_ms)',
    // `purpose` is `sign` or `receipt`.
    `CREATE TABLE consent_links (
  consent_id TEXT NOT NULL,
  purpose TEXT NOT NULL,
  token_hash TEXT NOT NULL,
  expires_wall_ms INTEGER NOT NULL,
  failures INTEGER NOT NULL DEFAULT 0,
  code_hash TEXT,
  code_expires_wall_ms INTEGER,
  session_hash TEXT,
  verified_wall_ms INTEGER,
  proof TEXT,
  PRIMARY KEY (consent_id, purpose))`,
    'CREATE INDEX consent_links_token ON consent_links (token_hash)',
    // A row is pending until it has `signed_wall_ms`. `write_id` is that of its write in the HIS outbox.
    `CREATE TABLE consent_documents (
  consent_id TEXT NOT NULL,
  kind TEXT NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  due_wall_ms INTEGER NOT NULL,
  claim TEXT NOT NULL DEFAULT '',
  attempts INTEGER NOT NULL DEFAULT 0,
  problem TEXT,
  signed_wall_ms INTEGER,
  sha256 TEXT,
  write_id TEXT,
  sealed TEXT,
  PRIMARY KEY (consent_id, kind))`,
    'CREATE INDEX consent_documents_open ON consent_documents (signed_wall_ms) WHERE write_id IS NULL',
    'CREATE INDEX consent_documents_hash ON consent_documents (sha256)',
    ...trackChanges('consent_documents'),
  ],
  tables: {
    consent_templates: {
      content: 'data',
      retention: {
        forever: { en: 'They hold the wording that patients have signed.', zh: '保存患者签署时的文本。' },
      },
      merge: { order: 112, since: ALWAYS, version: [] },
      restore: 'records',
      encrypted: [],
    },
    consents: {
      content: { authority: 'encrypted' },
      retention: {
        archive: {
          series: 'consents',
          key: 'created_wall_ms',
          time: 'created_wall_ms',
          lookups: ['id', 'patient_ref', 'sender', 'clinician', 'state'],
        },
        expire: [{ days: 90, after: 'expires_wall_ms', where: "state = 'sent'" }],
        note: {
          en: 'Only a form that was never answered, counted from the end of its link. Forms for data sharing stay in the store.',
          zh: '仅删除始终未答复的表单，自链接过期起算。数据共享同意书留在数据库中。',
        },
      },
      merge: {
        order: 113,
        since: 'changed_wall_ms >= ?',
        version: ['stage', 'changed_wall_ms'],
        pageRows: 100,
      },
      restore: 'records',
      encrypted: ['consents.sealed', 'consents.summary'],
    },
    consent_links: {
      content: { authority: 'proven' },
      retention: {
        expire: [{ days: 0, after: 'expires_wall_ms' }],
        note: { en: 'When the link expires.', zh: '链接过期时删除。' },
      },
      merge: 'ignore',
      restore: 'never',
      encrypted: ['row.proof'],
      proof: { columns: ['consent_id', 'purpose', 'token_hash', 'expires_wall_ms'] },
    },
    consent_documents: {
      content: { authority: 'encrypted' },
      retention: {
        archive: {
          series: 'documents',
          key: 'created_wall_ms',
          time: 'created_wall_ms',
          lookups: ['consent_id', 'sha256'],
          isFinal: true,
        },
      },
      merge: {
        order: 333,
        since: 'COALESCE(signed_wall_ms, created_wall_ms) >= ?',
        version: ['signed_wall_ms'],
        pageRows: 20,
      },
      restore: 'records',
      encrypted: ['consent_documents.sealed'],
    },
  },
});
