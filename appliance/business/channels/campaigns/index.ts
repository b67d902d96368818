/** The campaign service, as admin uses it. */
export {
  createCampaign,
  editCampaign,
  exportRecipients,
  getCampaign,
  listCampaigns,
  listRecipients,
} from './staff-campaigns.js';
export { acknowledgeNotice, cancelClinic, previewCancellation } from './clinic/staff-clinics.js';
