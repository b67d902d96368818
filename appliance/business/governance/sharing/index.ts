/** The data-sharing service, as the panel uses it. */
export {
  countersign,
  draftAgreement,
  findAgreementsOf,
  getAgreement,
  isUnsigned,
  listAgreements,
  readSharingFacts,
  revisePartner,
  revokeAgreement,
  signApproved,
  signedCopyOf,
  viewAgreement,
} from './agreements.js';
export { addConsent, getConsent, searchConsents, withdrawConsent } from './consents.js';
export type { SealedContext, SharingContext } from './context.js';
export { decideAccess, type AllowedRequest, type DataRequest } from './decide-access.js';
export { sharingErrors } from './errors.js';
export {
  actorOf,
  keysOf,
  parsePartner,
  readPartners,
  savePartner,
  viewPartner,
  type Partner,
} from './partners.js';
export { findContactIds, getPatient } from './patients.js';
