/** The follow-up service, as the panel uses it. */
export {
  enrolPatients,
  listEnrolments,
  listOpenLists,
  readOutcomes,
  stopEnrolment,
  viewEnrolment,
  withdrawReports,
} from './enrolment-views.js';
export { approvePlan, endPlan, listPlans, readLacking, savePlan, setEnrolling, startPlan } from './plans.js';
export { checkLinkTemplate, readFollowUpSettings, saveFollowUpSettings } from './settings.js';
