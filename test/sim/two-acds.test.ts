/**
 * Seeded simulation of the ACDs of both nodes and the link between them. Messages are delayed, and seats answer, reject
 * or ignore calls.
 */
import type {
  DispatchEffect,
  DispatchEvent,
  DispatchState,
} from '#appliance/call-control/acd/model/dispatch-types.js';
import { nextDispatchDeadline } from '#appliance/call-control/acd/model/queue-deadlines.js';
import { isFree } from '#appliance/call-control/acd/model/seat.js';
import type { Rng } from '#cluster/base/rng.js';
import { assert, spec } from '#test/support/spec.js';
import { department, QueueBench } from '#test/unit/appliance/call-control/acd/model/queue-bench.js';

const SEATS = 30;
const NODES = ['a', 'b'] as const;
type NodeId = (typeof NODES)[number];

interface LinkMessage {
  readonly to: NodeId;
  readonly dueMs: number;
  readonly event: DispatchEvent;
}

/**
 * Two linked ACDs. Messages are sent in the same order as in production (acd.ts, partner-sync.ts): ring outcomes,
 * then state records, then requests.
 */
class Pair {
  readonly rng: Rng;
  readonly benches: Readonly<Record<NodeId, QueueBench>>;
  /** The call that each phone is ringing for. Both nodes share these phones. */
  readonly phones = new Map<string, string>();
  readonly served: string[] = [];
  readonly #inFlight: LinkMessage[] = [];
  isCut = false;
  nowMs = 0;
  /** Number of times a phone was offered a call while ringing for another. */
  collisions = 0;

  constructor(rng: Rng, strategy: 'longestIdle' | 'ringAll' = 'longestIdle', reserve = 0) {
    this.rng = rng;
    const departments = { appointments: department({ strategy, maxWaitMs: 100_000_000 }) };
    const rules = { departments, reserve, unansweredMax: 1000, ageingMs: 100_000_000 };
    this.benches = { a: new QueueBench(rules, 'a'), b: new QueueBench(rules, 'b') };
    this.nowMs = this.benches.a.nowMs;
    for (const node of NODES) this.do(node, { kind: 'partnerSynced', isPooled: true });
  }

  do(node: NodeId, event: DispatchEvent): void {
    const bench = this.benches[node];
    const before = bench.state;
    const seen = bench.effects.length;
    bench.nowMs = this.nowMs;
    bench.do(event);
    const effects = bench.effects.slice(seen);
    for (const effect of effects)
      if (effect.kind === 'rang') this.#send(node, { ...effect, kind: 'partnerRang' });
    if (bench.state !== before) this.#sendRecords(node, before, bench.state);
    for (const effect of effects) this.#run(node, effect);
  }

  seat(node: NodeId, seatId: string, state: 'ready' | 'talking' = 'ready'): void {
    const bench = this.benches[node];
    const known = bench.state.seats[seatId];
    const fresh = {
      seatId,
      agentId: 'x',
      reason: undefined,
      skills: {},
      dispatchNode: node,
      departmentIds: ['appointments'],
      takesEmergencies: true,
      isReachable: true,
    };
    this.do(node, { kind: 'seatChanged', seat: { ...fresh, ...known, state } });
  }

  arrive(node: NodeId, callId: string, isEmergency = false): void {
    const entry = { callId, departmentId: 'appointments', priority: 0, skills: [], mediaNode: node };
    const trigger = isEmergency ? { trigger: 'number' } : {};
    this.do(node, { kind: 'entryArrived', entry: { ...entry, arrivedWallMs: this.nowMs }, ...trigger });
  }

  answer(seatId: string): void {
    const callId = this.phones.get(seatId);
    if (callId === undefined) return;
    const node = this.#nodeOf(callId);
    const offerId = this.benches[node].state.entries[callId]?.offer?.offerId ?? 'over';
    this.phones.delete(seatId);
    this.do(node, { kind: 'offerAccepted', offerId, seatId });
  }

  refuse(seatId: string, callId: string): void {
    const node = this.#nodeOf(callId);
    const offerId = this.benches[node].state.entries[callId]?.offer?.offerId ?? 'over';
    if (this.phones.get(seatId) === callId) this.phones.delete(seatId);
    this.do(node, { kind: 'offerRefused', offerId, seatId });
  }

  /** Advances time one millisecond at a time and delivers the messages that are due. */
  pass(ms: number): void {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs; this.nowMs += 1) {
      for (const message of this.#inFlight.filter(({ dueMs }) => dueMs <= this.nowMs)) {
        this.#inFlight.splice(this.#inFlight.indexOf(message), 1);
        this.do(message.to, message.event);
      }
      if (this.nowMs % 10 === 0) for (const node of NODES) this.do(node, { kind: 'tick' });
    }
  }

  /** Cuts the link. Both nodes detect it, and messages in flight are lost. */
  cut(): void {
    this.isCut = true;
    this.#inFlight.length = 0;
    for (const node of NODES) this.do(node, { kind: 'partnerLost' });
  }

  heal(): void {
    this.isCut = false;
    for (const node of NODES) {
      this.do(node, { kind: 'partnerLost' });
      const { entries, seats } = this.benches[node].state;
      this.#sendRecords(
        node,
        { ...this.benches[node].state, entries: {}, seats: {} },
        { ...this.benches[node].state, entries, seats },
      );
      this.#send(node, { kind: 'partnerSynced', isPooled: true });
    }
  }

  waiting(): string[] {
    return NODES.flatMap((node) =>
      Object.values(this.benches[node].state.entries)
        .filter(({ mediaNode }) => mediaNode === node)
        .map(({ callId }) => callId),
    );
  }

  #nodeOf(callId: string): NodeId {
    return callId.startsWith('a') ? 'a' : 'b';
  }

  #sendRecords(node: NodeId, before: DispatchState, now: DispatchState): void {
    this.#sendSeats(node, before, now, false);
    for (const [callId, entry] of Object.entries(now.entries))
      if (JSON.stringify(before.entries[callId]) !== JSON.stringify(entry) && entry.mediaNode === node)
        this.#send(node, { kind: 'partnerEntry', entry });
    for (const [callId, { mediaNode }] of Object.entries(before.entries))
      if (now.entries[callId] === undefined && mediaNode === node)
        this.#send(node, { kind: 'partnerEntryGone', callId });
    this.#sendSeats(node, before, now, true);
  }

  #sendSeats(node: NodeId, before: DispatchState, now: DispatchState, areFree: boolean): void {
    for (const [seatId, seat] of Object.entries(now.seats))
      if (JSON.stringify(before.seats[seatId]) !== JSON.stringify(seat) && seat.dispatchNode === node)
        if (isFree(seat) === areFree) this.#send(node, { kind: 'partnerSeat', seat });
  }

  #run(node: NodeId, effect: DispatchEffect): void {
    if (effect.kind === 'offerSeatToPartner') this.#send(node, { ...effect, kind: 'partnerAsks' });
    else if (effect.kind === 'declinePartnerSeat') this.#send(node, { ...effect, kind: 'partnerDeclined' });
    else if (effect.kind === 'connect') this.served.push(effect.callId);
    else if (effect.kind === 'withdraw' && this.phones.get(effect.seatId) === effect.callId)
      this.phones.delete(effect.seatId);
    else if (effect.kind === 'offer') this.#ring(effect.seatId, effect.callId);
  }

  #ring(seatId: string, callId: string): void {
    const other = this.phones.get(seatId);
    if (other === undefined) this.phones.set(seatId, callId);
    else {
      this.collisions += 1;
      // The 486 response is delayed too.
      this.#inFlight.push({
        to: this.#nodeOf(callId),
        dueMs: this.nowMs + 2,
        event: this.#busy(seatId, callId),
      });
    }
  }

  #busy(seatId: string, callId: string): DispatchEvent {
    const offerId = this.benches[this.#nodeOf(callId)].state.entries[callId]?.offer?.offerId ?? 'over';
    return { kind: 'offerRefused', offerId, seatId };
  }

  /** Sends with a random delay but in order, as over a single connection. */
  #send(from: NodeId, event: DispatchEvent): void {
    if (this.isCut) return;
    const to = from === 'a' ? 'b' : 'a';
    const last = Math.max(
      this.nowMs,
      ...this.#inFlight.filter((one) => one.to === to).map(({ dueMs }) => dueMs),
    );
    const text = JSON.stringify(event);
    this.#inFlight.push({
      to,
      dueMs: last + this.rng.integer(0, MESSAGE_MS_MAX),
      event: JSON.parse(text) as DispatchEvent,
    });
  }
}

/** Maximum message delay. The nodes batch messages for 5 ms. */
const MESSAGE_MS_MAX = 8;

const seatOf = (number: number): readonly [NodeId, string] => [
  number % 2 === 0 ? 'a' : 'b',
  `s${String(number)}`,
];

spec('ACD across two nodes: one department, 30 seats', (it) => {
  it('serves every caller once from whichever seat becomes free and never offers a seat two calls', (t) => {
    for (let day = 0; day < 2; day += 1) {
      const pair = new Pair(t.rng);
      const arrived: string[] = [];
      for (let number = 0; number < SEATS; number += 1) pair.seat(...seatOf(number), 'talking');
      for (let number = 0; number < 120; number += 1) {
        const node = t.rng.pick(NODES);
        const callId = `${node}${String(number)}`;
        arrived.push(callId);
        pair.arrive(node, callId);
        // Space the arrivals: calls that arrive within one message delay may be seen in either order.
        pair.pass(20);
      }
      while (pair.waiting().length > 0) {
        const [node, seatId] = seatOf(t.rng.integer(0, SEATS - 1));
        if (pair.phones.has(seatId)) pair.answer(seatId);
        else if (pair.benches[node].state.seats[seatId]?.state === 'talking') pair.seat(node, seatId);
        pair.pass(20);
      }
      assert.equal([...pair.served].sort(), [...arrived].sort(), 'every caller is served once');
      // Seats are assigned in arrival order but may answer in any order, so only the number of offers is checked.
      const offered = pair.benches.a.effects.concat(pair.benches.b.effects);
      assert.is(
        offered.filter(({ kind }) => kind === 'offer').length,
        arrived.length,
        'each call is offered once',
      );
      assert.is(pair.collisions, 0);
    }
  });

  it('gives the next free seat to the longest-waiting caller, regardless of node', (t) => {
    for (let day = 0; day < 6; day += 1) {
      const pair = new Pair(t.rng);
      const arrived = Array.from({ length: SEATS }, (_, number) => `${t.rng.pick(NODES)}${String(number)}`);
      for (const callId of arrived) {
        pair.arrive(callId.startsWith('a') ? 'a' : 'b', callId);
        pair.pass(10);
      }
      for (let number = 0; number < SEATS; number += 1) {
        pair.seat(...seatOf(number));
        pair.pass(20);
        const [, seatId] = seatOf(number);
        assert.is(pair.phones.get(seatId), arrived[number]);
      }
    }
  });

  it('loses no caller when the link is cut and restored and seats reject calls', (t) => {
    for (let day = 0; day < 6; day += 1) {
      const pair = new Pair(t.rng, t.rng.pick(['longestIdle', 'ringAll']), t.rng.integer(0, 2));
      for (let number = 0; number < 6; number += 1) pair.seat(...seatOf(number));
      let arrived = 0;
      for (let step = 0; step < 400; step += 1) {
        const node = t.rng.pick(NODES);
        const [homeNodeId, seatId] = seatOf(t.rng.integer(0, 5));
        const callId = pair.phones.get(seatId);
        const act = t.rng.integer(0, 9);
        if (act < 3) pair.arrive(node, `${node}${String((arrived += 1))}`, t.rng.integer(0, 9) === 0);
        else if (act < 6) pair.answer(seatId);
        else if (act === 6 && callId !== undefined) pair.refuse(seatId, callId);
        else if (act < 9 && callId === undefined) pair.seat(homeNodeId, seatId);
        else if (act === 9 && t.rng.integer(0, 4) === 0) {
          if (pair.isCut) pair.heal();
          else pair.cut();
        }
        pair.pass(t.rng.integer(1, 30));
      }
      if (pair.isCut) pair.heal();
      for (let round = 0; round < 5000 && pair.waiting().length > 0; round += 1) {
        const [homeNodeId, seatId] = seatOf(round % 6);
        if (pair.phones.has(seatId)) pair.answer(seatId);
        else pair.seat(homeNodeId, seatId);
        pair.pass(20);
      }
      assert.equal(pair.waiting(), []);
      assert.is(new Set(pair.served).size, arrived, 'every caller is served');
      assert.is(pair.served.length, arrived, 'no caller is served twice');
    }
  });
});

spec('longest idle across two nodes', (it) => {
  /** Opens a pair whose seats have become ready in this order. The first letter of a seat names its node. */
  function openPair(rng: Rng, seatIds: readonly string[], reserve = 0): Pair {
    const pair = new Pair(rng, 'longestIdle', reserve);
    for (const seatId of seatIds) {
      pair.seat(nodeOfSeat(seatId), seatId);
      pair.pass(20);
    }
    return pair;
  }

  const nodeOfSeat = (seatId: string): NodeId => (seatId.startsWith('a') ? 'a' : 'b');

  /** Serves one call after another. @returns The seats that rang. */
  function serve(pair: Pair, nodes: readonly NodeId[], isEmergency = false): string[] {
    return nodes.map((node, number) => {
      pair.arrive(node, `${node}-call${String(number)}`, isEmergency);
      pair.pass(30);
      const [seatId = ''] = pair.phones.keys();
      pair.answer(seatId);
      pair.pass(30);
      pair.seat(nodeOfSeat(seatId), seatId);
      pair.pass(30);
      return seatId;
    });
  }

  const SIX_AT_A = ['a', 'a', 'a', 'a', 'a', 'a'] as const;

  it('gives three agents two each of six calls that arrive at one node', (t) => {
    assert.equal(serve(openPair(t.rng, ['a1', 'b1', 'a2']), SIX_AT_A), ['a1', 'b1', 'a2', 'a1', 'b1', 'a2']);
  });

  it('rings the seats in the same order wherever calls and emergencies arrive', (t) => {
    const seatIds = ['b1', 'b2', 'a1', 'b3', 'a2'];
    for (const [isEmergency, reserve] of [
      [false, 0],
      [false, 1],
      [true, 1],
    ] as const) {
      const nodes = Array.from({ length: 10 }, () => t.rng.pick(NODES));
      assert.equal(serve(openPair(t.rng, seatIds, reserve), nodes, isEmergency), [...seatIds, ...seatIds]);
    }
  });

  it('gives a burst of calls at both nodes the longest-idle seats, one each', (t) => {
    const seatIds = Array.from({ length: SEATS }, (_, number) => `${t.rng.pick(NODES)}${String(number)}`);
    const pair = openPair(t.rng, seatIds);
    for (let number = 0; number < 6; number += 1) {
      const node = t.rng.pick(NODES);
      pair.arrive(node, `${node}-call${String(number)}`);
      pair.pass(1);
    }
    pair.pass(200);
    assert.equal([pair.phones.size, pair.collisions], [6, 0]);
    // A call may lose its first choice to one that its node has not heard of yet.
    for (const seatId of pair.phones.keys()) assert.ok(seatIds.indexOf(seatId) < 12, seatId);
  });

  it('rings a local seat after 100 ms if the partner does not provide its own', (t) => {
    const pair = openPair(t.rng, ['b1', 'a1']);
    pair.isCut = true;
    pair.arrive('a', 'a-call');
    const { state } = pair.benches.a;
    assert.is(nextDispatchDeadline(state, pair.nowMs), pair.nowMs + 100);
    pair.pass(90);
    assert.is(pair.phones.size, 0);
    pair.pass(30);
    assert.equal([...pair.phones], [['a1', 'a-call']]);
    pair.pass(10);
    assert.equal(pair.benches.a.state.deferred, {});
  });

  it('rings a local seat at once while the link is down', (t) => {
    const pair = openPair(t.rng, ['b1', 'a1']);
    pair.cut();
    pair.arrive('a', 'a-call');
    assert.equal([...pair.phones], [['a1', 'a-call']]);
  });

  it("prefers the node's own seats beside a partner of release 1.4", (t) => {
    const pair = openPair(t.rng, ['a1', 'b1', 'a2']);
    for (const node of NODES) pair.do(node, { kind: 'partnerSynced' });
    assert.equal(serve(pair, SIX_AT_A), ['a1', 'a2', 'a1', 'a2', 'a1', 'a2']);
  });
});
