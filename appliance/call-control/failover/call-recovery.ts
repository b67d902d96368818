/**
 * Tracks calls that are moving between processes: those adopted from the partner or the previous process until they
 * resume, and those handed off until the partner has them. takeover.ts and restart-recovery.ts decide when calls move.
 */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { LiveRecordsPort } from '#cluster/live-state/live-records-port.js';
import type { Acd } from '../acd/acd.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallbackCalls } from '../callbacks/callback-calls.js';
import type { CallbackService } from '../callbacks/callback-service.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { LegEnded, LegOwner, LegRouter } from '../calls/leg-router.js';
import { adoptCall } from '../calls/model/adopt-call.js';
import { guestLegsOf, guestsOf } from '../calls/model/call-guests.js';
import type { CallState } from '../calls/model/call-types.js';
import { shiftTimestamps } from '../calls/model/clock-offset.js';
import { isUrgent } from '../calls/model/shown-number.js';
import type { CallObserver } from '../cdr/call-observer.js';
import type { InboundHandler } from '../inbound/inbound-handler.js';
import type { MediaPort } from '../ports/media-port.js';
import type { IncomingCall, SignallingPort } from '../ports/signalling-port.js';
import type { Partner } from '../replication/partner-sync.js';
import type { ServiceAddresses } from '../routing/destination-resolver.js';
import type { AttendedTransfers } from '../transfers/attended-transfer.js';

export interface CallRecoveryOptions {
  readonly node: string;
  readonly serviceAddresses: ServiceAddresses;
  readonly calls: Pick<CallRegistry, 'adopt' | 'newMediaCallId' | 'release' | 'sessions' | 'states'>;
  readonly legs: Pick<LegRouter, 'attach' | 'claim' | 'detach' | 'findCall' | 'release'>;
  readonly acd: Pick<Acd, 'apply' | 'state'>;
  readonly seats: Pick<SeatRegistry, 'areAllOurs' | 'forgetPartnerCalls' | 'isHolder' | 'settle'>;
  readonly callbacks: Pick<CallbackService, 'handOff' | 'restore'>;
  readonly callbackCalls: Pick<CallbackCalls, 'onMissedCall'>;
  readonly transfers: Pick<AttendedTransfers, 'sendDetachedLeg'>;
  readonly inbound: Pick<InboundHandler, 'routeSafely'>;
  readonly partner: Pick<Partner, 'findUnanswered' | 'isSynced' | 'publishAll' | 'send'>;
  readonly observer: Pick<CallObserver, 'onClosed'>;
  readonly liveRecords: Pick<LiveRecordsPort, 'remove'>;
  readonly media: Pick<MediaPort, 'giveBack'>;
  readonly signalling: Pick<SignallingPort, 'addressOf' | 'end' | 'forget' | 'forgetSubscriptions'>;
  readonly nextCallId: () => string;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * How long to wait for an unanswered INVITE to be redelivered. The engine normally passes it to the next process
 * immediately.
 */
const INVITE_REDELIVERY_TIMEOUT_MS = 3000;
/**
 * How long an INVITE waits for its call's live state during a takeover. Kept short because the call may be an
 * emergency.
 */
const CALL_STATE_TIMEOUT_MS = 500;
/** Within this time a partner failure is detected and its address has moved here. */
const LINK_HOLD_TIMEOUT_MS = 1000;
/** The calls of an address arrive well within this time unless part of the takeover is failing. */
const ADDRESS_HOLD_TIMEOUT_MS = 5000;
/**
 * Batch size for SRTP rekeys. Phones answer a re-INVITE in milliseconds, but sending all at once would cause a storm
 * (continuity rule 17).
 */
const REKEY_BATCH_SIZE = 10;
const REKEY_INTERVAL_MS = 10;
/** Time allowed for this node to take over the calls of an incoming address. */
const TAKEOVER_GRACE_MS = 1500;

/** How long an emergency leaves the last free seats to an earlier one that is moving here. */
const EMERGENCY_HOLD_TIMEOUT_MS = 1000;

/**
 * Why free seats are held: the partner link is down, the partner has lost one address and its other is likely to follow,
 * the previous process's calls are resuming, or the calls of an address are moving here.
 */
type SeatHoldReason = 'link' | 'otherAddress' | 'restart' | `address ${string}`;

export class CallRecovery {
  readonly #options: CallRecoveryOptions;
  /** Adopted calls whose dialogs the SIP engine has not confirmed yet. */
  readonly #expected = new Set<string>();
  /** Adopted calls that are waiting for their unanswered INVITE to be redelivered. */
  readonly #awaitingInvite = new Set<string>();
  /**
   * For each such call: the answered legs that the SIP engine has not confirmed yet, and whether the caller's INVITE is
   * already back and waiting for that.
   */
  readonly #unconfirmedLegs = new Map<
    string,
    { readonly legIds: readonly string[]; isCallerBack: boolean }
  >();
  /** Local calls that have been reported to the partner as unanswered. */
  readonly #unanswered = new Set<string>();
  /**
   * The partner's callers whose INVITE arrived before their call state, keyed by leg ID. `ended` is set if the leg has
   * since ended.
   */
  readonly #earlyInvites = new Map<string, { ended?: LegEnded }>();
  /** Queue entries of adopted calls that have not been re-enqueued yet. */
  readonly #adoptedQueueEntries = new Map<string, QueueEntry>();
  /** Timers that release the held seats, keyed by the reason for the hold. */
  readonly #seatsHeld = new Map<SeatHoldReason, Timer>();
  /**
   * Calls that were handed off but that the partner may not have read yet. The value identifies the most recent
   * handoff.
   */
  readonly #handedOff = new Map<string, Pick<CallState, 'homeNodeId'>>();
  /** Whether seats may still be marked busy for calls that have moved to the partner or ended. */
  #isSettleDue = false;
  readonly #earlyInviteOwner: LegOwner = {
    onLeg: (event) => {
      const early = this.#earlyInvites.get(event.legId);
      if (early !== undefined && event.kind === 'ended') early.ended = event;
    },
  };

  constructor(options: CallRecoveryOptions) {
    this.#options = options;
  }

  get #calls(): ReadonlyMap<string, CallSession> {
    return this.#options.calls.sessions;
  }

  // Redelivered INVITEs

  callIdFor(sipCallId: string, isRelayed: boolean): string {
    for (const callId of this.#awaitingInvite)
      if (this.#calls.get(callId)?.state.sipCallId === sipCallId) return callId;
    // The partner closes the CDR that it opened when it comes back.
    const known = isRelayed ? undefined : this.#options.partner.findUnanswered(sipCallId);
    return known ?? this.#options.nextCallId();
  }

  /**
   * Intercepts an INVITE that a previous process or the partner has already received.
   * @returns false if it is a new call, which must be routed.
   */
  interceptInvite(incoming: IncomingCall): boolean {
    if (this.#awaitingInvite.delete(incoming.callId)) this.#onInviteRedelivered(incoming.callId);
    else if (this.#options.partner.findUnanswered(incoming.sipCallId) === incoming.callId)
      this.#holdEarlyInvite(incoming);
    else return false;
    return true;
  }

  /**
   * Holds an INVITE from the partner until its call state has been read. If no state arrives, it is routed as a new
   * call.
   */
  #holdEarlyInvite(incoming: IncomingCall): void {
    const { legId } = incoming;
    const early: { ended?: LegEnded } = {};
    this.#earlyInvites.set(legId, early);
    this.#options.legs.claim(legId, this.#earlyInviteOwner);
    this.#options.clock.schedule(CALL_STATE_TIMEOUT_MS, () => {
      if (this.#earlyInvites.get(legId) !== early) return;
      this.#dropEarlyInvite(legId);
      if (early.ended === undefined) this.#options.inbound.routeSafely(incoming);
    });
  }

  #dropEarlyInvite(legId: string): void {
    this.#earlyInvites.delete(legId);
    this.#options.legs.release(legId, this.#earlyInviteOwner);
  }

  /** Reports to the partner which callers are unanswered, so that it recognises their INVITEs if this node fails. */
  publishAnswerState({ callId, sipCallId, caller, name }: CallState): void {
    const isUnanswered = !caller.isAnswered && name !== 'ended';
    if (isUnanswered === this.#unanswered.has(callId)) return;
    if (isUnanswered) this.#unanswered.add(callId);
    else this.#unanswered.delete(callId);
    this.#options.partner.send(
      isUnanswered ? { kind: 'unanswered', callId, sipCallId } : { kind: 'answered', callId },
    );
  }

  // Adopting calls

  /**
   * Registers the calls of a process that is gone, before the SIP engine is queried for their dialogs. From then on
   * their unanswered INVITEs are recognised when redelivered.
   * @param entries Queue entries, keyed by call ID.
   */
  expect(states: readonly CallState[], entries: ReadonlyMap<string, QueueEntry>): void {
    this.#awaitEmergencies([...entries.values()]);
    for (const state of states)
      this.#guardCall(state.callId, () => {
        this.#expectOne(state, entries.get(state.callId));
      });
    this.#options.callbacks.restore(entries.values());
  }

  /** Emergencies resume in no particular order, and those of the partner's other address come later still. */
  #awaitEmergencies(entries: readonly QueueEntry[]): void {
    const { acd, clock } = this.#options;
    const known = acd.state.awaited ?? [];
    const added = entries.flatMap(({ callId, emergency, callback }) => {
      const isNew = !this.#calls.has(callId) && known.every((one) => one.callId !== callId);
      return isNew && emergency !== undefined && callback === undefined
        ? [{ callId, sinceWallMs: emergency.sinceWallMs }]
        : [];
    });
    if (added.length === 0) return;
    acd.apply({ kind: 'awaiting', awaited: [...known, ...added] });
    clock.schedule(EMERGENCY_HOLD_TIMEOUT_MS, () => {
      acd.apply({ kind: 'awaiting', awaited: [] });
    });
  }

  /** Isolates errors so that one call that cannot be resumed does not affect the others. */
  #guardCall(callId: string, act: () => void): void {
    try {
      act();
    } catch (error) {
      this.#options.log.error({ err: error, callId }, 'failed to resume an adopted call');
    }
  }

  #expectOne(state: CallState, entry: QueueEntry | undefined): void {
    const { liveRecords, observer, clock } = this.#options;
    const { callId, caller, other, joining } = state;
    const back = this.#findExisting(state);
    if (back !== undefined) {
      this.#restoreQueueEntry(back, entry);
      // No other process will close the CDR that this call had on the partner.
      if (back !== callId) observer.onClosed(state, state.endReason ?? 'transferred', undefined);
      return;
    }
    // The call returned from the partner before its cleanup ran and is no longer queued: remove the stale queue entry.
    if (this.#handedOff.delete(callId) && entry === undefined) liveRecords.remove('queueEntry', callId);
    const call = this.#options.calls.adopt(state);
    // The call had already ended; only its CDR and media session remain to be closed.
    if (state.name === 'ended') {
      call.resume(adoptCall(state, new Set(), clock.wallMs()));
      return;
    }
    for (const leg of [caller, other, joining?.leg, ...guestLegsOf(state)])
      if (leg !== undefined) this.#options.legs.attach(leg.legId, call);
    if (entry !== undefined) this.#adoptedQueueEntries.set(callId, entry);
    if (caller.isAnswered) this.#expected.add(callId);
    else this.#awaitInvite(call);
  }

  /**
   * Finds an existing call for this state, e.g. because its unanswered INVITE arrived before the state did.
   * @returns The ID of that call.
   */
  #findExisting({ callId, sipCallId, caller }: CallState): string | undefined {
    if (this.#calls.has(callId)) return callId;
    return caller.isAnswered
      ? undefined
      : this.#options.calls.states.find((one) => one.sipCallId === sipCallId)?.callId;
  }

  /** Restores the original waiting time of a call that was queued again as a new call. */
  #restoreQueueEntry(callId: string, entry: QueueEntry | undefined): void {
    if (entry === undefined || !(callId in this.#options.acd.state.entries)) return;
    const { node } = this.#options;
    this.#options.acd.apply({ kind: 'entryRestored', entry: { ...entry, callId, mediaNode: node } });
  }

  /** Whether the call is adopted but its dialogs are not confirmed yet. */
  isExpected(callId: string): boolean {
    return this.#expected.has(callId);
  }

  /** The legs that must exist before the expected calls can resume. */
  get expectedLegs(): readonly string[] {
    return [...this.#expected].flatMap((callId) => answeredLegsOf(this.#calls.get(callId)?.state));
  }

  /**
   * Finds an expected caller by the Call-ID of the INVITE.
   * @returns The caller's leg ID.
   */
  findExpected(sipCallId: string): string | undefined {
    for (const callId of [...this.#expected, ...this.#awaitingInvite]) {
      const state = this.#calls.get(callId)?.state;
      if (state?.sipCallId === sipCallId) return state.caller.legId;
    }
    return undefined;
  }

  /**
   * Resumes the expected calls.
   * @param alive The legs that the SIP engine has confirmed.
   * @param isLast If true, all other legs are treated as hung up. If false, calls with a missing leg keep waiting.
   */
  resumeExpected(alive: ReadonlySet<string>, isLast: boolean, moved: readonly CallState[] = []): void {
    const { clock, signalling } = this.#options;
    for (const callId of this.#expected) {
      const call = this.#calls.get(callId);
      if (!isLast && !answeredLegsOf(call?.state).every((legId) => alive.has(legId))) continue;
      this.#expected.delete(callId);
      this.#guardCall(callId, () => call?.resume(adoptCall(call.state, alive, clock.wallMs())));
    }
    for (const [callId, { legIds, isCallerBack }] of this.#unconfirmedLegs) {
      const gone = legIds.filter((legId) => !alive.has(legId));
      if (gone.length > 0 && !isLast) continue;
      this.#unconfirmedLegs.delete(callId);
      for (const legId of gone) this.#calls.get(callId)?.apply({ kind: 'legEnded', legId, by: 'wardline' });
      if (isCallerBack) this.#onInviteRedelivered(callId);
    }
    // These callers were answered in the last milliseconds of the previous process, too late to reach live state.
    for (const callId of this.#awaitingInvite) {
      const call = this.#calls.get(callId);
      if (call === undefined || !alive.has(call.state.caller.legId)) continue;
      this.#awaitingInvite.delete(callId);
      call.apply({ kind: 'callerBack', isAnswered: true });
    }
    if (!isLast) return;
    for (const legId of alive) {
      if (this.#options.legs.findCall(legId) !== undefined) continue;
      const call = moved.find(({ callId }) => legId.startsWith(`${callId}-`));
      // The address moved to the partner while the SIP engine was being queried, so the leg continues there.
      if (this.#isLegHandedOff(legId)) signalling.forget(legId);
      else if (call !== undefined) void this.#options.transfers.sendDetachedLeg(legId, call.homeNodeId);
      else signalling.end(legId);
    }
  }

  #awaitInvite(call: CallSession): void {
    const { clock } = this.#options;
    const { callId, caller } = call.state;
    // The callee has answered, but the caller's INVITE had not been answered yet.
    const answered = answeredLegsOf(call.state);
    if (answered.length > 0) this.#unconfirmedLegs.set(callId, { legIds: answered, isCallerBack: false });
    call.resume(adoptCall(call.state, new Set(answered), clock.wallMs()));
    const early = this.#earlyInvites.get(caller.legId);
    if (early !== undefined) {
      this.#dropEarlyInvite(caller.legId);
      if (early.ended === undefined) this.#onInviteRedelivered(callId);
      else this.#endMissedCall(call, early.ended.isElsewhere !== true);
      return;
    }
    this.#awaitingInvite.add(callId);
    clock.schedule(INVITE_REDELIVERY_TIMEOUT_MS, () => {
      // The call has left and returned meanwhile, and its new session has a timeout of its own.
      if ((this.#calls.get(callId) ?? call) !== call) return;
      // The SIP engine may have sent the caller to the partner, which will report that once the callback appears.
      // That the caller may have reached the external fallback number is no evidence of help.
      if (this.#awaitingInvite.delete(callId)) this.#endMissedCall(call, true);
    });
  }

  /**
   * Ends a call whose caller left while no process was handling it. An unanswered emergency gets a callback if allowed.
   */
  #endMissedCall(call: CallSession, mayCallBack: boolean): void {
    const { state } = call;
    if (mayCallBack) this.#options.callbackCalls.onMissedCall(state);
    call.apply({ kind: 'legEnded', legId: state.caller.legId, by: 'wardline' });
  }

  /**
   * Handles a redelivered INVITE. The caller is not answered until the seat's leg is confirmed, because it may have
   * hung up.
   */
  #onInviteRedelivered(callId: string): void {
    const unconfirmed = this.#unconfirmedLegs.get(callId);
    if (unconfirmed === undefined) this.#calls.get(callId)?.apply({ kind: 'callerBack', isAnswered: false });
    else unconfirmed.isCallerBack = true;
  }

  /**
   * Renews the SRTP keys of adopted calls: emergencies first, then the oldest.
   * @param mediaCallIds Media sessions that another rtpengine or a previous process owned.
   */
  async rekey(mediaCallIds: ReadonlySet<string>): Promise<void> {
    const { clock } = this.#options;
    const calls = [...this.#calls.values()].filter(({ state }) => mediaCallIds.has(state.mediaCallId));
    calls.sort((a, b) => urgencyOf(a.state) - urgencyOf(b.state));
    for (const [index, call] of calls.entries()) {
      if (index % REKEY_BATCH_SIZE === REKEY_BATCH_SIZE - 1) await clock.sleep(REKEY_INTERVAL_MS);
      void call.rekey(this.#options.calls.newMediaCallId(call.state.callId));
    }
  }

  /** Removes and returns the queue entry that an adopted call had in its previous process. */
  takeAdoptedEntry(callId: string): QueueEntry | undefined {
    const entry = this.#adoptedQueueEntries.get(callId);
    this.#adoptedQueueEntries.delete(callId);
    return entry;
  }

  onCallEnded(state: CallState): void {
    // An adopted call can end before it is queued again, so the ACD never removes its queue record. A callback request
    // under the same ID still needs that record.
    const isQueuedHere = this.#options.acd.state.entries[state.callId]?.mediaNode === this.#options.node;
    if (this.#adoptedQueueEntries.delete(state.callId) && !isQueuedHere)
      this.#options.liveRecords.remove('queueEntry', state.callId);
  }

  onClockSet(byMs: number): void {
    for (const [callId, entry] of this.#adoptedQueueEntries)
      this.#adoptedQueueEntries.set(callId, shiftTimestamps(entry, byMs));
  }

  // Holding seats

  /**
   * Holds free seats for earlier callers who may be moving to this node. Emergencies are never held back. The hold
   * times out so that later callers do not wait in vain.
   * @param why The reason for the hold. Seats stay held while any reason remains.
   */
  holdSeats(why: SeatHoldReason): void {
    this.#seatsHeld.get(why)?.cancel();
    const onDue = (): void => {
      this.releaseSeats(why);
    };
    const forMs = why === 'link' ? LINK_HOLD_TIMEOUT_MS : ADDRESS_HOLD_TIMEOUT_MS;
    this.#seatsHeld.set(why, this.#options.clock.schedule(forMs, onDue));
    this.#publishSeatHold();
  }

  releaseSeats(why: SeatHoldReason): void {
    this.#seatsHeld.get(why)?.cancel();
    this.#seatsHeld.delete(why);
    this.#publishSeatHold();
  }

  #publishSeatHold(): void {
    const isAny = this.#seatsHeld.size > 0;
    if (this.#options.acd.state.isTakingOver !== isAny)
      this.#options.acd.apply({ kind: 'takingOver', isTakingOver: isAny });
  }

  /**
   * Called when the partner has failed or is about to resend its state. Its callers must keep their turn until they are
   * known again.
   */
  onPartnerCallersUnknown(): void {
    // If this node holds all addresses, it also has all callers; the takeover of the last address holds the seats
    // itself.
    if (!this.#options.seats.areAllOurs) this.holdSeats('link');
  }

  /** @param callIds The partner's calls that occupy local seats. */
  onPartnerSynced(callIds: ReadonlySet<string>): void {
    // The partner no longer reports calls that are moving here.
    const areAnyComing = [...this.#seatsHeld.keys()].some((why) => why.startsWith('address'));
    if (!areAnyComing) this.#options.seats.forgetPartnerCalls(callIds);
    this.releaseSeats('link');
    this.releaseSeats('otherAddress');
    if (this.#isSettleDue) this.#settleHandedOffSeats();
  }

  // Handing off calls

  /** Whether the call or callback request was handed off, so that its live-state records must stay for the partner. */
  isHandedOff(id: string): boolean {
    return this.#handedOff.has(id);
  }

  #isLegHandedOff(legId: string): boolean {
    return [...this.#handedOff.keys()].some((callId) => legId.startsWith(`${callId}-`));
  }

  /**
   * Hands off the calls of an address that has moved to the partner. No leg is ended and no CDR is closed. The calls
   * stay in live state and in rtpengine until the partner has taken them over.
   * @returns The state of each call at the time of the handoff.
   */
  handOff(homeNodeId: string, isTaken: Promise<unknown>): readonly CallState[] {
    const { signalling, serviceAddresses, calls, legs, liveRecords, log } = this.#options;
    const movedCalls: CallState[] = [];
    // The partner now notifies the BLF subscribers on this address.
    signalling.forgetSubscriptions(serviceAddresses.get(homeNodeId) ?? '');
    for (const call of [...this.#calls.values()].filter(({ state }) => state.homeNodeId === homeNodeId)) {
      const { callId } = call.state;
      for (const legId of call.handOff()) {
        if (this.#isDetachedLeg(legId, homeNodeId))
          void this.#options.transfers.sendDetachedLeg(legId, homeNodeId);
        else signalling.forget(legId);
        legs.detach(legId);
      }
      movedCalls.push(call.state);
      this.#handedOff.set(callId, call.state);
      calls.release(call);
    }
    const isDue = this.#waitUntilCleanupDue(homeNodeId, isTaken);
    this.#options.callbacks.handOff(homeNodeId, (entryId) => {
      this.#handedOff.set(entryId, { homeNodeId });
      void isDue.then(() => {
        this.#handedOff.delete(entryId);
        if (this.#options.acd.state.entries[entryId]?.mediaNode !== this.#options.node)
          liveRecords.remove('queueEntry', entryId);
      });
    });
    if (movedCalls.length > 0)
      log.info({ homeNodeId, calls: movedCalls.length }, 'calls handed off to the partner');
    void this.#cleanUpLater(movedCalls, isDue);
    return movedCalls;
  }

  /**
   * Removes the records of handed-off calls and callback requests that have not returned with their address. They
   * ended on the partner, which would adopt them again if this node failed.
   */
  removeUnreturned(homeNodeId: string): void {
    const { acd, liveRecords, node } = this.#options;
    for (const [id, left] of this.#handedOff) {
      const isBack = this.#calls.has(id) || acd.state.entries[id]?.mediaNode === node;
      if (left.homeNodeId !== homeNodeId || isBack) continue;
      for (const kind of ['call', 'queueEntry'] as const) liveRecords.remove(kind, id);
    }
  }

  /**
   * Resolves when handed-off calls may be cleaned up. If the address is back here, its calls may be about to resume
   * from local data, so wait for that; whatever remains afterwards has ended on the partner.
   */
  async #waitUntilCleanupDue(homeNodeId: string, isTaken: Promise<unknown>): Promise<void> {
    await isTaken;
    if (this.#options.seats.isHolder(homeNodeId)) await this.#options.clock.sleep(TAKEOVER_GRACE_MS);
  }

  async #cleanUpLater(movedCalls: readonly CallState[], isDue: Promise<unknown>): Promise<void> {
    await isDue;
    await this.#cleanUpAll(movedCalls);
    // After a partition, this node has reported seats as busy in calls that ended long ago on the partner. Resend the
    // state to free them.
    this.#options.partner.publishAll();
    this.#settleHandedOffSeats();
  }

  /**
   * Cleans up one call at a time, because each is briefly without a local replica and the address may be moving back.
   */
  async #cleanUpAll(movedCalls: readonly CallState[]): Promise<void> {
    for (const left of movedCalls) {
      while (this.#seatsHeld.has(`address ${left.homeNodeId}`))
        await this.#options.clock.sleep(TAKEOVER_GRACE_MS);
      await this.#cleanUpHandedOff(left);
    }
    if (movedCalls.length > 0) this.#options.partner.send({ kind: 'replicasWanted', mediaCallIds: [] });
  }

  /**
   * Frees the seats of handed-off calls once the partner has reported which are still busy, at the latest when the link
   * is back.
   */
  #settleHandedOffSeats(): void {
    // A partner that holds no address has no calls to report.
    this.#isSettleDue = !this.#options.partner.isSynced && !this.#options.seats.areAllOurs;
    if (!this.#isSettleDue) this.settleSeats();
  }

  /**
   * Frees every seat that is in no known call, unless calls are still being handed off. Call this once all local calls
   * are known.
   */
  settleSeats(): void {
    if (this.#handedOff.size === 0) this.#options.seats.settle();
  }

  /** Whether the leg's dialog belongs to the other service address, which is not moving. */
  #isDetachedLeg(legId: string, homeNodeId: string): boolean {
    const { signalling, serviceAddresses } = this.#options;
    const address = signalling.addressOf(legId);
    return [...serviceAddresses].some(([other, one]) => one === address && other !== homeNodeId);
  }

  async #cleanUpHandedOff(left: CallState): Promise<void> {
    const { liveRecords, media } = this.#options;
    const { callId } = left;
    // The call may have returned and been handed off again in the meantime.
    if (this.#handedOff.get(callId) !== left) return;
    this.#handedOff.delete(callId);
    for (const kind of ['call', 'queueEntry'] as const) liveRecords.remove(kind, callId);
    // The partner published this call while the local rtpengine still owned it, so the update was ignored.
    for (const { mediaCallId } of [left, ...guestsOf(left)])
      if (!(await media.giveBack(mediaCallId)))
        this.#options.partner.send({ kind: 'replicasWanted', mediaCallIds: [mediaCallId] });
  }
}

function answeredLegsOf(state: CallState | undefined): readonly string[] {
  if (state === undefined) return [];
  const legs = [state.caller, state.other, state.joining?.leg, ...guestLegsOf(state)];
  return legs.flatMap((leg) => (leg?.isAnswered === true ? [leg.legId] : []));
}

/** Sort key: emergencies first, then the oldest call. */
function urgencyOf(state: CallState): number {
  const { openedWallMs } = state;
  return isUrgent(state) ? openedWallMs - Number.MAX_SAFE_INTEGER : openedWallMs;
}
