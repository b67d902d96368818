import { adoptCall } from '../../../../../../appliance/call-control/calls/model/adopt-call.js';
import {
  readCall,
  readQueueEntry,
  readSeat,
} from '../../../../../../appliance/call-control/replication/model/decode-live-records.js';
import { assert, spec } from '../../../../../support/spec.js';

const NOW_MS = 1_700_000_000_000;
const leg = (count: number, more: object = {}): object => ({
  legId: `c-${String(count)}`,
  party: { kind: 'seat', seatId: `s${String(count)}` },
  sdp: 'v=0',
  isAnswered: true,
  isHolding: false,
  ...more,
});
/** As little as a release could ever have written of a call. */
const CALL = { callId: 'c', home: 'a', name: 'talking', caller: leg(0), other: leg(1) };

function goesOn(fact: object): string {
  const state = readCall(fact);
  return state === undefined ? 'nobody' : adoptCall(state, new Set(['c-0', 'c-1']), NOW_MS).state.name;
}

spec('facts of another release', (it) => {
  it('say of a call what is known, and begin the rest anew', () => {
    assert.is(goesOn(CALL), 'talking');
    const { ringing, place, mediaCallId, joinsFailed } = readCall(CALL) ?? {};
    assert.equal([ringing, place, mediaCallId, joinsFailed], [{}, undefined, 'c', 0]);
  });

  it('of a kind that nobody knows here leave two people talking', () => {
    assert.is(goesOn({ ...CALL, name: 'conference', floor: { of: 'c-1' } }), 'talking');
    const assistant = leg(1, { party: { kind: 'assistant', model: 'x' } });
    assert.is(goesOn({ ...CALL, name: 'assisted', other: assistant }), 'talking');
  });

  it('leave a caller in his place, and ring nobody who cannot be rung here', () => {
    const ringing = {
      'c-1': { legId: 'c-1', target: { kind: 'pager', id: 'p' }, hasRung: true },
      'c-3': { legId: 'c-3' },
      'c-2': { legId: 'c-2', target: { kind: 'seat', seatId: 's' }, hasRung: true },
    };
    const place = { departmentId: 'reception', arrivedWallMs: 5 };
    const state = readCall({ ...CALL, name: 'triaged', other: undefined, place, ringing });
    assert.is(state?.name, 'seeking');
    assert.equal(Object.keys(state?.ringing ?? {}), ['c-2']);
    assert.equal([state?.place?.priority, state?.place?.skills, state?.place?.arrivedWallMs], [0, [], 5]);
  });

  it('are kept with what is not known here, for the release that knows it', () => {
    const { sentiment } = (readCall({ ...CALL, sentiment: 'calm' }) ?? {}) as { readonly sentiment?: string };
    assert.is(sentiment, 'calm');
  });

  it('that say too little are no call and no place', () => {
    for (const fact of [{ ...CALL, caller: undefined }, {}, null, 7, { ...CALL, caller: {} }])
      assert.is(readCall(fact), undefined);
    for (const fact of [{ callId: 'c' }, null, 'x']) assert.is(readQueueEntry(fact), undefined);
  });

  it('say of a place in the queue what is known', () => {
    const fact = { callId: 'c', departmentId: 'reception', arrivedWallMs: 5, mediaNode: 'a', mood: 1 };
    const entry = readQueueEntry(fact);
    assert.equal(
      [entry?.enteredWallMs, entry?.priority, entry?.offersMade, entry?.passedOver],
      [5, 0, 0, {}],
    );
  });

  it('offer nothing to a call-taker who does what nobody knows here', () => {
    const state = { name: 'training', callTakerId: '1001', sinceWallMs: 5 };
    const seat = readSeat('s1', { state, bindings: [{ uri: 'sip:1@h', untilWallMs: 9 }, { uri: 7 }, null] });
    assert.equal([seat.state.name, seat.state.callTakerId, seat.state.seatId], ['notReady', '1001', 's1']);
    assert.equal(
      seat.bindings.map(({ uri, cseq }) => [uri, cseq]),
      [['sip:1@h', 0]],
    );
    assert.is(readSeat('s1', undefined).state.name, 'loggedOut');
  });
});
