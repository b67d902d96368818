/** The voicemail service, as the panel uses it. */
export { dismissCallback, dismissMissedCall, listMissedCalls, type MissedCall } from './missed-calls.js';
export {
  getVoicemail,
  listVoicemails,
  listWaiting,
  markHandled,
  resolveVoicemailTicket,
  type Voicemail,
} from './voicemails.js';
