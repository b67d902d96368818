/** The contract of all panel API routes. The server registers no API route that is not listed here. */
import { ACCOUNTS_API } from '../features/platform/accounts/api.js';
import { ALERTS_API } from '../features/platform/alerts/api.js';
import { CHAT_API } from '../features/channels/chat/api.js';
import { CAMPAIGNS_API } from '../features/channels/campaigns/api.js';
import { SMS_API } from '../features/channels/sms/api.js';
import { ACCESS_REPORT_API } from '../features/governance/access-report/api.js';
import { SHARING_API } from '../features/governance/sharing/api.js';
import { RISK_API } from '../features/governance/risk/api.js';
import { SURGE_API } from '../features/channels/surge/api.js';
import { SURVEYS_API } from '../features/channels/surveys/api.js';
import { CONSENTS_API } from '../features/patients/consents/api.js';
import { HIS_API } from '../features/patients/his/api.js';
import { DR_STATUS_API } from '../features/site/dr-status/api.js';
import { METRICS_API } from '../features/console/metrics/api.js';
import { AUDIT_API } from '../features/platform/audit/api.js';
import { BACKUPS_API } from '../features/site/backups/api.js';
import { CALLS_API } from '../features/telephony/calls/api.js';
import { CRYPTO_PROFILE_API } from '../features/governance/crypto-profile/api.js';
import { KEY_ROTATION_API } from '../features/governance/key-rotation/api.js';
import { COMPLIANCE_API } from '../features/governance/compliance/api.js';
import { CONFERENCE_API } from '../features/telephony/conference/api.js';
import type { PartOf } from './endpoint.js';
import { STAFF_API } from '../features/telephony/agents/api.js';
import { CONFIG_FILE_API } from '../features/telephony/config-file/api.js';
import { DEVICES_API } from '../features/telephony/phones/api.js';
import { DRILLS_API } from '../features/site/drills/api.js';
import { FLOWS_API } from '../features/telephony/flows/api.js';
import { KEYS_API } from '../features/recording/keys/api.js';
import { KNOWLEDGE_API } from '../features/patients/knowledge/api.js';
import { MACHINES_API } from '../features/site/machines/api.js';
import { UPGRADE_API } from '../features/site/upgrade/api.js';
import { OPERATIONS_API } from '../features/platform/operations/api.js';
import { RETENTION_API } from '../features/recording/retention/api.js';
import { MEMBERSHIP_API } from '../features/site/membership/api.js';
import { PROMOTION_API } from '../features/site/promotion/api.js';
import { PROMPTS_API } from '../features/telephony/prompts/api.js';
import { QUALIFICATIONS_API } from '../features/workforce/qualifications/api.js';
import { QUALITY_API } from '../features/workforce/quality/api.js';
import { REPORTS_API } from '../features/workforce/reports/api.js';
import { QUEUE_METRICS_API } from '../features/telephony/queue-metrics/api.js';
import { SUPERVISION_API } from '../features/workforce/supervision/api.js';
import { STAFFING_API } from '../features/workforce/staffing/api.js';
import { VOICEMAIL_API } from '../features/patients/voicemail/api.js';
import { RECORDING_STORAGE_API } from '../features/recording/recording-storage/api.js';
import { RECORDINGS_API } from '../features/recording/recordings/api.js';
import { ROUTING_API } from '../features/telephony/routing/api.js';
import { INBOX_API } from '../features/channels/inbox/api.js';
import { SCREEN_POP_API } from '../features/patients/screen-pop/api.js';
import { SESSION_API } from '../features/platform/login/api.js';
import { SETTINGS_API } from '../features/console/settings/api.js';
import { SEALS_API } from '../features/platform/seals/api.js';
import { SPEECH_API } from '../features/patients/speech/api.js';
import { SITE_API } from '../features/site/nodes/api.js';
import { TICKETS_API } from '../features/patients/tickets/api.js';

export const CONTRACT = {
  ...SESSION_API,
  ...ACCOUNTS_API,
  ...ALERTS_API,
  ...HIS_API,
  ...CHAT_API,
  ...SMS_API,
  ...ACCESS_REPORT_API,
  ...SHARING_API,
  ...RISK_API,
  ...SEALS_API,
  ...SURGE_API,
  ...SURVEYS_API,
  ...CONSENTS_API,
  ...CAMPAIGNS_API,
  ...DR_STATUS_API,
  ...METRICS_API,
  ...AUDIT_API,
  ...BACKUPS_API,
  ...SITE_API,
  ...CALLS_API,
  ...CONFERENCE_API,
  ...DRILLS_API,
  ...FLOWS_API,
  ...KEYS_API,
  ...KNOWLEDGE_API,
  ...MACHINES_API,
  ...UPGRADE_API,
  ...OPERATIONS_API,
  ...RETENTION_API,
  ...CRYPTO_PROFILE_API,
  ...KEY_ROTATION_API,
  ...COMPLIANCE_API,
  ...RECORDINGS_API,
  ...ROUTING_API,
  ...DEVICES_API,
  ...CONFIG_FILE_API,
  ...SETTINGS_API,
  ...RECORDING_STORAGE_API,
  ...MEMBERSHIP_API,
  ...QUALIFICATIONS_API,
  ...QUALITY_API,
  ...QUEUE_METRICS_API,
  ...REPORTS_API,
  ...SUPERVISION_API,
  ...PROMOTION_API,
  ...SPEECH_API,
  ...PROMPTS_API,
  ...TICKETS_API,
  ...STAFFING_API,
  ...VOICEMAIL_API,
  ...INBOX_API,
  ...SCREEN_POP_API,
  ...STAFF_API,
} as const;

export type Contract = typeof CONTRACT;
export type ContractKey = keyof Contract;
export type ApiResponse<K extends ContractKey> = PartOf<Contract[K], 'response'>;
export type Params<K extends ContractKey> = PartOf<Contract[K], 'params'>;
export type Query<K extends ContractKey> = PartOf<Contract[K], 'query'>;
export type Body<K extends ContractKey> = PartOf<Contract[K], 'body'>;
