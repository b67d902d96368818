/** English UI text for the supervisor console and requests for help. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'nav.supervisor': 'Console',
  'console.title': 'Supervisor console',
  'console.oldest': 'Oldest waiting',
  'console.duties': 'Departments and skills',
  'console.call': 'Call',
  'console.force': 'Set state',
  'console.forced': '{name} has been set to “{state}”',
  'console.forcedAfterCall': '{name} will be set to “{state}” after this call',
  'console.missedCalls': 'Missed calls',
  'console.noAgents': 'Your departments have no agents yet. Select Add agent.',
  'console.noDepartments':
    'Your account has no departments. Ask the security administrator to assign them under Users.',

  'help.ask': 'Ask for help',
  'help.cancel': 'Cancel help',
  'help.waiting': 'Waiting for a supervisor',
  'help.asks': 'Help requested: {name}',
  'help.open': 'Open the supervisor console',
  'help.acknowledge': 'Acknowledge',
  'help.acknowledgedBy': 'Acknowledged by {name}',

  'error.PANEL_OTHER_DEPARTMENT':
    'This agent does not belong only to your departments. Ask the duty manager to make the change.',
  'audit.agentStateForced': 'Agent state forced',
  'audit.helpRequested': 'Help requested',
  'audit.helpCancelled': 'Help request cancelled',
  'audit.helpAcknowledged': 'Help request acknowledged',
  'auditDetail.forcedState': 'State: {value}',
  'emergencyAlert.ownHold': 'Your emergency caller is still on hold. Return to the call now.',
  'emergencyAlert.held':
    'Ext. {seat} has kept an emergency caller on hold for over a minute. Check with the agent.',
  'emergencyAlert.unanswered':
    'Nobody is answering an emergency call. Get someone to an emergency phone now.',
};
