/**
 * Applies the keyword rules to what callers say (docs/administrator/phrases.md). An emergency phrase escalates a caller
 * to whom no person is listening, and raises an alert during a conversation. Other phrases can move a queued caller
 * once. Only the configured phrase is kept, never the caller's words.
 */
import type { Utterance } from '#cluster/contracts/speech.js';
import type { Intent } from '#firmware-config/intent/model/classify.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallSession } from '../calls/call-session.js';
import type { CallState } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import type { SpeechInput } from './model/decide-trigger.js';
import type { KeywordRule } from './model/routing-types.js';
import type { Triggers } from './triggers.js';

export interface SpokenTriggersOptions {
  readonly events: CallEvents;
  /** Active calls, keyed by call ID. */
  readonly running: () => ReadonlyMap<string, CallSession>;
  readonly triggers: Pick<Triggers, 'classify' | 'noteIntent' | 'record' | 'trigger'>;
  /** For a caller who has not reached a department. */
  readonly mainDepartment: () => string;
  readonly callbacks: { requestForLostCall(state: CallState): void };
}

/** A phrase may span two utterances if the pause between them is at most this long. */
const PAUSE_MS_MAX = 1500;
const TAIL_CHARACTERS = 16;
/** Bounds the call state. Later phrases still act, but may do so repeatedly. */
const HANDLED_MAX = 50;

/** The list is sent with every change of the audio streams. */
const HOTWORDS_MAX = 200;

/** Returns the Chinese phrases that act without the caller being asked, emergencies first. */
export function hotwordsOf(rules: readonly KeywordRule[]): readonly string[] {
  const emergencies = rules.filter(({ action }) => action.kind === 'emergency');
  const unasked = new Set([
    ...emergencies,
    ...rules.filter(({ isOnlyWhenAsked }) => isOnlyWhenAsked !== true),
  ]);
  const phrases = [...unasked].flatMap(({ keywords }) => keywords);
  return phrases.filter((phrase) => /^\p{Script=Han}+$/u.test(phrase)).slice(0, HOTWORDS_MAX);
}

function placeOf({ name, application }: CallState): SpeechInput['place'] {
  if (application !== undefined) return 'ivr';
  return name === 'waiting' ? 'queue' : 'conversation';
}

export class SpokenTriggers {
  readonly #options: SpokenTriggersOptions;
  /** The end of each call's previous utterance, in memory only. */
  readonly #tails = new WeakMap<CallSession, Pick<Utterance, 'text' | 'endWallMs'>>();

  constructor(options: SpokenTriggersOptions) {
    this.#options = options;
    options.events.on('utterance', ({ call, utterance }) => {
      // An agent's questions contain the same phrases. A seat that waits in a queue is a caller.
      const isCaller = utterance.speaker === 'caller' || utterance.priority === 'waiting';
      if (isCaller && utterance.text !== '' && !isUrgent(call)) this.#onUtterance(call, utterance);
    });
  }

  #onUtterance(state: CallState, utterance: Utterance): void {
    const { running, triggers, callbacks, mainDepartment } = this.#options;
    const { callId } = state;
    const call = running().get(callId);
    const intents = [...triggers.classify(utterance.text).intents, ...this.#findSplit(call, utterance)];
    const emergency = intents.find(({ rule }) => rule.action.kind === 'emergency');
    if (call === undefined) {
      const place = utterance.priority === 'waiting' ? 'queue' : 'conversation';
      if (emergency === undefined) return;
      triggers.record(callId, { kind: 'speech', place, ...emergency }, 'ended');
      // Nobody has heard this caller, who may have collapsed before the phrase was recognised.
      const departmentId = state.departmentId ?? mainDepartment();
      if (place === 'queue') callbacks.requestForLostCall({ ...state, departmentId, isEmergency: true });
      return;
    }
    for (const intent of intents) triggers.noteIntent(call, intent);
    const move = intents.find(({ rule, phrase }) => rule.isOnlyWhenAsked !== true && phrase !== '');
    if (emergency !== undefined) this.#onEmergency(call, emergency);
    else if (move !== undefined) this.#move(call, move);
  }

  /** Returns the intents whose phrase begins in the previous utterance and ends in this one. */
  #findSplit(call: CallSession | undefined, utterance: Utterance): readonly Intent<KeywordRule>[] {
    if (call === undefined) return [];
    const { text, startWallMs, endWallMs } = utterance;
    const previous = this.#tails.get(call);
    this.#tails.set(call, { text: text.slice(-TAIL_CHARACTERS).replace(/\p{P}+$/u, ''), endWallMs });
    if (previous === undefined || startWallMs - previous.endWallMs > PAUSE_MS_MAX) return [];
    const joint = previous.text.length;
    const { hits, intents } = this.#options.triggers.classify(
      `${previous.text} ${text.slice(0, TAIL_CHARACTERS)}`,
    );
    return intents.flatMap(({ rule }) =>
      hits
        .filter(({ ruleId, start, end, isNegated }) => {
          return ruleId === rule.id && !isNegated && start < joint && end > joint;
        })
        .map(({ phrase }) => ({ rule, phrase })),
    );
  }

  #onEmergency(call: CallSession, intent: Intent<KeywordRule>): void {
    const { triggers } = this.#options;
    const { callId, keywords } = call.state;
    const input = { kind: 'speech', place: placeOf(call.state), ...intent } as const;
    if (input.place !== 'conversation' && triggers.trigger(callId, input)?.outcome === 'done') {
      this.#markHandled(call, intent);
      return;
    }
    // A caller repeats the symptom many times, so each phrase alerts once.
    if (keywords?.handled?.includes(intent.phrase) === true) return;
    const triggerId = triggers.record(callId, input, 'alerted');
    call.apply({
      kind: 'keywordAlerted',
      alert: { ruleId: intent.rule.id, phrase: intent.phrase, triggerId },
    });
    this.#markHandled(call, intent);
  }

  /** Never overrides a choice that a key, an earlier phrase or an agent has made. */
  #move(call: CallSession, intent: Intent<KeywordRule>): void {
    const { callId, name, queuePosition, answeredWallMs, keywords } = call.state;
    const { action } = intent.rule;
    if (name !== 'waiting' || queuePosition === undefined || answeredWallMs !== undefined) return;
    if (queuePosition.movedFrom !== undefined || keywords?.handled?.includes(intent.phrase) === true) return;
    if (action.kind === 'department' && action.departmentId === queuePosition.departmentId) return;
    this.#markHandled(call, intent);
    this.#options.triggers.trigger(callId, { kind: 'speech', place: 'queue', ...intent });
  }

  #markHandled(call: CallSession, { phrase }: Intent<KeywordRule>): void {
    const { handled = [] } = call.state.keywords ?? {};
    if (!handled.includes(phrase) && handled.length < HANDLED_MAX)
      call.apply({ kind: 'keywordsChanged', changes: { handled: [...handled, phrase] } });
  }
}
