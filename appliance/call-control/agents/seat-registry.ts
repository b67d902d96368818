/**
 * This node's view of the site's seats: where their phones are registered, which agent is logged in, and the agent's
 * state. It makes no decisions itself; it runs the registrar, the agent state machine and the PIN rules, and reports
 * every change to the ACD.
 */
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { Log } from '#cluster/base/log.js';
import { dispatchNodeOfSeat } from '#firmware-config/derive/dispatch-settings.js';
import type { Telephony, TelephonyAgent, TelephonySeat } from '#cluster/schema/telephony.js';
import { AgentCommands, type CommandOutcome } from './agent-commands.js';
import { planDevices, usableBindings, type Binding } from './model/bindings.js';
import {
  nextAgentState,
  openSeat,
  type AgentEffect,
  type AgentEvent,
  type AgentState,
} from './model/agent-state.js';
import { findEndedState, loginOf, withLoginRevision } from './model/login.js';
import type { FeatureCommand } from '../routing/model/feature-codes.js';
import type { RegisterAnswer, RegisterRequest } from '../ports/signalling-port.js';
import { shiftTimestamps } from '../calls/model/clock-offset.js';
import { PinLocks } from './pin-lockout.js';
import type { SeatUpdate } from '../acd/model/seat.js';
import type { PersistedSeat } from './model/stored-seat.js';
import type { SeatMessage } from './model/seat-messages.js';
import { newSeatEntry, type SeatEntry } from './seat-entry.js';
import type { SeatListener } from './seat-listener.js';
import { isReachable, SeatRegistrar } from './seat-registrar.js';
import { StoredLogins } from './stored-logins.js';

export type { CommandOutcome };

export interface SeatRegistryOptions {
  readonly telephony: Telephony;
  readonly node: string;
  /** If undefined, this node dispatches all seats. */
  readonly partner: string | undefined;
  readonly isPartnerUp: () => boolean;
  /** Whether the call is on this node. */
  readonly isOurCall: (callId: string) => boolean;
  readonly clock: Clock;
  readonly log: Log;
  readonly listener: SeatListener;
}

export interface ListedSeat extends SeatUpdate {
  readonly extension: string;
  readonly stateSinceWallMs: number;
  /** The agent will be logged out when the call ends. */
  readonly isLeaving: boolean;
  /** The last queue call has no disposition yet. */
  readonly hasCallToNote: boolean;
  /** The current call, or the call in wrap-up. */
  readonly callId: string | undefined;
}

const POLL_INTERVAL_MS = 1000;

export class SeatRegistry {
  readonly #options: SeatRegistryOptions;
  /** The sorted IDs of the pair's nodes; each dispatches some of the seats. */
  readonly nodes: readonly string[];
  readonly #seats: Map<string, SeatEntry>;
  #byExtension: ReadonlyMap<string, TelephonySeat>;
  #agents: ReadonlyMap<string, TelephonyAgent>;
  readonly pins: PinLocks;
  readonly registrar: SeatRegistrar;
  readonly logins: StoredLogins;
  readonly #commands: AgentCommands;
  /** Seats with changes that have not been reported to the ACD yet. */
  readonly #unreported = new Set<SeatEntry>();
  #isBatching = false;
  readonly #stopping = new AbortController();
  /** The node that holds each service address and dispatches its seats, keyed by home node ID. */
  readonly #holders = new Map<string, string>();
  readonly #generations = new Map<string, number>();
  /** Seats that are in a feature-code call, such as `*13`. */
  readonly #dialling = { here: [] as readonly string[], atPartner: [] as readonly string[] };

  constructor(options: SeatRegistryOptions) {
    this.#options = options;
    const { telephony, clock, node, partner, listener, log } = options;
    this.nodes = partner === undefined ? [node] : [node, partner].toSorted();
    this.#seats = new Map(telephony.seats.map((seat) => [seat.id, this.#openEntry(seat)]));
    this.#byExtension = new Map(telephony.seats.map((seat) => [seat.extension, seat]));
    this.#agents = new Map(telephony.agents.map((one) => [one.id, one]));
    this.pins = new PinLocks({
      rules: telephony.pinRules,
      clock,
      onPersist: (id, attempts) => {
        listener.onPinAttempts(id, attempts);
      },
      onPublish: (id, attempts) => {
        listener.onPublish({ kind: 'pinAttempts', id, attempts });
      },
    });
    const persist = this.#persist.bind(this);
    const notifyAcd = this.#notifyAcd.bind(this);
    const apply = this.#apply.bind(this);
    const leaveOtherSeats = this.#leaveOtherSeats.bind(this);
    const findAgent = (agentId: string): TelephonyAgent | undefined => this.#agents.get(agentId);
    this.registrar = new SeatRegistrar({
      entries: () => this.#seats.values(),
      findEntry: (seatId) => this.#seats.get(seatId),
      persist,
      notifyAcd,
      listener,
      clock,
      log,
    });
    this.#commands = new AgentCommands({
      telephony,
      pins: this.pins,
      findAgent,
      apply,
      leaveOtherSeats,
      listener,
      log,
    });
    this.logins = new StoredLogins({
      entries: this.#seats,
      isOurs: this.#isOurs.bind(this),
      isBusy: this.isBusy.bind(this),
      findAgent,
      apply,
      leaveOtherSeats,
      persist,
      notifyAcd,
      listener,
      clock,
      log,
    });
  }

  start(): void {
    for (const entry of this.#seats.values()) this.#notifyAcd(entry);
    this.#watch();
  }

  /** Reports every seat to the ACD again. */
  reportAll(): void {
    this.batch(() => {
      for (const entry of this.#seats.values()) this.#notifyAcd(entry);
    });
  }

  stop(): void {
    this.#stopping.abort();
  }

  onClockSet(byMs: number): void {
    this.pins.onClockSet(byMs);
    for (const entry of this.#seats.values()) {
      const { bindings, partnerBindings, state } = entry;
      Object.assign(entry, shiftTimestamps({ bindings, partnerBindings, state }, byMs));
      this.#persist(entry);
    }
  }

  #openEntry(seat: TelephonySeat): SeatEntry {
    return newSeatEntry(seat, this.#homeNodeIdOf(seat), this.#options.clock.wallMs());
  }

  /** Applies new seats and agents. A removed agent is logged out, after the current call if there is one. */
  setStaff({ agents, seats }: Telephony): void {
    const textOf = (entry: SeatEntry): string => JSON.stringify(this.#seatUpdateOf(entry));
    const before = new Map([...this.#seats].map(([id, entry]) => [id, textOf(entry)]));
    const kept = new Set(seats.map(({ id }) => id));
    for (const entry of this.#seats.values()) if (!kept.has(entry.seat.id)) this.#remove(entry);
    this.#agents = new Map(agents.map((one) => [one.id, one]));
    this.#byExtension = new Map(seats.map((seat) => [seat.extension, seat]));
    const unsynced: SeatEntry[] = [];
    this.batch(() => {
      for (const seat of seats) {
        const entry = this.#seats.get(seat.id) ?? this.#openEntry(seat);
        const wasOurs = this.#isOurs(entry);
        this.#seats.set(seat.id, Object.assign(entry, { seat, homeNodeId: this.#homeNodeIdOf(seat) }));
        const hasMoved = wasOurs !== this.#isOurs(entry);
        if (hasMoved) this.#changeHolder(entry);
        if (hasMoved || !before.has(seat.id)) unsynced.push(entry);
        const { agentId } = entry.state;
        const isGone = agentId !== undefined && !this.#agents.has(agentId);
        if (isGone && this.#isOurs(entry)) this.#apply(entry, { kind: 'logout' });
        if (before.get(seat.id) !== textOf(entry)) this.#notifyAcd(entry);
      }
    });
    // The partner may have applied the change first, and what it reported about these seats was then ignored.
    if (unsynced.length > 0) this.#options.listener.onPublish({ kind: 'again' });
  }

  /** Logs the agent out and forgets the seat. A call that it is in continues. */
  #remove(entry: SeatEntry): void {
    const { clock, listener } = this.#options;
    const { seat, state } = entry;
    const loggedOut = withLoginRevision(state, openSeat(seat.id, clock.wallMs()), clock.wallMs());
    if (state.agentId !== undefined && this.#isOurs(entry)) listener.onLogin(loginOf(loggedOut));
    Object.assign(entry, { bindings: [], partnerBindings: [], state: loggedOut });
    // The partner's ACD may have removed the seat already, and must not get it back as one that can ring.
    this.#notifyAcd(entry);
    this.#seats.delete(seat.id);
    listener.onRemoved(seat.id);
  }

  /**
   * Restores a seat from the previous process, keeping any registration or login made since. `settle` later frees seats
   * whose calls did not resume.
   */
  restore(seatId: string, { bindings, partnerBindings = [], state }: PersistedSeat): void {
    const entry = this.#seats.get(seatId);
    if (entry === undefined || state.seatId !== seatId) return;
    const isNew = ({ uri }: Binding): boolean => entry.bindings.every((one) => one.uri !== uri);
    entry.bindings = [...entry.bindings, ...bindings.filter(isNew)];
    if (entry.partnerBindings.length === 0) entry.partnerBindings = partnerBindings;
    if (entry.state.name === 'loggedOut') entry.state = state;
    // Persist the merged state; otherwise a pending write made before the restore would overwrite it in live state.
    this.#persist(entry);
    this.#notifyAcd(entry);
  }

  /** Merges a seat from the failed partner's live state, unless a newer state has arrived over the link. */
  inherit(seatId: string, { bindings, state }: PersistedSeat): void {
    const entry = this.#seats.get(seatId);
    if (entry === undefined || state.seatId !== seatId) return;
    if (bindings.length > entry.partnerBindings.length) entry.partnerBindings = bindings;
    if (
      this.#isOurs(entry) &&
      entry.homeNodeId !== this.#options.node &&
      state.sinceWallMs > entry.state.sinceWallMs
    )
      entry.state = state;
    // Persist the seat in this node's own live state, because the partner's is not read again (rule 11).
    this.#persist(entry);
    this.#notifyAcd(entry);
  }

  /** Frees every seat that is in no call. Call this once all active calls are known. */
  settle(): void {
    this.#dropFailedPartnerCalls();
    for (const entry of this.#seats.values()) {
      const { callId, name } = entry.state;
      if (this.#isOurs(entry) && name === 'talking' && entry.calls.size === 0)
        this.#apply(entry, { kind: 'callEnded', callId: callId ?? '', needsWrapUp: false });
    }
  }

  /** Yields all seat state for a full resync with the partner. */
  *publishAll(): Iterable<SeatMessage> {
    for (const entry of this.#seats.values()) {
      const { seat, bindings, partnerBindings } = entry;
      const seatId = seat.id;
      if (bindings.length > 0) yield { kind: 'bindings', seatId, bindings };
      if (partnerBindings.length > 0) yield { kind: 'yourBindings', seatId, bindings: partnerBindings };
      yield* this.#seatMessages(entry);
    }
    for (const [id, attempts] of this.pins.all) yield { kind: 'pinAttempts', id, attempts };
  }

  /** Yields the seat's state if this node dispatches it, otherwise the local calls that it is in. */
  *#seatMessages(entry: SeatEntry): Iterable<SeatMessage> {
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
      case 'bindings':
        this.registrar.setPartnerBindings(entry, message.bindings);
        if (message.isUnreached !== undefined)
          this.registrar.setUnreached(entry.seat.id, message.isUnreached);
        break;
      case 'yourBindings':
        this.registrar.restoreFromPartner(entry, message.bindings);
        break;
      case 'seatState':
        // A node that has just started may not know yet that its address has moved.
        if (!this.#isOurs(entry) || message.generation > this.#generationOf(entry.homeNodeId))
          this.#mirror(entry, message.state);
        break;
      case 'seatBusy':
        // Ignore a message sent before the partner knew that the call had moved here.
        if (!this.#options.isOurCall(message.callId)) this.callBegan(message.seatId, message.callId, true);
        break;
      case 'seatFree':
        this.callEnded(message.seatId, message.callId, message.needsWrapUp);
    }
  }

  /** Removes seats from any partner call that the partner did not report in its full resync. */
  forgetPartnerCalls(reportedCallIds: ReadonlySet<string>): void {
    for (const { seat, partnerCalls } of this.#seats.values())
      for (const callId of partnerCalls) {
        if (!reportedCallIds.has(callId)) this.callEnded(seat.id, callId, false);
      }
  }

  /**
   * Records who holds a service address.
   * @param holder The node that holds the address of `homeNodeId` and therefore dispatches its seats.
   */
  setHolder(homeNodeId: string, holder: string, generation: number): void {
    this.#generations.set(homeNodeId, generation);
    if (this.#holderOf(homeNodeId) === holder) return;
    const { node, listener, log } = this.#options;
    log.warn({ homeNodeId, holder }, 'seat dispatch moved to the holder of the service address');
    this.#holders.set(homeNodeId, holder);
    this.batch(() => {
      for (const entry of this.#seats.values())
        if (entry.homeNodeId === homeNodeId) this.#changeHolder(entry);
    });
    // Request a resync, because the partner's earlier updates about these seats and calls were ignored.
    if (holder !== node) listener.onPublish({ kind: 'again' });
  }

  /** Whether this node holds the service address of `homeNodeId`. */
  isHolder(homeNodeId: string): boolean {
    return this.#holderOf(homeNodeId) === this.#options.node;
  }

  #changeHolder(entry: SeatEntry): void {
    const { listener } = this.#options;
    if (this.#isOurs(entry)) {
      // The previous dispatching node may have failed before it learned of our call on this seat.
      const [callId] = entry.calls;
      if (callId !== undefined) this.#apply(entry, { kind: 'callBegan', callId });
      this.#notifyAcd(entry);
      // The persisted state dates from when this node last dispatched the seat, if it ever did.
      this.#persist(entry);
    } else {
      // Send the current state to the node that dispatches the seat from now on.
      listener.onPublish(this.#stateOf(entry));
      for (const message of this.#seatMessages(entry)) listener.onPublish(message);
    }
  }

  /** Whether this node dispatches all seats, i.e. the partner holds no address. */
  get areAllOurs(): boolean {
    return [...this.#seats.values()].every((entry) => this.#isOurs(entry));
  }

  /** Whether this node decides which calls the seat is offered. */
  dispatches(seatId: string): boolean {
    const entry = this.#seats.get(seatId);
    return entry !== undefined && this.#isOurs(entry);
  }

  /** A partner that is down and holds no address has no calls left except those adopted here. */
  #dropFailedPartnerCalls(): void {
    const { partner, isPartnerUp } = this.#options;
    const holdsAny = [...this.#seats.values()].some(
      ({ homeNodeId }) => this.#holderOf(homeNodeId) === partner,
    );
    if (!isPartnerUp() && !holdsAny) this.forgetPartnerCalls(new Set());
  }

  findByExtension(extension: string): TelephonySeat | undefined {
    return this.#byExtension.get(extension);
  }

  findSeat(seatId: string): TelephonySeat | undefined {
    return this.#seats.get(seatId)?.seat;
  }

  agentOf(seatId: string): string | undefined {
    return this.#seats.get(seatId)?.state.agentId;
  }

  findLastCallId(seatId: string): string | undefined {
    return this.#seats.get(seatId)?.state.lastCallId;
  }

  /** Returns the departments of the seat's agent or, if the agent has none, of the seat. */
  departmentsOf(seatId: string): readonly string[] {
    const entry = this.#seats.get(seatId);
    return entry === undefined ? [] : this.#departmentsOf(entry);
  }

  /** Returns the seat's SIP URIs, grouped by device. */
  devicesOf(seatId: string): readonly (readonly string[])[] {
    const entry = this.#seats.get(seatId);
    if (entry === undefined) return [];
    return this.registrar.devicesOf(entry);
  }

  /** Returns the URIs that are registered with this node, grouped by device. */
  ownDevicesOf(seatId: string): readonly (readonly string[])[] {
    return planDevices([this.#seats.get(seatId)?.bindings ?? []], this.#options.clock.wallMs());
  }

  /** Returns the seat's usable registrations with this node. */
  ownBindingsOf(seatId: string): readonly Binding[] {
    return usableBindings(this.#seats.get(seatId)?.bindings ?? [], this.#options.clock.wallMs());
  }

  countReady(): number {
    const nowWallMs = this.#options.clock.wallMs();
    return [...this.#seats.values()].filter(
      (entry) => entry.state.name === 'ready' && isReachable(entry, nowWallMs),
    ).length;
  }

  /** Lists the seats' states for the panel. */
  list(): readonly ListedSeat[] {
    return [...this.#seats.values()].map((entry) => ({
      ...this.#seatUpdateOf(entry),
      extension: entry.seat.extension,
      stateSinceWallMs: entry.state.sinceWallMs,
      isLeaving: entry.state.after === 'loggedOut',
      hasCallToNote: entry.state.pendingDispositionCallId !== undefined,
      callId: entry.state.callId,
    }));
  }

  /**
   * Applies a REGISTER.
   * @param seat The seat of the authenticated user.
   */
  register(seat: TelephonySeat, request: RegisterRequest): RegisterAnswer {
    const entry = this.#seats.get(seat.id);
    if (entry === undefined) return { status: 404, contacts: [] };
    return this.registrar.register(entry, request);
  }

  /** Executes a command that an agent dialled on this node or the partner. Never rejects. */
  async command(seatId: string, command: FeatureCommand): Promise<CommandOutcome> {
    const entry = this.#seats.get(seatId);
    return entry !== undefined && this.#isOurs(entry) ? this.#commands.execute(entry, command) : 'notNow';
  }

  /** Sets a seat to not ready after the ACD has counted too many missed calls. */
  setNotReadyAfterMisses(seatId: string): void {
    const entry = this.#seats.get(seatId);
    if (entry !== undefined) this.#apply(entry, { kind: 'notReady', reason: 'noAnswer' });
  }

  /** Sets the seats that are in a feature-code call and so cannot take a caller until it ends. */
  setDialling(where: 'here' | 'atPartner', seatIds: readonly string[]): void {
    const before = this.#dialling[where];
    this.#dialling[where] = seatIds;
    this.batch(() => {
      for (const entry of this.#seats.values())
        if (before.includes(entry.seat.id) !== seatIds.includes(entry.seat.id)) this.#notifyAcd(entry);
    });
  }

  /** Whether the seat is in a call on either node. */
  isBusy(seatId: string, leftCallId = ''): boolean {
    const entry = this.#seats.get(seatId);
    if (entry === undefined) return false;
    // A partner that dispatches the seat may not have heard yet that it has left a call of this node.
    return entry.calls.size > 0 || (entry.state.name === 'talking' && entry.state.callId !== leftCallId);
  }

  /** Whether this is known to be the oldest of the calls that the seat is in. It is unknown without a login. */
  isFirstCall(seatId: string, callId: string): boolean {
    return this.#seats.get(seatId)?.state.callId === callId;
  }

  /** Whether the oldest of the calls that the seat is in is not on this node. */
  isFirstCallAtPartner(seatId: string): boolean {
    const callId = this.#seats.get(seatId)?.state.callId;
    return callId !== undefined && !this.#options.isOurCall(callId);
  }

  /** Whether a seat that is in a call may have a second one. Only the node that dispatches it knows all its calls. */
  mayHaveOtherCall(seatId: string): boolean {
    const entry = this.#seats.get(seatId);
    return entry !== undefined && (entry.calls.size > 1 || !this.#isOurs(entry));
  }

  callBegan(seatId: string, callId: string, isPartners = false): void {
    const entry = this.#seats.get(seatId);
    if (entry === undefined) return;
    entry.calls.add(callId);
    if (isPartners) entry.partnerCalls.add(callId);
    else entry.partnerCalls.delete(callId);
    if (this.#isOurs(entry)) this.#apply(entry, { kind: 'callBegan', callId });
    else if (!isPartners) this.#options.listener.onPublish({ kind: 'seatBusy', seatId, callId });
  }

  callEnded(seatId: string, callId: string, needsWrapUp: boolean): void {
    const entry = this.#seats.get(seatId);
    if (entry?.calls.delete(callId) !== true) return;
    const isPartners = entry.partnerCalls.delete(callId);
    if (!this.#isOurs(entry)) {
      if (!isPartners) this.#options.listener.onPublish({ kind: 'seatFree', seatId, callId, needsWrapUp });
      return;
    }
    if (needsWrapUp) entry.wrapUpCallId = callId;
    const [remainingCallId] = entry.calls;
    if (remainingCallId !== undefined) {
      // The seat stays busy in a consultation or the transferred call. The disposition still applies to the patient's
      // call.
      entry.state = { ...entry.state, callId: entry.wrapUpCallId ?? remainingCallId };
      return;
    }
    this.#apply(entry, {
      kind: 'callEnded',
      callId: entry.state.callId ?? callId,
      needsWrapUp: entry.wrapUpCallId !== undefined,
    });
    entry.wrapUpCallId = undefined;
  }

  /** Removes a call that has moved to the partner without freeing its seats; the partner reports it from now on. */
  callLeft(callId: string): void {
    for (const { calls, partnerCalls } of this.#seats.values()) {
      calls.delete(callId);
      partnerCalls.delete(callId);
    }
  }

  /** Removes a closed call from all seats, however it ended. */
  callClosed(callId: string): void {
    for (const { seat, calls } of this.#seats.values())
      if (calls.has(callId)) this.callEnded(seat.id, callId, false);
  }

  /** An agent can be logged in at only one seat. */
  #leaveOtherSeats(entry: SeatEntry, agentId: string): void {
    for (const other of this.#seats.values())
      if (other !== entry && other.state.agentId === agentId && this.#isOurs(other))
        this.#apply(other, { kind: 'logout' });
  }

  /** Applies a seat state from the partner. An agent who has since logged in there is logged out of any local seat. */
  #mirror(entry: SeatEntry, state: AgentState): void {
    const before = entry.state;
    entry.state = state;
    // The dispatching node does not report the end of its own calls on the seat.
    for (const callId of entry.partnerCalls) entry.calls.delete(callId);
    entry.partnerCalls.clear();
    this.#options.listener.onMirrored();
    // A node that has just started receives the state of its own seats here and must persist it for the next process.
    if (this.#isOurs(entry)) this.#persist(entry);
    const { agentId } = state;
    if (agentId === undefined || agentId === before.agentId) return;
    const isOlder = [...this.#seats.values()].every(
      (other) => other.state.agentId !== agentId || other.state.sinceWallMs <= state.sinceWallMs,
    );
    if (isOlder) this.#leaveOtherSeats(entry, agentId);
  }

  #homeNodeIdOf(seat: TelephonySeat): string {
    return dispatchNodeOfSeat(seat, this.nodes);
  }

  #isOurs({ homeNodeId }: SeatEntry): boolean {
    return this.isHolder(homeNodeId);
  }

  #holderOf(homeNodeId: string): string {
    return this.#holders.get(homeNodeId) ?? homeNodeId;
  }

  #apply(entry: SeatEntry, event: AgentEvent): void {
    const { clock, telephony } = this.#options;
    const { wrapUpMs } = telephony;
    const { state, effects } = nextAgentState(entry.state, event, clock.wallMs(), { wrapUpMs });
    const hasChanged = entry.state !== state;
    const ended = findEndedState(entry.state, state);
    if (ended !== undefined) this.#options.listener.onStateEnded(ended);
    entry.state = withLoginRevision(entry.state, state, clock.wallMs());
    if (entry.state !== state) this.#options.listener.onLogin(loginOf(entry.state));
    if (hasChanged) this.#persist(entry);
    for (const effect of effects) this.#run(entry, effect, event);
  }

  #run(entry: SeatEntry, effect: AgentEffect, cause: AgentEvent): void {
    const { listener, log } = this.#options;
    switch (effect.kind) {
      case 'seatChanged': {
        // Changes caused by calls are in the CDRs, so log them at debug level.
        const level = ['callBegan', 'callEnded', 'tick'].includes(cause.kind) ? 'debug' : 'info';
        log[level]({ seat: entry.seat.id, state: effect.state, reason: effect.reason }, 'seat changed');
        this.#notifyAcd(entry);
        break;
      }
      case 'dispositionNoted':
        listener.onDisposition(effect.callId, effect.code);
        break;
      case 'dispositionMissing':
        listener.onDisposition(effect.callId, undefined);
        break;
      case 'ignored':
        log.debug({ seat: entry.seat.id, event: effect.event, why: effect.why }, 'event ignored');
        break;
    }
  }

  #persist(entry: SeatEntry): void {
    const { seat, bindings, partnerBindings, state } = entry;
    this.#options.listener.onPersist(seat.id, { bindings, partnerBindings, state });
    if (this.#isOurs(entry)) this.#options.listener.onPublish(this.#stateOf(entry));
  }

  #stateOf({ seat, state, homeNodeId }: SeatEntry): SeatMessage {
    return { kind: 'seatState', seatId: seat.id, state, generation: this.#generationOf(homeNodeId) };
  }

  #generationOf(homeNodeId: string): number {
    return this.#generations.get(homeNodeId) ?? 0;
  }

  /** Reports a change to the ACD. The partner's ACD reports the seats that it dispatches. */
  #notifyAcd(entry: SeatEntry): void {
    this.#unreported.add(entry);
    if (!this.#isBatching) this.#flushToAcd();
  }

  #flushToAcd(): void {
    const seats = [...this.#unreported]
      .filter((entry) => this.#isOurs(entry))
      .map((entry) => this.#seatUpdateForAcd(entry));
    this.#unreported.clear();
    if (seats.length > 0) this.#options.listener.onSeats(seats);
  }

  /** Batches changes so that the ACD receives them as one event. */
  batch(change: () => void): void {
    if (this.#isBatching) {
      change();
      return;
    }
    this.#isBatching = true;
    try {
      change();
    } finally {
      this.#isBatching = false;
      this.#flushToAcd();
    }
  }

  /** A seat that is dialling a feature code is reported as not ready, so emergencies can still ring it. */
  #seatUpdateForAcd(entry: SeatEntry): SeatUpdate {
    const liveRecords = this.#seatUpdateOf(entry);
    const { here, atPartner } = this.#dialling;
    const isDialling = [...here, ...atPartner].includes(liveRecords.seatId);
    return isDialling && liveRecords.state === 'ready' ? { ...liveRecords, state: 'notReady' } : liveRecords;
  }

  #departmentsOf({ seat, state }: SeatEntry): readonly string[] {
    const person = state.agentId === undefined ? undefined : this.#agents.get(state.agentId);
    return person?.departments.length ? person.departments : seat.departments;
  }

  #seatUpdateOf(entry: SeatEntry): SeatUpdate {
    const { seat, state, homeNodeId } = entry;
    const { clock } = this.#options;
    const person = state.agentId === undefined ? undefined : this.#agents.get(state.agentId);
    const skills = new Set([...seat.skills, ...(person?.skills ?? [])]);
    return {
      seatId: seat.id,
      agentId: state.agentId,
      state: state.name,
      reason: state.reason,
      departmentIds: this.#departmentsOf(entry),
      skills: Object.fromEntries([...skills].map((skill) => [skill, 1])),
      takesEmergencies: seat.takesEmergencies,
      isReachable: isReachable(entry, clock.wallMs()),
      dispatchNode: this.#holderOf(homeNodeId),
    };
  }

  /** Polls for expired wrap-ups and registrations. */
  #watch(): void {
    const { clock } = this.#options;
    every(POLL_INTERVAL_MS, { clock, signal: this.#stopping.signal }, () => {
      for (const entry of this.#seats.values()) this.#applyExpiries(entry, clock.wallMs());
    });
  }

  #applyExpiries(entry: SeatEntry, nowWallMs: number): void {
    if (entry.state.wrapUpUntilWallMs !== undefined && this.#isOurs(entry))
      this.#apply(entry, { kind: 'tick' });
    this.registrar.removeExpired(entry, nowWallMs);
  }
}
