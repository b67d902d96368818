/**
 * Simulates a two-node site on one fake clock. VRRP, live state, SIP and the call link are models; all decisions about
 * calls are made by the product's real code. The test injects the faults.
 */
import type { CallControlParts } from '#appliance/call-control/compose.js';
import type { CallRecovery } from '#appliance/call-control/failover/call-recovery.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';
import type { CallConfigs } from '#firmware-config/render/render-node.js';
import type { Holding } from '#appliance/call-control/replication/address-ownership.js';
import { CallProcess, type CallProcessOptions, type RelayModel } from './call-process.js';
import { LinkModel } from './link-model.js';
import { LiveStateModel } from './live-state-model.js';
import { ProcessClock } from './process-clock.js';
import {
  SignallingModel,
  SipEngineModel,
  Telephone,
  type Line,
  type Person,
  type SipNetwork,
} from './sip-model.js';
import { SimulatedNode, stepPair } from './vrrp-model.js';
import type { CallObserver } from '#appliance/call-control/cdr/call-observer.js';

export const NODES = ['a', 'b'] as const;
export type NodeId = (typeof NODES)[number];
const ADDRESSES = new Map<string, string>([
  ['a', '10.77.0.11'],
  ['b', '10.77.0.12'],
]);
const STEP_MS = 20;
/** The media timeout. The product uses 60 s (site.media.timeoutSeconds). */
const MEDIA_TIMEOUT_MS = 3000;

export const otherOf = (node: string): NodeId => (node === 'a' ? 'b' : 'a');

/** The traffic that is blocked between the two nodes. */
export type Cut = 'nothing' | 'adverts' | 'fromA' | 'fromB' | 'everything';

export interface PairObserver {
  onCall(node: NodeId, event: Parameters<CallObserver['onState']>[0], holders: readonly Holding[]): void;
  onClosed(node: NodeId, callId: string): void;
  /**
   * Called when two parties are bridged.
   * @param hears Returns true if the bridging node runs and holds the service address of the given home node.
   */
  onJoined(one: string, other: string, hears: (homeNodeId: string) => boolean): void;
}

export interface PairModelOptions extends Pick<CallProcessOptions, 'wrapMedia'> {
  readonly rng: Rng;
  readonly configs: CallConfigs;
  /** Finds the person at the called URI. */
  readonly findPerson: (uri: string) => Person | undefined;
  /** Returns true if the party that sent this SDP is still on the line. */
  readonly isSpeaking: (name: string) => boolean;
  readonly observer: PairObserver;
  readonly disguise?: (recovery: CallRecovery) => CallRecovery;
}

class SiteNode {
  readonly id: NodeId;
  readonly liveState: LiveStateModel;
  engine: SipEngineModel;
  clock: ProcessClock | undefined;
  process: CallProcess | undefined;
  signalling: SignallingModel | undefined;

  constructor(id: NodeId, network: SipNetwork) {
    this.id = id;
    this.liveState = new LiveStateModel(network.clock);
    this.engine = new SipEngineModel(network, this.liveState);
  }
}

export class PairModel {
  readonly clock = new FakeClock();
  readonly telephone: Telephone;
  readonly #options: PairModelOptions;
  readonly #network: SipNetwork;
  readonly #nodes: Readonly<Record<NodeId, SiteNode>>;
  /** The keepalived instances of both nodes, keyed by the address's home node. */
  readonly #vrrp = {
    a: [new SimulatedNode('a', 'b', 1), new SimulatedNode('b', 'a', 2)] as const,
    b: [new SimulatedNode('a', 'b', 1), new SimulatedNode('b', 'a', 2)] as const,
  };
  /** The node to which the switch forwards each address: the one that announced it last. */
  readonly #ports = new Map<string, NodeId>();
  readonly #link: LinkModel;
  /** The nodes that closed each call's CDR. If both did, the one with the higher generation wins. */
  readonly records = new Map<string, NodeId[]>();
  readonly #relay: RelayModel = new Map();
  #cut: Cut = 'nothing';
  #calls = 0;

  constructor(options: PairModelOptions) {
    this.#options = options;
    this.#network = {
      clock: this.clock,
      lines: new Map<string, Line>(),
      engineAt: (homeNodeId) => {
        const node = this.#ports.get(homeNodeId);
        return node !== undefined && this.#runs(node) ? this.#nodes[node].engine : undefined;
      },
      canSend: (engine, homeNodeId) =>
        NODES.some(
          (id) => this.#nodes[id].engine === engine && this.#runs(id) && this.#hasAddress(homeNodeId, id),
        ),
      findPerson: options.findPerson,
      homeNodeIdOf: (address) => NODES.find((homeNodeId) => ADDRESSES.get(homeNodeId) === address) ?? 'a',
      addressOf: (homeNodeId) => ADDRESSES.get(homeNodeId) ?? '',
    };
    this.telephone = new Telephone(this.#network);
    this.#nodes = { a: new SiteNode('a', this.#network), b: new SiteNode('b', this.#network) };
    this.#link = new LinkModel(this.clock, () => !this.isConnected);
    for (const homeNodeId of NODES) for (const node of this.#vrrp[homeNodeId]) node.boot(-1000);
    this.#step();
    this.#endSilentMedia();
  }

  /**
   * Starts call control on both nodes.
   * @param liveRecords Seat records left in live state by a previous process.
   */
  start(liveRecords: ReadonlyMap<string, object>): void {
    for (const id of NODES) {
      for (const [seatId, kept] of liveRecords)
        this.#nodes[id].liveState.write(`seat ${seatId}`, JSON.stringify(kept));
      this.#startCalls(id);
    }
  }

  controlOf(node: NodeId): CallControlParts | undefined {
    return this.#nodes[node].process?.control;
  }

  legsOf(node: NodeId): number {
    return [...this.#nodes[node].engine.legs].length;
  }

  recordsOf(node: NodeId, kind: string): readonly string[] {
    return [...this.#nodes[node].liveState.read('own', `${kind} `).keys()];
  }

  isOn(node: NodeId): boolean {
    return this.#vrrpOf('a', node).isOn;
  }

  kill(id: NodeId): void {
    if (!this.isOn(id)) return;
    const node = this.#nodes[id];
    for (const homeNodeId of NODES) this.#vrrpOf(homeNodeId, id).isOn = false;
    this.#endCalls(node);
    node.engine.isOn = false;
    node.liveState.losePower();
    this.#replicate();
  }

  boot(id: NodeId): void {
    if (this.isOn(id)) return;
    const node = this.#nodes[id];
    for (const homeNodeId of NODES) this.#vrrpOf(homeNodeId, id).boot(this.clock.monotonicMs());
    node.engine = new SipEngineModel(this.#network, node.liveState);
    this.#replicate();
    this.#startCalls(id);
  }

  freeze(id: NodeId, forMs: number): void {
    for (const homeNodeId of NODES)
      this.#vrrpOf(homeNodeId, id).frozenUntilMs = this.clock.monotonicMs() + forMs;
  }

  restartCalls(id: NodeId): void {
    if (!this.isOn(id)) return;
    this.#endCalls(this.#nodes[id]);
    this.#startCalls(id);
  }

  restartLiveState(id: NodeId, forMs: number): void {
    this.#nodes[id].liveState.restart(forMs);
  }

  move(homeNodeId: NodeId): void {
    const owner = this.#vrrp[homeNodeId].find(({ state }) => state.name === 'Settled');
    if (owner !== undefined) owner.requestedMoveId = `m${String(this.clock.monotonicMs())}`;
  }

  cut(cut: Cut): void {
    this.#cut = cut;
    this.#replicate();
  }

  /** True if the site is fully redundant: either node could take over everything from the other. */
  get isWhole(): boolean {
    const isSettled = NODES.every((homeNodeId) =>
      this.#vrrp[homeNodeId].some(({ state }) => state.name === 'Settled'),
    );
    const areBothUp = NODES.every((id) => this.#runs(id) && !this.#nodes[id].liveState.isUnavailable);
    return isSettled && areBothUp && this.#cut === 'nothing' && this.#link.isUp;
  }

  describe(): string {
    const holders = NODES.map(
      (homeNodeId) =>
        `${homeNodeId}: ${this.#vrrp[homeNodeId].map(({ id, isMaster, state }) => `${id} ${state.name} ${String(state.generation)}${isMaster ? '*' : ''}`).join(', ')}`,
    );
    return holders.join('; ');
  }

  get isConnected(): boolean {
    return this.#cut === 'nothing' || this.#cut === 'adverts';
  }

  #vrrpOf(homeNodeId: string, id: NodeId): SimulatedNode {
    return this.#vrrp[homeNodeId === 'a' ? 'a' : 'b'][id === 'a' ? 0 : 1];
  }

  /**
   * A node that is unsure whether its partner has failed (ADR 6) holds the address for 80 ms. The model ignores traffic
   * that arrives in that time.
   */
  #hasAddress(homeNodeId: string, id: NodeId): boolean {
    const { isMaster, state } = this.#vrrpOf(homeNodeId, id);
    return isMaster && state.name !== 'Doubting' && state.name !== 'Yielding';
  }

  #runs(id: NodeId): boolean {
    return this.#vrrpOf('a', id).runs(this.clock.monotonicMs());
  }

  #replicate(): void {
    const isFollowed = this.isConnected && NODES.every((id) => this.isOn(id));
    for (const id of NODES) this.#nodes[id].liveState.isFollowed = isFollowed;
  }

  #endSilentMedia(): void {
    this.clock.schedule(MEDIA_TIMEOUT_MS, () => {
      for (const id of NODES)
        if (this.#runs(id)) this.#nodes[id].process?.endSilentMedia(this.#options.isSpeaking);
      this.#endSilentMedia();
    });
  }

  #step(): void {
    const nowMs = this.clock.monotonicMs();
    const hears = (id: string): boolean =>
      this.#cut === 'nothing' || this.#cut === (id === 'a' ? 'fromA' : 'fromB');
    for (const homeNodeId of NODES) {
      const before = NODES.filter((id) => this.#hasAddress(homeNodeId, id));
      stepPair(
        this.#vrrp[homeNodeId],
        { hears, isLiveStateLinked: this.isConnected },
        nowMs,
        this.#options.rng,
      );
      const now = NODES.filter((id) => this.#hasAddress(homeNodeId, id));
      for (const id of now) if (now.length === 1 || !before.includes(id)) this.#ports.set(homeNodeId, id);
    }
    this.clock.schedule(STEP_MS, () => {
      this.#step();
    });
  }

  holdersAt(id: NodeId): readonly Holding[] {
    return NODES.flatMap((homeNodeId) => {
      const { record } = this.#vrrpOf(homeNodeId, id);
      if (record === undefined) return [];
      const { holder, generation, ownedFrom = generation } = record;
      return [{ homeNodeId, holder, generation, ownedFrom }];
    });
  }

  #endCalls(node: SiteNode): void {
    if (node.clock !== undefined) node.clock.isDead = true;
    if (node.signalling !== undefined) node.engine.disconnect(node.signalling);
    node.process = undefined;
    this.#link.close(node.id);
  }

  #startCalls(id: NodeId): void {
    const node = this.#nodes[id];
    const partner = this.#nodes[otherOf(id)];
    const { rng, configs, observer, disguise } = this.#options;
    const thawsMs = (): number => this.#vrrpOf('a', id).frozenUntilMs;
    const [clock, engineClock] = [
      new ProcessClock(this.clock, thawsMs),
      new ProcessClock(this.clock, thawsMs),
    ];
    const { engine, liveState } = node;
    const signalling = new SignallingModel(engine, clock);
    const link = this.#link;
    const process = new CallProcess({
      node: id,
      partner: partner.id,
      clock,
      rng,
      configs,
      serviceAddresses: ADDRESSES,
      signalling,
      engine: {
        // The SIP engine is a process of its own, and completes an import even if call control dies meanwhile.
        takeOver: async (homeNodeId, generation, isNotTakenOver) => {
          await engine.takeOver({ homeNodeId, generation, isNotTakenOver }, partner.liveState, engineClock);
          // The timers of a dead process never fire, so it does not get the reply.
          if (clock.isDead) await clock.sleep(0);
        },
        release: (homeNodeId, generation) => {
          engine.release(homeNodeId, generation);
          return Promise.resolve();
        },
        forgetReleased: (homeNodeId, generation) => {
          engine.forgetReleased(homeNodeId, generation);
          return Promise.resolve();
        },
      },
      liveRecords: liveState.recordsOf(clock),
      partnerRecords: partner.liveState.replicaRecordsOf(clock),
      link: {
        get isUp() {
          return link.isUp;
        },
        send: (message, isUrgent) => link.send(id, message, isUrgent),
      },
      observer: this.#observe(id),
      relay: this.#relay,
      wrapMedia: this.#options.wrapMedia,
      onJoined: (one, other) => {
        observer.onJoined(one, other, (homeNodeId) => this.#runs(id) && this.#hasAddress(homeNodeId, id));
      },
      nextCallId: () => `${id}${String((this.#calls += 1))}`,
      holders: () => this.holdersAt(id),
      closeOrphans: (livesOn) => this.#closeOrphans(id, livesOn),
      ...(disguise === undefined ? {} : { disguise }),
    });
    Object.assign(node, { clock, process, signalling });
    const { control } = process;
    const deliver = (act: () => void): void => void clock.schedule(0, act);
    const isRunning = (): boolean => this.#runs(id);
    link.open(id, {
      get isRunning() {
        return isRunning();
      },
      onUp: () => {
        deliver(() => {
          control.partner.onUp();
        });
      },
      onDown: () => {
        deliver(() => {
          control.partner.onDown();
        });
      },
      onMessage: (message, hasMore) => {
        deliver(() => {
          control.partner.onMessage(message, hasMore);
        });
      },
    });
    void process.run();
  }

  readonly #owners = new Map<string, NodeId>();

  #closeOrphans(id: NodeId, livesOn: ReadonlySet<string>): readonly string[] {
    const orphans = [...this.#owners].filter(([callId, owner]) => owner === id && !livesOn.has(callId));
    for (const [callId] of orphans) this.#close(id, callId);
    return orphans.map(([callId]) => callId);
  }

  #close(id: NodeId, callId: string): void {
    this.#owners.delete(callId);
    this.records.set(callId, [...(this.records.get(callId) ?? []), id]);
    this.#options.observer.onClosed(id, callId);
  }

  #observe(id: NodeId): CallObserver {
    return {
      onState: (state) => {
        if (state.name === 'ended') return;
        this.#owners.set(state.callId, id);
        if (!this.records.has(state.callId)) this.records.set(state.callId, []);
        this.#options.observer.onCall(id, state, this.holdersAt(id));
      },
      onStep: () => undefined,
      onClosed: ({ callId }) => {
        this.#close(id, callId);
      },
      onHandedOff: (callId) => {
        if (this.#owners.get(callId) === id) this.#owners.delete(callId);
      },
      onTrigger: () => '',
      onRefused: () => undefined,
      onUndone: () => undefined,
      onDisposition: () => undefined,
      onCallback: () => undefined,
    };
  }
}
