import { CallbackService } from '#appliance/call-control/callbacks/callback-service.js';
import type { CallState, Party, QueuePosition } from '#appliance/call-control/calls/model/call-types.js';
import { openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import { Acd } from '#appliance/call-control/acd/acd.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { FakeLegClaims } from '#test/support/fakes/fake-leg-claims.js';
import { assert, spec } from '#test/support/spec.js';
import { settings } from '../acd/model/queue-bench.js';
import type { CallbackUpdate } from '#appliance/call-control/cdr/call-observer.js';

const log = openLog({ name: 'test', level: 'silent' });
const PATIENT = { kind: 'trunk', trunkId: 'main', number: '13800138000' } as const;
const queuePosition: QueuePosition = {
  departmentId: 'appointments',
  priority: 0,
  skills: [],
  arrivedWallMs: new FakeClock().wallMs(),
  trigger: undefined,
};

/** A callback service with an ACD and one seat. The SIP and media fakes record their commands. */
class Bench {
  readonly clock = new FakeClock();
  readonly recorded: string[] = [];
  readonly opened: CallState[] = [];
  readonly notes: CallbackUpdate[] = [];
  readonly legs = new FakeLegClaims();
  readonly queue: Acd;
  readonly desk: CallbackService;
  isRelayUnhealthy = false;
  /** Whether the dialling rules forbid the number. */
  isBarred = false;
  /** When the department opens; undefined if it is open. */
  closedUntilWallMs: number | undefined;
  /** Numbers for which the partner was notified that no callback is needed. */
  readonly reported: string[] = [];
  #ids = 0;

  constructor() {
    const { clock } = this;
    this.queue = new Acd({
      node: 'a',
      settings: settings(),
      clock,
      log,
      onPublish: () => undefined,
      liveRecords: { put: () => undefined, remove: () => undefined },
      onEffect: (effect) => {
        if ('callId' in effect) this.desk.onDispatch(effect);
      },
    });
    const relay = (): Promise<string> =>
      this.isRelayUnhealthy ? Promise.reject(new Error('ill')) : Promise.resolve('sdp');
    this.desk = new CallbackService({
      node: 'a',
      queue: this.queue,
      legs: this.legs,
      onDisplaced: () => undefined,
      onRingChanged: () => undefined,
      findFlowDepartment: () => undefined,
      clock,
      log,
      media: {
        offerAlone: relay,
        answerAlone: () => relay().then(() => undefined),
        close: (id) => {
          this.recorded.push(`close ${id}`);
          return Promise.resolve({});
        },
      },
      signalling: {
        call: ({ legId, from }) => void this.recorded.push(`INVITE ${legId} from ${from.number}`),
        end: (legId) => void this.recorded.push(`end ${legId}`),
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
      mayCallAbandoned: () => !this.isBarred,
      normalise: (number) => number.replace(/^86/, ''),
      publishCallbackOver: (number) => this.reported.push(number),
      nextCallId: () => `n${String((this.#ids += 1))}`,
      newMediaCallId: (callId) => `m-${callId}`,
      open: (state) => this.opened.push(state),
      onRecord: (note) => this.notes.push(note),
    });
  }

  seat(state: 'ready' | 'wrapUp' = 'ready'): void {
    const seat = {
      seatId: 's1',
      agentId: 't1',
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

  /** Simulates a caller who requests a callback and hangs up. */
  ask(): void {
    this.desk.keep(callOf(PATIENT), queuePosition, 'requested');
    this.desk.callClosed(callOf(PATIENT));
  }

  async take(afterMs = 0): Promise<string> {
    await this.clock.advance(afterMs);
    return this.recorded.splice(0).join(', ');
  }

  /** Simulates one attempt: the agent answers and the callback call then ends. */
  async attempt(dueMs: number, answeredWallMs: number | undefined, status = 486): Promise<void> {
    const leg = /INVITE (\S+)/.exec(await this.take(dueMs))?.[1] ?? 'none';
    this.legs.onLeg({ kind: 'answered', legId: leg, sdp: 'x' });
    await this.clock.advance(0);
    const state = this.opened.pop();
    if (state === undefined) throw new Error('no call');
    const { callback } = state;
    if (callback === undefined) throw new Error('no callback was expected');
    this.desk.callClosed({ ...state, answeredWallMs, callback: { ...callback, status } });
    this.seat('wrapUp');
    this.seat('ready');
  }
}

function numberOf(party: Party): string {
  return party.kind === 'trunk' ? party.number : '';
}

function callOf(party: Party, changes: Partial<CallState> = {}): CallState {
  const attributes = { sipCallId: 'i', homeNodeId: 'a', mediaCallId: 'm', sdp: '', dialled: '1' };
  const opened = openCall({ ...attributes, callId: 'c1', direction: 'inbound', party }, 5);
  return { ...opened, departmentId: 'appointments', queuePosition, ...changes };
}

spec('callbacks', (it) => {
  it("ring a seat in queue order and show it the patient's number", async () => {
    const bench = new Bench();
    bench.seat();
    bench.desk.keep(callOf(PATIENT), queuePosition, 'requested');
    assert.is(await bench.take(20_000), '', 'the caller is still hearing the confirmation');
    bench.desk.callClosed(callOf(PATIENT));
    assert.is(await bench.take(4999), '');
    assert.is(await bench.take(1), 'INVITE n2-0 from 13800138000');
    bench.legs.onLeg({ kind: 'answered', legId: 'n2-0', sdp: 'of the seat' });
    await bench.take();
    const [call] = bench.opened;
    assert.equal([call?.caller.sdp, call?.caller.isAnswered], ['of the seat', true]);
    assert.equal(call?.callback?.queuePosition, queuePosition);
    assert.equal(bench.queue.state.entries, {});
    assert.equal(
      bench.notes.map(({ state }) => state),
      ['waiting', 'waiting', 'calling'],
    );
  });

  it('are made even if the end of the original call is never reported', async () => {
    const bench = new Bench();
    bench.seat();
    bench.desk.keep(callOf(PATIENT), queuePosition, 'requested');
    assert.match(await bench.take(60_000), /^INVITE /);
  });

  it('wait while an agent has their task, and ring once it is given back', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    assert.ok(bench.desk.hold('n1', 60_000));
    assert.is(await bench.take(59_999), '');
    assert.ok(bench.desk.hold('n1', 0));
    assert.match(await bench.take(), /^INVITE /);
    assert.not.ok(bench.desk.hold('n1', 60_000), 'a seat is ringing');
    assert.not.ok(bench.desk.hold('unknown', 60_000));
  });

  it('are not held for a task if they are emergencies', () => {
    const bench = new Bench();
    bench.desk.keep(callOf(PATIENT), { ...queuePosition, trigger: 'number' }, 'lost');
    assert.equal([bench.desk.hold('n1', 60_000), Object.keys(bench.queue.state.entries)], [false, ['n1']]);
  });

  it('are given up after three attempts', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    for (const dueMs of [5000, 300_000, 300_000]) await bench.attempt(dueMs, undefined);
    assert.is(await bench.take(86_400_000), '');
    assert.equal(bench.notes.at(-1)?.state, 'givenUp');
    assert.is(bench.notes.at(-1)?.attempts, 3);
  });

  it('are not retried for a nonexistent number, except for an emergency', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    await bench.attempt(5000, undefined, 404);
    assert.is(bench.notes.at(-1)?.state, 'givenUp');
    assert.equal(bench.queue.state.entries, {});
    const urgent = new Bench();
    urgent.seat();
    urgent.desk.requestForLostCall(
      callOf(PATIENT, { queuePosition: { ...queuePosition, trigger: 'number 120' } }),
    );
    await urgent.attempt(0, undefined, 404);
    assert.match(await urgent.take(20_000), /^INVITE /);
  });

  it('merge repeated requests into one entry with the earliest time and the emergency trigger', async () => {
    const bench = new Bench();
    const early = queuePosition.arrivedWallMs - 60_000;
    bench.desk.requestForLostCall(
      callOf(PATIENT, { queuePosition: { ...queuePosition, arrivedWallMs: early, trigger: 'number 120' } }),
    );
    bench.desk.keep(callOf({ ...PATIENT, number: `86${PATIENT.number}` }), queuePosition, 'requested');
    const [entry, ...others] = Object.values(bench.queue.state.entries);
    assert.equal([entry?.callId, entry?.arrivedWallMs, others.length], ['n2', early, 0]);
    assert.is(entry?.emergency?.trigger, 'number 120');
    assert.equal(
      bench.notes.map(({ entryId, state }) => `${entryId} ${state}`),
      ['n1 waiting', 'n1 done', 'n2 waiting'],
    );
    assert.equal(bench.reported, []);
  });

  it('take over an entry from the partner with its waiting time', () => {
    const [a, b] = [new Bench(), new Bench()];
    const early = queuePosition.arrivedWallMs - 60_000;
    b.desk.keep(callOf(PATIENT), { ...queuePosition, arrivedWallMs: early }, 'requested');
    const [entry] = Object.values(b.queue.state.entries);
    if (entry === undefined) throw new Error('no place');
    a.queue.apply({ kind: 'partnerEntry', entry: { ...entry, callId: 'p1', mediaNode: 'b' } });
    a.desk.keep(callOf(PATIENT), queuePosition, 'requested');
    assert.equal(a.reported, [PATIENT.number]);
    assert.is(a.queue.state.entries['n1']?.arrivedWallMs, early);
  });

  it('are cancelled when the patient calls again and is answered', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    await bench.take(5000);
    bench.desk.onAnswered(callOf({ ...PATIENT, number: '13900139000' }));
    assert.is(await bench.take(), '', 'that was a different caller');
    bench.desk.onAnswered(callOf(PATIENT));
    assert.is(await bench.take(), 'end n2-0, close m-n2');
    assert.equal(bench.queue.state.entries, {});
    assert.equal(bench.notes.at(-1)?.state, 'done');
  });

  it('are cancelled by a successful callback even if requested again meanwhile', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    await bench.take(5000);
    bench.legs.onLeg({ kind: 'answered', legId: 'n2-0', sdp: 'x' });
    await bench.take();
    bench.ask();
    const [call] = bench.opened;
    assert.ok(call);
    bench.desk.onAnswered(call);
    assert.equal(bench.queue.state.entries, {});
  });

  it('wait until the department reopens and keep their position', async () => {
    const DAY_MS = 86_400_000;
    const bench = new Bench();
    bench.ask();
    bench.closedUntilWallMs = bench.clock.wallMs() + 2 * DAY_MS;
    // No seat was ready until now; this one also serves another department.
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

  it('ignore business hours for a call that was dropped the same day', async () => {
    const bench = new Bench();
    bench.seat();
    bench.closedUntilWallMs = bench.clock.wallMs() + 60_000;
    bench.desk.requestForLostCall(
      callOf(PATIENT, { queuePosition: { ...queuePosition, arrivedWallMs: bench.clock.wallMs() } }),
    );
    assert.match(await bench.take(), /^INVITE /);
    const old = new Bench();
    old.seat();
    old.closedUntilWallMs = old.clock.wallMs() + 60_000;
    old.desk.requestForLostCall(
      callOf(PATIENT, {
        queuePosition: { ...queuePosition, arrivedWallMs: old.clock.wallMs() - 86_400_000 },
      }),
    );
    assert.is(await old.take(59_999), '');
    old.closedUntilWallMs = undefined;
    assert.match(await old.take(1), /^INVITE /);
  });

  it('are retried after a short delay for an emergency', async () => {
    const bench = new Bench();
    bench.seat();
    bench.desk.requestForLostCall(
      callOf(PATIENT, { queuePosition: { ...queuePosition, trigger: 'number 120' } }),
    );
    await bench.attempt(0, undefined);
    assert.is(await bench.take(19_999), '');
    assert.match(await bench.take(1), /^INVITE /);
  });

  it('stay queued for an unreached emergency until a user handles it', async () => {
    const bench = new Bench();
    bench.seat();
    bench.desk.requestForLostCall(
      callOf(PATIENT, { queuePosition: { ...queuePosition, trigger: 'number 120' } }),
    );
    for (const dueMs of [0, 20_000, 20_000]) await bench.attempt(dueMs, undefined);
    assert.is(await bench.take(86_400_000), '');
    const [entry] = Object.values(bench.queue.state.entries);
    if (entry === undefined) throw new Error('no place');
    assert.is(entry.callback?.isGivenUp, true);
    const after = new Bench();
    after.seat();
    after.desk.restore([entry]);
    assert.is(await after.take(86_400_000), '', 'also after a takeover');
    assert.is(after.desk.giveUp(entry.callId), true);
    assert.equal(after.queue.state.entries, {});
    assert.is(after.notes.at(-1)?.state, 'givenUp');
    assert.is(after.desk.giveUp(entry.callId), false);
  });

  it('are not repeated once the patient has answered', async () => {
    const bench = new Bench();
    bench.seat();
    bench.ask();
    await bench.attempt(5000, 7);
    assert.is(await bench.take(86_400_000), '');
    assert.is(bench.notes.at(-1)?.state, 'done');
  });

  it('are restored from the store with their waiting time and recorded when served', async () => {
    const first = new Bench();
    first.desk.keep(callOf(PATIENT), queuePosition, 'requested');
    const [note] = first.notes;
    if (note === undefined) throw new Error('expected a saved record');
    const bench = new Bench();
    bench.seat();
    assert.is(bench.desk.hasRecorded('stored'), false);
    bench.desk.restoreFromStore({ ...note, entryId: 'stored', generation: 6, attempts: 1 });
    const [entry] = Object.values(bench.queue.state.entries);
    assert.is(entry?.arrivedWallMs, queuePosition.arrivedWallMs);
    await bench.attempt(0, 7);
    assert.equal(
      bench.notes.map(({ entryId, generation, state, attempts }) => [entryId, generation, state, attempts]),
      [
        [entry?.callId, undefined, 'waiting', 1],
        ['stored', 7, 'done', 1],
        [entry?.callId, undefined, 'calling', 1],
        [entry?.callId, undefined, 'done', 2],
      ],
      'after a power failure the store has a newer generation than this node',
    );
    assert.is(bench.desk.hasRecorded('stored'), true);
  });

  it('leave the queue without a record once another site has dealt with them', () => {
    const bench = new Bench();
    bench.desk.keep(callOf(PATIENT), queuePosition, 'requested');
    assert.equal(bench.desk.listPendingIds('b'), []);
    for (const entryId of bench.desk.listPendingIds('a')) bench.desk.drop(entryId);
    assert.equal([bench.queue.state.entries, bench.notes.length], [{}, 1]);
  });

  it('put a dropped emergency first in the queue immediately', async () => {
    const bench = new Bench();
    bench.desk.keep(callOf({ ...PATIENT, number: '13900139000' }), queuePosition, 'lost');
    bench.desk.requestForLostCall(
      callOf(PATIENT, { queuePosition: { ...queuePosition, trigger: 'number 120' } }),
    );
    bench.seat();
    assert.match(await bench.take(), /from 13800138000/);
    assert.is(Object.values(bench.queue.state.entries).length, 2);
  });

  it('are not created for a withheld number or a call without a department', () => {
    const bench = new Bench();
    bench.desk.keep(callOf({ ...PATIENT, number: 'anonymous' }), queuePosition, 'requested');
    bench.desk.requestForLostCall(callOf(PATIENT, { departmentId: undefined }));
    bench.desk.requestForLostCall(callOf({ ...PATIENT, number: '', withheldNumber: '13800138000' }));
    assert.equal(bench.queue.state.entries, {});
  });

  it('are not created for a barred number, except for an emergency that was cut off', () => {
    const bench = new Bench();
    bench.isBarred = true;
    bench.desk.keep(callOf(PATIENT), queuePosition, 'requested');
    assert.equal(bench.queue.state.entries, {});
    bench.desk.requestForLostCall(
      callOf(PATIENT, { queuePosition: { ...queuePosition, trigger: 'number 120' } }),
    );
    assert.is(Object.values(bench.queue.state.entries).length, 1);
  });

  it('use the withheld number of a dropped emergency', async () => {
    const bench = new Bench();
    const party = { ...PATIENT, number: '', withheldNumber: '13800138000' };
    bench.desk.requestForLostCall(
      callOf(party, { queuePosition: { ...queuePosition, trigger: 'number 120' } }),
    );
    bench.seat();
    assert.match(await bench.take(), /from 13800138000/);
  });

  it('are offered again when the seat does not answer or rtpengine fails', async () => {
    const bench = new Bench();
    bench.isRelayUnhealthy = true;
    bench.desk.keep(callOf(PATIENT), queuePosition, 'lost');
    bench.seat();
    assert.is(await bench.take(), 'end n2-0, close m-n2');
    bench.isRelayUnhealthy = false;
    assert.is(await bench.take(20_000), 'INVITE n3-0 from 13800138000');
    bench.legs.onLeg({ kind: 'failed', legId: 'n3-0', status: 486 });
    assert.is(await bench.take(), 'end n3-0, close m-n3');
    assert.is(Object.values(bench.queue.state.entries).length, 1);
  });

  it('release the seat and ring again when rtpengine fails after the seat has answered', async () => {
    const bench = new Bench();
    bench.seat();
    bench.desk.requestForLostCall(
      callOf(PATIENT, { queuePosition: { ...queuePosition, trigger: 'number 120' } }),
    );
    assert.is(await bench.take(), 'INVITE n2-0 from 13800138000');
    // Wait until the emergency rings all seats; from then on its offer has no timeout.
    assert.is(await bench.take(settings().emergencyRingAllAfterMs), '');
    bench.isRelayUnhealthy = true;
    bench.desk.onLeg({ kind: 'answered', legId: 'n2-0', sdp: 'x' });
    assert.is(await bench.take(), 'end n2-0, close m-n2');
    bench.isRelayUnhealthy = false;
    assert.is(await bench.take(600_000), 'INVITE n3-0 from 13800138000');
  });

  it('set a seat to not ready when its phone keeps rejecting without ringing', async () => {
    const bench = new Bench();
    bench.desk.keep(callOf(PATIENT), queuePosition, 'lost');
    bench.seat();
    for (const afterMs of [0, 20_000]) {
      const leg = /INVITE (\S+)/.exec(await bench.take(afterMs))?.[1] ?? 'none';
      bench.legs.onLeg({ kind: 'failed', legId: leg, status: 486 });
    }
    assert.is(bench.queue.state.seats['s1']?.state, 'notReady');
  });

  it('move with their address: the old node stops ringing and the new one starts', async () => {
    const [before, after] = [new Bench(), new Bench()];
    before.desk.keep(callOf(PATIENT), queuePosition, 'lost');
    before.seat();
    await before.take();
    const [entry] = Object.values(before.queue.state.entries);
    const left: string[] = [];
    before.desk.handOff('b', (id) => left.push(id));
    before.desk.handOff('a', (id) => left.push(id));
    assert.equal(left, ['n1']);
    assert.is(await before.take(), 'end n2-0, close m-n2');
    after.seat();
    if (entry !== undefined) after.desk.restore([entry]);
    assert.is(await after.take(), 'INVITE n1-0 from 13800138000');
  });
});

spec('emergency callbacks', (it) => {
  const via = { trunkId: 'main', homeNodeId: 'a' };
  const request = { ...via, number: PATIENT.number, ofCallId: 'c1' };
  const cutOff = {
    callId: 'c1',
    callbackNumber: PATIENT.number,
    dialled: '1',
    department: 'appointments',
    priority: 0,
    isEmergency: true,
    openedWallMs: 5,
  };
  const sources: Record<string, (desk: CallbackService) => void> = {
    'a dropped conversation': (desk) =>
      desk.requestForLostCall(callOf(PATIENT, { queuePosition: undefined, isEmergency: true })),
    'a CDR': (desk) => desk.requestForCutOffCall(cutOff, via),
    'a chat': (desk) => desk.requestForConversation('appointments', request),
    'another node': (desk) => desk.requestForOtherNode('appointments', 5, { ...request, reason: 'lost' }),
  };

  for (const [source, create] of Object.entries(sources))
    it(`from ${source} ring at once in a closed department, also after a takeover or a power cut`, async () => {
      const [first, partner, rebooted] = [new Bench(), new Bench(), new Bench()];
      for (const bench of [first, partner, rebooted])
        bench.closedUntilWallMs = bench.clock.wallMs() + 3_600_000;
      create(first.desk);
      partner.desk.restore(Object.values(first.queue.state.entries));
      rebooted.desk.restoreFromStore({ ...first.notes[0], generation: 1 } as never);
      for (const bench of [first, partner, rebooted]) {
        bench.seat();
        assert.is(await bench.take(), `INVITE n${bench === partner ? 1 : 2}-0 from 13800138000`);
        assert.is(bench.desk.awaitsEmergency(PATIENT.number), true);
      }
    });

  it('dial a barred number that was cut off, but not one that was typed in a chat', () => {
    const bench = new Bench();
    bench.isBarred = true;
    assert.is(bench.desk.requestForConversation('appointments', request), false);
    assert.is(bench.desk.requestForCutOffCall(cutOff, via), true);
  });

  it("survive another patient's call, and make the patient's own next call an emergency", () => {
    const { desk } = new Bench();
    const other = callOf({ ...PATIENT, number: '13900139000' });
    desk.requestForCutOffCall(cutOff, via);
    desk.onAnswered(other);
    assert.is(desk.inheritPosition(other, queuePosition).trigger, undefined);
    assert.is(desk.inheritPosition(callOf(PATIENT), queuePosition).trigger, 'lost');
  });

  it('stay at the DR site on failback if they are recent', () => {
    const { desk } = new Bench();
    desk.requestForCutOffCall(cutOff, via);
    desk.giveBack({ keepsEmergenciesAfterWallMs: 4 });
    assert.is(desk.awaitsEmergency(PATIENT.number), true);
    desk.giveBack({ keepsEmergenciesAfterWallMs: 5 });
    assert.is(desk.awaitsEmergency(PATIENT.number), false);
  });
});
