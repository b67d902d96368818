import { decideOutcome, isOutcomeOutdated } from '#appliance/call-control/calls/model/call-outcome.js';
import type { CallState, Leg } from '#appliance/call-control/calls/model/call-types.js';
import { cases } from '#test/support/cases.js';
import { AGENT, HELD, PATIENT, REQUEUED, SINCE_MS, TALKING } from '../../emergency/call-states.js';

interface Given {
  readonly call?: Partial<CallState>;
  readonly end?: { readonly legId?: string; readonly by?: 'network' | 'wardline' };
  readonly talkedMs?: number;
}

const FINISHED = { kind: 'conversation', by: AGENT.party };
const BY_AGENT = { legId: AGENT.legId };
const NODE: Leg = { ...AGENT, party: { kind: 'trunk', trunkId: 'node:b', number: '' } };
const CALLBACK = {
  direction: 'outbound',
  callback: {},
  caller: { ...AGENT, legId: 'c-0' },
  other: { ...PATIENT, legId: 'c-1' },
  conversation: { legId: 'c-0', sinceWallMs: SINCE_MS },
} as Partial<CallState>;

cases(
  'the end of a leg',
  ({ call, end, talkedMs = 60_000 }: Given) =>
    decideOutcome(
      { ...TALKING, conversation: { legId: AGENT.legId, sinceWallMs: SINCE_MS }, ...call },
      { kind: 'legEnded', legId: PATIENT.legId, by: 'party', ...end },
      SINCE_MS + talkedMs,
    ),
  [
    ['finishes an emergency after 2 s of conversation', { talkedMs: 2000 }, FINISHED],
    ['finishes it if the agent hangs up', { end: BY_AGENT }, FINISHED],
    ['leaves it open if the handset was only lifted', { talkedMs: 1999 }, undefined],
    ['leaves it open without audio', { call: { conversation: undefined } }, undefined],
    [
      'leaves it open if only an earlier helper has talked',
      { call: { conversation: { legId: 'c-9', sinceWallMs: 0 } } },
      undefined,
    ],
    ['leaves it open if the helper is no longer heard', { call: { unheardLegId: AGENT.legId } }, undefined],
    ['leaves it open if Wardline has ended the leg', { end: { by: 'wardline' } }, undefined],
    ['leaves it open if the network has ended the leg', { end: { by: 'network' } }, undefined],
    ['leaves it open if a third party leaves', { end: { legId: 'c-2' } }, undefined],
    ['leaves it open while the agent holds', { call: HELD }, undefined],
    [
      'leaves it open while the caller holds',
      { call: { caller: { ...PATIENT, isHolding: true } } },
      undefined,
    ],
    ['leaves it open during a consultation', { call: { consultation: {} as never } }, undefined],
    ['leaves it open while the caller waits', { call: { name: 'waiting', other: undefined } }, undefined],
    [
      'leaves it open if the caller gives up on a phone that is overdue',
      { call: { overdueLegId: AGENT.legId } },
      undefined,
    ],
    [
      'finishes it if the overdue phone itself hangs up',
      { call: { overdueLegId: AGENT.legId }, end: BY_AGENT },
      FINISHED,
    ],
    [
      'leaves a callback open within 10 s, as it may be a mailbox',
      { call: CALLBACK, talkedMs: 9999 },
      undefined,
    ],
    ['finishes a callback after 10 s', { call: CALLBACK, talkedMs: 10_000 }, FINISHED],
    [
      'leaves the decision to the node that has ended it',
      { call: { other: NODE }, end: BY_AGENT, talkedMs: 0 },
      { kind: 'moved' },
    ],
    ['leaves the outcome to the node that has talked', { call: { other: NODE } }, { kind: 'moved' }],
    [
      'leaves it open if the caller leaves before that node has talked',
      { call: { other: NODE }, talkedMs: 0 },
      undefined,
    ],
    ['is no outcome in an ordinary call', { call: { isEmergency: false } }, undefined],
  ],
);

cases(
  'an outcome that the agent has given',
  ([before, after]: readonly [CallState, CallState]) => isOutcomeOutdated(before, after),
  [
    ['lasts through a hold', [TALKING, HELD], false],
    ['lasts while the caller keeps ringing', [REQUEUED, REQUEUED], false],
    ['lasts until the call ends', [TALKING, { ...TALKING, name: 'ended' }], false],
    ['ends with a new emergency', [{ ...TALKING, isEmergency: false }, TALKING], true],
    ['ends when the caller needs another person', [TALKING, REQUEUED], true],
    ['ends when another person has the caller', [{ ...TALKING, name: 'connecting' }, TALKING], true],
  ],
);
