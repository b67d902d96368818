/**
 * Connects callback requests (callback-service.ts) to the calls on this node: dials the callback, detects dropped
 * calls, and merges a callback with a new call from the same number.
 */
import type { Log } from '#cluster/base/log.js';
import type { WaitingVoicemail } from '#cluster/contracts/call-control.js';
import type { Acd } from '../acd/acd.js';
import { findEmergencyLeg, isLeftAlone } from '../calls/model/call-attendance.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import { findTalkEndWallMs } from '../calls/model/call-survey.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { LegEnded, LegRouter } from '../calls/leg-router.js';
import type { CallbackRequest, CallState, Party, QueuePosition } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import { isOfferedByOtherNode } from '../calls/model/tie-trunk.js';
import type { Callers } from '../acd/model/callers.js';
import type { DialPlan } from '../routing/dial-plan.js';
import type { TrunkSelector } from '../trunks/trunk-selector.js';
import { numberOf, type CallbackService, type CallbackServiceOptions } from './callback-service.js';

export interface CallbackCallsOptions {
  readonly callbacks: CallbackService;
  readonly calls: Pick<CallRegistry, 'find' | 'open' | 'states'>;
  readonly legs: Pick<LegRouter, 'attach'>;
  readonly acd: Pick<Acd, 'state'>;
  readonly dialPlan: Pick<DialPlan, 'readPresented'>;
  readonly trunkSelector: TrunkSelector;
  /** A call that may be a copy of Wardline's own takes the place of no callback. */
  readonly copies: { isAttached(call: CallState): boolean };
  readonly publishCallbackOver: CallbackServiceOptions['publishCallbackOver'];
  readonly log: Log;
}

export class CallbackCalls {
  readonly #options: CallbackCallsOptions;

  constructor(options: CallbackCallsOptions) {
    this.#options = options;
  }

  /** Dials a callback. The agent is already on the line. */
  dial(state: CallState): void {
    const { calls, legs, dialPlan, trunkSelector, log } = this.#options;
    const { callId, caller, callback } = state;
    if (callback === undefined) return;
    const { trunkId, number: written, attempts } = callback;
    // Carriers present caller numbers in many formats, and each expects dialled numbers in its own format.
    const called = dialPlan.readPresented(trunkId, written);
    const target = trunkSelector.select({ kind: 'trunk', trunkIds: [trunkId], ...called }, isUrgent(state));
    // If no trunk is available the caller's phone never rings, so the attempt does not count.
    const made = target.trunkIds.length === 0 ? attempts - 1 : attempts;
    const call = calls.open({ ...state, callback: { ...callback, attempts: made } });
    legs.attach(caller.legId, call);
    log.info({ call: callId, of: callback.ofCallId, attempt: attempts }, 'dialling callback');
    call.apply({ kind: 'dialled', target });
  }

  /**
   * Whether this queue entry is waiting for a callback, is being called back, or has been served since this process
   * started.
   */
  hasQueueEntry(entryId: string): boolean {
    const { calls, acd, callbacks } = this.#options;
    const isCalled = calls.states.some(({ callback }) => callback?.entryId === entryId);
    return isCalled || entryId in acd.state.entries || callbacks.hasRecorded(entryId);
  }

  /** Whether a caller with this number is queued or connected on this node. */
  isOnTheLine(number: string): boolean {
    return number !== '' && this.#findCaller(number) !== undefined;
  }

  /** Counts the callers whom these departments owe a call: unhandled messages, and other callback requests on both nodes. */
  countWaiting(departments: readonly string[], voicemails: readonly WaitingVoicemail[]): number {
    const messages = voicemails.filter(({ departmentId }) => departments.includes(departmentId));
    const callbacks = Object.values(this.#options.acd.state.entries).filter(
      ({ callback, departmentId }) =>
        callback !== undefined &&
        departments.includes(departmentId) &&
        messages.every(({ callId }) => callId !== callback.ofCallId),
    );
    return messages.length + callbacks.length;
  }

  /** Requests a callback if the call was dropped or is an unanswered emergency. */
  onCallerGone(state: CallState, { cause, isLost, isElsewhere = false }: LegEnded): void {
    // An outcome from the agent settles the emergency, and an emergency's callback counts against the attempts of its request.
    if (isUrgent(state) && (state.word !== undefined || state.callback?.queuePosition.trigger !== undefined))
      return;
    const isMissedEmergency = isUnansweredEmergency(state) && !isElsewhere && !isOfferedByOtherNode(state);
    // A connected call has probably finished, and only its BYE was missed. That is not enough for an emergency (`onEnded`).
    const isServed = cause === 'the SIP engine has lost the call' && state.name === 'talking';
    const { callbacks } = this.#options;
    if (isLost === true && !isServed) callbacks.requestForLostCall(state);
    else if (isMissedEmergency) callbacks.requestForLostCall(state, missedReasonOf(state));
  }

  /**
   * Requests a callback for an unanswered emergency whose caller left while no process was handling the call, unless
   * the caller has called again.
   */
  onMissedCall(state: CallState): void {
    const isAgain = this.#findCaller(numberOf(state), state.callId) !== undefined;
    if (!isAgain && isUnansweredEmergency(state))
      this.#options.callbacks.requestForLostCall(state, missedReasonOf(state));
  }

  /**
   * Requests a callback for an emergency that Wardline has rejected. If the caller is already on the line again, that call
   * becomes the emergency instead.
   */
  onEmergencyRejected(state: CallState, hasHungUp: boolean): void {
    if (!this.#continuesInNewCall(state)) this.#options.callbacks.requestForRejectedCall(state, hasHungUp);
  }

  /**
   * Queues callbacks for the callers of a node that has yielded its address after a partition.
   * @param homeNodeId Home node of a service address that this node holds.
   */
  onCutOff({ calls, entries }: Callers, homeNodeId: string): void {
    const { callbacks } = this.#options;
    callbacks.restore(
      entries.flatMap((entry) =>
        entry.callback ? { ...entry, callback: { ...entry.callback, homeNodeId } } : [],
      ),
    );
    for (const left of calls) {
      const call = { ...left, homeNodeId };
      if (call.callback !== undefined) callbacks.callClosed(call);
      else if (!(isUrgent(call) ? this.#continuesInNewCall(call) : this.isOnTheLine(numberOf(call))))
        callbacks.requestForLostCall(call);
    }
  }

  /** Handles the end of any call. An answered emergency without an outcome is called back, unless this was its last callback. */
  onEnded(call: CallState): void {
    const { answeredWallMs, emergencyOutcome, consultation } = call;
    if (answeredWallMs === undefined || (emergencyOutcome ?? consultation) !== undefined) return;
    if (call.callback?.isLast === true && call.callback.queuePosition.trigger !== undefined) return;
    const patient = findEmergencyLeg({ ...call, name: 'talking' });
    if (patient?.party.kind !== 'trunk' || this.awaitsEmergency(patient.party)) return;
    const state = { ...call, caller: patient, isEmergency: true };
    if (!this.#continuesInNewCall(state)) this.#options.callbacks.requestForUnfinishedCall(state);
  }

  /** Whether the caller is on the line again. A call that is still queued becomes the emergency. */
  #continuesInNewCall(state: CallState): boolean {
    const again = this.#findCaller(numberOf(state), state.callId);
    if (again?.state.queuePosition !== undefined && !isUrgent(again.state))
      again.apply({ kind: 'emergencyRaised', trigger: state.queuePosition?.trigger ?? 'lost' });
    return again !== undefined;
  }

  /** Cancels the callbacks to a caller who has called again, and returns the queue position for the new call. */
  inheritPosition(state: CallState, queuePosition: QueuePosition): QueuePosition {
    const { party } = state.caller;
    if (party.kind === 'trunk' && this.#options.copies.isAttached(state))
      return this.awaitsEmergency(party)
        ? { ...queuePosition, trigger: queuePosition.trigger ?? 'lost' }
        : queuePosition;
    return this.#options.callbacks.inheritPosition(
      state,
      queuePosition,
      this.#cancelActiveCallback(numberOf(state)),
    );
  }

  /** Whether an emergency callback to this caller is pending or in progress. */
  awaitsEmergency({ number, withheldNumber }: Extract<Party, { readonly kind: 'trunk' }>): boolean {
    const { calls, callbacks } = this.#options;
    const called = withheldNumber ?? number;
    const isCalled = (one: CallState): boolean => isUrgent(one) && callbacks.isCalling(one, called);
    return callbacks.awaitsEmergency(called) || calls.states.some(isCalled);
  }

  /**
   * Handles an emergency callback on the partner whose caller has meanwhile called this node: the call becomes an
   * emergency and the callback is cancelled.
   */
  onPartnerQueueEntry({ callback, emergency }: QueueEntry): void {
    if (callback === undefined || emergency === undefined) return;
    const call = this.#findCaller(callback.number);
    if (call === undefined) return;
    const { state } = call;
    if (state.queuePosition !== undefined && !isUrgent(state))
      call.apply({ kind: 'emergencyRaised', trigger: emergency.trigger });
    this.#options.publishCallbackOver(callback.number);
  }

  /** Cancels the callbacks to a number that the partner has served or queued. */
  onPartnerCallbackOver(number: string): void {
    this.#options.callbacks.onOver(number);
    this.#cancelActiveCallback(number);
  }

  /**
   * Finds a queued or connected inbound call from this number.
   * @param exceptId An ended call to ignore.
   */
  #findCaller(number: string, exceptId?: string): CallSession | undefined {
    const { calls, callbacks, copies } = this.#options;
    return calls.find(
      (state) =>
        state.callId !== exceptId &&
        state.direction === 'inbound' &&
        (state.name === 'talking' || state.queuePosition !== undefined) &&
        callbacks.isForCaller({ number }, state) &&
        !copies.isAttached(state),
    );
  }

  /** Cancels a callback to this number that is in progress, which frees its agent. */
  #cancelActiveCallback(number: string): CallbackRequest | undefined {
    const { calls, callbacks } = this.#options;
    const calling = calls.find((state) => callbacks.isCalling(state, number));
    calling?.apply({ kind: 'closeAsked', reason: 'transferred' });
    return calling?.state.callback;
  }
}

/** A caller with whom an agent has spoken is no one-ring call, so that callback is not capped. */
function missedReasonOf({ answeredWallMs }: CallState): 'lost' | 'abandoned' {
  return answeredWallMs === undefined ? 'abandoned' : 'lost';
}

/**
 * Whether this is an emergency that no agent has answered, including one that was raised in the survey after a
 * conversation, or whose caller has been left alone. A caller who abandons such a call may be unable to speak.
 */
function isUnansweredEmergency(call: CallState): boolean {
  const isUnheard = call.answeredWallMs === undefined || findTalkEndWallMs(call) !== undefined;
  return (call.queuePosition?.trigger !== undefined && isUnheard) || isLeftAlone(call);
}
