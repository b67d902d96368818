/** What the hospital's systems may learn of an audit entry or an alarm. A value is left out unless it is listed here. */
import { isPartnerActor } from '#appliance/business/base/model/audit-actors.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import { SEVERITY, type SyslogMessage } from '#cluster/outbound/syslog.js';
import type { Alarm } from '#web-admin/site-state/site-snapshot.js';
import { describeAlarm } from '../../platform/alerts/model/alarm-text.js';
import type { Parts } from './feature.js';

const ACTIONS_ON_ACCOUNTS = new Set([
  'accountAdded',
  'accountChanged',
  'accountConfirmed',
  'accountVouchedFor',
  'sessionsRevoked',
]);

const ALARM_PARAMS = new Set(
  `all approvalCategory approverRoles channel count daemon date days department drill from holder homeNodeId index kept
  logId lost node nodes of percent phones port ports seconds serial service siteSettings status tables to trunk trunks version`.split(
    /\s+/,
  ),
);

/** Subjects and details name patients, calls and numbers. The log and index lead an auditor to the whole entry. */
export function auditMessageOf(
  { identity }: Parts,
  entry: AuditEntry,
  log: string,
  index: number,
): SyslogMessage {
  const { wallMs, actor, action, subject, outcome, detail } = entry;
  const { cache, approvalRules } = identity.options;
  const { kind = '' } = detail;
  return {
    kind: 'audit',
    severity: outcome === 'done' ? SEVERITY.info : SEVERITY.warning,
    wallMs,
    fields: {
      log,
      index,
      action,
      outcome,
      user: isPartnerActor(actor) ? actor : cache.findAccount(actor)?.name,
      account: ACTIONS_ON_ACCOUNTS.has(action) ? subject : undefined,
      approval: action.startsWith('approval') && approvalRules.has(kind) ? kind : undefined,
    },
  };
}

export function alarmTextOf({ messages }: Parts, { code, params }: Pick<Alarm, 'code' | 'params'>): string {
  const shown = Object.entries(params).map(
    ([name, value]) => [name, ALARM_PARAMS.has(name) ? value : '*'] as const,
  );
  return describeAlarm({ code, params: Object.fromEntries(shown) }, messages.en, String).title;
}
