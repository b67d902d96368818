/**
 * The telephone side of the assistant step (ADR 111): what to play, which key selects which choice, and what to repeat
 * after a takeover. The business process decides what is said. Pure.
 */
import type { SpeechSegment } from '../../speech/model/speech-segment.js';
import { findSpokenKey, isOneSyllable } from '../../speech/model/spoken-keys.js';
import type { StepOf } from './flow-types.js';
import type {
  AssistantPosition,
  FlowAction,
  FlowDestination,
  FlowEvent,
  SpokenReply,
  TurnInput,
} from './run-types.js';

/** The keys of a question's choices, in order. 1 and 0 are reserved. */
const CHOICE_KEYS: readonly string[] = ['2', '3', '4', '5', '6', '7', '8', '9'];

export type AssistantMove =
  | { readonly kind: 'act'; readonly position: AssistantPosition; readonly action: FlowAction }
  /** The interpreter's own identity check or code entry follows the speech. */
  | {
      readonly kind: 'identify' | 'code';
      readonly position: AssistantPosition;
      readonly speech: readonly SpeechSegment[];
    }
  | { readonly kind: 'restart' }
  | { readonly kind: 'exit'; readonly exit: string }
  | { readonly kind: 'leave'; readonly to: FlowDestination };

type Step = StepOf<'assistant'>;

/** The position before the first turn. */
export const NOT_STARTED: AssistantPosition = { turns: 0, phase: 'waiting', isByVoice: false };

const prompt = (id: string): SpeechSegment => ({ kind: 'prompt', id });

/** Sends a turn to the business process. A caller who stays silent is offered every choice by keys from then on. */
export function sendTurn(position: AssistantPosition, input: TurnInput): AssistantMove {
  const isByVoice = input.kind === 'text' || (position.isByVoice && input.kind !== 'silence');
  // The caller's words are never saved, so after a takeover the business process is asked what became of them.
  const pending: TurnInput = input.kind === 'text' ? { kind: 'resume' } : input;
  const { dialogue } = position.reply ?? {};
  return {
    kind: 'act',
    position: { ...position, phase: 'waiting', isByVoice, pending },
    action: { kind: 'turn', dialogue, input, isByVoice },
  };
}

function askQuestion(
  step: Step,
  position: AssistantPosition,
  first: readonly SpeechSegment[],
): AssistantMove {
  const options = (position.reply?.choices ?? []).flatMap(({ label }, at) => [
    ...label,
    prompt(`ivrPress-${CHOICE_KEYS[at] ?? ''}`),
  ]);
  return {
    kind: 'act',
    position: { ...position, phase: 'asking' },
    action: {
      kind: 'hear',
      speech: [...first, ...options, prompt('ivrKeys')],
      waitMs: step.timeoutMs,
      isOpening: false,
      expected: position.reply?.expected ?? [],
    },
  };
}

/** Returns whether the caller's words go to the dialogue at once. In other phases they are held. */
export function isListening({ phase }: AssistantPosition): boolean {
  return phase === 'asking' || phase === 'readingBack';
}

function tell(position: AssistantPosition, speech: readonly SpeechSegment[]): AssistantMove {
  return {
    kind: 'act',
    position: { ...position, phase: 'telling' },
    action: { kind: 'hear', speech, waitMs: 0, isOpening: false, playsToEnd: true },
  };
}

/** @param wasMissed The previous reply has asked for a key too. */
function playReply(
  step: Step,
  before: AssistantPosition,
  reply: SpokenReply,
  wasMissed = true,
): AssistantMove {
  const { speech, next } = reply;
  const position = { ...before, reply };
  if (reply.isMissed) {
    // A yes has many wordings, so the caller gets one more try with words that the recogniser hears well.
    const maySay = next.kind === 'confirm' && !wasMissed;
    return askQuestion(step, position, [...speech, prompt(maySay ? 'ivrSayToConfirm' : 'ivrUseKeys')]);
  }
  switch (next.kind) {
    case 'ask':
      return reply.hasOutcome ? tell(position, speech) : askQuestion(step, position, speech);
    case 'confirm':
      return {
        kind: 'act',
        position: { ...position, phase: 'readingBack' },
        action: { kind: 'hear', speech, waitMs: 0, isOpening: false },
      };
    case 'identify':
      return { kind: 'identify', position: { ...position, phase: 'identifying' }, speech };
    case 'code':
      return {
        kind: 'code',
        position: { ...position, phase: 'waiting', pending: { kind: 'identified' } },
        speech,
      };
    case 'end':
    case 'leave':
      return {
        kind: 'act',
        position: { ...position, phase: 'closing' },
        action: { kind: 'say', speech, waitMs: 0 },
      };
  }
}

/**
 * The failed node may have led the store, and an election can outlast a turn's deadline. A turn is safe to repeat, so the
 * first one after a takeover is sent again before the caller is handed over.
 */
function retryAfterTakeover(position: AssistantPosition): AssistantMove {
  const speech = [prompt('ivrOneMoment')];
  return {
    kind: 'act',
    position: { ...position, mayRetry: false },
    action: { kind: 'say', speech, waitMs: 0 },
  };
}

/** A turn that has failed after the read-back may have written, so an agent must check it whatever the flow says. */
function onFailure(step: Step, position: AssistantPosition): AssistantMove {
  const { reply } = position;
  if (reply?.next.kind !== 'confirm' && reply?.next.kind !== 'code')
    return { kind: 'exit', exit: 'unavailable' };
  return playReply(step, position, {
    ...reply,
    speech: [prompt('ivrNotConfirmed')],
    next: { kind: 'leave', to: { kind: 'agent' } },
  });
}

function onResumed(step: Step, position: AssistantPosition): AssistantMove {
  const { phase, reply, pending = { kind: 'resume' } } = position;
  // The first words were lost with the failed node.
  if (reply === undefined && pending.kind === 'resume') return { kind: 'restart' };
  const resumed = { ...position, mayRetry: true };
  if (phase === 'waiting' || reply === undefined) return sendTurn(resumed, pending);
  // The failed node may have heard a yes and written before its last state was replicated.
  if (reply.next.kind === 'confirm') return sendTurn(resumed, { kind: 'resume' });
  return playReply(step, position, reply);
}

/** Asks once more after a key that selects nothing. The business process counts the next one as a failure. */
function refuseKey(step: Step, position: AssistantPosition, reason: string): AssistantMove {
  if (position.hasWrongKey === true || position.reply?.choices.length === 0)
    return sendTurn(position, { kind: 'silence' });
  return askQuestion(step, { ...position, hasWrongKey: true }, [prompt(reason)]);
}

function onChoiceKey(step: Step, position: AssistantPosition, key: string): AssistantMove | undefined {
  const { reply } = position;
  const index = CHOICE_KEYS.indexOf(key);
  // Callers often add # to an entry that was already complete.
  if (index < 0 || reply === undefined) return undefined;
  const choice = reply.choices[index]?.id;
  return choice === undefined
    ? refuseKey(step, position, 'ivrInvalid')
    : sendTurn(position, { kind: 'choice', choice });
}

/**
 * Handles an event once the dialogue has begun. The interpreter has already handled the reserved keys.
 * @param hasHeldWords The caller has spoken while the reply was awaited, and must hear it before those words replace it.
 * @returns Undefined if the previous action continues.
 */
export function nextAssistantMove(
  step: Step,
  position: AssistantPosition,
  event: FlowEvent,
  hasHeldWords: boolean,
): AssistantMove | undefined {
  const { phase, reply, turns, isByVoice, pending, mayRetry } = position;
  switch (event.kind) {
    case 'resumed':
      return onResumed(step, position);
    case 'reply':
      if (mayRetry === true && event.reply.next.kind === 'leave') return retryAfterTakeover(position);
      if (hasHeldWords && event.reply.next.kind === 'ask')
        return tell({ turns: turns + 1, phase, isByVoice, reply: event.reply }, event.reply.speech);
      return playReply(step, { turns: turns + 1, phase, isByVoice }, event.reply, reply?.isMissed === true);
    case 'answered':
      if (mayRetry === true) return retryAfterTakeover(position);
      return event.exit === 'unavailable' ? onFailure(step, position) : { kind: 'exit', exit: event.exit };
    case 'said': {
      const isEarly = event.isEarly || phase === 'readingBack';
      const key = findSpokenKey(event.text);
      if (key === undefined) return sendTurn(position, { ...event, kind: 'text', isEarly });
      const confirms = !isEarly && reply?.next.kind === 'confirm' && key === CHOICE_KEYS[0];
      if (confirms && isOneSyllable(event.text)) return refuseKey(step, position, 'ivrSayToConfirm');
      // The listener has finished, so a key that selects nothing needs the question again.
      const move = isEarly ? undefined : onChoiceKey(step, position, key);
      return move ?? sendTurn(position, { kind: isEarly ? 'resume' : 'silence' });
    }
    // A key that is pressed twice must not confirm values that the caller has not heard.
    case 'key':
      return phase === 'asking' ? onChoiceKey(step, position, event.key) : undefined;
    case 'finished':
      if (phase === 'waiting' && pending !== undefined) return sendTurn(position, pending);
      if (phase === 'readingBack' && isByVoice)
        return askQuestion(step, position, [prompt('ivrSayToConfirm')]);
      if (phase === 'readingBack' || phase === 'telling') return askQuestion(step, position, []);
      if (phase === 'asking') return sendTurn(position, { kind: 'silence' });
      return reply?.next.kind === 'leave' ? reply.next : { kind: 'exit', exit: 'done' };
    case 'spoken':
    case 'unsure':
    case 'mayMean':
    case 'replied':
      return undefined;
  }
}
