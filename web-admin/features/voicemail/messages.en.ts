/** English UI text for voicemail. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.voicemail': 'Voicemail',
  'voicemail.help':
    'Each message requests a callback in the queue of its department. Playing a message needs an approval and is audited, like any other recording.',
  'voicemail.open': 'Open ({count})',
  'voicemail.handled': 'Handled',
  'voicemail.none': 'No messages. Callers leave them in the voicemail step of an IVR flow.',
  'voicemail.time': 'Left at',
  'voicemail.callback': 'Callback',
  'voicemail.handledBy': 'Handled by',
  'voicemail.noAudio': 'No audio stored',
  'voicemail.listen': 'Listen',
  'voicemail.mark': 'Mark as handled',
  'voicemail.markSure': 'Mark this message as handled?',
  'voicemail.markAndCancel': 'Mark this message as handled and cancel its callback?',
  'voicemail.marked': 'Marked as handled',
  'voicemailCallback.none': 'Not requested',
  'voicemailCallback.waiting': 'Waiting',
  'voicemailCallback.calling': 'Calling',
  'voicemailCallback.done': 'Done',
  'voicemailCallback.givenUp': 'Not reached or cancelled',
  'step.voicemailStarted': 'Voicemail',
  'step.voicemailHandled': 'Voicemail handled',
  'recordingCause.voicemail': 'Voicemail',
  'recordingCause.voicemailEnded': 'End of the message',
  'audit.voicemailHandled': 'Voicemail marked as handled',
};
