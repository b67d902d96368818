/**
 * Manages all calls on this node: identifies the caller, routes the call and hands it to its own state machine. Queue,
 * seat, DTMF and trigger events are delivered to their call here. A call that fails is ended without affecting the
 * others.
 */
import type { Clock, Timer } from '../../cluster/base/clock.js';
import type { Log } from '../../cluster/base/log.js';
import type { Rng } from '../../cluster/base/rng.js';
import { normaliseNumber } from '../../cluster/base/telephone-number.js';
import type { LiveRecordsPort } from '../../cluster/live-state/live-records-port.js';
import type { Telephony, TelephonySeat } from '../../firmware-config/schema/telephony.js';
import type {
  CallEvent,
  CallState,
  CallStep,
  EndReason,
  CallbackRequest,
  Leg,
  Party,
  Place,
  RingingLeg,
  Target,
} from './calls/model/call-types.js';
import { withoutPin, type FeatureCommand } from './routing/model/feature-codes.js';
import type { MediaEvent, MediaPort, MediaStatistics } from './ports/media-port.js';
import { AttendedTransfers } from './transfers/attended-transfer.js';
import { adoptCall } from './calls/model/adopt-call.js';
import { callerLegId } from './calls/model/call-draft.js';
import { openCall } from './calls/model/next-call-state.js';
import { isUrgent } from './calls/model/shown-number.js';
import type {
  Credentials,
  IncomingCall,
  LegEvent,
  Referral,
  RegisterAnswer,
  RegisterRequest,
  SignallingListener,
  SignallingPort,
} from './ports/signalling-port.js';
import { CallbackService, numberOf } from './callbacks/callback-service.js';
import { findExceededLimit, mayTransfer } from './inbound/model/call-limits.js';
import { AfterHours } from './acd/after-hours.js';
import { Acd } from './acd/acd.js';
import { DelayedOffers } from './inbound/delayed-offers.js';
import { sendRecvOffer } from './media/sdp.js';
import { OverloadControl } from './inbound/overload-control.js';
import { localTimeOf } from './routing/local-time.js';
import { executeCommand } from './agents/forward-command.js';
import { NO_LINK, Partner, type PartnerLink, type PartnerOptions } from './replication/partner-sync.js';
import type { PartnerMessage } from './replication/partner-messages.js';
import { shiftTimestamps } from './calls/model/clock-offset.js';
import { Peers } from './inbound/caller-identification.js';
import {
  mayCallBack,
  planOverflow,
  planRoute,
  planTransfer,
  type RoutePlan,
  type RouteQuery,
} from './routing/model/plan-route.js';
import type { PromptResolver } from './prompts/prompt-resolver.js';
import type { DispatchSettings } from './acd/model/dispatch-settings.js';
import type { QueueEntry } from './acd/model/queue-entry.js';
import { inOrder } from './acd/model/queue-order.js';
import type { DispatchEffect } from './acd/model/dispatch-types.js';
import { closedUntil } from './routing/model/business-hours.js';
import type { RoutingConfig } from './routing/model/routing-types.js';
import { DestinationResolver, type ServiceAddresses } from './routing/destination-resolver.js';
import { CallSession, type CallHouse } from './calls/call-session.js';
import { SeatRegistry } from './agents/seat-registry.js';
import { TestCalls, type TonePartyPort } from './diagnostics/test-calls.js';
import { Triggers } from './routing/triggers.js';
import { TrunkCapacity } from './trunks/trunk-capacity.js';
import { TrunkRegistrar, type TrunkRegistrarOptions } from './trunks/trunk-registration.js';
import { TrunkMonitor } from './trunks/trunk-monitor.js';
import { BlfNotifier } from './agents/blf-notifier.js';
import { FeatureCodeCall } from './agents/feature-code-call.js';
import type { Peer } from './routing/model/peer.js';
import type { CallObserver } from './cdr/call-observer.js';

export interface CallControlOptions {
  readonly node: string;
  /** True on a DR site that has not been promoted and therefore serves only emergencies (continuity rule 19e). */
  readonly isStandby: boolean;
  /** Undefined if this node has no partner. */
  readonly partner?: { readonly id: string; readonly link: PartnerLink };
  /** Service addresses of both nodes, keyed by home node ID. */
  readonly serviceAddresses: ServiceAddresses;
  readonly telephony: Telephony;
  readonly routing: RoutingConfig;
  readonly dispatch: DispatchSettings;
  readonly media: MediaPort;
  readonly signalling: SignallingPort;
  readonly prompts: PromptResolver;
  readonly observer: CallObserver;
  readonly facts: Pick<LiveRecordsPort, 'put' | 'remove'>;
  readonly nextCallId: () => string;
  readonly ports: TrunkRegistrarOptions['ports'];
  /** Returns the credentials of a trunk that requires authentication. */
  readonly credentialsOf: (trunkId: string) => Credentials | undefined;
  /** Whether this node is isolated: it has started but is not yet cleared for full service (cluster/standing). */
  readonly isIsolated: () => Promise<boolean>;
  /**
   * Whether the DR site is serving the hospital, so that carriers should send their calls there (continuity rule 7).
   */
  readonly isFenced: () => boolean;
  /** Handles messages about the media sessions that the two nodes' rtpengine instances replicate for each other. */
  readonly onCopies: PartnerOptions['onCopies'];
  /** Opens the RTP endpoint of a test call. */
  readonly openToneParty: (hz: number) => Promise<TonePartyPort>;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
}

/** The route plans that result in a call. */
type CallPlan = Extract<RoutePlan, { kind: 'queue' | 'dial' | 'closed' }>;

/** Kept short so that a client that reached the DR site by mistake soon retries the primary site. */
const STANDBY_RETRY_SECONDS = 5;
const REJECTED_CDR_INTERVAL_MS = 200;
/** The DTMF digits that the `emergencyKey` and `callbackOffer` prompts ask callers to press. */
const PROMPTED_DIGITS = { emergency: '1', callback: '2' } as const;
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

/** Why free seats are held: the partner link is down, or the calls of an address are moving here. */
type SeatHoldReason = 'link' | `address ${string}`;

export class CallControl implements SignallingListener, CallHouse {
  readonly #options: CallControlOptions;
  readonly #calls = new Map<string, CallSession>();
  /** The call that owns each leg, keyed by leg ID. */
  readonly #legs = new Map<string, CallSession>();
  readonly #featureCodeCalls = new Map<string, FeatureCodeCall>();
  readonly #delayedOffers: DelayedOffers;
  readonly #peers: Peers;
  readonly #routes: DestinationResolver;
  readonly seats: SeatRegistry;
  readonly #acd: Acd;
  readonly partner: Partner;
  readonly callbacks: CallbackService;
  readonly triggers: Triggers;
  readonly tests: TestCalls;
  readonly transfers: AttendedTransfers;
  readonly trunks: TrunkMonitor;
  readonly lines: TrunkCapacity;
  readonly registrar: TrunkRegistrar;
  readonly load: OverloadControl;
  readonly watchers: BlfNotifier;
  readonly #afterHours: AfterHours;
  #routing: RoutingConfig;
  /** Calls that a phone has already forwarded once. Prevents a forwarding loop between two phones. */
  readonly #forwarded = new WeakSet<CallSession>();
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
   * The partner's callers whose INVITE arrived before their call state, keyed by leg ID. `cause` is set if the leg has
   * since ended.
   */
  readonly #earlyInvites = new Map<string, { cause?: string }>();
  /** Queue entries of adopted calls that have not been re-enqueued yet. */
  readonly #adoptedQueueEntries = new Map<string, QueueEntry>();
  /** Timers that release the held seats, keyed by the reason for the hold. */
  readonly #seatsHeld = new Map<SeatHoldReason, Timer>();
  /**
   * Calls that were handed off but that the partner may not have read yet. The value identifies the most recent
   * handoff.
   */
  readonly #handedOff = new Map<string, object>();
  #opened = 0;
  #isDraining = false;
  #lastRejectedCdrMs = -Infinity;
  #hasBeenConnected = false;
  #isEngineConnected = false;
  /** Whether seats may still be marked busy for calls that have moved to the partner or ended. */
  #isSettleDue = false;

  constructor(options: CallControlOptions) {
    this.#options = options;
    const { node, telephony, dispatch, clock, log } = options;
    this.#routing = options.routing;
    this.#peers = new Peers(telephony);
    this.#acd = new Acd({
      node,
      settings: dispatch,
      clock,
      log,
      facts: {
        put: (...fact) => {
          options.facts.put(...fact);
        },
        remove: (kind, id) => {
          if (!this.#handedOff.has(id)) options.facts.remove(kind, id);
        },
      },
      onPublish: (message) => {
        this.partner.send(message);
      },
      onEffect: (effect) => {
        this.#onDispatch(effect);
      },
    });
    this.seats = this.#openSeats(options);
    this.tests = this.#openTests(options);
    this.partner = this.#openPartner(options);
    this.transfers = new AttendedTransfers({
      signalling: options.signalling,
      partner: this.partner,
      seats: this.seats,
      clock,
      log,
      findCall: (legId) => this.#legs.get(legId),
      ownLeg: (legId, call) => {
        this.ownLeg(legId, call);
      },
    });
    this.#routes = new DestinationResolver({
      telephony,
      seats: this.seats,
      credentialsOf: options.credentialsOf,
      routing: () => this.#routing,
      addresses: options.serviceAddresses,
    });
    this.registrar = new TrunkRegistrar({
      trunks: telephony.trunks,
      addresses: options.serviceAddresses,
      ports: options.ports,
      credentialsOf: options.credentialsOf,
      signalling: options.signalling,
      clock,
      log,
      isIsolated: options.isIsolated,
      newCallId: () => `${Buffer.from(options.rng.bytes(12)).toString('hex')}@${node}`,
    });
    this.callbacks = this.#openCallbacks(options);
    this.triggers = this.#openTriggers(options);
    this.watchers = this.#openBlfNotifier(options);
    this.#delayedOffers = new DelayedOffers(options);
    this.load = new OverloadControl(clock, () => options.media.readSlownessMs());
    this.trunks = new TrunkMonitor({
      trunks: telephony.trunks,
      signalling: options.signalling,
      clock,
      log,
    });
    this.lines = this.#openLines(options);
    this.#afterHours = new AfterHours({
      clock,
      routing: () => this.#routing,
      queue: () => this.queue,
      running: () => this.#calls,
      now: () => localTimeOf(clock.wallMs()),
    });
  }

  #openSeats({
    node,
    partner,
    telephony,
    signalling,
    facts,
    observer,
    clock,
    log,
  }: CallControlOptions): SeatRegistry {
    return new SeatRegistry({
      telephony,
      node,
      clock,
      log,
      partner: partner?.id,
      isStandby: this.#options.isStandby,
      isPartnerUp: () => this.partner.isUp,
      isOurCall: (callId) => this.#calls.has(callId),
      listener: {
        onPublish: (message) => {
          this.partner.send(message);
        },
        onSeats: (seats) => {
          this.#acd.apply({ kind: 'seatsChanged', seats });
          this.watchers.scheduleUpdate();
        },
        onPersist: (seatId, kept) => {
          facts.put('seat', seatId, kept);
        },
        onPinAttempts: (id, attempts) => {
          if (attempts === undefined) facts.remove('pinAttempts', id);
          else facts.put('pinAttempts', id, attempts);
        },
        onMirrored: () => {
          this.watchers.scheduleUpdate();
        },
        onPhoneStateUncertain: (seatId) => {
          for (const { caller, other } of this.calls)
            for (const leg of [caller, other])
              if (leg?.party.kind === 'seat' && leg.party.seatId === seatId)
                signalling.probeDialog(leg.legId);
        },
        onDisposition: (callId, code) => {
          observer.onDisposition(callId, code);
        },
      },
    });
  }

  #openPartner({ partner, onCopies, clock, log }: CallControlOptions): Partner {
    return new Partner({
      tests: this.tests,
      onCopies,
      link: partner?.link ?? NO_LINK,
      clock,
      log,
      queue: this.#acd,
      seats: this.seats,
      transfers: {
        give: (replaced) => this.transfers.give(replaced),
        onTaken: (legId) => {
          this.transfers.onTaken(legId);
        },
        onDetachedLeg: (stray) => {
          this.transfers.onDetachedLeg(stray);
        },
      },
      ownCalls: () => this.#buildSyncMessages(),
      onCommand: (seatId, command) => this.#executeLocally(seatId, command),
      onLines: (lines) => {
        this.lines.onPartner(lines);
      },
      onRinging: (seatIds) => {
        this.watchers.onPartnerRinging(seatIds);
      },
      onPartnerQueueEntry: (entry) => {
        this.#mergePartnerCallback(entry);
      },
      onCallbackOver: (number) => {
        this.callbacks.onOver(number);
        this.#cancelActiveCallback(number);
      },
      // The partner has failed or is about to resend its state. Its callers must keep their turn until they are known
      // again.
      onCallersUnknown: () => {
        this.watchers.onPartnerRinging([]);
        this.seats.setDialling('atPartner', []);
        // If this node holds all addresses, it also has all callers; the takeover of the last address holds the seats
        // itself.
        if (!this.seats.areAllOurs) this.holdSeats('link');
      },
      onSynced: (callIds) => {
        // The partner no longer reports calls that are moving here.
        const areAnyComing = [...this.#seatsHeld.keys()].some((why) => why !== 'link');
        if (!areAnyComing) this.seats.forgetPartnerCalls(callIds);
        this.releaseSeats('link');
        if (this.#isSettleDue) this.#settleHandedOffSeats();
      },
    });
  }

  #openLines({ telephony, clock }: CallControlOptions): TrunkCapacity {
    return new TrunkCapacity({
      trunks: telephony.trunks,
      watch: this.trunks,
      clock,
      // A getter, because the setting can change at run time.
      get reserve() {
        return telephony.dispatch.reserve;
      },
      calls: () => this.calls,
      isPartnerUp: () => this.partner.isUp,
      onPublish: (lines) => {
        this.partner.send({ kind: 'lines', lines });
      },
    });
  }

  #buildSyncMessages(): readonly PartnerMessage[] {
    const unanswered = this.calls.filter(({ caller }) => !caller.isAnswered);
    return [
      { kind: 'drained', isDrained: this.#isDraining },
      { kind: 'lines', lines: this.lines.inUse },
      { kind: 'ringing', seatIds: this.watchers.ringing },
      { kind: 'dialling', seatIds: this.#dialling },
      ...unanswered.map(({ callId, sipCallId }) => ({ kind: 'unanswered', callId, sipCallId }) as const),
      ...this.tests.results.map((status) => ({ kind: 'testResult', status }) as const),
    ];
  }

  #openBlfNotifier({ signalling, clock }: CallControlOptions): BlfNotifier {
    const departmentsOf = (seatId: string): readonly string[] =>
      this.seats.findSeat(seatId)?.departments ?? [];
    return new BlfNotifier({
      signalling,
      clock,
      // The target is an extension, or the phone's account name when it subscribes to its own MWI.
      findSeat: (user) => (this.seats.findByExtension(user) ?? this.#peers.findSeat(user))?.id,
      calls: () => this.calls,
      ringingForCallbacks: () => this.callbacks.ringing,
      isBusyElsewhere: (seatId) => this.seats.isBusy(seatId),
      onRinging: (seatIds) => {
        this.partner.send({ kind: 'ringing', seatIds });
      },
      callbacksFor: (seatId) => {
        const departments = departmentsOf(seatId);
        const waiting = Object.values(this.queue.entries).filter(({ callback }) => callback !== undefined);
        return waiting.filter(({ departmentId }) => departments.includes(departmentId)).length;
      },
    });
  }

  #openTriggers({ observer, clock, log }: CallControlOptions): Triggers {
    return new Triggers({
      observer,
      log,
      callbacks: this.callbacks,
      routing: () => this.#routing,
      mainDepartment: () => this.queue.settings.strandedTo,
      now: () => localTimeOf(clock.wallMs()),
      running: () => this.#calls,
      isExpected: (callId) => this.#expected.has(callId),
      takesEmergencies: (seatId) => this.seats.findSeat(seatId)?.takesEmergencies === true,
    });
  }

  #openCallbacks({
    node,
    media,
    signalling,
    nextCallId,
    clock,
    log,
    ...options
  }: CallControlOptions): CallbackService {
    return new CallbackService({
      node,
      queue: this.#acd,
      clock,
      log,
      nextCallId,
      media,
      signalling,
      findRoute: (target, state) => this.#routes.find(target, state),
      newMediaCallId: (callId) => this.newMediaCallId(callId),
      mayCall: (number, isUrgent) => mayCallBack(this.#routeQuery(number, '', undefined), isUrgent),
      normalise: (number) => this.#normalise(number),
      publishCallbackOver: (number) => {
        this.partner.send({ kind: 'callbackOver', number });
      },
      closedUntil: (departmentId) => {
        const department = this.#routing.departments.find(({ id }) => id === departmentId);
        return closedUntil(department?.hours, clock.wallMs(), localTimeOf);
      },
      open: (state) => {
        this.#callBack(state);
      },
      onRecord: (record) => {
        options.observer.onCallback(record);
      },
    });
  }

  #openTests({ telephony, media, signalling, ...options }: CallControlOptions): TestCalls {
    const {
      node,
      serviceAddresses,
      nextCallId,
      openToneParty: openParty,
      credentialsOf,
      clock,
      log,
    } = options;
    return new TestCalls({
      telephony,
      media,
      signalling,
      openParty,
      nextCallId,
      credentialsOf,
      clock,
      log,
      routing: () => this.#routing,
      localAddress: () => serviceAddresses.get(node),
      newMediaCallId: (callId) => this.newMediaCallId(callId),
      sendToPartner: (message) => {
        this.partner.send(message);
      },
      onUnknownCaller: (incoming, peer, isAnswered) => {
        this.#safely(incoming.legId, () => {
          if (isAnswered) this.#openAnswered(incoming, peer);
          else this.#routeFrom(incoming, peer);
        });
      },
    });
  }

  start(): void {
    this.seats.start();
    this.load.start();
    this.lines.start();
    this.#afterHours.start();
  }

  stop(): void {
    this.seats.stop();
    this.trunks.stop();
    this.lines.stop();
    this.#afterHours.stop();
    this.registrar.stop();
    this.load.stop();
    this.watchers.stop();
    this.#acd.stop();
  }

  /**
   * Shifts stored wall-clock times after a clock step, so that waiting, talk and registration durations do not change.
   */
  onClockSet(byMs: number): void {
    this.#options.log.warn({ byMs }, 'the clock of this machine was set');
    for (const [callId, entry] of this.#adoptedQueueEntries)
      this.#adoptedQueueEntries.set(callId, shiftTimestamps(entry, byMs));
    const parts = [this.#acd, this.seats, this.callbacks, this.tests, ...this.#calls.values()];
    for (const part of parts) part.onClockSet(byMs);
  }

  get hasPartner(): boolean {
    return this.#options.partner !== undefined;
  }

  get isEngineConnected(): boolean {
    return this.#isEngineConnected;
  }

  get calls(): readonly CallState[] {
    return [...this.#calls.values()].map(({ state }) => state);
  }

  /** Number of calls opened since the process started. */
  get opened(): number {
    return this.#opened;
  }

  get queue(): Acd['state'] {
    return this.#acd.state;
  }

  /** Queue entries of both nodes, in the order in which they will be served. */
  get waiting(): readonly QueueEntry[] {
    const { entries, settings } = this.queue;
    return inOrder(Object.values(entries), settings.ageingMs, this.#options.clock.wallMs());
  }

  get isDraining(): boolean {
    return this.#isDraining;
  }

  /**
   * Starts or stops draining. A draining node rejects new non-emergency calls with 503, which sends the carrier or
   * phone to the other address (RFC 3261 21.5.4); existing calls continue. The setting survives a process restart but
   * not a reboot. While the partner is unavailable or also draining, this node still accepts calls because no other
   * node would.
   */
  drain(isDraining: boolean): void {
    const { facts, node, log } = this.#options;
    if (this.#isDraining !== isDraining)
      log.warn({}, isDraining ? 'drained: no new calls but emergencies' : 'takes new calls again');
    this.#isDraining = isDraining;
    this.partner.send({ kind: 'drained', isDrained: isDraining });
    if (isDraining) facts.put('drain', node, {});
    else facts.remove('drain', node);
  }

  /** The active routing configuration. A new version applies from the next call. */
  get routing(): RoutingConfig {
    return this.#routing;
  }

  /**
   * Replaces the routing configuration. Queued callers keep their position and waiting time, even if their department
   * was removed.
   */
  setRouting(routing: RoutingConfig, dispatch: DispatchSettings): void {
    this.#routing = routing;
    this.#acd.apply({ kind: 'settingsChanged', settings: dispatch });
  }

  // SIP events

  callIdFor(sipCallId: string, isRelayed: boolean): string {
    for (const callId of this.#awaitingInvite)
      if (this.#calls.get(callId)?.state.sipCallId === sipCallId) return callId;
    // The partner closes the CDR that it opened when it comes back.
    const known = isRelayed ? undefined : this.partner.findUnanswered(sipCallId);
    return known ?? this.#options.nextCallId();
  }

  /**
   * Registers the calls of a process that is gone, before the SIP engine is queried for their dialogs. From then on
   * their unanswered INVITEs are recognised when redelivered.
   * @param entries Queue entries, keyed by call ID.
   */
  expect(states: readonly CallState[], entries: ReadonlyMap<string, QueueEntry>): void {
    for (const state of states)
      this.#guardCall(state.callId, () => {
        this.#expectOne(state, entries.get(state.callId));
      });
    for (const entry of entries.values()) this.callbacks.restore(entry);
  }

  /** Isolates errors so that one call that cannot be resumed does not affect the others. */
  #guardCall(callId: string, act: () => void): void {
    try {
      act();
    } catch (error) {
      this.#options.log.error({ err: error, callId }, 'a call of before cannot go on');
    }
  }

  #expectOne(state: CallState, entry: QueueEntry | undefined): void {
    const { facts, observer, clock } = this.#options;
    const { callId, caller, other, joining } = state;
    const back = this.#findExisting(state);
    if (back !== undefined) {
      this.#restoreQueueEntry(back, entry);
      // No other process will close the CDR that this call had on the partner.
      if (back !== callId) observer.onClosed(state, state.endReason ?? 'transferred', undefined);
      return;
    }
    // The call returned from the partner before its cleanup ran and is no longer queued: remove the stale queue entry.
    if (this.#handedOff.delete(callId) && entry === undefined) facts.remove('queueEntry', callId);
    const call = this.#run(state);
    // The call had already ended; only its CDR and media session remain to be closed.
    if (state.name === 'ended') {
      call.resume(adoptCall(state, new Set(), clock.wallMs()));
      return;
    }
    for (const leg of [caller, other, joining?.leg]) if (leg !== undefined) this.#legs.set(leg.legId, call);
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
    return caller.isAnswered ? undefined : this.calls.find((one) => one.sipCallId === sipCallId)?.callId;
  }

  /** Restores the original waiting time of a call that was queued again as a new call. */
  #restoreQueueEntry(callId: string, entry: QueueEntry | undefined): void {
    if (entry === undefined || !(callId in this.queue.entries)) return;
    const { node } = this.#options;
    this.#acd.apply({ kind: 'entryRestored', entry: { ...entry, callId, mediaNode: node } });
  }

  /**
   * Whether this queue entry is waiting for a callback, is being called back, or has been served since this process
   * started.
   */
  hasQueueEntry(entryId: string): boolean {
    const isCalled = this.calls.some(({ callback }) => callback?.entryId === entryId);
    return isCalled || entryId in this.queue.entries || this.callbacks.hasRecorded(entryId);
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
    if (this.queue.isTakingOver !== isAny) this.#acd.apply({ kind: 'takingOver', isTakingOver: isAny });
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
      for (const legId of gone) this.#calls.get(callId)?.apply({ kind: 'legEnded', legId });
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
      if (this.#legs.has(legId)) continue;
      const call = moved.find(({ callId }) => legId.startsWith(`${callId}-`));
      // The address moved to the partner while the SIP engine was being queried, so the leg continues there.
      if (this.#isHandedOff(legId)) signalling.forget(legId);
      else if (call !== undefined) void this.transfers.sendDetachedLeg(legId, call.home);
      else signalling.end(legId);
    }
  }

  #isHandedOff(legId: string): boolean {
    return [...this.#handedOff.keys()].some((callId) => legId.startsWith(`${callId}-`));
  }

  /**
   * Hands off the calls of an address that has moved to the partner. No leg is ended and no CDR is closed. The calls
   * stay in live state and in rtpengine until the partner has taken them over.
   * @returns The state of each call at the time of the handoff.
   */
  handOff(home: string, isTaken: Promise<unknown>): readonly CallState[] {
    const { signalling, serviceAddresses, observer, facts, log } = this.#options;
    const movedCalls: CallState[] = [];
    // The partner now notifies the BLF subscribers on this address.
    signalling.forgetSubscriptions(serviceAddresses.get(home) ?? '');
    for (const call of [...this.#calls.values()].filter(({ state }) => state.home === home)) {
      const { callId } = call.state;
      for (const legId of call.handOff()) {
        if (this.#isDetachedLeg(legId, home)) void this.transfers.sendDetachedLeg(legId, home);
        else signalling.forget(legId);
        this.#legs.delete(legId);
      }
      movedCalls.push(call.state);
      this.#handedOff.set(callId, call.state);
      this.#calls.delete(callId);
      this.leaveQueue(callId, 'elsewhere');
      this.seats.callLeft(callId);
      observer.onHandedOff(callId);
    }
    const isDue = this.#waitUntilCleanupDue(home, isTaken);
    this.callbacks.handOff(home, (entryId) => {
      this.#handedOff.set(entryId, {});
      void isDue.then(() => {
        this.#handedOff.delete(entryId);
        if (this.queue.entries[entryId]?.mediaNode !== this.#options.node)
          facts.remove('queueEntry', entryId);
      });
    });
    if (movedCalls.length > 0) log.info({ home, calls: movedCalls.length }, 'calls go on at the partner');
    void this.#cleanUpLater(movedCalls, isDue);
    return movedCalls;
  }

  /**
   * Resolves when handed-off calls may be cleaned up. If the address is back here, its calls may be about to resume
   * from local data, so wait for that; whatever remains afterwards has ended on the partner.
   */
  async #waitUntilCleanupDue(home: string, isTaken: Promise<unknown>): Promise<void> {
    await isTaken;
    if (this.seats.isHolder(home)) await this.#options.clock.sleep(TAKEOVER_GRACE_MS);
  }

  async #cleanUpLater(movedCalls: readonly CallState[], isDue: Promise<unknown>): Promise<void> {
    await isDue;
    await this.#cleanUpAll(movedCalls);
    // After a partition, this node has reported seats as busy in calls that ended long ago on the partner. Resend the
    // state to free them.
    this.partner.publishAll();
    this.#settleHandedOffSeats();
  }

  /**
   * Cleans up one call at a time, because each is briefly without a local replica and the address may be moving back.
   */
  async #cleanUpAll(movedCalls: readonly CallState[]): Promise<void> {
    for (const left of movedCalls) {
      while (this.#seatsHeld.has(`address ${left.home}`)) await this.#options.clock.sleep(TAKEOVER_GRACE_MS);
      await this.#cleanUpHandedOff(left);
    }
    if (movedCalls.length > 0) this.partner.send({ kind: 'copiesWanted', mediaCallIds: [] });
  }

  /**
   * Frees the seats of handed-off calls once the partner has reported which are still busy, at the latest when the link
   * is back.
   */
  #settleHandedOffSeats(): void {
    // A partner that holds no address has no calls to report.
    this.#isSettleDue = !this.partner.isSynced && !this.seats.areAllOurs;
    if (!this.#isSettleDue) this.settleSeats();
  }

  /**
   * Frees every seat that is in no known call, unless calls are still being handed off. Call this once all local calls
   * are known.
   */
  settleSeats(): void {
    if (this.#handedOff.size === 0) this.seats.settle();
  }

  /** Whether the leg's dialog belongs to the other service address, which is not moving. */
  #isDetachedLeg(legId: string, home: string): boolean {
    const { signalling, serviceAddresses } = this.#options;
    const address = signalling.addressOf(legId);
    return [...serviceAddresses].some(([other, one]) => one === address && other !== home);
  }

  async #cleanUpHandedOff(left: CallState): Promise<void> {
    const { facts, media } = this.#options;
    const { callId, mediaCallId } = left;
    // The call may have returned and been handed off again in the meantime.
    if (this.#handedOff.get(callId) !== left) return;
    this.#handedOff.delete(callId);
    for (const kind of ['call', 'queueEntry'] as const) facts.remove(kind, callId);
    // The partner published this call while the local rtpengine still owned it, so the update was ignored.
    if (!(await media.giveBack(mediaCallId)))
      this.partner.send({ kind: 'copiesWanted', mediaCallIds: [mediaCallId] });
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
      void call.rekey(this.newMediaCallId(call.state.callId));
    }
  }

  newMediaCallId(callId: string): string {
    return `${callId}-${Buffer.from(this.#options.rng.bytes(8)).toString('hex')}`;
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
      this.#earlyInvites.delete(caller.legId);
      if (early.cause === undefined) this.#onInviteRedelivered(callId);
      else this.#endMissedCall(call, early.cause !== 'sent elsewhere');
      return;
    }
    this.#awaitingInvite.add(callId);
    clock.schedule(INVITE_REDELIVERY_TIMEOUT_MS, () => {
      // The SIP engine may have sent the caller to the partner, which will report that once the callback appears.
      // Without a partner the caller may have gone to the external fallback number, which cannot be checked.
      if (this.#awaitingInvite.delete(callId)) this.#endMissedCall(call, this.partner.isSynced);
    });
  }

  /**
   * Ends a call whose caller left while no process was handling it. An unanswered emergency gets a callback if allowed.
   */
  #endMissedCall(call: CallSession, mayCallBack: boolean): void {
    const { state } = call;
    const isAgain = this.#findCaller(numberOf(state), state.callId) !== undefined;
    if (mayCallBack && !isAgain && isUnansweredEmergency(state)) this.callbacks.requestForLostCall(state);
    call.apply({ kind: 'legEnded', legId: state.caller.legId });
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

  onEngine(isConnected: boolean): void {
    this.#options.log.info({ isConnected }, 'SIP engine');
    if (isConnected && !this.#hasBeenConnected) this.trunks.start();
    if (isConnected) this.watchers.publishAll();
    this.#hasBeenConnected ||= isConnected;
    this.#isEngineConnected = isConnected;
  }

  onSubscribe({ user, target, event }: Parameters<SignallingListener['onSubscribe']>[0]): number {
    return this.#peers.findSeat(user) === undefined ? 403 : this.watchers.statusOf(target, event);
  }

  onSubscribed(subscriptionId: string, target: string, event: string, isResumed: boolean): void {
    this.watchers.add(subscriptionId, target, event, isResumed);
  }

  onRefreshed(subscriptionId: string): void {
    this.watchers.refresh(subscriptionId);
  }

  onUnsubscribed(subscriptionId: string): void {
    this.watchers.remove(subscriptionId);
  }

  /** Handles a REGISTER (RFC 3261 10.3, steps 4 and 5). */
  onRegister(request: RegisterRequest): RegisterAnswer {
    const { user, aor, source } = request;
    const seat = this.#peers.findSeat(user);
    if (seat === undefined) return { status: 404, contacts: [] };
    // An AOR that belongs to no seat is harmless, and the phone may have used it for years.
    const named = this.#peers.findSeat(aor) ?? this.seats.findByExtension(aor) ?? seat;
    if (named.id === seat.id) return this.seats.register(seat, request);
    // Otherwise the phone would show as registered while calls to its name rang a different phone.
    this.#options.log.warn(
      { seat: seat.id, userName: aor, address: source.address },
      'a phone is not registered: it has the password of this seat and the user name of another; set its user name to the user of the seat',
    );
    return { status: 403, contacts: [] };
  }

  onIncoming(incoming: IncomingCall): void {
    if (this.#awaitingInvite.delete(incoming.callId)) {
      this.#onInviteRedelivered(incoming.callId);
      return;
    }
    if (this.partner.findUnanswered(incoming.sipCallId) === incoming.callId) this.#holdEarlyInvite(incoming);
    else this.#route(incoming);
  }

  /**
   * Holds an INVITE from the partner until its call state has been read. If no state arrives, it is routed as a new
   * call.
   */
  #holdEarlyInvite(incoming: IncomingCall): void {
    const { legId } = incoming;
    const early: { cause?: string } = {};
    this.#earlyInvites.set(legId, early);
    this.#options.clock.schedule(CALL_STATE_TIMEOUT_MS, () => {
      if (this.#earlyInvites.get(legId) !== early) return;
      this.#earlyInvites.delete(legId);
      if (early.cause === undefined)
        this.#safely(legId, () => {
          this.#route(incoming);
        });
    });
  }

  /**
   * Catches errors in timers and promises. They would crash the process, and the next process would receive the same
   * INVITE.
   */
  #safely(legId: string, act: () => void): void {
    const { log, signalling } = this.#options;
    try {
      act();
    } catch (error) {
      log.error({ err: error, leg: legId }, 'a caller is given up');
      signalling.refuse(legId, 500);
      signalling.end(legId);
    }
  }

  #route(received: IncomingCall): void {
    const { log, signalling } = this.#options;
    const { legId, source } = received;
    const peer = this.#peers.find(received);
    const incoming = { ...received, dialled: dialledOf(received, peer) };
    const { dialled } = incoming;
    if (peer === undefined) {
      log.warn({ address: source.address, dialled: this.#redactPin(dialled) }, 'nobody we know calls');
      signalling.refuse(legId, 403);
      return;
    }
    if (!this.tests.claims(incoming, peer)) this.#routeFrom(incoming, peer);
  }

  #routeFrom(incoming: IncomingCall, peer: Peer): void {
    const { log, signalling } = this.#options;
    const { legId, dialled } = incoming;
    const plan =
      this.#planReplacing(incoming, peer) ??
      planRoute(peer.kind, this.#routeQuery(dialled, incoming.claimedNumber, seatOf(peer)));
    if (plan.kind === 'command') this.#handleFeatureCode(incoming, peer, plan);
    else if (plan.kind === 'refuse') {
      const written = { ...incoming, dialled: this.#redactPin(dialled) };
      log.info({ leg: legId, dialled: written.dialled, reason: plan.reason.key }, 'call refused');
      signalling.refuse(legId, plan.status);
      this.#recordRejected(written, peer, plan.status);
    } else if (incoming.sdp !== '') this.#open(incoming, peer, plan);
    else
      this.#answerFirst(incoming, peer, plan).catch((error: unknown) => {
        log.error({ err: error, leg: legId }, 'a caller who offers nothing is given up');
        signalling.end(legId);
      });
  }

  /**
   * Rejects an INVITE with Replaces from a phone; the named dialog continues (RFC 3891 3). Phones transfer with REFER
   * instead. From a trunk, such an INVITE is served as an ordinary call, because rejecting it could leave the caller
   * disconnected.
   */
  #planReplacing({ replaced }: IncomingCall, peer: Peer): RoutePlan | undefined {
    if (replaced === undefined || peer.kind === 'trunk') return undefined;
    const status = this.#options.signalling.findReplaced(replaced) === undefined ? 481 : 488;
    return { kind: 'refuse', status, reason: { key: 'route.replaces', ruleId: undefined, values: {} } };
  }

  #redactPin(dialled: string): string {
    return withoutPin(dialled, this.#options.telephony.featureCodes);
  }

  onLeg(event: LegEvent): void {
    const service = this.#featureCodeCalls.get(event.legId);
    if (service !== undefined) {
      if (event.kind === 'ended') service.ended();
      return;
    }
    if (this.callbacks.onLeg(event)) {
      this.watchers.scheduleUpdate();
      return;
    }
    if (this.tests.onLeg(event) || this.#delayedOffers.onLeg(event)) return;
    const early = this.#earlyInvites.get(event.legId);
    if (early !== undefined) {
      if (event.kind === 'ended') early.cause = event.cause;
      return;
    }
    const call = this.#legs.get(event.legId);
    if (call === undefined) {
      this.#options.log.debug({ leg: event.legId, event: event.kind }, 'a leg that nobody knows');
      return;
    }
    const isCallerGone = event.kind === 'ended' && isCaller(call, event.legId);
    const isMissedEmergency =
      isCallerGone && event.cause !== 'sent elsewhere' && isUnansweredEmergency(call.state);
    // A connected call had finished normally; only the caller's BYE was missed.
    const isServed =
      isCallerGone && event.cause === 'the SIP engine has lost the call' && call.state.name === 'talking';
    if (isMissedEmergency || (isCallerGone && event.isLost === true && !isServed))
      this.callbacks.requestForLostCall(call.state);
    if (event.kind === 'key') this.triggers.onDtmf(call, event.legId, event.key);
    else if (event.kind === 'unheard') this.#reportNoResponse(call.state.ringing[event.legId]);
    else {
      // Forward first, because a call with no ringing leg left is ended.
      if (event.kind === 'failed') this.#forward(call, event);
      call.apply(eventOfLeg(event));
    }
  }

  /**
   * Follows a phone's redirect of a directly dialled call, as if the caller had dialled the new target. Queue offers
   * are not forwarded, because the queue has other seats.
   */
  #forward(call: CallSession, { legId, forwardTo }: Extract<LegEvent, { kind: 'failed' }>): void {
    const { ringing, openedWallMs } = call.state;
    const leg = ringing[legId];
    const isDialled = leg?.target.kind === 'seat' && leg.offerId === undefined;
    if (forwardTo === undefined || !isDialled || this.#forwarded.has(call)) return;
    const plan = planTransfer(this.#routeQuery(forwardTo, '', this.seats.findSeat(leg.target.seatId)));
    if (plan.kind !== 'dial' && plan.kind !== 'queue') return;
    if (this.#exceedsCallLimit(call.state.caller, plan)) return;
    this.#forwarded.add(call);
    const place = plan.kind === 'queue' ? { place: { ...plan.place, arrivedWallMs: openedWallMs } } : {};
    this.#begin(call, { ...plan, ...place });
  }

  /**
   * Reports an offer that got no SIP response to the ACD. An unplugged phone stays registered for up to two minutes.
   */
  #reportNoResponse(leg: RingingLeg | undefined): void {
    if (leg?.offerId === undefined || leg.target.kind !== 'seat') return;
    const { offerId, target } = leg;
    this.#acd.apply({ kind: 'offerUnheard', offerId, seatId: target.seatId });
  }

  async onRenegotiation(
    legId: string,
    sdp: string,
    ours: string,
  ): Promise<{ sdp: string } | { status: number }> {
    const call = this.#legs.get(legId);
    if (call === undefined) return { status: 481 };
    try {
      const answer = await call.renew(legId, sdp, ours);
      // 491 Request Pending: the phone retries shortly (RFC 3261 14.1).
      return answer === undefined ? { status: 491 } : { sdp: answer };
    } catch (error) {
      this.#options.log.warn({ err: error, leg: legId }, 'new media refused');
      return { status: 488 };
    }
  }

  credentialsFor(legId: string): Credentials | undefined {
    const { caller, other, joining } = this.#legs.get(legId)?.state ?? {};
    const party = [caller, other, joining?.leg].find((leg) => leg?.legId === legId)?.party;
    return party?.kind === 'trunk' ? this.#options.credentialsOf(party.trunkId) : undefined;
  }

  onOfferAsked(ours: string): string {
    return sendRecvOffer(ours);
  }

  onReferral(legId: string, { number, replaced }: Referral): number {
    const call = this.#legs.get(legId);
    if (call === undefined) return 481;
    // Otherwise an external caller could place calls at the hospital's expense and with its caller ID.
    const { caller, other } = call.state;
    const by = [caller, other].find((leg) => leg?.legId === legId);
    if (by?.party.kind !== 'seat') return 403;
    if (!mayTransfer(call.state, this.calls)) return 486;
    const asked = replaced === undefined ? undefined : this.#findRinging(replaced.sipCallId, by.party.seatId);
    if (replaced !== undefined && asked === undefined)
      return this.transfers.onReferral(call, legId, replaced);
    // Semi-attended transfer: the agent does not wait for an answer, so the transferred party rings the target instead.
    asked?.apply({ kind: 'closeAsked', reason: 'transferred' });
    const seat = this.seats.findSeat(by.party.seatId);
    const plan = planTransfer(this.#routeQuery(asked?.state.dialled ?? number, '', seat));
    if (plan.kind === 'queue') {
      const place = { ...plan.place, arrivedWallMs: call.state.openedWallMs };
      call.apply({ kind: 'transferAsked', legId, isReferred: true, to: { kind: 'queue', place } });
    } else if (this.#exceedsCallLimit(by === caller ? other : caller, plan)) return 486;
    else if (plan.kind === 'dial')
      call.apply({
        kind: 'transferAsked',
        legId,
        isReferred: true,
        to: this.#withTrunks(plan.target, isUrgent(call.state)),
      });
    else return plan.kind === 'refuse' ? plan.status : 480;
    return 202;
  }

  /** Whether transferring or forwarding this seat to an external number would exceed its call limit. */
  #exceedsCallLimit(leg: Leg | undefined, plan: RoutePlan): boolean {
    return leg?.party.kind === 'seat' && this.#findExceededLimit(leg.party, plan) !== undefined;
  }

  /** Finds an unanswered call that the seat has dialled. It may be in a queue, playing music on hold. */
  #findRinging(sipCallId: string, seatId: string): CallSession | undefined {
    return [...this.#calls.values()].find(({ state }) => {
      const { party } = state.caller;
      const isFromSeat = party.kind === 'seat' && party.seatId === seatId;
      return state.sipCallId === sipCallId && isFromSeat && state.answeredWallMs === undefined;
    });
  }

  // rtpengine events

  onMedia(event: MediaEvent): void {
    const { log } = this.#options;
    if (event.kind === 'reachable') log.info({ isReachable: event.isReachable }, 'rtpengine');
    else if (event.kind === 'dtmf') {
      const call = this.#legs.get(event.leg.legTag);
      if (call !== undefined) this.triggers.onDtmf(call, event.leg.legTag, event.key);
    } else if (event.kind === 'returned') {
      const mediaCallIds = new Set(event.mediaCallIds);
      for (const call of this.#calls.values())
        if (mediaCallIds.has(call.state.mediaCallId)) call.restorePlayback();
      void this.rekey(mediaCallIds);
    } else {
      const call = [...this.#calls.values()].find(({ state }) => state.mediaCallId === event.mediaCallId);
      call?.apply({ kind: 'mediaLost' });
    }
  }

  // Services used by call sessions

  findRoute(target: Target, state: CallState): ReturnType<DestinationResolver['find']> {
    return this.#routes.find(target, state);
  }

  greeting({ departmentId = '' }: CallState): readonly string[] {
    const { prompts } = this.#options;
    const hasKey = this.triggers.hasKey(PROMPTED_DIGITS.emergency, 'emergency', departmentId);
    return hasKey ? prompts.spoken('greeting', 'emergencyKey') : prompts.spoken('greeting');
  }

  enqueue(callId: string, place: Place): void {
    const { departmentId, priority, skills, arrivedWallMs, trigger, urgentSinceWallMs } = place;
    const mediaNode = this.#options.node;
    const known = this.#adoptedQueueEntries.get(callId);
    if (this.#adoptedQueueEntries.delete(callId) && known !== undefined) {
      this.#acd.apply({ kind: 'entryRestored', entry: { ...known, mediaNode } });
      // The call may have been raised to an emergency while it had no queue entry here.
      if (trigger !== undefined) this.raiseEmergency(callId, trigger);
      return;
    }
    const entry = { callId, departmentId, priority, skills, arrivedWallMs, mediaNode };
    const urgent = trigger === undefined ? {} : { trigger, urgentSinceWallMs };
    this.#acd.apply({ kind: 'entryArrived', entry, ...urgent });
  }

  leaveQueue(callId: string, why: 'abandoned' | 'elsewhere'): void {
    this.#acd.apply({ kind: 'entryLeft', callId, why });
  }

  moveInQueue(callId: string, { departmentId, priority, skills }: Place): void {
    this.#acd.apply({ kind: 'entryMoved', callId, departmentId, priority, skills });
  }

  requestCallback(state: CallState, place: Place, reason: 'asked'): void {
    this.callbacks.keep(state, place, reason);
  }

  raiseEmergency(callId: string, trigger: string): void {
    this.#acd.apply({ kind: 'emergencyRaised', callId, trigger });
  }

  undoEmergency(callId: string): void {
    this.#acd.apply({ kind: 'emergencyUndone', callId });
  }

  claimOffer(offerId: string, seatId: string): void {
    this.#acd.apply({ kind: 'offerAccepted', offerId, seatId });
  }

  refuseOffer(offerId: string, seatId: string, why: 'forNow' | 'unrung' | undefined): void {
    this.#acd.apply({ kind: 'offerRefused', offerId, seatId, why });
  }

  outsideFailed(callId: string): void {
    this.#acd.apply({ kind: 'emergencyExternalFailed', callId });
  }

  partyLost(legId: string): void {
    this.#options.signalling.end(legId);
    this.onLeg({ kind: 'ended', legId, cause: 'out of reach', isLost: true });
  }

  hasPartnerForCalls(): boolean {
    return this.partner.takesCalls && !this.seats.areAllOurs;
  }

  seatBusy(seatId: string, callId: string): void {
    this.seats.callBegan(seatId, callId);
  }

  seatFree(seatId: string, callId: string, needsWrapUp: boolean): void {
    this.seats.callEnded(seatId, callId, needsWrapUp);
  }

  ownLeg(legId: string, call: CallSession): void {
    this.#legs.set(legId, call);
  }

  onState(state: CallState): void {
    // Ignore a late update from an operation that was in progress when the call closed.
    if (!this.#calls.has(state.callId)) return;
    // Publish ended calls too; otherwise the partner would treat the call as active until it is closed.
    this.#options.facts.put('call', state.callId, state);
    this.#publishAnswerState(state);
    this.watchers.scheduleUpdate();
    this.#options.observer.onState(state);
  }

  #publishAnswerState({ callId, sipCallId, caller, name }: CallState): void {
    const isUnanswered = !caller.isAnswered && name !== 'ended';
    if (isUnanswered === this.#unanswered.has(callId)) return;
    if (isUnanswered) this.#unanswered.add(callId);
    else this.#unanswered.delete(callId);
    this.partner.send(
      isUnanswered ? { kind: 'unanswered', callId, sipCallId } : { kind: 'answered', callId },
    );
  }

  onStep(state: CallState, step: CallStep): void {
    if (step.kind === 'answered') this.callbacks.onAnswered(state);
    this.#options.observer.onStep(state, step);
  }

  onClosed(state: CallState, reason: EndReason, statistics: MediaStatistics | undefined): void {
    this.#calls.delete(state.callId);
    this.watchers.scheduleUpdate();
    // An adopted call can end before it is queued again, so the ACD never removes its queue record. A callback request
    // under the same ID still needs that record.
    const isQueuedHere = this.queue.entries[state.callId]?.mediaNode === this.#options.node;
    if (this.#adoptedQueueEntries.delete(state.callId) && !isQueuedHere)
      this.#options.facts.remove('queueEntry', state.callId);
    this.#options.facts.remove('call', state.callId);
    for (const [legId, call] of this.#legs) if (call.state.callId === state.callId) this.#legs.delete(legId);
    this.seats.callClosed(state.callId);
    const { answeredWallMs, departmentId } = state;
    if (answeredWallMs !== undefined && departmentId !== undefined) {
      const { clock, telephony } = this.#options;
      // Handling time includes the wrap-up time that the agent gets before the next call.
      const durationMs = clock.wallMs() - answeredWallMs + telephony.wrapUpMs;
      this.#acd.apply({ kind: 'callHandled', departmentId, durationMs });
    }
    this.#options.observer.onClosed(state, reason, statistics);
    this.callbacks.callClosed(state);
  }

  #routeQuery(dialled: string, callerNumber: string, seat: TelephonySeat | undefined): RouteQuery {
    const { telephony, clock } = this.#options;
    const nowWallMs = clock.wallMs();
    return {
      telephony,
      routing: this.#routing,
      dialled,
      callerNumber,
      nowWallMs,
      at: localTimeOf(nowWallMs),
      callsOutside: seat?.callsOutside !== false,
      findByExtension: (extension) => this.seats.findByExtension(extension),
    };
  }

  #open(incoming: IncomingCall, peer: Peer, plan: CallPlan): void {
    const { callId } = incoming;
    if (!this.#admit(incoming, peer, plan)) return;
    const call = this.#start(this.#prepare(incoming, peer, plan));
    this.#legs.set(callerLegId(callId), call);
    this.#begin(call, plan);
  }

  #begin(call: CallSession, plan: CallPlan): void {
    const { party } = call.state.caller;
    // A caller who is owed an emergency callback may be dialling the number of a department that is closed.
    if (plan.kind === 'closed' && party.kind === 'trunk' && this.#awaitsEmergency(party)) {
      const { departmentId, reason } = plan;
      const { openedWallMs: arrivedWallMs } = call.state;
      const place = { departmentId, priority: 0, skills: [], arrivedWallMs, trigger: undefined };
      this.#applyQueuePlan(call, { kind: 'queue', place, reason });
      return;
    }
    // The first event ends this call, and an ended call opens no CDR, so open it now.
    if (plan.kind === 'closed') this.#options.observer.onState(call.state);
    if (plan.kind === 'dial')
      call.apply({ kind: 'dialled', target: this.#withTrunks(plan.target, isUrgent(call.state)) });
    else this.#applyQueuePlan(call, plan);
  }

  #applyQueuePlan(call: CallSession, plan: Extract<RoutePlan, { kind: 'queue' | 'closed' }>): void {
    const event = firstEventOf(
      plan.kind === 'queue'
        ? { ...plan, place: this.#inheritCallbackPosition(call.state, plan.place) }
        : plan,
    );
    if (plan.kind !== 'queue' || plan.place.trigger === undefined) {
      call.apply(event);
      return;
    }
    const decision = { action: { kind: 'emergency' }, reason: plan.reason } as const;
    const { callId } = call.state;
    const triggerId = this.#options.observer.onTrigger(callId, { kind: 'number' }, decision, 'done');
    call.apply(event);
    call.apply({ kind: 'triggerNoted', triggerId });
  }

  #inheritCallbackPosition(state: CallState, place: Place): Place {
    return this.callbacks.inheritPosition(state, place, this.#cancelActiveCallback(numberOf(state)));
  }

  /** Whether an emergency callback to this caller is pending or in progress. */
  #awaitsEmergency({ number, withheldNumber }: Extract<Party, { readonly kind: 'trunk' }>): boolean {
    const called = withheldNumber ?? number;
    const isCalled = (one: CallState): boolean => isUrgent(one) && this.callbacks.isCalling(one, called);
    return this.callbacks.awaitsEmergency(called) || this.calls.some(isCalled);
  }

  /**
   * Handles an emergency callback on the partner whose caller has meanwhile called this node: the call becomes an
   * emergency and the callback is cancelled.
   */
  #mergePartnerCallback({ callback, emergency }: QueueEntry): void {
    if (callback === undefined || emergency === undefined) return;
    const call = this.#findCaller(callback.number);
    if (call === undefined) return;
    const { state } = call;
    if (state.place !== undefined && !isUrgent(state))
      call.apply({ kind: 'emergencyRaised', trigger: emergency.trigger });
    this.partner.send({ kind: 'callbackOver', number: callback.number });
  }

  /**
   * Finds a queued or connected inbound call from this number.
   * @param exceptId An ended call to ignore.
   */
  #findCaller(number: string, exceptId?: string): CallSession | undefined {
    return [...this.#calls.values()].find(
      ({ state }) =>
        state.callId !== exceptId &&
        state.direction === 'inbound' &&
        (state.name === 'talking' || state.place !== undefined) &&
        this.callbacks.isForCaller({ number }, state),
    );
  }

  /** Cancels a callback to this number that is in progress, which frees its agent. */
  #cancelActiveCallback(number: string): CallbackRequest | undefined {
    const calling = [...this.#calls.values()].find((one) => this.callbacks.isCalling(one.state, number));
    calling?.apply({ kind: 'closeAsked', reason: 'transferred' });
    return calling?.state.callback;
  }

  /**
   * Applies admission control and rejects the INVITE if it fails.
   * @returns false if the call was rejected. A call that is sent elsewhere gets a CDR here only if no other node can
   *   take it.
   */
  #admit(incoming: IncomingCall, peer: Peer, plan: RoutePlan): boolean {
    const { signalling, log, isStandby, isFenced } = this.#options;
    const { legId } = incoming;
    const party = partyOf(incoming, peer);
    if (plan.kind === 'queue' && plan.place.trigger !== undefined) return true;
    if (party.kind === 'trunk' && this.#awaitsEmergency(party)) return true;
    if (isStandby) {
      signalling.refuse(legId, 503, STANDBY_RETRY_SECONDS);
      return false;
    }
    // No Retry-After, because the carrier would also withhold emergency calls for that period (RFC 3261 21.5.4).
    if (party.kind === 'trunk' && isFenced()) {
      signalling.refuse(legId, 503);
      this.#recordRejectedThrottled(incoming, peer, 503);
      return false;
    }
    // An outbound call may be a call for help, so it is accepted and gets our own SDP offer.
    if (incoming.isUnreadable === true && !(plan.kind === 'dial' && plan.isOutbound)) {
      signalling.refuse(legId, 415);
      this.#recordRejectedThrottled(incoming, peer, 415);
      return false;
    }
    const excess = this.#findExceededLimit(party, plan);
    if (excess !== undefined) {
      log.warn({ leg: legId, why: excess }, 'too many calls of one caller');
      signalling.refuse(legId, 486);
      this.#recordRejectedThrottled(incoming, peer, 486);
      return false;
    }
    const why = this.#findRedirectReason(incoming, peer);
    if (why === undefined) return true;
    log.info({ leg: legId, why }, 'call sent elsewhere');
    signalling.refuse(legId, 503);
    if (!this.partner.takesCalls) this.#recordRejectedThrottled(incoming, peer, 503);
    return false;
  }

  #findExceededLimit(party: Party, plan: RoutePlan): string | undefined {
    const { telephony } = this.#options;
    return findExceededLimit(party, plan, this.calls, { telephony, routing: this.#routing });
  }

  /** Writes a CDR for a rejected call, rate-limited so that a flood cannot overload the disk. */
  #recordRejectedThrottled(incoming: IncomingCall, peer: Peer, status: number): void {
    const nowMs = this.#options.clock.monotonicMs();
    if (nowMs - this.#lastRejectedCdrMs < REJECTED_CDR_INTERVAL_MS) return;
    this.#lastRejectedCdrMs = nowMs;
    this.#recordRejected(incoming, peer, status);
  }

  /** Writes a CDR for a rejected call so that the failure can be investigated later. */
  #recordRejected(incoming: IncomingCall, peer: Peer, status: number): void {
    this.#recordEnded(incoming, peer, 'refused', { status: String(status) });
  }

  /** Writes a CDR for a call that ended before it was set up. */
  #recordEnded(incoming: IncomingCall, peer: Peer, reason: EndReason, detail: CallStep['detail']): void {
    const { observer } = this.#options;
    this.#opened += 1;
    const state = this.#prepare(incoming, peer, undefined);
    const ended: CallState = { ...state, name: 'ended', endReason: reason };
    observer.onState(state);
    observer.onStep(ended, { kind: 'ended', detail: { reason, ...detail } });
    observer.onClosed(ended, reason, undefined);
  }

  /** Handles an INVITE without SDP: answers with our own offer, then routes the caller as already answered. */
  async #answerFirst(incoming: IncomingCall, peer: Peer, plan: CallPlan): Promise<void> {
    if (!this.#admit(incoming, peer, plan)) return;
    const { callId, legId, localAddress } = incoming;
    const mediaCallId = this.newMediaCallId(callId);
    const isEmergency = plan.kind === 'queue' && plan.place.trigger !== undefined;
    const leg = { mediaCallId, legTag: legId, home: this.#homeOf(localAddress), isEmergency };
    const profile = peer.kind === 'trunk' ? peer.trunk.media : peer.seat.media;
    const outcome = await this.#delayedOffers.answer(leg, profile, localAddress);
    if (outcome.kind === 'answered') {
      const { sdp, hasRelay } = outcome;
      this.#openAnswered({ ...incoming, sdp }, peer, { mediaCallId, hasRelay });
    } else if (outcome.kind === 'refused') this.#recordRejected(incoming, peer, outcome.status);
    else this.#recordEnded(incoming, peer, 'abandoned', {});
  }

  #findRedirectReason({ waitedMs }: IncomingCall, peer: Peer): string | undefined {
    if (this.#isDraining && (this.partner.takesCalls || !this.hasPartner)) return 'the node is drained';
    if (this.#options.media.isHung) return 'the relay does not answer';
    // Seat calls are exempt from the limits: they are few, and a patient may depend on the colleague or ambulance being
    // called.
    if (peer.kind === 'seat') return undefined;
    const { id } = peer.trunk;
    if (this.lines.isFull(id)) return `trunk ${id} has as many calls as it may`;
    return this.load.takeCall(waitedMs, this.hasPartnerForCalls())
      ? undefined
      : 'there are more calls than can be served';
  }

  #prepare(incoming: IncomingCall, peer: Peer, plan: RoutePlan | undefined): CallState {
    const { callId, sipCallId, sdp, dialled, localAddress } = incoming;
    const party = partyOf(incoming, peer);
    const direction =
      peer.kind === 'trunk' ? 'inbound' : plan?.kind === 'dial' && plan.isOutbound ? 'outbound' : 'internal';
    const home = this.#homeOf(localAddress);
    const mediaCallId = this.newMediaCallId(callId);
    const call = { callId, sipCallId, home, direction, mediaCallId, party, sdp, dialled } as const;
    return openCall(call, this.#options.clock.wallMs());
  }

  /**
   * Opens and routes a call whose caller has already been answered.
   * @param media The existing rtpengine session; undefined if the call was first treated as a test call, which had its
   *   own session.
   */
  #openAnswered(
    incoming: IncomingCall,
    peer: Peer,
    media?: { readonly mediaCallId: string; readonly hasRelay: boolean },
  ): void {
    const { dialled, callId, legId } = incoming;
    const plan = planRoute(peer.kind, this.#routeQuery(dialled, incoming.claimedNumber, seatOf(peer)));
    if (plan.kind === 'refuse' || plan.kind === 'command') {
      this.#options.signalling.end(legId);
      this.#recordRejected(incoming, peer, 480);
      return;
    }
    const state = this.#prepare(incoming, peer, plan);
    const answered = { ...state, caller: { ...state.caller, isAnswered: true } };
    const call = this.#start(
      media === undefined ? answered : { ...answered, mediaCallId: media.mediaCallId },
    );
    if (media?.hasRelay === false) call.answeredWithoutRelay();
    this.#legs.set(callerLegId(callId), call);
    if (media === undefined) call.apply({ kind: 'mediaLost' });
    this.#begin(call, plan);
    if (plan.kind === 'queue') call.apply({ kind: 'callerAnswered' });
  }

  /** Dials a callback. The agent is already on the line. */
  #callBack(state: CallState): void {
    const { callId, caller, callback } = state;
    if (callback === undefined) return;
    const { trunkId, number: written, attempts } = callback;
    // Carriers present caller numbers in many formats, and each expects dialled numbers in its own format.
    const number = this.#normalise(written);
    const target = this.#withTrunks({ kind: 'trunk', trunkIds: [trunkId], number }, isUrgent(state));
    // If no trunk is available the caller's phone never rings, so the attempt does not count.
    const made = target.trunkIds.length === 0 ? attempts - 1 : attempts;
    const call = this.#start({ ...state, callback: { ...callback, attempts: made } });
    this.#legs.set(caller.legId, call);
    this.#options.log.info({ call: callId, of: callback.ofCallId, attempt: attempts }, 'calls back');
    call.apply({ kind: 'dialled', target });
  }

  #normalise(number: string): string {
    return normaliseNumber(number, this.#routing.numberPlan) ?? number;
  }

  #start(state: CallState): CallSession {
    this.#opened += 1;
    return this.#run(state);
  }

  #run(state: CallState): CallSession {
    const { signalling, media, prompts, telephony, clock, log } = this.#options;
    const { ringFirstMs } = telephony;
    const call = new CallSession(state, {
      media,
      signalling,
      house: this,
      prompts,
      ringFirstMs,
      clock,
      log,
    });
    this.#calls.set(state.callId, call);
    return call;
  }

  #homeOf(address: string): string {
    const { serviceAddresses, node } = this.#options;
    for (const [home, one] of serviceAddresses) if (one === address) return home;
    return node;
  }

  /**
   * Narrows a target to the trunks that are usable now, in order of preference.
   * @param isUrgent Whether the call may use the last free channel.
   */
  #withTrunks<T extends Target>(target: T, isUrgent = false): T {
    if (target.kind === 'seat') return target;
    const { telephony, log } = this.#options;
    const isEmergency = isUrgent || target.number === telephony.emergencyOutside.number;
    const trunkIds = this.lines.choose(target.trunkIds, isEmergency);
    if (trunkIds.length === 0) log.warn({ trunks: target.trunkIds }, 'no trunk has a line for the call');
    return { ...target, trunkIds };
  }

  #handleFeatureCode(
    incoming: IncomingCall,
    peer: Peer,
    { command }: Extract<RoutePlan, { kind: 'command' }>,
  ): void {
    const { signalling, media, prompts, clock, rng, log } = this.#options;
    const { legId } = incoming;
    if (peer.kind !== 'seat') {
      signalling.refuse(legId, 404);
      return;
    }
    const service = new FeatureCodeCall({
      incoming,
      media,
      signalling,
      prompts,
      clock,
      rng,
      log,
      home: this.#homeOf(incoming.localAddress),
      seat: peer.seat,
      onEnd: () => {
        this.#featureCodeCalls.delete(legId);
        this.#publishDialling();
      },
    });
    this.#featureCodeCalls.set(legId, service);
    // Publish this before the command runs; otherwise an agent who becomes ready would be rung immediately.
    this.#publishDialling();
    void service.run(this.command(peer.seat.id, command));
  }

  get #dialling(): readonly string[] {
    return [...this.#featureCodeCalls.values()].map(({ seatId }) => seatId);
  }

  #publishDialling(): void {
    const seatIds = this.#dialling;
    this.seats.setDialling('here', seatIds);
    this.partner.send({ kind: 'dialling', seatIds });
  }

  /**
   * Executes a feature-code command that the seat's agent dialled or that was sent on the agent's behalf.
   * @returns The name of the prompt that announces the result.
   */
  command(seatId: string, command: FeatureCommand): Promise<string> {
    return executeCommand({
      here: () => this.#executeLocally(seatId, command),
      atPartner: () => this.partner.command(seatId, command),
      clock: this.#options.clock,
    });
  }

  /** Executes a command dialled on this node or the partner, as far as this node is able to. */
  #executeLocally(seatId: string, command: FeatureCommand): Promise<string> {
    if (command.kind === 'emergency') return Promise.resolve(this.triggers.hotKey(seatId));
    return this.seats.command(seatId, command);
  }

  #onDispatch(effect: DispatchEffect): void {
    if (effect.kind === 'seatMissedCalls') {
      this.seats.setNotReadyAfterMisses(effect.seatId);
      return;
    }
    if (effect.kind === 'askPartner' || effect.kind === 'turnDown' || effect.kind === 'rang') {
      this.partner.send(effect);
      return;
    }
    this.watchers.scheduleUpdate();
    if (effect.kind === 'ignored' || this.callbacks.onDispatch(effect)) return;
    const call = this.#calls.get(effect.callId);
    if (call === undefined) {
      // The call ended while the ACD was deciding.
      if (effect.kind !== 'withdraw') this.leaveQueue(effect.callId, 'abandoned');
      return;
    }
    if (effect.kind === 'overflowed') {
      const at = localTimeOf(this.#options.clock.wallMs());
      for (const event of planOverflow(this.#routing, effect.to, call.state.place, at)) call.apply(event);
      return;
    }
    const event = this.#eventOfDispatch(effect);
    if (event !== undefined) call.apply(event);
    else if (effect.kind === 'announce') call.announce(this.#positionAnnouncement(effect), 'skip');
    else if (effect.kind === 'offerCallback' && this.#mayOfferCallback(call.state))
      call.announce(this.#options.prompts.spoken('callbackOffer'), 'wait');
  }

  #mayOfferCallback(state: CallState): boolean {
    const hasKey = this.triggers.hasKey(PROMPTED_DIGITS.callback, 'callback', state.departmentId ?? '');
    return hasKey && this.callbacks.canCallBack(state);
  }

  #eventOfDispatch(
    effect: Exclude<
      DispatchEffect,
      { kind: 'seatMissedCalls' | 'ignored' | 'askPartner' | 'turnDown' | 'rang' | 'overflowed' }
    >,
  ): CallEvent | undefined {
    switch (effect.kind) {
      case 'offer':
        return { kind: 'seatOffered', offerId: effect.offerId, seatId: effect.seatId };
      case 'withdraw': {
        const { offerId, seatId, why } = effect;
        return { kind: 'offerWithdrawn', offerId, seatId, isTaken: why === 'answeredElsewhere' };
      }
      case 'connect':
        return { kind: 'offerGranted', offerId: effect.offerId, seatId: effect.seatId };
      case 'ringOutside': {
        const { trunkIds, number } = this.#options.telephony.emergencyOutside;
        return { kind: 'outsideAsked', target: this.#withTrunks({ kind: 'trunk', trunkIds, number }) };
      }
      case 'expired':
        return { kind: 'waitedTooLong' };
      case 'announce':
      case 'offerCallback':
        return undefined;
    }
  }

  #positionAnnouncement({
    position,
    estimateMs,
  }: Extract<DispatchEffect, { kind: 'announce' }>): readonly string[] {
    return this.#options.prompts.positionAnnouncement(position, estimateMs);
  }
}

function eventOfLeg(event: Exclude<LegEvent, { kind: 'key' | 'unheard' }>): CallEvent {
  const { legId } = event;
  switch (event.kind) {
    case 'ringing':
      return { kind: 'legRinging', legId, ...(event.early === undefined ? {} : { early: event.early }) };
    case 'answered':
      return { kind: 'legAnswered', legId, sdp: event.sdp };
    case 'failed':
      return { kind: 'legFailed', legId, status: event.status };
    case 'ended':
      return { kind: 'legEnded', legId, isLost: event.isLost === true };
  }
}

function seatOf(peer: Peer): TelephonySeat | undefined {
  return peer.kind === 'seat' ? peer.seat : undefined;
}

function partyOf({ claimedNumber, isPrivate }: IncomingCall, peer: Peer): Party {
  if (peer.kind === 'seat') return { kind: 'seat', seatId: peer.seat.id };
  const shown = isPrivate ? { number: '', withheldNumber: claimedNumber } : { number: claimedNumber };
  return { kind: 'trunk', trunkId: peer.trunk.id, ...shown };
}

/**
 * Returns the dialled number. A carrier that we register with calls our Contact, so the dialled number is in the To
 * header.
 */
function dialledOf({ dialled, to }: IncomingCall, peer: Peer | undefined): string {
  const isContact =
    peer?.kind === 'trunk' && peer.trunk.kind === 'registering' && peer.trunk.user === dialled;
  return isContact && to !== '' ? to : dialled;
}

function isCaller({ state }: CallSession, legId: string): boolean {
  return state.caller.legId === legId;
}

/**
 * Whether this is an emergency that no agent has answered. A caller who abandons such a call may be unable to speak.
 */
function isUnansweredEmergency({ place, answeredWallMs }: CallState): boolean {
  return place?.trigger !== undefined && answeredWallMs === undefined;
}

function firstEventOf(plan: Extract<RoutePlan, { kind: 'queue' | 'closed' }>): CallEvent {
  if (plan.kind === 'closed') return { kind: 'departmentClosed' };
  const { ruleId: rule } = plan.reason;
  return { kind: 'queued', place: plan.place, ...(rule === undefined ? {} : { rule }) };
}

function answeredLegsOf(state: CallState | undefined): readonly string[] {
  const legs = [state?.caller, state?.other, state?.joining?.leg];
  return legs.flatMap((leg) => (leg?.isAnswered === true ? [leg.legId] : []));
}

/** Sort key: emergencies first, then the oldest call. */
function urgencyOf(state: CallState): number {
  const { openedWallMs } = state;
  return isUrgent(state) ? openedWallMs - Number.MAX_SAFE_INTEGER : openedWallMs;
}
