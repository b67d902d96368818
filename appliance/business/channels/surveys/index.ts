/** Surveys, as the panel uses them. */
export { findResponse, listResponses, readResults } from './read-results.js';
export { countUnsentLinks } from './survey-links.js';
export { readSurveySettings, saveSurveySettings } from './survey-settings.js';
