/**
 * Gives a store of version 0.1 the names that migrations 1 to 4 have had since release 1.0. Audit entries keep their
 * words. Never change these statements.
 */

/** Inside a JSON string the quotes would be escaped, so this text matches only the name of a property. */
const renameProperty = (kind: string, from: string, to: string): string =>
  `UPDATE config_versions SET json = replace(json, '"${from}":', '"${to}":') WHERE kind = '${kind}'`;

export const FROM_0_1: readonly string[] = [
  'ALTER TABLE calls RENAME COLUMN call_taker TO agent',
  "UPDATE call_steps SET kind = replace(kind, 'Asked', 'Requested') WHERE kind IN ('callbackAsked', 'transferAsked')",
  `UPDATE call_steps SET detail = replace(detail, '"callTaker":', '"agent":') WHERE kind = 'answered'`,
  'ALTER TABLE queue_entries RENAME COLUMN home TO home_node_id',
  "UPDATE queue_entries SET reason = 'requested' WHERE reason = 'asked'",
  `UPDATE accounts SET json = json_set(json, '$.roles', json(replace(json -> 'roles', '"callTaker"', '"agent"')))`,
  `UPDATE approvals SET json = replace(replace(json, '"sentence":', '"summary":'), '"kind":"endIsland"', '"kind":"endIsolation"')`,
  'ALTER TABLE configuration_documents RENAME TO config_versions',
  'DROP INDEX configuration_active',
  'CREATE UNIQUE INDEX config_versions_active ON config_versions (kind) WHERE is_active = 1',
  "UPDATE config_versions SET kind = 'staff' WHERE kind = 'people'",
  // The checksums no longer match, so call control validates each config again.
  ...['routing', 'staff', 'settings'].map((kind) => renameProperty(kind, 'document', 'config')),
  renameProperty('routing', 'keys', 'dtmf'),
  renameProperty('routing', 'words', 'keywords'),
  renameProperty('staff', 'callTakers', 'agents'),
  renameProperty('settings', 'emergencyOutsideAfterMs', 'emergencyExternalAfterMs'),
];
