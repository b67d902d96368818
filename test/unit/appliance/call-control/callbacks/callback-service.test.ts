import { CallbackDesk } from '../../../../../appliance/call-control/callbacks/callback-service.js';
import type {
  CallState,
  Party,
  Place,
} from '../../../../../appliance/call-control/calls/model/call-types.js';
import { openCall } from '../../../../../appliance/call-control/calls/model/next-call-state.js';
import { Dispatcher } from '../../../../../appliance/call-control/acd/acd.js';
import { FakeClock } from '../../../../../cluster/base/clock.js';
import { openLog } from '../../../../../cluster/base/log.js';
import { assert, spec } from '../../../../support/spec.js';
import { settings } from '../acd/model/queue-bench.js';
import type { CallbackNote } from '../../../../../appliance/call-control/cdr/call-observer.js';

const log = openLog({ name: 'test', level: 'silent' });
const PATIENT = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
const place: Place = {
  departmentId: 'appointments',
  priority: 0,
  skills: [],
  arrivedWallMs: new FakeClock().wallMs(),
  trigger: undefined,
};

/** A desk with a queue and one seat; SIP and the relay write down what they are asked. */
class Bench {
  readonly clock = new FakeClock();
  readonly said: string[] = [];
  readonly opened: CallState[] = [];
  readonly notes: CallbackNote[] = [];
  readonly queue: Dispatcher;
  readonly desk: CallbackDesk;
  isRelayIll = false;
  /** No rule allows the house to call there. */
  isBarred = false;
  /** Of the department; undefined: it is open. */
  closedUntilWallMs: number | undefined;
  /** Numbers of which the partner was told that it need not call them any more. */
  readonly told: string[] = [];
  #ids = 0;

  constructor() {
    const { clock } = this;
    this.queue = new Dispatcher({
      node: 'a',
      settings: settings(),
      clock,
      log,
      onTell: () => undefined,
      facts: { put: () => undefined, remove: () => undefined },
      onEffect: (effect) => {
        if ('callId' in effect) this.desk.onDispatch(effect);
      },
    });
    const relay = (): Promise<string> =>
      this.isRelayIll ? Promise.reject(new Error('ill')) : Promise.resolve('sdp');
    this.desk = new CallbackDesk({
      node: 'a',
      queue: this.queue,
      clock,
      log,
      media: {
        offerAlone: relay,
        answerAlone: () => relay().then(() => undefined),
        close: (id) => {
          this.said.push(`close ${id}`);
          return Promise.resolve({});
        },
      },
      signalling: {
        call: ({ legId, from }) => void this.said.push(`INVITE ${legId} from ${from.number}`),
        end: (legId) => void this.said.push(`end ${legId}`),
      },
      findRoute: (_target, { caller }) => ({
        devices: [['sip:8001@a']],
        headers: {},
        credentials: undefined,
        localAddress: undefined,
        from: { number: numberOf(caller.party), name: undefined },
        ringMs: 1000,
        media: 'rtp',
      }),
      closedUntil: () => this.closedUntilWallMs,
      mayCall: (_number, isUrgent) => isUrgent || !this.isBarred,
      normalise: (number) => number.replace(/^86/, ''),
      tellOver: (number) => this.told.push(number),
      nextCallId: () => `n${String((this.#ids += 1))}`,
      newMediaCallId: (callId) => `m-${callId}`,
      open: (state) => this.opened.push(state),
      onRecord: (note) => this.notes.push(note),
    });
  }

  seat(state: 'ready' | 'wrapUp' = 'ready'): void {
    const seat = {
      seatId: 's1',
      callTakerId: 't1',
      state,
      reason: undefined,
      departmentIds: ['appointments'],
      skills: {},
      takesEmergencies: true,
      isReachable: true,
      dispatchNode: 'a',
    } as const;
    this.queue.apply({ kind: 'seatChanged', seat });
  }

  /** He asks for it, hears that he will be called, and puts down the phone. */
  ask(): void {
    this.desk.keep(callOf(PATIENT), place, 'asked');
    this.desk.callClosed(callOf(PATIENT));
  }

  async take(afterMs = 0): Promise<string> {
    await this.clock.advance(afterMs);
    return this.said.splice(0).join(', ');
  }

  /** The call-taker is there, and the call that was made for him ends. */
  async attempt(dueMs: number, answeredWallMs: number | undefined, status = 486): Promise<void> {
    const leg = /INVITE (\S+)/.exec(await this.take(dueMs))?.[1] ?? 'none';
    this.desk.onLeg({ kind: 'answered', legId: leg, sdp: 'x' });
    await this.clock.advance(0);
    const state = this.opened.pop();
    if (state === undefined) throw new Error('no call');
    const { callback } = state;
    if (callback === undefined) throw new Error('nobody is called back');
    this.desk.callClosed({ ...state, answeredWallMs, callback: { ...callback, status } });
    this.seat('wrapUp');
    this.seat('ready');
  }
}

function numberOf(party: Party): string {
  return party.kind === 'trunk' ? party.number : '';
}

function callOf(party: Party, changes: Partial<CallState> = {}): CallState {
  const facts = { sipCallId: 'i', home: 'a', mediaCallId: 'm', sdp: '', dialled: '1' };
  const opened = openCall({ ...facts, callId: 'c1', direction: 'inbound', party }, 5);
  return { ...opened, departmentId: 'appointments', place, ...changes };
}

spec('who is called back', (it) => {
  it('is called when it is his turn, by a call-taker who sees his number and hears of nobody else', async () => {
    const bench = new Bench();
    bench.seat();
    bench.desk.keep(callOf(PATIENT), place, 'asked');
    assert.is(await bench.take(20_000), '', 'he is still told that he will be');
    bench.desk.callClosed(callOf(PATIENT));
    assert.is(await bench.take(4999), '');
    assert.is(await bench.take(1), 'INVITE n2-0 from 13800138000');
    bench.desk.onLeg({ kind: 'answered', legId: 'n2-0', sdp: 'of the seat' });
    await bench.take();
    const [call] = bench.opened;
    assert.equal([call?.caller.sdp, call?.caller.isAnswered], ['of the seat', true]);
    assert.equal(call?.callback?.place, place);
    assert.equal(bench.queue.state.entries, {});
    assert.equal(
      bench.notes.map(({ state }) => state),
      ['waiting', 'waiting', 'calling'],
    );
  });

  it('is called also when nobody can tell any more that he has hung up', async () => {
    const bench = new Bench();
    bench.seat();
    bench.desk.keep(callOf(PATIENT), place, 'asked');
    assert.match(await bench.take(60_000), /^INVITE /);
  });

  it('is called three times, and then no more', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    for (const dueMs of [5000, 300_000, 300_000]) await bench.attempt(dueMs, undefined);
    assert.is(await bench.take(86_400_000), '');
    assert.equal(bench.notes.at(-1)?.state, 'givenUp');
    assert.is(bench.notes.at(-1)?.attempts, 3);
  });

  it('is called once when there is no such number, unless he is an emergency', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    await bench.attempt(5000, undefined, 404);
    assert.is(bench.notes.at(-1)?.state, 'givenUp');
    assert.equal(bench.queue.state.entries, {});
    const urgent = new Bench();
    urgent.seat();
    urgent.desk.keepLost(callOf(PATIENT, { place: { ...place, trigger: 'number 120' } }));
    await urgent.attempt(0, undefined, 404);
    assert.match(await urgent.take(20_000), /^INVITE /);
  });

  it('has one place, with the older clock and whatever made him urgent, however often he asks', async () => {
    const bench = new Bench();
    const early = place.arrivedWallMs - 60_000;
    bench.desk.keepLost(
      callOf(PATIENT, { place: { ...place, arrivedWallMs: early, trigger: 'number 120' } }),
    );
    bench.desk.keep(callOf({ ...PATIENT, number: `86${PATIENT.number}` }), place, 'asked');
    const [entry, ...others] = Object.values(bench.queue.state.entries);
    assert.equal([entry?.callId, entry?.arrivedWallMs, others.length], ['n2', early, 0]);
    assert.is(entry?.emergency?.trigger, 'number 120');
    assert.equal(
      bench.notes.map(({ entryId, state }) => `${entryId} ${state}`),
      ['n1 waiting', 'n1 done', 'n2 waiting'],
    );
    assert.equal(bench.told, []);
  });

  it('has his place here when he had one at the partner, with its clock', () => {
    const [a, b] = [new Bench(), new Bench()];
    const early = place.arrivedWallMs - 60_000;
    b.desk.keep(callOf(PATIENT), { ...place, arrivedWallMs: early }, 'asked');
    const [entry] = Object.values(b.queue.state.entries);
    if (entry === undefined) throw new Error('no place');
    a.queue.apply({ kind: 'partnerEntry', entry: { ...entry, callId: 'p1', mediaNode: 'b' } });
    a.desk.keep(callOf(PATIENT), place, 'asked');
    assert.equal(a.told, [PATIENT.number]);
    assert.is(a.queue.state.entries['n1']?.arrivedWallMs, early);
  });

  it('is not called any more when he has called again and been served', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    await bench.take(5000);
    bench.desk.onAnswered(callOf({ ...PATIENT, number: '13900139000' }));
    assert.is(await bench.take(), '', 'it was somebody else');
    bench.desk.onAnswered(callOf(PATIENT));
    assert.is(await bench.take(), 'end n2-0, close m-n2');
    assert.equal(bench.queue.state.entries, {});
    assert.equal(bench.notes.at(-1)?.state, 'done');
  });

  it('is not called any more when he was called back, although he has asked again meanwhile', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    await bench.take(5000);
    bench.desk.onLeg({ kind: 'answered', legId: 'n2-0', sdp: 'x' });
    await bench.take();
    bench.ask();
    const [call] = bench.opened;
    assert.ok(call);
    bench.desk.onAnswered(call);
    assert.equal(bench.queue.state.entries, {});
  });

  it('is not called before his department is open again, whenever it closes, and keeps his place until then', async () => {
    const DAY_MS = 86_400_000;
    const bench = new Bench();
    bench.ask();
    bench.closedUntilWallMs = bench.clock.wallMs() + 2 * DAY_MS;
    // Nobody was ready; now a seat is, which serves another department as well.
    assert.is(await bench.take(DAY_MS + 5000), '');
    bench.seat();
    assert.is(await bench.take(DAY_MS - 5001), '');
    bench.closedUntilWallMs = undefined;
    assert.match(await bench.take(1), /^INVITE /);
    const other = new Bench();
    other.seat();
    other.ask();
    other.closedUntilWallMs = other.clock.wallMs() + 60_000;
    assert.is(await other.take(59_999), '');
    other.closedUntilWallMs = undefined;
    assert.match(await other.take(1), /^INVITE /);
  });

  it('is called at once when his line was cut today, whether the department is still open or not', async () => {
    const bench = new Bench();
    bench.seat();
    bench.closedUntilWallMs = bench.clock.wallMs() + 60_000;
    bench.desk.keepLost(callOf(PATIENT, { place: { ...place, arrivedWallMs: bench.clock.wallMs() } }));
    assert.match(await bench.take(), /^INVITE /);
    const old = new Bench();
    old.seat();
    old.closedUntilWallMs = old.clock.wallMs() + 60_000;
    old.desk.keepLost(
      callOf(PATIENT, { place: { ...place, arrivedWallMs: old.clock.wallMs() - 86_400_000 } }),
    );
    assert.is(await old.take(59_999), '');
    old.closedUntilWallMs = undefined;
    assert.match(await old.take(1), /^INVITE /);
  });

  it('is called again soon when he is an emergency, but not at once', async () => {
    const bench = new Bench();
    bench.seat();
    bench.desk.keepLost(callOf(PATIENT, { place: { ...place, trigger: 'number 120' } }));
    await bench.attempt(0, undefined);
    assert.is(await bench.take(19_999), '');
    assert.match(await bench.take(1), /^INVITE /);
  });

  it('keeps his place as an emergency that was not reached, until somebody takes care of it', async () => {
    const bench = new Bench();
    bench.seat();
    bench.desk.keepLost(callOf(PATIENT, { place: { ...place, trigger: 'number 120' } }));
    for (const dueMs of [0, 20_000, 20_000]) await bench.attempt(dueMs, undefined);
    assert.is(await bench.take(86_400_000), '');
    const [entry] = Object.values(bench.queue.state.entries);
    if (entry === undefined) throw new Error('no place');
    assert.is(entry.callback?.isGivenUp, true);
    const after = new Bench();
    after.seat();
    after.desk.restore(entry);
    assert.is(await after.take(86_400_000), '', 'at the partner, too');
    assert.is(after.desk.giveUp(entry.callId), true);
    assert.equal(after.queue.state.entries, {});
    assert.is(after.notes.at(-1)?.state, 'givenUp');
    assert.is(after.desk.giveUp(entry.callId), false);
  });

  it('is not called again when he has answered', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    await bench.attempt(5000, 7);
    assert.is(await bench.take(86_400_000), '');
    assert.is(bench.notes.at(-1)?.state, 'done');
  });

  it('has his place again out of the store, with his clock, and is remembered when he has been served', async () => {
    const first = new Bench();
    first.desk.keep(callOf(PATIENT), place, 'asked');
    const [note] = first.notes;
    if (note === undefined) throw new Error('nothing is written down');
    const bench = new Bench();
    bench.seat();
    assert.is(bench.desk.hasRecorded('stored'), false);
    bench.desk.recall({ ...note, entryId: 'stored', generation: 6, attempts: 1 });
    const [entry] = Object.values(bench.queue.state.entries);
    assert.is(entry?.arrivedWallMs, place.arrivedWallMs);
    await bench.attempt(0, 7);
    assert.equal(
      bench.notes.map(({ entryId, generation, state, attempts }) => [entryId, generation, state, attempts]),
      [
        [entry?.callId, undefined, 'waiting', 1],
        ['stored', 7, 'done', 1],
        [entry?.callId, undefined, 'calling', 1],
        [entry?.callId, undefined, 'done', 2],
      ],
      'the store has a newer generation than this node after a power cut',
    );
    assert.is(bench.desk.hasRecorded('stored'), true);
  });

  it('is the first of all at once when his line was cut, an emergency as one', async () => {
    const bench = new Bench();
    bench.desk.keep(callOf({ ...PATIENT, number: '13900139000' }), place, 'lost');
    bench.desk.keepLost(callOf(PATIENT, { place: { ...place, trigger: 'number 120' } }));
    bench.seat();
    assert.match(await bench.take(), /from 13800138000/);
    assert.is(Object.values(bench.queue.state.entries).length, 2);
  });

  it('keeps no place for a number that is withheld, and none for a call in no department', () => {
    const bench = new Bench();
    bench.desk.keep(callOf({ ...PATIENT, number: 'anonymous' }), place, 'asked');
    bench.desk.keepLost(callOf(PATIENT, { departmentId: undefined }));
    bench.desk.keepLost(callOf({ ...PATIENT, number: '', withheldNumber: '13800138000' }));
    assert.equal(bench.queue.state.entries, {});
  });

  it('keeps no place where the house may not call, unless he is an emergency', () => {
    const bench = new Bench();
    bench.isBarred = true;
    bench.desk.keep(callOf(PATIENT), place, 'asked');
    assert.equal(bench.queue.state.entries, {});
    bench.desk.keepLost(callOf(PATIENT, { place: { ...place, trigger: 'number 120' } }));
    assert.is(Object.values(bench.queue.state.entries).length, 1);
  });

  it('is an emergency whose line was cut, also by a number that is withheld from all others', async () => {
    const bench = new Bench();
    const party = { ...PATIENT, number: '', withheldNumber: '13800138000' };
    bench.desk.keepLost(callOf(party, { place: { ...place, trigger: 'number 120' } }));
    bench.seat();
    assert.match(await bench.take(), /from 13800138000/);
  });

  it('has his turn again when the seat does not answer or the relay is ill', async () => {
    const bench = new Bench();
    bench.isRelayIll = true;
    bench.desk.keep(callOf(PATIENT), place, 'lost');
    bench.seat();
    assert.is(await bench.take(), 'end n2-0, close m-n2');
    bench.isRelayIll = false;
    assert.is(await bench.take(20_000), 'INVITE n3-0 from 13800138000');
    bench.desk.onLeg({ kind: 'failed', legId: 'n3-0', status: 486 });
    assert.is(await bench.take(), 'end n3-0, close m-n3');
    assert.is(Object.values(bench.queue.state.entries).length, 1);
  });

  it('does not count on a phone that refuses calls by itself', async () => {
    const bench = new Bench();
    bench.desk.keep(callOf(PATIENT), place, 'lost');
    bench.seat();
    for (const afterMs of [0, 20_000]) {
      const leg = /INVITE (\S+)/.exec(await bench.take(afterMs))?.[1] ?? 'none';
      bench.desk.onLeg({ kind: 'failed', legId: leg, status: 486 });
    }
    assert.is(bench.queue.state.seats['s1']?.state, 'notReady');
  });

  it('goes with its address: nothing rings for it any more, and whoever gets it rings', async () => {
    const [before, after] = [new Bench(), new Bench()];
    before.desk.keep(callOf(PATIENT), place, 'lost');
    before.seat();
    await before.take();
    const [entry] = Object.values(before.queue.state.entries);
    const left: string[] = [];
    before.desk.letGo('b', (id) => left.push(id));
    before.desk.letGo('a', (id) => left.push(id));
    assert.equal(left, ['n1']);
    assert.is(await before.take(), 'end n2-0, close m-n2');
    after.seat();
    if (entry !== undefined) after.desk.restore(entry);
    assert.is(await after.take(), 'INVITE n1-0 from 13800138000');
  });
});
