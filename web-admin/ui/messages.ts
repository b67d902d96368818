/**
 * Combines the UI text of all features. Keys have the form `family.word`, so that a value from the server, such as an
 * alarm code, can be looked up directly. The Chinese files define the keys; a missing or extra English key does not compile.
 *
 * Unit tests load this file in Node, which is why its imports end in `.js`.
 */
import { en as accountsEn } from '../features/accounts/messages.en.js';
import { zh as accountsZh } from '../features/accounts/messages.zh.js';
import { en as agentsEn } from '../features/agents/messages.en.js';
import { zh as agentsZh } from '../features/agents/messages.zh.js';
import { en as alertsEn } from '../features/alerts/messages.en.js';
import { zh as alertsZh } from '../features/alerts/messages.zh.js';
import { en as chatEn } from '../features/chat/messages.en.js';
import { zh as chatZh } from '../features/chat/messages.zh.js';
import { en as inboxEn } from '../features/inbox/messages.en.js';
import { zh as inboxZh } from '../features/inbox/messages.zh.js';
import { en as campaignsEn } from '../features/campaigns/messages.en.js';
import { zh as campaignsZh } from '../features/campaigns/messages.zh.js';
import { en as smsEn } from '../features/sms/messages.en.js';
import { zh as smsZh } from '../features/sms/messages.zh.js';
import { en as accessReportEn } from '../features/access-report/messages.en.js';
import { zh as accessReportZh } from '../features/access-report/messages.zh.js';
import { en as sharingEn } from '../features/sharing/messages.en.js';
import { zh as sharingZh } from '../features/sharing/messages.zh.js';
import { en as riskEn } from '../features/risk/messages.en.js';
import { zh as riskZh } from '../features/risk/messages.zh.js';
import { en as surgeEn } from '../features/surge/messages.en.js';
import { zh as surgeZh } from '../features/surge/messages.zh.js';
import { en as surveysEn } from '../features/surveys/messages.en.js';
import { zh as surveysZh } from '../features/surveys/messages.zh.js';
import { en as consentsEn } from '../features/consents/messages.en.js';
import { zh as consentsZh } from '../features/consents/messages.zh.js';
import { en as hisEn } from '../features/his/messages.en.js';
import { zh as hisZh } from '../features/his/messages.zh.js';
import { en as drStatusEn } from '../features/dr-status/messages.en.js';
import { zh as drStatusZh } from '../features/dr-status/messages.zh.js';
import { en as auditEn } from '../features/audit/messages.en.js';
import { zh as auditZh } from '../features/audit/messages.zh.js';
import { en as backupsEn } from '../features/backups/messages.en.js';
import { zh as backupsZh } from '../features/backups/messages.zh.js';
import { en as callsEn } from '../features/calls/messages.en.js';
import { zh as callsZh } from '../features/calls/messages.zh.js';
import { en as conferenceEn } from '../features/conference/messages.en.js';
import { zh as conferenceZh } from '../features/conference/messages.zh.js';
import { en as configVersionsEn } from '../features/config-versions/messages.en.js';
import { zh as configVersionsZh } from '../features/config-versions/messages.zh.js';
import { en as drillsEn } from '../features/drills/messages.en.js';
import { zh as drillsZh } from '../features/drills/messages.zh.js';
import { en as flowsEn } from '../features/flows/messages.en.js';
import { zh as flowsZh } from '../features/flows/messages.zh.js';
import { en as keysEn } from '../features/keys/messages.en.js';
import { zh as keysZh } from '../features/keys/messages.zh.js';
import { en as knowledgeEn } from '../features/knowledge/messages.en.js';
import { zh as knowledgeZh } from '../features/knowledge/messages.zh.js';
import { en as loginEn } from '../features/login/messages.en.js';
import { zh as loginZh } from '../features/login/messages.zh.js';
import { en as membershipEn } from '../features/membership/messages.en.js';
import { zh as membershipZh } from '../features/membership/messages.zh.js';
import { en as machinesEn } from '../features/machines/messages.en.js';
import { zh as machinesZh } from '../features/machines/messages.zh.js';
import { en as upgradeEn } from '../features/upgrade/messages.en.js';
import { zh as upgradeZh } from '../features/upgrade/messages.zh.js';
import { en as nodesEn } from '../features/nodes/messages.en.js';
import { zh as nodesZh } from '../features/nodes/messages.zh.js';
import { en as operationsEn } from '../features/operations/messages.en.js';
import { zh as operationsZh } from '../features/operations/messages.zh.js';
import { en as overviewEn } from '../features/overview/messages.en.js';
import { zh as overviewZh } from '../features/overview/messages.zh.js';
import { en as phonesEn } from '../features/phones/messages.en.js';
import { zh as phonesZh } from '../features/phones/messages.zh.js';
import { en as configFileEn } from '../features/config-file/messages.en.js';
import { zh as configFileZh } from '../features/config-file/messages.zh.js';
import { en as promotionEn } from '../features/promotion/messages.en.js';
import { zh as promotionZh } from '../features/promotion/messages.zh.js';
import { en as ticketsEn } from '../features/tickets/messages.en.js';
import { zh as ticketsZh } from '../features/tickets/messages.zh.js';
import { en as voicemailEn } from '../features/voicemail/messages.en.js';
import { zh as voicemailZh } from '../features/voicemail/messages.zh.js';
import { en as promptsEn } from '../features/prompts/messages.en.js';
import { zh as promptsZh } from '../features/prompts/messages.zh.js';
import { en as qualificationsEn } from '../features/qualifications/messages.en.js';
import { zh as qualificationsZh } from '../features/qualifications/messages.zh.js';
import { en as qualityEn } from '../features/quality/messages.en.js';
import { zh as qualityZh } from '../features/quality/messages.zh.js';
import { en as queueMetricsEn } from '../features/queue-metrics/messages.en.js';
import { zh as queueMetricsZh } from '../features/queue-metrics/messages.zh.js';
import { en as supervisionEn } from '../features/supervision/messages.en.js';
import { zh as supervisionZh } from '../features/supervision/messages.zh.js';
import { en as reportsEn } from '../features/reports/messages.en.js';
import { zh as reportsZh } from '../features/reports/messages.zh.js';
import { en as cryptoProfileEn } from '../features/crypto-profile/messages.en.js';
import { en as keyRotationEn } from '../features/key-rotation/messages.en.js';
import { zh as cryptoProfileZh } from '../features/crypto-profile/messages.zh.js';
import { zh as keyRotationZh } from '../features/key-rotation/messages.zh.js';
import { en as complianceEn } from '../features/compliance/messages.en.js';
import { zh as complianceZh } from '../features/compliance/messages.zh.js';
import { en as retentionEn } from '../features/retention/messages.en.js';
import { zh as retentionZh } from '../features/retention/messages.zh.js';
import { en as recordingsEn } from '../features/recordings/messages.en.js';
import { zh as recordingsZh } from '../features/recordings/messages.zh.js';
import { en as routingEn } from '../features/routing/messages.en.js';
import { zh as routingZh } from '../features/routing/messages.zh.js';
import { en as screenPopEn } from '../features/screen-pop/messages.en.js';
import { zh as screenPopZh } from '../features/screen-pop/messages.zh.js';
import { en as settingsEn } from '../features/settings/messages.en.js';
import { zh as settingsZh } from '../features/settings/messages.zh.js';
import { en as setupEn } from '../features/setup/messages.en.js';
import { zh as setupZh } from '../features/setup/messages.zh.js';
import { en as sealsEn } from '../features/seals/messages.en.js';
import { zh as sealsZh } from '../features/seals/messages.zh.js';
import { en as speechEn } from '../features/speech/messages.en.js';
import { zh as speechZh } from '../features/speech/messages.zh.js';
import { en as staffingEn } from '../features/staffing/messages.en.js';
import { zh as staffingZh } from '../features/staffing/messages.zh.js';
import { en as storageEn } from '../features/recording-storage/messages.en.js';
import { zh as storageZh } from '../features/recording-storage/messages.zh.js';
import { en as trunksEn } from '../features/trunks/messages.en.js';
import { zh as trunksZh } from '../features/trunks/messages.zh.js';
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
