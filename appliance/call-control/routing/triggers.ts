/**
 * Applies triggers to local calls: DTMF digits, keywords from people or recognisers, and the agent's hot key. The rules
 * decide the action (routing/model/decide-trigger.ts), and each trigger is recorded with its outcome.
 */
import type { LocalTime } from '#cluster/base/calendar.js';
import { waitAtMost } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Intent } from '#cluster/rules/triage/model/classify.js';
import { respellAsEmergency } from '#cluster/rules/triage/model/misheard-emergency.js';
import type { Triage, TriagePolicy } from '#cluster/rules/triage/model/triage-types.js';
import { triageInTime, triageWithModel, type ModelAccess } from '#cluster/rules/triage/triage-client.js';
import { staysConnected } from '../calls/model/call-draft.js';
import type { CallState, Leg } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import { findOpen } from './model/decide-route.js';
import {
  decideTrigger,
  emergencyIntentOf,
  type SpeechInput,
  type TextInput,
  type TriggerDecision,
  type TriggerInput,
} from './model/decide-trigger.js';
import type { KeywordRule, RoutingConfig, TriggerAction } from './model/routing-types.js';
import type { CallSession } from '../calls/call-session.js';
import { SORT_WAIT_MS, type RequestSorter, type UnderstoodIntent } from './request-sorter.js';
import type { TriageCases } from './triage-cases.js';

export interface TriggersOptions {
  readonly routing: () => RoutingConfig;
  readonly policy: () => TriagePolicy<KeywordRule>;
  readonly model: ModelAccess;
  readonly cases: TriageCases;
  readonly sorter: RequestSorter;
  /** Returns the default department. */
  readonly mainDepartment: () => string;
  readonly now: () => LocalTime;
  /** Active calls, keyed by call ID. */
  readonly running: () => ReadonlyMap<string, CallSession>;
  /** Whether the call is being taken over, so that its legs cannot be used yet. */
  readonly isExpected: (callId: string) => boolean;
  /** Whether the seat is an emergency seat. */
  readonly takesEmergencies: (seatId: string) => boolean;
  readonly callbacks: { canCallBack(state: CallState): boolean };
  readonly observer: {
    /** Records a trigger and returns the ID of the record. */
    onTrigger(callId: string, input: TriggerInput, decision: TriggerDecision, outcome: string): string;
    onUndone(triggerId: string): void;
  };
  readonly log: Log;
}

type TriggerResult = TriggerDecision & { readonly outcome: string };

export class Triggers {
  readonly #options: TriggersOptions;

  constructor(options: TriggersOptions) {
    this.#options = options;
  }

  /**
   * Applies a trigger to a call.
   * @returns The decision and its outcome, such as `done`, `nothing` if no rule matches, or `tooLate` if the call is no
   *   longer queued; undefined if the call is not on this node.
   */
  trigger(callId: string, input: TriggerInput, found?: Triage<KeywordRule>): TriggerResult | undefined {
    const { running, routing, cases } = this.#options;
    const call = running().get(callId);
    if (call === undefined) return undefined;
    const { departmentId } = call.state;
    const decision = decideTrigger(routing(), input, found);
    const outcome = this.#act(call, decision, input);
    const triggerId = this.#record(callId, input, decision, outcome);
    const rule = routing().keywords.find(({ id }) => id === decision.reason.ruleId);
    if (rule !== undefined && decision.reason.key === 'trigger.word')
      this.noteIntent(call, { rule, phrase: decision.reason.values['word'] ?? '' });
    if (outcome !== 'done') return { ...decision, outcome };
    const alert = decision.action.kind === 'emergency' ? call.state.keywords?.alert : undefined;
    // Undoing the escalation of an alert marks the spoken phrase as a false alarm.
    call.apply({ kind: 'triggerNoted', triggerId: alert?.triggerId ?? triggerId });
    const isByWords = decision.action.kind === 'emergency' && decision.reason.key === 'trigger.word';
    if (alert !== undefined || isByWords)
      call.apply({ kind: 'keywordsChanged', changes: { alert: undefined, isByTriage: true } });
    else if (input.kind === 'hotKey') cases.report(call, 'miss', departmentId);
    return { ...decision, outcome };
  }

  /** Applies typed words by the rules at once, and again if the model finds them more urgent or they are understood. */
  async submitText(callId: string, input: TextInput): Promise<TriggerResult | undefined> {
    const found = this.triage(input.text);
    const result = this.#applyText(callId, input, found);
    if (found.isEmergency) return result;
    const understanding = waitAtMost(
      this.#options.model.clock,
      SORT_WAIT_MS,
      this.understand(callId, input.text),
    );
    const raised = await this.findRaised(input.text, found);
    if (raised !== undefined) return this.#applyText(callId, input, raised) ?? result;
    const understood = await understanding;
    const isNew = understood !== undefined && (understood.isBySpecialty || result?.outcome === 'nothing');
    if (!isNew || found.verdict !== 'routine') return result;
    return this.trigger(callId, input, { ...found, intents: [understood] }) ?? result;
  }

  /**
   * Notes the topic and the specialty of a caller's words in the call, for the agent. Never rejects.
   * @returns Undefined if they have no queue, or if the call has ended or become an emergency meanwhile.
   */
  async understand(callId: string, text: string): Promise<UnderstoodIntent | undefined> {
    const { specialties, intent } = await this.#options.sorter.sort(text);
    const call = this.#options.running().get(callId);
    if (call === undefined || isUrgent(call.state)) return undefined;
    if (specialties.length > 0 && specialties.join() !== call.state.keywords?.specialties?.join())
      call.apply({ kind: 'keywordsChanged', changes: { specialties } });
    if (intent !== undefined) this.noteIntent(call, intent);
    return intent;
  }

  #applyText(callId: string, input: TextInput, found: Triage<KeywordRule>): TriggerResult | undefined {
    const { running, cases } = this.#options;
    const call = running().get(callId);
    if (call === undefined) return undefined;
    cases.note(call, input.text, found.verdict !== 'routine');
    if (found.verdict !== 'unsure' || isUrgent(call.state)) return this.trigger(callId, input, found);
    const hint = this.alert(call, input, found);
    // The hint does not replace the move to a department that the text also calls for.
    return found.intents.some(({ phrase }) => phrase !== '') ? this.trigger(callId, input, found) : hint;
  }

  /** V8 compiles the patterns during their first two uses, about 100 ms each. An idle node gets that out of the way. */
  warmUp(): void {
    if (this.#options.running().size === 0) for (const text of ['你好', '他喘不上气']) this.triage(text);
  }

  /** Judges a text by the rules alone. */
  triage(text: string): Triage<KeywordRule> {
    return triageInTime(this.#options.policy(), text, this.#options.log);
  }

  respellAsEmergency(text: string): string | undefined {
    return respellAsEmergency(this.#options.policy(), text);
  }

  /** Returns the verdict with the model, if it arrives in time and is more urgent than that of the rules. */
  async findRaised(text: string, byRules: Triage<KeywordRule>): Promise<Triage<KeywordRule> | undefined> {
    const { model, policy, log } = this.#options;
    if (byRules.isEmergency) return undefined;
    const found = await triageWithModel(model, policy(), text, log);
    return found.verdict === 'routine' || found.verdict === byRules.verdict ? undefined : found;
  }

  /** Alerts the agent and the supervisors. An open alert stays, unless it is unsure and this one is not. */
  alert(call: CallSession, input: SpeechInput | TextInput, found: Triage<KeywordRule>): TriggerResult {
    const { rule, phrase } = emergencyIntentOf(found);
    const isUnsure = !found.isEmergency;
    const outcome = isUnsure ? 'unsure' : 'alerted';
    const reason = { key: 'trigger.word', ruleId: rule.id, values: { word: phrase } };
    const decision = { action: { kind: 'none' }, reason } as const;
    const triggerId = this.#record(call.state.callId, input, decision, outcome);
    if (!isUnsure && call.state.keywords?.alert?.isUnsure === true)
      call.apply({ kind: 'keywordsChanged', changes: { alert: undefined } });
    call.apply({ kind: 'keywordAlerted', alert: { ruleId: rule.id, phrase, triggerId, isUnsure } });
    return { ...decision, outcome };
  }

  /**
   * Records a spoken phrase on which the caller of this method acts.
   * @returns The ID of the record.
   */
  record(callId: string, input: SpeechInput, outcome: string): string {
    return this.#record(callId, input, decideTrigger(this.#options.routing(), input), outcome);
  }

  #record(callId: string, input: TriggerInput, decision: TriggerDecision, outcome: string): string {
    const { observer, log } = this.#options;
    // A symptom is patient data, so the log names only the rule.
    const { key, ruleId, values } = decision.reason;
    const reason = input.kind === 'key' ? { key, ruleId, values } : { key, ruleId };
    log.info({ call: callId, input: input.kind, reason, outcome }, 'trigger');
    // The speech statistics count `done` as an emergency.
    const isMove = input.kind === 'speech' && outcome === 'done' && decision.action.kind !== 'emergency';
    return observer.onTrigger(callId, input, decision, isMove ? 'moved' : outcome);
  }

  /** Makes the rule the call's intent, unless an earlier one in the table has matched. An emergency is not an intent. */
  noteIntent(call: CallSession, { rule, phrase }: Intent<KeywordRule>): void {
    const known = call.state.keywords?.intentId;
    const first = this.#options.routing().keywords.find(({ id }) => id === known || id === rule.id);
    if (rule.action.kind !== 'emergency' && first?.id === rule.id && first.id !== known)
      call.apply({ kind: 'keywordsChanged', changes: { intentId: first.id, intentPhrase: phrase } });
  }

  /**
   * Closes the call's keyword alert. If there is none, a false alarm undoes what a spoken phrase has done to the call.
   * @returns false if there is nothing to dismiss.
   */
  dismissAlert(callId: string, isFalseAlarm: boolean): boolean {
    const call = this.#options.running().get(callId);
    const { alert, handled } = call?.state.keywords ?? {};
    if (call === undefined) return false;
    if (alert === undefined) return isFalseAlarm && handled !== undefined && this.undo(callId);
    call.apply({ kind: 'keywordsChanged', changes: { alert: undefined } });
    if (!isFalseAlarm) return true;
    this.#options.observer.onUndone(alert.triggerId);
    this.#options.cases.report(call, 'falseAlarm');
    return true;
  }

  /**
   * Undoes an emergency, or returns a moved call to its previous queue.
   * @returns false if there is nothing to undo.
   */
  undo(callId: string): boolean {
    const call = this.#options.running().get(callId);
    if (call === undefined) return false;
    const { queuePosition, isEmergency, triggerId, keywords } = call.state;
    if (keywords?.isByTriage === true && isUrgent(call.state)) this.#options.cases.report(call, 'falseAlarm');
    if (queuePosition?.trigger !== undefined || isEmergency) call.apply({ kind: 'emergencyUndone' });
    else if (queuePosition?.movedFrom !== undefined)
      call.apply({
        kind: 'movedByTrigger',
        queuePosition: { ...queuePosition, ...queuePosition.movedFrom, movedFrom: undefined },
      });
    else return false;
    this.#leaveEmergencies(call);
    if (triggerId !== undefined) this.#options.observer.onUndone(triggerId);
    return true;
  }

  /**
   * Moves the call to the default department if its current one is reached only by emergency numbers, whose few seats
   * must stay free.
   */
  #leaveEmergencies(call: CallSession): void {
    const { routing, mainDepartment, now } = this.#options;
    const { queuePosition } = call.state;
    const leading = routing().numbers.filter((rule) => rule.departmentId === queuePosition?.departmentId);
    const isForAll = leading.length === 0 || leading.some(({ isEmergency }) => !isEmergency);
    const departmentId = findOpen(routing(), mainDepartment(), now())?.id;
    if (queuePosition === undefined || isForAll || departmentId === undefined) return;
    call.apply({
      kind: 'movedByTrigger',
      queuePosition: { ...queuePosition, departmentId, priority: 0, skills: [] },
    });
  }

  /**
   * Escalates the seat's current call to an emergency. The agent stays connected until an emergency seat answers.
   * @returns The prompt to play.
   */
  hotKey(seatId: string): string {
    const { running, isExpected } = this.#options;
    const call = [...running().values()].find(({ state }) => {
      const isTwoWayAudio = state.name === 'talking' || staysConnected(state);
      return isTwoWayAudio && legOfSeat(state, seatId) !== undefined && !isExpected(state.callId);
    });
    if (call === undefined) return 'noCall';
    const result = this.trigger(call.state.callId, { kind: 'hotKey' });
    return result?.outcome === 'done' || result?.outcome === 'already' ? 'emergencyRaised' : 'noCall';
  }

  /**
   * Whether a digit triggers this action in the department. A prompt that names the digit is played only if it does.
   */
  hasKey(key: string, action: TriggerAction['kind'], departmentId: string): boolean {
    return decideTrigger(this.#options.routing(), { kind: 'key', key, departmentId }).action.kind === action;
  }

  onDtmf(call: CallSession, legId: string, key: string): void {
    const { queuePosition, caller, callId, departmentId = '' } = call.state;
    if ((queuePosition === undefined && !isBeingTransferred(call.state)) || legId !== caller.legId) return;
    this.trigger(callId, { kind: 'key', key, departmentId: queuePosition?.departmentId ?? departmentId });
  }

  #act(call: CallSession, { action, reason }: TriggerDecision, input: TriggerInput): string {
    const { state } = call;
    const { queuePosition } = state;
    if (action.kind === 'none') return 'nothing';
    const word = reason.values['word'] ?? reason.values['key'] ?? '';
    const trigger = `${input.kind}${word === '' ? '' : ` ${word}`}`;
    if (action.kind === 'emergency') {
      if (queuePosition === undefined) return this.#escalateConnectedCall(call, trigger);
      if (queuePosition.trigger !== undefined) return 'already';
      call.apply({ kind: 'emergencyRaised', trigger });
      return 'done';
    }
    if (queuePosition === undefined) return 'tooLate';
    if (action.kind === 'callback') return this.#requestCallback(call);
    const { skills } = action;
    // Recognition may be wrong, so it never lowers a priority.
    const priority = Math.max(action.priority, input.kind === 'speech' ? queuePosition.priority : 0);
    // Resolve to an open department; otherwise the caller would wait in a closed one.
    const departmentId = findOpen(this.#options.routing(), action.departmentId, this.#options.now())?.id;
    if (departmentId === undefined) return 'closed';
    const before = {
      departmentId: queuePosition.departmentId,
      priority: queuePosition.priority,
      skills: queuePosition.skills,
    };
    // Keep the original position, because the same digit may be pressed twice.
    const movedFrom = queuePosition.movedFrom ?? before;
    call.apply({
      kind: 'movedByTrigger',
      queuePosition: { ...queuePosition, departmentId, priority, skills, movedFrom },
    });
    return 'done';
  }

  #requestCallback(call: CallSession): string {
    if (call.state.queuePosition?.trigger !== undefined) return 'emergency';
    if (!this.#options.callbacks.canCallBack(call.state)) return 'noNumber';
    call.apply({ kind: 'callbackRequested' });
    return 'done';
  }

  /**
   * Escalates a call that is not queued. An agent at an emergency seat keeps it; any other stays connected until an
   * emergency seat answers.
   */
  #escalateConnectedCall(call: CallSession, trigger: string): string {
    const { state } = call;
    const by = [state.other, state.caller].find((leg) => leg?.party.kind === 'seat');
    const isEmergencySeat = by?.party.kind === 'seat' && this.#options.takesEmergencies(by.party.seatId);
    if (state.name === 'talking' && isEmergencySeat) {
      if (state.isEmergency) return 'already';
      call.apply({ kind: 'emergencyRaised', trigger });
      return 'done';
    }
    const department = this.#options.routing().numbers.find(({ isEmergency }) => isEmergency);
    if (department === undefined || this.#options.isExpected(state.callId)) return 'tooLate';
    const { departmentId, priority, skills } = department;
    const queuePosition = { departmentId, priority, skills, arrivedWallMs: state.openedWallMs, trigger };
    if (isBeingTransferred(state) || state.application !== undefined)
      call.apply({ kind: 'queued', queuePosition });
    else if (state.name !== 'talking' || by === undefined) return 'tooLate';
    else
      call.apply({
        kind: 'transferRequested',
        legId: by.legId,
        isReferred: false,
        to: { kind: 'queue', queuePosition },
      });
    return 'done';
  }
}

/**
 * Whether a patient is being transferred to a seat that has not answered yet. External targets are excluded because
 * they may be an ambulance.
 */
function isBeingTransferred({ name, queuePosition, caller, ringing, application }: CallState): boolean {
  if (application !== undefined) return false;
  const isInternal = Object.values(ringing).every(({ target }) => target.kind === 'seat');
  return name === 'waiting' && queuePosition === undefined && caller.party.kind === 'trunk' && isInternal;
}

function legOfSeat({ caller, other }: CallState, seatId: string): Leg | undefined {
  return [caller, other].find((leg) => leg?.party.kind === 'seat' && leg.party.seatId === seatId);
}
