/**
 * Combines the UI text of all features. Keys have the form `family.word`, so that a value from the server, such as an
 * alarm code, can be looked up directly. The Chinese files define the keys; a missing or extra English key does not compile.
 *
 * Unit tests load this file in Node, which is why its imports end in `.js`.
 */
import { en as accountsEn } from '../features/platform/accounts/messages.en.js';
import { zh as accountsZh } from '../features/platform/accounts/messages.zh.js';
import { en as agentsEn } from '../features/telephony/agents/messages.en.js';
import { zh as agentsZh } from '../features/telephony/agents/messages.zh.js';
import { en as alertsEn } from '../features/platform/alerts/messages.en.js';
import { zh as alertsZh } from '../features/platform/alerts/messages.zh.js';
import { en as chatEn } from '../features/channels/chat/messages.en.js';
import { zh as chatZh } from '../features/channels/chat/messages.zh.js';
import { en as inboxEn } from '../features/channels/inbox/messages.en.js';
import { zh as inboxZh } from '../features/channels/inbox/messages.zh.js';
import { en as campaignsEn } from '../features/channels/campaigns/messages.en.js';
import { zh as campaignsZh } from '../features/channels/campaigns/messages.zh.js';
import { en as smsEn } from '../features/channels/sms/messages.en.js';
import { zh as smsZh } from '../features/channels/sms/messages.zh.js';
import { en as accessReportEn } from '../features/governance/access-report/messages.en.js';
import { zh as accessReportZh } from '../features/governance/access-report/messages.zh.js';
import { en as sharingEn } from '../features/governance/sharing/messages.en.js';
import { zh as sharingZh } from '../features/governance/sharing/messages.zh.js';
import { en as riskEn } from '../features/governance/risk/messages.en.js';
import { zh as riskZh } from '../features/governance/risk/messages.zh.js';
import { en as surgeEn } from '../features/channels/surge/messages.en.js';
import { zh as surgeZh } from '../features/channels/surge/messages.zh.js';
import { en as surveysEn } from '../features/channels/surveys/messages.en.js';
import { zh as surveysZh } from '../features/channels/surveys/messages.zh.js';
import { en as consentsEn } from '../features/patients/consents/messages.en.js';
import { zh as consentsZh } from '../features/patients/consents/messages.zh.js';
import { en as hisEn } from '../features/patients/his/messages.en.js';
import { zh as hisZh } from '../features/patients/his/messages.zh.js';
import { en as drStatusEn } from '../features/site/dr-status/messages.en.js';
import { zh as drStatusZh } from '../features/site/dr-status/messages.zh.js';
import { en as auditEn } from '../features/platform/audit/messages.en.js';
import { zh as auditZh } from '../features/platform/audit/messages.zh.js';
import { en as backupsEn } from '../features/site/backups/messages.en.js';
import { zh as backupsZh } from '../features/site/backups/messages.zh.js';
import { en as callsEn } from '../features/telephony/calls/messages.en.js';
import { zh as callsZh } from '../features/telephony/calls/messages.zh.js';
import { en as conferenceEn } from '../features/telephony/conference/messages.en.js';
import { zh as conferenceZh } from '../features/telephony/conference/messages.zh.js';
import { en as configVersionsEn } from '../features/platform/config-versions/messages.en.js';
import { zh as configVersionsZh } from '../features/platform/config-versions/messages.zh.js';
import { en as drillsEn } from '../features/site/drills/messages.en.js';
import { zh as drillsZh } from '../features/site/drills/messages.zh.js';
import { en as flowsEn } from '../features/telephony/flows/messages.en.js';
import { zh as flowsZh } from '../features/telephony/flows/messages.zh.js';
import { en as keysEn } from '../features/recording/keys/messages.en.js';
import { zh as keysZh } from '../features/recording/keys/messages.zh.js';
import { en as knowledgeEn } from '../features/patients/knowledge/messages.en.js';
import { zh as knowledgeZh } from '../features/patients/knowledge/messages.zh.js';
import { en as loginEn } from '../features/platform/login/messages.en.js';
import { zh as loginZh } from '../features/platform/login/messages.zh.js';
import { en as membershipEn } from '../features/site/membership/messages.en.js';
import { zh as membershipZh } from '../features/site/membership/messages.zh.js';
import { en as machinesEn } from '../features/site/machines/messages.en.js';
import { zh as machinesZh } from '../features/site/machines/messages.zh.js';
import { en as upgradeEn } from '../features/site/upgrade/messages.en.js';
import { zh as upgradeZh } from '../features/site/upgrade/messages.zh.js';
import { en as nodesEn } from '../features/site/nodes/messages.en.js';
import { zh as nodesZh } from '../features/site/nodes/messages.zh.js';
import { en as operationsEn } from '../features/platform/operations/messages.en.js';
import { zh as operationsZh } from '../features/platform/operations/messages.zh.js';
import { en as overviewEn } from '../features/console/overview/messages.en.js';
import { zh as overviewZh } from '../features/console/overview/messages.zh.js';
import { en as phonesEn } from '../features/telephony/phones/messages.en.js';
import { zh as phonesZh } from '../features/telephony/phones/messages.zh.js';
import { en as configFileEn } from '../features/telephony/config-file/messages.en.js';
import { zh as configFileZh } from '../features/telephony/config-file/messages.zh.js';
import { en as promotionEn } from '../features/site/promotion/messages.en.js';
import { zh as promotionZh } from '../features/site/promotion/messages.zh.js';
import { en as ticketsEn } from '../features/patients/tickets/messages.en.js';
import { zh as ticketsZh } from '../features/patients/tickets/messages.zh.js';
import { en as voicemailEn } from '../features/patients/voicemail/messages.en.js';
import { zh as voicemailZh } from '../features/patients/voicemail/messages.zh.js';
import { en as promptsEn } from '../features/telephony/prompts/messages.en.js';
import { zh as promptsZh } from '../features/telephony/prompts/messages.zh.js';
import { en as qualificationsEn } from '../features/workforce/qualifications/messages.en.js';
import { zh as qualificationsZh } from '../features/workforce/qualifications/messages.zh.js';
import { en as qualityEn } from '../features/workforce/quality/messages.en.js';
import { zh as qualityZh } from '../features/workforce/quality/messages.zh.js';
import { en as queueMetricsEn } from '../features/telephony/queue-metrics/messages.en.js';
import { zh as queueMetricsZh } from '../features/telephony/queue-metrics/messages.zh.js';
import { en as supervisionEn } from '../features/workforce/supervision/messages.en.js';
import { zh as supervisionZh } from '../features/workforce/supervision/messages.zh.js';
import { en as reportsEn } from '../features/workforce/reports/messages.en.js';
import { zh as reportsZh } from '../features/workforce/reports/messages.zh.js';
import { en as cryptoProfileEn } from '../features/governance/crypto-profile/messages.en.js';
import { en as keyRotationEn } from '../features/governance/key-rotation/messages.en.js';
import { zh as cryptoProfileZh } from '../features/governance/crypto-profile/messages.zh.js';
import { zh as keyRotationZh } from '../features/governance/key-rotation/messages.zh.js';
import { en as complianceEn } from '../features/governance/compliance/messages.en.js';
import { zh as complianceZh } from '../features/governance/compliance/messages.zh.js';
import { en as retentionEn } from '../features/recording/retention/messages.en.js';
import { zh as retentionZh } from '../features/recording/retention/messages.zh.js';
import { en as recordingsEn } from '../features/recording/recordings/messages.en.js';
import { zh as recordingsZh } from '../features/recording/recordings/messages.zh.js';
import { en as routingEn } from '../features/telephony/routing/messages.en.js';
import { zh as routingZh } from '../features/telephony/routing/messages.zh.js';
import { en as screenPopEn } from '../features/patients/screen-pop/messages.en.js';
import { zh as screenPopZh } from '../features/patients/screen-pop/messages.zh.js';
import { en as settingsEn } from '../features/console/settings/messages.en.js';
import { zh as settingsZh } from '../features/console/settings/messages.zh.js';
import { en as setupEn } from '../features/console/setup/messages.en.js';
import { zh as setupZh } from '../features/console/setup/messages.zh.js';
import { en as sealsEn } from '../features/platform/seals/messages.en.js';
import { zh as sealsZh } from '../features/platform/seals/messages.zh.js';
import { en as speechEn } from '../features/patients/speech/messages.en.js';
import { zh as speechZh } from '../features/patients/speech/messages.zh.js';
import { en as staffingEn } from '../features/workforce/staffing/messages.en.js';
import { zh as staffingZh } from '../features/workforce/staffing/messages.zh.js';
import { en as storageEn } from '../features/recording/recording-storage/messages.en.js';
import { zh as storageZh } from '../features/recording/recording-storage/messages.zh.js';
import { en as trunksEn } from '../features/telephony/trunks/messages.en.js';
import { zh as trunksZh } from '../features/telephony/trunks/messages.zh.js';
import { en as sharedEn } from './messages.en.js';
import { zh as sharedZh } from './messages.zh.js';

export const zh = {
  ...sharedZh,
  ...accountsZh,
  ...agentsZh,
  ...alertsZh,
  ...hisZh,
  ...chatZh,
  ...inboxZh,
  ...campaignsZh,
  ...smsZh,
  ...accessReportZh,
  ...sharingZh,
  ...riskZh,
  ...sealsZh,
  ...surgeZh,
  ...surveysZh,
  ...consentsZh,
  ...drStatusZh,
  ...auditZh,
  ...backupsZh,
  ...callsZh,
  ...conferenceZh,
  ...configVersionsZh,
  ...drillsZh,
  ...flowsZh,
  ...keysZh,
  ...knowledgeZh,
  ...loginZh,
  ...membershipZh,
  ...upgradeZh,
  ...machinesZh,
  ...nodesZh,
  ...operationsZh,
  ...overviewZh,
  ...phonesZh,
  ...configFileZh,
  ...promotionZh,
  ...promptsZh,
  ...ticketsZh,
  ...voicemailZh,
  ...qualificationsZh,
  ...qualityZh,
  ...queueMetricsZh,
  ...supervisionZh,
  ...reportsZh,
  ...retentionZh,
  ...cryptoProfileZh,
  ...keyRotationZh,
  ...complianceZh,
  ...recordingsZh,
  ...routingZh,
  ...screenPopZh,
  ...settingsZh,
  ...setupZh,
  ...speechZh,
  ...staffingZh,
  ...storageZh,
  ...trunksZh,
};

export type TextKey = keyof typeof zh;

export const en: Readonly<Record<TextKey, string>> = {
  ...sharedEn,
  ...accountsEn,
  ...agentsEn,
  ...alertsEn,
  ...hisEn,
  ...chatEn,
  ...inboxEn,
  ...campaignsEn,
  ...smsEn,
  ...accessReportEn,
  ...sharingEn,
  ...riskEn,
  ...sealsEn,
  ...surgeEn,
  ...surveysEn,
  ...consentsEn,
  ...drStatusEn,
  ...auditEn,
  ...backupsEn,
  ...callsEn,
  ...conferenceEn,
  ...configVersionsEn,
  ...drillsEn,
  ...flowsEn,
  ...keysEn,
  ...knowledgeEn,
  ...loginEn,
  ...membershipEn,
  ...upgradeEn,
  ...machinesEn,
  ...nodesEn,
  ...operationsEn,
  ...overviewEn,
  ...phonesEn,
  ...configFileEn,
  ...promotionEn,
  ...promptsEn,
  ...ticketsEn,
  ...voicemailEn,
  ...qualificationsEn,
  ...qualityEn,
  ...queueMetricsEn,
  ...supervisionEn,
  ...reportsEn,
  ...retentionEn,
  ...cryptoProfileEn,
  ...keyRotationEn,
  ...complianceEn,
  ...recordingsEn,
  ...routingEn,
  ...screenPopEn,
  ...settingsEn,
  ...setupEn,
  ...speechEn,
  ...staffingEn,
  ...storageEn,
  ...trunksEn,
};
