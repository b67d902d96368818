import { adoptCall } from '#appliance/call-control/calls/model/adopt-call.js';
import type {
  CallEffect,
  CallEvent,
  CallState,
  QueuePosition,
  Target,
} from '#appliance/call-control/calls/model/call-types.js';
import { nextCallState, openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import { assert, spec } from '#test/support/spec.js';

const NOW_MS = 1_700_000_000_000;
const queuePosition = (trigger?: string): QueuePosition => ({
  departmentId: 'reception',
  priority: 0,
  skills: [],
  arrivedWallMs: NOW_MS - 5000,
  trigger,
});
const seat = (seatId: string): Target => ({ kind: 'seat', seatId });

/** Returns the call after these events, as stored in live state. */
function past(...events: readonly CallEvent[]): CallState {
  const party = { kind: 'trunk', trunkId: 'main', number: '1' } as const;
  const attributes = {
    callId: 'c',
    sipCallId: 'i',
    homeNodeId: 'a',
    mediaCallId: 'm',
    sdp: 'offer',
    dialled: '1',
    party,
  };
  let state = openCall({ ...attributes, direction: 'inbound' }, NOW_MS - 6000);
  for (const event of events) ({ state } = nextCallState(state, event, NOW_MS));
  return JSON.parse(JSON.stringify(state)) as CallState;
}

function format(effects: readonly CallEffect[]): string {
  return effects
    .flatMap((effect): string[] => {
      if (effect.kind === 'note') return effect.step.kind === 'adopted' ? ['adopted'] : [];
      const { legId = '', seatId = '' } = effect as { readonly legId?: string; readonly seatId?: string };
      return [[effect.kind, legId, seatId].filter((word) => word !== '').join(' ')];
    })
    .join(', ');
}

const adopt = (state: CallState, ...alive: readonly string[]): string =>
  format(adoptCall(state, new Set(alive), NOW_MS).effects);

const waiting = (): CallState =>
  past({ kind: 'queued', queuePosition: queuePosition() }, { kind: 'callerAnswered' });
const ringing: readonly CallEvent[] = [
  { kind: 'queued', queuePosition: queuePosition() },
  { kind: 'callerAnswered' },
  { kind: 'seatOffered', offerId: 'o', seatId: 's1' },
];
const answered: readonly CallEvent[] = [...ringing, { kind: 'legAnswered', legId: 'c-1', sdp: 'answer' }];
const talking: readonly CallEvent[] = [
  ...answered,
  { kind: 'offerGranted', offerId: 'o', seatId: 's1' },
  { kind: 'joined', legId: 'c-1' },
];

spec('adoptCall', (it) => {
  it('re-enqueues a waiting call and restarts music on hold', () => {
    assert.is(adopt(waiting(), 'c-0'), 'adopted, enqueue, startMusic c-0');
    assert.is(
      adoptCall(waiting(), new Set(['c-0']), NOW_MS).state.queuePosition?.arrivedWallMs,
      NOW_MS - 5000,
    );
  });

  it('leaves a ringing queue call for the ACD to offer again', () => {
    const { state, effects } = adoptCall(past(...ringing), new Set(['c-0']), NOW_MS);
    assert.equal(state.ringing, {});
    assert.is(format(effects), 'adopted, enqueue, startMusic c-0');
  });

  it('rings a directly dialled target again on a new leg', () => {
    const internal = past(...talking, {
      kind: 'transferRequested',
      legId: 'c-1',
      isReferred: true,
      to: seat('s2'),
    });
    assert.is(adopt(internal, 'c-0', 'c-1'), 'adopted, seatBusy s1, unblockMedia, startMusic c-0, ring c-3');
  });

  it('resumes a connected call and marks its seat busy', () => {
    assert.is(adopt(past(...talking), 'c-0', 'c-1'), 'adopted, seatBusy s1');
  });

  it('restarts music on hold for the held party', () => {
    const held = past(...talking, { kind: 'legRenegotiated', legId: 'c-1', sdp: 'hold', isHold: true });
    assert.is(adopt(held, 'c-0', 'c-1'), 'adopted, seatBusy s1, unblockMedia, startMusic c-0');
  });

  it('ends the call and hangs up the seat if the caller has gone', () => {
    const { state, effects } = adoptCall(past(...talking), new Set(['c-1']), NOW_MS);
    assert.is(state.endReason, 'completed');
    assert.is(format(effects), 'adopted, seatBusy s1, endLeg c-1, seatFree s1, close');
  });

  it('bridges a seat that had just answered', () => {
    assert.is(adopt(past(...answered), 'c-0', 'c-1'), 'adopted, seatBusy s1, unblockMedia, join c-1');
  });

  it('re-enqueues the call if the seat that had just answered is gone', () => {
    const recorded = adopt(past(...answered), 'c-0');
    assert.is(
      recorded,
      'adopted, seatBusy s1, seatFree s1, enqueue, startMusic c-0, enqueue, startMusic c-0',
    );
  });

  it('resumes an unanswered call when its INVITE is redelivered', () => {
    const emergency = past(
      { kind: 'queued', queuePosition: queuePosition('number') },
      { kind: 'seatOffered', offerId: 'o', seatId: 's1' },
    );
    const { state, effects } = adoptCall(emergency, new Set(), NOW_MS);
    assert.is(format(effects), 'adopted');
    const back = nextCallState(state, { kind: 'callerBack', isAnswered: false }, NOW_MS);
    assert.is(format(back.effects), 'enqueue, ringBack');
    assert.equal(back.state.ringing, {});
  });

  it("treats a call answered in the previous process's last moment as answered", () => {
    const ordinary = past({ kind: 'queued', queuePosition: queuePosition(undefined) });
    const { state } = adoptCall(ordinary, new Set(), NOW_MS);
    const back = nextCallState(state, { kind: 'callerBack', isAnswered: true }, NOW_MS);
    assert.is(format(back.effects), 'enqueue, startMusic c-0');
    assert.ok(back.state.caller.isAnswered);
  });

  it('ends a waiting call that has no queue position or target', () => {
    const lost = { ...waiting(), queuePosition: undefined };
    assert.is(adoptCall(lost, new Set(['c-0']), NOW_MS).state.endReason, 'internalError');
  });
});
