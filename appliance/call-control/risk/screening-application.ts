/**
 * Talks to a blocked, limited or challenged caller. The emergency key is announced first and works until the call ends,
 * also after a takeover. If the application fails, the caller is queued.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { RiskAction } from '#cluster/schema/risk.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { ApplicationEvent, ApplicationTransition, CallApplication } from '../calls/call-applications.js';
import type { CallSession } from '../calls/call-session.js';
import type { CallStep } from '../calls/model/call-types.js';
import type { FlowDestinations } from '../ivr/flow-destinations.js';
import type { Audio } from '../ports/media-port.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import type { CallPlan } from '../routing/dial-plan.js';

export type Screening = Exclude<RiskAction, 'warn'>;

export interface ScreeningState {
  readonly screening: Screening;
  /** Where the call goes once the caller has passed the challenge. */
  readonly plan: CallPlan;
  /** The key that the challenge asks for. */
  readonly key: string;
  /** Unanswered announcements and wrong keys. */
  readonly attempts: number;
  readonly exit?: 'emergency' | 'passed';
}

export interface ScreeningOptions {
  readonly telephony: Pick<Telephony, 'prompts'>;
  readonly destinations: Pick<FlowDestinations, 'send'>;
  /** Sends the call where it would have gone without the screening. */
  readonly proceed: (call: CallSession, plan: CallPlan) => void;
  readonly prompts: Pick<PromptResolver, 'say' | 'spoken'>;
  readonly clock: Clock;
}

/** The prompt `emergencyKey` names this key. */
const EMERGENCY_KEY = '1';
/** 9 is left out because it declines the recording, whose notice may follow at once. */
export const CHALLENGE_KEYS = ['2', '3', '4', '5', '6', '7', '8'];
const ATTEMPTS_MAX = 3;
const KEY_WAIT_MS = 6000;

export function exitStepOf({ screening, exit }: ScreeningState): CallStep {
  return { kind: 'screened', detail: { screening, ...(exit && { exit }) } };
}

const isRefused = ({ screening, attempts }: ScreeningState): boolean =>
  screening !== 'challenge' || attempts >= ATTEMPTS_MAX;

function nextState(state: ScreeningState, event: ApplicationEvent<'unanswered'>): ScreeningState | undefined {
  if (event.kind === 'ready') return state;
  if (event.kind === 'key') {
    if (event.key === EMERGENCY_KEY) return { ...state, exit: 'emergency' };
    if (isRefused(state)) return undefined;
    if (event.key === state.key) return { ...state, exit: 'passed' };
  }
  return { ...state, attempts: state.attempts + 1 };
}

/** The state is its own action: it says what the caller hears next. */
export class ScreeningApplication implements CallApplication<ScreeningState, ScreeningState, 'unanswered'> {
  readonly name = 'screening';
  readonly #options: ScreeningOptions;

  constructor(options: ScreeningOptions) {
    this.#options = options;
  }

  next(
    before: ScreeningState,
    event: ApplicationEvent<'unanswered'>,
  ): ApplicationTransition<ScreeningState, ScreeningState> {
    const action = nextState(before, event);
    const state = action ?? before;
    return { state, steps: [], exitStep: exitStepOf(state), action };
  }

  toSaved(state: ScreeningState): ScreeningState {
    return state;
  }

  async perform(
    state: ScreeningState,
    call: CallSession,
    stopped: AbortSignal,
  ): Promise<'unanswered' | undefined> {
    const { destinations, proceed, clock } = this.#options;
    if (state.exit === 'emergency') destinations.send(call, { kind: 'emergency', key: EMERGENCY_KEY });
    else if (state.exit === 'passed') proceed(call, state.plan);
    else {
      await call.playPrompts(this.#announcementOf(state), stopped);
      await clock.sleep(KEY_WAIT_MS, stopped);
      if (!isRefused(state)) return 'unanswered';
      call.apply({ kind: 'closeAsked', reason: 'refused' });
    }
    return undefined;
  }

  #announcementOf(state: ScreeningState): readonly Audio[] {
    const { prompts, telephony } = this.#options;
    if (isRefused(state)) return prompts.spoken('emergencyKey', 'riskRefused');
    const question = [
      { kind: 'prompt', id: 'emergencyKey' },
      { kind: 'prompt', id: 'riskChallenge' },
      { kind: 'digits', digits: state.key },
    ] as const;
    return telephony.prompts.languageOrder.flatMap((language) => prompts.say(question, language));
  }
}
