/**
 * Models SIP in a two-node site as call control sees it. The engines keep dialogs when their application exits,
 * replicate them to the partner and take over the partner's. Endpoints retransmit as in RFC 3261 section 17. The
 * details of the real engine are tested elsewhere.
 */
import { sipErrors } from '#appliance/sip-engine/errors.js';
import type { FakeClock } from '#cluster/base/clock.js';
import type {
  LegEvent,
  OutgoingCall,
  ProbeAnswer,
  SignallingListener,
  SignallingPort,
} from '#appliance/call-control/ports/signalling-port.js';
import type { LiveStateModel } from './live-state-model.js';
import type { ProcessClock } from './process-clock.js';

/** A simulated party with a phone. */
export interface Person {
  readonly name: string;
  /** Called for an incoming call. Returns false if the party is busy. */
  rings(line: Line): boolean;
  /** Called when the party's outgoing call is answered. */
  answered(line: Line): void;
  /** Called when the site ends, rejects or cancels the call. */
  over(line: Line): void;
}

/** One dialog from the party's point of view. */
export interface Line {
  readonly id: string;
  readonly homeNodeId: string;
  readonly person: Person;
  readonly dialled: string;
  state: 'calling' | 'ringing' | 'up' | 'over';
}

export interface SipNetwork {
  readonly clock: FakeClock;
  /** All lines by ID. Replicated records refer to them by ID. */
  readonly lines: Map<string, Line>;
  /** Returns the engine that receives packets for the service address of `homeNodeId`, or undefined if none does. */
  engineAt(homeNodeId: string): SipEngineModel | undefined;
  /** Returns true if the engine can send from the service address of `homeNodeId`. */
  canSend(engine: SipEngineModel, homeNodeId: string): boolean;
  findPerson(uri: string): Person | undefined;
  homeNodeIdOf(address: string | undefined): string;
  addressOf(homeNodeId: string): string;
}

interface EngineLeg {
  readonly line: Line;
  legId: string;
  phase: 'incoming' | 'outgoing' | 'up';
  owner: SignallingModel | undefined;
  readonly sinceMs: number;
}

type LegRecord = Pick<EngineLeg, 'line' | 'legId' | 'phase'>;

const T1_MS = 500;
const TRANSACTION_TIMEOUT_MS = 16_000;
const TRYING_MS = 20;
const IMPORT_MS = 5;
const IMPORT_DUE_MS = 300;
/** An outgoing INVITE that no application adopts is cancelled after this time. */
const ORPHAN_MS = 2000;
/**
 * Legs younger than this are assumed to have arrived after the address did, and are kept (the engine's takeover.ts).
 */
const HERE_MS_MAX = 2000;
const LEFT_MS_MAX = 65_000;

/** Retries with exponential backoff until `attempt` succeeds or the transaction times out. */
function repeat(
  clock: FakeClock,
  attempt: () => boolean,
  onGivenUp: () => void = () => undefined,
  waitMs = 1,
  nextMs = T1_MS,
): void {
  clock.schedule(waitMs, () => {
    if (attempt()) return;
    if (nextMs < TRANSACTION_TIMEOUT_MS) repeat(clock, attempt, onGivenUp, nextMs, nextMs * 2);
    else onGivenUp();
  });
}

/** The actions that a party can perform on a phone. */
export class Telephone {
  readonly #network: SipNetwork;

  constructor(network: SipNetwork) {
    this.#network = network;
  }

  /** Sends an INVITE and retransmits it until a running engine has recorded it. */
  call(line: Line): void {
    const { clock } = this.#network;
    repeat(clock, () => {
      const engine = this.#network.engineAt(line.homeNodeId);
      engine?.onInvite(line);
      clock.schedule(TRYING_MS, () => {
        if (line.state === 'calling' && engine?.isOn === false) this.call(line);
      });
      return engine !== undefined;
    });
  }

  answer(line: Line): void {
    line.state = 'up';
    const onNoAck = (): void => {
      line.state = 'over';
      line.person.over(line);
    };
    this.#sendWithRetry(line, (engine) => engine.onAnswer(line), onNoAck);
  }

  refuse(line: Line): void {
    line.state = 'over';
    this.#sendWithRetry(line, (engine) => engine.onEnd(line, 486));
  }

  hangUp(line: Line): void {
    line.state = 'over';
    this.#sendWithRetry(line, (engine) => engine.onEnd(line, 487));
  }

  #sendWithRetry(line: Line, act: (engine: SipEngineModel) => boolean, onGivenUp?: () => void): void {
    const attempt = (): boolean => {
      const engine = this.#network.engineAt(line.homeNodeId);
      return engine !== undefined && act(engine);
    };
    repeat(this.#network.clock, attempt, onGivenUp);
  }
}

export class SipEngineModel {
  readonly #network: SipNetwork;
  readonly #liveState: LiveStateModel;
  readonly #legs = new Map<string, EngineLeg>();
  readonly #generations = new Map<string, number>();
  readonly #left = new Map<string, number>();
  #application: SignallingModel | undefined;
  isOn = true;

  constructor(network: SipNetwork, liveState: LiveStateModel) {
    this.#network = network;
    this.#liveState = liveState;
  }

  get #nowMs(): number {
    return this.#network.clock.monotonicMs();
  }

  get network(): SipNetwork {
    return this.#network;
  }

  get legs(): Iterable<EngineLeg> {
    return this.#legs.values();
  }

  /** Connects an application and offers it the unanswered INVITEs. */
  connect(application: SignallingModel): void {
    this.#application = application;
    for (const leg of this.#legs.values()) if (leg.owner === undefined) this.#offer(leg);
  }

  disconnect(application: SignallingModel): void {
    if (this.#application === application) this.#application = undefined;
    for (const leg of this.#legs.values()) if (leg.owner === application) leg.owner = undefined;
  }

  onInvite(line: Line): void {
    if (this.#legs.has(line.id) || line.state !== 'calling') return;
    const leg: EngineLeg = { line, legId: '', phase: 'incoming', owner: undefined, sinceMs: this.#nowMs };
    this.add(leg);
    this.#offer(leg);
  }

  onAnswer(line: Line): boolean {
    const leg = this.#legs.get(line.id);
    if (leg === undefined) return false;
    if (leg.phase === 'up') return true;
    if (leg.owner === undefined) this.end(leg);
    else {
      leg.phase = 'up';
      this.write(leg);
      leg.owner.emit({ kind: 'answered', legId: leg.legId, sdp: line.person.name });
    }
    return true;
  }

  /** Handles a hang-up or rejection. An unknown leg is looked up again later, because an import may still bring it. */
  onEnd(line: Line, status: number): boolean {
    const leg = this.#legs.get(line.id);
    if (leg !== undefined) this.#endByPerson(leg, status);
    else
      this.#network.clock.schedule(IMPORT_DUE_MS, () => {
        const late = this.#legs.get(line.id);
        if (late !== undefined) this.#endByPerson(late, status);
      });
    return true;
  }

  #endByPerson(leg: EngineLeg, status: number): void {
    const { legId, phase, owner } = leg;
    this.drop(leg);
    owner?.emit(
      phase === 'outgoing'
        ? { kind: 'failed', legId, status }
        : { kind: 'ended', legId, by: 'party', cause: 'BYE' },
    );
  }

  add(leg: EngineLeg): void {
    this.#legs.set(leg.line.id, leg);
    this.write(leg);
  }

  write({ line, legId, phase }: EngineLeg): void {
    this.#network.lines.set(line.id, line);
    this.#liveState.write(`sip-${line.homeNodeId} ${line.id}`, JSON.stringify({ legId, phase }));
  }

  drop({ line }: EngineLeg): void {
    this.#legs.delete(line.id);
    this.#liveState.write(`sip-${line.homeNodeId} ${line.id}`, undefined);
  }

  /** Ends a leg with CANCEL, BYE or an error response. */
  end(leg: EngineLeg): void {
    const { line } = leg;
    this.drop(leg);
    this.send(line, () => {
      if (line.state === 'over') return;
      line.state = 'over';
      line.person.over(line);
    });
  }

  /** Delivers a message, retrying while this node does not hold the line's service address. */
  send(line: Line, arrive: () => void): void {
    repeat(this.#network.clock, () => {
      if (!this.isOn) return true;
      if (!this.#network.canSend(this, line.homeNodeId)) return false;
      arrive();
      return true;
    });
  }

  async takeOver(
    {
      homeNodeId,
      generation,
      isNotTakenOver,
    }: { readonly homeNodeId: string; readonly generation: number; readonly isNotTakenOver: boolean },
    partner: LiveStateModel,
    clock: ProcessClock,
  ): Promise<void> {
    if (generation <= (this.#generations.get(homeNodeId) ?? 0))
      throw sipErrors.SIP_STALE_GENERATION({
        addressId: homeNodeId,
        generation,
        known: this.#generations.get(homeNodeId) ?? 0,
      });
    this.#generations.set(homeNodeId, generation);
    await clock.sleep(IMPORT_MS);
    if (!this.isOn) return;
    if (isNotTakenOver) this.#keepLeft(homeNodeId);
    else this.#forgetStale(homeNodeId);
    for (const [id, value] of partner.read('replica', `sip-${homeNodeId} `)) {
      const line = this.#network.lines.get(id);
      if (line === undefined || this.#legs.has(id)) continue;
      const leg = { ...(value as LegRecord), line, owner: undefined, sinceMs: -Infinity };
      this.add(leg);
      if (leg.phase === 'up') this.#answerAgain(line);
      else this.#offer(leg);
    }
  }

  release(homeNodeId: string, generation: number): void {
    if ((this.#generations.get(homeNodeId) ?? 0) >= generation) return;
    const leftMs = this.#nowMs;
    this.#left.set(homeNodeId, leftMs);
    this.#network.clock.schedule(LEFT_MS_MAX, () => {
      if (this.#left.get(homeNodeId) === leftMs) this.#forgetStale(homeNodeId);
    });
  }

  forgetReleased(homeNodeId: string, generation: number): void {
    if ((this.#generations.get(homeNodeId) ?? 0) < generation && this.#left.has(homeNodeId))
      this.#forgetStale(homeNodeId);
  }

  #forgetStale(homeNodeId: string): void {
    const leftMs = this.#left.get(homeNodeId) ?? this.#nowMs - HERE_MS_MAX;
    this.#left.delete(homeNodeId);
    for (const leg of [...this.#legs.values()])
      if (leg.line.homeNodeId === homeNodeId && leg.sinceMs <= leftMs) this.drop(leg);
  }

  /** Keeps the legs from before the address left and makes them available for adoption. */
  #keepLeft(homeNodeId: string): void {
    const leftMs = this.#left.get(homeNodeId) ?? -Infinity;
    this.#left.delete(homeNodeId);
    for (const leg of this.#legs.values())
      if (leg.line.homeNodeId === homeNodeId && leg.sinceMs <= leftMs) {
        leg.owner = undefined;
        this.write(leg);
        if (leg.phase !== 'up') this.#offer(leg);
      }
  }

  answer(leg: EngineLeg): void {
    leg.phase = 'up';
    this.write(leg);
    this.#answerAgain(leg.line);
  }

  #answerAgain(line: Line): void {
    this.send(line, () => {
      if (line.state !== 'calling' && line.state !== 'ringing') return;
      line.state = 'up';
      line.person.answered(line);
    });
  }

  #offer(leg: EngineLeg): void {
    if (leg.phase === 'incoming') {
      if (this.#network.canSend(this, leg.line.homeNodeId)) this.#application?.offer(leg);
    } else if (leg.phase === 'outgoing')
      this.#network.clock.schedule(ORPHAN_MS, () => {
        if (this.#legs.get(leg.line.id) === leg && leg.owner === undefined) this.end(leg);
      });
  }
}

export class SignallingModel implements SignallingPort {
  readonly #engine: SipEngineModel;
  readonly #clock: ProcessClock;
  readonly #legs = new Map<string, EngineLeg>();
  #listener: SignallingListener | undefined;
  #made = 0;

  constructor(engine: SipEngineModel, clock: ProcessClock) {
    this.#engine = engine;
    this.#clock = clock;
  }

  start(listener: SignallingListener): void {
    this.#listener = listener;
    this.#clock.schedule(1, () => {
      this.#engine.connect(this);
    });
  }

  emit(event: LegEvent): void {
    this.#clock.schedule(0, () => {
      const { kind, legId } = event;
      if (!this.#legs.has(legId)) return;
      if (kind === 'failed' || kind === 'ended') this.#legs.delete(legId);
      this.#listener?.onLeg(event);
    });
  }

  offer(leg: EngineLeg): void {
    leg.owner = this;
    this.#clock.schedule(0, () => {
      const { line } = leg;
      const callId = this.#listener?.callIdFor(line.id, false) ?? '';
      leg.legId = `${callId}-0`;
      this.#legs.set(leg.legId, leg);
      this.#listener?.onIncoming({
        callId,
        sipCallId: line.id,
        legId: leg.legId,
        user: undefined,
        to: '',
        sdp: line.person.name,
        source: { address: '10.77.0.20', port: 5060, protocol: 'udp' },
        localAddress: this.#engine.network.addressOf(line.homeNodeId),
        dialled: line.dialled,
        waitedMs: 0,
        claimedNumber: line.person.name,
        listeningPort: 5060,
        isPrivate: false,
      });
    });
  }

  forget(legId: string): void {
    this.#legs.delete(legId);
  }

  /** Subscriptions are not modelled, so this is a no-op. */
  forgetSubscriptions(): void {
    // Nothing to remove.
  }

  /** rtpengine never fails in this model. */
  keepServing(): void {
    // The model has no fallback.
  }

  sendElsewhere(): void {
    // Redirection is not modelled.
  }

  lastSentSdp(): undefined {
    return undefined;
  }

  addressOf(): undefined {
    return undefined;
  }

  /** Delayed offers are not modelled: every INVITE has SDP. */
  answerWithOffer(): Promise<undefined> {
    return Promise.resolve(undefined);
  }

  async adoptLegs(_: unknown, homeNodeIds?: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    await this.#clock.sleep(2);
    const adopted = new Set<string>();
    for (const leg of [...this.#engine.legs]) {
      if (homeNodeIds?.has(leg.line.homeNodeId) === false) continue;
      if (leg.owner !== undefined || leg.phase !== 'up') continue;
      if (leg.legId === '' || this.#legs.has(leg.legId)) this.#engine.end(leg);
      else {
        leg.owner = this;
        this.#legs.set(leg.legId, leg);
        adopted.add(leg.legId);
      }
    }
    return adopted;
  }

  ringBack(legId: string): void {
    const line = this.#legs.get(legId)?.line;
    if (line !== undefined)
      this.#engine.send(line, () => {
        if (line.state === 'calling') line.state = 'ringing';
      });
  }

  async answer(legId: string): Promise<boolean> {
    const leg = this.#legs.get(legId);
    if (leg?.phase !== 'incoming') return false;
    await this.#clock.sleep(2);
    if (this.#legs.get(legId) !== leg) return false;
    this.#engine.answer(leg);
    return true;
  }

  refuse(legId: string): void {
    this.end(legId);
  }

  call({ legId, devices, localAddress, ringMs }: OutgoingCall): void {
    const { network } = this.#engine;
    const person = network.findPerson(devices[0]?.[0] ?? '');
    if (person === undefined) throw new Error(`unknown phone ${String(devices[0]?.[0])}`);
    this.#made += 1;
    const homeNodeId = network.homeNodeIdOf(localAddress);
    const id = `${legId} ${String(this.#clock.monotonicMs())} ${String(this.#made)}`;
    const line: Line = { id, homeNodeId, person, dialled: '', state: 'calling' };
    const leg: EngineLeg = {
      line,
      legId,
      phase: 'outgoing',
      owner: this,
      sinceMs: this.#clock.monotonicMs(),
    };
    this.#legs.set(legId, leg);
    this.#engine.add(leg);
    this.#engine.send(line, () => {
      if (line.state !== 'calling') return;
      line.state = person.rings(line) ? 'ringing' : 'over';
      if (line.state === 'ringing') this.emit({ kind: 'ringing', legId });
      else this.#fail(leg, 486);
    });
    this.#clock.schedule(Math.min(ringMs, TRANSACTION_TIMEOUT_MS), () => {
      if (line.state === 'calling' || ringMs < TRANSACTION_TIMEOUT_MS) this.#fail(leg, 408);
    });
  }

  end(legId: string): void {
    const leg = this.#legs.get(legId);
    if (leg === undefined) return;
    this.#legs.delete(legId);
    this.#engine.end(leg);
  }

  async renegotiate(legId: string, sdp: string): Promise<string> {
    await this.#clock.sleep(2);
    const leg = this.#legs.get(legId);
    if (leg?.phase !== 'up') throw new Error('the leg has ended');
    if (leg.line.state !== 'over') return sdp;
    this.#engine.drop(leg);
    this.emit({ kind: 'ended', legId, by: 'network', cause: '481' });
    throw new Error('the remote party no longer has the dialog');
  }

  #fail(leg: EngineLeg, status: number): void {
    if (leg.phase !== 'outgoing' || this.#legs.get(leg.legId) !== leg) return;
    this.emit({ kind: 'failed', legId: leg.legId, status });
    this.#engine.end(leg);
  }

  sendIdentity(): Promise<number> {
    return Promise.resolve(200);
  }

  answerRemotely(): boolean {
    return false;
  }

  resumeRemotely(): boolean {
    return false;
  }

  probeDialog(): void {
    // Phone restarts are not modelled.
  }

  confirmDialog(): Promise<void> {
    return Promise.resolve();
  }

  keepDialog(): void {
    // The model has no SIP timers.
  }

  pingDialog(): Promise<'responded'> {
    // Phones do not fail in this model; test/sim/emergency.test.ts covers that.
    return Promise.resolve('responded');
  }

  sendDtmf(): void {
    // DTMF is not modelled.
  }

  notifyReferral(): void {
    // Transfers are not modelled.
  }

  findReplaced(): undefined {
    // Attended transfers are not modelled.
  }

  readLeg(): Promise<object> {
    return Promise.reject(new Error('transfers are not simulated'));
  }

  takeLeg(): Promise<void> {
    return Promise.reject(new Error('transfers are not simulated'));
  }

  giveLeg(legId: string): void {
    this.forget(legId);
  }

  notify(): void {
    // Subscriptions are not modelled.
  }

  register(): Promise<{ readonly status: number; readonly expiresSeconds: number }> {
    return Promise.resolve({ status: 200, expiresSeconds: 3600 });
  }

  usesTls(): boolean {
    return false;
  }

  checkSync(): Promise<ProbeAnswer> {
    return this.probe();
  }

  probe(): Promise<ProbeAnswer> {
    return Promise.resolve({ status: 200, isUntrusted: false });
  }
}
