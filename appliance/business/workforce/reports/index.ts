/** The report service. The panel words and lays out its results. */
export { planDay, planSegments } from './plan-roll-up.js';
export { countContacts, readContacts } from './read-contacts.js';
export { readReport } from './read-report.js';
export { readQueueRules, RollUp } from './roll-up.js';
export { Schedules, type ReportMailer } from './schedules.js';
