/**
 * Applies triage to what callers say (docs/administrator/triage.md). An emergency escalates a caller to whom no person
 * is listening, and raises an alert during a conversation. A possible emergency raises an alert, and a waiting caller is
 * asked. Other phrases, and a specialty that has a queue, can move a queued caller once.
 * The call state never holds the caller's words.
 */
import type { Log } from '#cluster/base/log.js';
import type { Utterance } from '#cluster/contracts/speech.js';
import { needsNoUrgencyQuestion, withoutHarmlessWords } from '#cluster/rules/callees/model/read-callee.js';
import type { Intent } from '#cluster/rules/triage/model/classify.js';
import { listBiased, wordsOf, type Words } from '#cluster/rules/speech/model/heard.js';
import { findSpokenKey } from '#cluster/rules/speech/model/spoken-keys.js';
import type { FlowEvent } from '#cluster/rules/flows/model/run-types.js';
import type { Triage } from '#cluster/rules/triage/model/triage-types.js';
import {
  findUrgencyAnswer,
  mayRetractDenial,
  URGENCY_KEYS,
} from '#cluster/rules/triage/model/urgency-answer.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallSession } from '../calls/call-session.js';
import type { CallState } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import { emergencyIntentOf, type SpeechInput } from './model/decide-trigger.js';
import { judgeHeard, type Judged } from './model/judge-heard.js';
import type { KeywordRule } from './model/routing-types.js';
import type { QueueQuestion } from './queue-question.js';
import type { TriageCases } from './triage-cases.js';
import type { Triggers } from './triggers.js';

export interface SpokenTriggersOptions {
  readonly events: CallEvents;
  /** Active calls, keyed by call ID. */
  readonly running: () => ReadonlyMap<string, CallSession>;
  readonly triggers: Pick<
    Triggers,
    | 'alert'
    | 'findRaised'
    | 'noteIntent'
    | 'onDtmf'
    | 'record'
    | 'triage'
    | 'respellAsEmergency'
    | 'trigger'
    | 'understand'
  >;
  readonly cases: TriageCases;
  readonly queueQuestion: QueueQuestion;
  readonly reportToIvr: (callId: string, event: FlowEvent) => void;
  /** The callee of an automated call may have an emergency, and must be asked. */
  readonly askCallee: (callId: string, words: Words) => void;
  /** For a caller who has not reached a department. */
  readonly mainDepartment: () => string;
  readonly callbacks: { requestForLostCall(state: CallState, reason: 'abandoned'): void };
  readonly log: Log;
}

/** A phrase may span two utterances if the pause between them is at most this long. */
const PAUSE_MS_MAX = 1500;
const RANKS = { routine: 0, unsure: 1, emergency: 2 } as const;
/** Bounds the call state. Later phrases still act, but may do so repeatedly. */
const HANDLED_MAX = 50;
/** Marks an unsure verdict among the handled phrases, so that it does not suppress a later sure one. */
const UNSURE = '?';
/** Marks a route that the caller has been asked about. */
const OFFERED = '>';

function placeOf({ name, application }: CallState): SpeechInput['place'] {
  if (application !== undefined) return 'ivr';
  return name === 'waiting' ? 'queue' : 'conversation';
}

function isHandled({ keywords }: CallState, phrase: string): boolean {
  return keywords?.handled?.includes(phrase) === true;
}

/** A move never overrides a choice that a key, an earlier phrase or an agent has made. */
function mayMove(call: CallState, { rule: { action }, phrase }: Intent<KeywordRule>): boolean {
  const { name, queuePosition, answeredWallMs } = call;
  if (name !== 'waiting' || queuePosition === undefined || answeredWallMs !== undefined) return false;
  if (queuePosition.movedFrom !== undefined || isHandled(call, phrase)) return false;
  return action.kind !== 'department' || action.departmentId !== queuePosition.departmentId;
}

export class SpokenTriggers {
  readonly #options: SpokenTriggersOptions;
  /** Each call's previous utterance, in memory only. */
  readonly #previous = new WeakMap<CallSession, Judged & Pick<Utterance, 'endWallMs'>>();
  /** The words that each waiting caller has been asked about, in memory only. */
  readonly #asked = new WeakMap<CallSession, ReadonlySet<string>>();

  constructor(options: SpokenTriggersOptions) {
    this.#options = options;
    options.events.on('utterance', ({ call, utterance }) => {
      // An agent's questions contain the same phrases. A seat that waits in a queue is a caller.
      const isCaller = utterance.speaker === 'caller' || utterance.priority === 'waiting';
      const hasWords = utterance.text !== '' || listBiased(utterance).length > 0;
      if (!isCaller || !hasWords || isUrgent(call)) return;
      if (call.automated !== undefined && utterance.priority === 'waiting') this.#onCallee(call, utterance);
      else this.#onUtterance(call, utterance);
    });
    // A caller who hangs up or leaves a message has not answered whether it is an emergency.
    options.events.on('ended', ({ call }) => {
      // An automated call is answered from its start, and has a priority once it has reached a seat.
      const isUnheard = (call.automated === undefined ? call.answeredWallMs : call.priority) === undefined;
      if (isUnheard && !isUrgent(call) && call.keywords?.alert?.isUnsure === true) this.callBack(call);
    });
  }

  /** A callee's words cause an emergency like any caller's, but no move. A spoken 一 is an answer in these calls. */
  #onCallee(state: CallState, utterance: Utterance): void {
    const { running, triggers } = this.#options;
    const call = running().get(state.callId);
    const alone = judgeHeard(utterance, true, triggers, ['*']);
    const judged = (call && this.#findJoined(call, utterance, alone)) ?? alone;
    const isCalm = findUrgencyAnswer(utterance.text) === 'no' || needsNoUrgencyQuestion(judged.text);
    if (isCalm && !judged.found.isEmergency) return;
    const rest = judged.found.isEmergency ? undefined : withoutHarmlessWords(judged.text);
    const told = rest === undefined ? judged : { ...judged, found: triggers.triage(rest) };
    this.#onVerdict(state, utterance, told);
    this.#askModel(state, utterance, told, rest);
  }

  #onUtterance(state: CallState, utterance: Utterance): void {
    const { running, triggers, queueQuestion, reportToIvr, log } = this.#options;
    const { callId } = state;
    const { text } = utterance;
    const call = running().get(callId);
    const alone = judgeHeard(utterance, utterance.priority === 'waiting', triggers);
    const judged = (call && this.#findJoined(call, utterance, alone)) ?? alone;
    const { intents, isEmergency } = judged.found;
    if (call !== undefined) for (const intent of intents) triggers.noteIntent(call, intent);
    const key = findSpokenKey(text);
    const answer = isEmergency ? undefined : findUrgencyAnswer(key ?? text);
    const year = new Date(utterance.startWallMs).getUTCFullYear();
    if (!isEmergency && text !== '') reportToIvr(callId, { kind: 'replied', answer, text, year });
    const isTaken =
      (key !== undefined && queueQuestion.takeOffer(callId, key)) ||
      (answer !== undefined && queueQuestion.answer(callId, URGENCY_KEYS[answer]));
    // A key of the queue may end the call for a callback, so a bare numeral is not enough.
    if (
      !isTaken &&
      call !== undefined &&
      key !== undefined &&
      text.includes('按') &&
      judged.found.verdict === 'routine' &&
      placeOf(call.state) === 'queue'
    )
      triggers.onDtmf(call, utterance.legId, key);
    // "Not urgent" contains an alarming word.
    if (answer === 'no') return;
    this.#onVerdict(state, utterance, judged);
    if (call !== undefined && judged.possibleRoute !== undefined)
      this.#offer(call, utterance, judged.possibleRoute);
    if (call !== undefined && judged.found.verdict === 'routine' && mayRetractDenial(text))
      this.#onRetraction(call, judged);
    if (call !== undefined && !isUrgent(call.state)) queueQuestion.offerCorrection(call);
    const move = intents.find(({ rule, phrase }) => rule.isOnlyWhenAsked !== true && phrase !== '');
    if (call !== undefined && move !== undefined && !isEmergency) this.#move(call, move);
    if (call !== undefined && !isEmergency)
      this.#guide(call, judged).catch((error: unknown) => {
        log.error({ err: error, call: callId }, 'cannot apply the specialty guidance');
      });
    this.#askModel(state, utterance, judged);
  }

  #askModel(state: CallState, utterance: Utterance, judged: Judged, read = utterance.text): void {
    const { triggers, log } = this.#options;
    const { text } = utterance;
    triggers
      .findRaised(read, judged.found)
      .then((found) => {
        if (found !== undefined) this.#onVerdict(state, utterance, { text, found });
      })
      .catch((error: unknown) => {
        log.error({ err: error, call: state.callId }, "cannot apply the triage model's verdict");
      });
  }

  /** Returns this utterance joined to the previous one, if together they say more than each does. */
  #findJoined(call: CallSession, { startWallMs, endWallMs }: Utterance, alone: Judged): Judged | undefined {
    const previous = this.#previous.get(call);
    this.#previous.set(call, { ...alone, endWallMs });
    if (previous === undefined || startWallMs - previous.endWallMs > PAUSE_MS_MAX) return undefined;
    const start = previous.text.replace(/\p{P}+$/u, '');
    const text = [start, alone.text].join(/\w$/.test(start) ? ' ' : '');
    const found = this.#options.triggers.triage(text);
    const gain = RANKS[found.verdict] - Math.max(RANKS[previous.found.verdict], RANKS[alone.found.verdict]);
    const hasSplitPhrase = found.hits.some(
      (hit) => !hit.isNegated && hit.start < start.length && hit.end > start.length,
    );
    return gain > 0 || (gain === 0 && hasSplitPhrase) ? { text, found } : undefined;
  }

  #onVerdict(state: CallState, { priority, asExpected }: Utterance, { text, found }: Judged): void {
    const { running, triggers, cases } = this.#options;
    const call = running().get(state.callId);
    if (found.verdict === 'routine') return;
    if (call === undefined) {
      const place = priority === 'waiting' ? 'queue' : 'conversation';
      if (!found.isEmergency && (place === 'conversation' || isHandled(state, UNSURE))) return;
      triggers.record(state.callId, { kind: 'speech', place, ...emergencyIntentOf(found) }, 'ended');
      if (place === 'queue') this.callBack(state);
    } else if (!isUrgent(call.state)) {
      if (state.recording?.state !== 'paused') cases.note(call, text, true);
      const input = { kind: 'speech', place: placeOf(call.state), ...emergencyIntentOf(found) } as const;
      if (found.isEmergency) this.#onEmergency(call, input, found);
      else this.#onUnsure(call, input, { text, found }, asExpected);
    }
  }

  /** No person has heard this caller, who may have collapsed. */
  callBack(state: CallState): void {
    const { callbacks, mainDepartment } = this.#options;
    const departmentId = state.departmentId ?? mainDepartment();
    callbacks.requestForLostCall({ ...state, departmentId, isEmergency: true }, 'abandoned');
  }

  #onEmergency(call: CallSession, input: SpeechInput, found: Triage<KeywordRule>): void {
    const { triggers } = this.#options;
    const isRaised =
      input.place !== 'conversation' && triggers.trigger(call.state.callId, input)?.outcome === 'done';
    // A caller repeats the symptom many times, so each phrase alerts once.
    if (!isRaised && !isHandled(call.state, input.phrase)) triggers.alert(call, input, found);
    this.#markHandled(call, input.phrase);
  }

  /** A waiting caller who has denied an emergency is asked again only about other words. An agent gets one hint for each category. */
  #onUnsure(call: CallSession, input: SpeechInput, { text, found }: Judged, asExpected?: string): void {
    const { triggers, queueQuestion, reportToIvr, askCallee } = this.#options;
    const isWaiting = input.place !== 'conversation';
    const mark = isWaiting ? UNSURE : `${UNSURE}${input.phrase}`;
    const asked = this.#asked.get(call) ?? new Set();
    const isNew = call.state.keywords?.alert === undefined && found.words.some((word) => !asked.has(word));
    if (isHandled(call.state, mark) && !(isWaiting && isNew)) return;
    if (isWaiting) this.#asked.set(call, new Set([...asked, ...found.words].slice(-HANDLED_MAX)));
    this.#markHandled(call, mark);
    triggers.alert(call, input, found);
    if (input.place === 'queue') queueQuestion.ask(call.state.callId);
    else if (call.state.automated !== undefined) askCallee(call.state.callId, wordsOf({ text, asExpected }));
    else reportToIvr(call.state.callId, { kind: 'unsure', ...wordsOf({ text, asExpected }) });
  }

  /** A waiting caller who has denied an emergency and then takes it back is asked once more. */
  #onRetraction(call: CallSession, { text, found }: Judged): void {
    const place = placeOf(call.state);
    if (place === 'conversation' || !isHandled(call.state, UNSURE) || isUrgent(call.state)) return;
    const input = { kind: 'speech', place, ...emergencyIntentOf(found) } as const;
    this.#onUnsure(call, input, { text, found: { ...found, words: [UNSURE] } });
  }

  /** A caller who has dialled or chosen a department stays there, so only those in the main queue move to a specialty. */
  async #guide(call: CallSession, { text, found }: Judged): Promise<void> {
    const { triggers, mainDepartment } = this.#options;
    const { callId, keywords } = call.state;
    const intent = await triggers.understand(callId, text);
    if (intent === undefined) return;
    const isInMainQueue = call.state.queuePosition?.departmentId === mainDepartment();
    // A caller who may have an emergency must not lose the queue's question to a move.
    if (intent.isBySpecialty && isInMainQueue && found.verdict === 'routine') this.#move(call, intent);
    // The reports take a call's enquiry type from its first trigger.
    else if (keywords?.intentId === undefined && call.state.keywords?.intentId !== undefined)
      triggers.record(callId, { kind: 'speech', place: placeOf(call.state), ...intent }, 'nothing');
  }

  /** Asks about each route once. */
  #offer(call: CallSession, utterance: Utterance, intent: Intent<KeywordRule>): void {
    const { reportToIvr, queueQuestion } = this.#options;
    const { id, names, action } = intent.rule;
    const mark = `${OFFERED}${id}`;
    if (action.kind === 'emergency' || isHandled(call.state, mark)) return;
    if (
      placeOf(call.state) !== 'ivr' &&
      (intent.rule.isOnlyWhenAsked === true || !mayMove(call.state, intent))
    )
      return;
    this.#markHandled(call, mark);
    const name = names?.zh ?? intent.phrase;
    if (placeOf(call.state) === 'ivr')
      reportToIvr(call.state.callId, { kind: 'mayMean', route: { id, action, name }, ...wordsOf(utterance) });
    else
      queueQuestion.offerMove(call, name, () => {
        this.#move(call, intent);
      });
  }

  #move(call: CallSession, intent: Intent<KeywordRule>): void {
    if (!mayMove(call.state, intent)) return;
    this.#markHandled(call, intent.phrase);
    this.#options.triggers.trigger(call.state.callId, { kind: 'speech', place: 'queue', ...intent });
  }

  #markHandled(call: CallSession, phrase: string): void {
    const { handled = [] } = call.state.keywords ?? {};
    if (!handled.includes(phrase) && handled.length < HANDLED_MAX)
      call.apply({ kind: 'keywordsChanged', changes: { handled: [...handled, phrase] } });
  }
}
