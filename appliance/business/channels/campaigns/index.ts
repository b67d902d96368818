/** The campaign service, as the panel uses it. */
export { readCampaign, readCampaigns } from './read-campaigns.js';
export {
  controlCampaign,
  createCampaign,
  editCampaign,
  exportRecipients,
  getCampaign,
  identifyList,
  listAuthors,
  listCampaigns,
  listRecipients,
  needsApprovalToStart,
  startBroadcast,
  type WithApproval,
} from './staff-campaigns.js';
export {
  acknowledgeNotice,
  cancelClinic,
  listSessions,
  previewCancellation,
} from './clinic/staff-clinics.js';
