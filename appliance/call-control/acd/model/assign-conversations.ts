/**
 * Chooses agents for chats and SMS conversations, with the queue order and the seat selection of calls. Pure. The seats
 * are only read, so an agent who is chatting stays ready for calls.
 */
import type { Assignment, AssignmentRequest } from '#cluster/contracts/call-control-conversations.js';
import { chooseAllSeats, chooseSeats } from './choose-seats.js';
import type { DispatchState } from './dispatch-types.js';
import { openEntry, type QueueEntry } from './queue-entry.js';
import { inOrder } from './queue-order.js';
import { isAtWork, isFree, type Seat } from './seat.js';

/** `callsTaken` is the number of active conversations, so that the `fewestCalls` strategy spreads them evenly. */
type TextSeat = Seat & { readonly agentId: string; readonly limit: number };

function entryOf(conversation: AssignmentRequest['conversations'][number]): QueueEntry {
  const {
    conversationId: callId,
    departmentId,
    priority,
    skills,
    queuedWallMs,
    emergencyWallMs,
  } = conversation;
  const entry = { callId, departmentId, priority, skills, arrivedWallMs: queuedWallMs, mediaNode: '' };
  const emergency =
    emergencyWallMs === undefined
      ? undefined
      : { sinceWallMs: emergencyWallMs, trigger: 'text', isExternalRinging: false };
  return { ...openEntry(entry, queuedWallMs), emergency };
}

/** An emergency goes to any department, and may exceed an agent's limit by one. */
function chooseForEmergency(
  entry: QueueEntry,
  seats: readonly TextSeat[],
  nowWallMs: number,
): Seat | undefined {
  const withRoom = seats.filter(({ callsTaken, limit }) => callsTaken <= limit);
  return chooseAllSeats(entry, withRoom, nowWallMs).toSorted(
    (a, b) =>
      Number(isFree(b)) - Number(isFree(a)) ||
      Number(b.takesEmergencies) - Number(a.takesEmergencies) ||
      a.callsTaken - b.callsTaken,
  )[0];
}

/** @param findOpenId Returns the department, or the one that covers for it while it is closed. */
export function assignConversations(
  { seats: all, settings }: Pick<DispatchState, 'seats' | 'settings'>,
  { conversations, agents }: AssignmentRequest,
  findOpenId: (departmentId: string) => string | undefined,
  nowWallMs: number,
): readonly Assignment[] {
  const loggedIn = Object.values(all).filter(({ state }) => state !== 'loggedOut');
  let seats = agents.flatMap(({ agentId, active, limit }): TextSeat[] => {
    const seat = loggedIn.find((one) => one.agentId === agentId);
    return seat === undefined ? [] : [{ ...seat, agentId, limit, callsTaken: active, isReachable: true }];
  });
  const excluded = new Map(conversations.map((one) => [one.conversationId, one.excludedAgentId]));
  const workingIn = (departmentId: string): readonly Seat[] =>
    seats.filter(({ state, departmentIds }) => isAtWork(state) && departmentIds.includes(departmentId));

  /** A department that is closed, or has no agent for conversations, overflows at once. */
  const resolveDepartment = ({ departmentId }: QueueEntry): string =>
    [findOpenId(departmentId), settings.departments[departmentId]?.overflowTo, settings.strandedTo].find(
      (id) => id !== undefined && workingIn(id).length > 0,
    ) ?? departmentId;

  const chooseOrdinary = (entry: QueueEntry, candidates: readonly TextSeat[]): Seat | undefined => {
    const working = workingIn(entry.departmentId);
    // As for calls, a skill that no working agent has is not required.
    const skills = entry.skills.filter((skill) => working.some((seat) => (seat.skills[skill] ?? 0) > 0));
    return chooseSeats({
      entry: { ...entry, skills },
      seats: candidates.filter(({ callsTaken, limit }) => callsTaken < limit),
      strategy: 'fewestCalls',
      spare: Infinity,
      nowWallMs,
    })[0];
  };

  return inOrder(conversations.map(entryOf), settings.ageingMs, nowWallMs).flatMap((entry) => {
    const { callId: conversationId, emergency } = entry;
    const candidates = seats.filter(({ agentId }) => agentId !== excluded.get(conversationId));
    const departmentId = emergency === undefined ? resolveDepartment(entry) : entry.departmentId;
    const agentId = (
      emergency === undefined
        ? chooseOrdinary({ ...entry, departmentId }, candidates)
        : chooseForEmergency(entry, candidates, nowWallMs)
    )?.agentId;
    if (agentId === undefined) return [];
    seats = seats.map((seat) =>
      seat.agentId === agentId ? { ...seat, callsTaken: seat.callsTaken + 1 } : seat,
    );
    return [{ conversationId, agentId, departmentId }];
  });
}
