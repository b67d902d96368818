/** English UI text for conferences and call monitoring. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'conference.add': 'Conference',
  'conference.title': 'Add to the call',
  'conference.help':
    'You keep talking to the caller while the phone rings. If you hang up first, the caller stays with the person you added.',
  'conference.recorded': 'This call is being recorded. Tell the person who joins.',
  'conference.ring': 'Call',
  'conference.onCall': 'On-call doctor',
  'conference.noOnCall': 'No on-call number is set for this department',
  'conference.ringing': '{name}: ringing',
  'conference.joined': '{name}: joined',
  'conference.failed': '{name}: not reached ({reason})',
  'conference.remove': 'Hang up {name}',
  'conference.whisper': 'A supervisor is whispering; the caller cannot hear it',
  'conference.barge': 'A supervisor has joined the call',
  'conference.mixerDown': 'Mixer down: only the caller and the agent hear each other until it is back',
  'monitor.title': 'Monitor extension {extension}',
  'monitorMode.listen': 'Listen',
  'monitorMode.whisper': 'Whisper',
  'monitorMode.barge': 'Barge',
  'monitorHelp.listen': 'Neither the agent nor the caller hears you',
  'monitorHelp.whisper': 'Only the agent hears you',
  'monitorHelp.barge': 'The agent and the caller hear you',
  'monitor.stop': 'Stop',
  'monitor.pickUp': 'Pick up {extension}',
  'monitor.mixerDown': 'Mixer down',
  'monitor.phone': 'Your desk phone',
  'monitor.phoneHelp':
    'This phone rings. Your name, the mode and the phone are written to the audit log first.',
  'monitor.noPhones':
    'No phone is free. It must be registered, and no other agent may be taking calls on it.',
  'monitor.start': 'Ring my phone',
  'rule.onCallNumber': 'On-call doctor',
  'rule.onCallNumberHelp': 'An extension or a phone number. Agents add it to a call with one click.',
  'step.guestDialled': 'Conference: dialled',
  'step.guestJoined': 'Conference: joined',
  'step.guestFailed': 'Conference: not reached',
  'step.guestLeft': 'Conference: left',
  'step.guestTookOver': 'Conference: replaced the agent',
  'audit.guestAdded': 'Party added to a call',
  'audit.onCallAdded': 'On-call doctor added to a call',
  'audit.callMonitored': 'Call monitored live',
  'audit.monitoringFailed': 'Monitoring not started',
  'auditDetail.guest': 'Number: {value}',
  'auditDetail.monitoredSeat': "Agent's extension: {value}",
  'auditDetail.monitorPhone': "Supervisor's phone: {value}",
  'alarm.calls.mixerUnreachable':
    'The mixer of node {node} does not respond; conferences and monitoring are unavailable',
  'alarm.calls.mixerUnreachable.next':
    'Callers and agents stay connected. Restart the mixer service under System → Nodes and check its log.',
  'daemonRole.mixer': 'Audio mixer for conferences and monitoring',
  'restart.effect.mixer':
    'Callers and agents stay connected. Other parties of a conference, and supervisors, lose audio for a few seconds.',
  'error.CONFERENCE_BAD_NUMBER':
    "Enter a colleague's extension or a phone number. A department's queue cannot join a conference.",
  'error.CONFERENCE_BARRED':
    "This seat may not call this number. Ask an administrator to check the outbound rules and the seat's permission.",
  'error.CONFERENCE_LIMIT': 'The limit of parties or external calls has been reached. Remove a party first.',
  'error.CONFERENCE_MIXER_DOWN':
    'The mixer does not respond, but the call continues. Try again in a few seconds, or transfer the call.',
  'error.CONFERENCE_NO_ON_CALL': 'No on-call number is set for this department. Add the doctor by number.',
  'error.CONFERENCE_NOT_CONNECTED':
    'The agent is not connected to this call. Wait until it is answered or transferred.',
  'error.CONFERENCE_PHONE_BUSY': 'That phone is already in a call. Hang it up, or choose another one.',
  'error.CONFERENCE_UNREACHABLE':
    'The phone is not registered, or no trunk has a free line. Choose another number.',
  'error.MONITOR_OTHER_DEPARTMENT': 'The call does not belong to one of your departments.',
  'error.MONITOR_NO_PHONE': 'Choose a phone at which no other agent is taking calls.',
};
