/** Speaks the message of an automated call and collects one key. It continues after a takeover. */
import type { Clock } from '#cluster/base/clock.js';
import type { OutboundCall } from '#cluster/contracts/dialer.js';
import type { SpeechSegment } from '#cluster/rules/speech/model/speech-segment.js';
import type { ApplicationEvent, ApplicationTransition, CallApplication } from '../calls/call-applications.js';
import type { CallSession } from '../calls/call-session.js';
import type { CallStep } from '../calls/model/call-types.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';

interface AnnouncementState extends Pick<OutboundCall, 'purpose' | 'speech' | 'keys'> {
  /** How often the message has been played to its end. */
  readonly readings: number;
  readonly pressedKey?: string;
}

type Action =
  | { readonly kind: 'read'; readonly speech: readonly SpeechSegment[] }
  | { readonly kind: 'pause'; readonly ms: number }
  | { readonly kind: 'close'; readonly prompt: string };
type Finished = 'read' | 'pause';

export const ANNOUNCEMENT_APPLICATION = 'announcement';
const READINGS = 2;
const KEY_WAIT_MS = 6000;
const REPEAT_AFTER_MS = 1000;
/** A clause of at most the 60 characters that the voice speaks as one value. A colon is kept, as in 9:30. */
const CLAUSE = /[^。！？；，,;!?\n]{1,59}[。！？；，,;!?\n]?/gu;

/** The dialer reports the outcome from this step, also on a node that has adopted the call. */
export function exitStepOf({ purpose, readings, pressedKey }: AnnouncementState): CallStep {
  const outcome = readings > 0 || pressedKey !== undefined ? 'answered' : 'hungUp';
  const key = pressedKey === undefined ? {} : { key: pressedKey };
  return { kind: 'announcementEnded', detail: { purpose, outcome, ...key } };
}

export function splitClauses(speech: readonly SpeechSegment[]): readonly SpeechSegment[] {
  return speech.flatMap<SpeechSegment>((segment) =>
    segment.kind === 'text'
      ? (segment.text.match(CLAUSE) ?? []).map((text) => ({ kind: 'text', text }))
      : segment,
  );
}

function nextAction({ speech, readings, pressedKey }: AnnouncementState): Action {
  if (pressedKey !== undefined) return { kind: 'close', prompt: 'dialerRecorded' };
  return readings < READINGS ? { kind: 'read', speech } : { kind: 'close', prompt: 'dialerGoodbye' };
}

function transition(
  state: AnnouncementState,
  action: Action | undefined,
): ApplicationTransition<AnnouncementState, Action> {
  return { state, steps: [], exitStep: exitStepOf(state), action };
}

export class AnnouncementApplication implements CallApplication<AnnouncementState, Action, Finished> {
  readonly name = ANNOUNCEMENT_APPLICATION;
  readonly #prompts: Pick<PromptResolver, 'say'>;
  readonly #clock: Clock;

  constructor(prompts: Pick<PromptResolver, 'say'>, clock: Clock) {
    this.#prompts = prompts;
    this.#clock = clock;
  }

  next(
    state: AnnouncementState,
    event: ApplicationEvent<Finished>,
  ): ApplicationTransition<AnnouncementState, Action> {
    if (event.kind === 'key') {
      if (state.pressedKey !== undefined || !state.keys.includes(event.key))
        return transition(state, undefined);
      const answered = { ...state, pressedKey: event.key };
      return transition(answered, nextAction(answered));
    }
    if (event.kind === 'ready' || event.result === 'pause') return transition(state, nextAction(state));
    const ms = state.keys === '' ? REPEAT_AFTER_MS : KEY_WAIT_MS;
    return transition({ ...state, readings: state.readings + 1 }, { kind: 'pause', ms });
  }

  toSaved(state: AnnouncementState): AnnouncementState {
    return state;
  }

  async perform(action: Action, call: CallSession, stopped: AbortSignal): Promise<Finished | undefined> {
    switch (action.kind) {
      case 'read':
        // Each clause is joined just before it is played, so that a long message does not block the event loop.
        for (const clause of splitClauses(action.speech))
          await call.playPrompts(this.#prompts.say([clause], 'zh'), stopped);
        return 'read';
      case 'pause':
        await this.#clock.sleep(action.ms, stopped);
        return 'pause';
      case 'close':
        await call.playPrompts(this.#prompts.say([{ kind: 'prompt', id: action.prompt }], 'zh'), stopped);
        call.apply({ kind: 'closeAsked', reason: 'completed' });
        return undefined;
    }
  }
}
