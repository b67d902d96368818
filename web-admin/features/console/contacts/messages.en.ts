import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'contacts.history': 'Contact history',
  'contacts.back': 'Back to the history',
  'contacts.channel': 'Channel',
  'contacts.from': 'From',
  'contacts.disposition': 'Disposition',
  'contacts.id': 'Contact ID',
  'contacts.export': 'Export calls (CSV)',
  'contacts.none': 'No matching contacts. Try a wider date range or fewer filters.',
  'contacts.wholeNumber': 'Chats and SMS are found only by the whole number.',
  'contacts.callsOnly': 'Your role sees calls. Supervisors and duty managers also see chats and SMS.',
  'contacts.related': 'Latest contacts of the same number or patient',
  'contacts.noRelated': 'No other contacts',
  'contacts.missing': 'This contact does not exist, has expired, or is outside your departments.',
  'contactKind.inbound': 'Inbound call',
  'contactKind.outbound': 'Outbound call',
  'contactKind.internal': 'Internal call',
  'audit.relatedContactsViewed': 'Viewed related contacts',
  'contacts.waited': 'Total wait',
  'contacts.waitedHelp':
    'The total wait includes the IVR and the recording notice. Overview and Reports count only the time in a queue.',
  'contacts.duration': 'Duration',
};
