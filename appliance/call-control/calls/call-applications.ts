/**
 * The extension point for features that talk to a caller before or instead of an agent (docs/developer/call-flow.md). An
 * application is a state machine whose state is part of the call state, so it continues after a takeover. It ends when
 * the call is queued, dialled or ended, whether by the application itself or by an emergency trigger.
 */
import type { Log } from '#cluster/base/log.js';
import type { CallEvents } from './call-events.js';
import type { CallRegistry } from './call-registry.js';
import type { CallSession } from './call-session.js';
import type { CallApplicationState, CallState, CallStep, QueuePosition } from './model/call-types.js';

export type ApplicationEvent<Result> =
  /** The caller is answered and no action is running. Occurs again in each process that adopts the call. */
  | { readonly kind: 'ready' }
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'result'; readonly result: Result };

export interface ApplicationTransition<State, Action> {
  readonly state: State;
  /** Events for the CDR. */
  readonly steps: readonly CallStep[];
  /** See `CallApplicationState`. */
  readonly exitStep: CallStep;
  /** Stops and replaces the running action. Undefined lets it continue. */
  readonly action: Action | undefined;
}

/** If `next` throws or `perform` rejects, the caller goes to the call's fallback queue. */
export interface CallApplication<State extends object, Action, Result> {
  /** Part of the live state, so it must not change between releases. */
  readonly name: string;
  /** Decides what happens next, without side effects. */
  next(state: State, event: ApplicationEvent<Result>, call: CallState): ApplicationTransition<State, Action>;
  /** Returns the JSON data to keep in live state. What it omits, such as a half-entered PIN, stays in memory. */
  toSaved(state: State): State;
  /**
   * Executes an action, which may be repeated after a takeover.
   * @param stopped Aborted when the action is replaced or the application ends. The result is then ignored.
   * @returns Undefined if the action has sent the call elsewhere.
   */
  perform(action: Action, call: CallSession, stopped: AbortSignal): Promise<Result | undefined>;
}

/** @param fallback The queue that gets the caller if the application fails. Without one, the call then ends. */
export type StartApplication<State> = (
  call: CallSession,
  start: Omit<CallApplicationState, 'name'> & { readonly state: State; readonly fallback?: QueuePosition },
) => void;

export interface CallApplicationsOptions {
  readonly events: CallEvents;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly log: Log;
}

interface Run {
  readonly name: string;
  dispatch(event: ApplicationEvent<unknown>): void;
  stop(): void;
}

/** A shared abort reason; otherwise each abort creates an error with a stack trace. */
const STOPPED = new Error('the action was replaced or the application has ended');

function fail(call: CallSession, error: unknown, log: Log): void {
  const { callId, application } = call.state;
  log.error({ err: error, call: callId, application: application?.name }, 'call application failed');
  call.apply({ kind: 'applicationFailed' });
}

/** One application running in one call. */
class ApplicationRun<State extends object, Action, Result> implements Run {
  readonly #application: CallApplication<State, Action, Result>;
  readonly #call: CallSession;
  readonly #log: Log;
  #state: State;
  #action: AbortController | undefined;

  constructor(
    application: CallApplication<State, Action, Result>,
    call: CallSession,
    state: State,
    log: Log,
  ) {
    this.#application = application;
    this.#call = call;
    this.#state = state;
    this.#log = log;
  }

  get name(): string {
    return this.#application.name;
  }

  dispatch(event: ApplicationEvent<Result>): void {
    try {
      const { state, steps, exitStep, action } = this.#application.next(this.#state, event, this.#call.state);
      this.#state = state;
      const saved = this.#application.toSaved(state);
      // Save first, so that the next process repeats the action rather than the question that led to it.
      this.#call.apply({ kind: 'applicationChanged', state: saved, steps, exitStep });
      if (action !== undefined) void this.#perform(action);
    } catch (error) {
      fail(this.#call, error, this.#log);
    }
  }

  stop(): void {
    this.#action?.abort(STOPPED);
  }

  async #perform(action: Action): Promise<void> {
    this.stop();
    this.#action = new AbortController();
    const { signal } = this.#action;
    try {
      const result = await this.#application.perform(action, this.#call, signal);
      if (result !== undefined && !signal.aborted) this.dispatch({ kind: 'result', result });
    } catch (error) {
      if (!signal.aborted) fail(this.#call, error, this.#log);
    }
  }
}

export class CallApplications {
  readonly #options: CallApplicationsOptions;
  /** Keyed by application name. */
  readonly #factories = new Map<string, (call: CallSession, saved: object) => Run>();
  /** Keyed by call ID. */
  readonly #runs = new Map<string, Run>();

  constructor(options: CallApplicationsOptions) {
    this.#options = options;
    const { events } = options;
    events.on('dtmf', ({ call, digit }) => {
      this.#runs.get(call.callId)?.dispatch({ kind: 'key', key: digit });
    });
    events.on('stateChanged', ({ call }) => {
      if (call.application?.name !== this.#runs.get(call.callId)?.name) this.#stop(call.callId);
    });
    for (const name of ['ended', 'released'] as const)
      events.on(name, ({ call }) => {
        this.#stop(call.callId);
      });
  }

  /**
   * @returns The function that starts the application in a call that is neither queued nor ringing anywhere. It replaces
   *   another application.
   */
  register<State extends object, Action, Result>(
    application: CallApplication<State, Action, Result>,
  ): StartApplication<State> {
    const { name } = application;
    this.#factories.set(
      name,
      (call, saved) => new ApplicationRun(application, call, saved as State, this.#options.log),
    );
    return (call, { fallback, ...started }) => {
      call.apply({ kind: 'applicationStarted', application: { name, ...started }, fallback });
    };
  }

  /** Runs the application of an answered call, unless it is running already. */
  run(callId: string): void {
    const { calls, log } = this.#options;
    const call = calls.sessions.get(callId);
    const application = call?.state.application;
    if (call === undefined || application === undefined || this.#runs.has(callId)) return;
    const run = this.#factories.get(application.name)?.(call, application.state);
    if (run === undefined) {
      fail(call, new Error('this release does not have the application'), log);
      return;
    }
    this.#runs.set(callId, run);
    run.dispatch({ kind: 'ready' });
  }

  /** Gives the application a result that none of its actions has produced, if it is running in the call. */
  report<State extends object, Action, Result>(
    { name }: CallApplication<State, Action, Result>,
    callId: string,
    result: Result,
  ): void {
    const run = this.#runs.get(callId);
    if (run?.name === name) run.dispatch({ kind: 'result', result });
  }

  #stop(callId: string): void {
    this.#runs.get(callId)?.stop();
    this.#runs.delete(callId);
  }
}
