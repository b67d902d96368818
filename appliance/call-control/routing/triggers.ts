/**
 * What people and recognisers say of a call that is here: a key, a word, the call-taker's hot key. Decided by rules
 * (routing/model/decide-trigger.ts), done to the call, noted with what came of it.
 */
import type { Log } from '../../../cluster/base/log.js';
import { talksOn } from '../calls/model/call-draft.js';
import type { CallState, Leg } from '../calls/model/call-types.js';
import type { LocalTime } from './model/business-hours.js';
import { findOpen } from './model/decide-route.js';
import { decideTrigger, type TriggerDecision, type TriggerInput } from './model/decide-trigger.js';
import type { RoutingDocument, TriggerAction } from './model/routing-types.js';
import type { RunningCall } from '../calls/call-session.js';

export interface TriggersOptions {
  readonly routing: () => RoutingDocument;
  /** Who answers what nobody else does. */
  readonly mainDepartment: () => string;
  readonly now: () => LocalTime;
  /** By call id. */
  readonly running: () => ReadonlyMap<string, RunningCall>;
  /** It is being taken over: nothing can be done with its legs yet. */
  readonly isExpected: (callId: string) => boolean;
  /** Whoever sits there is there for emergencies. */
  readonly takesEmergencies: (seatId: string) => boolean;
  readonly callbacks: { canKeep(state: CallState): boolean };
  readonly observer: {
    /** Records a trigger and returns the ID of the record. */
    onTrigger(callId: string, input: TriggerInput, decision: TriggerDecision, outcome: string): string;
    onUndone(triggerId: string): void;
  };
  readonly log: Log;
}

export class Triggers {
  readonly #options: TriggersOptions;

  constructor(options: TriggersOptions) {
    this.#options = options;
  }

  /**
   * @returns what was decided, and what came of it: `done`, `nothing` when no rule fits, `tooLate` when the call does
   * not wait any more; undefined for a call that is not here
   */
  trigger(callId: string, input: TriggerInput): (TriggerDecision & { readonly outcome: string }) | undefined {
    const { running, routing, observer, log } = this.#options;
    const call = running().get(callId);
    if (call === undefined) return undefined;
    const decision = decideTrigger(routing(), input);
    const outcome = this.#act(call, decision, input);
    log.info({ call: callId, reason: decision.reason, outcome }, 'trigger');
    const triggerId = observer.onTrigger(callId, input, decision, outcome);
    if (outcome === 'done') call.apply({ kind: 'triggerNoted', triggerId });
    return { ...decision, outcome };
  }

  /** An emergency is none any more; whoever was only moved waits again where he did. @returns false when there is nothing to undo */
  undo(callId: string): boolean {
    const call = this.#options.running().get(callId);
    if (call === undefined) return false;
    const { place, isEmergency, triggerId } = call.state;
    if (place?.trigger !== undefined || isEmergency) call.apply({ kind: 'emergencyUndone' });
    else if (place?.movedFrom !== undefined)
      call.apply({ kind: 'movedByTrigger', place: { ...place, ...place.movedFrom, movedFrom: undefined } });
    else return false;
    this.#leaveEmergencies(call);
    if (triggerId !== undefined) this.#options.observer.onUndone(triggerId);
    return true;
  }

  /** A department to which only emergency numbers lead keeps its few seats for them: he waits where others do. */
  #leaveEmergencies(call: RunningCall): void {
    const { routing, mainDepartment, now } = this.#options;
    const { place } = call.state;
    const leading = routing().numbers.filter((rule) => rule.departmentId === place?.departmentId);
    const isForAll = leading.length === 0 || leading.some(({ isEmergency }) => !isEmergency);
    const departmentId = findOpen(routing(), mainDepartment(), now())?.id;
    if (place === undefined || isForAll || departmentId === undefined) return;
    call.apply({ kind: 'movedByTrigger', place: { ...place, departmentId, priority: 0, skills: [] } });
  }

  /** The call that the seat is in becomes an emergency: whoever talks stays until an emergency seat has it. @returns prompt */
  hotKey(seatId: string): string {
    const { running, isExpected } = this.#options;
    const call = [...running().values()].find(({ state }) => {
      const isTalk = state.name === 'talking' || talksOn(state);
      return isTalk && legOfSeat(state, seatId) !== undefined && !isExpected(state.callId);
    });
    if (call === undefined) return 'noCall';
    const result = this.trigger(call.state.callId, { kind: 'hotKey' });
    return result?.outcome === 'done' || result?.outcome === 'already' ? 'emergencyRaised' : 'noCall';
  }

  /** A recording names the key that does it: it is only played where that is so. */
  hasKey(key: string, action: TriggerAction['kind'], departmentId: string): boolean {
    return decideTrigger(this.#options.routing(), { kind: 'key', key, departmentId }).action.kind === action;
  }

  onKey(call: RunningCall, legId: string, key: string): void {
    const { place, caller, callId, departmentId = '' } = call.state;
    if ((place === undefined && !isSentOn(call.state)) || legId !== caller.legId) return;
    this.trigger(callId, { kind: 'key', key, departmentId: place?.departmentId ?? departmentId });
  }

  #act(call: RunningCall, { action, reason }: TriggerDecision, input: TriggerInput): string {
    const { state } = call;
    const { place } = state;
    if (action.kind === 'none') return 'nothing';
    const word = reason.values['word'] ?? reason.values['key'] ?? '';
    const trigger = `${input.kind}${word === '' ? '' : ` ${word}`}`;
    if (action.kind === 'emergency') {
      if (place === undefined) return this.#handToEmergency(call, trigger);
      if (place.trigger !== undefined) return 'already';
      call.apply({ kind: 'emergencyRaised', trigger });
      return 'done';
    }
    if (place === undefined) return 'tooLate';
    if (action.kind === 'callback') return this.#keepFor(call);
    const { priority, skills } = action;
    // At night he would wait for nobody.
    const departmentId = findOpen(this.#options.routing(), action.departmentId, this.#options.now())?.id;
    if (departmentId === undefined) return 'closed';
    const before = { departmentId: place.departmentId, priority: place.priority, skills: place.skills };
    // The same key may be pressed twice.
    const movedFrom = place.movedFrom ?? before;
    call.apply({ kind: 'movedByTrigger', place: { ...place, departmentId, priority, skills, movedFrom } });
    return 'done';
  }

  #keepFor(call: RunningCall): string {
    if (call.state.place?.trigger !== undefined) return 'emergency';
    if (!this.#options.callbacks.canKeep(call.state)) return 'noNumber';
    call.apply({ kind: 'callbackAsked' });
    return 'done';
  }

  /** Somebody talks already: he goes on until an emergency seat has taken the call, if he does not sit at one himself. */
  #handToEmergency(call: RunningCall, trigger: string): string {
    const { state } = call;
    const by = [state.other, state.caller].find((leg) => leg?.party.kind === 'seat');
    const isInGoodHands = by?.party.kind === 'seat' && this.#options.takesEmergencies(by.party.seatId);
    if (state.name === 'talking' && isInGoodHands) {
      if (state.isEmergency) return 'already';
      call.apply({ kind: 'emergencyRaised', trigger });
      return 'done';
    }
    const department = this.#options.routing().numbers.find(({ isEmergency }) => isEmergency);
    if (department === undefined || this.#options.isExpected(state.callId)) return 'tooLate';
    const { departmentId, priority, skills } = department;
    const place = { departmentId, priority, skills, arrivedWallMs: state.openedWallMs, trigger };
    if (isSentOn(state)) call.apply({ kind: 'queued', place });
    else if (state.name !== 'talking' || by === undefined) return 'tooLate';
    else
      call.apply({ kind: 'transferAsked', legId: by.legId, isReferred: false, to: { kind: 'queue', place } });
    return 'done';
  }
}

/** A patient whom somebody has sent on to a colleague who has not answered yet. Who is rung outside may be the ambulance. */
function isSentOn({ name, place, caller, ringing }: CallState): boolean {
  const isInHouse = Object.values(ringing).every(({ target }) => target.kind === 'seat');
  return name === 'seeking' && place === undefined && caller.party.kind === 'trunk' && isInHouse;
}

function legOfSeat({ caller, other }: CallState, seatId: string): Leg | undefined {
  return [caller, other].find((leg) => leg?.party.kind === 'seat' && leg.party.seatId === seatId);
}
