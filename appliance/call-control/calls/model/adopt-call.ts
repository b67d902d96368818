/**
 * Resumes a call from live state after its process is gone. Pure.
 *
 * - An answered call resumes immediately. The dialogs that the SIP engine still has show which legs hung up in the
 *   meantime.
 * - An unanswered call resumes when the SIP engine redelivers its INVITE (`callerBack`).
 */
import { CallDraft } from './call-draft.js';
import { dropLostGuests } from './call-guests.js';
import type { CallState, CallTransition, Leg } from './call-types.js';
import { nextCallState } from './next-call-state.js';
import { resume } from './resume-call.js';

function legsOf({ caller, other, joining }: CallState): readonly Leg[] {
  return [caller, other, joining?.leg].filter((leg) => leg !== undefined);
}

/**
 * Computes the transition that adopts a call.
 * @param alive The legs whose dialogs still exist.
 */
export function adoptCall(state: CallState, alive: ReadonlySet<string>, nowWallMs: number): CallTransition {
  if (state.name === 'ended')
    return { state, effects: [{ kind: 'close', reason: state.endReason ?? 'completed' }] };
  const draft = new CallDraft(state, nowWallMs);
  draft.note('adopted');
  dropLostGuests(draft, alive);
  for (const { party } of legsOf(state)) draft.occupySeat(party);
  let { state: now, effects } = draft.toTransition();
  for (const { legId, isAnswered } of legsOf(state)) {
    if (!isAnswered || alive.has(legId)) continue;
    const next = nextCallState(now, { kind: 'legEnded', legId, by: 'wardline' }, nowWallMs);
    now = next.state;
    effects = [...effects, ...next.effects];
  }
  // The effects already bridge a guest that has replaced the agent.
  if (state.name === 'talking' && now.name === 'connecting') return { state: now, effects };
  if (now.name === 'ended' || !now.caller.isAnswered) return { state: now, effects };
  const resumed = new CallDraft(now, nowWallMs);
  resume(resumed);
  return { state: resumed.state, effects: [...effects, ...resumed.effects] };
}
