import type { PhoneObservations } from '#cluster/contracts/phone-check.js';
import { judgeStep } from '#web-admin/features/telephony/phone-check/model/judge-step.js';
import { cases } from '#test/support/cases.js';

const HEARD = { wasEchoed: true, isConfirmed: true };

cases<readonly [Parameters<typeof judgeStep>[0], Partial<PhoneObservations>]>(
  'a step of the phone check',
  ([step, seen]) => {
    const { isFinal, finding = 'passed' } = judgeStep(step, { call: 'up', ...seen }, '*99');
    return isFinal ? finding : `waits, else ${finding}`;
  },
  [
    ['passes when the call is answered', ['call', {}], 'passed'],
    [
      'waits while the phone rings',
      ['call', { call: 'calling', wasRinging: true }],
      'waits, else notAnswered',
    ],
    [
      'blames the path for a timeout without ringing',
      ['call', { call: 'failed', status: 408 }],
      'unreachable',
    ],
    ['blames SRTP for a 488', ['call', { call: 'failed', status: 488 }], 'encryption'],
    ['blames do-not-disturb for a 480 without ringing', ['call', { call: 'failed', status: 480 }], 'refused'],
    [
      'reports a 480 after ringing as unanswered',
      ['call', { call: 'failed', status: 480, wasRinging: true }],
      'notAnswered',
    ],
    ['blames forwarding for a 302', ['call', { call: 'failed', status: 302 }], 'forwarded'],
    ['passes the echo with audio and key 1', ['echo', HEARD], 'passed'],
    ['does not pass the echo on key 1 alone', ['echo', { isConfirmed: true }], 'waits, else noAudio'],
    ['does not pass the echo on audio alone', ['echo', { wasEchoed: true }], 'waits, else notConfirmed'],
    ['fails when the call has ended', ['echo', { call: 'none' }], 'hungUp'],
    ['does not pass a hold that was never signalled', ['hold', HEARD], 'waits, else noHold'],
    [
      'does not pass a hold without its resume',
      ['hold', { ...HEARD, hold: 'held' }],
      'waits, else notResumed',
    ],
    ['passes a hold with audio after the resume', ['hold', { ...HEARD, hold: 'resumed' }], 'passed'],
    ['passes a code that arrives whole', ['emergency', { dialled: '*99' }], 'passed'],
    ['blames the dial plan for a code that is cut', ['emergency', { dialled: '*9' }], 'cutShort'],
    ['waits for a code after the call has ended', ['emergency', { call: 'none' }], 'waits, else notDialled'],
    ['waits for the REFER of a transfer', ['transfer', {}], 'waits, else noTransfer'],
  ],
);
