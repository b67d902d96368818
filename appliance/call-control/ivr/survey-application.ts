/**
 * The keypad survey. When an agent answers, the business process is asked whether the call is sampled; the conversation
 * does not wait for that. The call state machine starts the application when that agent hangs up (`startSurvey`).
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Client } from '#cluster/base/contract.js';
import type { CallSurveyContract } from '#cluster/contracts/surveys.js';
import type { ApplicationEvent, ApplicationTransition, CallApplication } from '../calls/call-applications.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import { SURVEY_APPLICATION, surveyExitStep } from '../calls/model/call-survey.js';
import type { CallState, PlannedSurvey, SurveyProgress } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import type { PromptResolver } from '../prompts/prompt-resolver.js';
import type { Triggers } from '../routing/triggers.js';
import type { FlowDestinations } from './flow-destinations.js';

export interface SurveyOptions {
  readonly events: CallEvents;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly business: Client<CallSurveyContract>;
  readonly triggers: Pick<Triggers, 'hasKey'>;
  readonly destinations: Pick<FlowDestinations, 'send'>;
  readonly prompts: Pick<PromptResolver, 'has' | 'spoken'>;
  readonly clock: Clock;
  readonly log: Log;
}

type SurveyAction =
  | { readonly kind: 'ask'; readonly prompts: readonly string[] }
  | { readonly kind: 'emergency'; readonly key: string }
  | { readonly kind: 'finish' };

type Transition = ApplicationTransition<SurveyProgress, SurveyAction>;

/** These keys mean an emergency in the IVR too. The lowest rating is therefore on 0. */
const EMERGENCY_KEYS = ['1', '*'];
/** The prompt that names the keys of each kind of question, and the answer for each key. */
const SCALES: Readonly<
  Record<'rating' | 'yesNo', { readonly prompt: string; readonly values: Readonly<Record<string, number>> }>
> = {
  rating: { prompt: 'surveyRatingKeys', values: { 5: 5, 4: 4, 3: 3, 2: 2, 0: 1 } },
  yesNo: { prompt: 'surveyYesNoKeys', values: { 2: 1, 3: 0 } },
};
/** Lets the caller's media move from the agent to the placeholder peer before a prompt starts. */
const PAUSE_MS = 400;
const ANSWER_TIMEOUT_MS = 6000;
/** A question is repeated once, after silence or a wrong key. */
const MISSES_MAX = 1;

function ask(survey: PlannedSurvey, progress: SurveyProgress, before: readonly string[]): Transition {
  const question = progress.isOver ? undefined : survey.questions[progress.answers.length];
  const state = { ...progress, isOver: question === undefined };
  const action: SurveyAction =
    question === undefined
      ? { kind: 'finish' }
      : { kind: 'ask', prompts: [...before, question.promptId, SCALES[question.kind].prompt] };
  return { state, steps: [], exitStep: surveyExitStep(survey, state), action };
}

export class SurveyApplication implements CallApplication<SurveyProgress, SurveyAction, 'silence'> {
  readonly name = SURVEY_APPLICATION;
  readonly #options: SurveyOptions;

  constructor(options: SurveyOptions) {
    this.#options = options;
    options.events.on('answered', ({ call }) => {
      this.#plan(call).catch((error: unknown) => {
        options.log.debug({ err: error, call: call.callId }, 'cannot ask whether the call is surveyed');
      });
    });
  }

  next(state: SurveyProgress, event: ApplicationEvent<'silence'>, { survey }: CallState): Transition {
    if (survey === undefined) throw new Error('the call has no survey');
    const { answers, misses, isOver } = state;
    if (event.kind === 'ready') return ask(survey, state, answers.length === 0 ? ['surveyIntro'] : []);
    const unchanged = { state, steps: [], exitStep: surveyExitStep(survey, state), action: undefined };
    const key = event.kind === 'key' ? event.key : undefined;
    if (key !== undefined && this.#isEmergencyKey(key, survey.departmentId))
      return { ...unchanged, action: { kind: 'emergency', key } };
    const question = survey.questions[answers.length];
    if (isOver || question === undefined) return unchanged;
    const value = SCALES[question.kind].values[key ?? ''];
    if (value !== undefined) return ask(survey, { answers: [...answers, value], misses: 0, isOver }, []);
    const missed = { answers, misses: misses + 1, isOver: misses >= MISSES_MAX };
    return ask(survey, missed, [key === undefined ? 'ivrNoInput' : 'ivrInvalid']);
  }

  toSaved(state: SurveyProgress): SurveyProgress {
    return state;
  }

  async perform(
    action: SurveyAction,
    call: CallSession,
    stopped: AbortSignal,
  ): Promise<'silence' | undefined> {
    const { destinations, prompts, clock, log } = this.#options;
    if (action.kind === 'emergency') {
      destinations.send(call, action);
      return undefined;
    }
    await clock.sleep(PAUSE_MS, stopped);
    try {
      await call.playPrompts(
        prompts.spoken(...(action.kind === 'ask' ? action.prompts : ['surveyThanks'])),
        stopped,
      );
      if (action.kind === 'ask')
        return await clock.sleep(ANSWER_TIMEOUT_MS, stopped).then(() => 'silence' as const);
    } catch (error) {
      stopped.throwIfAborted();
      log.warn({ err: error, call: call.state.callId }, 'cannot play the survey; ending the call');
    }
    call.apply({ kind: 'closeAsked', reason: 'completed' });
    return undefined;
  }

  #isEmergencyKey(key: string, departmentId: string): boolean {
    return EMERGENCY_KEYS.includes(key) || this.#options.triggers.hasKey(key, 'emergency', departmentId);
  }

  async #plan(call: CallState): Promise<void> {
    const { business, calls, prompts, log } = this.#options;
    const { callId, direction, departmentId, caller, other } = call;
    const isServed = direction === 'inbound' && departmentId !== undefined && other?.party.kind === 'seat';
    if (
      !isServed ||
      caller.party.kind !== 'trunk' ||
      isUrgent(call) ||
      call.survey?.startedWallMs !== undefined
    )
      return;
    const { survey } = await business('planCallSurvey', {
      callId,
      departmentId,
      number: caller.party.number,
    });
    if (survey === null) return;
    const missing = survey.questions.find(({ promptId }) => !prompts.has(promptId))?.promptId;
    const taken = Object.keys(SCALES.rating.values).find((key) => this.#isEmergencyKey(key, departmentId));
    if (missing !== undefined)
      log.warn({ call: callId, prompt: missing }, 'no survey: its prompt does not exist');
    else if (taken !== undefined)
      log.warn({ call: callId, digit: taken }, 'no survey: one of its keys is an emergency key');
    else
      calls.sessions.get(callId)?.apply({
        kind: 'surveyPlanned',
        survey: { ...survey, departmentId, agentLegId: other.legId, seatId: other.party.seatId },
      });
  }
}
