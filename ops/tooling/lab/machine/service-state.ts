/**
 * State machine of one supervised process, modelled on systemd (Restart=always, RestartSec, StartLimit*).
 *
 *                 start                 ready
 *     Stopped ───────────► Starting ───────────► Up
 *        ▲                    │ exited             │ exited
 *        │ exited             ▼                    ▼
 *     Stopping ◄──────── Waiting ◄─────────────────┘
 *        ▲        stop      │  │ more exits than restartsMax within the window
 *        │                  │  └────────────► Failed
 *        └── stop ── Up     └── restartDelayMs over ──► Starting ◄── window over ── Failed
 *
 * - Stopped: no process is running or wanted.
 * - Starting: the process has not sent READY=1 yet (or, without notification, has just been started).
 * - Up: the service is considered working.
 * - Waiting: the process exited and will be restarted after restartDelayMs.
 * - Failed: the process exited too often. It is retried after one restart window, so that a temporary cause needs no
 *   operator.
 * - Stopping: the process has been signalled to exit.
 *
 * Pure: the supervisor executes the effects.
 */
export type ServiceStateName = 'Stopped' | 'Starting' | 'Up' | 'Waiting' | 'Failed' | 'Stopping';

export interface ServiceState {
  readonly name: ServiceStateName;
  /** Monotonic ms of the last change of `name`. */
  readonly sinceMs: number;
  /** Monotonic times of the unexpected exits that still count towards the restart limit. */
  readonly endsMs: readonly number[];
  /** Restarts since the machine was powered on. */
  readonly restarts: number;
  /** Reason for the last exit, for display: "exit status 1", "signal SIGKILL", "no READY=1 within 10000 ms". */
  readonly lastEnd?: string;
}

export type ServiceEvent =
  | { readonly type: 'start' }
  | { readonly type: 'stop' }
  | { readonly type: 'ready' }
  | { readonly type: 'exited'; readonly how: string }
  | { readonly type: 'restartDue' }
  /** No READY=1 in time, or the watchdog was not fed. */
  | { readonly type: 'overdue'; readonly how: string };

export type ServiceEffect =
  | { readonly type: 'spawn' }
  | { readonly type: 'terminate' }
  | { readonly type: 'abort' }
  | { readonly type: 'startRestartTimer'; readonly delayMs: number }
  | { readonly type: 'cancelRestartTimer' }
  | { readonly type: 'report'; readonly what: 'up' | 'crashed' | 'gaveUp' | 'overdue' };

export interface RestartLimits {
  readonly restartDelayMs: number;
  readonly restartsMax: number;
  readonly restartsWindowSeconds: number;
}

export interface ServiceStep {
  readonly state: ServiceState;
  readonly effects: readonly ServiceEffect[];
}

export const SERVICE_STOPPED: ServiceState = { name: 'Stopped', sinceMs: 0, endsMs: [], restarts: 0 };

function to(
  state: ServiceState,
  name: ServiceStateName,
  nowMs: number,
  effects: ServiceEffect[],
): ServiceStep {
  return { state: { ...state, name, sinceMs: nowMs }, effects };
}

function ignore(state: ServiceState): ServiceStep {
  return { state, effects: [] };
}

function afterUnexpectedExit(
  state: ServiceState,
  how: string,
  limits: RestartLimits,
  nowMs: number,
): ServiceStep {
  const windowStartMs = nowMs - limits.restartsWindowSeconds * 1000;
  const endsMs = [...state.endsMs.filter((ms) => ms > windowStartMs), nowMs];
  const ended = { ...state, endsMs, lastEnd: how };
  if (endsMs.length > limits.restartsMax) {
    return to(ended, 'Failed', nowMs, [
      { type: 'report', what: 'gaveUp' },
      { type: 'startRestartTimer', delayMs: limits.restartsWindowSeconds * 1000 },
    ]);
  }
  return to(ended, 'Waiting', nowMs, [
    { type: 'report', what: 'crashed' },
    { type: 'startRestartTimer', delayMs: limits.restartDelayMs },
  ]);
}

function onStart(state: ServiceState, nowMs: number): ServiceStep {
  if (state.name !== 'Stopped' && state.name !== 'Failed') return ignore(state);
  const timer: ServiceEffect[] = state.name === 'Failed' ? [{ type: 'cancelRestartTimer' }] : [];
  return to({ ...state, endsMs: [] }, 'Starting', nowMs, [...timer, { type: 'spawn' }]);
}

function onStop(state: ServiceState, nowMs: number): ServiceStep {
  switch (state.name) {
    case 'Starting':
    case 'Up':
      return to(state, 'Stopping', nowMs, [{ type: 'terminate' }]);
    case 'Waiting':
    case 'Failed':
      return to(state, 'Stopped', nowMs, [{ type: 'cancelRestartTimer' }]);
    case 'Stopped':
    case 'Stopping':
      return ignore(state);
  }
}

function onExited(state: ServiceState, how: string, limits: RestartLimits, nowMs: number): ServiceStep {
  switch (state.name) {
    case 'Stopping':
      return to({ ...state, lastEnd: how }, 'Stopped', nowMs, []);
    case 'Starting':
    case 'Up':
      return afterUnexpectedExit(state, how, limits, nowMs);
    case 'Stopped':
    case 'Waiting':
    case 'Failed':
      return ignore(state);
  }
}

/** Returns the next state and its effects. Impossible or irrelevant events change nothing. */
export function nextServiceState(
  state: ServiceState,
  event: ServiceEvent,
  limits: RestartLimits,
  nowMs: number,
): ServiceStep {
  switch (event.type) {
    case 'start':
      return onStart(state, nowMs);
    case 'stop':
      return onStop(state, nowMs);
    case 'ready':
      return state.name === 'Starting'
        ? to(state, 'Up', nowMs, [{ type: 'report', what: 'up' }])
        : ignore(state);
    case 'exited':
      return onExited(state, event.how, limits, nowMs);
    case 'restartDue':
      if (state.name !== 'Waiting' && state.name !== 'Failed') return ignore(state);
      return to({ ...state, restarts: state.restarts + 1 }, 'Starting', nowMs, [{ type: 'spawn' }]);
    case 'overdue':
      // The exit arrives later as `exited`; only the reason is recorded here.
      if (state.name !== 'Starting' && state.name !== 'Up') return ignore(state);
      return {
        state: { ...state, lastEnd: event.how },
        effects: [{ type: 'report', what: 'overdue' }, { type: 'abort' }],
      };
  }
}
