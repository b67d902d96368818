import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.clinics': 'Clinics',
  'clinicMap.help':
    "Give each clinic and ward of the HIS to the departments that look after its patients. A department's reminders, call lists, clinic cancellations and follow-up plans reach only those patients. A change applies at once, also to what is running.",
  'clinicMap.notMapped':
    'No clinic is mapped yet. Running campaigns and plans continue, but only a duty manager can start a campaign, and no plan can be approved.',
  'clinicMap.allClinics': 'Departments that work for every clinic',
  'clinicMap.allClinicsHelp':
    'For example a central appointment desk. They also reach clinics that are added later, and records that name no clinic.',
  'clinicMap.clinic': 'Clinic or ward',
  'clinicMap.code': 'Code in the HIS',
  'clinicMap.departments': 'Departments',
  'clinicMap.departmentsHelp':
    'Without a department, only duty managers and the departments that work for every clinic reach its patients.',
  'clinicMap.unmapped': 'Not mapped',
  'clinicMap.hospitalOnly': 'Hospital-wide staff only',
  'clinicMap.saved': 'Saved. It applies at once.',
  'clinicMap.add': 'Add a clinic',
  'clinicMap.none':
    'Clinics appear here once the HIS has sent appointments or stays. You can also add one by its code.',
  'clinicMap.todo': 'Clinics to map to departments',
  'clinicMap.todoFirst': 'Clinics to map; until then, only duty managers start campaigns',
  'audit.clinicMapped': 'Mapped a clinic to departments',
  'audit.patientDetailsChanged': "The HIS changed a patient's details",
  'audit.patientDetailsLoaded': "Changed a patient's details with a file",
  'audit.patientNumberConfirmed': "Confirmed a patient's number",
  'audit.selfServiceUsed': 'The patient used self-service',
  'audit.patientAnswerWritten': "A patient's answer was passed to the HIS",
  'auditDetail.clinicDepartments': 'Departments: {value}',
  'auditDetail.changedDetail': 'Changed: {value}',
  'auditDetail.accessProof': 'Proof: {value}',
  'auditDetail.patientRequest': 'Request: {value}',
  'changedDetail.phone': 'Phone number',
  'changedDetail.birthDate': 'Date of birth',
  'changedDetail.idNumber': 'ID number',
  'changedDetail.merge': 'Merged with another record',
  'accessProof.agentsWord': "Only the agent's word, without an answered call",
  'accessProof.answeredCall': "An answered call to the patient's number",
  'accessProof.reply': "A reply from the patient's number",
  'accessProof.matched': 'Caller ID and personal details',
  'accessProof.verified': 'Personal details and an SMS code',
  'accessProof.checkedIdentity': 'Identity check',
  'patientRequest.appointments': 'Look up appointments',
  'patientRequest.reports': 'Look up reports',
  'patientRequest.reportLink': 'Send a report link',
  'patientRequest.confirm': 'Confirm an appointment',
  'patientRequest.cancel': 'Cancel an appointment',
  'patientRequest.book': 'Book an appointment',
  'patientRequest.http': 'Request to a hospital system',
  'patientRequest.consent': 'Consent form',
  'patientRequest.questionnaire': 'Questionnaire',
  'refusal.anonymousChat': 'The visitor has not entered an SMS code',
  'refusal.otherTranscript': 'The conversation belongs to another department',
  'refusal.clinicsNotMapped': 'The clinics are not mapped to departments yet',
  'refusal.otherClinic': "The patients are not those of the user's department",
  'error.PATIENT_ANONYMOUS_CHAT':
    'Patients cannot be looked up in an anonymous chat. Ask the visitor to look up an appointment in the chat, which sends an SMS code, or to call the hospital.',
  'error.PATIENT_OTHER_TRANSCRIPT':
    "Only the department that handled a conversation can read it. Transfer the contact there, or ask that department's supervisor.",
  'error.PATIENT_CLINICS_NOT_MAPPED':
    'A department cannot contact patients until the clinics are mapped to departments. Ask a duty manager to map them under Outreach > Clinics, or to start this for you.',
  'error.PATIENT_OTHER_DEPARTMENT':
    'These patients are not those of your department. Choose one of your own clinics. A duty manager can act for the whole hospital, or give a clinic to your department under Outreach > Clinics.',
  'accessProof.form': 'A signed or withdrawn form',
  'changedDetail.name': 'Name',
  'changedDetail.isDeceased': 'Whether the patient has died',
};
