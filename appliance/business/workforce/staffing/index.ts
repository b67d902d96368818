/** The service of forecasts, rosters and routing suggestions. */
export type { StaffingContext } from './context.js';
export { Forecasts } from './forecasts.js';
export { readAgentStates, readSuggestions } from './history.js';
export { saveRosters } from './roster-store.js';
export { availabilitySetting, readRosterWeek, type Member } from './roster-week.js';
export {
  fillRoster,
  parseWeek,
  publishRoster,
  saveAvailability,
  saveRules,
  saveShifts,
  viewAdherence,
  viewOwnShifts,
  viewRoster,
} from './rosters.js';
