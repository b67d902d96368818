/** Programmes, as the panel uses them. */
export { findResponse } from './after-contact/read-responses.js';
export { countUnsentLinks } from './after-contact/survey-links.js';
export { readSurveySettings, saveSurveySettings } from './after-contact/survey-settings.js';
export { storeSurvey } from './after-contact/surveys.js';
export { listRemarks, readAllResults, readResults } from './results/read-results.js';
export {
  enrolPatients,
  listEnrolments,
  listOpenLists,
  readOutcomes,
  restartEnrolment,
  stopEnrolment,
  viewEnrolment,
  withdrawReports,
} from './enrolment-views.js';
export { approvePlan, endPlan, listPlans, readLacking, savePlan, setEnrolling, startPlan } from './plans.js';
export { checkLinkTemplate, readProgrammeSettings, saveProgrammeSettings } from './settings.js';
