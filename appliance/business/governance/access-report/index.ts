/** The patient access report, as the panel reads it. */
export { findAccesses } from './find-accesses.js';
