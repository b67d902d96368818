/** A mutable working copy of the ACD state, plus the effects collected while one event is processed. */
import { countExtraReserve, countSpare } from './choose-seats.js';
import type { DepartmentSettings, DispatchSettings } from './dispatch-settings.js';
import type {
  PartnerSeatOffer,
  AwaitedEmergency,
  Deferral,
  DispatchEffect,
  DispatchEvent,
  DispatchState,
  DispatchStep,
  SeatOutcome,
  WithdrawReason,
} from './dispatch-types.js';
import { isCapped, isDue, rankOf, type Offer, type QueueEntry } from './queue-entry.js';
import { inOrder } from './queue-order.js';
import { RecordDraft } from './record-draft.js';
import { canRing, type Seat, type SeatMarks } from './seat.js';

const DIALLING_MS_MAX = 15_000;

export class DispatchDraft {
  readonly node: string;
  readonly nowWallMs: number;
  readonly effects: DispatchEffect[] = [];
  readonly entries: RecordDraft<QueueEntry>;
  readonly seats: RecordDraft<Seat>;
  readonly asked: RecordDraft<PartnerSeatOffer>;
  readonly deferred: RecordDraft<Deferral>;
  /** The seats that the partner is about to ring or offer, keyed by entry ID. Not part of the state. */
  readonly leftToPartner = new Map<string, string>();
  settings: DispatchSettings;
  handling: DispatchState['handling'];
  isTakingOver: boolean;
  isPartnerKnown: boolean;
  isPooled: boolean;
  awaited: readonly AwaitedEmergency[];
  #nonRingingSeats: readonly Seat[] | undefined;
  #cachedAtChange = 0;

  constructor(state: DispatchState, nowWallMs: number) {
    this.node = state.node;
    this.nowWallMs = nowWallMs;
    this.settings = state.settings;
    this.entries = new RecordDraft(state.entries);
    this.seats = new RecordDraft(state.seats);
    this.asked = new RecordDraft(state.asked);
    this.deferred = new RecordDraft(state.deferred);
    this.handling = state.handling;
    this.isTakingOver = state.isTakingOver;
    this.isPartnerKnown = state.isPartnerKnown;
    this.isPooled = state.isPooled;
    this.awaited = state.awaited ?? [];
  }

  toStep(): DispatchStep {
    const { effects } = this;
    const state = {
      node: this.node,
      settings: this.settings,
      entries: this.entries.record,
      seats: this.seats.record,
      handling: this.handling,
      isTakingOver: this.isTakingOver,
      isPartnerKnown: this.isPartnerKnown,
      isPooled: this.isPooled,
      deferred: this.deferred.record,
      asked: this.asked.record,
    };
    return { state: this.awaited.length === 0 ? state : { ...state, awaited: this.awaited }, effects };
  }

  ignore(event: DispatchEvent['kind'], why: string): void {
    this.effects.push({ kind: 'ignored', event, why });
  }

  inOrder(): QueueEntry[] {
    return inOrder(this.entries.values(), this.settings.ageingMs, this.nowWallMs);
  }

  /** Visits the entries in no particular order. */
  forEach(act: (draft: DispatchDraft, entry: QueueEntry) => void): void {
    for (const entry of this.entries.values()) act(this, entry);
  }

  departmentOf({ departmentId }: QueueEntry): DepartmentSettings | undefined {
    return this.settings.departments[departmentId];
  }

  /** Whether the call's media is on this node, which then alone decides which seats ring for it. */
  isOurs({ mediaNode }: QueueEntry): boolean {
    return mediaNode === this.node;
  }

  /** Returns the locally dispatched seats that are not ringing. */
  nonRingingSeats(): Seat[] {
    return this.#nonRinging().filter(({ dispatchNode }) => dispatchNode === this.node);
  }

  /** Returns the partner's seats that are not known to be ringing. */
  nonRingingPartnerSeats(): Seat[] {
    return this.#nonRinging().filter(({ dispatchNode }) => dispatchNode !== this.node);
  }

  /** Returns the non-ringing seats available to local callers, including the partner's while it is in sync. */
  reachableNonRingingSeats(): readonly Seat[] {
    return this.isPartnerKnown ? this.#nonRinging() : this.nonRingingSeats();
  }

  /**
   * Counts the emergency seats that ordinary calls may use. The nodes share one reserve, or keep one each while the
   * link is down. A capped callback never takes the last free seat, so without a reserve it would never get one.
   */
  countSpare(): number {
    const isCallbackDue = (entry: QueueEntry): boolean => isCapped(entry) && isDue(entry, this.nowWallMs);
    const reserve = this.settings.reserve || Number(this.entries.values().some(isCallbackDue));
    return countSpare(this.reachableNonRingingSeats(), reserve + this.countExtraReserve());
  }

  countExtraReserve(): number {
    return this.settings.reserve === 0 ? 0 : countExtraReserve(this.seats.values());
  }

  /** Cached until something changes, because hundreds of ringing calls query it in turn. */
  #nonRinging(): readonly Seat[] {
    const { entries, seats, asked } = this;
    const changes = entries.changes + seats.changes + asked.changes + this.leftToPartner.size;
    if (this.#nonRingingSeats === undefined || this.#cachedAtChange !== changes) {
      const ringing = new Set(this.leftToPartner.values());
      for (const { offer } of entries.values())
        for (const seatId of offer?.seatIds ?? []) ringing.add(seatId);
      this.#nonRingingSeats = seats
        .values()
        .filter(({ seatId }) => !ringing.has(seatId) && !asked.has(seatId));
      this.#cachedAtChange = changes;
    }
    return this.#nonRingingSeats;
  }

  findByOffer(offerId: string): QueueEntry | undefined {
    for (const entry of this.entries.values()) if (entry.offer?.offerId === offerId) return entry;
    return undefined;
  }

  /** Returns the entry for which the seat is ringing. */
  findRinging(seatId: string): QueueEntry | undefined {
    for (const entry of this.entries.values()) if (entry.offer?.seatIds.includes(seatId)) return entry;
    return undefined;
  }

  /** Returns the seats on both nodes that are ringing for calls which this emergency must not pre-empt. */
  urgentSeats(entry: QueueEntry): ReadonlySet<string> {
    const urgent = this.entries.values().filter((other) => rankOf(other) <= rankOf(entry));
    return new Set(urgent.flatMap(({ offer }) => offer?.seatIds ?? []));
  }

  /**
   * Withdraws the local offers of less urgent calls from a seat that is ringing for this entry. The partner does the
   * same for its own.
   */
  preemptOffers(entry: QueueEntry, seatId: string): void {
    for (const other of this.entries.values())
      if (
        rankOf(other) > rankOf(entry) &&
        this.isOurs(other) &&
        other.offer?.seatIds.includes(seatId) === true
      )
        this.withdraw(other, seatId, 'escalated');
  }

  put(entry: QueueEntry, changes: Partial<QueueEntry>): QueueEntry {
    const changed = { ...entry, ...changes };
    this.entries.set(entry.callId, changed);
    return changed;
  }

  setSeat(seatId: string, changes: Partial<Seat>): void {
    const seat = this.seats.get(seatId);
    if (seat !== undefined) this.seats.set(seatId, { ...seat, ...changes });
  }

  /** Withdraws a local offer from a seat that can no longer ring. The partner does the same for its own. */
  withdrawIfUnavailable(seat: Seat): void {
    const ringing = this.findRinging(seat.seatId);
    if (ringing === undefined || !this.isOurs(ringing)) return;
    if (!canRing(seat, ringing.emergency !== undefined)) this.withdraw(ringing, seat.seatId, 'seatGone');
  }

  /** Records the outcome of ringing a seat for a local caller and reports it to the node that dispatches the seat. */
  noteOutcome(seatId: string, outcome: SeatOutcome, marks: SeatMarks = {}): void {
    const seat = this.seats.get(seatId);
    if (seat === undefined) return;
    if (seat.dispatchNode !== this.node) this.effects.push({ kind: 'rang', seatId, outcome, ...marks });
    this.applyOutcome(seat, outcome, marks);
  }

  applyOutcome(seat: Seat, outcome: SeatOutcome, marks: SeatMarks): void {
    const { seatId } = seat;
    // No agent state follows the calls of an unattended phone, so nothing would ever end `talking`.
    if (seat.state === 'loggedOut') return;
    if (outcome === 'answered')
      this.setSeat(seatId, { ...marks, state: 'talking', unanswered: 0, callsTaken: seat.callsTaken + 1 });
    else if (outcome === 'refused') this.setSeat(seatId, { unanswered: 0, idleSinceWallMs: this.nowWallMs });
    else if (outcome === 'noAnswer' || !this.#isStillDialling(seat)) this.#recordMiss(seat);
  }

  /** A phone that is off-hook to dial rejects every waiting call in turn; that counts as a single miss. */
  #isStillDialling({ unanswered, idleSinceWallMs }: Seat): boolean {
    return unanswered > 0 && this.nowWallMs - idleSinceWallMs < DIALLING_MS_MAX;
  }

  /** Moves a seat that did not answer to the back of the idle order, and makes it not ready after repeated misses. */
  #recordMiss({ seatId, unanswered, state, dispatchNode }: Seat): void {
    this.setSeat(seatId, { unanswered: unanswered + 1, idleSinceWallMs: this.nowWallMs });
    if (unanswered + 1 < this.settings.unansweredMax || state !== 'ready') return;
    this.setSeat(seatId, { state: 'notReady', reason: 'noAnswer' });
    if (dispatchNode === this.node) this.effects.push({ kind: 'seatMissedCalls', seatId });
  }

  /**
   * Skips a seat for this call for a while, so that a phone that is always busy is not retried continuously.
   * @param forMs Defaults to the duration of one ring attempt.
   */
  skipSeat(entry: QueueEntry, seatId: string, forMs?: number): QueueEntry {
    const { emergencyRingAllAfterMs } = this.settings;
    const ringMs = entry.emergency === undefined ? this.departmentOf(entry)?.ringMs : emergencyRingAllAfterMs;
    const untilWallMs = this.nowWallMs + (forMs ?? ringMs ?? emergencyRingAllAfterMs);
    return this.put(entry, { skippedUntil: { ...entry.skippedUntil, [seatId]: untilWallMs } });
  }

  /**
   * Creates an offer to these seats for a call that has none.
   * @param ringMs The ring timeout; undefined for no timeout.
   */
  ring(entry: QueueEntry, seats: readonly Seat[], ringMs: number | undefined): void {
    if (seats.length === 0) return;
    const offersMade = entry.offersMade + 1;
    const offer: Offer = {
      offerId: `${entry.callId}:${String(offersMade)}`,
      seatIds: [],
      sinceWallMs: this.nowWallMs,
      deadlineWallMs: ringMs === undefined ? undefined : this.nowWallMs + ringMs,
    };
    this.addSeats(this.put(entry, { offersMade }), offer, seats);
  }

  /** Adds seats to an existing offer. */
  addSeats(entry: QueueEntry, offer: Offer, seats: readonly Seat[]): void {
    const { callId } = entry;
    const { offerId } = offer;
    const added = seats.map(({ seatId }) => seatId);
    this.put(entry, { offer: { ...offer, seatIds: [...offer.seatIds, ...added] } });
    for (const seatId of added) this.effects.push({ kind: 'offer', offerId, callId, seatId });
  }

  /** Removes a seat that has already stopped ringing from the offer, without a `withdraw` effect. */
  withoutSeat(entry: QueueEntry, seatId: string): QueueEntry {
    const { offer } = entry;
    if (offer === undefined) return entry;
    const seatIds = offer.seatIds.filter((one) => one !== seatId);
    return this.put(entry, { offer: seatIds.length === 0 ? undefined : { ...offer, seatIds } });
  }

  /** Withdraws the offer from a seat so that it stops ringing. */
  withdraw(entry: QueueEntry, seatId: string, why: WithdrawReason): QueueEntry {
    const { offer, callId } = entry;
    if (offer === undefined) return entry;
    this.effects.push({ kind: 'withdraw', offerId: offer.offerId, callId, seatId, why });
    return this.withoutSeat(entry, seatId);
  }

  withdrawAll(entry: QueueEntry, why: WithdrawReason): QueueEntry {
    const seatIds = entry.offer?.seatIds ?? [];
    return seatIds.reduce((left, seatId) => this.withdraw(left, seatId, why), entry);
  }
}
