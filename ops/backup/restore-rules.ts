/**
 * How each table is restored (docs/adr/0058). For a table that is not named here, the missing rows are added and the
 * others are kept.
 */
import type { MergeRule } from '#cluster/dr/salvage.js';
import type { Row } from '#cluster/store/store-port.js';
import type { ApprovalRecord } from '#cluster/store/identity/identity-port.js';

/** These tables describe the present, or have their own procedure. */
export const NOT_COPIED: readonly string[] = [
  'accounts',
  'backup_keys',
  'campaign_counts',
  'config_versions',
  'consent_links',
  'drill_marker',
  'flow_drafts',
  'his_identity_checks',
  'his_lookup',
  'his_messages',
  'panel_nodes',
  'phone_approvals',
  'provisioning_requests',
  'replica_checks',
  'replica_samples',
  // The triggers of the restored tables have the reports rolled up again.
  'report_agent_days',
  'report_days',
  'report_half_hours',
  'report_labels',
  'report_periods',
  'report_segments',
  'report_trunk_days',
  'risk_revision',
  'schema_version',
  'sealed_rows',
  'seat_logins',
  'sip_login_failures',
  'site_lease',
  'site_merges',
  'change_revisions',
  'sms_parts',
  'sms_receipts',
  'sms_submissions',
  'sms_unmatched_receipts',
  'survey_links',
];

/** Settings, whose rows return to the backup's. Rows that were added later stay. */
export const SETTINGS: readonly string[] = [
  'alert_channels',
  'backup_settings',
  'department_settings',
  'drill_schedules',
  'failback_setting',
  'qualification_settings',
  'ticket_targets',
];

/** These protect recordings and accounts, so they are restored before anything else. */
export const PROTECTIONS: readonly string[] = [
  'legal_holds',
  'raised_classes',
  'session_revocations',
  'approval_keys',
];

/** Orders the versions of a row, in addition to the rules of cluster/dr/salvage.ts. The later version stays. */
export const VERSIONS: Readonly<Record<string, Omit<MergeRule, 'since'>>> = {
  approvals: { version: ['revision'] },
};

const PLANNED = 'SELECT fingerprint FROM key_destructions WHERE certificate IS NULL';

/**
 * Removes unfinished work from the copy of the backup. It has been finished or cancelled since, and must not start
 * again. In particular, a planned destruction could erase a recording that has since been placed on hold.
 */
export const DROP_UNFINISHED: readonly string[] = [
  "DELETE FROM operations WHERE state IN ('running', 'undoing')",
  `DELETE FROM key_destruction_calls WHERE fingerprint IN (${PLANNED})`,
  'DELETE FROM key_destructions WHERE certificate IS NULL',
  'DELETE FROM expired_recordings WHERE erased_wall_ms IS NULL AND call_id NOT IN (SELECT call_id FROM key_destruction_calls)',
  // The HIS may have received these since, so only an operator may send them again.
  "UPDATE his_outbox SET state = 'unknown', problem = 'restored from a backup' WHERE state IN ('waiting', 'sending')",
  "UPDATE sms_messages SET state = 'unknown', problem = 'restored from a backup' WHERE state IN ('waiting', 'sending')",
  "UPDATE outbound_calls SET state = 'unknown', problem = 'restored from a backup' WHERE state IN ('waiting', 'calling')",
  "UPDATE conversations SET state = 'ended', ended_by = 'timeout', ended_wall_ms = changed_wall_ms, callback = NULL WHERE state <> 'ended'",
  'UPDATE report_schedules SET due_wall_ms = 0',
  "UPDATE surges SET ended_wall_ms = COALESCE(ended_wall_ms, started_wall_ms), notified = 'end'",
  `UPDATE campaign_recipients SET news = NULL, delivery_id = NULL, state = 'unknown', result = 'noOutcome',
    problem = 'restored from a backup' WHERE state IN ('waiting', 'queued', 'sent') OR result = 'held'`,
  `UPDATE campaigns SET state = iif(kind IN ('list', 'broadcast'), 'stopped', iif(state = 'running', 'paused', state))
    WHERE state NOT IN ('stopped', 'finished')`,
  "DELETE FROM retention_changes WHERE state = 'pending'",
  "DELETE FROM backup_settings WHERE name <> 'schedule'",
  "UPDATE alerts SET body = json_set(body, '$.clearedWallMs', raised_wall_ms) WHERE json_extract(body, '$.clearedWallMs') IS NULL",
];

/** Like `DROP_UNFINISHED`, for a sealed row that the store lacks. Returns undefined if it must not be restored. */
export function findRestorable(table: string, row: Row, nowWallMs: number): Row | undefined {
  if (table === 'approvals') {
    const approval = JSON.parse(String(row['json'])) as ApprovalRecord;
    // A review grants nothing. Any other approval may have been used or withdrawn since, or be forged.
    if (approval.kind === 'consoleOverride') return row;
    const expiresWallMs = Math.min(approval.expiresWallMs, Math.floor(nowWallMs));
    return { ...row, json: JSON.stringify({ ...approval, expiresWallMs }) };
  }
  if (table === 'operations' && (row['state'] === 'running' || row['state'] === 'undoing')) return undefined;
  // The backup may lack a revocation or a withdrawn consent, so a lost agreement needs two people's approval again.
  const isInForce = table === 'sharing_agreements' && row['revoked_wall_ms'] === null;
  return isInForce ? { ...row, hospital_signature: null, changed_wall_ms: 0 } : row;
}
