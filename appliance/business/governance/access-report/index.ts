/** The patient access report, as admin reads it. */
export { findAccesses } from './find-accesses.js';
