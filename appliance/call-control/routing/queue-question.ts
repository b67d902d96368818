/**
 * Asks a queued caller whether it is an emergency, as an IVR flow does. The caller keeps the place in the queue, and an
 * agent who answers in the meantime takes over the question. It also asks about a move that the caller may have asked for.
 */
import type { Clock } from '#cluster/base/clock.js';
import { URGENCY_KEYS } from '#cluster/rules/triage/model/urgency-answer.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallSession } from '../calls/call-session.js';
import type { CallState } from '../calls/model/call-types.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import type { Triggers } from './triggers.js';

export interface QueueQuestionOptions {
  readonly events: CallEvents;
  /** Active calls, keyed by call ID. */
  readonly running: () => ReadonlyMap<string, CallSession>;
  readonly triggers: Pick<Triggers, 'dismissAlert' | 'trigger'>;
  readonly prompts: Pick<PromptResolver, 'say' | 'spoken'>;
  readonly clock: Clock;
}

/** Includes the question itself, and an announcement that is already playing. */
const ANSWER_MS = 30_000;
/** An adopted call can play an announcement only once its music on hold has resumed. */
const REPEAT_AFTER_MS = 1000;
/** The prompt `ivrIfSo` names this key. */
const OFFER_KEY = '2';

function isQueued({ name, queuePosition, answeredWallMs }: CallState): boolean {
  return name === 'waiting' && queuePosition !== undefined && answeredWallMs === undefined;
}

function isQueuedUnsure(call: CallState): boolean {
  return isQueued(call) && call.keywords?.alert?.isUnsure === true;
}

function owesAnswer(call: CallState): boolean {
  return call.keywords?.isAskedInQueue === true && isQueuedUnsure(call);
}

export class QueueQuestion {
  readonly #options: QueueQuestionOptions;
  /** Until when each caller can take a denial back with a yes. Later, its key belongs to the DTMF rules again. */
  readonly #correctableUntilMs = new WeakMap<CallSession, number>();
  /** The calls that have heard the question again after a denial. */
  readonly #repeated = new WeakSet<CallSession>();
  /** The move that each caller has been asked about. A takeover loses it, and the caller then stays in the queue. */
  readonly #offers = new WeakMap<CallSession, { readonly untilMs: number; readonly move: () => void }>();

  constructor(options: QueueQuestionOptions) {
    this.#options = options;
    options.events.on('adopted', ({ call }) => {
      if (owesAnswer(call))
        options.clock.schedule(REPEAT_AFTER_MS, () => {
          this.ask(call.callId);
        });
    });
  }

  /** Does nothing unless the call is queued and has an unsure alert. */
  ask(callId: string): void {
    const { running, prompts, clock } = this.#options;
    const call = running().get(callId);
    if (call === undefined || !isQueuedUnsure(call.state)) return;
    this.#offers.delete(call);
    call.apply({ kind: 'keywordsChanged', changes: { isAskedInQueue: true } });
    call.announce(prompts.spoken('ivrIsUrgent'), 'wait');
    const triggerId = call.state.keywords?.alert?.triggerId;
    clock.schedule(ANSWER_MS, () => {
      // The caller may have denied this question and have time left for a later one.
      if (call.state.keywords?.alert?.triggerId === triggerId) this.answer(callId, URGENCY_KEYS.yes);
    });
  }

  /**
   * Repeats the question, once, to a caller who speaks soon after a denial: the words may have taken it back without being
   * understood. Without an answer, the denial holds.
   */
  offerCorrection(call: CallSession): void {
    const { prompts, clock } = this.#options;
    if (
      !isQueued(call.state) ||
      owesAnswer(call.state) ||
      !this.#isCorrectable(call) ||
      this.#repeated.has(call)
    )
      return;
    this.#repeated.add(call);
    this.#correctableUntilMs.set(call, clock.monotonicMs() + ANSWER_MS);
    call.announce(prompts.spoken('ivrIsUrgent'), 'wait');
  }

  /** @param name What the caller may have asked for, in Chinese. */
  offerMove(call: CallSession, name: string, move: () => void): void {
    const { prompts, clock } = this.#options;
    // The same key answers the question about an emergency.
    if (owesAnswer(call.state)) return;
    this.#offers.set(call, { untilMs: clock.monotonicMs() + ANSWER_MS, move });
    const question = [
      { kind: 'prompt', id: 'ivrMayMean' },
      { kind: 'text', text: name },
      { kind: 'prompt', id: 'ivrIfSo' },
    ] as const;
    call.announce(prompts.say(question, 'zh'), 'wait');
  }

  /** @returns false unless the key accepts an open offer. */
  takeOffer(callId: string, key: string): boolean {
    const call = this.#options.running().get(callId);
    const offer = call && this.#offers.get(call);
    if (call === undefined || offer === undefined || key !== OFFER_KEY) return false;
    this.#offers.delete(call);
    if (this.#options.clock.monotonicMs() >= offer.untilMs) return false;
    offer.move();
    return true;
  }

  /** @returns false if the key is no answer, so that the DTMF rules apply to it. */
  answer(callId: string, key: string): boolean {
    const { running, triggers, clock } = this.#options;
    const call = running().get(callId);
    if (call === undefined || !isQueued(call.state)) return false;
    const isOwed = owesAnswer(call.state);
    if (isOwed && key === URGENCY_KEYS.no) {
      this.#correctableUntilMs.set(call, clock.monotonicMs() + ANSWER_MS);
      return triggers.dismissAlert(callId, false);
    }
    if (!isOwed && !this.#isCorrectable(call)) return false;
    if (key === URGENCY_KEYS.no) return this.#repeated.has(call);
    return key === URGENCY_KEYS.yes && triggers.trigger(callId, { kind: 'question' })?.outcome === 'done';
  }

  #isCorrectable(call: CallSession): boolean {
    return this.#options.clock.monotonicMs() < (this.#correctableUntilMs.get(call) ?? -Infinity);
  }
}
