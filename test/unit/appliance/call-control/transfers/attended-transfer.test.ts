import { AttendedTransfers } from '#appliance/call-control/transfers/attended-transfer.js';
import type { CallEvent, CallState, Leg } from '#appliance/call-control/calls/model/call-types.js';
import type { CallSession } from '#appliance/call-control/calls/call-session.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { assert, spec } from '#test/support/spec.js';

const REQUEST = { replaced: { sipCallId: 'consultation', toTag: '1', fromTag: '2' }, seatId: 's1' };

function legOf(legId: string, seatId: string): Leg {
  return { legId, party: { kind: 'seat', seatId }, sdp: 'v=0', isAnswered: true, isHolding: false };
}

/**
 * A node whose agent is connected in call `own` and has consulted a colleague in call `other`, which may be on the
 * partner.
 */
class Bench {
  readonly clock = new FakeClock();
  readonly recorded: string[] = [];
  readonly own = this.#call('own', 'a', legOf('own-0', 'patient'), legOf('own-1', 's1'));
  readonly other: CallSession;
  isHere = true;
  /** The consultation's department, as reported to the call. */
  takenAs: string | undefined;
  given: Leg | undefined = legOf('there-1', 's2');
  readonly transfers: AttendedTransfers;

  constructor(homeNodeId: string, isPartnerUp = true) {
    this.other = this.#call('other', homeNodeId, legOf('other-0', 's1'), legOf('other-1', 's2'));
    const note = (text: string): void => void this.recorded.push(text);
    this.transfers = new AttendedTransfers({
      signalling: {
        findReplaced: () => (this.isHere ? 'other-0' : undefined),
        notifyReferral: () => undefined,
        readLeg: () => Promise.resolve({}),
        takeLeg: (legId, _record, at) => {
          note(`take ${legId} to ${at}`);
          return Promise.resolve();
        },
        giveLeg: (legId) => {
          note(`give ${legId}`);
        },
        end: (legId) => {
          note(`end ${legId}`);
        },
      },
      partner: {
        isUp: isPartnerUp,
        requestLeg: () =>
          Promise.resolve(this.given === undefined ? {} : { given: { leg: this.given, record: {} } }),
        send: ({ kind }) => {
          note(kind);
        },
      },
      seats: {
        callBegan: (seatId) => {
          note(`${seatId} busy`);
        },
        callEnded: (seatId) => {
          note(`${seatId} free`);
        },
      },
      calls: { find: () => undefined },
      findCall: (legId) => (legId.startsWith('other') ? this.other : this.own),
      ownLeg: () => undefined,
      clock: this.clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
  }

  async refer(): Promise<string> {
    await this.transfers.complete(this.own, 'own-1', REQUEST, () => void this.recorded.push('not found'));
    return this.recorded.splice(0).join(', ');
  }

  /** A stub call session with only the members that these tests use. */
  #call(callId: string, homeNodeId: string, caller: Leg, other: Leg): CallSession {
    const asked = callId === 'other' ? { isEmergency: true, departmentId: 'emergency' } : {};
    const state = { callId, homeNodeId, caller, other, name: 'talking', ...asked } as unknown as CallState;
    const call = {
      state,
      apply: (event: CallEvent): void => {
        this.recorded.push(`${callId} ${event.kind}`);
        if (event.kind === 'targetFound' && typeof event.target === 'object' && 'leg' in event.target) {
          this.takenAs = event.target.departmentId;
          call.state = { ...call.state, joining: { leg: event.target.leg, offerId: undefined } };
        }
        if (event.kind === 'legGiven') call.state = { ...call.state, name: 'ended' };
      },
      refreshContact: (legId: string): Promise<void> => {
        this.recorded.push(`tell ${legId}`);
        return Promise.resolve();
      },
    };
    return call as unknown as CallSession;
  }
}

spec('attended transfer', (it) => {
  it('joins the consulted leg immediately when both calls are on the same address', async () => {
    assert.is(await new Bench('a').refer(), 'own targetFound, other legGiven');
  });

  it("carries over the consultation's department and emergency flag on either node", async () => {
    for (const homeNodeId of ['a', 'b']) {
      const bench = new Bench(homeNodeId);
      await bench.refer();
      assert.is(bench.takenAs, 'emergency');
    }
    const { given } = await new Bench('a').transfers.give(REQUEST);
    assert.equal([given?.isEmergency, given?.departmentId], [true, 'emergency']);
  });

  it("moves the dialog to the call's address first and keeps the seat busy throughout", async () => {
    const recorded = 's2 busy, other legGiven, take other-1 to a, own targetFound, s2 free';
    assert.is(await new Bench('b').refer(), recorded);
  });

  it('fetches the consulted leg from the partner and confirms that it was taken', async () => {
    const bench = new Bench('b');
    bench.isHere = false;
    assert.is(await bench.refer(), 'take there-1 to a, own targetFound, legTaken');
    bench.given = undefined;
    assert.is(await bench.refer(), 'not found');
  });

  it('hands a leg to the partner only once and hangs it up if it is not taken', async () => {
    const bench = new Bench('b');
    const both = await Promise.all([bench.transfers.give(REQUEST), bench.transfers.give(REQUEST)]);
    assert.equal(
      both.map(({ given }) => given?.leg.legId),
      ['other-1', undefined],
    );
    bench.transfers.onTaken('other-1');
    await bench.clock.advance(10_000);
    assert.is(bench.recorded.join(', '), 's2 busy, other legGiven, s2 free, give other-1');
    const alone = new Bench('b');
    await alone.transfers.give(REQUEST);
    await alone.clock.advance(10_000);
    assert.is(alone.recorded.slice(2).join(', '), 's2 free, end other-1');
  });

  it('gives a node of release 1.3, which names no seat, a leg that has answered and nothing else', async () => {
    const { replaced } = REQUEST;
    assert.is((await new Bench('a').transfers.give({ replaced })).given?.leg.legId, 'other-1');
    const { transfers, other, recorded } = new Bench('a');
    Object.assign(other.state, { name: 'waiting', other: undefined, queuePosition: {} });
    assert.equal([await transfers.give({ replaced }), recorded], [{}, []]);
  });

  it('sends a detached leg after its call when its dialog belonged to the other address', async () => {
    const bench = new Bench('a');
    await bench.transfers.sendDetachedLeg('own-1', 'a');
    assert.equal(bench.recorded.splice(0), ['detachedLeg', 'give own-1']);
    bench.transfers.onDetachedLeg({ legId: 'own-1', homeNodeId: 'a', record: {} });
    await bench.clock.advance(1);
    assert.equal(bench.recorded, [], "the leg's call has not arrived yet");
    assert.equal(await bench.transfers.adoptDetachedLegs(['own-0', 'own-1']), ['own-1']);
    assert.equal(bench.recorded.splice(0), ['take own-1 to a', 'tell own-1']);
    assert.equal(await bench.transfers.adoptDetachedLegs(['own-1']), []);
    await bench.clock.advance(10_000);
    assert.equal(bench.recorded, []);
  });

  it('hangs up a detached leg when the partner is down or no call claims it', async () => {
    const alone = new Bench('a', false);
    await alone.transfers.sendDetachedLeg('own-1', 'a');
    assert.equal(alone.recorded, ['end own-1']);
    const unmissed = new Bench('a');
    unmissed.transfers.onDetachedLeg({ legId: 'own-1', homeNodeId: 'a', record: {} });
    await unmissed.clock.advance(10_000);
    assert.equal(unmissed.recorded, ['take own-1 to a', 'end own-1']);
  });
});
