/**
 * Both sites on one fake clock: real call control on nodes a, b and d, with models of the phones, the carrier and the SIP
 * between the nodes. No phone answers until the test makes it.
 */
import { Takeover } from '#appliance/call-control/failover/takeover.js';
import {
  HAND_OVER_HEADER,
  type LegEvent,
  type OutgoingCall,
  type ProbeAnswer,
} from '#appliance/call-control/ports/signalling-port.js';
import { signallingErrors } from '#appliance/call-control/signalling/errors.js';
import { userOf } from '#appliance/call-control/signalling/sip-values.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { FakeCallNode, type FakeNetwork } from '../fakes/fake-call-node.js';
import { ProcessClock } from './process-clock.js';

const log = openLog({ name: 'simulation', level: 'silent' });

export const NODE_IDS = ['a', 'b', 'd'] as const;
export type NodeId = (typeof NODE_IDS)[number];

const ADDRESSES: Readonly<Record<NodeId, string>> = { a: '10.77.0.11', b: '10.77.0.12', d: '10.78.0.11' };
const NO_RESPONSE_MS = 2000;
const TIMEOUT_MS = 4000;
const TRANSACTION_MS = 32_000;
const NO_ANSWER: ProbeAnswer = { status: 408, isUntrusted: false };

export interface ModelLeg {
  readonly legId: string;
  /** The home node of the service address. */
  readonly homeNodeId: NodeId;
  /** An extension, an external number, or `node` for a tie trunk. */
  readonly party: string;
  readonly isIncoming: boolean;
  readonly sipCallId: string;
  state: 'ringing' | 'up' | 'over';
  /** The other node's leg of a tie trunk, or the other leg of a call that the carrier has returned. */
  farEnd?: ModelLeg;
}

/** How the carrier returns a call to the hospital, under a new Call-ID. */
export interface Forward {
  readonly to: string;
  readonly homeNodeId: NodeId;
  readonly afterMs: number;
  readonly hasDiversion: boolean;
  /** Replaces the caller number that Wardline has presented. */
  readonly caller?: string | undefined;
}

export class EmergencySites {
  readonly clock = new FakeClock();
  readonly nodes: Readonly<Record<NodeId, FakeCallNode>>;
  readonly legs = new Map<string, ModelLeg>();
  /** Parties that send nothing at all. */
  readonly dead = new Set<string>();
  /** Parties that send no audio but respond to SIP. */
  readonly muted = new Set<string>();
  /** Parties whose audio rtpengine discards, as for a wrong source address or key. */
  readonly discarded = new Set<string>();
  /** Parties that reject every call as busy. */
  readonly busy = new Set<string>();
  /** The outside numbers that are forwarded to the hospital. */
  readonly forwards = new Map<string, Forward>();
  /** The one-way delay between two nodes, and through the carrier. */
  delayMs = 20;
  isWanCut = false;
  channelsPeak = 0;
  readonly #clocks = new Map<NodeId, ProcessClock>();
  readonly #holders: Record<NodeId, NodeId> = { a: 'a', b: 'b', d: 'd' };
  readonly #packets = new Map<string, number>();

  /** @param disguise Changes what a node sees of the network, so that a test can plant a fault. */
  constructor(
    disguise: (network: FakeNetwork, id: NodeId, clock: ProcessClock) => FakeNetwork = (network) => network,
  ) {
    const open = (id: NodeId): FakeCallNode => {
      const clock = new ProcessClock(this.clock, () => 0);
      this.#clocks.set(id, clock);
      return new FakeCallNode(id, clock, undefined, disguise(this.#networkOf(id), id, clock));
    };
    this.nodes = { a: open('a'), b: open('b'), d: open('d') };
    this.nodes.a.connect(this.nodes.b);
  }

  isOn(id: NodeId): boolean {
    return this.#clocks.get(id)?.isDead === false;
  }

  /** Returns the running node that holds the address. */
  holderOf(homeNodeId: NodeId): FakeCallNode | undefined {
    const id = this.#holders[homeNodeId];
    return this.isOn(id) ? this.nodes[id] : undefined;
  }

  /** Registers the phone and logs its agent in. Unlike a command, this does not wait for the hash of a PIN. */
  async logIn(id: NodeId, extension: string): Promise<void> {
    this.holderOf(id)?.register(extension);
    await this.clock.advance(10);
    const agentId = extension.replace(/^8/, '1');
    const login = {
      seatId: `seat-${extension}`,
      agentId,
      notReadyReason: null,
      revision: this.clock.wallMs(),
    };
    const site: readonly NodeId[] = id === 'd' ? ['d'] : ['a', 'b'];
    if (!site.some((one) => this.holderOf(one)?.control.seats.logins.restore(login) === 'loggedIn'))
      throw new Error(`no node dispatches ${extension} at ${id}`);
    await this.clock.advance(10);
  }

  /** Places a call from an external number or an extension. A carrier that tries another node keeps the Call-ID. */
  dial(
    homeNodeId: NodeId,
    from: string,
    dialled: string,
    sipCallId = `${from} ${String(this.legs.size)}`,
    farEnd?: ModelLeg,
  ): ModelLeg {
    const node = this.holderOf(homeNodeId)!;
    const callId = node.control.sip.callIdFor(sipCallId, false);
    const leg = this.#add({ legId: `${callId}-0`, homeNodeId, party: from, isIncoming: true, sipCallId });
    if (farEnd !== undefined) [leg.farEnd, farEnd.farEnd] = [farEnd, leg];
    node.receiveInvite(callId, sipCallId, from, dialled, homeNodeId);
    return leg;
  }

  /** The carrier's channels that are in use. */
  get channels(): number {
    return [...this.legs.values()].filter(
      ({ state, party }) => state !== 'over' && !/^(node|8\d{3})$/.test(party),
    ).length;
  }

  /** Returns the legs on which a live party is being called. */
  ringing(party?: string): readonly ModelLeg[] {
    return [...this.legs.values()].filter(
      (leg) =>
        leg.state === 'ringing' &&
        !leg.isIncoming &&
        !this.dead.has(leg.party) &&
        leg.party === (party ?? leg.party),
    );
  }

  /** Answers the party's ringing leg, and waits until the parties are bridged. */
  async answer(party: string): Promise<ModelLeg> {
    const [leg] = this.ringing(party);
    if (leg === undefined) throw new Error(`${party} is not ringing`);
    leg.state = 'up';
    this.emit(leg, { kind: 'answered', legId: leg.legId, sdp: 'answer' });
    await this.clock.advance(100 + 2 * this.delayMs);
    return leg;
  }

  hangUp(leg: ModelLeg, cause = 'hung up'): void {
    leg.state = 'over';
    this.emit(leg, { kind: 'ended', legId: leg.legId, by: 'party', cause });
  }

  /** The SIP engine takes an incoming call back for its fallback. */
  sendElsewhere(leg: ModelLeg): void {
    leg.state = 'over';
    this.emit(leg, {
      kind: 'ended',
      legId: leg.legId,
      by: 'wardline',
      cause: 'sent elsewhere',
      isElsewhere: true,
    });
  }

  emit({ homeNodeId }: ModelLeg, event: LegEvent): void {
    this.holderOf(homeNodeId)?.control.sip.onLeg(event);
  }

  /** Cuts a node's power. Its partner takes over its address. */
  async kill(id: NodeId): Promise<void> {
    this.#clocks.get(id)!.isDead = true;
    this.nodes[id].disconnect();
    const lost = [...this.legs.values()].filter((leg) => leg.homeNodeId === id && leg.state === 'ringing');
    for (const leg of lost) if (!leg.isIncoming) this.#end(leg.legId);
    if (id === 'd') return;
    const partnerId = id === 'a' ? 'b' : 'a';
    const partner = this.nodes[partnerId];
    const done = (): Promise<void> => Promise.resolve();
    const alive = [...this.legs.values()].filter((leg) => leg.homeNodeId === id && leg.state === 'up');
    this.#holders[id] = partnerId;
    new Takeover({
      node: partnerId,
      partner: id,
      control: partner.control,
      liveRecords: partner.liveRecords,
      partnerRecords: this.nodes[id].liveRecords,
      signalling: { adoptLegs: () => Promise.resolve(new Set(alive.map(({ legId }) => legId))) },
      media: { findLost: done, takeOver: done },
      counters: { compare: done },
      engine: { takeOver: done, release: done, forgetReleased: done },
      journal: { audit: () => undefined },
      onTaken: () => undefined,
      before: done(),
      clock: this.#clocks.get(partnerId)!,
      log,
    }).onHolder({ homeNodeId: id, holder: partnerId, generation: 2 });
    await this.clock.advance(100);
    for (const { legId, sipCallId, party } of lost.filter(({ isIncoming }) => isIncoming)) {
      const callId = partner.control.sip.callIdFor(sipCallId, false);
      if (legId === `${callId}-0`) partner.receiveInvite(callId, sipCallId, party, '', id);
    }
  }

  #add(leg: Omit<ModelLeg, 'state'>): ModelLeg {
    const added: ModelLeg = { ...leg, state: 'ringing' };
    this.legs.set(leg.legId, added);
    this.channelsPeak = Math.max(this.channelsPeak, this.channels);
    return added;
  }

  /** Runs `act` after the delay between two nodes, unless the way is blocked by then. */
  #send(from: NodeId, to: NodeId, act: (node: FakeCallNode) => void): void {
    this.clock.schedule(this.delayMs, () => {
      const node = this.holderOf(to);
      if (node !== undefined && this.#reaches(from, to)) act(node);
    });
  }

  #reaches(from: NodeId, to: NodeId): boolean {
    return this.holderOf(to) !== undefined && !(this.isWanCut && (from === 'd') !== (to === 'd'));
  }

  #responds({ party, homeNodeId, farEnd }: ModelLeg): boolean {
    return farEnd === undefined ? !this.dead.has(party) : this.#reaches(homeNodeId, farEnd.homeNodeId);
  }

  #call(id: NodeId, { legId, devices, headers, from, localAddress }: OutgoingCall): void {
    const uri = devices[0]?.[0] ?? '';
    const [homeNodeId = id, to] = [nodeAt(localAddress ?? ''), nodeAt(uri)];
    const party = to === undefined ? userOf(uri) : 'node';
    const leg = this.#add({ legId, homeNodeId, party, isIncoming: false, sipCallId: legId });
    const forward = this.forwards.get(party);
    if (forward !== undefined) this.#returnCall(leg, forward, from.number.replace('anonymous', ''));
    else if (to === undefined) this.#ringParty(leg);
    else
      this.#send(homeNodeId, to, ({ control }) => {
        const callId = control.sip.callIdFor(legId, false);
        leg.farEnd = this.#add({
          legId: `${callId}-0`,
          homeNodeId: to,
          party,
          isIncoming: true,
          sipCallId: legId,
        });
        leg.farEnd.farEnd = leg;
        const source = { address: ADDRESSES[homeNodeId], port: 5060, protocol: 'udp' };
        const identity = {
          user: undefined,
          claimedNumber: '',
          isPrivate: true,
          to: '',
          dialled: userOf(uri),
        };
        const arrival = { source, localAddress: ADDRESSES[to], listeningPort: 5060, waitedMs: 0 };
        const ids = { callId, sipCallId: legId, legId: leg.farEnd.legId };
        control.sip.onIncoming({
          ...ids,
          ...identity,
          ...arrival,
          sdp: 'offer',
          handOver: headers[HAND_OVER_HEADER],
        });
      });
  }

  #returnCall(leg: ModelLeg, forward: Forward, presented: string): void {
    const { to, homeNodeId, afterMs, hasDiversion, caller = presented } = forward;
    this.clock.schedule(afterMs, () => {
      const node = this.holderOf(homeNodeId);
      if (leg.state !== 'ringing' || node === undefined) return;
      node.diversions = hasDiversion ? [{ number: leg.party, isPrivate: false }] : [];
      this.dial(homeNodeId, caller, to, `copy of ${leg.legId}`, leg);
      node.diversions = [];
    });
  }

  #ringParty(leg: ModelLeg): void {
    const { legId, party } = leg;
    this.clock.schedule(this.dead.has(party) ? NO_RESPONSE_MS : 10, () => {
      if (leg.state !== 'ringing') return;
      if (this.dead.has(party)) {
        this.emit(leg, { kind: 'noResponse', legId });
        this.#ringParty(leg);
      } else if (this.busy.has(party)) {
        leg.state = 'over';
        this.emit(leg, { kind: 'failed', legId, status: 486 });
      } else this.emit(leg, { kind: 'ringing', legId });
    });
  }

  /** Passes what a node has sent on a tie trunk or a returned call to the node at its far end. */
  #forward(legId: string, act: (farEnd: ModelLeg) => void): void {
    const leg = this.legs.get(legId);
    if (leg === undefined || (leg.party !== 'node' && leg.farEnd === undefined)) return;
    // A CANCEL may follow an INVITE that has not arrived yet.
    this.clock.schedule(this.delayMs, () => {
      if (leg.farEnd !== undefined && leg.farEnd.state !== 'over' && this.#responds(leg)) act(leg.farEnd);
    });
  }

  #end(legId: string): void {
    const leg = this.legs.get(legId);
    if (leg !== undefined) leg.state = 'over';
    this.#forward(legId, (farEnd) => {
      this.hangUp(farEnd, 'cancelled');
    });
  }

  #probe(id: NodeId, uri: string, handOver: string | undefined): Promise<ProbeAnswer> {
    const to = nodeAt(uri);
    if (to === undefined) return Promise.resolve({ status: 200, isUntrusted: false });
    return new Promise((resolve) => {
      this.clock.schedule(TIMEOUT_MS, () => {
        resolve(NO_ANSWER);
      });
      this.#send(id, to, ({ control }) => {
        const nodeReply = control.sip.answerNode(userOf(uri), ADDRESSES[to], handOver);
        this.#send(to, id, () => {
          resolve({ status: 200, isUntrusted: false, nodeReply });
        });
      });
    });
  }

  #readStatistics(id: NodeId, mediaCallId: string) {
    const call = this.nodes[id].control.calls.states.find((one) => one.mediaCallId === mediaCallId);
    const legs = [call?.caller, call?.other].flatMap((one) => this.legs.get(one?.legId ?? '') ?? []);
    for (const leg of legs)
      if (this.#responds(leg) && !this.muted.has(leg.party))
        this.#packets.set(leg.legId, (this.#packets.get(leg.legId) ?? 0) + 50);
    return Object.fromEntries(
      legs.map(({ legId, party }) => {
        const packets = this.#packets.get(legId) ?? 0;
        return [legId, { packets, errors: this.discarded.has(party) ? packets : 0, quality: undefined }];
      }),
    );
  }

  #networkOf(id: NodeId): FakeNetwork {
    return {
      nodeEndpoints: new Map(
        NODE_IDS.map((one) => [one, { udp: `${ADDRESSES[one]}:5060`, tls: `${ADDRESSES[one]}:5061` }]),
      ),
      media: { readStatistics: (mediaCallId) => Promise.resolve(this.#readStatistics(id, mediaCallId)) },
      signalling: {
        call: (outgoing) => {
          this.#call(id, outgoing);
        },
        ringBack: (legId) => {
          this.#forward(legId, (farEnd) => {
            this.emit(farEnd, { kind: 'ringing', legId: farEnd.legId });
          });
        },
        answer: (legId) => {
          this.legs.get(legId)!.state = 'up';
          this.#forward(legId, (farEnd) => {
            farEnd.state = 'up';
            this.emit(farEnd, { kind: 'answered', legId: farEnd.legId, sdp: 'answer' });
          });
          return Promise.resolve(true);
        },
        refuse: (legId) => {
          this.#end(legId);
        },
        end: (legId) => {
          this.#end(legId);
        },
        probe: (uri, options) => this.#probe(id, uri, options?.handOver),
        renegotiate: async (legId) => {
          const responds = this.#responds(this.legs.get(legId)!);
          await this.clock.sleep(responds ? 10 : TRANSACTION_MS);
          if (!responds) throw signallingErrors.SIGNALLING_REFUSED({ leg: legId, status: 408 });
          return 'answer';
        },
        pingDialog: async (legId) => {
          const responds = this.#responds(this.legs.get(legId)!);
          await this.clock.sleep(responds ? 10 : TIMEOUT_MS);
          return responds ? 'responded' : 'silent';
        },
      },
    };
  }
}

function nodeAt(uriOrAddress: string): NodeId | undefined {
  return NODE_IDS.find((id) => uriOrAddress.includes(ADDRESSES[id]));
}
