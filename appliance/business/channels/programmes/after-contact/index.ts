/** Surveys, as the panel uses them. */
export { listResponses } from './read-responses.js';
export { countUnsentLinks } from './survey-links.js';
export { readSurveySettings, saveSurveySettings, sendsLinks } from './survey-settings.js';
