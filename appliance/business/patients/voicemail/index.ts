/** The voicemail service, as the panel uses it. */
export {
  checkMissedCalls,
  dismissCallback,
  dismissMissedCall,
  listMissedCalls,
  selectMissedCalls,
  type MissedCall,
} from './missed-calls.js';
export {
  getVoicemail,
  listVoicemails,
  listWaiting,
  markHandled,
  resolveVoicemailTicket,
  selectVoicemails,
  type Voicemail,
} from './voicemails.js';
