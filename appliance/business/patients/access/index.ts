/** Patient access, as the panel uses it (docs/developer/patient-access.md). */
export { admit, findName, findRefs, refuse } from './admit.js';
export { LATE_NOTE_MS, type AgentCall } from './agent-call.js';
export { findAnsweredCall, findSupervisor } from './answered-call.js';
export {
  callPatientsOf,
  type CallPatients,
  findCallPatient,
  mayReadContact,
  maySearch,
  type Candidates,
} from './call-patients.js';
export type { DialReason } from './call-origins.js';
export { asUnknown, CallerIdentity } from './caller-identity.js';
export { readClinicMap, saveClinicMap, viewClinicMap } from './clinic-map.js';
export { readSelfServiceLimits, saveSelfServiceLimits } from './limit-settings.js';
export { decideConversationChoice } from './model/chosen-by.js';
export { previewReportRelease, readReportRelease, saveReportRelease } from './reports/release-settings.js';
