/** The surge plan, as the panel uses it. The business process starts and ends it, because it has the load. */
export { readSurgePlan, saveSurgePlan } from './surge-plan-store.js';
export { readSurgeStatus } from './surge-status.js';
