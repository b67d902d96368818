/** The survey results, as admin reads them. */
export { findResponse, listResponses, readResults } from './read-results.js';
