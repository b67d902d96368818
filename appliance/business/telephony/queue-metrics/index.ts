/** Queue visits and service level targets, as admin uses them. */
export { readVisits } from './read-visits.js';
export { loadServiceTargets, saveServiceTarget } from './service-targets.js';
