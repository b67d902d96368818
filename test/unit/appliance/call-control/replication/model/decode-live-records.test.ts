import { adoptCall } from '#appliance/call-control/calls/model/adopt-call.js';
import {
  readCall,
  readQueueEntry,
  readSeat,
} from '#appliance/call-control/replication/model/decode-live-records.js';
import { assert, spec } from '#test/support/spec.js';

const NOW_MS = 1_700_000_000_000;
const leg = (count: number, more: object = {}): object => ({
  legId: `c-${String(count)}`,
  party: { kind: 'seat', seatId: `s${String(count)}` },
  sdp: 'v=0',
  isAnswered: true,
  isHolding: false,
  ...more,
});
/** The smallest call record that any release could have written. */
const CALL = { callId: 'c', homeNodeId: 'a', name: 'talking', caller: leg(0), other: leg(1) };

function stateAfterAdoption(record: object): string {
  const state = readCall(record);
  return state === undefined ? 'nobody' : adoptCall(state, new Set(['c-0', 'c-1']), NOW_MS).state.name;
}

spec('decoding live state from another release', (it) => {
  it("fills in defaults for a call's missing fields", () => {
    assert.is(stateAfterAdoption(CALL), 'talking');
    const { ringing, queuePosition, mediaCallId, joinsFailed } = readCall(CALL) ?? {};
    assert.equal([ringing, queuePosition, mediaCallId, joinsFailed], [{}, undefined, 'c', 0]);
  });

  it('keeps two parties connected when the state or party kind is unknown', () => {
    assert.is(stateAfterAdoption({ ...CALL, name: 'conference', floor: { of: 'c-1' } }), 'talking');
    const assistant = leg(1, { party: { kind: 'assistant', model: 'x' } });
    assert.is(stateAfterAdoption({ ...CALL, name: 'assisted', other: assistant }), 'talking');
  });

  it("keeps the caller's queue position and drops unknown ringing targets", () => {
    const ringing = {
      'c-1': { legId: 'c-1', target: { kind: 'pager', id: 'p' }, hasRung: true },
      'c-3': { legId: 'c-3' },
      'c-2': { legId: 'c-2', target: { kind: 'seat', seatId: 's' }, hasRung: true },
    };
    const queuePosition = { departmentId: 'reception', arrivedWallMs: 5 };
    const state = readCall({ ...CALL, name: 'triaged', other: undefined, queuePosition, ringing });
    assert.is(state?.name, 'waiting');
    assert.equal(Object.keys(state?.ringing ?? {}), ['c-2']);
    assert.equal(
      [state?.queuePosition?.priority, state?.queuePosition?.skills, state?.queuePosition?.arrivedWallMs],
      [0, [], 5],
    );
  });

  it('preserves unknown fields for the release that understands them', () => {
    const { sentiment } = (readCall({ ...CALL, sentiment: 'calm' }) ?? {}) as { readonly sentiment?: string };
    assert.is(sentiment, 'calm');
  });

  it('rejects calls and queue entries that lack required fields', () => {
    for (const record of [{ ...CALL, caller: undefined }, {}, null, 7, { ...CALL, caller: {} }])
      assert.is(readCall(record), undefined);
    for (const record of [{ callId: 'c' }, null, 'x']) assert.is(readQueueEntry(record), undefined);
  });

  it("fills in defaults for a queue entry's missing fields", () => {
    const record = { callId: 'c', departmentId: 'reception', arrivedWallMs: 5, mediaNode: 'a', mood: 1 };
    const entry = readQueueEntry(record);
    assert.equal(
      [entry?.enteredWallMs, entry?.priority, entry?.offersMade, entry?.skippedUntil],
      [5, 0, 0, {}],
    );
  });

  it('sets an agent in an unknown state to not ready', () => {
    const state = { name: 'training', agentId: '1001', sinceWallMs: 5 };
    const seat = readSeat('s1', { state, bindings: [{ uri: 'sip:1@h', untilWallMs: 9 }, { uri: 7 }, null] });
    assert.equal([seat.state.name, seat.state.agentId, seat.state.seatId], ['notReady', '1001', 's1']);
    assert.equal(
      seat.bindings.map(({ uri, cseq }) => [uri, cseq]),
      [['sip:1@h', 0]],
    );
    assert.is(readSeat('s1', undefined).state.name, 'loggedOut');
  });
});
