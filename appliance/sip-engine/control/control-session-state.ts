/**
 * Pure state machine for the lifetime of one control connection.
 *
 *   Unauthenticated --right secret--> Serving
 *   Unauthenticated --wrong secret, another verb first, broken frame, 5 s over, one side closes--> Ending
 *   Serving --unknown verb, second authenticate, broken frame, one side closes--> Ending
 *   Ending --the socket is closed, or 1 s over--> Gone
 *   Unauthenticated, Serving, Ending --the socket is closed, or the peer does not read--> Gone
 *
 * - Unauthenticated: only `authenticate` is accepted. drachtio-server does not require it (its secret is not enforced).
 * - Serving: an authenticated application. Its commands are executed or delivered.
 * - Ending: the final messages are being flushed and input is discarded. The application counts as disconnected.
 * - Gone: the socket is closed. This state is final.
 */
import type { ControlCommand, EngineCommand, RemoveRouteCommand, RouteCommand } from './control-command.js';
import { CONTROL_TEXTS } from './control-texts.js';

export type SessionStateName = 'Unauthenticated' | 'Serving' | 'Ending' | 'Gone';

export type GoneReason =
  | 'closedByPeer'
  | 'closedByUs'
  | 'wrongSecret'
  | 'notAuthenticated'
  | 'authenticationTooSlow'
  | 'protocolViolated'
  /** The peer stopped reading and its send queue filled up. */
  | 'tooSlow';

export interface SessionState {
  readonly name: SessionStateName;
  readonly tags: readonly string[];
  /** Verbs for which the application wants new requests, in the order added and without duplicates. */
  readonly routes: readonly string[];
  /** Set in Ending and Gone. */
  readonly reason?: GoneReason;
}

export type SessionEvent =
  /** `isSecretRight` applies only to `authenticate`. */
  | { readonly type: 'command'; readonly command: ControlCommand; readonly isSecretRight: boolean }
  /** A frame that is not a valid command. */
  | { readonly type: 'refused'; readonly id: string; readonly outcome: 'NO' | 'NOK'; readonly text: string }
  | { readonly type: 'frameViolated' }
  /** The current state's timer expired. */
  | { readonly type: 'deadline' }
  | { readonly type: 'queueFull' }
  | { readonly type: 'closeAsked' }
  /** The peer half-closed. It may never read our output, so the socket could otherwise stay open indefinitely. */
  | { readonly type: 'peerEnded' }
  | { readonly type: 'socketClosed' };

export type SessionEffect =
  | { readonly type: 'greet'; readonly requestId: string }
  | {
      readonly type: 'answer';
      readonly requestId: string;
      readonly outcome: 'OK' | 'NO' | 'NOK';
      readonly text?: string;
    }
  | { readonly type: 'deliver'; readonly command: EngineCommand }
  /** The application may be given work from now on. */
  | { readonly type: 'announceAuthenticated' }
  | { readonly type: 'announceRoute'; readonly verb: string; readonly isFirst: boolean }
  /** Emitted exactly once for every `announceAuthenticated`. */
  | { readonly type: 'announceGone'; readonly reason: GoneReason }
  /** Replaces any running timer. */
  | { readonly type: 'startTimer'; readonly delayMs: number }
  | { readonly type: 'stopTimer' }
  /** Stops reading, flushes queued output and sends FIN. */
  | { readonly type: 'endSocket' }
  | { readonly type: 'destroySocket' };

export interface SessionStep {
  readonly state: SessionState;
  readonly effects: readonly SessionEffect[];
}

export const AUTHENTICATE_TIMEOUT_MS = 5000;
/** Time for the last reply to arrive and the peer to close. */
export const ENDING_TIMEOUT_MS = 1000;
/** drachtio-srf uses one route per SIP method and three for CDRs. */
export const ROUTES_MAX = 64;

export function firstSessionStep(): SessionStep {
  return {
    state: { name: 'Unauthenticated', tags: [], routes: [] },
    effects: [{ type: 'startTimer', delayMs: AUTHENTICATE_TIMEOUT_MS }],
  };
}

function stay(state: SessionState, ...effects: SessionEffect[]): SessionStep {
  return { state, effects };
}

/** Announces the disconnection only if the application was announced as authenticated. */
function goneEffects(state: SessionState, reason: GoneReason): SessionEffect[] {
  return state.name === 'Serving' ? [{ type: 'announceGone', reason }] : [];
}

function end(state: SessionState, reason: GoneReason, ...finalReplies: SessionEffect[]): SessionStep {
  return {
    state: { ...state, name: 'Ending', reason },
    effects: [
      ...finalReplies,
      { type: 'endSocket' },
      { type: 'startTimer', delayMs: ENDING_TIMEOUT_MS },
      ...goneEffects(state, reason),
    ],
  };
}

function leave(state: SessionState, reason: GoneReason, ...effects: SessionEffect[]): SessionStep {
  const gone = { ...state, name: 'Gone', reason: state.reason ?? reason } as const;
  return { state: gone, effects: [{ type: 'stopTimer' }, ...effects, ...goneEffects(state, reason)] };
}

function answerNo(requestId: string, text: string): SessionEffect {
  return { type: 'answer', requestId, outcome: 'NO', text };
}

function whenUnauthenticated(
  state: SessionState,
  command: ControlCommand,
  isSecretRight: boolean,
): SessionStep {
  if (command.type !== 'authenticate') {
    return end(state, 'notAuthenticated', answerNo(command.id, CONTROL_TEXTS.authenticateFirst));
  }
  if (!isSecretRight) return end(state, 'wrongSecret', answerNo(command.id, CONTROL_TEXTS.wrongSecret));
  return {
    state: { ...state, name: 'Serving', tags: command.tags },
    effects: [
      { type: 'stopTimer' },
      { type: 'greet', requestId: command.id },
      { type: 'announceAuthenticated' },
    ],
  };
}

function whenRouted(state: SessionState, { id, verb }: RouteCommand): SessionStep {
  const ok: SessionEffect = { type: 'answer', requestId: id, outcome: 'OK' };
  if (state.routes.includes(verb)) return stay(state, ok);
  if (state.routes.length >= ROUTES_MAX) {
    return stay(state, { type: 'answer', requestId: id, outcome: 'NOK', text: 'too many routes' });
  }
  const announcement = { type: 'announceRoute', verb, isFirst: state.routes.length === 0 } as const;
  return stay({ ...state, routes: [...state.routes, verb] }, ok, announcement);
}

/** Removes only the given verb. drachtio-server removes all routes. */
function whenUnrouted(state: SessionState, { id, verb }: RemoveRouteCommand): SessionStep {
  const routes = state.routes.filter((one) => one !== verb);
  return stay({ ...state, routes }, { type: 'answer', requestId: id, outcome: 'OK' });
}

function whenApplication(state: SessionState, command: ControlCommand): SessionStep {
  if (command.type === 'authenticate') {
    // Changing tags would reassign dialogs that already have an owner, and no client needs it.
    return end(state, 'protocolViolated', answerNo(command.id, CONTROL_TEXTS.authenticatedAlready));
  }
  if (command.type === 'ping') {
    return stay(state, { type: 'answer', requestId: command.id, outcome: 'OK', text: 'pong' });
  }
  if (command.type === 'route') return whenRouted(state, command);
  if (command.type === 'removeRoute') return whenUnrouted(state, command);
  return stay(state, { type: 'deliver', command });
}

function whenRefused(state: SessionState, event: Extract<SessionEvent, { type: 'refused' }>): SessionStep {
  const isUnauthenticated = state.name === 'Unauthenticated';
  if (isUnauthenticated) {
    const text = event.outcome === 'NO' ? event.text : CONTROL_TEXTS.authenticateFirst;
    return end(state, 'notAuthenticated', answerNo(event.id, text));
  }
  if (event.outcome === 'NO') return end(state, 'protocolViolated', answerNo(event.id, event.text));
  return stay(state, { type: 'answer', requestId: event.id, outcome: 'NOK', text: event.text });
}

function whenOpen(state: SessionState, event: SessionEvent): SessionStep {
  const isUnauthenticated = state.name === 'Unauthenticated';
  switch (event.type) {
    case 'command':
      return isUnauthenticated
        ? whenUnauthenticated(state, event.command, event.isSecretRight)
        : whenApplication(state, event.command);
    case 'refused':
      return whenRefused(state, event);
    case 'frameViolated':
      // There is no message to reply to. drachtio-server also closes silently.
      return end(state, 'protocolViolated');
    case 'deadline':
      // Serving has no timer, so this one fired just before it was stopped.
      return isUnauthenticated ? end(state, 'authenticationTooSlow') : stay(state);
    case 'queueFull':
      return leave(state, 'tooSlow', { type: 'destroySocket' });
    case 'closeAsked':
      return end(state, 'closedByUs');
    case 'peerEnded':
      return end(state, 'closedByPeer');
    case 'socketClosed':
      return leave(state, 'closedByPeer');
  }
}

function whenEnding(state: SessionState, event: SessionEvent): SessionStep {
  switch (event.type) {
    case 'deadline':
    case 'queueFull':
      return leave(state, 'closedByUs', { type: 'destroySocket' });
    case 'socketClosed':
      return leave(state, 'closedByUs');
    case 'command':
    case 'refused':
    case 'frameViolated':
    case 'closeAsked':
    case 'peerEnded':
      return stay(state);
  }
}

export function nextSessionState(state: SessionState, event: SessionEvent): SessionStep {
  switch (state.name) {
    case 'Unauthenticated':
    case 'Serving':
      return whenOpen(state, event);
    case 'Ending':
      return whenEnding(state, event);
    case 'Gone':
      return stay(state);
  }
}
