/** The panel's features in the browser. */
export { login } from '../features/platform/login/ui/feature.ts';
export { accounts } from '../features/platform/accounts/ui/feature.ts';
export { userJobs } from '../features/platform/user-jobs/ui/feature.ts';
export { alerts } from '../features/platform/alerts/ui/feature.ts';

export { promotion } from '../features/site/promotion/ui/feature.ts';
export { recovery } from '../features/site/recovery/ui/feature.ts';
export { hardware } from '../features/site/hardware/ui/feature.ts';
export { addresses } from '../features/site/addresses/ui/feature.ts';
export { backups } from '../features/site/backups/ui/feature.ts';
export { network } from '../features/site/network/ui/feature.ts';
export { siteSettings } from '../features/site/site-settings/ui/feature.ts';
export { upgrade } from '../features/site/upgrade/ui/feature.ts';
export { monitoring } from '../features/site/monitoring/ui/feature.ts';
export { nodes } from '../features/site/nodes/ui/feature.ts';

export { prompts } from '../features/telephony/prompts/ui/feature.ts';
export { phones } from '../features/telephony/phones/ui/feature.ts';
export { trunks } from '../features/telephony/trunks/ui/feature.ts';
export { routing } from '../features/telephony/routing/ui/feature.ts';
export { calendar } from '../features/telephony/calendar/ui/feature.ts';
export { phoneBook } from '../features/telephony/phone-book/ui/feature.ts';
export { flows } from '../features/telephony/flows/ui/feature.ts';
export { calls } from '../features/telephony/calls/ui/feature.ts';

export { retention } from '../features/recording/retention/ui/feature.ts';
export { recordings } from '../features/recording/recordings/ui/feature.ts';

export { his } from '../features/patients/his/ui/feature.ts';
export { campuses } from '../features/patients/campuses/ui/feature.ts';
export { patientAccess } from '../features/patients/access/ui/feature.ts';
export { screenPop } from '../features/patients/screen-pop/ui/feature.ts';
export { triage } from '../features/patients/triage/ui/feature.ts';
export { specialties } from '../features/patients/specialties/ui/feature.ts';
export { desk } from '../features/patients/desk/ui/feature.ts';
export { hisLink } from '../features/patients/his-link/ui/feature.ts';
export { speech } from '../features/patients/speech/ui/feature.ts';
export { models } from '../features/patients/models/ui/feature.ts';
export { consents } from '../features/patients/consents/ui/feature.ts';
export { knowledge } from '../features/patients/knowledge/ui/feature.ts';
export { insights } from '../features/patients/insights/ui/feature.ts';
export { tickets } from '../features/patients/tickets/ui/feature.ts';
export { tasks } from '../features/patients/tasks/ui/feature.ts';
export { voicemail } from '../features/patients/voicemail/ui/feature.ts';

export { emergencies } from '../features/channels/emergencies/ui/feature.ts';
export { sms } from '../features/channels/sms/ui/feature.ts';
export { publicAddress } from '../features/channels/public-address/ui/feature.ts';
export { chat } from '../features/channels/chat/ui/feature.ts';
export { inbox } from '../features/channels/inbox/ui/feature.ts';
export { campaigns } from '../features/channels/campaigns/ui/feature.ts';
export { programmes } from '../features/channels/programmes/ui/feature.ts';
export { surge } from '../features/channels/surge/ui/feature.ts';

export { qualifications } from '../features/workforce/qualifications/ui/feature.ts';
export { people } from '../features/workforce/people/ui/feature.ts';
export { supervision } from '../features/workforce/supervision/ui/feature.ts';
export { quality } from '../features/workforce/quality/ui/feature.ts';
export { reports } from '../features/workforce/reports/ui/feature.ts';
export { staffing } from '../features/workforce/staffing/ui/feature.ts';

export { risk } from '../features/governance/risk/ui/feature.ts';
export { sharing } from '../features/governance/sharing/ui/feature.ts';
export { keyRotation } from '../features/governance/key-rotation/ui/feature.ts';
export { compliance } from '../features/governance/compliance/ui/feature.ts';

export { goLive } from '../features/console/go-live/ui/feature.ts';
export { overview } from '../features/console/overview/ui/feature.ts';
export { settings } from '../features/console/settings/ui/feature.ts';
export { departments } from '../features/console/departments/ui/feature.ts';
export { storage } from '../features/console/storage/ui/feature.ts';
export { setup } from '../features/console/setup/ui/feature.ts';
export { contacts } from '../features/console/contacts/ui/feature.ts';
export { outcomes } from '../features/console/outcomes/ui/feature.ts';
export { workspace } from '../features/console/workspace/ui/feature.ts';
export { approvals } from '../features/console/approvals/ui/feature.ts';
