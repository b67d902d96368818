/**
 * Offers seats to the emergency callbacks that anyone can cause, by hanging up before the answer or by writing in a chat
 * (ADR 91). Each rings one seat at a time.
 *
 * - They hold at most half of the emergency seats that are at work, and never the last free one, or the last two
 *   during a wave of emergencies. A site's only emergency seat may be used.
 * - After a minute, or if no emergency seat is at work, they may also hold half of the other agents.
 * - None starts to ring while an emergency caller who is on the line needs a seat.
 *
 * Both nodes plan the callbacks of both, in the same order, and each rings for its own. They therefore share one cap
 * without further messages.
 */
import type { DispatchDraft } from './dispatch-draft.js';
import { isAnswering, isCapped, isDue, isLiveEmergency, type QueueEntry } from './queue-entry.js';
import { inOrder } from './queue-order.js';
import { isAtWork, isFree, type Seat } from './seat.js';

const ANY_AGENT_AFTER_MS = 60_000;
const RING_MS = 15_000;

interface Pool {
  readonly seats: readonly Seat[];
  /** How many of them callbacks may hold. */
  readonly max: number;
  /** How many free seats they must leave. */
  readonly keptFree: number;
}

/** Returns when the callback may go to an agent who is not at an emergency seat. */
export function anyAgentWallMsOf({ arrivedWallMs }: QueueEntry): number {
  return arrivedWallMs + ANY_AGENT_AFTER_MS;
}

/** Whether an emergency caller on either node has no seat, or rings every seat that becomes free. */
export function isLiveEmergencyWaiting(draft: DispatchDraft): boolean {
  return (
    draft.awaited.length > 0 ||
    draft.entries.values().some((one) => isLiveEmergency(one) && one.offer?.deadlineWallMs === undefined)
  );
}

/** Call it after the other emergencies have been offered seats, and before the ordinary calls. */
export function offerCappedCallbacks(draft: DispatchDraft): void {
  const due = draft.entries.values().filter((entry) => isCapped(entry) && isDue(entry, draft.nowWallMs));
  if (due.length === 0) return;
  const [emergency, others] = poolsOf(draft);
  for (const pool of [emergency, others]) withdrawExcess(draft, pool, due);
  if (isLiveEmergencyWaiting(draft)) return;
  offerPool(draft, emergency, due);
  const isOverdue = (entry: QueueEntry): boolean => anyAgentWallMsOf(entry) <= draft.nowWallMs;
  offerPool(draft, others, emergency.seats.length === 0 ? due : due.filter(isOverdue));
}

/** Returns the emergency seats that are at work, and the other agents. Those include agents on a break only if all are. */
function poolsOf(draft: DispatchDraft): readonly [Pool, Pool] {
  const reachable = draft.seats.values().filter(({ isReachable }) => isReachable);
  const atWork = reachable.filter(({ state }) => isAtWork(state));
  const seats = atWork.filter(({ takesEmergencies }) => takesEmergencies);
  const others =
    atWork.length === 0
      ? reachable.filter(({ state }) => state === 'notReady')
      : atWork.filter(({ takesEmergencies }) => !takesEmergencies);
  return [
    { seats, max: halfOf(seats), keptFree: seats.length > 1 ? 1 + draft.countExtraReserve() : 0 },
    { seats: others, max: halfOf(others), keptFree: 0 },
  ];
}

function halfOf(seats: readonly Seat[]): number {
  return Math.max(1, Math.floor(seats.length / 2));
}

/** Returns the pool's seats that could start ringing now. */
function idleSeatsOf(draft: DispatchDraft, { seats }: Pool): readonly Seat[] {
  const nonRinging = new Set([...draft.nonRingingSeats(), ...draft.nonRingingPartnerSeats()]);
  return seats.filter((seat) => nonRinging.has(seat) && (isFree(seat) || seat.state === 'notReady'));
}

/** Counts the further seats that callbacks may take. The result is negative if they hold too many. */
function countRoom(draft: DispatchDraft, pool: Pool): number {
  const offered = draft.entries.values().filter((one) => one.offer !== undefined && isCapped(one));
  const ringing = offered.flatMap(({ offer }) => offer?.seatIds ?? []);
  const taken = new Set([...ringing, ...draft.leftToPartner.values()]);
  const held = pool.seats.filter(({ seatId, isCallingBack }) => isCallingBack === true || taken.has(seatId));
  return Math.min(pool.max - held.length, idleSeatsOf(draft, pool).length - pool.keptFree);
}

/** Stops the last callbacks ringing when other calls have taken the free seats, or both nodes have rung at once. */
function withdrawExcess(draft: DispatchDraft, pool: Pool, due: readonly QueueEntry[]): void {
  const room = countRoom(draft, pool);
  if (room >= 0) return;
  const ringing = due.filter(({ offer }) => pool.seats.some(({ seatId }) => offer?.seatIds.includes(seatId)));
  for (const entry of inOrder(ringing, draft.settings.ageingMs, draft.nowWallMs).slice(room))
    if (draft.isOurs(entry)) draft.withdrawAll(entry, 'escalated');
}

function offerPool(draft: DispatchDraft, pool: Pool, due: readonly QueueEntry[]): void {
  // A flood leaves hundreds of callbacks waiting, which need not be sorted for every event.
  if (countRoom(draft, pool) <= 0) return;
  for (const { callId } of inOrder(due, draft.settings.ageingMs, draft.nowWallMs)) {
    const entry = draft.entries.get(callId);
    if (entry === undefined || entry.offer !== undefined || draft.leftToPartner.has(callId)) continue;
    if (countRoom(draft, pool) <= 0) return;
    const seat = chooseSeat(draft, entry, idleSeatsOf(draft, pool));
    if (seat === undefined) continue;
    if (draft.isOurs(entry)) draft.ring(entry, [seat], RING_MS);
    else draft.leftToPartner.set(callId, seat.seatId);
  }
}

/**
 * Prefers a seat that has not just missed a call, and then a qualified agent. Unless the nodes pool their seats, a seat of
 * the callback's own node comes next.
 */
function chooseSeat(draft: DispatchDraft, entry: QueueEntry, idle: readonly Seat[]): Seat | undefined {
  const costOf = (seat: Seat): number =>
    2 * Number(seat.isUnqualifiedForEmergencies === true) +
    Number(!draft.isPooled && seat.dispatchNode !== entry.mediaNode);
  const candidates = idle.filter(({ seatId }) => isAnswering(entry, seatId, draft.nowWallMs));
  return candidates.toSorted(
    (a, b) =>
      a.unanswered - b.unanswered ||
      costOf(a) - costOf(b) ||
      a.idleSinceWallMs - b.idleSinceWallMs ||
      (a.seatId < b.seatId ? -1 : 1),
  )[0];
}
