/**
 * Handles the partner's updates about its callers and seats, and its seat offers (continuity rule 16).
 *
 *     dispatches the seat                     has the caller
 *         │  offerSeatToPartner(call, seat) ─────────────► │  if first in the queue and not ringing: ring the seat
 *         │ ◄─────── partnerEntry, with the offer  │
 *         │ ◄─────── declinePartnerSeat(call, seat)          │  otherwise
 *         │ ◄─────── rang(seat, outcome)           │
 *
 * Any message may be duplicated, delayed or lost. The partner's state is therefore replaced as a whole, and an
 * unanswered offer expires.
 */
import type { DispatchDraft } from './dispatch-draft.js';
import type { DispatchEvent } from './dispatch-types.js';
import { isLiveEmergency, type QueueEntry } from './queue-entry.js';
import { inOrder } from './queue-order.js';
import { marksOf, type Seat } from './seat.js';

export type PartnerEvent = Extract<DispatchEvent, { readonly kind: `partner${string}` }>;

/** Two healthy nodes respond within a few milliseconds. */
export const PARTNER_OFFER_TIMEOUT_MS = 100;
const OFFER_RETRY_MS = 1000;

export function applyPartner(draft: DispatchDraft, event: PartnerEvent): void {
  switch (event.kind) {
    case 'partnerEntry':
      takeEntry(draft, event.entry);
      break;
    case 'partnerEntryGone':
      if (isPartners(draft, event.callId)) draft.entries.delete(event.callId);
      break;
    case 'partnerSeat':
      takeSeat(draft, event.seat);
      break;
    case 'partnerAsks':
      onSeatOffered(draft, event.callId, event.seatId);
      break;
    case 'partnerDeclined':
      onSeatDeclined(draft, event.callId, event.seatId);
      break;
    case 'partnerRang': {
      const seat = draft.seats.get(event.seatId);
      if (seat?.dispatchNode === draft.node) draft.applyOutcome(seat, event.outcome, marksOf(event));
      break;
    }
    case 'partnerHandled':
      draft.handling = { ...draft.handling, [event.departmentId]: event.times };
      break;
    case 'partnerSynced':
      draft.isPartnerKnown = true;
      draft.isPooled = event.isPooled ?? false;
      break;
    case 'partnerLost':
      draft.isPartnerKnown = false;
      draft.isPooled = false;
      draft.asked.clear();
      for (const entry of draft.entries.values())
        if (!draft.isOurs(entry)) draft.entries.delete(entry.callId);
  }
}

/** Releases seats whose offer to the partner has timed out or whose call has gone. */
export function expirePartnerOffers(draft: DispatchDraft): void {
  for (const [seatId, { callId, untilWallMs }] of draft.asked.entries())
    if (untilWallMs <= draft.nowWallMs || !draft.entries.has(callId)) draft.asked.delete(seatId);
}

/**
 * Keeps a seat that has just become available for the partner, whose emergency has waited longer than this node's. The partner
 * rings it as soon as it hears of it. Without this, each node would serve its own emergencies first.
 */
export function leaveToOlderEmergency(draft: DispatchDraft, seatId: string): void {
  const waiting = draft.entries
    .values()
    .filter((one) => isLiveEmergency(one) && one.offer?.deadlineWallMs === undefined);
  const [first, ...later] = inOrder(waiting, draft.settings.ageingMs, draft.nowWallMs);
  if (first !== undefined && !draft.isOurs(first) && later.some((one) => draft.isOurs(one)))
    draft.asked.set(seatId, {
      callId: first.callId,
      untilWallMs: draft.nowWallMs + PARTNER_OFFER_TIMEOUT_MS,
    });
}

function isPartners(draft: DispatchDraft, callId: string): boolean {
  const entry = draft.entries.get(callId);
  return entry !== undefined && !draft.isOurs(entry);
}

function takeEntry(draft: DispatchDraft, entry: QueueEntry): void {
  const known = draft.entries.get(entry.callId);
  // Ignore an entry that this node has taken over; the partner may not know that yet.
  if (draft.isOurs(entry) || (known !== undefined && draft.isOurs(known))) return;
  draft.entries.set(entry.callId, entry);
  for (const seatId of entry.offer?.seatIds ?? []) {
    draft.asked.delete(seatId);
    draft.preemptOffers(entry, seatId);
  }
}

function takeSeat(draft: DispatchDraft, seat: Seat): void {
  if (seat.dispatchNode === draft.node) return;
  draft.seats.set(seat.seatId, seat);
  draft.withdrawIfUnavailable(seat);
}

/**
 * Handles a declined seat. It is skipped for a while, because an immediate retry would loop if the nodes' views never
 * converge.
 */
function onSeatDeclined(draft: DispatchDraft, callId: string, seatId: string): void {
  if (draft.asked.get(seatId)?.callId !== callId) return;
  draft.asked.delete(seatId);
  const entry = draft.entries.get(callId);
  if (entry === undefined || draft.isOurs(entry)) return;
  const untilWallMs = draft.nowWallMs + OFFER_RETRY_MS;
  draft.put(entry, { skippedUntil: { ...entry.skippedUntil, [seatId]: untilWallMs } });
}

function onSeatOffered(draft: DispatchDraft, callId: string, seatId: string): void {
  const entry = draft.entries.get(callId);
  const seat = draft.seats.get(seatId);
  const department = entry === undefined ? undefined : draft.departmentOf(entry);
  const isWanted = entry !== undefined && draft.isOurs(entry) && entry.emergency === undefined;
  const ringsFor = draft.findRinging(seatId);
  // A duplicate offer; the response to the first is on its way.
  if (isWanted && ringsFor === entry) return;
  if (!isWanted || seat === undefined || department === undefined || ringsFor !== undefined)
    draft.effects.push({ kind: 'declinePartnerSeat', callId, seatId });
  else if (entry.offer === undefined) draft.ring(entry, [seat], department.ringMs);
  else if (department.strategy === 'ringAll') draft.addSeats(entry, entry.offer, [seat]);
  else draft.effects.push({ kind: 'declinePartnerSeat', callId, seatId });
}
