/**
 * The seats of the site as this node sees them: where their phones are registered, who is logged in and what state he
 * is in. Decides nothing: it runs the registrar, the call-takers' machine and the rules about PINs, and tells the
 * queue of every change.
 */
import type { Clock } from '../../../cluster/base/clock.js';
import type { Log } from '../../../cluster/base/log.js';
import { homeOfSeat } from '../../../firmware-config/derive/dispatch-settings.js';
import type {
  Telephony,
  TelephonyCallTaker,
  TelephonySeat,
} from '../../../firmware-config/schema/telephony.js';
import { isPinRight } from '../../../firmware-config/secrets/telephony-secrets.js';
import {
  applyRegister,
  DEFAULT_REGISTRAR_RULES,
  liveBindings,
  planDevices,
  type Binding,
} from './model/bindings.js';
import {
  nextCallTakerState,
  openSeat,
  type CallTakerEffect,
  type CallTakerEvent,
  type CallTakerState,
} from './model/agent-state.js';
import type { FeatureCommand } from '../routing/model/feature-codes.js';
import type { PinAttempts } from './model/pin-attempts.js';
import type { RegisterAnswer, RegisterRequest } from '../ports/signalling-port.js';
import { moveTimes } from '../calls/model/clock-offset.js';
import { PinLocks } from './pin-lockout.js';
import type { SeatFacts } from '../acd/model/seat.js';
import type { KeptSeat } from './model/stored-seat.js';
import type { SeatMessage } from './model/seat-messages.js';

export interface SeatListener {
  onSeats(facts: readonly SeatFacts[]): void;
  /** Something of it has changed that the next process has to know. */
  onKeep(seatId: string, kept: KeptSeat): void;
  /** The same of guesses at PINs. @param attempts undefined: they are forgotten */
  onPinAttempts(id: string, attempts: PinAttempts | undefined): void;
  /** The partner has told the state of one that it dispatches. */
  onMirrored(): void;
  /**
   * A phone was started anew, has not registered in time, or somebody logs in there: it may know nothing any more of a call in
   * which the seat is.
   */
  onPhoneInDoubt(seatId: string): void;
  onDisposition(callId: string, code: string | undefined): void;
  /** For the partner. */
  onTell(message: SeatMessage): void;
}

export interface SeatBookOptions {
  readonly telephony: Telephony;
  readonly node: string;
  /** Undefined: this node dispatches all seats. */
  readonly partner: string | undefined;
  /** At the DR site: it dispatches the seats of the hospital, too, for callers who reach nobody else (continuity rule 19e). */
  readonly isStandby: boolean;
  readonly isPartnerThere: () => boolean;
  /** The call is one of this node's. */
  readonly isOurCall: (callId: string) => boolean;
  readonly clock: Clock;
  readonly log: Log;
  readonly listener: SeatListener;
}

/** What came of a command; each is a prompt that the call-taker hears. */
export type CommandOutcome =
  | 'loginOk'
  | 'loginWrong'
  | 'loginLocked'
  | 'loggedOut'
  | 'readyOk'
  | 'notReadyOk'
  | 'dispositionOk'
  | 'notLoggedIn'
  /** Who talks there has to end his call first. */
  | 'inCall'
  /** The house has a list of codes, and this one does not stand in it. */
  | 'unknownCode'
  /** There is no call that it could be said of. */
  | 'nothingToNote'
  /** Another node dispatches the seat. */
  | 'notNow';

export interface ListedSeat extends SeatFacts {
  readonly extension: string;
  /** Logged out once the call is over. */
  readonly isLeaving: boolean;
  /** The last call of a queue has no disposition yet. */
  readonly hasCallToNote: boolean;
}

interface SeatEntry {
  seat: TelephonySeat;
  /** The node that dispatches it while both are there. */
  readonly home: string;
  /** Registered here. */
  bindings: readonly Binding[];
  /** Registered at the partner. */
  partnerBindings: readonly Binding[];
  state: CallTakerState;
  /** Calls that the seat is in, whoever began them; of a seat that the partner dispatches those of this node. */
  readonly calls: Set<string>;
  /** Those of them that the partner has. */
  readonly partnerCalls: Set<string>;
  /** One of its calls that has ended was this one of a queue; it is written up when she is in no other any more. */
  toWriteUp: string | undefined;
}

const LOOK_EVERY_MS = 1000;

export class SeatBook {
  readonly #options: SeatBookOptions;
  /** Of the pair, in order: each dispatches some of the seats. */
  readonly nodes: readonly string[];
  readonly #seats: ReadonlyMap<string, SeatEntry>;
  readonly #byExtension: ReadonlyMap<string, TelephonySeat>;
  #callTakers: ReadonlyMap<string, TelephonyCallTaker>;
  readonly pins: PinLocks;
  /** Of which the queue has not heard yet. */
  readonly #untold = new Set<SeatEntry>();
  #isTogether = false;
  #isStopped = false;
  /** By home: the node that holds its service address, and dispatches its seats. */
  readonly #holders = new Map<string, string>();
  readonly #generations = new Map<string, number>();
  /** Seats whose phones are in a call to the house itself, such as `*13`. */
  readonly #dialling = { here: [] as readonly string[], atPartner: [] as readonly string[] };

  constructor(options: SeatBookOptions) {
    this.#options = options;
    const { telephony, clock, node, partner, listener } = options;
    this.nodes = partner === undefined ? [node] : [node, partner].toSorted();
    this.#seats = new Map(
      telephony.seats.map((seat) => [
        seat.id,
        {
          seat,
          bindings: [],
          partnerBindings: [],
          toWriteUp: undefined,
          home: this.#homeOf(seat),
          state: openSeat(seat.id, clock.wallMs()),
          calls: new Set<string>(),
          partnerCalls: new Set<string>(),
        },
      ]),
    );
    this.#byExtension = new Map(telephony.seats.map((seat) => [seat.extension, seat]));
    this.#callTakers = new Map(telephony.callTakers.map((one) => [one.id, one]));
    this.pins = new PinLocks({
      rules: telephony.pinRules,
      clock,
      onKeep: (id, attempts) => {
        listener.onPinAttempts(id, attempts);
      },
      onTell: (id, attempts) => {
        listener.onTell({ kind: 'pinAttempts', id, attempts });
      },
    });
  }

  start(): void {
    for (const entry of this.#seats.values()) this.#tellQueue(entry);
    void this.#watch();
  }

  stop(): void {
    this.#isStopped = true;
  }

  onClockSet(byMs: number): void {
    this.pins.onClockSet(byMs);
    for (const entry of this.#seats.values()) {
      const { bindings, partnerBindings, state } = entry;
      Object.assign(entry, moveTimes({ bindings, partnerBindings, state }, byMs));
      this.#keep(entry);
    }
  }

  /** Who is not there any more leaves his seat, after the call if he is in one. */
  setPeople({ callTakers, seats }: Telephony): void {
    const textOf = (entry: SeatEntry): string => JSON.stringify(this.#factsOf(entry));
    const before = new Map([...this.#seats].map(([id, entry]) => [id, textOf(entry)]));
    this.#callTakers = new Map(callTakers.map((one) => [one.id, one]));
    for (const seat of seats) {
      const entry = this.#seats.get(seat.id);
      if (entry === undefined) continue;
      entry.seat = seat;
      const { callTakerId } = entry.state;
      const isGone = callTakerId !== undefined && !this.#callTakers.has(callTakerId);
      if (isGone && this.#isOurs(entry)) this.#apply(entry, { kind: 'logout' });
      if (before.get(seat.id) !== textOf(entry)) this.#tellQueue(entry);
    }
  }

  /**
   * As the process before has left it, unless its phone has registered or somebody has logged in since; who is in a call
   * that does not go on is found by `settle`.
   */
  restore(seatId: string, { bindings, partnerBindings = [], state }: KeptSeat): void {
    const entry = this.#seats.get(seatId);
    if (entry === undefined || state.seatId !== seatId) return;
    const isNew = ({ uri }: Binding): boolean => entry.bindings.every((one) => one.uri !== uri);
    entry.bindings = [...entry.bindings, ...bindings.filter(isNew)];
    if (entry.partnerBindings.length === 0) entry.partnerBindings = partnerBindings;
    if (entry.state.name === 'loggedOut') entry.state = state;
    // What has been noted of the seat since is on its way into live state, and would take the place of this.
    this.#keep(entry);
    this.#tellQueue(entry);
  }

  /** As the partner has left it, which is gone: only if it has not told a newer state over the link. */
  inherit(seatId: string, { bindings, state }: KeptSeat): void {
    const entry = this.#seats.get(seatId);
    if (entry === undefined || state.seatId !== seatId) return;
    if (bindings.length > entry.partnerBindings.length) entry.partnerBindings = bindings;
    if (
      this.#isOurs(entry) &&
      entry.home !== this.#options.node &&
      state.sinceWallMs > entry.state.sinceWallMs
    )
      entry.state = state;
    // From now on it stands in this node's own live state: nobody reads the partner's again (rule 11).
    this.#keep(entry);
    this.#tellQueue(entry);
  }

  /** All calls that go on are known: whoever is in none of them is free. */
  settle(): void {
    this.#forgetCallsOfDead();
    for (const entry of this.#seats.values()) {
      const { callId, name } = entry.state;
      if (this.#isOurs(entry) && name === 'talking' && entry.calls.size === 0)
        this.#apply(entry, { kind: 'callEnded', callId: callId ?? '', needsWrapUp: false });
    }
  }

  /** Everything that the partner has to know of seats. */
  *tellAll(): Iterable<SeatMessage> {
    for (const entry of this.#seats.values()) {
      const { seat, bindings, partnerBindings } = entry;
      const seatId = seat.id;
      if (bindings.length > 0) yield { kind: 'bindings', seatId, bindings };
      if (partnerBindings.length > 0) yield { kind: 'yourBindings', seatId, bindings: partnerBindings };
      yield* this.#tellOne(entry);
    }
    for (const [id, attempts] of this.pins.all) yield { kind: 'pinAttempts', id, attempts };
  }

  /** Its state, by who dispatches it; and that it is in calls of ours. */
  *#tellOne(entry: SeatEntry): Iterable<SeatMessage> {
    const { seat, calls, partnerCalls } = entry;
    const seatId = seat.id;
    if (this.#isOurs(entry)) {
      yield this.#stateOf(entry);
      return;
    }
    for (const callId of calls) if (!partnerCalls.has(callId)) yield { kind: 'seatBusy', seatId, callId };
  }

  onPartner(
    message: Extract<
      SeatMessage,
      { kind: 'seatState' | 'bindings' | 'yourBindings' | 'seatBusy' | 'seatFree' }
    >,
  ): void {
    const entry = this.#seats.get(message.seatId);
    if (entry === undefined) return;
    switch (message.kind) {
      case 'bindings': {
        const before = entry.partnerBindings;
        entry.partnerBindings = message.bindings;
        this.#tellQueue(entry);
        this.#doubtNew(entry, before, message.bindings);
        break;
      }
      case 'yourBindings':
        if (entry.bindings.length > 0) break;
        entry.bindings = message.bindings;
        this.#keep(entry);
        this.#tellQueue(entry);
        break;
      case 'seatState':
        // A node that has just started does not know yet that its address is elsewhere.
        if (!this.#isOurs(entry) || message.generation > this.#generationOf(entry.home))
          this.#mirror(entry, message.state);
        break;
      case 'seatBusy':
        // Told before the partner knew that the call has come here.
        if (!this.#options.isOurCall(message.callId)) this.callBegan(message.seatId, message.callId, true);
        break;
      case 'seatFree':
        this.callEnded(message.seatId, message.callId, message.needsWrapUp);
    }
  }

  /** The partner has told all its calls: a seat is in no others of its. */
  forgetPartnerCalls(told: ReadonlySet<string>): void {
    for (const { seat, partnerCalls } of this.#seats.values())
      for (const callId of partnerCalls) {
        if (!told.has(callId)) this.callEnded(seat.id, callId, false);
      }
  }

  /** @param holder the node that has the service address of `home` now, and with it dispatches its seats */
  setHolder(home: string, holder: string, generation: number): void {
    this.#generations.set(home, generation);
    if (this.#holderOf(home) === holder) return;
    const { node, listener, log } = this.#options;
    log.warn({ home, holder }, 'its seats are dispatched by');
    this.#holders.set(home, holder);
    this.together(() => {
      this.#changeHolder(home, holder === node);
    });
    // What it has told of them, and of calls that were still ours, was not believed.
    if (holder !== node) listener.onTell({ kind: 'again' });
  }

  /** This node has the service address of `home`. */
  isHolder(home: string): boolean {
    return this.#holderOf(home) === this.#options.node;
  }

  #changeHolder(home: string, isOurs: boolean): void {
    const { listener } = this.#options;
    for (const entry of this.#seats.values()) {
      if (entry.home !== home) continue;
      if (isOurs) {
        // Its dispatcher may have died before it knew of our call there.
        const [callId] = entry.calls;
        if (callId !== undefined) this.#apply(entry, { kind: 'callBegan', callId });
        this.#tellQueue(entry);
        // Until now it was kept as it was when this node had the seat last, if ever.
        this.#keep(entry);
      } else {
        // Its next dispatcher goes on from here.
        listener.onTell(this.#stateOf(entry));
        for (const message of this.#tellOne(entry)) listener.onTell(message);
      }
    }
  }

  /** Nobody else dispatches any: the partner has no address. */
  get areAllOurs(): boolean {
    return [...this.#seats.values()].every((entry) => this.#isOurs(entry));
  }

  /** This node says for whom the seat rings. */
  dispatches(seatId: string): boolean {
    const entry = this.#seats.get(seatId);
    return entry !== undefined && this.#isOurs(entry);
  }

  /** Of a partner that is silent and holds no address, no calls are left but those that were adopted. */
  #forgetCallsOfDead(): void {
    const { partner, isPartnerThere } = this.#options;
    const holdsAny = [...this.#seats.values()].some(({ home }) => this.#holderOf(home) === partner);
    if (!isPartnerThere() && !holdsAny) this.forgetPartnerCalls(new Set());
  }

  findByExtension(extension: string): TelephonySeat | undefined {
    return this.#byExtension.get(extension);
  }

  findSeat(seatId: string): TelephonySeat | undefined {
    return this.#seats.get(seatId)?.seat;
  }

  callTakerOf(seatId: string): string | undefined {
    return this.#seats.get(seatId)?.state.callTakerId;
  }

  /** SIP URIs: devices, and the flows of each. */
  devicesOf(seatId: string): readonly (readonly string[])[] {
    const entry = this.#seats.get(seatId);
    if (entry === undefined) return [];
    // A flow to this node is tried before one to the partner's.
    return planDevices([entry.bindings, entry.partnerBindings], this.#options.clock.wallMs());
  }

  /** States as the panel shows them. */
  list(): readonly ListedSeat[] {
    return [...this.#seats.values()].map((entry) => ({
      ...this.#factsOf(entry),
      extension: entry.seat.extension,
      isLeaving: entry.state.after === 'loggedOut',
      hasCallToNote: entry.state.unnotedCallId !== undefined,
    }));
  }

  /** @param seat of the user whose password was right */
  register(seat: TelephonySeat, request: RegisterRequest): RegisterAnswer {
    const entry = this.#seats.get(seat.id);
    if (entry === undefined) return { status: 404, contacts: [] };
    const { clock, log } = this.#options;
    const wasReachable = isReachable(entry, clock.wallMs());
    const before = entry.bindings;
    const { bindings, answer } = applyRegister(before, request, clock.wallMs(), DEFAULT_REGISTRAR_RULES);
    entry.bindings = bindings;
    // From where somebody calls who has stolen a password, nothing else says.
    for (const { uri } of bindings)
      if (!before.some((one) => one.uri === uri))
        log.info({ seat: seat.id, contact: uri, address: request.source.address }, 'phone registered');
    if (wasReachable !== isReachable(entry, clock.wallMs())) this.#tellQueue(entry);
    this.#keep(entry);
    this.#options.listener.onTell({ kind: 'bindings', seatId: seat.id, bindings });
    this.#doubtNew(entry, before, bindings);
    return answer;
  }

  /** A phone registers by the same Call-ID until it is started anew (RFC 3261 10.2). */
  #doubtNew({ seat }: SeatEntry, before: readonly Binding[], now: readonly Binding[]): void {
    const known = new Set(before.map(({ sipCallId }) => sipCallId));
    if (now.some(({ sipCallId }) => !known.has(sipCallId))) this.#options.listener.onPhoneInDoubt(seat.id);
  }

  /** What a call-taker dialled, here or at the partner. Never rejects. */
  async command(seatId: string, command: FeatureCommand): Promise<CommandOutcome> {
    const entry = this.#seats.get(seatId);
    return entry !== undefined && this.#isOurs(entry) ? this.#command(entry, command) : 'notNow';
  }

  async #command(entry: SeatEntry, command: FeatureCommand): Promise<CommandOutcome> {
    if (command.kind === 'login') return this.#login(entry, command.callTakerId, command.pin);
    if (entry.state.callTakerId === undefined) return 'notLoggedIn';
    const { notReadyReasons, dispositions } = this.#options.telephony;
    switch (command.kind) {
      case 'logout':
        this.#apply(entry, { kind: 'logout' });
        return 'loggedOut';
      case 'ready':
        this.#apply(entry, { kind: 'ready' });
        return 'readyOk';
      case 'notReady':
        if (command.reason !== '' && !isListed(command.reason, notReadyReasons)) return 'unknownCode';
        this.#apply(entry, { kind: 'notReady', reason: command.reason });
        return 'notReadyOk';
      case 'disposition': {
        const { unnotedCallId, callId = unnotedCallId } = entry.state;
        if (callId === undefined) return 'nothingToNote';
        if (!isListed(command.code, dispositions)) return 'unknownCode';
        this.#apply(entry, { kind: 'disposition', callId, code: command.code });
        return 'dispositionOk';
      }
      case 'emergency':
        return 'notLoggedIn';
    }
  }

  /** It did not answer so often that the queue sets it to not ready. */
  setSilent(seatId: string): void {
    const entry = this.#seats.get(seatId);
    if (entry !== undefined) this.#apply(entry, { kind: 'notReady', reason: 'noAnswer' });
  }

  /** All seats whose phones are in a call to the house itself: until it is over they could not take a caller. */
  setDialling(where: 'here' | 'atPartner', seatIds: readonly string[]): void {
    const before = this.#dialling[where];
    this.#dialling[where] = seatIds;
    this.together(() => {
      for (const entry of this.#seats.values())
        if (before.includes(entry.seat.id) !== seatIds.includes(entry.seat.id)) this.#tellQueue(entry);
    });
  }

  /** In a call, here or at the partner. */
  isBusy(seatId: string): boolean {
    const entry = this.#seats.get(seatId);
    return entry !== undefined && (entry.calls.size > 0 || entry.state.name === 'talking');
  }

  callBegan(seatId: string, callId: string, isPartners = false): void {
    const entry = this.#seats.get(seatId);
    if (entry === undefined) return;
    entry.calls.add(callId);
    if (isPartners) entry.partnerCalls.add(callId);
    else entry.partnerCalls.delete(callId);
    if (this.#isOurs(entry)) this.#apply(entry, { kind: 'callBegan', callId });
    else if (!isPartners) this.#options.listener.onTell({ kind: 'seatBusy', seatId, callId });
  }

  callEnded(seatId: string, callId: string, needsWrapUp: boolean): void {
    const entry = this.#seats.get(seatId);
    if (entry?.calls.delete(callId) !== true) return;
    const isPartners = entry.partnerCalls.delete(callId);
    if (!this.#isOurs(entry)) {
      if (!isPartners) this.#options.listener.onTell({ kind: 'seatFree', seatId, callId, needsWrapUp });
      return;
    }
    if (needsWrapUp) entry.toWriteUp = callId;
    const [goesOn] = entry.calls;
    if (goesOn !== undefined) {
      // A consultation, or the call that was transferred: the seat is not free in between. What is noted is of the patient.
      entry.state = { ...entry.state, callId: entry.toWriteUp ?? goesOn };
      return;
    }
    this.#apply(entry, {
      kind: 'callEnded',
      callId: entry.state.callId ?? callId,
      needsWrapUp: entry.toWriteUp !== undefined,
    });
    entry.toWriteUp = undefined;
  }

  /** The call goes on at the partner, which tells of it: the seat is in it all the same. */
  callLeft(callId: string): void {
    for (const { calls, partnerCalls } of this.#seats.values()) {
      calls.delete(callId);
      partnerCalls.delete(callId);
    }
  }

  /** The call is over, whatever became of it: no seat is in it any more. */
  callClosed(callId: string): void {
    for (const { seat, calls } of this.#seats.values())
      if (calls.has(callId)) this.callEnded(seat.id, callId, false);
  }

  async #login(entry: SeatEntry, callTakerId: string, pin: string): Promise<CommandOutcome> {
    const { log } = this.#options;
    const ids = [`person:${callTakerId}`, `seat:${entry.seat.id}`];
    const known = this.#callTakers.get(callTakerId);
    if (!this.pins.begin(ids)) {
      log.warn({ seat: entry.seat.id, callTaker: callTakerId }, 'login is locked');
      return 'loginLocked';
    }
    const isRight = known !== undefined && (await isPinRight(pin, known.pinHash));
    if (isRight) this.pins.succeed(ids);
    else {
      log.warn({ seat: entry.seat.id, callTaker: callTakerId }, 'wrong PIN');
      return 'loginWrong';
    }
    // Also one that began when nobody was logged in: the queue would take the seat for free.
    if (entry.state.name === 'talking' || entry.calls.size > 0) {
      this.#options.listener.onPhoneInDoubt(entry.seat.id);
      return 'inCall';
    }
    this.#leaveOtherSeats(entry, callTakerId);
    this.#apply(entry, { kind: 'login', callTakerId });
    return 'loginOk';
  }

  /** A person sits at one seat. */
  #leaveOtherSeats(entry: SeatEntry, callTakerId: string): void {
    for (const other of this.#seats.values())
      if (other !== entry && other.state.callTakerId === callTakerId && this.#isOurs(other))
        this.#apply(other, { kind: 'logout' });
  }

  /** Who has logged in at the partner since leaves his seat here. */
  #mirror(entry: SeatEntry, state: CallTakerState): void {
    const before = entry.state;
    entry.state = state;
    // Whoever dispatches a seat does not tell when his own calls there are over.
    for (const callId of entry.partnerCalls) entry.calls.delete(callId);
    entry.partnerCalls.clear();
    this.#options.listener.onMirrored();
    // A node that has just started hears of its own seats what the next one would need.
    if (this.#isOurs(entry)) this.#keep(entry);
    const { callTakerId } = state;
    if (callTakerId === undefined || callTakerId === before.callTakerId) return;
    const isOlder = [...this.#seats.values()].every(
      (other) => other.state.callTakerId !== callTakerId || other.state.sinceWallMs <= state.sinceWallMs,
    );
    if (isOlder) this.#leaveOtherSeats(entry, callTakerId);
  }

  #homeOf(seat: TelephonySeat): string {
    const isOfHospital = this.#options.isStandby && !this.nodes.includes(seat.dispatchNode ?? '');
    return homeOfSeat(isOfHospital ? { extension: seat.extension } : seat, this.nodes);
  }

  #isOurs({ home }: SeatEntry): boolean {
    return this.isHolder(home);
  }

  #holderOf(home: string): string {
    return this.#holders.get(home) ?? home;
  }

  #apply(entry: SeatEntry, event: CallTakerEvent): void {
    const { clock, telephony } = this.#options;
    const { wrapUpMs } = telephony;
    const { state, effects } = nextCallTakerState(entry.state, event, clock.wallMs(), { wrapUpMs });
    const hasChanged = entry.state !== state;
    entry.state = state;
    if (hasChanged) this.#keep(entry);
    for (const effect of effects) this.#run(entry, effect, event);
  }

  #run(entry: SeatEntry, effect: CallTakerEffect, cause: CallTakerEvent): void {
    const { listener, log } = this.#options;
    switch (effect.kind) {
      case 'seatChanged': {
        // What calls do to a seat stands in their records.
        const level = ['callBegan', 'callEnded', 'tick'].includes(cause.kind) ? 'debug' : 'info';
        log[level]({ seat: entry.seat.id, state: effect.state, reason: effect.reason }, 'seat changed');
        this.#tellQueue(entry);
        break;
      }
      case 'dispositionNoted':
        listener.onDisposition(effect.callId, effect.code);
        break;
      case 'dispositionMissing':
        listener.onDisposition(effect.callId, undefined);
        break;
      case 'ignored':
        log.debug({ seat: entry.seat.id, event: effect.event, why: effect.why }, 'nothing to do');
        break;
    }
  }

  #keep(entry: SeatEntry): void {
    const { seat, bindings, partnerBindings, state } = entry;
    this.#options.listener.onKeep(seat.id, { bindings, partnerBindings, state });
    if (this.#isOurs(entry)) this.#options.listener.onTell(this.#stateOf(entry));
  }

  #stateOf({ seat, state, home }: SeatEntry): SeatMessage {
    return { kind: 'seatState', seatId: seat.id, state, generation: this.#generationOf(home) };
  }

  #generationOf(home: string): number {
    return this.#generations.get(home) ?? 0;
  }

  /** The partner's queue tells of its own. */
  #tellQueue(entry: SeatEntry): void {
    this.#untold.add(entry);
    if (!this.#isTogether) this.#tellQueueAll();
  }

  #tellQueueAll(): void {
    const seats = [...this.#untold]
      .filter((entry) => this.#isOurs(entry))
      .map((entry) => this.#factsForQueue(entry));
    this.#untold.clear();
    if (seats.length > 0) this.#options.listener.onSeats(seats);
  }

  /** The queue hears of all that changes as of one thing. */
  together(change: () => void): void {
    if (this.#isTogether) {
      change();
      return;
    }
    this.#isTogether = true;
    try {
      change();
    } finally {
      this.#isTogether = false;
      this.#tellQueueAll();
    }
  }

  /** An emergency may ring while somebody dials a code, as it does at whoever is not ready. */
  #factsForQueue(entry: SeatEntry): SeatFacts {
    const facts = this.#factsOf(entry);
    const { here, atPartner } = this.#dialling;
    const isDialling = [...here, ...atPartner].includes(facts.seatId);
    return isDialling && facts.state === 'ready' ? { ...facts, state: 'notReady' } : facts;
  }

  #factsOf(entry: SeatEntry): SeatFacts {
    const { seat, state, home } = entry;
    const { clock } = this.#options;
    const person = state.callTakerId === undefined ? undefined : this.#callTakers.get(state.callTakerId);
    const departments = person?.departments.length ? person.departments : seat.departments;
    const skills = new Set([...seat.skills, ...(person?.skills ?? [])]);
    return {
      seatId: seat.id,
      callTakerId: state.callTakerId,
      state: state.name,
      reason: state.reason,
      departmentIds: departments,
      skills: Object.fromEntries([...skills].map((skill) => [skill, 1])),
      takesEmergencies: seat.takesEmergencies,
      isReachable: isReachable(entry, clock.wallMs()),
      dispatchNode: this.#holderOf(home),
    };
  }

  /** Wrap-ups end and registrations lapse by time alone. */
  async #watch(): Promise<void> {
    const { clock } = this.#options;
    while (!this.#isStopped) {
      await clock.sleep(LOOK_EVERY_MS);
      for (const entry of this.#seats.values()) this.#look(entry, clock.wallMs());
    }
  }

  #look(entry: SeatEntry, nowWallMs: number): void {
    if (entry.state.wrapUpUntilWallMs !== undefined && this.#isOurs(entry))
      this.#apply(entry, { kind: 'tick' });
    const { bindings, partnerBindings } = entry;
    entry.bindings = liveBindings(bindings, nowWallMs);
    entry.partnerBindings = liveBindings(partnerBindings, nowWallMs);
    const left = entry.bindings.length + entry.partnerBindings.length;
    if (left === bindings.length + partnerBindings.length) return;
    this.#options.log.info({ seat: entry.seat.id, left }, 'registration has lapsed');
    this.#tellQueue(entry);
    this.#options.listener.onPhoneInDoubt(entry.seat.id);
  }
}

/** A house without a list takes every code. */
function isListed(code: string, list: readonly { readonly code: string }[]): boolean {
  return list.length === 0 || list.some((one) => one.code === code);
}

function isReachable({ bindings, partnerBindings }: SeatEntry, nowWallMs: number): boolean {
  return [bindings, partnerBindings].some((some) => liveBindings(some, nowWallMs).length > 0);
}
