import { isUrgent } from '#appliance/call-control/calls/model/shown-number.js';
/** Property test: random but plausible event sequences never leak a leg or a seat. */
import type {
  CallEffect,
  CallEvent,
  CallState,
  Leg,
  QueuePosition,
  Target,
} from '#appliance/call-control/calls/model/call-types.js';
import { nextCallState, openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import type { Rng } from '#cluster/base/rng.js';
import { assert, spec } from '#test/support/spec.js';

const START_MS = 1_700_000_000_000;
const STEPS = 60;
const queuePosition: QueuePosition = {
  departmentId: 'reception',
  priority: 0,
  skills: [],
  arrivedWallMs: START_MS,
  trigger: undefined,
};

/** Models what exists outside the state machine: dialogs, offers and busy seats. */
class World {
  state: CallState;
  readonly history: string[] = [];
  readonly #rng: Rng;
  /** Existing legs: pending INVITEs and dialogs. */
  readonly legs = new Map<string, 'calling' | 'up'>();
  readonly busy = new Map<string, number>();
  readonly #inbox: CallEvent[] = [];
  #isInQueue = false;
  #offers = 0;
  closed = 0;
  #answering = false;

  constructor(rng: Rng) {
    this.#rng = rng;
    const isSeat = rng.integer(0, 2) === 0;
    const party: Leg['party'] = isSeat
      ? { kind: 'seat', seatId: 's0' }
      : { kind: 'trunk', trunkId: 'main', number: '1' };
    const attributes = {
      callId: 'c',
      sipCallId: 'i',
      homeNodeId: 'a',
      mediaCallId: 'm',
      sdp: 'offer',
      dialled: '1',
      party,
    };
    this.state = openCall({ ...attributes, direction: isSeat ? 'internal' : 'inbound' }, START_MS);
    this.legs.set('c-0', 'calling');
    const first: CallEvent = isSeat
      ? { kind: 'dialled', target: rng.pick<Target>([{ kind: 'seat', seatId: 's1' }, this.#external()]) }
      : {
          kind: 'queued',
          queuePosition: rng.pick([queuePosition, { ...queuePosition, trigger: 'number 120' }]),
        };
    this.apply(first);
  }

  #external(): Target {
    return { kind: 'trunk', trunkIds: ['main', 'backup'], number: '2' };
  }

  apply(event: CallEvent): void {
    this.history.push(JSON.stringify(event));
    const before = this.state;
    const { state, effects } = nextCallState(before, event, START_MS);
    this.state = JSON.parse(JSON.stringify(state)) as CallState;
    assert.equal(this.state, JSON.parse(JSON.stringify(state)), 'the state survives a JSON round trip');
    if (before.queuePosition !== undefined && state.queuePosition !== undefined)
      assert.is(
        state.queuePosition.arrivedWallMs,
        before.queuePosition.arrivedWallMs,
        'the waiting time is preserved',
      );
    for (const effect of effects) this.#execute(effect);
  }

  /** Applies one randomly chosen event that is possible now. */
  step(): void {
    const { caller, other, ringing, queuePosition: waits, name } = this.state;
    const can: (() => void)[] = [];
    const event = (one: CallEvent): void =>
      void can.push(() => {
        this.apply(one);
      });
    if (this.#inbox.length > 0)
      can.push(() => {
        const next = this.#inbox.shift();
        if (next !== undefined) this.apply(next);
      });
    for (const legId of this.legs.keys()) {
      if (ringing[legId] !== undefined && this.legs.get(legId) === 'calling') {
        event({ kind: 'legRinging', legId });
        can.push(() => {
          this.legs.set(legId, 'up');
          this.apply({ kind: 'legAnswered', legId, sdp: 'answer' });
        });
        can.push(() => {
          this.legs.delete(legId);
          this.apply({ kind: 'legFailed', legId, status: this.#rng.pick([408, 486, 503]) });
        });
      } else if (this.#rng.integer(0, 5) === 0)
        can.push(() => {
          this.legs.delete(legId);
          this.apply({ kind: 'legEnded', legId, by: 'party' });
        });
    }
    if (this.#answering)
      can.push(() => {
        this.#answering = false;
        if (this.legs.has('c-0')) this.legs.set('c-0', 'up');
        this.apply({ kind: 'callerAnswered' });
      });
    if (this.#isInQueue && waits !== undefined)
      can.push(() => {
        this.#offers += 1;
        this.apply({ kind: 'seatOffered', offerId: 'o', seatId: `s${String(this.#offers)}` });
      });
    for (const { offerId, target } of Object.values(ringing))
      if (offerId !== undefined && target.kind === 'seat')
        event({ kind: 'offerWithdrawn', offerId, seatId: target.seatId });
    if (name === 'talking' && other !== undefined) {
      const by = this.#rng.pick([caller, other]);
      const isReferred = by.party.kind === 'seat';
      event({ kind: 'legRenegotiated', legId: by.legId, sdp: 'new', isHold: this.#rng.integer(0, 1) === 1 });
      const to = this.#rng.pick<Target | { kind: 'queue'; queuePosition: QueuePosition }>([
        { kind: 'seat', seatId: 's90' } as const,
        this.#external(),
        { kind: 'queue', queuePosition } as const,
      ]);
      event({ kind: 'transferRequested', legId: by.legId, isReferred, to });
      can.push(() => {
        this.legs.set('d-1', 'up');
        this.busy.set('s80', (this.busy.get('s80') ?? 0) + 0);
        const party = { kind: 'trunk', trunkId: 'main', number: '3' } as const;
        const leg: Leg = { legId: 'd-1', party, sdp: 'x', isAnswered: true, isHolding: false };
        this.apply({ kind: 'transferRequested', legId: by.legId, isReferred: true, to: undefined });
        this.apply({ kind: 'targetFound', byLegId: by.legId, target: { kind: 'consulted', leg } });
      });
      event({ kind: 'transferRefused', legId: by.legId });
    }
    if (this.#rng.integer(0, 20) === 0) event({ kind: 'waitedTooLong' });
    if (this.#rng.integer(0, 20) === 0) event({ kind: 'mediaLost' });
    if (this.#rng.integer(0, 20) === 0) event({ kind: 'callbackRequested' });
    if (this.#rng.integer(0, 10) === 0) event({ kind: 'externalRequested', target: this.#external() });
    if (this.#rng.integer(0, 10) === 0) event({ kind: 'emergencyRaised', trigger: 'key 1' });
    if (isUrgent(this.state)) this.#addSupervisorEvents(event);
    if (can.length > 0) this.#rng.pick(can)();
  }

  #addSupervisorEvents(event: (one: CallEvent) => void): void {
    const { other, silentLegId, queuePosition: waits } = this.state;
    if (other?.party.kind === 'seat') event({ kind: 'phoneSilent', leg: other, sinceWallMs: START_MS });
    if (silentLegId !== undefined) event({ kind: 'phoneRecovered', legId: silentLegId });
    event({ kind: waits?.trigger === undefined ? 'transferOverdue' : 'adviceDue' });
  }

  #execute(effect: CallEffect): void {
    if (this.closed > 0)
      assert.ok(['endLeg', 'ignored'].includes(effect.kind), `after the close: ${effect.kind}`);
    switch (effect.kind) {
      case 'greetCaller':
      case 'answerCaller':
      case 'answerIfPossible':
        this.#answering = true;
        break;
      case 'refuseCaller':
        this.legs.delete(this.state.caller.legId);
        break;
      case 'closingAnnouncement':
      case 'endLeg':
        this.legs.delete(effect.legId);
        break;
      case 'ring':
        this.legs.set(effect.legId, 'calling');
        break;
      case 'join':
      case 'rejoin':
        this.#inbox.push(
          this.#rng.integer(0, 4) === 0
            ? { kind: 'joinFailed', legId: effect.legId, status: 503 }
            : { kind: 'joined', legId: effect.legId },
        );
        break;
      case 'enqueue':
        this.#isInQueue = true;
        break;
      case 'sendToMainQueue':
        this.#inbox.push({ kind: 'queued', queuePosition });
        break;
      case 'leaveQueue':
        this.#isInQueue = false;
        break;
      case 'claimOffer': {
        const { offerId, seatId } = effect;
        const isOurs = this.#rng.integer(0, 4) > 0;
        if (isOurs) this.#isInQueue = false;
        this.#inbox.push({ kind: isOurs ? 'offerGranted' : 'offerOver', offerId, seatId });
        break;
      }
      case 'seatBusy':
        this.busy.set(effect.seatId, (this.busy.get(effect.seatId) ?? 0) + 1);
        break;
      case 'seatFree':
        this.busy.set(effect.seatId, (this.busy.get(effect.seatId) ?? 0) - 1);
        break;
      case 'close':
        this.closed += 1;
        break;
      case 'announce':
      case 'runApplication':
      case 'ringBack':
      case 'playEarlyMedia':
      case 'requestCallback':
      case 'refuseOffer':
      case 'moveInQueue':
      case 'externalFailed':
      case 'raiseEmergency':
      case 'undoEmergency':
      case 'startMusic':
      case 'stopMusic':
      case 'unblockMedia':
      case 'restoreBridge':
      case 'rebuildMedia':
      case 'notifyTransfer':
      case 'note':
      case 'ignored':
        break;
    }
  }

  /** Closes the call and delivers the pending events. */
  end(): void {
    this.apply({ kind: 'closeAsked', reason: 'closedByOperator' });
    for (let next = this.#inbox.shift(); next !== undefined; next = this.#inbox.shift()) this.apply(next);
  }
}

spec('call state machine properties', (it) => {
  it('ends every leg, frees every seat once and closes once', (t) => {
    for (let count = 0; count < 1000; count += 1) {
      const world = new World(t.rng);
      for (let step = 0; step < STEPS && world.closed === 0; step += 1) world.step();
      world.end();
      const story = world.history.join('\n');
      assert.is(world.closed, 1, story);
      assert.equal([...world.legs.keys()], [], `legs are left\n${story}`);
      const left = [...world.busy].filter(([, calls]) => calls !== 0);
      assert.equal(left, [], `seats are left busy, or freed twice\n${story}`);
    }
  });
});
