/** English UI text for the queue metrics. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'metric.offered': 'Offered',
  'metric.answered': 'Answered',
  'metric.abandoned': 'Abandoned',
  'metric.other': 'Other',
  'metric.serviceLevel': 'Service level',
  'metric.abandonment': 'Abandonment',
  'metric.asa': 'ASA',
  'metric.longestWait': 'Longest wait',
  'metric.belowTarget': 'Below target',

  'metricHelp.offered':
    'Calls that entered a queue and are no longer waiting. A transfer to another queue counts again. An overflowed call counts for the department that was asked for. Calls that end in the IVR and outgoing callbacks do not count.',
  'metricHelp.abandoned':
    'The caller hung up after waiting {seconds} s or longer. An earlier hang-up is a short abandon, usually a wrong number.',
  'metricHelp.serviceLevel':
    'Calls answered within the target time ÷ (offered − short abandons). In a total, each call is measured against the target time of its department.',
  'metricHelp.abandonment': 'Abandoned ÷ (offered − short abandons).',
  'metricHelp.asa': 'Average speed of answer: the mean wait of the answered calls.',
  'metricHelp.longestWait':
    'The longest finished wait today, answered or not. “Oldest waiting” shows the callers who are still in the queue.',
  'metricHelp.other':
    'Short abandons, callers who chose a callback or voicemail, and calls ended by a queue timeout or a fault. All but the short abandons lower the service level.',

  'today.serviceLevel': 'Call service level today',
  'today.abandonment': 'Calls abandoned today',
  'today.longestWait': 'Longest call wait today',
  'today.scope':
    'Calls since midnight, measured from entering a queue. Reports also count chats and SMS, and Contacts includes the IVR and the recording notice in a wait.',
  'today.queueLevel': 'SL',
  'today.queueAbandonment': 'aband.',
  'today.chart': 'Today’s calls by half hour',
  'today.chartFailed': 'The chart could not be loaded. The rest of this page is not affected.',
  'today.unavailable':
    'Today’s figures cannot be read at the moment. Retrying automatically; calls are not affected.',
  'today.definitions': 'Definitions',
  'today.definitionsIntro':
    '“Today” begins at midnight ({zone}). The figures come from the CDRs and are updated every 10 to 20 s. A wait lasts from entering the queue until the answer or hang-up. It includes ringing, but not the IVR or a completed recording notice.',

  'target.column': 'Target',
  'target.value': '{percent}% / {seconds} s',
  'target.title': 'Service level target: {department}',
  'target.percent': 'Share of calls to answer (%)',
  'target.seconds': 'Target time (seconds)',
  'target.help': 'Today’s figures are recalculated with the new target.',
  'audit.serviceTargetChanged': 'Service level target changed',
  'auditDetail.serviceTarget': 'Target: {value}',
};
