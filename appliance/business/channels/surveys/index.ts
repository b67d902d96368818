/** The survey results, as admin reads them. */
export { listResponses, readResults } from './read-results.js';
