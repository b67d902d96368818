import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.clinicCancellations': 'Clinic cancellations',
  'clinic.help':
    "When a doctor's session is cancelled, each patient is told by SMS, then by an automated call, then by an agent, until the patient has acknowledged it.",
  'clinic.new': 'Cancel a clinic',
  'clinic.none': 'No clinic has been cancelled.',
  'clinic.session': 'Session',
  'clinic.day': 'Day',
  'clinic.doctor': 'Doctor',
  'clinic.part': 'Time of day',
  'clinic.noDoctor': 'Doctor unknown',
  'clinic.chooseUnknown':
    'The HIS has not said whose patients these are. Check in the HIS, and select those of the doctor whose session is cancelled. Only they are notified.',
  'clinic.chooseUncertain':
    'Appointments that may be with this doctor: {count}. The HIS gives no doctor for them, or only a name that another doctor may share. Check in the HIS, and select the patients to notify.',
  'clinic.uncertain': 'Doctor uncertain',
  'clinic.noSessions': 'The HIS has sent no appointments for this day.',
  'clinic.incomplete':
    'The HIS sends no feed, so only patients who have been looked up are listed. Compare with the HIS, and contact the others with a CSV reminder list.',
  'clinic.noPatients': 'This doctor has no appointments at this time of day.',
  'clinic.noSms': 'No SMS can be sent, so the patients are called at once.',
  'clinic.firstStep': 'First contact',
  'clinic.cancelledInHis': 'Cancelled in the HIS',
  'clinic.includesCancelled': 'Also notify those already cancelled in the HIS ({count})',
  'clinic.waitMinutes': 'Wait for a reply (minutes)',
  'clinic.callsAtNight': 'Also call between 21:00 and 07:00',
  'clinic.start': 'Notify patients ({count})',
  'clinic.hisHelp':
    'Wardline changes nothing in the HIS. Close the session there, so that it takes no more bookings.',
  'clinic.withdraw': 'Withdraw',
  'clinic.withdrawSure':
    'No more patients are notified, and the reminders that are not due yet will go out. Those already notified are not told that the session takes place.',
  'clinic.unreachableHelp':
    'Not reached: {count}. Try another way, or tell the clinic to expect them. Then select Informed.',
  'clinic.step': 'Step',
  'clinic.steps':
    'Awaiting an SMS: {sms}. Awaiting a reply or an automated call: {call}. In the agents’ call list: {agent}.',
  'clinic.todo': 'Patients not told of a cancelled clinic',
  'clinic.all': 'All',
  'clinic.informedSure': 'Has this patient been told?',
  'clinicPart.morning': 'Morning',
  'clinicPart.afternoon': 'Afternoon',
  'clinicPart.wholeDay': 'Whole day',
  'noticeOutcome.pending': 'Being notified',
  'noticeOutcome.acknowledged': 'Acknowledged',
  'noticeOutcome.unreachable': 'Unreachable',
  'noticeOutcome.notNeeded': 'No notice needed',
  'audit.clinicPreviewed': 'Listed the patients of a session',
  'audit.clinicCancelled': 'Started a clinic cancellation',
  'audit.clinicPatientInformed': 'Recorded that a patient knows of a clinic cancellation',
};
