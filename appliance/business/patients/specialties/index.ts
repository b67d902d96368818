/** The specialty table, as the panel uses it (docs/administrator/assistant.md). */
export { listKnownClinics } from './known-clinics.js';
export { addDraftExample, approveSpecialties, readSpecialties, saveSpecialties } from './stored-table.js';
