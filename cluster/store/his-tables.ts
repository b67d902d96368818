/**
 * The tables of the HIS integration (appliance/business/patients/his). A `ref`, `key`, `digest` or `target` is a keyed hash.
 * `sealed` and `result` are encrypted, and `fields` is a JSON object of encrypted values.
 */
import type { Statement } from './store-port.js';

const keysOf = (row: 'OLD' | 'NEW'): string => `SELECT value FROM json_each(${row}.fields, '$.phoneKeys')
  UNION SELECT value FROM json_each(${row}.fields, '$.idKeys')`;
const ADD_KEYS = `INSERT INTO his_lookup (key, ref) SELECT value, NEW.ref FROM (${keysOf('NEW')});`;

export const HIS_TABLES: readonly string[] = [
  `CREATE TABLE his_patients (
  ref TEXT NOT NULL PRIMARY KEY,
  fields TEXT NOT NULL,
  event_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  synced TEXT NOT NULL DEFAULT '{}',
  merged_into TEXT,
  merged_wall_ms INTEGER NOT NULL DEFAULT 0)`,
  'CREATE INDEX his_patients_merged ON his_patients (merged_into) WHERE merged_into IS NOT NULL',
  // Triggers maintain this table, so it also follows the rows that a restore or a failback writes.
  'CREATE TABLE his_lookup (key TEXT NOT NULL, ref TEXT NOT NULL, PRIMARY KEY (key, ref)) WITHOUT ROWID',
  `CREATE TRIGGER his_patients_added AFTER INSERT ON his_patients BEGIN ${ADD_KEYS} END`,
  `CREATE TRIGGER his_patients_changed AFTER UPDATE OF fields ON his_patients BEGIN
  DELETE FROM his_lookup WHERE ref = OLD.ref AND key IN (${keysOf('OLD')}); ${ADD_KEYS} END`,
  `CREATE TABLE his_items (
  ref TEXT NOT NULL PRIMARY KEY,
  patient_ref TEXT NOT NULL,
  kind TEXT NOT NULL,
  day INTEGER,
  fields TEXT NOT NULL,
  event_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL)`,
  'CREATE INDEX his_items_patient ON his_items (patient_ref, kind, day)',
  'CREATE INDEX his_items_changed ON his_items (changed_wall_ms)',
  `CREATE TABLE his_messages (
  id INTEGER PRIMARY KEY,
  digest TEXT NOT NULL UNIQUE,
  interface_id TEXT NOT NULL,
  node_id TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  direction TEXT NOT NULL,
  type TEXT NOT NULL,
  outcome TEXT NOT NULL,
  duration_ms INTEGER,
  sealed TEXT NOT NULL)`,
  'CREATE INDEX his_messages_time ON his_messages (wall_ms)',
  `CREATE TABLE his_identity_checks (
  id TEXT NOT NULL PRIMARY KEY,
  call_id TEXT NOT NULL,
  number_key TEXT NOT NULL,
  wall_ms INTEGER NOT NULL,
  outcome TEXT NOT NULL,
  is_failure INTEGER NOT NULL,
  patient_ref TEXT)`,
  'CREATE INDEX his_identity_checks_call ON his_identity_checks (call_id)',
  'CREATE INDEX his_identity_checks_number ON his_identity_checks (number_key)',
  'CREATE INDEX his_identity_checks_time ON his_identity_checks (wall_ms)',
  `CREATE TABLE his_outbox (
  id TEXT NOT NULL PRIMARY KEY,
  interface_id TEXT NOT NULL,
  kind TEXT NOT NULL,
  call_id TEXT NOT NULL,
  target TEXT NOT NULL,
  state TEXT NOT NULL,
  claim TEXT NOT NULL,
  attempts INTEGER NOT NULL,
  created_wall_ms INTEGER NOT NULL,
  due_wall_ms INTEGER NOT NULL,
  failure TEXT,
  problem TEXT,
  sealed TEXT NOT NULL,
  result TEXT)`,
  'CREATE INDEX his_outbox_state ON his_outbox (state, due_wall_ms)',
  'CREATE INDEX his_outbox_target ON his_outbox (target)',
  'CREATE INDEX his_outbox_call ON his_outbox (call_id)',
];

export const HIS_REVIEW_TABLES: readonly string[] = [
  // The ID is the message's digest. A closed entry keeps its row without `sealed`, so that a restore does not reopen it.
  `CREATE TABLE his_reviews (
  id TEXT NOT NULL PRIMARY KEY,
  interface_id TEXT NOT NULL,
  type TEXT NOT NULL,
  reason TEXT NOT NULL,
  problem TEXT NOT NULL,
  can_replay INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  sealed TEXT)`,
  'CREATE INDEX his_reviews_open ON his_reviews (reason, wall_ms) WHERE sealed IS NOT NULL',
  'CREATE INDEX his_reviews_time ON his_reviews (wall_ms)',
  `CREATE TABLE his_input_counts (
  interface_id TEXT NOT NULL,
  day INTEGER NOT NULL,
  kind TEXT NOT NULL,
  name TEXT NOT NULL,
  count INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  PRIMARY KEY (interface_id, day, kind, name))`,
];

export const HIS_MERGE_TABLES: readonly string[] = [
  // The old site's versions of patients and items, from a DR merge until the business process has joined them.
  `CREATE TABLE his_conflicts (
  ref TEXT NOT NULL,
  patient_ref TEXT NOT NULL,
  fields TEXT NOT NULL,
  event_wall_ms INTEGER NOT NULL,
  changed_wall_ms INTEGER NOT NULL,
  PRIMARY KEY (ref, changed_wall_ms))`,
  // What a merge or a restore must not bring back: an item, or a card that was given to another `person` (a keyed hash).
  'CREATE TABLE his_removals (ref TEXT NOT NULL PRIMARY KEY, person TEXT, wall_ms INTEGER NOT NULL)',
  'CREATE INDEX his_removals_time ON his_removals (wall_ms)',
];

/** The rest of a refused message that is too large for one Raft entry. */
export const HIS_REVIEW_PARTS: readonly string[] = [
  `CREATE TABLE his_review_parts (
  id TEXT NOT NULL,
  position INTEGER NOT NULL,
  wall_ms INTEGER NOT NULL,
  sealed TEXT NOT NULL,
  PRIMARY KEY (id, position))`,
  `CREATE TRIGGER his_reviews_closed AFTER UPDATE OF sealed ON his_reviews WHEN NEW.sealed IS NULL
  BEGIN DELETE FROM his_review_parts WHERE id = NEW.id; END`,
];

export const TRAITS = ['name', 'birthDate', 'sex'] as const;

/**
 * The member `traits` of a patient's `fields`: keyed hashes of every value that the card has had. Two versions of a card
 * with a common history therefore share one for each trait, whatever has been corrected since.
 */
export type Traits = Readonly<Partial<Record<(typeof TRAITS)[number], readonly string[]>>>;

/** Undefined for a row that has only its ID, or that release 1.0 has written. */
export function findTraits(fields: unknown): Traits | undefined {
  return (JSON.parse(String(fields)) as { readonly traits?: Traits }).traits;
}

/** Finds the trait which shows that two versions of a patient's `fields` describe different people. */
export function findDifferentTrait(fields: unknown, otherFields: unknown): keyof Traits | undefined {
  const [own, other] = [findTraits(fields), findTraits(otherFields)];
  return TRAITS.find((trait) => {
    const [a, b] = [own?.[trait] ?? [], other?.[trait] ?? []];
    return a.length > 0 && b.length > 0 && !a.some((hash) => b.includes(hash));
  });
}

/** Removes the items and the merges of a card that now belongs to another person. */
export function planClearCard(ref: string, person: string, wallMs: number): readonly Statement[] {
  const unmerge = `UPDATE his_patients SET merged_into = NULL, synced = '{}', merged_wall_ms = ?, changed_wall_ms = ?
    WHERE ref = ? OR merged_into = ?`;
  return [
    ['INSERT OR REPLACE INTO his_removals VALUES (?, ?, ?)', ref, person, wallMs],
    ['DELETE FROM his_items WHERE patient_ref = ?', ref],
    ['DELETE FROM his_conflicts WHERE patient_ref = ?', ref],
    [unmerge, wallMs, wallMs, ref, ref],
  ];
}

/**
 * `claimed_ref` is the patient whose details were entered. It becomes `patient_ref` once the check has a `level`.
 * `code_request` is the key of the request that used the code.
 */
export const IDENTITY_LEVELS = [
  'level TEXT',
  'claimed_ref TEXT',
  'code_wall_ms INTEGER',
  'code_guesses INTEGER NOT NULL DEFAULT 0',
  'code_request TEXT',
].map((column) => `ALTER TABLE his_identity_checks ADD COLUMN ${column}`);
