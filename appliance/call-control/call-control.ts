/**
 * All calls of this node: who calls is found out, routed, and handed to its own machine; queues, seats, keys and
 * triggers find their call here. One call that goes wrong is ended; the others do not notice.
 */
import type { Clock, Timer } from '../../cluster/base/clock.js';
import type { Log } from '../../cluster/base/log.js';
import type { Rng } from '../../cluster/base/rng.js';
import { normaliseNumber } from '../../cluster/base/telephone-number.js';
import type { LiveFactsPort } from '../../cluster/live-state/live-records-port.js';
import type { Telephony, TelephonySeat } from '../../firmware-config/schema/telephony.js';
import type {
  CallEvent,
  CallState,
  CallStep,
  EndReason,
  KeptPlace,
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
import { CallbackDesk, numberOf } from './callbacks/callback-service.js';
import { findExcess, mayTransfer } from './inbound/model/call-limits.js';
import { ClosingTime } from './acd/after-hours.js';
import { Dispatcher } from './acd/acd.js';
import { LateOffers } from './inbound/delayed-offers.js';
import { offerToTalk } from './media/sdp.js';
import { LoadWatch } from './inbound/overload-control.js';
import { localTimeOf } from './routing/local-time.js';
import { obeyCommand } from './agents/forward-command.js';
import { NO_LINK, Partner, type PartnerLink, type PartnerOptions } from './replication/partner-sync.js';
import type { PartnerMessage } from './replication/partner-messages.js';
import { moveTimes } from './calls/model/clock-offset.js';
import { Peers } from './inbound/caller-identification.js';
import {
  mayCallBack,
  planOverflow,
  planRoute,
  planTransfer,
  type RoutePlan,
  type RouteQuestion,
} from './routing/model/plan-route.js';
import type { PromptFiles } from './prompts/prompt-resolver.js';
import type { DispatchSettings } from './acd/model/dispatch-settings.js';
import type { QueueEntry } from './acd/model/queue-entry.js';
import { inOrder } from './acd/model/queue-order.js';
import type { DispatchEffect } from './acd/model/dispatch-types.js';
import { closedUntil } from './routing/model/business-hours.js';
import type { RoutingDocument } from './routing/model/routing-types.js';
import { RouteFinder, type ServiceAddresses } from './routing/destination-resolver.js';
import { RunningCall, type CallHouse } from './calls/call-session.js';
import { SeatBook } from './agents/seat-registry.js';
import { TestCalls, type TonePartyPort } from './diagnostics/test-calls.js';
import { Triggers } from './routing/triggers.js';
import { TrunkLines } from './trunks/trunk-capacity.js';
import { TrunkRegistrar, type TrunkRegistrarOptions } from './trunks/trunk-registration.js';
import { TrunkWatch } from './trunks/trunk-monitor.js';
import { Watchers } from './agents/blf-notifier.js';
import { ServiceCall } from './agents/feature-code-call.js';
import type { Peer } from './routing/model/peer.js';
import type { CallObserver } from './cdr/call-observer.js';

export interface CallControlOptions {
  readonly node: string;
  /** Of the DR site, which serves nothing but emergencies as long as nobody has promoted it (continuity rule 19e). */
  readonly isStandby: boolean;
  /** Undefined: this node is alone. */
  readonly partner?: { readonly id: string; readonly link: PartnerLink };
  /** Of the pair. */
  readonly serviceAddresses: ServiceAddresses;
  readonly telephony: Telephony;
  readonly routing: RoutingDocument;
  readonly dispatch: DispatchSettings;
  readonly media: MediaPort;
  readonly signalling: SignallingPort;
  readonly prompts: PromptFiles;
  readonly observer: CallObserver;
  readonly facts: Pick<LiveFactsPort, 'put' | 'remove'>;
  readonly nextCallId: () => string;
  readonly ports: TrunkRegistrarOptions['ports'];
  /** Of trunks that ask for a password. */
  readonly credentialsOf: (trunkId: string) => Credentials | undefined;
  /** This node was switched on and may not do everything yet (cluster/site-role). */
  readonly isIsland: () => Promise<boolean>;
  /** The DR site serves the hospital: carriers are to bring their callers there (continuity rule 7). */
  readonly isFenced: () => boolean;
  /** What the partner's relay holds of our calls, and the other way round. */
  readonly onCopies: PartnerOptions['onCopies'];
  /** Of test calls. */
  readonly openToneParty: (hz: number) => Promise<TonePartyPort>;
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
}

/** Of what becomes a call. */
type CallPlan = Extract<RoutePlan, { kind: 'queue' | 'dial' | 'closed' }>;

/** Whoever has come to the DR site by mistake finds the hospital again at once. */
const STANDBY_RETRY_SECONDS = 5;
const TURNED_AWAY_EVERY_MS = 200;
/** What the recordings `emergencyKey` and `callbackOffer` tell people to press. */
const SPOKEN_KEYS = { emergency: '1', callback: '2' } as const;
/** The engine gives an INVITE that nobody has answered to the next process at once. */
const INVITE_BACK_MS_MAX = 3000;
/** Of a takeover, in which an emergency is not left to wait for its history. */
const FACTS_MS_MAX = 500;
/** A partner's death is known by then, and its address has come here. */
const LINK_HELD_MS_MAX = 1000;
/** Its calls are here long before, unless a part of the takeover is ill. */
const ADDRESS_HELD_MS_MAX = 5000;
/** Phones answer a re-INVITE in milliseconds; all at once would be a storm (continuity rule 17). */
const REKEYED_AT_ONCE = 10;
const REKEY_EVERY_MS = 10;
/** In which this node has taken over what comes here. */
const TAKING_MS = 1500;

/** The link to the partner is cut, or the calls of an address are on their way here. */
type SeatsHeldFor = 'link' | `address ${string}`;

export class CallControl implements SignallingListener, CallHouse {
  readonly #options: CallControlOptions;
  readonly #calls = new Map<string, RunningCall>();
  /** By leg id. */
  readonly #legs = new Map<string, RunningCall>();
  readonly #services = new Map<string, ServiceCall>();
  readonly #lateOffers: LateOffers;
  readonly #peers: Peers;
  readonly #routes: RouteFinder;
  readonly seats: SeatBook;
  readonly #dispatcher: Dispatcher;
  readonly partner: Partner;
  readonly callbacks: CallbackDesk;
  readonly triggers: Triggers;
  readonly tests: TestCalls;
  readonly transfers: AttendedTransfers;
  readonly trunks: TrunkWatch;
  readonly lines: TrunkLines;
  readonly registrar: TrunkRegistrar;
  readonly load: LoadWatch;
  readonly watchers: Watchers;
  readonly #closing: ClosingTime;
  #routing: RoutingDocument;
  /** Calls that a phone has sent on. Two phones could send one to and fro for ever. */
  readonly #forwarded = new WeakSet<RunningCall>();
  /** Adopted calls whose dialogs are not known yet. */
  readonly #expected = new Set<string>();
  /** Adopted calls whose unanswered INVITE has to come again. */
  readonly #awaited = new Set<string>();
  /** Legs of them that had been answered, until SIP has said whether they are there; and whether the caller waits for that. */
  readonly #believed = new Map<string, { readonly legIds: readonly string[]; isCallerBack: boolean }>();
  /** Calls of ours of which the partner was told that their INVITE has no answer. */
  readonly #unanswered = new Set<string>();
  /** By leg: callers of the partner whose INVITE has come here before anything else was known of them, and why it is over. */
  readonly #early = new Map<string, { cause?: string }>();
  /** Places in the queue of adopted calls that have not taken them up. */
  readonly #places = new Map<string, QueueEntry>();
  /** By reason: free seats wait until then at the latest. */
  readonly #seatsHeld = new Map<SeatsHeldFor, Timer>();
  /** Let go, and perhaps not read by the partner yet; with what was let go last. */
  readonly #leaving = new Map<string, object>();
  #opened = 0;
  #isDraining = false;
  #turnedAwayMs = -Infinity;
  #hasBeenConnected = false;
  #isEngineThere = false;
  /** Seats may still count as busy in calls that are at the partner, or over. */
  #isSettleDue = false;

  constructor(options: CallControlOptions) {
    this.#options = options;
    const { node, telephony, dispatch, clock, log } = options;
    this.#routing = options.routing;
    this.#peers = new Peers(telephony);
    this.#dispatcher = new Dispatcher({
      node,
      settings: dispatch,
      clock,
      log,
      facts: {
        put: (...fact) => {
          options.facts.put(...fact);
        },
        remove: (kind, id) => {
          if (!this.#leaving.has(id)) options.facts.remove(kind, id);
        },
      },
      onTell: (message) => {
        this.partner.tell(message);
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
    this.#routes = new RouteFinder({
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
      isIsland: options.isIsland,
      newCallId: () => `${Buffer.from(options.rng.bytes(12)).toString('hex')}@${node}`,
    });
    this.callbacks = this.#openCallbacks(options);
    this.triggers = this.#openTriggers(options);
    this.watchers = this.#openWatchers(options);
    this.#lateOffers = new LateOffers(options);
    this.load = new LoadWatch(clock, () => options.media.readSlownessMs());
    this.trunks = new TrunkWatch({
      trunks: telephony.trunks,
      signalling: options.signalling,
      clock,
      log,
    });
    this.lines = this.#openLines(options);
    this.#closing = new ClosingTime({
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
  }: CallControlOptions): SeatBook {
    return new SeatBook({
      telephony,
      node,
      clock,
      log,
      partner: partner?.id,
      isStandby: this.#options.isStandby,
      isPartnerThere: () => this.partner.isUp,
      isOurCall: (callId) => this.#calls.has(callId),
      listener: {
        onTell: (message) => {
          this.partner.tell(message);
        },
        onSeats: (seats) => {
          this.#dispatcher.apply({ kind: 'seatsChanged', seats });
          this.watchers.look();
        },
        onKeep: (seatId, kept) => {
          facts.put('seat', seatId, kept);
        },
        onPinAttempts: (id, attempts) => {
          if (attempts === undefined) facts.remove('pinAttempts', id);
          else facts.put('pinAttempts', id, attempts);
        },
        onMirrored: () => {
          this.watchers.look();
        },
        onPhoneInDoubt: (seatId) => {
          for (const { caller, other } of this.calls)
            for (const leg of [caller, other])
              if (leg?.party.kind === 'seat' && leg.party.seatId === seatId) signalling.ask(leg.legId);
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
      queue: this.#dispatcher,
      seats: this.seats,
      transfers: {
        give: (replaced) => this.transfers.give(replaced),
        onTaken: (legId) => {
          this.transfers.onTaken(legId);
        },
        onStray: (stray) => {
          this.transfers.onStray(stray);
        },
      },
      ownCalls: () => this.#tellOwnCalls(),
      onCommand: (seatId, command) => this.#obey(seatId, command),
      onLines: (lines) => {
        this.lines.onPartner(lines);
      },
      onRinging: (seatIds) => {
        this.watchers.onPartnerRinging(seatIds);
      },
      onKept: (entry) => {
        this.#joinKept(entry);
      },
      onCallbackOver: (number) => {
        this.callbacks.onOver(number);
        this.#stopCalling(number);
      },
      // It has died, or is about to tell everything anew: its callers are not forgotten because nobody tells of them.
      onCallersUnknown: () => {
        this.watchers.onPartnerRinging([]);
        this.seats.setDialling('atPartner', []);
        // With all addresses here, all callers are: those that come with the last one hold the seats themselves.
        if (!this.seats.areAllOurs) this.holdSeats('link');
      },
      onSynced: (callIds) => {
        // Those that are on their way here it does not tell of any more.
        const areAnyComing = [...this.#seatsHeld.keys()].some((why) => why !== 'link');
        if (!areAnyComing) this.seats.forgetPartnerCalls(callIds);
        this.releaseSeats('link');
        if (this.#isSettleDue) this.#settleLeft();
      },
    });
  }

  #openLines({ telephony, clock }: CallControlOptions): TrunkLines {
    return new TrunkLines({
      trunks: telephony.trunks,
      watch: this.trunks,
      clock,
      // The hospital changes it while the site runs.
      get reserve() {
        return telephony.dispatch.reserve;
      },
      calls: () => this.calls,
      isPartnerThere: () => this.partner.isUp,
      onTell: (lines) => {
        this.partner.tell({ kind: 'lines', lines });
      },
    });
  }

  #tellOwnCalls(): readonly PartnerMessage[] {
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

  #openWatchers({ signalling, clock }: CallControlOptions): Watchers {
    const departmentsOf = (seatId: string): readonly string[] =>
      this.seats.findSeat(seatId)?.departments ?? [];
    return new Watchers({
      signalling,
      clock,
      // By its number, or by the account of the phone: whose messages it asks for.
      findSeat: (user) => (this.seats.findByExtension(user) ?? this.#peers.findSeat(user))?.id,
      calls: () => this.calls,
      ringingForCallbacks: () => this.callbacks.ringing,
      isBusyElsewhere: (seatId) => this.seats.isBusy(seatId),
      onRinging: (seatIds) => {
        this.partner.tell({ kind: 'ringing', seatIds });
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
  }: CallControlOptions): CallbackDesk {
    return new CallbackDesk({
      node,
      queue: this.#dispatcher,
      clock,
      log,
      nextCallId,
      media,
      signalling,
      findRoute: (target, state) => this.#routes.find(target, state),
      newMediaCallId: (callId) => this.newMediaCallId(callId),
      mayCall: (number, isUrgent) => mayCallBack(this.#question(number, '', undefined), isUrgent),
      normalise: (number) => this.#normalise(number),
      tellOver: (number) => {
        this.partner.tell({ kind: 'callbackOver', number });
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
      tellPartner: (message) => {
        this.partner.tell(message);
      },
      onStranger: (incoming, peer, isAnswered) => {
        this.#safely(incoming.legId, () => {
          if (isAnswered) this.#takeIn(incoming, peer);
          else this.#routeFrom(incoming, peer);
        });
      },
    });
  }

  start(): void {
    this.seats.start();
    this.load.start();
    this.lines.start();
    this.#closing.start();
  }

  stop(): void {
    this.seats.stop();
    this.trunks.stop();
    this.lines.stop();
    this.#closing.stop();
    this.registrar.stop();
    this.load.stop();
    this.watchers.stop();
    this.#dispatcher.stop();
  }

  /** Nobody has waited, talked or been registered for longer, or shorter, because somebody has set the clock. */
  onClockSet(byMs: number): void {
    this.#options.log.warn({ byMs }, 'the clock of this machine was set');
    for (const [callId, entry] of this.#places) this.#places.set(callId, moveTimes(entry, byMs));
    const parts = [this.#dispatcher, this.seats, this.callbacks, this.tests, ...this.#calls.values()];
    for (const part of parts) part.onClockSet(byMs);
  }

  get hasPartner(): boolean {
    return this.#options.partner !== undefined;
  }

  get isEngineThere(): boolean {
    return this.#isEngineThere;
  }

  get calls(): readonly CallState[] {
    return [...this.#calls.values()].map(({ state }) => state);
  }

  /** Since the start. */
  get opened(): number {
    return this.#opened;
  }

  get queue(): Dispatcher['state'] {
    return this.#dispatcher.state;
  }

  /** Of both nodes, as they will be served. */
  get waiting(): readonly QueueEntry[] {
    const { entries, settings } = this.queue;
    return inOrder(Object.values(entries), settings.ageingMs, this.#options.clock.wallMs());
  }

  get isDraining(): boolean {
    return this.#isDraining;
  }

  /**
   * No new calls here but emergencies: 503 sends a carrier or a phone to the other address (RFC 3261 21.5.4). Those that
   * are here go on. Outlives this process, not the boot. While the partner is away or drained itself, nobody else
   * would take them: then they are taken here.
   */
  drain(isDraining: boolean): void {
    const { facts, node, log } = this.#options;
    if (this.#isDraining !== isDraining)
      log.warn({}, isDraining ? 'drained: no new calls but emergencies' : 'takes new calls again');
    this.#isDraining = isDraining;
    this.partner.tell({ kind: 'drained', isDrained: isDraining });
    if (isDraining) facts.put('drain', node, {});
    else facts.remove('drain', node);
  }

  /** Another document counts from the next call on. */
  get routing(): RoutingDocument {
    return this.#routing;
  }

  /** Whoever waits keeps place and clock, also when his department is not there any more. */
  setRouting(routing: RoutingDocument, dispatch: DispatchSettings): void {
    this.#routing = routing;
    this.#dispatcher.apply({ kind: 'settingsChanged', settings: dispatch });
  }

  // From SIP

  callIdFor(sipCallId: string, isRelayed: boolean): string {
    for (const callId of this.#awaited)
      if (this.#calls.get(callId)?.state.sipCallId === sipCallId) return callId;
    // The partner's call control closes the record that it began, when it is back.
    const known = isRelayed ? undefined : this.partner.findUnanswered(sipCallId);
    return known ?? this.#options.nextCallId();
  }

  /**
   * Calls of a process that is gone, before SIP is asked what is left of them: from now on their unanswered INVITEs are
   * known when they come again.
   * @param entries places in the queue, by call id
   */
  expect(states: readonly CallState[], entries: ReadonlyMap<string, QueueEntry>): void {
    for (const state of states)
      this.#each(state.callId, () => {
        this.#expectOne(state, entries.get(state.callId));
      });
    for (const entry of entries.values()) this.callbacks.restore(entry);
  }

  /** A call with which nobody can go on costs no other one its place. */
  #each(callId: string, act: () => void): void {
    try {
      act();
    } catch (error) {
      this.#options.log.error({ err: error, callId }, 'a call of before cannot go on');
    }
  }

  #expectOne(state: CallState, entry: QueueEntry | undefined): void {
    const { facts, observer, clock } = this.#options;
    const { callId, caller, other, joining } = state;
    const back = this.#findBack(state);
    if (back !== undefined) {
      this.#recall(back, entry);
      // Nobody else ends the record that his call had at the partner.
      if (back !== callId) observer.onClosed(state, state.endReason ?? 'transferred', undefined);
      return;
    }
    // It is back before it was forgotten, and waits no more.
    if (this.#leaving.delete(callId) && entry === undefined) facts.remove('queueEntry', callId);
    const call = this.#run(state);
    // It was over, and only its record and its media were not closed yet.
    if (state.name === 'ended') {
      call.goOn(adoptCall(state, new Set(), clock.wallMs()));
      return;
    }
    for (const leg of [caller, other, joining?.leg]) if (leg !== undefined) this.#legs.set(leg.legId, call);
    if (entry !== undefined) this.#places.set(callId, entry);
    if (caller.isAnswered) this.#expected.add(callId);
    else this.#await(call);
  }

  /** @returns the call that it is already: its INVITE, which nobody had answered, was here before its history */
  #findBack({ callId, sipCallId, caller }: CallState): string | undefined {
    if (this.#calls.has(callId)) return callId;
    return caller.isAnswered ? undefined : this.calls.find((one) => one.sipCallId === sipCallId)?.callId;
  }

  /** It waits as a new one: with the clock that it had. */
  #recall(callId: string, entry: QueueEntry | undefined): void {
    if (entry === undefined || !(callId in this.queue.entries)) return;
    const { node } = this.#options;
    this.#dispatcher.apply({ kind: 'entryRestored', entry: { ...entry, callId, mediaNode: node } });
  }

  /** Somebody waits to be called back in this place, is talking, or has been served since this process began. */
  knowsPlace(entryId: string): boolean {
    const isCalled = this.calls.some(({ callback }) => callback?.entryId === entryId);
    return isCalled || entryId in this.queue.entries || this.callbacks.hasRecorded(entryId);
  }

  /** Legs that must be there before what is expected can go on. */
  get expectedLegs(): readonly string[] {
    return [...this.#expected].flatMap((callId) => answeredLegsOf(this.#calls.get(callId)?.state));
  }

  /** @returns the leg of a caller who is expected, by the Call-ID of his INVITE */
  findExpected(sipCallId: string): string | undefined {
    for (const callId of [...this.#expected, ...this.#awaited]) {
      const state = this.#calls.get(callId)?.state;
      if (state?.sipCallId === sipCallId) return state.caller.legId;
    }
    return undefined;
  }

  /**
   * Callers who were first may be on their way here: free seats wait for them, emergencies for nobody. Not for long: whoever
   * has called since would wait in vain.
   * @param why they wait as long as there is any reason
   */
  holdSeats(why: SeatsHeldFor): void {
    this.#seatsHeld.get(why)?.cancel();
    const onDue = (): void => {
      this.releaseSeats(why);
    };
    const forMs = why === 'link' ? LINK_HELD_MS_MAX : ADDRESS_HELD_MS_MAX;
    this.#seatsHeld.set(why, this.#options.clock.schedule(forMs, onDue));
    this.#tellHeld();
  }

  releaseSeats(why: SeatsHeldFor): void {
    this.#seatsHeld.get(why)?.cancel();
    this.#seatsHeld.delete(why);
    this.#tellHeld();
  }

  #tellHeld(): void {
    const isAny = this.#seatsHeld.size > 0;
    if (this.queue.isTakingOver !== isAny)
      this.#dispatcher.apply({ kind: 'takingOver', isTakingOver: isAny });
  }

  /**
   * Goes on with what was expected.
   * @param alive legs that SIP has
   * @param isLast the others have hung up; until then whoever misses a leg is waited for
   */
  goOn(alive: ReadonlySet<string>, isLast: boolean, moved: readonly CallState[] = []): void {
    const { clock, signalling } = this.#options;
    for (const callId of this.#expected) {
      const call = this.#calls.get(callId);
      if (!isLast && !answeredLegsOf(call?.state).every((legId) => alive.has(legId))) continue;
      this.#expected.delete(callId);
      this.#each(callId, () => call?.goOn(adoptCall(call.state, alive, clock.wallMs())));
    }
    for (const [callId, { legIds, isCallerBack }] of this.#believed) {
      const gone = legIds.filter((legId) => !alive.has(legId));
      if (gone.length > 0 && !isLast) continue;
      this.#believed.delete(callId);
      for (const legId of gone) this.#calls.get(callId)?.apply({ kind: 'legEnded', legId });
      if (isCallerBack) this.#callerBack(callId);
    }
    // Answered in the last milliseconds of the process before, which live state does not know.
    for (const callId of this.#awaited) {
      const call = this.#calls.get(callId);
      if (call === undefined || !alive.has(call.state.caller.legId)) continue;
      this.#awaited.delete(callId);
      call.apply({ kind: 'callerBack', isAnswered: true });
    }
    if (!isLast) return;
    for (const legId of alive) {
      if (this.#legs.has(legId)) continue;
      const call = moved.find(({ callId }) => legId.startsWith(`${callId}-`));
      // Its address has gone to the partner while SIP was asked who is on the line: he talks on there.
      if (this.#isLeaving(legId)) signalling.forget(legId);
      else if (call !== undefined) void this.transfers.sendAfter(legId, call.home);
      else signalling.end(legId);
    }
  }

  #isLeaving(legId: string): boolean {
    return [...this.#leaving.keys()].some((callId) => legId.startsWith(`${callId}-`));
  }

  /**
   * The address has gone to the partner, and its calls with it: nothing is ended and no record is closed. What stands in
   * live state of them stays until the partner has taken it over, and so does the relay's copy.
   * @returns as they were
   */
  letGo(home: string, isTaken: Promise<unknown>): readonly CallState[] {
    const { signalling, serviceAddresses, observer, facts, log } = this.#options;
    const going: CallState[] = [];
    // Whoever watches seats by it is told by the partner from now on.
    signalling.forgetSubscriptions(serviceAddresses.get(home) ?? '');
    for (const call of [...this.#calls.values()].filter(({ state }) => state.home === home)) {
      const { callId } = call.state;
      for (const legId of call.letGo()) {
        if (this.#isStray(legId, home)) void this.transfers.sendAfter(legId, home);
        else signalling.forget(legId);
        this.#legs.delete(legId);
      }
      going.push(call.state);
      this.#leaving.set(callId, call.state);
      this.#calls.delete(callId);
      this.leaveQueue(callId, 'elsewhere');
      this.seats.callLeft(callId);
      observer.onLetGo(callId);
    }
    const isDue = this.#untilDue(home, isTaken);
    this.callbacks.letGo(home, (entryId) => {
      this.#leaving.set(entryId, {});
      void isDue.then(() => {
        this.#leaving.delete(entryId);
        if (this.queue.entries[entryId]?.mediaNode !== this.#options.node)
          facts.remove('queueEntry', entryId);
      });
    });
    if (going.length > 0) log.info({ home, calls: going.length }, 'calls go on at the partner');
    void this.#forgetLater(going, isDue);
    return going;
  }

  /** Here again, its calls may be about to go on with what this node has of them. What is left then has ended there. */
  async #untilDue(home: string, isTaken: Promise<unknown>): Promise<void> {
    await isTaken;
    if (this.seats.isHolder(home)) await this.#options.clock.sleep(TAKING_MS);
  }

  async #forgetLater(going: readonly CallState[], isDue: Promise<unknown>): Promise<void> {
    await isDue;
    await this.#forgetAll(going);
    // Who had been cut off has told of seats in calls that are long over there: nobody else would free them.
    this.partner.tellAll();
    this.#settleLeft();
  }

  /** One after the other: for a moment each has no copy here, and their address may be on its way back. */
  async #forgetAll(going: readonly CallState[]): Promise<void> {
    for (const left of going) {
      while (this.#seatsHeld.has(`address ${left.home}`)) await this.#options.clock.sleep(TAKING_MS);
      await this.#forgetLeft(left);
    }
    if (going.length > 0) this.partner.tell({ kind: 'copiesWanted', mediaCallIds: [] });
  }

  /** The other way round: which seats are in the calls that went there the partner tells, at the latest when the link is back. */
  #settleLeft(): void {
    // Of one that has no address any more there are none.
    this.#isSettleDue = !this.partner.isSynced && !this.seats.areAllOurs;
    if (!this.#isSettleDue) this.settleSeats();
  }

  /** All calls that go on here are known: who is in none is free, unless others are on their way to the partner. */
  settleSeats(): void {
    if (this.#leaving.size === 0) this.seats.settle();
  }

  /** Its dialog belongs to the other service address, which stays. */
  #isStray(legId: string, home: string): boolean {
    const { signalling, serviceAddresses } = this.#options;
    const address = signalling.addressOf(legId);
    return [...serviceAddresses].some(([other, one]) => one === address && other !== home);
  }

  async #forgetLeft(left: CallState): Promise<void> {
    const { facts, media } = this.#options;
    const { callId, mediaCallId } = left;
    // It may have come back meanwhile, and gone again.
    if (this.#leaving.get(callId) !== left) return;
    this.#leaving.delete(callId);
    for (const kind of ['call', 'queueEntry'] as const) facts.remove(kind, callId);
    // The partner has told of it while this relay still believed that it was its own, and listened to nobody.
    if (!(await media.giveBack(mediaCallId)))
      this.partner.tell({ kind: 'copiesWanted', mediaCallIds: [mediaCallId] });
  }

  /** @param mediaCallIds that another relay, or another process, had before; emergencies first, then the oldest */
  async rekey(mediaCallIds: ReadonlySet<string>): Promise<void> {
    const { clock } = this.#options;
    const calls = [...this.#calls.values()].filter(({ state }) => mediaCallIds.has(state.mediaCallId));
    calls.sort((a, b) => urgencyOf(a.state) - urgencyOf(b.state));
    for (const [index, call] of calls.entries()) {
      if (index % REKEYED_AT_ONCE === REKEYED_AT_ONCE - 1) await clock.sleep(REKEY_EVERY_MS);
      void call.rekey(this.newMediaCallId(call.state.callId));
    }
  }

  newMediaCallId(callId: string): string {
    return `${callId}-${Buffer.from(this.#options.rng.bytes(8)).toString('hex')}`;
  }

  #await(call: RunningCall): void {
    const { clock } = this.#options;
    const { callId, caller } = call.state;
    // Somebody has picked up, and the caller had not heard of it yet.
    const answered = answeredLegsOf(call.state);
    if (answered.length > 0) this.#believed.set(callId, { legIds: answered, isCallerBack: false });
    call.goOn(adoptCall(call.state, new Set(answered), clock.wallMs()));
    const early = this.#early.get(caller.legId);
    if (early !== undefined) {
      this.#early.delete(caller.legId);
      if (early.cause === undefined) this.#callerBack(callId);
      else this.#unheard(call, early.cause !== 'sent elsewhere');
      return;
    }
    this.#awaited.add(callId);
    clock.schedule(INVITE_BACK_MS_MAX, () => {
      // The SIP engine may have sent him to the partner, which says so as soon as he is to be called back. Without a partner he may be
      // with the outside line, which nobody can ask.
      if (this.#awaited.delete(callId)) this.#unheard(call, this.partner.isSynced);
    });
  }

  /** He has gone while nobody was there for him. */
  #unheard(call: RunningCall, mayCallBack: boolean): void {
    const { state } = call;
    const isAgain = this.#findCaller(numberOf(state), state.callId) !== undefined;
    if (mayCallBack && !isAgain && isUnheardEmergency(state)) this.callbacks.keepLost(state);
    call.apply({ kind: 'legEnded', legId: state.caller.legId });
  }

  /** His INVITE is here again. He is not answered for a seat that may have gone meanwhile. */
  #callerBack(callId: string): void {
    const believed = this.#believed.get(callId);
    if (believed === undefined) this.#calls.get(callId)?.apply({ kind: 'callerBack', isAnswered: false });
    else believed.isCallerBack = true;
  }

  onEngine(isConnected: boolean): void {
    this.#options.log.info({ isConnected }, 'SIP engine');
    if (isConnected && !this.#hasBeenConnected) this.trunks.start();
    if (isConnected) this.watchers.tellAll();
    this.#hasBeenConnected ||= isConnected;
    this.#isEngineThere = isConnected;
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

  /** RFC 3261 10.3, steps 4 and 5. */
  onRegister(request: RegisterRequest): RegisterAnswer {
    const { user, aor, source } = request;
    const seat = this.#peers.findSeat(user);
    if (seat === undefined) return { status: 404, contacts: [] };
    // A name that nobody has harms nobody, and the phone may have worked with it for years.
    const named = this.#peers.findSeat(aor) ?? this.seats.findByExtension(aor) ?? seat;
    if (named.id === seat.id) return this.seats.register(seat, request);
    // It would show that it is registered, and whoever dials what it is called would ring another phone.
    this.#options.log.warn(
      { seat: seat.id, userName: aor, address: source.address },
      'a phone is not registered: it has the password of this seat and the user name of another; set its user name to the user of the seat',
    );
    return { status: 403, contacts: [] };
  }

  onIncoming(incoming: IncomingCall): void {
    if (this.#awaited.delete(incoming.callId)) {
      this.#callerBack(incoming.callId);
      return;
    }
    if (this.partner.findUnanswered(incoming.sipCallId) === incoming.callId) this.#keepEarly(incoming);
    else this.#route(incoming);
  }

  /** The partner's INVITE is here before its facts are read; without them it is a call like any other. */
  #keepEarly(incoming: IncomingCall): void {
    const { legId } = incoming;
    const early: { cause?: string } = {};
    this.#early.set(legId, early);
    this.#options.clock.schedule(FACTS_MS_MAX, () => {
      if (this.#early.get(legId) !== early) return;
      this.#early.delete(legId);
      if (early.cause === undefined)
        this.#safely(legId, () => {
          this.#route(incoming);
        });
    });
  }

  /** Out of a timer or a promise a fault of ours would end the process, and the next one has the same INVITE again. */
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
      log.warn({ address: source.address, dialled: this.#written(dialled) }, 'nobody we know calls');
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
      planRoute(peer.kind, this.#question(dialled, incoming.claimedNumber, seatOf(peer)));
    if (plan.kind === 'command') this.#serve(incoming, peer, plan);
    else if (plan.kind === 'refuse') {
      const written = { ...incoming, dialled: this.#written(dialled) };
      log.info({ leg: legId, dialled: written.dialled, reason: plan.reason.key }, 'call refused');
      signalling.refuse(legId, plan.status);
      this.#noteRefused(written, peer, plan.status);
    } else if (incoming.sdp !== '') this.#open(incoming, peer, plan);
    else
      this.#answerFirst(incoming, peer, plan).catch((error: unknown) => {
        log.error({ err: error, leg: legId }, 'a caller who offers nothing is given up');
        signalling.end(legId);
      });
  }

  /**
   * Phones bring somebody into a call by REFER; by an INVITE with Replaces none takes a place in one, and what it names goes on
   * (RFC 3891 3). Whoever comes so from outside is served as any caller: refused, he might have nobody any more.
   */
  #planReplacing({ replaced }: IncomingCall, peer: Peer): RoutePlan | undefined {
    if (replaced === undefined || peer.kind === 'trunk') return undefined;
    const status = this.#options.signalling.findReplaced(replaced) === undefined ? 481 : 488;
    return { kind: 'refuse', status, reason: { key: 'route.replaces', ruleId: undefined, values: {} } };
  }

  #written(dialled: string): string {
    return withoutPin(dialled, this.#options.telephony.featureCodes);
  }

  onLeg(event: LegEvent): void {
    const service = this.#services.get(event.legId);
    if (service !== undefined) {
      if (event.kind === 'ended') service.ended();
      return;
    }
    if (this.callbacks.onLeg(event)) {
      this.watchers.look();
      return;
    }
    if (this.tests.onLeg(event) || this.#lateOffers.onLeg(event)) return;
    const early = this.#early.get(event.legId);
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
    const isUnheard = isCallerGone && event.cause !== 'sent elsewhere' && isUnheardEmergency(call.state);
    // Whoever talked has talked to the end: only that he hung up was not heard.
    const isServed =
      isCallerGone && event.cause === 'the SIP engine has lost the call' && call.state.name === 'talking';
    if (isUnheard || (isCallerGone && event.isLost === true && !isServed))
      this.callbacks.keepLost(call.state);
    if (event.kind === 'key') this.triggers.onKey(call, event.legId, event.key);
    else if (event.kind === 'unheard') this.#passUnheard(call.state.ringing[event.legId]);
    else {
      // First: a call for which nobody rings any more is over.
      if (event.kind === 'failed') this.#forward(call, event);
      call.apply(eventOfLeg(event));
    }
  }

  /** Who has dialled a colleague goes where the phone sends him, as if he had dialled that; the queue has other seats. */
  #forward(call: RunningCall, { legId, forwardTo }: Extract<LegEvent, { kind: 'failed' }>): void {
    const { ringing, openedWallMs } = call.state;
    const leg = ringing[legId];
    const isDialled = leg?.target.kind === 'seat' && leg.offerId === undefined;
    if (forwardTo === undefined || !isDialled || this.#forwarded.has(call)) return;
    const plan = planTransfer(this.#question(forwardTo, '', this.seats.findSeat(leg.target.seatId)));
    if (plan.kind !== 'dial' && plan.kind !== 'queue') return;
    if (this.#isTooMuch(call.state.caller, plan)) return;
    this.#forwarded.add(call);
    const place = plan.kind === 'queue' ? { place: { ...plan.place, arrivedWallMs: openedWallMs } } : {};
    this.#begin(call, { ...plan, ...place });
  }

  /** A phone that was unplugged is registered for two minutes more. */
  #passUnheard(leg: RingingLeg | undefined): void {
    if (leg?.offerId === undefined || leg.target.kind !== 'seat') return;
    const { offerId, target } = leg;
    this.#dispatcher.apply({ kind: 'offerUnheard', offerId, seatId: target.seatId });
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
      // Request Pending: the phone asks again in a moment (RFC 3261 14.1).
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
    return offerToTalk(ours);
  }

  onReferral(legId: string, { number, replaced }: Referral): number {
    const call = this.#legs.get(legId);
    if (call === undefined) return 481;
    // Whoever rings from outside could have the house call anybody, at its cost and under its number.
    const { caller, other } = call.state;
    const by = [caller, other].find((leg) => leg?.legId === legId);
    if (by?.party.kind !== 'seat') return 403;
    if (!mayTransfer(call.state, this.calls)) return 486;
    const asked = replaced === undefined ? undefined : this.#findRinging(replaced.sipCallId, by.party.seatId);
    if (replaced !== undefined && asked === undefined)
      return this.transfers.onReferral(call, legId, replaced);
    // She does not wait until the colleague has answered: the caller rings there in her place.
    asked?.apply({ kind: 'closeAsked', reason: 'transferred' });
    const seat = this.seats.findSeat(by.party.seatId);
    const plan = planTransfer(this.#question(asked?.state.dialled ?? number, '', seat));
    if (plan.kind === 'queue') {
      const place = { ...plan.place, arrivedWallMs: call.state.openedWallMs };
      call.apply({ kind: 'transferAsked', legId, isReferred: true, to: { kind: 'queue', place } });
    } else if (this.#isTooMuch(by === caller ? other : caller, plan)) return 486;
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

  /** Of a phone that somebody else puts through to the outside, or whose calls are forwarded there. */
  #isTooMuch(leg: Leg | undefined, plan: RoutePlan): boolean {
    return leg?.party.kind === 'seat' && this.#findExcess(leg.party, plan) !== undefined;
  }

  /** What a seat has dialled, and nobody has answered yet; she may hear the music of a queue. */
  #findRinging(sipCallId: string, seatId: string): RunningCall | undefined {
    return [...this.#calls.values()].find(({ state }) => {
      const { party } = state.caller;
      const isHers = party.kind === 'seat' && party.seatId === seatId;
      return state.sipCallId === sipCallId && isHers && state.answeredWallMs === undefined;
    });
  }

  // From the relay

  onMedia(event: MediaEvent): void {
    const { log } = this.#options;
    if (event.kind === 'reachable') log.info({ isReachable: event.isReachable }, 'rtpengine');
    else if (event.kind === 'dtmf') {
      const call = this.#legs.get(event.leg.legTag);
      if (call !== undefined) this.triggers.onKey(call, event.leg.legTag, event.key);
    } else if (event.kind === 'returned') {
      const mediaCallIds = new Set(event.mediaCallIds);
      for (const call of this.#calls.values()) if (mediaCallIds.has(call.state.mediaCallId)) call.playAgain();
      void this.rekey(mediaCallIds);
    } else {
      const call = [...this.#calls.values()].find(({ state }) => state.mediaCallId === event.mediaCallId);
      call?.apply({ kind: 'mediaLost' });
    }
  }

  // What calls ask of the house

  findRoute(target: Target, state: CallState): ReturnType<RouteFinder['find']> {
    return this.#routes.find(target, state);
  }

  greeting({ departmentId = '' }: CallState): readonly string[] {
    const { prompts } = this.#options;
    const hasKey = this.triggers.hasKey(SPOKEN_KEYS.emergency, 'emergency', departmentId);
    return hasKey ? prompts.spoken('greeting', 'emergencyKey') : prompts.spoken('greeting');
  }

  enqueue(callId: string, place: Place): void {
    const { departmentId, priority, skills, arrivedWallMs, trigger, urgentSinceWallMs } = place;
    const mediaNode = this.#options.node;
    const known = this.#places.get(callId);
    if (this.#places.delete(callId) && known !== undefined) {
      this.#dispatcher.apply({ kind: 'entryRestored', entry: { ...known, mediaNode } });
      // Somebody may have said so while he had no place here.
      if (trigger !== undefined) this.raiseEmergency(callId, trigger);
      return;
    }
    const entry = { callId, departmentId, priority, skills, arrivedWallMs, mediaNode };
    const urgent = trigger === undefined ? {} : { trigger, urgentSinceWallMs };
    this.#dispatcher.apply({ kind: 'entryArrived', entry, ...urgent });
  }

  leaveQueue(callId: string, why: 'abandoned' | 'elsewhere'): void {
    this.#dispatcher.apply({ kind: 'entryLeft', callId, why });
  }

  moveInQueue(callId: string, { departmentId, priority, skills }: Place): void {
    this.#dispatcher.apply({ kind: 'entryMoved', callId, departmentId, priority, skills });
  }

  keepPlace(state: CallState, place: Place, reason: 'asked'): void {
    this.callbacks.keep(state, place, reason);
  }

  raiseEmergency(callId: string, trigger: string): void {
    this.#dispatcher.apply({ kind: 'emergencyRaised', callId, trigger });
  }

  undoEmergency(callId: string): void {
    this.#dispatcher.apply({ kind: 'emergencyUndone', callId });
  }

  claimOffer(offerId: string, seatId: string): void {
    this.#dispatcher.apply({ kind: 'offerAccepted', offerId, seatId });
  }

  refuseOffer(offerId: string, seatId: string, why: 'forNow' | 'unrung' | undefined): void {
    this.#dispatcher.apply({ kind: 'offerRefused', offerId, seatId, why });
  }

  outsideFailed(callId: string): void {
    this.#dispatcher.apply({ kind: 'emergencyUntaken', callId });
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

  ownLeg(legId: string, call: RunningCall): void {
    this.#legs.set(legId, call);
  }

  onState(state: CallState): void {
    // What was under way when it was closed is told late.
    if (!this.#calls.has(state.callId)) return;
    // Also when it has ended: until it is closed the partner would take it for one that goes on.
    this.#options.facts.put('call', state.callId, state);
    this.#tellAnswer(state);
    this.watchers.look();
    this.#options.observer.onState(state);
  }

  #tellAnswer({ callId, sipCallId, caller, name }: CallState): void {
    const isUnanswered = !caller.isAnswered && name !== 'ended';
    if (isUnanswered === this.#unanswered.has(callId)) return;
    if (isUnanswered) this.#unanswered.add(callId);
    else this.#unanswered.delete(callId);
    this.partner.tell(
      isUnanswered ? { kind: 'unanswered', callId, sipCallId } : { kind: 'answered', callId },
    );
  }

  onStep(state: CallState, step: CallStep): void {
    if (step.kind === 'answered') this.callbacks.onAnswered(state);
    this.#options.observer.onStep(state, step);
  }

  onClosed(state: CallState, reason: EndReason, statistics: MediaStatistics | undefined): void {
    this.#calls.delete(state.callId);
    this.watchers.look();
    // An adopted call can end before it is queued again, so the ACD never removes its queue record. A callback request
    // under the same ID still needs that record.
    const isQueuedHere = this.queue.entries[state.callId]?.mediaNode === this.#options.node;
    if (this.#places.delete(state.callId) && !isQueuedHere)
      this.#options.facts.remove('queueEntry', state.callId);
    this.#options.facts.remove('call', state.callId);
    for (const [legId, call] of this.#legs) if (call.state.callId === state.callId) this.#legs.delete(legId);
    this.seats.callClosed(state.callId);
    const { answeredWallMs, departmentId } = state;
    if (answeredWallMs !== undefined && departmentId !== undefined) {
      const { clock, telephony } = this.#options;
      // Whoever has talked may write for so long before the next caller.
      const durationMs = clock.wallMs() - answeredWallMs + telephony.wrapUpMs;
      this.#dispatcher.apply({ kind: 'callHandled', departmentId, durationMs });
    }
    this.#options.observer.onClosed(state, reason, statistics);
    this.callbacks.callClosed(state);
  }

  #question(dialled: string, callerNumber: string, seat: TelephonySeat | undefined): RouteQuestion {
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
    if (!this.#mayOpen(incoming, peer, plan)) return;
    const call = this.#start(this.#prepare(incoming, peer, plan));
    this.#legs.set(callerLegId(callId), call);
    this.#begin(call, plan);
  }

  #begin(call: RunningCall, plan: CallPlan): void {
    const { party } = call.state.caller;
    // The number that he has on his telephone may be that of a department which sleeps.
    if (plan.kind === 'closed' && party.kind === 'trunk' && this.#awaitsEmergency(party)) {
      const { departmentId, reason } = plan;
      const { openedWallMs: arrivedWallMs } = call.state;
      const place = { departmentId, priority: 0, skills: [], arrivedWallMs, trigger: undefined };
      this.#place(call, { kind: 'queue', place, reason });
      return;
    }
    // The first event ends it already, and a call that has ended opens no record.
    if (plan.kind === 'closed') this.#options.observer.onState(call.state);
    if (plan.kind === 'dial')
      call.apply({ kind: 'dialled', target: this.#withTrunks(plan.target, isUrgent(call.state)) });
    else this.#place(call, plan);
  }

  #place(call: RunningCall, plan: Extract<RoutePlan, { kind: 'queue' | 'closed' }>): void {
    const event = firstEventOf(
      plan.kind === 'queue' ? { ...plan, place: this.#takeUp(call.state, plan.place) } : plan,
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

  #takeUp(state: CallState, place: Place): Place {
    return this.callbacks.takeUp(state, place, this.#stopCalling(numberOf(state)));
  }

  /** Whether this is an emergency that is to be called back, or is being called in this moment. */
  #awaitsEmergency({ number, withheldNumber }: Extract<Party, { readonly kind: 'trunk' }>): boolean {
    const called = withheldNumber ?? number;
    const isCalled = (one: CallState): boolean => isUrgent(one) && this.callbacks.isCalling(one, called);
    return this.callbacks.awaitsEmergency(called) || this.calls.some(isCalled);
  }

  /** The partner is to call back an emergency who has called here meanwhile: he waits as one, and is not called any more. */
  #joinKept({ callback, emergency }: QueueEntry): void {
    if (callback === undefined || emergency === undefined) return;
    const call = this.#findCaller(callback.number);
    if (call === undefined) return;
    const { state } = call;
    if (state.place !== undefined && !isUrgent(state))
      call.apply({ kind: 'emergencyRaised', trigger: emergency.trigger });
    this.partner.tell({ kind: 'callbackOver', number: callback.number });
  }

  /** Who calls by this number, and waits or talks. @param exceptId of a call that is over */
  #findCaller(number: string, exceptId?: string): RunningCall | undefined {
    return [...this.#calls.values()].find(
      ({ state }) =>
        state.callId !== exceptId &&
        state.direction === 'inbound' &&
        (state.name === 'talking' || state.place !== undefined) &&
        this.callbacks.isOf({ number }, state),
    );
  }

  /** The call-taker who calls him back in this moment is free again. */
  #stopCalling(number: string): KeptPlace | undefined {
    const calling = [...this.#calls.values()].find((one) => this.callbacks.isCalling(one.state, number));
    calling?.apply({ kind: 'closeAsked', reason: 'transferred' });
    return calling?.state.callback;
  }

  /** @returns false: he was sent elsewhere, where he has a record; here only when there is nobody else */
  #mayOpen(incoming: IncomingCall, peer: Peer, plan: RoutePlan): boolean {
    const { signalling, log, isStandby, isFenced } = this.#options;
    const { legId } = incoming;
    const party = partyOf(incoming, peer);
    if (plan.kind === 'queue' && plan.place.trigger !== undefined) return true;
    if (party.kind === 'trunk' && this.#awaitsEmergency(party)) return true;
    if (isStandby) {
      signalling.refuse(legId, 503, STANDBY_RETRY_SECONDS);
      return false;
    }
    // Without Retry-After: for that time a carrier would bring no emergency either (RFC 3261 21.5.4).
    if (party.kind === 'trunk' && isFenced()) {
      signalling.refuse(legId, 503);
      this.#noteTurnedAway(incoming, peer, 503);
      return false;
    }
    // Who calls outside may call for help, and gets an offer of ours.
    if (incoming.isUnreadable === true && !(plan.kind === 'dial' && plan.isOutbound)) {
      signalling.refuse(legId, 415);
      this.#noteTurnedAway(incoming, peer, 415);
      return false;
    }
    const excess = this.#findExcess(party, plan);
    if (excess !== undefined) {
      log.warn({ leg: legId, why: excess }, 'too many calls of one caller');
      signalling.refuse(legId, 486);
      this.#noteTurnedAway(incoming, peer, 486);
      return false;
    }
    const why = this.#whyElsewhere(incoming, peer);
    if (why === undefined) return true;
    log.info({ leg: legId, why }, 'call sent elsewhere');
    signalling.refuse(legId, 503);
    if (!this.partner.takesCalls) this.#noteTurnedAway(incoming, peer, 503);
    return false;
  }

  #findExcess(party: Party, plan: RoutePlan): string | undefined {
    const { telephony } = this.#options;
    return findExcess(party, plan, this.calls, { telephony, routing: this.#routing });
  }

  /** A flood must not cost the disk what it costs nobody else: of many some are enough. */
  #noteTurnedAway(incoming: IncomingCall, peer: Peer, status: number): void {
    const nowMs = this.#options.clock.monotonicMs();
    if (nowMs - this.#turnedAwayMs < TURNED_AWAY_EVERY_MS) return;
    this.#turnedAwayMs = nowMs;
    this.#noteRefused(incoming, peer, status);
  }

  /** Whoever asks later why nobody was reached finds the call. */
  #noteRefused(incoming: IncomingCall, peer: Peer, status: number): void {
    this.#noteOver(incoming, peer, 'refused', { status: String(status) });
  }

  /** A call that was over before it was one. */
  #noteOver(incoming: IncomingCall, peer: Peer, reason: EndReason, detail: CallStep['detail']): void {
    const { observer } = this.#options;
    this.#opened += 1;
    const state = this.#prepare(incoming, peer, undefined);
    const ended: CallState = { ...state, name: 'ended', endReason: reason };
    observer.onState(state);
    observer.onStep(ended, { kind: 'ended', detail: { reason, ...detail } });
    observer.onClosed(ended, reason, undefined);
  }

  /** He has offered nothing: he gets our offer, and waits as one who is answered. */
  async #answerFirst(incoming: IncomingCall, peer: Peer, plan: CallPlan): Promise<void> {
    if (!this.#mayOpen(incoming, peer, plan)) return;
    const { callId, legId, localAddress } = incoming;
    const mediaCallId = this.newMediaCallId(callId);
    const isEmergency = plan.kind === 'queue' && plan.place.trigger !== undefined;
    const leg = { mediaCallId, legTag: legId, home: this.#homeOf(localAddress), isEmergency };
    const profile = peer.kind === 'trunk' ? peer.trunk.media : peer.seat.media;
    const outcome = await this.#lateOffers.answer(leg, profile, localAddress);
    if (outcome.kind === 'answered') {
      const { sdp, hasRelay } = outcome;
      this.#takeIn({ ...incoming, sdp }, peer, { mediaCallId, hasRelay });
    } else if (outcome.kind === 'refused') this.#noteRefused(incoming, peer, outcome.status);
    else this.#noteOver(incoming, peer, 'abandoned', {});
  }

  #whyElsewhere({ waitedMs }: IncomingCall, peer: Peer): string | undefined {
    if (this.#isDraining && (this.partner.takesCalls || !this.hasPartner)) return 'the node is drained';
    if (this.#options.media.isHung) return 'the relay does not answer';
    // Staff are few, and somebody may depend on the colleague or the ambulance that they call.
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
   * Answered already.
   * @param media at the relay; undefined: he was a test call, with a relay's call of its own
   */
  #takeIn(
    incoming: IncomingCall,
    peer: Peer,
    media?: { readonly mediaCallId: string; readonly hasRelay: boolean },
  ): void {
    const { dialled, callId, legId } = incoming;
    const plan = planRoute(peer.kind, this.#question(dialled, incoming.claimedNumber, seatOf(peer)));
    if (plan.kind === 'refuse' || plan.kind === 'command') {
      this.#options.signalling.end(legId);
      this.#noteRefused(incoming, peer, 480);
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

  /** A call-taker is on the line already. */
  #callBack(state: CallState): void {
    const { callId, caller, callback } = state;
    if (callback === undefined) return;
    const { trunkId, number: written, attempts } = callback;
    // Carriers write their callers in many ways, and each wants to be given a number in its own.
    const number = this.#normalise(written);
    const target = this.#withTrunks({ kind: 'trunk', trunkIds: [trunkId], number }, isUrgent(state));
    // Without a line nobody has rung at his place.
    const made = target.trunkIds.length === 0 ? attempts - 1 : attempts;
    const call = this.#start({ ...state, callback: { ...callback, attempts: made } });
    this.#legs.set(caller.legId, call);
    this.#options.log.info({ call: callId, of: callback.ofCallId, attempt: attempts }, 'calls back');
    call.apply({ kind: 'dialled', target });
  }

  #normalise(number: string): string {
    return normaliseNumber(number, this.#routing.numberPlan) ?? number;
  }

  #start(state: CallState): RunningCall {
    this.#opened += 1;
    return this.#run(state);
  }

  #run(state: CallState): RunningCall {
    const { signalling, media, prompts, telephony, clock, log } = this.#options;
    const { ringFirstMs } = telephony;
    const call = new RunningCall(state, {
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

  /** Over which trunks it can go now, and in which order. @param isUrgent it may take the last line */
  #withTrunks<T extends Target>(target: T, isUrgent = false): T {
    if (target.kind === 'seat') return target;
    const { telephony, log } = this.#options;
    const isEmergency = isUrgent || target.number === telephony.emergencyOutside.number;
    const trunkIds = this.lines.choose(target.trunkIds, isEmergency);
    if (trunkIds.length === 0) log.warn({ trunks: target.trunkIds }, 'no trunk has a line for the call');
    return { ...target, trunkIds };
  }

  #serve(incoming: IncomingCall, peer: Peer, { command }: Extract<RoutePlan, { kind: 'command' }>): void {
    const { signalling, media, prompts, clock, rng, log } = this.#options;
    const { legId } = incoming;
    if (peer.kind !== 'seat') {
      signalling.refuse(legId, 404);
      return;
    }
    const service = new ServiceCall({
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
        this.#services.delete(legId);
        this.#tellDialling();
      },
    });
    this.#services.set(legId, service);
    // Before it is done: whoever is ready by it would be rung at once.
    this.#tellDialling();
    void service.run(this.command(peer.seat.id, command));
  }

  get #dialling(): readonly string[] {
    return [...this.#services.values()].map(({ seatId }) => seatId);
  }

  #tellDialling(): void {
    const seatIds = this.#dialling;
    this.seats.setDialling('here', seatIds);
    this.partner.tell({ kind: 'dialling', seatIds });
  }

  /** What the call-taker at the seat has dialled, or somebody says for him. @returns the prompt that says what came of it */
  command(seatId: string, command: FeatureCommand): Promise<string> {
    return obeyCommand({
      here: () => this.#obey(seatId, command),
      atPartner: () => this.partner.command(seatId, command),
      clock: this.#options.clock,
    });
  }

  /** What was dialled here or at the partner, as far as this node can. */
  #obey(seatId: string, command: FeatureCommand): Promise<string> {
    if (command.kind === 'emergency') return Promise.resolve(this.triggers.hotKey(seatId));
    return this.seats.command(seatId, command);
  }

  #onDispatch(effect: DispatchEffect): void {
    if (effect.kind === 'seatSilent') {
      this.seats.setSilent(effect.seatId);
      return;
    }
    if (effect.kind === 'askPartner' || effect.kind === 'turnDown' || effect.kind === 'rang') {
      this.partner.tell(effect);
      return;
    }
    this.watchers.look();
    if (effect.kind === 'ignored' || this.callbacks.onDispatch(effect)) return;
    const call = this.#calls.get(effect.callId);
    if (call === undefined) {
      // It ended while the queue decided.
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
    else if (effect.kind === 'announce') call.announce(this.#placeAnnouncement(effect), 'skip');
    else if (effect.kind === 'offerCallback' && this.#mayAskBack(call.state))
      call.announce(this.#options.prompts.spoken('callbackOffer'), 'wait');
  }

  #mayAskBack(state: CallState): boolean {
    const hasKey = this.triggers.hasKey(SPOKEN_KEYS.callback, 'callback', state.departmentId ?? '');
    return hasKey && this.callbacks.canKeep(state);
  }

  #eventOfDispatch(
    effect: Exclude<
      DispatchEffect,
      { kind: 'seatSilent' | 'ignored' | 'askPartner' | 'turnDown' | 'rang' | 'overflowed' }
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

  #placeAnnouncement({
    position,
    estimateMs,
  }: Extract<DispatchEffect, { kind: 'announce' }>): readonly string[] {
    return this.#options.prompts.place(position, estimateMs);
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

/** A carrier at which we are registered calls our Contact: what was dialled is in To. */
function dialledOf({ dialled, to }: IncomingCall, peer: Peer | undefined): string {
  const isContact =
    peer?.kind === 'trunk' && peer.trunk.kind === 'registering' && peer.trunk.user === dialled;
  return isContact && to !== '' ? to : dialled;
}

function isCaller({ state }: RunningCall, legId: string): boolean {
  return state.caller.legId === legId;
}

/** Nobody knows what has happened to him: whoever gives up may be unable to talk. */
function isUnheardEmergency({ place, answeredWallMs }: CallState): boolean {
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

/** Smaller goes first. */
function urgencyOf(state: CallState): number {
  const { openedWallMs } = state;
  return isUrgent(state) ? openedWallMs - Number.MAX_SAFE_INTEGER : openedWallMs;
}
