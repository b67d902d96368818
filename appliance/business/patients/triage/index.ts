/** The clinical review of triage, as the panel uses it. */
export { closeCase, listCases, planAddCase } from './cases.js';
export { approveDraft, readApproval, readDraft, removeExample, saveExample } from './versions.js';
