/**
 * The keypad side of a follow-up call. The business process verifies the patient and stores each answer, and this only
 * speaks its turns and collects digits. Live state has no patient data: after a takeover the turn is fetched again.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Client } from '#cluster/base/contract.js';
import type { Log } from '#cluster/base/log.js';
import type { FollowUpCallContract, KeypadTurn } from '#cluster/contracts/follow-up.js';
import type { ApplicationEvent, ApplicationTransition, CallApplication } from '../calls/call-applications.js';
import type { CallSession } from '../calls/call-session.js';
import type { CallStep } from '../calls/model/call-types.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import type { Triggers } from '../routing/triggers.js';
import { splitClauses } from './announcement-application.js';

export interface QuestionnaireOptions {
  readonly business: Client<FollowUpCallContract>;
  readonly triggers: Pick<Triggers, 'trigger'>;
  readonly prompts: Pick<PromptResolver, 'say'>;
  readonly clock: Clock;
  readonly log: Log;
}

interface State {
  /** Absent while the next turn is being fetched. */
  readonly turn?: KeypadTurn;
  readonly digits?: string;
  readonly silences?: number;
}

type Action =
  | {
      readonly kind: 'fetch';
      readonly entry?: { readonly inputId: string; readonly digits: string };
      readonly isEmergency?: boolean;
    }
  | { readonly kind: 'speak'; readonly turn: KeypadTurn }
  | { readonly kind: 'wait' }
  | { readonly kind: 'emergency' };

type Result = KeypadTurn | 'silence';

export const QUESTIONNAIRE_APPLICATION = 'questionnaire';
/** The dialer reports the outcome from this step. The CDR has neither the digits nor how far the patient got. */
export const QUESTIONNAIRE_EXIT: CallStep = {
  kind: 'announcementEnded',
  detail: { purpose: 'followUp', outcome: 'answered' },
};

/** The digits are needed for the date of birth and the options. */
const EMERGENCY_KEY = '*';
const KEY_WAIT_MS = 8000;
/** A question is repeated once. */
const SILENCES_MAX = 1;
/** An emergency answer waits no longer than this to be stored. */
const EMERGENCY_WAIT_MS = 2000;
const GOODBYE: KeypadTurn = { speech: [{ kind: 'prompt', id: 'dialerGoodbye' }] };
const EMERGENCY: KeypadTurn = { speech: [], isEmergency: true };
const UNAVAILABLE: KeypadTurn = {
  speech: [{ kind: 'text', text: '系统暂时不可用。如感到不适，请致电医院。' }, ...GOODBYE.speech],
};

function transition(state: State, action: Action | undefined): ApplicationTransition<State, Action> {
  return { state, steps: [], exitStep: QUESTIONNAIRE_EXIT, action };
}

function onKey(state: State, key: string): ApplicationTransition<State, Action> {
  if (key === EMERGENCY_KEY) return transition({}, { kind: 'emergency' });
  const input = state.turn?.input;
  if (input === undefined || !/^\d$/.test(key)) return transition(state, undefined);
  const digits = (state.digits ?? '') + key;
  if (digits.length < input.digits) return transition({ ...state, digits }, { kind: 'wait' });
  const isEmergency = input.emergencyKeys.includes(digits);
  return transition({}, { kind: 'fetch', entry: { inputId: input.id, digits }, isEmergency });
}

export class QuestionnaireApplication implements CallApplication<State, Action, Result> {
  readonly name = QUESTIONNAIRE_APPLICATION;
  readonly #options: QuestionnaireOptions;

  constructor(options: QuestionnaireOptions) {
    this.#options = options;
  }

  next(state: State, event: ApplicationEvent<Result>): ApplicationTransition<State, Action> {
    if (event.kind === 'ready') return transition({}, { kind: 'fetch' });
    if (event.kind === 'key') return onKey(state, event.key);
    if (event.result === 'silence') {
      const { turn = GOODBYE, silences = 0 } = state;
      const again = silences < SILENCES_MAX ? turn : GOODBYE;
      return transition({ turn: again, silences: silences + 1 }, { kind: 'speak', turn: again });
    }
    const turn = event.result;
    return transition({ turn }, turn.isEmergency === true ? { kind: 'emergency' } : { kind: 'speak', turn });
  }

  toSaved(): State {
    return {};
  }

  async perform(action: Action, call: CallSession, stopped: AbortSignal): Promise<Result | undefined> {
    const { triggers, prompts, clock } = this.#options;
    if (action.kind === 'fetch') {
      const fetched = this.#fetch(call, action.entry);
      if (action.isEmergency !== true) return fetched;
      await Promise.race([fetched, clock.sleep(EMERGENCY_WAIT_MS, stopped)]);
      return EMERGENCY;
    }
    if (action.kind === 'emergency') {
      const result = triggers.trigger(call.state.callId, { kind: 'question' });
      if (result?.outcome !== 'done') throw new Error('the call could not be raised to an emergency');
      return undefined;
    }
    if (action.kind === 'speak') {
      for (const clause of splitClauses(action.turn.speech))
        await call.playPrompts(prompts.say([clause], 'zh'), stopped);
      if (action.turn.input === undefined) {
        call.apply({ kind: 'closeAsked', reason: 'completed' });
        return undefined;
      }
    }
    await clock.sleep(KEY_WAIT_MS, stopped);
    return 'silence';
  }

  /** Never rejects. The patient can continue by link or with an agent where a failed call has stopped. */
  async #fetch(
    call: CallSession,
    entry: { readonly inputId: string; readonly digits: string } | undefined,
  ): Promise<KeypadTurn> {
    const { callId, automated } = call.state;
    try {
      return await this.#options.business('continueFollowUpCall', {
        outboundId: automated?.id ?? '',
        callId,
        ...entry,
      });
    } catch (error) {
      this.#options.log.warn({ err: error, call: callId }, 'cannot continue a follow-up call; ending it');
      return UNAVAILABLE;
    }
  }
}
