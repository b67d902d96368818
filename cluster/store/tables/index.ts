/** Lists the files of this folder. The migrations and the table catalogue both derive from this list. */
import { ACCOUNTS_TABLES } from './accounts.js';
import { ARCHIVE_TABLES } from './archive.js';
import { ASSISTANT_FACTS_TABLES } from './assistant-facts.js';
import { AUDIT_TABLES } from './audit.js';
import { BACKUPS_TABLES } from './backups.js';
import { CALLS_TABLES } from './calls.js';
import { CAMPAIGNS_TABLES } from './campaigns.js';
import { CHANGES_TABLES } from './changes.js';
import { CONFIG_TABLES } from './config.js';
import { CONSENTS_TABLES } from './consents.js';
import { CONTACT_LIMIT_TABLES } from './contact-limit.js';
import { CONVERSATIONS_TABLES } from './conversations.js';
import { DESK_TABLES } from './desk.js';
import { DIALER_TABLES } from './dialer.js';
import { EMERGENCIES_TABLES } from './emergencies.js';
import { PROGRAMME_TABLES } from './programmes.js';
import { HIS_TABLES } from './his.js';
import { INSIGHTS_TABLES } from './insights.js';
import { KEY_CUSTODY_TABLES } from './key-custody.js';
import { KNOWLEDGE_TABLES } from './knowledge.js';
import { MONITORING_TABLES } from './monitoring.js';
import { OPERATIONS_TABLES } from './operations.js';
import { PHONES_TABLES } from './phones.js';
import { QUALIFICATIONS_TABLES } from './qualifications.js';
import { RECORDINGS_TABLES } from './recordings.js';
import { REPORTS_TABLES } from './reports.js';
import { RISK_TABLES } from './risk.js';
import { SCREEN_POP_TABLES } from './screen-pop.js';
import { SEALS_TABLES } from './seals.js';
import { SHARING_TABLES } from './sharing.js';
import { SELF_SERVICE_TABLES } from './self-service.js';
import { SIP_TRACES_TABLES } from './sip-traces.js';
import { SITE_TABLES } from './site.js';
import { SMS_TABLES } from './sms.js';
import { STAFFING_TABLES } from './staffing.js';
import { SUPERVISION_TABLES } from './supervision.js';
import { SURGE_TABLES } from './surge.js';
import { SURVEYS_TABLES } from './surveys.js';
import { TASKS_TABLES } from './tasks.js';
import { TICKETS_TABLES } from './tickets.js';
import { TRIAGE_TABLES } from './triage.js';
import { WRITE_RECEIPTS_TABLES } from './write-receipts.js';

/** Add a feature at the end: the baseline and the `beforeRestore` statements run in this order. */
export const FEATURE_TABLES = [
  CALLS_TABLES,
  CONFIG_TABLES,
  ACCOUNTS_TABLES,
  AUDIT_TABLES,
  RECORDINGS_TABLES,
  KEY_CUSTODY_TABLES,
  SHARING_TABLES,
  TICKETS_TABLES,
  SEALS_TABLES,
  PHONES_TABLES,
  OPERATIONS_TABLES,
  HIS_TABLES,
  SITE_TABLES,
  SMS_TABLES,
  DIALER_TABLES,
  CONVERSATIONS_TABLES,
  KNOWLEDGE_TABLES,
  SCREEN_POP_TABLES,
  SUPERVISION_TABLES,
  SURVEYS_TABLES,
  REPORTS_TABLES,
  QUALIFICATIONS_TABLES,
  SURGE_TABLES,
  CAMPAIGNS_TABLES,
  STAFFING_TABLES,
  RISK_TABLES,
  CONSENTS_TABLES,
  BACKUPS_TABLES,
  MONITORING_TABLES,
  CHANGES_TABLES,
  TRIAGE_TABLES,
  CONTACT_LIMIT_TABLES,
  ARCHIVE_TABLES,
  DESK_TABLES,
  SELF_SERVICE_TABLES,
  PROGRAMME_TABLES,
  INSIGHTS_TABLES,
  ASSISTANT_FACTS_TABLES,
  WRITE_RECEIPTS_TABLES,
  EMERGENCIES_TABLES,
  SIP_TRACES_TABLES,
  TASKS_TABLES,
] as const;
