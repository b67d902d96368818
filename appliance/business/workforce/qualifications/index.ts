/** The service of licences and training. */
export type { QualificationContext } from './access.js';
export {
  listAttempts,
  planAttempt,
  planCourse,
  recordCompletion,
  saveCourse,
  submitQuiz,
  viewCourse,
  withdrawCompletion,
} from './courses.js';
export { qualificationErrors } from './errors.js';
export { decideLicence, openCertificate, recheckLicence, uploadLicence } from './licences.js';
export { readNotices, readOverview } from './overview.js';
export { planSetting, prepareLicence, retireQualifications } from './qualification-store.js';
export { findRegistry, readRegistryRevision, saveRegistry } from './registry.js';
export { endOverride, grantOverride, savePolicy, saveQueueRule } from './requirements.js';
export { QualificationUpkeep } from './upkeep.js';
