/** A mutable working copy of a call's state, plus the effects collected while one event is processed. */
import type {
  CallEffect,
  CallEvent,
  CallState,
  CallStep,
  CallTransition,
  EndReason,
  Handover,
  Leg,
  Party,
  RingingLeg,
  Target,
  Transfer,
  TransferTarget,
} from './call-types.js';
import { isUrgent } from './shown-number.js';

/** Returns the ID of the leg that originated the call, regardless of later transfers. */
export function callerLegId(callId: string): string {
  return `${callId}-0`;
}

/** Whether the leg has joined from another call, by an attended transfer or a pickup. */
export function isFromAnotherCall({ callId }: CallState, { legId }: Leg): boolean {
  return !legId.startsWith(`${callId}-`);
}

/**
 * Whether an agent has escalated the call to an emergency and stays connected to the patient until an emergency seat
 * answers.
 */
export function staysConnected({ name, other, transfer }: CallState): boolean {
  return name !== 'talking' && other !== undefined && transfer?.isReferred === false;
}

export function expectsNotify({ isReferred, isReversed }: Transfer): boolean {
  return isReferred && isReversed !== true;
}

/** Whether the seat of this leg enters wrap-up when it leaves the call. */
export function needsWrapUp(call: CallState, { legId }: Leg): boolean {
  const { callId, departmentId, answeredWallMs, direction, consultation } = call;
  if (findHandedOverLeg(consultation?.handover)?.legId === legId) return false;
  if (consultation?.legId === legId) return consultation.needsWrapUp;
  // An agent who called a department served no caller and needs no wrap-up. Check the leg ID, because a transfer may
  // have changed the caller.
  const hasAsked = direction === 'internal' && legId === callerLegId(callId);
  return departmentId !== undefined && answeredWallMs !== undefined && !hasAsked;
}

function findHandedOverLeg(handover: Handover | undefined): Leg | undefined {
  return handover?.kind === 'unanswered' ? undefined : handover?.leg;
}

/**
 * Decides what a consultation call that is ending leaves to the held call.
 * @param gone The leg that has ended.
 */
function decideHandover(call: CallState, gone: string | undefined): Handover | undefined {
  const { caller, other, consultation } = call;
  const agent = [caller, other].find((leg) => leg?.legId === consultation?.legId);
  if (agent === undefined) return undefined;
  return agent.legId === gone ? findTransferTarget(call, agent) : { kind: 'returned', leg: agent };
}

/** Finds the party or the destination that an agent is consulting, from the workspace or on the phone's second line. */
export function findTransferTarget(call: CallState, agent: Leg): TransferTarget | undefined {
  const { name, caller, other, joining, queuePosition, ringing, isEmergency, departmentId } = call;
  const consulted = (leg: Leg | undefined): TransferTarget | undefined =>
    leg && { kind: 'consulted', leg, isEmergency, departmentId };
  if (name === 'talking') return consulted(agent === caller ? other : caller);
  // Otherwise it is the other party who waits, and who would be dropped with this call.
  if (agent !== caller) return undefined;
  if (queuePosition !== undefined) return { kind: 'unanswered', to: { kind: 'queue', queuePosition } };
  const [rung] = Object.values(ringing);
  return consulted(joining?.leg) ?? (rung && { kind: 'unanswered', to: rung.target });
}

export class CallDraft {
  readonly effects: CallEffect[] = [];
  readonly nowWallMs: number;
  state: CallState;

  constructor(state: CallState, nowWallMs: number) {
    this.state = state;
    this.nowWallMs = nowWallMs;
  }

  toTransition(): CallTransition {
    return { state: this.state, effects: this.effects };
  }

  do(effect: CallEffect): void {
    const { other, wasSilenced } = this.state;
    if (effect.kind === 'startMusic' && other !== undefined && !wasSilenced)
      this.change({ wasSilenced: true });
    this.effects.push(effect);
  }

  change(changes: Partial<CallState>): void {
    this.state = { ...this.state, ...changes };
  }

  ignore(event: CallEvent, why: string): void {
    this.do({ kind: 'ignored', event: event.kind, why });
  }

  note(kind: CallStep['kind'], detail: CallStep['detail'] = {}): void {
    this.do({ kind: 'note', step: { kind, detail } });
  }

  findLeg(legId: string): Leg | undefined {
    const { caller, other } = this.state;
    if (caller.legId === legId) return caller;
    return other?.legId === legId ? other : undefined;
  }

  /** Returns the other leg of the call. */
  counterpart(legId: string): Leg | undefined {
    const { caller, other } = this.state;
    return caller.legId === legId ? other : caller;
  }

  changeLeg(legId: string, changes: Partial<Leg>): void {
    const { caller, other } = this.state;
    if (caller.legId === legId) this.change({ caller: { ...caller, ...changes } });
    else if (other?.legId === legId) this.change({ other: { ...other, ...changes } });
  }

  ring(target: Target, offerId: string | undefined): void {
    const { callId, legsMade, ringing } = this.state;
    const legId = `${callId}-${String(legsMade)}`;
    const leg: RingingLeg = { legId, target, offerId, hasRung: false };
    this.change({ legsMade: legsMade + 1, ringing: { ...ringing, [legId]: leg } });
    this.do({ kind: 'ring', legId, target });
  }

  forget(legId: string): void {
    this.change({
      ringing: Object.fromEntries(Object.entries(this.state.ringing).filter(([id]) => id !== legId)),
    });
  }

  findRinging(offerId: string, seatId: string): RingingLeg | undefined {
    return Object.values(this.state.ringing).find(
      (leg) => leg.offerId === offerId && leg.target.kind === 'seat' && leg.target.seatId === seatId,
    );
  }

  stopRinging(isTaken = false): void {
    for (const { legId } of Object.values(this.state.ringing)) {
      this.do({ kind: 'endLeg', legId, ...(isTaken ? { isTaken } : {}) });
      this.forget(legId);
    }
  }

  /** Removes a leg from the call and frees its seat. */
  dismiss(leg: Leg, shouldHangUp: boolean): void {
    if (shouldHangUp) this.do({ kind: 'endLeg', legId: leg.legId });
    this.freeSeat(leg);
  }

  occupySeat(party: Party): void {
    if (party.kind === 'seat') this.do({ kind: 'seatBusy', seatId: party.seatId });
  }

  freeSeat(leg: Leg): void {
    if (leg.party.kind === 'seat')
      this.do({ kind: 'seatFree', seatId: leg.party.seatId, needsWrapUp: needsWrapUp(this.state, leg) });
  }

  /**
   * Ends the call's application, if it has one.
   * @param cause Recorded unless the application has given its own. A fault is always recorded.
   */
  endApplication(cause: 'callerHungUp' | 'emergency' | 'fault' | 'interrupted'): void {
    const { application } = this.state;
    if (application === undefined) return;
    const { kind, detail } = application.exitStep;
    this.note(kind, { ...detail, exit: cause === 'fault' ? cause : (detail['exit'] ?? cause) });
    this.change({ application: undefined });
  }

  /** Ends the call and all its legs. Legs that have already ended must be absent from the state or passed as `gone`. */
  end(reason: EndReason, gone?: string, detail: CallStep['detail'] = {}): void {
    const { caller, other, queuePosition, transfer, joining, isEmergency } = this.state;
    const keptLegId = this.#handOver(gone);
    this.endApplication('interrupted');
    // The target of a transfer rings again at once, so it has missed no call.
    this.stopRinging(reason === 'transferred');
    if (queuePosition !== undefined)
      this.do({ kind: 'leaveQueue', why: reason === 'abandoned' ? 'abandoned' : 'elsewhere' });
    // If the call ends because the caller requested the callback again, it already exists.
    if (queuePosition?.isPromised === true && queuePosition.trigger === undefined && reason !== 'callback')
      this.do({ kind: 'requestCallback', queuePosition });
    const { voicemail, answeredWallMs } = this.state;
    const isServed = answeredWallMs !== undefined || reason === 'callback';
    if (voicemail !== undefined && !isServed && queuePosition?.trigger === undefined)
      this.do({ kind: 'requestCallback', queuePosition: voicemail.queuePosition });
    if (transfer !== undefined && expectsNotify(transfer) && transfer.byLegId !== gone)
      this.do({ kind: 'notifyTransfer', legId: transfer.byLegId, status: 487 });
    for (const leg of [caller, other, joining?.leg])
      if (leg !== undefined) this.dismiss(leg, leg.legId !== gone && leg.legId !== keptLegId);
    this.note('ended', { reason, ...detail });
    const emergencyOutcome = this.state.word ?? (reason === 'transferred' ? { kind: 'moved' } : undefined);
    if (emergencyOutcome !== undefined && isUrgent(this.state)) this.change({ emergencyOutcome });
    this.change({
      name: 'ended',
      endReason: reason,
      // An abandoned call has no queue entry any more but must stay marked as an emergency.
      isEmergency: isEmergency || queuePosition?.trigger !== undefined,
      queuePosition: undefined,
      joining: undefined,
      transfer: undefined,
    });
    this.do({ kind: 'close', reason });
  }

  /** @returns The leg that continues in the held call, if this is a consultation call. */
  #handOver(gone: string | undefined): string | undefined {
    const { consultation } = this.state;
    if (consultation === undefined) return undefined;
    const handover = decideHandover(this.state, gone);
    this.change({ consultation: { ...consultation, handover } });
    return findHandedOverLeg(handover)?.legId;
  }
}
