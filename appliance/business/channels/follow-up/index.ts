/** The follow-up service, as the panel uses it. */
export { listEnrolments, readOutcomes, stopEnrolment, viewEnrolment } from './enrolment-views.js';
export { approvePlan, listPlans, savePlan, setEnrolling } from './plans.js';
export { checkLinkTemplate, readFollowUpSettings, saveFollowUpSettings } from './settings.js';
