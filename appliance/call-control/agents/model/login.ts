/**
 * The part of a seat's state that is written to the store: the agent, and whether the agent is ready. Calls do not
 * change it. Of two versions, the one with the higher revision wins, whichever site wrote it. Pure.
 */
import type { AgentStateRecord } from '#cluster/store/cdr/cdr-port.js';
import type { LoginRecord } from '../../ports/site-recovery-port.js';
import { openSeat, type AgentState } from './agent-state.js';

/** Returns the login that the seat has now or, during a call, will have after it. */
export function loginOf(state: AgentState): LoginRecord {
  const name = state.name === 'talking' || state.name === 'wrapUp' ? state.after : state.name;
  return {
    seatId: state.seatId,
    agentId: name === 'loggedOut' ? null : (state.agentId ?? null),
    notReadyReason: name === 'notReady' ? (state.reason ?? '') : null,
    revision: state.loginRevision ?? 0,
  };
}

/** Returns the next state, with a new login revision if the login has changed. */
export function withLoginRevision(before: AgentState, next: AgentState, nowWallMs: number): AgentState {
  const [was, is] = [loginOf(before), loginOf(next)];
  if (was.agentId === is.agentId && was.notReadyReason === is.notReadyReason) return next;
  return { ...next, loginRevision: Math.max(Math.floor(nowWallMs), was.revision + 1) };
}

/** Returns the state of an idle seat with this login. */
export function stateOfLogin(login: LoginRecord, nowWallMs: number): AgentState {
  const { seatId, agentId, notReadyReason, revision } = login;
  const empty = { ...openSeat(seatId, nowWallMs), loginRevision: revision };
  if (agentId === null) return empty;
  if (notReadyReason === null) return { ...empty, agentId, name: 'ready' };
  return { ...empty, agentId, name: 'notReady', reason: notReadyReason };
}

/** Returns the interval that ends with a transition, for occupancy and adherence. Time logged out is not recorded. */
export function findEndedState(before: AgentState, after: AgentState): AgentStateRecord | undefined {
  const { seatId, agentId, name, reason, callId, sinceWallMs } = before;
  if (agentId === undefined || after.sinceWallMs <= sinceWallMs) return undefined;
  return {
    seatId,
    agentId,
    state: name,
    reason: name === 'notReady' ? (reason ?? null) : null,
    callId: name === 'wrapUp' ? (callId ?? null) : null,
    fromWallMs: sinceWallMs,
    toWallMs: after.sinceWallMs,
  };
}
