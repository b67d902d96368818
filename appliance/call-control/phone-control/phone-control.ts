/**
 * Executes an agent's commands for the desk phone: answer, hold, transfer, dial and hang up
 * (docs/developer/phone-control.md). Only answering needs a feature of the phone.
 */
import type { PhoneCommand, PhoneDestination, PhoneOutcome } from '#cluster/contracts/phone-control.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallbackService } from '../callbacks/callback-service.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { LegRouter } from '../calls/leg-router.js';
import { guestLegsOf, guestsOf } from '../calls/model/call-guests.js';
import type { CallState, Leg, Party } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import type { DialPlan } from '../routing/dial-plan.js';
import type { RoutePlan } from '../routing/model/plan-route.js';
import type { TrunkSelector } from '../trunks/trunk-selector.js';
import type { ClickToDial } from './click-to-dial.js';
import type { Consultations } from './consultations.js';
import type { PlannedCall } from './planned-call.js';

export interface PhoneControlOptions {
  readonly calls: Pick<CallRegistry, 'find' | 'sessions'>;
  readonly legs: Pick<LegRouter, 'onLeg'>;
  readonly seats: Pick<SeatRegistry, 'devicesOf' | 'dispatches' | 'findSeat' | 'isBusy'>;
  readonly callbacks: Pick<CallbackService, 'findRingingLeg'>;
  readonly dialPlan: Pick<DialPlan, 'planDepartment' | 'planTransfer'>;
  readonly trunkSelector: TrunkSelector;
  readonly clickToDial: ClickToDial;
  readonly consultations: Consultations;
  /** The call limits of admission control. */
  readonly limits: {
    mayTransfer(state: CallState): boolean;
    findExceededLimit(party: Party, plan: RoutePlan): string | undefined;
  };
  /** Whether the call is being adopted and cannot be changed yet. */
  readonly isExpected: (callId: string) => boolean;
  readonly isStandby: () => boolean;
  readonly signalling: Pick<SignallingPort, 'answerRemotely' | 'end' | 'resumeRemotely'>;
}

type CallCommand = Exclude<PhoneCommand, { readonly action: 'dial' }>;

function findSeatLeg({ caller, other }: CallState, seatId: string): Leg | undefined {
  return [caller, other].find((leg) => leg?.party.kind === 'seat' && leg.party.seatId === seatId);
}

function isHeldAtPhone({ isHolding, isHeldByCommand }: Leg): boolean {
  return isHolding && isHeldByCommand !== true;
}

export class PhoneControl {
  readonly #options: PhoneControlOptions;

  constructor(options: PhoneControlOptions) {
    this.#options = options;
  }

  /**
   * Executes a command as far as this node can.
   * @returns `noCall` or `notNow` if the partner may be able to.
   */
  execute(seatId: string, command: PhoneCommand): PhoneOutcome {
    if (command.action === 'dial') return this.#dial(seatId, command.to, command.recordAs);
    const { calls, clickToDial, isExpected } = this.#options;
    const { action, callId } = command;
    if (isExpected(callId)) return 'notNow';
    if (action === 'answer') return this.#answer(seatId, callId);
    if (action === 'hangUp' && clickToDial.cancel(seatId, callId)) return 'done';
    const call = calls.sessions.get(callId);
    if (call === undefined || call.state.name === 'ended') return 'noCall';
    const leg = findSeatLeg(call.state, seatId);
    if (leg !== undefined) return this.#executeInCall(seatId, call, leg, command);
    const guest = guestLegsOf(call.state).find(
      ({ party }) => party.kind === 'seat' && party.seatId === seatId,
    );
    if (guest === undefined || action !== 'hangUp') return 'noCall';
    call.apply({ kind: 'guestLeft', legId: guest.legId });
    return 'done';
  }

  /** Returns the agent from a consultation to the caller, if the seat is in one. */
  cancelConsultation(seatId: string): void {
    const call = this.#options.calls.find(
      (state) => state.name !== 'ended' && state.consultation?.seatId === seatId,
    );
    if (call !== undefined) this.execute(seatId, { action: 'cancelTransfer', callId: call.state.callId });
  }

  #executeInCall(seatId: string, call: CallSession, leg: Leg, command: CallCommand): PhoneOutcome {
    const isConsulting = call.state.consultation?.legId === leg.legId;
    switch (command.action) {
      case 'hold':
      case 'resume':
        return this.#hold(call, leg, command.action === 'hold');
      case 'transfer':
      case 'consult':
        return isConsulting ? 'consulting' : this.#transfer(seatId, call, leg, command);
      case 'cancelTransfer':
        if (!isConsulting) return 'noCall';
        if (isHeldAtPhone(leg)) return 'heldAtPhone';
        this.#options.consultations.cancel(call);
        return 'done';
      // An agent who leaves a consultation completes the transfer, as on a desk phone.
      case 'completeTransfer':
        return isConsulting ? this.#hangUp(leg) : 'noCall';
      case 'hangUp':
        return this.#hangUp(leg);
      case 'answer':
        return 'done';
    }
  }

  #answer(seatId: string, callId: string): PhoneOutcome {
    const { calls, callbacks, signalling } = this.#options;
    const state = calls.sessions.get(callId)?.state;
    const ringing = Object.values(state?.ringing ?? {}).find(
      ({ target }) => target.kind === 'seat' && target.seatId === seatId,
    );
    const legId = ringing?.legId ?? callbacks.findRingingLeg(callId, seatId);
    if (legId !== undefined && !this.#mayAnswerRemotely(seatId)) return 'answerAtPhone';
    if (legId !== undefined) return signalling.answerRemotely(legId) ? 'done' : 'notNow';
    return state !== undefined && findSeatLeg(state, seatId) !== undefined ? 'done' : 'noCall';
  }

  /** An agent can log in at any free phone from afar, and must not be able to listen to an office or a ward that way. */
  #mayAnswerRemotely(seatId: string): boolean {
    const seat = this.#options.seats.findSeat(seatId);
    return seat !== undefined && (seat.departments.length > 0 || seat.takesEmergencies);
  }

  #hangUp({ legId }: Leg): PhoneOutcome {
    this.#options.signalling.end(legId);
    this.#options.legs.onLeg({ kind: 'ended', legId, cause: 'hung up', by: 'party' });
    return 'done';
  }

  #hold(call: CallSession, leg: Leg, isHold: boolean): PhoneOutcome {
    const { legId } = leg;
    if (!isHold && isHeldAtPhone(leg))
      return this.#options.signalling.resumeRemotely(legId) ? 'done' : 'heldAtPhone';
    // A held caller can also be resumed while the call is being escalated.
    if (isHold && call.state.name !== 'talking') return 'notConnected';
    call.apply({ kind: 'holdRequested', legId, isHold });
    return 'done';
  }

  #transfer(
    seatId: string,
    call: CallSession,
    leg: Leg,
    { action, to }: Extract<PhoneCommand, { readonly action: 'transfer' | 'consult' }>,
  ): PhoneOutcome {
    const { limits, consultations, trunkSelector } = this.#options;
    const { state } = call;
    if (state.name !== 'talking') return 'notConnected';
    if (guestsOf(state).some(({ role }) => role === 'participant')) return 'inConference';
    const planned = this.#plan(seatId, to);
    if (typeof planned === 'string') return planned;
    const { plan } = planned;
    const stays = leg === state.caller ? state.other : state.caller;
    const isOverLimit =
      stays?.party.kind === 'seat' && limits.findExceededLimit(stays.party, plan) !== undefined;
    if (isOverLimit || !limits.mayTransfer(state)) return 'callLimit';
    if (action === 'consult') {
      if (isHeldAtPhone(leg)) return 'heldAtPhone';
      consultations.start(seatId, call, leg, planned);
    } else
      call.apply({
        kind: 'transferRequested',
        legId: leg.legId,
        isReferred: false,
        isBlind: true,
        to:
          plan.kind === 'dial'
            ? trunkSelector.select(plan.target, isUrgent(state))
            : { kind: 'queue', queuePosition: { ...plan.queuePosition, arrivedWallMs: state.openedWallMs } },
      });
    return 'done';
  }

  #dial(seatId: string, to: PhoneDestination, recordAs: string | undefined): PhoneOutcome {
    const { seats, clickToDial, isStandby } = this.#options;
    if (!seats.dispatches(seatId) || isStandby()) return 'notNow';
    if (seats.isBusy(seatId)) return 'alreadyInCall';
    const planned = this.#plan(seatId, to);
    if (typeof planned === 'string') return planned;
    return clickToDial.start(seatId, { ...planned, recordAs }, this.#mayAnswerRemotely(seatId))
      ? 'done'
      : 'ownPhoneOffline';
  }

  /** Applies the same rules as to a number that is dialled at the phone. */
  #plan(seatId: string, to: PhoneDestination): PlannedCall | PhoneOutcome {
    const { dialPlan, seats, limits } = this.#options;
    const dialled = 'number' in to ? to.number : '';
    const plan =
      'number' in to
        ? dialPlan.planTransfer(dialled, seats.findSeat(seatId))
        : dialPlan.planDepartment(to.departmentId);
    if (plan.kind === 'closed') return 'targetClosed';
    if (plan.kind === 'refuse' && plan.status === 403) return 'numberForbidden';
    if (plan.kind === 'refuse' || plan.kind === 'command') return 'unknownNumber';
    if (plan.kind === 'dial' && plan.target.kind === 'seat') {
      if (plan.target.seatId === seatId) return 'unknownNumber';
      if (seats.devicesOf(plan.target.seatId).length === 0) return 'targetOffline';
    }
    const isOverLimit = limits.findExceededLimit({ kind: 'seat', seatId }, plan) !== undefined;
    return isOverLimit ? 'callLimit' : { dialled, plan };
  }
}
