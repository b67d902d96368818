/**
 * The state machine of an agent at a seat. Pure. The ACD is notified of the seat's state (acd/model/seat.ts); logins are
 * authorised beforehand (pin-attempts.ts).
 *
 *     loggedOut ──login──► ready ◄──────────── ready ─────────────┐
 *         ▲                 │  │                                   │
 *         │                 │  └──notReady──► notReady ──login──► (elsewhere: the old seat is logged out)
 *      logout               │ callBegan          │ callBegan
 *  (from any, after         ▼                    ▼
 *   the call at once)    talking ──callEnded──► wrapUp ──disposition, time over──► ready or notReady
 *
 * - loggedOut: the phone works as an ordinary extension and gets no queue calls.
 * - ready: calls are offered.
 * - notReady: no calls are offered, for the given reason; emergencies still ring.
 * - talking: in a call, inbound or outbound. State changes requested meanwhile apply when it ends.
 * - wrapUp: the agent is doing after-call work, for at most `wrapUpMs`.
 *
 * The state survives a node failure: deadlines are wall-clock times, and the state to enter after a call is stored.
 */

export type AgentStateName = 'loggedOut' | 'ready' | 'notReady' | 'talking' | 'wrapUp';

/** The state that an agent enters when a call and its wrap-up have ended. */
export type AfterCall = 'ready' | 'notReady' | 'loggedOut';

export interface AgentState {
  readonly name: AgentStateName;
  /** Undefined only when logged out. */
  readonly agentId: string | undefined;
  readonly seatId: string;
  readonly sinceWallMs: number;
  /** The not-ready reason, either current or to be applied after the call. */
  readonly reason: string | undefined;
  readonly after: AfterCall;
  /** The current call or the call in wrap-up; the next field is the wrap-up deadline. */
  readonly callId: string | undefined;
  readonly wrapUpUntilWallMs: number | undefined;
  /** The last queue call without a disposition. One can still be entered after the wrap-up time has expired. */
  readonly pendingDispositionCallId: string | undefined;
  /** The agent's current or latest call of any kind, to which the code for an emergency's outcome applies. */
  readonly lastCallId?: string | undefined;
  /** The revision of the seat's login in the store (login.ts). Absent if it has never changed. */
  readonly loginRevision?: number;
}

export type AgentEvent =
  | { readonly kind: 'login'; readonly agentId: string }
  | { readonly kind: 'logout' }
  | { readonly kind: 'ready' }
  | { readonly kind: 'notReady'; readonly reason: string }
  | { readonly kind: 'callBegan'; readonly callId: string }
  /** @property needsWrapUp True for a queue call, false for a call that the agent placed directly. */
  | { readonly kind: 'callEnded'; readonly callId: string; readonly needsWrapUp: boolean }
  | { readonly kind: 'disposition'; readonly callId: string; readonly code: string }
  /** Time has passed; see `wrapUpUntilWallMs`. */
  | { readonly kind: 'tick' };

export type AgentEffect =
  /** The seat state to report to the ACD. */
  | { readonly kind: 'seatChanged'; readonly state: AgentStateName; readonly reason: string | undefined }
  | { readonly kind: 'dispositionNoted'; readonly callId: string; readonly code: string }
  /** Wrap-up ended without a disposition. */
  | { readonly kind: 'dispositionMissing'; readonly callId: string }
  | { readonly kind: 'ignored'; readonly event: AgentEvent['kind']; readonly why: string };

export interface AgentStep {
  readonly state: AgentState;
  readonly effects: readonly AgentEffect[];
}

export interface AgentSettings {
  readonly wrapUpMs: number;
}

export function openSeat(seatId: string, nowWallMs: number): AgentState {
  return {
    name: 'loggedOut',
    agentId: undefined,
    seatId,
    sinceWallMs: nowWallMs,
    reason: undefined,
    after: 'ready',
    callId: undefined,
    wrapUpUntilWallMs: undefined,
    pendingDispositionCallId: undefined,
  };
}

function ignore(state: AgentState, event: AgentEvent, why: string): AgentStep {
  return { state, effects: [{ kind: 'ignored', event: event.kind, why }] };
}

function stay(state: AgentState, changes: Partial<AgentState>): AgentStep {
  return { state: { ...state, ...changes }, effects: [] };
}

/** Enters a state and reports it to the ACD. */
function enter(
  state: AgentState,
  name: AgentStateName,
  nowWallMs: number,
  changes: Partial<AgentState> = {},
): AgentStep {
  const idle = { callId: undefined, wrapUpUntilWallMs: undefined, after: 'ready' } as const;
  const next = { ...state, ...idle, reason: undefined, name, sinceWallMs: nowWallMs, ...changes };
  return { state: next, effects: [{ kind: 'seatChanged', state: name, reason: next.reason }] };
}

function leave(state: AgentState, nowWallMs: number): AgentStep {
  return enter(state, 'loggedOut', nowWallMs, {
    agentId: undefined,
    pendingDispositionCallId: undefined,
    lastCallId: undefined,
  });
}

/** Logs an agent in. The new agent cannot enter a disposition for the previous agent's call. */
function logIn(state: AgentState, agentId: string, nowWallMs: number): AgentStep {
  return enter(state, 'ready', nowWallMs, {
    agentId,
    pendingDispositionCallId: undefined,
    lastCallId: undefined,
  });
}

/** Enters the state that was requested during the call. */
function enterAfterCallState(state: AgentState, nowWallMs: number): AgentStep {
  if (state.after === 'loggedOut') return leave(state, nowWallMs);
  if (state.after === 'notReady') return enter(state, 'notReady', nowWallMs, { reason: state.reason });
  return enter(state, 'ready', nowWallMs);
}

function requestedAfterCall(event: AgentEvent): Partial<AgentState> | undefined {
  if (event.kind === 'ready') return { after: 'ready', reason: undefined };
  if (event.kind === 'notReady') return { after: 'notReady', reason: event.reason };
  return event.kind === 'logout' ? { after: 'loggedOut' } : undefined;
}

function talk(state: AgentState, callId: string, after: AfterCall, nowWallMs: number): AgentStep {
  const reason = after === 'notReady' ? state.reason : undefined;
  return enter(state, 'talking', nowWallMs, { callId, lastCallId: callId, after, reason });
}

function onIdle(state: AgentState, event: AgentEvent, nowWallMs: number): AgentStep {
  switch (event.kind) {
    case 'login':
      return state.name === 'ready' && state.agentId === event.agentId
        ? ignore(state, event, 'the agent is already logged in')
        : logIn(state, event.agentId, nowWallMs);
    case 'logout':
      return leave(state, nowWallMs);
    case 'ready':
      return state.name === 'ready'
        ? ignore(state, event, 'the agent is already ready')
        : enter(state, 'ready', nowWallMs);
    case 'notReady':
      return enter(state, 'notReady', nowWallMs, { reason: event.reason });
    case 'callBegan': {
      // An agent who was made not ready for not answering is evidently present.
      const isOnBreak = state.name === 'notReady' && state.reason !== 'noAnswer';
      return talk(state, event.callId, isOnBreak ? 'notReady' : 'ready', nowWallMs);
    }
    case 'disposition':
      return event.callId === state.pendingDispositionCallId
        ? noteDisposition(state, event)
        : ignore(state, event, 'the seat has no call');
    case 'callEnded':
      return ignore(state, event, 'the seat has no call');
    case 'tick':
      return stay(state, {});
  }
}

function onLoggedOut(state: AgentState, event: AgentEvent, nowWallMs: number): AgentStep {
  if (event.kind === 'login') return logIn(state, event.agentId, nowWallMs);
  return event.kind === 'tick' ? stay(state, {}) : ignore(state, event, 'no agent is logged in');
}

function onTalking(
  state: AgentState,
  event: AgentEvent,
  nowWallMs: number,
  { wrapUpMs }: AgentSettings,
): AgentStep {
  const wanted = requestedAfterCall(event);
  if (wanted !== undefined) return stay(state, wanted);
  if (event.kind === 'tick') return stay(state, {});
  if (event.kind === 'disposition' && event.callId === state.callId) return noteDisposition(state, event);
  if (event.kind !== 'callEnded') return ignore(state, event, 'the seat is in a call');
  if (event.callId !== state.callId) return ignore(state, event, 'the event is for another call');
  if (!event.needsWrapUp) return enterAfterCallState(state, nowWallMs);
  const { after, reason, callId } = state;
  const pendingDispositionCallId = callId;
  if (wrapUpMs === 0) return enterAfterCallState({ ...state, pendingDispositionCallId }, nowWallMs);
  const wrapUpUntilWallMs = nowWallMs + wrapUpMs;
  return enter(state, 'wrapUp', nowWallMs, {
    after,
    reason,
    callId,
    wrapUpUntilWallMs,
    pendingDispositionCallId,
  });
}

function noteDisposition(
  state: AgentState,
  { callId, code }: Extract<AgentEvent, { kind: 'disposition' }>,
): AgentStep {
  const pendingDispositionCallId =
    callId === state.pendingDispositionCallId ? undefined : state.pendingDispositionCallId;
  return {
    state: { ...state, pendingDispositionCallId },
    effects: [{ kind: 'dispositionNoted', callId, code }],
  };
}

function onWrapUpDisposition(
  state: AgentState,
  event: Extract<AgentEvent, { kind: 'disposition' }>,
  nowWallMs: number,
): AgentStep {
  if (event.callId !== state.callId) return ignore(state, event, 'the event is for another call');
  const noted = noteDisposition(state, event);
  const next = enterAfterCallState(noted.state, nowWallMs);
  return { state: next.state, effects: [...noted.effects, ...next.effects] };
}

function onWrapUp(state: AgentState, event: AgentEvent, nowWallMs: number): AgentStep {
  const { wrapUpUntilWallMs = 0 } = state;
  switch (event.kind) {
    case 'disposition':
      return onWrapUpDisposition(state, event, nowWallMs);
    case 'tick':
      return nowWallMs < wrapUpUntilWallMs
        ? stay(state, {})
        : withoutDisposition(state, enterAfterCallState(state, nowWallMs));
    case 'ready':
    case 'notReady':
    case 'logout':
      // An explicit state change ends wrap-up early.
      return withoutDisposition(
        state,
        enterAfterCallState({ ...state, ...requestedAfterCall(event) }, nowWallMs),
      );
    case 'login':
      return withoutDisposition(state, logIn(state, event.agentId, nowWallMs));
    case 'callBegan':
      // An emergency or an outgoing call ends wrap-up but keeps a break that was due to follow it.
      return withoutDisposition(state, talk(state, event.callId, state.after, nowWallMs));
    case 'callEnded':
      return ignore(state, event, 'the agent is in wrap-up');
  }
}

function withoutDisposition({ callId = '' }: AgentState, next: AgentStep): AgentStep {
  return { state: next.state, effects: [{ kind: 'dispositionMissing', callId }, ...next.effects] };
}

export function nextAgentState(
  state: AgentState,
  event: AgentEvent,
  nowWallMs: number,
  settings: AgentSettings,
): AgentStep {
  switch (state.name) {
    case 'loggedOut':
      return onLoggedOut(state, event, nowWallMs);
    case 'ready':
    case 'notReady':
      return onIdle(state, event, nowWallMs);
    case 'talking':
      return onTalking(state, event, nowWallMs, settings);
    case 'wrapUp':
      return onWrapUp(state, event, nowWallMs);
  }
}
