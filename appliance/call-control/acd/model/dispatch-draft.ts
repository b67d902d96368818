/** The state of the queues while one event is worked on: a copy that is changed, with what is to be done about it. */
import { countSpare } from './choose-seats.js';
import type { DepartmentSettings, DispatchSettings } from './dispatch-settings.js';
import type {
  Asked,
  DispatchEffect,
  DispatchEvent,
  DispatchState,
  DispatchStep,
  SeatOutcome,
  WithdrawReason,
} from './dispatch-types.js';
import type { Offer, QueueEntry } from './queue-entry.js';
import { inOrder } from './queue-order.js';
import { RecordDraft } from './record-draft.js';
import { canRing, type Seat } from './seat.js';

const DIALLING_MS_MAX = 15_000;

export class DispatchDraft {
  readonly node: string;
  readonly nowWallMs: number;
  readonly effects: DispatchEffect[] = [];
  readonly entries: RecordDraft<QueueEntry>;
  readonly seats: RecordDraft<Seat>;
  readonly asked: RecordDraft<Asked>;
  settings: DispatchSettings;
  handling: DispatchState['handling'];
  isTakingOver: boolean;
  isPartnerKnown: boolean;
  #quietSeats: readonly Seat[] | undefined;
  #quietSince = 0;

  constructor(state: DispatchState, nowWallMs: number) {
    this.node = state.node;
    this.nowWallMs = nowWallMs;
    this.settings = state.settings;
    this.entries = new RecordDraft(state.entries);
    this.seats = new RecordDraft(state.seats);
    this.asked = new RecordDraft(state.asked);
    this.handling = state.handling;
    this.isTakingOver = state.isTakingOver;
    this.isPartnerKnown = state.isPartnerKnown;
  }

  toStep(): DispatchStep {
    const { node, settings, handling, isTakingOver, isPartnerKnown, effects } = this;
    const [entries, seats, asked] = [this.entries.record, this.seats.record, this.asked.record];
    const state = { node, settings, entries, seats, handling, isTakingOver, isPartnerKnown, asked };
    return { state, effects };
  }

  ignore(event: DispatchEvent['kind'], why: string): void {
    this.effects.push({ kind: 'ignored', event, why });
  }

  inOrder(): QueueEntry[] {
    return inOrder(this.entries.values(), this.settings.ageingMs, this.nowWallMs);
  }

  /** In any order. */
  forEach(act: (draft: DispatchDraft, entry: QueueEntry) => void): void {
    for (const entry of this.entries.values()) act(this, entry);
  }

  departmentOf({ departmentId }: QueueEntry): DepartmentSettings | undefined {
    return this.settings.departments[departmentId];
  }

  /** The caller's media is here: this node alone decides who rings for him. */
  isOurs({ mediaNode }: QueueEntry): boolean {
    return mediaNode === this.node;
  }

  /** Those that this node dispatches and that ring for nobody. */
  quietSeats(): Seat[] {
    return this.#quiet().filter(({ dispatchNode }) => dispatchNode === this.node);
  }

  /** Those that the partner dispatches and that ring for nobody, as far as it is known here. */
  quietPartnerSeats(): Seat[] {
    return this.#quiet().filter(({ dispatchNode }) => dispatchNode !== this.node);
  }

  /** Those that ring for nobody and may ring for a caller of ours: the partner's too, as long as it tells of them. */
  quietSeatsInReach(): readonly Seat[] {
    return this.isPartnerKnown ? this.#quiet() : this.quietSeats();
  }

  /** Seats for emergencies that ordinary calls may take. Both nodes keep one reserve; each its own when nothing links them. */
  countSpare(): number {
    return countSpare(this.quietSeatsInReach(), this.settings.reserve);
  }

  /** Looked for again only when something has changed: hundreds of calls that ring ask for it one after the other. */
  #quiet(): readonly Seat[] {
    const { entries, seats, asked } = this;
    const changes = entries.changes + seats.changes + asked.changes;
    if (this.#quietSeats === undefined || this.#quietSince !== changes) {
      const ringing = new Set<string>();
      for (const { offer } of entries.values())
        for (const seatId of offer?.seatIds ?? []) ringing.add(seatId);
      this.#quietSeats = seats.values().filter(({ seatId }) => !ringing.has(seatId) && !asked.has(seatId));
      this.#quietSince = changes;
    }
    return this.#quietSeats;
  }

  findByOffer(offerId: string): QueueEntry | undefined {
    for (const entry of this.entries.values()) if (entry.offer?.offerId === offerId) return entry;
    return undefined;
  }

  /** The call for which the seat rings. */
  findRinging(seatId: string): QueueEntry | undefined {
    for (const entry of this.entries.values()) if (entry.offer?.seatIds.includes(seatId)) return entry;
    return undefined;
  }

  /** Where emergencies ring, of both nodes. */
  urgentSeats(): ReadonlySet<string> {
    const urgent = this.entries.values().filter(({ emergency }) => emergency !== undefined);
    return new Set(urgent.flatMap(({ offer }) => offer?.seatIds ?? []));
  }

  /** An emergency rings there: ordinary calls of ours do not. The partner does the same with its own. */
  makeWay(seatId: string): void {
    for (const other of this.entries.values())
      if (
        other.emergency === undefined &&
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

  /** A seat that cannot ring any more gives its call back; the partner does that for its own callers. */
  quieten(seat: Seat): void {
    const ringing = this.findRinging(seat.seatId);
    if (ringing === undefined || !this.isOurs(ringing)) return;
    if (!canRing(seat, ringing.emergency !== undefined)) this.withdraw(ringing, seat.seatId, 'seatGone');
  }

  /** What a seat did that rang for a caller of ours; the node that dispatches it hears of it. */
  noteOutcome(seatId: string, outcome: SeatOutcome): void {
    const seat = this.seats.get(seatId);
    if (seat === undefined) return;
    if (seat.dispatchNode !== this.node) this.effects.push({ kind: 'rang', seatId, outcome });
    this.applyOutcome(seat, outcome);
  }

  applyOutcome(seat: Seat, outcome: SeatOutcome): void {
    const { seatId } = seat;
    if (outcome === 'answered')
      this.setSeat(seatId, { state: 'talking', unanswered: 0, callsTaken: seat.callsTaken + 1 });
    else if (outcome === 'refused') this.setSeat(seatId, { unanswered: 0, idleSinceWallMs: this.nowWallMs });
    else if (outcome === 'noAnswer' || !this.#isStillDialling(seat)) this.#noteSilence(seat);
  }

  /** Picked up to dial, a phone refuses all who wait, one after the other: that counts once. */
  #isStillDialling({ unanswered, idleSinceWallMs }: Seat): boolean {
    return unanswered > 0 && this.nowWallMs - idleSinceWallMs < DIALLING_MS_MAX;
  }

  /** The seat goes behind all others; one that is silent again and again is taken out. */
  #noteSilence({ seatId, unanswered, state, dispatchNode }: Seat): void {
    this.setSeat(seatId, { unanswered: unanswered + 1, idleSinceWallMs: this.nowWallMs });
    if (unanswered + 1 < this.settings.unansweredMax || state !== 'ready') return;
    this.setSeat(seatId, { state: 'notReady', reason: 'noAnswer' });
    if (dispatchNode === this.node) this.effects.push({ kind: 'seatSilent', seatId });
  }

  /**
   * A phone that is always busy must not be asked on and on.
   * @param forMs undefined: for the time of one ring
   */
  passOver(entry: QueueEntry, seatId: string, forMs?: number): QueueEntry {
    const { emergencyRingAllAfterMs } = this.settings;
    const ringMs = entry.emergency === undefined ? this.departmentOf(entry)?.ringMs : emergencyRingAllAfterMs;
    const untilWallMs = this.nowWallMs + (forMs ?? ringMs ?? emergencyRingAllAfterMs);
    return this.put(entry, { passedOver: { ...entry.passedOver, [seatId]: untilWallMs } });
  }

  /** Seats that are free ring for a call that has no offer. @param ringMs undefined: for as long as it takes */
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

  /** More seats ring for the same offer. */
  addSeats(entry: QueueEntry, offer: Offer, seats: readonly Seat[]): void {
    const { callId } = entry;
    const { offerId } = offer;
    const added = seats.map(({ seatId }) => seatId);
    this.put(entry, { offer: { ...offer, seatIds: [...offer.seatIds, ...added] } });
    for (const seatId of added) this.effects.push({ kind: 'offer', offerId, callId, seatId });
  }

  /** It does not ring for the call any more, and nobody has to tell it. */
  withoutSeat(entry: QueueEntry, seatId: string): QueueEntry {
    const { offer } = entry;
    if (offer === undefined) return entry;
    const seatIds = offer.seatIds.filter((one) => one !== seatId);
    return this.put(entry, { offer: seatIds.length === 0 ? undefined : { ...offer, seatIds } });
  }

  /** It shall not ring any more. */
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
