import { AttendedTransfers } from '../../../../../appliance/call-control/transfers/attended-transfer.js';
import type {
  CallEvent,
  CallState,
  Leg,
} from '../../../../../appliance/call-control/calls/model/call-types.js';
import type { RunningCall } from '../../../../../appliance/call-control/calls/call-session.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { assert, spec } from '../../../../support/spec.js';

const REPLACED = { sipCallId: 'consultation', toTag: '1', fromTag: '2' };

function legOf(legId: string, seatId: string): Leg {
  return { legId, party: { kind: 'seat', seatId }, sdp: 'v=0', isAnswered: true, isHolding: false };
}

/** A node whose call-taker talks in `own`, and has consulted a colleague in `other`, if that call is here. */
class Bench {
  readonly clock = new FakeClock();
  readonly said: string[] = [];
  readonly own = this.#call('own', 'a', legOf('own-0', 'patient'), legOf('own-1', 's1'));
  readonly other: RunningCall;
  isHere = true;
  /** Department by which the consulted party was called, as the call hears of it. */
  takenAs: string | undefined;
  given: Leg | undefined = legOf('there-1', 's2');
  readonly transfers: AttendedTransfers;

  constructor(home: string, isPartnerUp = true) {
    this.other = this.#call('other', home, legOf('other-0', 's1'), legOf('other-1', 's2'));
    const note = (text: string): void => void this.said.push(text);
    this.transfers = new AttendedTransfers({
      signalling: {
        findReplaced: () => (this.isHere ? 'other-0' : undefined),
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
        notifyReferral: (_legId, status) => {
          note(`NOTIFY ${String(status)}`);
        },
      },
      partner: {
        isUp: isPartnerUp,
        askLeg: () => Promise.resolve(this.given === undefined ? undefined : { leg: this.given, record: {} }),
        tell: ({ kind }) => {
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
      findCall: (legId) => (legId.startsWith('other') ? this.other : this.own),
      ownLeg: () => undefined,
      clock: this.clock,
      log: openLog({ name: 'test', level: 'silent' }),
    });
  }

  async refer(): Promise<string> {
    const status = this.transfers.onReferral(this.own, 'own-1', REPLACED);
    await this.clock.advance(1);
    return [String(status), ...this.said.splice(0)].join(', ');
  }

  /** Of a machine it has what is asked of it here. */
  #call(callId: string, home: string, caller: Leg, other: Leg): RunningCall {
    const asked = callId === 'other' ? { isEmergency: true, departmentId: 'emergency' } : {};
    const state = { callId, home, caller, other, name: 'talking', ...asked } as unknown as CallState;
    const call = {
      state,
      apply: (event: CallEvent): void => {
        this.said.push(`${callId} ${event.kind}`);
        if (event.kind === 'legTaken') {
          this.takenAs = event.departmentId;
          call.state = { ...call.state, joining: { leg: event.leg, offerId: undefined } };
        }
        if (event.kind === 'legGiven') call.state = { ...call.state, name: 'ended' };
      },
      tellPlace: (legId: string): Promise<void> => {
        this.said.push(`tell ${legId}`);
        return Promise.resolve();
      },
    };
    return call as unknown as RunningCall;
  }
}

spec('whoever was consulted comes into the call', (it) => {
  it('at once, when both calls are of one address', async () => {
    assert.is(await new Bench('a').refer(), '202, own legTaken, other legGiven');
  });

  it('as what he was called, at either node', async () => {
    for (const home of ['a', 'b']) {
      const bench = new Bench(home);
      await bench.refer();
      assert.is(bench.takenAs, 'emergency');
    }
    const given = await new Bench('a').transfers.give(REPLACED);
    assert.equal([given?.isEmergency, given?.departmentId], [true, 'emergency']);
  });

  it('after his dialog has gone to the address of the call; his seat is never free', async () => {
    const said = '202, s2 busy, other legGiven, take other-1 to a, own legTaken, s2 free';
    assert.is(await new Bench('b').refer(), said);
  });

  it('from the partner, who is told that he is here', async () => {
    const bench = new Bench('b');
    bench.isHere = false;
    assert.is(await bench.refer(), '202, take there-1 to a, own legTaken, legTaken');
    bench.given = undefined;
    assert.is(await bench.refer(), '202, NOTIFY 481');
  });

  it('for a call of the partner, once; and hears that it is over when nobody takes him', async () => {
    const bench = new Bench('b');
    const both = await Promise.all([bench.transfers.give(REPLACED), bench.transfers.give(REPLACED)]);
    assert.equal(
      both.map((given) => given?.leg.legId),
      ['other-1', undefined],
    );
    bench.transfers.onTaken('other-1');
    await bench.clock.advance(10_000);
    assert.is(bench.said.join(', '), 's2 busy, other legGiven, s2 free, give other-1');
    const alone = new Bench('b');
    await alone.transfers.give(REPLACED);
    await alone.clock.advance(10_000);
    assert.is(alone.said.slice(2).join(', '), 's2 free, end other-1');
  });

  it('brings a party after his call that has gone with its address, when his dialog belonged to the other one', async () => {
    const bench = new Bench('a');
    await bench.transfers.sendAfter('own-1', 'a');
    assert.equal(bench.said.splice(0), ['strayLeg', 'give own-1']);
    bench.transfers.onStray({ legId: 'own-1', home: 'a', record: {} });
    await bench.clock.advance(1);
    assert.equal(bench.said, [], 'his call is not here yet');
    assert.equal(await bench.transfers.takeStrays(['own-0', 'own-1']), ['own-1']);
    assert.equal(bench.said.splice(0), ['take own-1 to a', 'tell own-1']);
    assert.equal(await bench.transfers.takeStrays(['own-1']), []);
    await bench.clock.advance(10_000);
    assert.equal(bench.said, []);
  });

  it('lets a party hang up whose call has gone where nobody can be told, or does not miss it', async () => {
    const alone = new Bench('a', false);
    await alone.transfers.sendAfter('own-1', 'a');
    assert.equal(alone.said, ['end own-1']);
    const unmissed = new Bench('a');
    unmissed.transfers.onStray({ legId: 'own-1', home: 'a', record: {} });
    await unmissed.clock.advance(10_000);
    assert.equal(unmissed.said, ['take own-1 to a', 'end own-1']);
  });
});
