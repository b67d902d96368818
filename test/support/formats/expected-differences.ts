/**
 * What may differ between the rows that a release has written and today's store, each with its reason. A table's name
 * stands for a missing row, and a longer name for a changed value.
 */
import { findTable } from '#cluster/store/catalogue.js';

/** A migration of today's release changes these on purpose. */
const MIGRATED: readonly string[] = [];

/** Version 0.1 has other words, and its audit entries move to the signed log. adoption.test.ts checks the new forms. */
const REWORDED = [
  'accounts.json.roles',
  'approvals.json.kind',
  'approvals.json.sentence',
  'call_steps.detail.callTaker',
  'call_steps.kind',
  'config_versions',
  'config_versions.json.document',
  'panel_audit',
  'queue_entries.reason',
];

const RESTORED = [
  // Work that was unfinished at the backup does not start again.
  'alerts.body.clearedWallMs',
  'campaign_recipients.delivery_id',
  'campaign_recipients.state',
  'campaigns.state',
  'conversations.revision',
  'conversations.state',
  'expired_recordings',
  'his_outbox.state',
  'key_destruction_calls',
  'key_destructions',
  'outbound_calls.state',
  'queue_entries.changed_wall_ms',
  'queue_entries.generation',
  'queue_entries.revision',
  'queue_entries.state',
  'report_schedules.due_wall_ms',
  'surges.notified',
  // Approvals end, and agreements need two people again.
  'approvals.json.expiresWallMs',
  'sharing_agreements.changed_wall_ms',
  'sharing_agreements.hospital_signature',
  // The settings are activated again, and the 2FA secrets encrypted again.
  'config_versions.activated_by',
  'config_versions.activated_wall_ms',
  'config_versions.proof',
  'accounts.json.totpKey',
  // The new recorders say which of them has a recording.
  'recording_copies',
];

/** The new site writes these tables itself: it seals each row again, and takes the backup keys from the kit. */
const REWRITTEN = ['sealed_rows', 'backup_keys'];

/** What an adoption withdraws from a backup without seals, and from one without proofs. */
const UNSEALED = ['accounts.json.roles', 'drill_schedules.schedule.every'];
const UNPROVEN = [
  'config_versions.json.interfaces',
  'config_versions.json.isEnabled',
  'config_versions.json.settings',
  'follow_up_contacts.token_hash',
  'report_schedules.account_id',
];
const ADOPTED: Readonly<Record<string, readonly string[]>> = {
  '1.0': [...UNSEALED, ...UNPROVEN],
  '1.1': UNPROVEN,
};

/** @param differences From `findDifferences`. */
export function listUnexpected(
  differences: readonly string[],
  format: string,
  how: 'migrated' | 'restored',
): readonly string[] {
  const migrated = [...MIGRATED, ...(format === '0.1' ? REWORDED : [])];
  if (how === 'migrated') return differences.filter((one) => !migrated.includes(one));
  const restored = new Set([...migrated, ...RESTORED, ...(ADOPTED[format] ?? [])]);
  return differences.filter((one) => {
    const [table = ''] = one.split('.');
    return !restored.has(one) && !REWRITTEN.includes(table) && findTable(table)?.restore !== 'never';
  });
}
