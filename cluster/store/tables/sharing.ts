/** The tables of data sharing (docs/developer/sharing.md). No row is ever deleted. */
import { trackChanges } from '../changes.js';
import { endedBy } from '../compare-rows.js';
import { ALWAYS, defineTables } from '../table-rules.js';

export const SHARING_TABLES = defineTables({
  baseline: [
    `CREATE TABLE sharing_partners (
  partner_id TEXT NOT NULL PRIMARY KEY,
  name TEXT NOT NULL,
  certificate TEXT NOT NULL,
  signing_key TEXT NOT NULL,
  openpgp_key TEXT NOT NULL,
  openpgp_fingerprint TEXT NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  removed_wall_ms INTEGER)`,
    // `document` is the exact text that both parties sign.
    `CREATE TABLE sharing_agreements (
  agreement_id TEXT NOT NULL PRIMARY KEY,
  partner_id TEXT NOT NULL,
  document TEXT NOT NULL,
  partner_signature TEXT,
  hospital_signature TEXT,
  created_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  revoked_wall_ms INTEGER)`,
    `CREATE TABLE sharing_consents (
  consent_id TEXT NOT NULL PRIMARY KEY,
  agreement_id TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  method TEXT NOT NULL,
  form_id TEXT,
  recorded_by TEXT NOT NULL,
  given_wall_ms INTEGER NOT NULL,
  withdrawn_wall_ms INTEGER,
  sealed TEXT NOT NULL)`,
    'CREATE INDEX sharing_consents_patient ON sharing_consents (patient_ref, agreement_id)',
    'CREATE INDEX sharing_consents_agreement ON sharing_consents (agreement_id, given_wall_ms)',
    // For the patient access report.
    `CREATE INDEX audit_entries_patient ON audit_entries (json_extract(entry, '$.detail.patient'), wall_ms)
  WHERE json_extract(entry, '$.detail.patient') IS NOT NULL`,
    `CREATE INDEX audit_entries_candidates ON audit_entries (wall_ms, json_extract(entry, '$.detail.candidates'))
  WHERE json_extract(entry, '$.detail.candidates') <> ''`,
    ...trackChanges('sharing_partners'),
  ],
  tables: {
    sharing_partners: {
      content: { authority: 'sealed' },
      retention: {
        forever: { en: 'They show to whom data was disclosed.', zh: '证明数据曾提供给哪些机构。' },
      },
      merge: { order: 107, since: ALWAYS, version: ['removed_wall_ms', 'changed_wall_ms'] },
      restore: 'records',
      encrypted: [],
      seal: { key: ['partner_id'], merge: endedBy('removed_wall_ms') },
    },
    sharing_agreements: {
      content: { authority: 'sealed' },
      retention: {
        forever: { en: 'They are the legal basis of past disclosures.', zh: '是以往数据提供的法律依据。' },
      },
      merge: { order: 110, since: ALWAYS, version: ['revoked_wall_ms', 'changed_wall_ms'] },
      restore: 'records',
      encrypted: [],
      seal: {
        key: ['agreement_id'],
        merge: endedBy('revoked_wall_ms'),
        // The backup may lack a revocation or a withdrawn consent, so a lost agreement needs two people's approval again.
        findRestorable: (row) =>
          row['revoked_wall_ms'] === null ? { ...row, hospital_signature: null, changed_wall_ms: 0 } : row,
      },
    },
    sharing_consents: {
      content: { authority: 'sealed' },
      retention: {
        forever: {
          en: 'They are the legal basis of past disclosures, and a withdrawal must stay in force.',
          zh: '是以往数据提供的法律依据，且撤回须持续有效。',
        },
      },
      merge: { order: 111, since: ALWAYS, version: ['withdrawn_wall_ms'] },
      restore: 'records',
      encrypted: ['sharing_consents.sealed'],
      seal: {
        key: ['consent_id'],
        merge: endedBy('withdrawn_wall_ms'),
      },
    },
  },
});
