import type { TrackedConversation } from '#appliance/business/channels/inbox/conversation-store.js';
import {
  decideOutcomeNeed,
  findEmergencyWait,
  isOfferedTo,
} from '#appliance/business/channels/inbox/emergency-replies.js';
import { cases } from '#test/support/cases.js';

type Given = Partial<TrackedConversation>;

/** The emergency began at 1 s, the patient wrote again at 2 s, and agent 1 got it at 3 s. */
const conversationOf = (given: Given) =>
  ({
    state: 'active',
    agent: '1',
    callback: null,
    isUnresolved: 1,
    isReplied: 0,
    hasWritten: 0,
    emergencyWallMs: 1000,
    patientWaitsWallMs: 2000,
    unansweredWallMs: 3000,
    ...given,
  }) as TrackedConversation;
const ANSWERED = { unansweredWallMs: null, patientWaitsWallMs: null };

cases("the wait of an emergency's patient", (given: Given) => findEmergencyWait(conversationOf(given)), [
  ["counts from the patient's message, not from the assignment", {}, 2000],
  ['counts from the emergency at the earliest', { emergencyWallMs: 2500 }, 2500],
  ['counts from the assignment if the patient has not written since', { patientWaitsWallMs: null }, 3000],
  ['goes on in the queue', { ...ANSWERED, state: 'queued' }, 1000],
  ['ends with a reply', ANSWERED, null],
  ['ends with an outcome', { isUnresolved: 0 }, null],
]);

cases(
  'an emergency conversation is offered',
  ({ to = '2', atMs, ...given }: Given & { to?: string; atMs: number }) =>
    isOfferedTo(conversationOf(given), to, atMs),
  [
    ['at once from the queue', { state: 'queued', atMs: 3000 }, true],
    ['to no colleague within 6 s of the assignment', { atMs: 8999 }, false],
    ['to colleagues after 6 s without a first reply', { atMs: 9000 }, true],
    ['no earlier than 6 s after it became an emergency', { emergencyWallMs: 4000, atMs: 9999 }, false],
    ['to no colleague within 30 s of a later message', { hasWritten: 1, atMs: 32_999 }, false],
    ['to colleagues after 30 s without a later reply', { hasWritten: 1, atMs: 33_000 }, true],
    ['never to its own agent', { to: '1', atMs: 99_000 }, false],
    ['not after a reply', { ...ANSWERED, atMs: 99_000 }, false],
    ['not after an outcome', { state: 'queued', isUnresolved: 0, atMs: 99_000 }, false],
  ],
);

cases('the outcome of a conversation', (given: Given) => decideOutcomeNeed(conversationOf(given)), [
  ['is required while the patient has no reply', {}, 'required'],
  ['is required although a callback was offered', { callback: 'offered' }, 'required'],
  ['is not needed once the emergency is closed', { isUnresolved: 0 }, 'none'],
  ['can be recorded after the end', { state: 'ended' }, 'optional'],
  [
    'is required after a reply, if there is no number to call',
    { isReplied: 1, callback: 'offered' },
    'required',
  ],
  [
    'can be recorded if the patient has asked to be called',
    { isReplied: 1, callback: 'requested' },
    'optional',
  ],
]);
