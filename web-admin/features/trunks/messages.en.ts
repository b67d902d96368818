/** English UI text for trunks and test calls. */
import type { zh } from './messages.zh.js';

export const en: Record<keyof typeof zh, string> = {
  'trunk.name': 'Trunk',
  'trunk.backupFor': 'Backup for {trunk}',
  'trunk.unknown': 'Unknown',
  'trunk.notAsked': 'Not checked',
  'trunk.up': 'Up',
  'trunk.down': 'Unreachable',
  'trunk.carrier': 'SIP server',
  'trunk.registration': 'Registration',
  'trunk.notNeeded': 'Not required',
  'trunk.notTried': 'Pending',
  'trunk.lines': 'Channels',
  'trunk.callerId': 'Caller ID',
  'trunk.drWay': 'DR failover',

  'drWay.registers': 'DR site registers',
  'drWay.overflow': 'Carrier overflow',
  'drWay.manual': 'Manual',

  'test.title': 'Emergency number test calls',
  'test.number': 'Number',
  'test.outcome': 'Last result',
  'test.at': 'Last run',
  'test.never': 'Not tested',
  'test.now': 'Test now',
  'test.done': 'Test call finished',
  'test.ok': 'Two-way audio OK, looped back in {ms} ms',
  'test.failures': '{count} consecutive failures',

  'testOutcome.notAnswered': 'No answer',
  'testOutcome.notReturned': 'Call did not loop back',
  'testOutcome.silentIn': 'No inbound audio',
  'testOutcome.silentOut': 'No outbound audio',
  'testOutcome.notSent': 'Not sent: check the media relay',
  'testOutcome.ok': 'OK',
};
