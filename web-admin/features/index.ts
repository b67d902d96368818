/**
 * The panel's features on the server, lowest first. A feature imports only the features listed before it;
 * .dependency-cruiser.cjs reads the order from this file.
 */
export { login } from './platform/login/feature.js';
export { accounts } from './platform/accounts/feature.js';
export { configVersions } from './platform/config-versions/feature.js';
export { userJobs } from './platform/user-jobs/feature.js';
export { alerts } from './platform/alerts/feature.js';
export { operations } from './platform/operations/feature.js';
export { archive } from './platform/archive/feature.js';
export { audit } from './platform/audit/feature.js';
export { seals } from './platform/seals/feature.js';

export { drills } from './site/drills/feature.js';
export { hardware } from './site/hardware/feature.js';
export { machines } from './site/machines/feature.js';
export { network } from './site/network/feature.js';
export { siteSettings } from './site/site-settings/feature.js';
export { membership } from './site/membership/feature.js';
export { addresses } from './site/addresses/feature.js';
export { drStatus } from './site/dr-status/feature.js';
export { promotion } from './site/promotion/feature.js';
export { backups } from './site/backups/feature.js';
export { endOfSupport } from './site/end-of-support/feature.js';
export { upgrade } from './site/upgrade/feature.js';
export { recovery } from './site/recovery/feature.js';
export { monitoring } from './site/monitoring/feature.js';

export { prompts } from './telephony/prompts/feature.js';
export { diagnosis } from './telephony/diagnosis/feature.js';
export { phones } from './telephony/phones/feature.js';
export { configFile } from './telephony/config-file/feature.js';
export { routing } from './telephony/routing/feature.js';
export { calendar } from './telephony/calendar/feature.js';
export { phoneBook } from './telephony/phone-book/feature.js';
export { flows } from './telephony/flows/feature.js';
export { calls } from './telephony/calls/feature.js';
export { lineTest } from './telephony/line-test/feature.js';
export { phoneCheck } from './telephony/phone-check/feature.js';
export { trunks } from './telephony/trunks/feature.js';
export { queueMetrics } from './telephony/queue-metrics/feature.js';
export { agents } from './telephony/agents/feature.js';
export { conference } from './telephony/conference/feature.js';

export { keys } from './recording/keys/feature.js';
export { recordingStorage } from './recording/recording-storage/feature.js';
export { retention } from './recording/retention/feature.js';
export { recordings } from './recording/recordings/feature.js';

export { his } from './patients/his/feature.js';
export { publicAddress } from './channels/public-address/feature.js';
export { campuses } from './patients/campuses/feature.js';
export { patientAccess } from './patients/access/feature.js';
export { screenPop } from './patients/screen-pop/feature.js';
export { triage } from './patients/triage/feature.js';
export { specialties } from './patients/specialties/feature.js';
export { desk } from './patients/desk/feature.js';
export { hisLink } from './patients/his-link/feature.js';
export { assistant } from './patients/assistant/feature.js';
export { speech } from './patients/speech/feature.js';
export { models } from './patients/models/feature.js';
export { consents } from './patients/consents/feature.js';
export { knowledge } from './patients/knowledge/feature.js';
export { insights } from './patients/insights/feature.js';
export { tickets } from './patients/tickets/feature.js';
export { tasks } from './patients/tasks/feature.js';
export { voicemail } from './patients/voicemail/feature.js';

export { emergencies } from './channels/emergencies/feature.js';
export { sms } from './channels/sms/feature.js';
export { articleSms } from './channels/article-sms/feature.js';
export { chat } from './channels/chat/feature.js';
export { inbox } from './channels/inbox/feature.js';
export { campaigns } from './channels/campaigns/feature.js';
export { clinicCancellations } from './channels/clinic-cancellations/feature.js';
export { programmes } from './channels/programmes/feature.js';
export { surge } from './channels/surge/feature.js';

export { qualifications } from './workforce/qualifications/feature.js';
export { people } from './workforce/people/feature.js';
export { supervision } from './workforce/supervision/feature.js';
export { quality } from './workforce/quality/feature.js';
export { reports } from './workforce/reports/feature.js';
export { staffing } from './workforce/staffing/feature.js';

export { risk } from './governance/risk/feature.js';
export { sharing } from './governance/sharing/feature.js';
export { accessReport } from './governance/access-report/feature.js';
export { cryptoProfile } from './governance/crypto-profile/feature.js';
export { keyRotation } from './governance/key-rotation/feature.js';
export { compliance } from './governance/compliance/feature.js';

export { goLive } from './console/go-live/feature.js';
export { overview } from './console/overview/feature.js';
// The operator's home shows parts of the two above.
export { nodes } from './site/nodes/feature.js';
export { settings } from './console/settings/feature.js';
export { departments } from './console/departments/feature.js';
export { storage } from './console/storage/feature.js';
export { setup } from './console/setup/feature.js';
export { metrics } from './console/metrics/feature.js';
export { contacts } from './console/contacts/feature.js';
export { outcomes } from './console/outcomes/feature.js';
export { workspace } from './console/workspace/feature.js';
export { approvals } from './console/approvals/feature.js';
