import type {
  CallEffect,
  CallEvent,
  CallState,
  CallStateName,
  ConsultedLeg,
  Leg,
  QueuePosition,
  Target,
} from '#appliance/call-control/calls/model/call-types.js';
import { nextCallState, openCall } from '#appliance/call-control/calls/model/next-call-state.js';
import { assert, spec } from '#test/support/spec.js';

const START_MS = 1_700_000_000_000;
const queuePosition = (more: Partial<QueuePosition> = {}): QueuePosition => ({
  departmentId: 'reception',
  priority: 0,
  skills: [],
  arrivedWallMs: START_MS,
  trigger: undefined,
  ...more,
});
const external: Target = { kind: 'trunk', trunkIds: ['main', 'backup'], number: '120' };
const seat = (seatId: string): Target => ({ kind: 'seat', seatId });

/** Drives the call state machine and records its effects as text. */
class CallDriver {
  state: CallState;
  nowMs = START_MS;
  #recorded: CallEffect[] = [];

  constructor(party: Leg['party'] = { kind: 'trunk', trunkId: 'main', number: '+8613800138000' }) {
    const direction = party.kind === 'seat' ? 'internal' : 'inbound';
    const attributes = {
      callId: 'c',
      sipCallId: 'i',
      homeNodeId: 'a',
      mediaCallId: 'm',
      sdp: 'offer',
      dialled: '1',
    };
    this.state = openCall({ ...attributes, direction, party }, START_MS);
  }

  do(...events: CallEvent[]): this {
    for (const event of events) {
      const { state, effects } = nextCallState(this.state, event, this.nowMs);
      // Round-trip through JSON, as in live state.
      this.state = JSON.parse(JSON.stringify(state)) as CallState;
      this.#recorded.push(...effects);
    }
    return this;
  }

  /** @returns The effects since the previous invocation, without CDR steps. */
  take(): string {
    const recorded = this.#recorded.filter(({ kind }) => kind !== 'note').map(describe);
    this.#recorded = [];
    return recorded.join(', ');
  }

  notes(): string {
    return this.#recorded.flatMap((effect) => (effect.kind === 'note' ? effect.step.kind : [])).join(', ');
  }
}

function describe(effect: CallEffect): string {
  const values = Object.entries(effect).flatMap(([key, value]): string[] => {
    if (['kind', 'sdp', 'queuePosition', 'why', 'offerId'].includes(key)) return [];
    if (key === 'target') {
      const target = value as unknown as Target;
      return [target.kind === 'seat' ? target.seatId : `${target.trunkIds[0] ?? ''}:${target.number}`];
    }
    return [String(value)];
  });
  return [effect.kind, ...values].join(' ');
}

const queued: CallEvent = { kind: 'queued', queuePosition: queuePosition() };
const answered: CallEvent = { kind: 'callerAnswered' };
const offered = (seatId: string): CallEvent => ({ kind: 'seatOffered', offerId: 'o', seatId });
const takes = (legId: string): CallEvent => ({ kind: 'legAnswered', legId, sdp: 'answer' });
const granted = (seatId: string): CallEvent => ({ kind: 'offerGranted', offerId: 'o', seatId });
const joined = (legId: string): CallEvent => ({ kind: 'joined', legId });
const gone = (legId: string): CallEvent => ({ kind: 'legEnded', legId, by: 'party' });

function waiting(): CallDriver {
  const driver = new CallDriver().do(queued, answered);
  driver.take();
  return driver;
}

function talking(): CallDriver {
  const driver = waiting().do(offered('s1'), takes('c-1'), granted('s1'), joined('c-1'));
  driver.take();
  return driver;
}

spec('call state machine', (it) => {
  it('answers a queued call, plays music on hold and bridges the seat that answers', () => {
    const driver = new CallDriver().do(queued);
    assert.is(driver.take(), 'enqueue, greetCaller');
    assert.is(driver.do(answered).take(), 'startMusic c-0');
    assert.is(driver.do(offered('s1')).take(), 'ring c-1 s1');
    assert.is(driver.do(takes('c-1')).take(), 'claimOffer s1, seatBusy s1');
    assert.is(driver.do(granted('s1')).take(), 'stopMusic c-0, join c-1');
    driver.do(joined('c-1'));
    assert.equal([driver.state.name, driver.state.queuePosition], ['talking', undefined]);
    assert.is(driver.do(gone('c-1')).take(), 'endLeg c-0, seatFree s1 true, close completed');
  });

  it('marks an agent who calls a department busy, without wrap-up afterwards', () => {
    const driver = new CallDriver({ kind: 'seat', seatId: 's0' }).do(queued);
    assert.is(driver.take(), 'seatBusy s0, enqueue, greetCaller');
    driver.do(answered, offered('s1'), takes('c-1'), granted('s1'), joined('c-1')).take();
    assert.is(
      driver.do(gone('c-0')).take(),
      'seatFree s0 false, endLeg c-1, seatFree s1 true, close completed',
    );
  });

  it('does not pass a challenge or redirect on to the caller', () => {
    const fails = (target: Target, status: number): string => {
      const driver = new CallDriver().do({ kind: 'dialled', target });
      driver.take();
      return driver.do({ kind: 'legFailed', legId: 'c-1', status }).take();
    };
    assert.match(fails(seat('s1'), 302), /refuseCaller 480/);
    assert.match(fails(external, 401), /ring c-2 backup:120/);
    assert.match(fails({ ...external, trunkIds: ['main'] }, 407), /refuseCaller 503/);
  });

  it("re-enqueues the patient with the original waiting time when the seat's phone is lost, in either direction", () => {
    const lost: CallEvent = { kind: 'legEnded', legId: 'c-1', by: 'network', isLost: true };
    const driver = talking();
    driver.nowMs += 60_000;
    assert.is(driver.do(lost).take(), 'seatFree s1 true, enqueue, startMusic c-0, announce reconnecting');
    assert.equal([driver.state.name, driver.state.queuePosition?.arrivedWallMs], ['waiting', START_MS]);
    assert.is(driver.do(offered('s2')).take(), 'ring c-2 s2');
    const back = new CallDriver({ kind: 'seat', seatId: 's1' });
    back.state = { ...back.state, direction: 'outbound', departmentId: 'reception' };
    back.do({ kind: 'dialled', target: external }, takes('c-1'), joined('c-1')).take();
    assert.is(
      back.do({ ...lost, legId: 'c-0' }).take(),
      'seatFree s1 true, enqueue, startMusic c-1, announce reconnecting',
    );
  });

  it("ends the call when the caller's line or a directly dialled phone is lost", () => {
    const lost = (legId: string): CallEvent => ({ kind: 'legEnded', legId, by: 'network', isLost: true });
    assert.is(talking().do(lost('c-0')).take(), 'endLeg c-1, seatFree s1 true, close completed');
    const driver = new CallDriver().do({ kind: 'dialled', target: seat('s1') }, takes('c-1'), joined('c-1'));
    driver.take();
    assert.is(driver.do(lost('c-1')).take(), 'seatFree s1 false, endLeg c-0, close completed');
  });

  it("hangs up an external party such as an ambulance when the patient's line is lost", () => {
    const driver = waiting().do({ kind: 'externalRequested', target: external }, takes('c-1'), joined('c-1'));
    driver.take();
    const lost: CallEvent = { kind: 'legEnded', legId: 'c-0', by: 'network', isLost: true };
    assert.is(driver.do(lost).take(), 'endLeg c-1, close completed');
  });

  it('leaves the queue and cancels ringing legs when the caller abandons', () => {
    const driver = waiting().do(offered('s1'), offered('s2'), gone('c-0'));
    assert.is(
      driver.take(),
      'ring c-1 s1, ring c-2 s2, endLeg c-1, endLeg c-2, leaveQueue abandoned, close abandoned'.replace(
        'leaveQueue abandoned',
        'leaveQueue',
      ),
    );
    assert.is(driver.state.endReason, 'abandoned');
  });

  it('keeps the queue position when a seat does not take the call', () => {
    const driver = waiting().do(offered('s1'), { kind: 'legFailed', legId: 'c-1', status: 486 });
    assert.is(driver.take(), 'ring c-1 s1, refuseOffer s1 486 true');
    assert.is(driver.state.queuePosition?.arrivedWallMs, START_MS);
    assert.is(driver.do(offered('s2')).take(), 'ring c-2 s2');
    driver.do({ kind: 'legRinging', legId: 'c-2' }, { kind: 'legFailed', legId: 'c-2', status: 486 });
    assert.is(driver.take(), 'refuseOffer s2 486', 'the agent declined the call');
  });

  it('shows no missed call on a seat when another seat answers', () => {
    const driver = waiting().do(offered('s1'), offered('s2'), takes('c-2'));
    driver.take();
    const withdrawn = { kind: 'offerWithdrawn', offerId: 'o', seatId: 's1', isTaken: true } as const;
    assert.is(driver.do(withdrawn).take(), 'endLeg c-1 true');
  });

  it('hangs up the second of two seats that answer at once', () => {
    const driver = waiting().do(offered('s1'), offered('s2'), takes('c-1'));
    driver.take();
    assert.is(driver.do(takes('c-2')).take(), 'endLeg c-2');
    assert.is(driver.do(granted('s1')).take(), 'stopMusic c-0, join c-1');
  });

  it('keeps waiting when the ACD rejects the claim', () => {
    const driver = waiting().do(offered('s1'), takes('c-1'), {
      kind: 'offerOver',
      offerId: 'o',
      seatId: 's1',
    });
    assert.is(
      driver.take(),
      'ring c-1 s1, claimOffer s1, seatBusy s1, endLeg c-1, seatFree s1 false, enqueue, startMusic c-0',
    );
    assert.is(driver.state.name, 'waiting');
  });

  it('plays ringback to an emergency until a person answers, including the external number', () => {
    const driver = new CallDriver().do({
      kind: 'queued',
      queuePosition: queuePosition({ trigger: 'number 120' }),
    });
    assert.is(driver.take(), 'enqueue, ringBack');
    driver.do(offered('s1'), { kind: 'externalRequested', target: external });
    assert.is(driver.take(), 'ring c-1 s1, ring c-2 main:120');
    driver.do(takes('c-2'));
    assert.is(driver.take(), 'endLeg c-1 true, leaveQueue, join c-2');
    driver.do(joined('c-2'));
    assert.is(driver.state.caller.isAnswered, true);
  });

  it('tries the backup trunk when the first one fails, but not when the callee is busy', () => {
    const driver = new CallDriver({ kind: 'seat', seatId: 's1' }).do({ kind: 'dialled', target: external });
    assert.is(driver.take(), 'seatBusy s1, ring c-1 main:120');
    assert.is(driver.do({ kind: 'legFailed', legId: 'c-1', status: 503 }).take(), 'ring c-2 backup:120');
    driver.do({ kind: 'legFailed', legId: 'c-2', status: 486 });
    assert.is(driver.take(), 'refuseCaller 486, seatFree s1 false, close busy');
  });

  it('plays music on hold to the held party', () => {
    const driver = talking();
    const hold = { kind: 'legRenegotiated', legId: 'c-1', sdp: 'new', isHold: true } as const;
    assert.is(driver.do(hold).take(), 'startMusic c-0');
    assert.is(driver.do({ ...hold, isHold: false }).take(), 'stopMusic c-0');
    const other = { ...hold, legId: 'c-0' };
    assert.is(driver.do(other).take(), 'startMusic c-1');
  });

  const refer = (to: Target): CallEvent => ({
    kind: 'transferRequested',
    legId: 'c-1',
    isReferred: true,
    to,
  });

  it('hangs up the transferor when the transfer target answers', () => {
    const driver = talking().do(refer(seat('s2')));
    assert.is(driver.take(), 'startMusic c-0, notifyTransfer c-1 100, ring c-2 s2');
    driver.do(takes('c-2'), joined('c-2'));
    assert.is(
      driver.take(),
      'seatBusy s2, stopMusic c-0, join c-2, notifyTransfer c-1 200, endLeg c-1, seatFree s1 true',
    );
    assert.equal(driver.state.other?.party, { kind: 'seat', seatId: 's2' });
  });

  it('returns the call to the transferor when the target is busy', () => {
    const driver = talking().do(refer(seat('s2')));
    driver.take();
    driver.do({ kind: 'legFailed', legId: 'c-2', status: 486 });
    assert.is(driver.take(), 'notifyTransfer c-1 486, stopMusic c-0, restoreBridge');
    assert.is(driver.state.name, 'talking');
  });

  it('recalls a transferor who has hung up when the target does not answer', () => {
    const driver = talking().do(refer(seat('s2')), gone('c-1'));
    assert.is(driver.state.name, 'waiting');
    driver.take();
    assert.is(
      driver.do({ kind: 'legFailed', legId: 'c-2', status: 408 }).take(),
      'startMusic c-0, ring c-3 s1',
    );
    driver.do({ kind: 'legFailed', legId: 'c-3', status: 408 });
    assert.is(driver.take(), 'enqueue, startMusic c-0');
    const { state } = driver;
    assert.equal(
      [state.queuePosition?.departmentId, state.queuePosition?.arrivedWallMs],
      ['reception', state.openedWallMs],
    );
  });

  it('does not blame the callee for an INVITE that could not be sent', () => {
    const driver = new CallDriver({ kind: 'seat', seatId: 's9' });
    driver.do(
      { kind: 'dialled', target: seat('s1') },
      { kind: 'legFailed', legId: 'c-1', status: 503, isUnsent: true },
    );
    assert.is(driver.state.endReason, 'mediaFailed');
  });

  it('ends a direct call when neither the transfer target nor the recall is answered', () => {
    const driver = new CallDriver({ kind: 'seat', seatId: 's9' });
    driver.do({ kind: 'dialled', target: seat('s1') }, takes('c-1'), joined('c-1'));
    driver.do(refer(seat('s2')), gone('c-1'));
    driver.do(
      { kind: 'legFailed', legId: 'c-2', status: 408 },
      { kind: 'legFailed', legId: 'c-3', status: 408 },
    );
    assert.is(driver.state.endReason, 'noAnswer');
  });

  it('cancels a pending transfer when the call is queued before the target answers', () => {
    const driver = talking().do(refer(seat('s2')));
    driver.take();
    driver.do({ kind: 'queued', queuePosition: queuePosition({ trigger: 'key 1' }) });
    assert.is(driver.take(), 'endLeg c-2, notifyTransfer c-1 200, endLeg c-1, seatFree s1 true, enqueue');
    assert.equal([driver.state.other, driver.state.transfer], [undefined, undefined]);
  });

  it('frees the transferor immediately on a transfer to a queue', () => {
    const driver = talking().do({
      kind: 'transferRequested',
      legId: 'c-1',
      isReferred: true,
      to: { kind: 'queue', queuePosition: queuePosition({ departmentId: 'fever-clinic' }) },
    });
    assert.is(driver.take(), 'startMusic c-0, enqueue, notifyTransfer c-1 200, endLeg c-1, seatFree s1 true');
  });

  const raised = (): CallDriver =>
    talking().do({
      kind: 'transferRequested',
      legId: 'c-1',
      isReferred: false,
      to: { kind: 'queue', queuePosition: queuePosition({ trigger: 'hot key' }) },
    });

  it('keeps the agent connected after an escalation until an emergency seat answers', () => {
    const driver = raised();
    assert.is(driver.take(), 'enqueue', 'both parties stay connected');
    assert.is(driver.state.other?.legId, 'c-1');
    driver.do(offered('s2'), takes('c-2'), granted('s2'), joined('c-2'));
    assert.match(driver.take(), /join c-2, endLeg c-1, seatFree s1 true$/);
    assert.ok(driver.state.isEmergency);
  });

  it('returns to the connected state when an escalation is undone', () => {
    const driver = raised().do(offered('s2'));
    driver.take();
    assert.is(driver.do({ kind: 'emergencyUndone' }).take(), 'endLeg c-2 true, leaveQueue');
    assert.is(driver.state.name, 'talking');
    driver.do(gone('c-1'));
    assert.is(driver.state.endReason, 'completed');
  });

  it('clears the emergency flag of a connected call when it is undone', () => {
    const driver = new CallDriver().do({
      kind: 'queued',
      queuePosition: queuePosition({ trigger: 'number 120' }),
    });
    driver.do(offered('s1'), takes('c-1'), granted('s1'), joined('c-1')).take();
    assert.is(driver.state.isEmergency, true);
    assert.is(driver.do({ kind: 'emergencyUndone' }).take(), '');
    assert.equal([driver.state.name, driver.state.isEmergency], ['talking', false]);
  });

  it('starts music on hold when the agent hangs up before an emergency seat answers', () => {
    const driver = raised();
    driver.take();
    assert.is(driver.do(gone('c-1')).take(), 'seatFree s1 true, startMusic c-0');
    assert.is(driver.state.name, 'waiting');
    const late = raised().do(offered('s2'), takes('c-2'), granted('s2'));
    late.take();
    assert.is(late.do(gone('c-1')).take(), 'seatFree s1 true', 'no music while a leg is being bridged');
  });

  it('reports to the ACD that the external number did not answer', () => {
    const driver = new CallDriver().do({
      kind: 'queued',
      queuePosition: queuePosition({ trigger: 'number' }),
    });
    driver.do({ kind: 'externalRequested', target: { kind: 'trunk', trunkIds: ['main'], number: '120' } });
    driver.take();
    assert.is(driver.do({ kind: 'legFailed', legId: 'c-1', status: 486 }).take(), 'externalFailed');
  });

  it('tries every trunk for an emergency, because "busy" may only mean that the carrier has no line', () => {
    const driver = new CallDriver().do({
      kind: 'queued',
      queuePosition: queuePosition({ trigger: 'number' }),
    });
    driver.do({ kind: 'externalRequested', target: external }).take();
    assert.is(driver.do({ kind: 'legFailed', legId: 'c-1', status: 486 }).take(), 'ring c-2 backup:120');
    assert.is(driver.do({ kind: 'legFailed', legId: 'c-2', status: 404 }).take(), 'externalFailed');
  });

  it('keeps the time at which the call became an emergency when bridging fails', () => {
    const raisedLater = waiting();
    raisedLater.nowMs += 60_000;
    raisedLater.do({ kind: 'emergencyRaised', trigger: 'key 1' });
    const byNumber = new CallDriver().do({
      kind: 'queued',
      queuePosition: queuePosition({ trigger: 'number' }),
    });
    for (const [driver, sinceMs] of [
      [byNumber, START_MS],
      [raisedLater, START_MS + 60_000],
    ] as const) {
      driver.nowMs += 7000;
      driver.do(offered('s1'), takes('c-1'), granted('s1'), {
        kind: 'joinFailed',
        legId: 'c-1',
        status: 503,
      });
      assert.match(driver.take(), /enqueue/);
      assert.is(driver.state.queuePosition?.urgentSinceWallMs, sinceMs);
    }
  });

  it('cancels the external leg when an emergency is undone', () => {
    const driver = new CallDriver().do(
      { kind: 'queued', queuePosition: queuePosition({ trigger: 'number' }) },
      offered('s1'),
    );
    driver.do({ kind: 'externalRequested', target: { kind: 'trunk', trunkIds: ['main'], number: '120' } });
    driver.take();
    assert.match(driver.do({ kind: 'emergencyUndone' }).take(), /^endLeg c-2, undoEmergency/);
    assert.equal(Object.keys(driver.state.ringing), ['c-1'], "the ACD withdraws the seat's offer itself");
  });

  const REFERRED = { kind: 'transferRequested', legId: 'c-1', isReferred: true, to: undefined } as const;
  const found = (consulted: ConsultedLeg): CallEvent => ({
    kind: 'targetFound',
    byLegId: 'c-1',
    target: { kind: 'consulted', ...consulted },
  });

  it('moves the consulted leg into the call and ends the consultation', () => {
    const consultation = new CallDriver({ kind: 'seat', seatId: 's1' });
    consultation.do({ kind: 'dialled', target: seat('s3') }, takes('c-1'), joined('c-1'));
    const third = consultation.state.other as Leg;
    consultation.take();
    assert.is(
      consultation.do({ kind: 'legGiven', legId: third.legId }).take(),
      'seatFree s3 false, endLeg c-0, seatFree s1 false, close transferred',
    );
    const driver = talking();
    driver.do(REFERRED, found({ leg: { ...third, legId: 'd-1' } }));
    assert.is(driver.take(), 'stopMusic c-0, seatBusy s3, rejoin d-1');
    assert.is(driver.do(joined('d-1')).take(), 'notifyTransfer c-1 200, endLeg c-1, seatFree s1 true');
  });

  it('inherits the emergency flag of the consultation', () => {
    const { state } = talking().do(
      REFERRED,
      found({ leg, isEmergency: true, departmentId: 'emergency' }),
      joined(leg.legId),
    );
    assert.equal([state.isEmergency, state.departmentId], [true, 'emergency']);
    const { state: ordinary } = talking().do(REFERRED, found({ leg }), joined(leg.legId));
    assert.equal([ordinary.isEmergency, ordinary.departmentId], [false, queuePosition({}).departmentId]);
  });

  it('ends the call after three consecutive rtpengine failures', () => {
    const driver = waiting();
    const failure = (legId: string): CallEvent => ({ kind: 'joinFailed', legId, status: 503 });
    for (const [index, seatId] of ['s1', 's2', 's3'].entries()) {
      const legId = `c-${String(index + 1)}`;
      driver.do(offered(seatId), takes(legId), granted(seatId), failure(legId));
    }
    assert.equal([driver.state.name, driver.state.endReason], ['ended', 'mediaFailed']);
    assert.match(driver.take(), /close mediaFailed$/);
  });

  it('escalates a transferred emergency again when its department closes', () => {
    const driver = waiting();
    driver.state = { ...driver.state, isEmergency: true };
    assert.match(driver.do({ kind: 'departmentClosed' }).take(), /^raiseEmergency/);
    assert.is(driver.state.name, 'waiting');
  });

  it('plays a closing announcement before ending a call that cannot be served', () => {
    assert.is(
      new CallDriver().do({ kind: 'departmentClosed' }).take(),
      'answerCaller, closingAnnouncement c-0 closed, close closed',
    );
    assert.is(waiting().do({ kind: 'waitedTooLong' }).take(), 'leaveQueue, stopMusic c-0, runApplication');
  });

  it('raises and undoes an emergency, and keeps the waiting time when moved', () => {
    const driver = waiting().do({ kind: 'emergencyRaised', trigger: 'key 1' });
    assert.is(driver.take(), 'raiseEmergency key 1');
    assert.is(driver.do({ kind: 'emergencyUndone' }).take(), 'undoEmergency');
    const moved = queuePosition({ departmentId: 'fever-clinic', arrivedWallMs: START_MS + 5 });
    assert.is(driver.do({ kind: 'movedByTrigger', queuePosition: moved }).take(), 'moveInQueue');
    assert.equal(
      [driver.state.queuePosition?.departmentId, driver.state.queuePosition?.arrivedWallMs],
      ['fever-clinic', START_MS],
    );
  });

  it('keeps the queue position for a requested callback, except for an emergency', () => {
    const driver = waiting().do({ kind: 'callerAnswered' });
    driver.take();
    driver.do({ kind: 'callbackRequested' });
    assert.is(driver.state.endReason, 'callback');
    const recorded = driver.take();
    assert.ok(recorded.indexOf('requestCallback') < recorded.indexOf('closingAnnouncement'), recorded);
    const urgent = waiting().do({ kind: 'callerAnswered' }, { kind: 'emergencyRaised', trigger: 'key 1' });
    urgent.take();
    assert.is(urgent.do({ kind: 'callbackRequested' }).take(), 'ignored callbackRequested');
  });

  it('rebuilds the media when rtpengine has lost the call', () => {
    const driver = talking().do({ kind: 'mediaLost' });
    assert.is(driver.notes(), 'mediaLost');
    assert.is(driver.take(), 'rebuildMedia');
  });
});

const leg: Leg = {
  legId: 'x-1',
  party: { kind: 'seat', seatId: 's9' },
  sdp: '',
  isAnswered: true,
  isHolding: false,
};

/** One event of each kind, except those of conferences, which change no state name. Any may arrive in any state. */
const EVENTS: {
  readonly [K in Exclude<CallEvent['kind'], `guest${string}` | 'mixingChanged'>]: Extract<
    CallEvent,
    { kind: K }
  >;
} = {
  queued: { kind: 'queued', queuePosition: queuePosition() },
  dialled: { kind: 'dialled', target: external },
  externalRequested: { kind: 'externalRequested', target: external },
  legWithdrawn: { kind: 'legWithdrawn', legId: 'c-1' },
  callbackDisplaced: { kind: 'callbackDisplaced', displaced: undefined },
  supervisionChanged: { kind: 'supervisionChanged', supervision: undefined },
  transferOverdue: { kind: 'transferOverdue' },
  phoneSilent: { kind: 'phoneSilent', leg: { ...leg, legId: 'c-1' }, sinceWallMs: 0 },
  phoneRecovered: { kind: 'phoneRecovered', legId: 'c-1' },
  adviceDue: { kind: 'adviceDue' },
  responseJudged: { kind: 'responseJudged', legId: 'c-1', isOverdue: true },
  audioJudged: { kind: 'audioJudged', legId: 'c-1', isTwoWay: true, isUnheard: false },
  outcomeGiven: { kind: 'outcomeGiven', outcome: { kind: 'helped' } },
  emergencyClosed: { kind: 'emergencyClosed', outcome: { kind: 'closed' } },
  legRedirected: {
    kind: 'legRedirected',
    legId: 'c-1',
    redirect: { number: '1', host: 'h', port: 5060, count: 1 },
  },
  pickedUp: {
    kind: 'pickedUp',
    leg: { legId: 'p-0', party: { kind: 'seat', seatId: 's8' }, sdp: '', isAnswered: true, isHolding: false },
  },
  diverted: { kind: 'diverted', from: '1' },
  identityReceived: { kind: 'identityReceived', legId: 'c-1', number: '1' },
  identitySent: { kind: 'identitySent', legId: 'c-0' },
  callerBack: { kind: 'callerBack', isAnswered: false },
  callerAnswered: { kind: 'callerAnswered' },
  callerAnswerFailed: { kind: 'callerAnswerFailed', status: 488 },
  seatOffered: { kind: 'seatOffered', offerId: 'p', seatId: 's1' },
  offerWithdrawn: { kind: 'offerWithdrawn', offerId: 'o', seatId: 's1' },
  offerGranted: { kind: 'offerGranted', offerId: 'o', seatId: 's1' },
  offerOver: { kind: 'offerOver', offerId: 'o', seatId: 's1' },
  legRinging: { kind: 'legRinging', legId: 'c-1' },
  legAnswered: { kind: 'legAnswered', legId: 'c-1', sdp: 'answer' },
  legFailed: { kind: 'legFailed', legId: 'c-1', status: 480 },
  joined: { kind: 'joined', legId: 'c-1' },
  joinFailed: { kind: 'joinFailed', legId: 'c-1', status: 503 },
  legEnded: { kind: 'legEnded', legId: 'c-1', by: 'party' },
  legRenegotiated: { kind: 'legRenegotiated', legId: 'c-1', sdp: 'new', isHold: true },
  transferRequested: { kind: 'transferRequested', legId: 'c-1', isReferred: true, to: seat('s2') },
  targetFound: { kind: 'targetFound', byLegId: 'c-1', target: { kind: 'consulted', leg } },
  transferRefused: { kind: 'transferRefused', legId: 'c-1' },
  legGiven: { kind: 'legGiven', legId: 'c-1' },
  overflowed: { kind: 'overflowed', departmentId: 'reception' },
  movedByTrigger: { kind: 'movedByTrigger', queuePosition: queuePosition() },
  emergencyRaised: { kind: 'emergencyRaised', trigger: 'key 1' },
  triggerNoted: { kind: 'triggerNoted', triggerId: 't' },
  keywordAlerted: { kind: 'keywordAlerted', alert: { ruleId: 'r', phrase: '胸痛', triggerId: 't' } },
  keywordsChanged: { kind: 'keywordsChanged', changes: { intentId: 'fever' } },
  emergencyUndone: { kind: 'emergencyUndone' },
  waitedTooLong: { kind: 'waitedTooLong' },
  departmentClosed: { kind: 'departmentClosed' },
  callbackRequested: { kind: 'callbackRequested' },
  mediaRenewed: { kind: 'mediaRenewed', mediaCallId: 'n', legId: 'c-1', sdp: 'new' },
  countLost: { kind: 'countLost' },
  mediaLost: { kind: 'mediaLost' },
  silenced: { kind: 'silenced' },
  tapAdded: {
    kind: 'tapAdded',
    stream: {
      name: 'n',
      legId: 'c-0',
      mediaCallId: 'm',
      tapId: 't',
      source: { address: '127.0.0.21', port: 2 },
    },
  },
  tapsRemoved: { kind: 'tapsRemoved', tapIds: ['t'] },
  recordingChanged: { kind: 'recordingChanged', recording: { state: 'paused' } },
  applicationStarted: {
    kind: 'applicationStarted',
    application: { name: 'ivr', state: {}, exitStep: { kind: 'ivrExit', detail: {} } },
    fallback: undefined,
  },
  applicationChanged: {
    kind: 'applicationChanged',
    state: {},
    steps: [],
    exitStep: { kind: 'ivrExit', detail: {} },
  },
  applicationFailed: { kind: 'applicationFailed' },
  voicemailStarted: { kind: 'voicemailStarted', queuePosition: queuePosition() },
  voicemailEnded: { kind: 'voicemailEnded' },
  surveyPlanned: {
    kind: 'surveyPlanned',
    survey: { questionnaireId: 'q', questions: [], departmentId: 'd', agentLegId: 'gone', seatId: 's' },
  },
  holdRequested: { kind: 'holdRequested', legId: 'c-1', isHold: true },
  consultationStarted: { kind: 'consultationStarted', legId: 'c-1', consultationCallId: 'd' },
  consultationEnded: { kind: 'consultationEnded', handover: undefined },
  closeAsked: { kind: 'closeAsked', reason: 'closedByOperator' },
};

/** A call in each state, with one leg c-1 of seat s1. */
const IN_STATE: Readonly<Record<CallStateName, () => CallDriver>> = {
  waiting: () => waiting().do(offered('s1')),
  connecting: () => waiting().do(offered('s1'), takes('c-1')),
  talking,
  ended: () => talking().do(gone('c-1')),
};

type Outcome = CallStateName | 'ignored';
type Row = Readonly<Partial<Record<CallEvent['kind'], Outcome>>>;

/** The state that each event leads to from each state; `*` covers all other events. */
const MATRIX: Readonly<Record<CallStateName, Row & { readonly '*': Outcome }>> = {
  waiting: {
    '*': 'waiting',
    phoneSilent: 'ignored',
    phoneRecovered: 'ignored',
    holdRequested: 'ignored',
    consultationStarted: 'ignored',
    consultationEnded: 'ignored',
    applicationStarted: 'ignored',
    applicationChanged: 'ignored',
    applicationFailed: 'ignored',
    voicemailStarted: 'ignored',
    voicemailEnded: 'ignored',
    surveyPlanned: 'ignored',
    legRedirected: 'ignored',
    identityReceived: 'ignored',
    pickedUp: 'connecting',
    offerGranted: 'ignored',
    joined: 'ignored',
    joinFailed: 'ignored',
    legRenegotiated: 'ignored',
    callerBack: 'ignored',
    transferRequested: 'ignored',
    targetFound: 'ignored',
    legGiven: 'ignored',
    legAnswered: 'connecting',
    callerAnswerFailed: 'ended',
    waitedTooLong: 'waiting',
    departmentClosed: 'waiting',
    callbackRequested: 'ended',
    closeAsked: 'ended',
    emergencyClosed: 'ended',
  },
  connecting: {
    '*': 'connecting',
    legWithdrawn: 'ignored',
    transferOverdue: 'ignored',
    phoneSilent: 'ignored',
    phoneRecovered: 'ignored',
    adviceDue: 'ignored',
    holdRequested: 'ignored',
    consultationStarted: 'ignored',
    consultationEnded: 'ignored',
    applicationStarted: 'ignored',
    applicationChanged: 'ignored',
    applicationFailed: 'ignored',
    voicemailStarted: 'ignored',
    voicemailEnded: 'ignored',
    surveyPlanned: 'ignored',
    legRedirected: 'ignored',
    identityReceived: 'ignored',
    pickedUp: 'ignored',
    queued: 'ignored',
    dialled: 'ignored',
    externalRequested: 'ignored',
    legRinging: 'ignored',
    callerBack: 'ignored',
    legAnswered: 'ignored',
    waitedTooLong: 'ignored',
    callbackRequested: 'ignored',
    legFailed: 'ignored',
    legRenegotiated: 'ignored',
    transferRequested: 'ignored',
    targetFound: 'ignored',
    legGiven: 'ended',
    joined: 'talking',
    joinFailed: 'waiting',
    offerWithdrawn: 'waiting',
    offerOver: 'waiting',
    legEnded: 'waiting',
    callerAnswerFailed: 'ended',

    departmentClosed: 'ended',
    closeAsked: 'ended',
    emergencyClosed: 'ended',
  },
  talking: {
    '*': 'ignored',
    supervisionChanged: 'talking',
    audioJudged: 'talking',
    responseJudged: 'talking',
    outcomeGiven: 'talking',
    phoneSilent: 'waiting',
    diverted: 'talking',
    identitySent: 'talking',
    callerAnswered: 'talking',
    legRenegotiated: 'talking',
    mediaLost: 'talking',
    mediaRenewed: 'talking',
    countLost: 'talking',
    silenced: 'talking',
    tapAdded: 'talking',
    tapsRemoved: 'talking',
    recordingChanged: 'talking',
    triggerNoted: 'talking',
    callbackDisplaced: 'talking',
    keywordAlerted: 'talking',
    keywordsChanged: 'talking',
    emergencyRaised: 'talking',
    seatOffered: 'talking',
    transferRequested: 'waiting',
    holdRequested: 'talking',
    consultationStarted: 'waiting',
    transferRefused: 'talking',
    legGiven: 'ended',
    legEnded: 'ended',
    callerAnswerFailed: 'ended',
    departmentClosed: 'ended',
    closeAsked: 'ended',
    emergencyClosed: 'ended',
  },
  ended: { '*': 'ignored', legAnswered: 'ended', callerAnswered: 'ended' },
};

spec('call state transition matrix', (it) => {
  for (const [name, make] of Object.entries(IN_STATE) as [CallStateName, () => CallDriver][]) {
    it(`matches the table in state ${name}`, () => {
      for (const event of Object.values(EVENTS)) {
        const driver = make();
        assert.is(driver.state.name, name);
        driver.take();
        const recorded = driver.do(event).take();
        const outcome = recorded.includes('ignored') ? 'ignored' : driver.state.name;
        assert.is(
          outcome,
          MATRIX[name][event.kind] ?? MATRIX[name]['*'],
          `${name} and ${event.kind}: ${recorded}`,
        );
      }
    });
  }
});
