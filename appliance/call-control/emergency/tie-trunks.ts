/**
 * Offers emergency calls to the other site, or to a partner whose link is down, and accepts theirs (ADR 90).
 *
 * While a caller waits, the node asks the others by OPTIONS whether they have agents. It then calls them as it would
 * call a phone, and keeps the caller's leg. The other node queues that call as an emergency, and answers only when a
 * person does. The trunk uses TLS and SRTP. If those fail, it uses UDP and RTP and raises an alarm.
 */
import type { Clock } from '#cluster/base/clock.js';
import { DAY_MS } from '#cluster/base/durations.js';
import type { Log } from '#cluster/base/log.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { AgentOutcome } from '#cluster/schema/emergencies.js';
import type { SipEndpoint } from '#firmware-config/derive/site-nodes.js';
import type { Acd } from '../acd/acd.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallbackCalls } from '../callbacks/callback-calls.js';
import type { CallbackService } from '../callbacks/callback-service.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { Route } from '../calls/call-session.js';
import type { LegRouter } from '../calls/leg-router.js';
import type { CallOrigin, CallState } from '../calls/model/call-types.js';
import { openCall } from '../calls/model/next-call-state.js';
import {
  HAND_OVER_HEADER,
  type IncomingCall,
  type ProbeAnswer,
  type SignallingPort,
} from '../ports/signalling-port.js';
import type { ServiceAddresses } from '../routing/destination-resolver.js';
import { findStaffing, STAFFINGS, type Staffing } from './model/choose-nodes.js';
import { readHandOver, tieUserOf, writeHandOver, type OfferedCallback } from './hand-over-header.js';

export interface TieTrunksOptions {
  readonly node: string;
  /** The service addresses of this node and its partner, keyed by home node ID. */
  readonly serviceAddresses: ServiceAddresses;
  /** The `host:port` of every service address at both sites, keyed by home node ID. */
  readonly nodeEndpoints: ReadonlyMap<string, SipEndpoint>;
  /** It changes when a machine is revoked. */
  readonly key: Buffer;
  readonly acd: Pick<Acd, 'state'>;
  readonly seats: Pick<SeatRegistry, 'findSeat' | 'isHolder' | 'nodes'>;
  readonly calls: Pick<CallRegistry, 'newMediaCallId' | 'open'>;
  readonly legs: Pick<LegRouter, 'attach'>;
  readonly callbacks: Pick<CallbackService, 'requestForOtherNode'>;
  /** Whether this node is fenced or on standby. */
  readonly isOutOfService: () => boolean;
  readonly callbackCalls: Pick<CallbackCalls, 'inheritPosition'>;
  /** Returns whether the outcome has been applied. */
  readonly onOutcome: (callId: string, outcome: AgentOutcome) => boolean;
  readonly signalling: Pick<SignallingPort, 'probe' | 'refuse'>;
  readonly clock: Clock;
  readonly log: Log;
}

const ASK_INTERVAL_MS = 1000;
/** Longer than a restart of call control, which keeps a ringing call, and shorter than a reboot, which loses it. */
const ANSWER_LIFE_MS = 5000;
/** The supervisor cancels the leg when it is no longer needed. */
const RING_MS = 3_600_000;
/** The reply of a node that has queued an offered callback, or applied an outcome. */
const TAKEN = 'taken';
/** An outcome is sent again if it arrives before its call has ended, or during a takeover. After these attempts it is too late to stop the callback. */
const OUTCOME_ATTEMPTS = 10;
/** How long an emergency waits for an answer over TLS before the node is also asked over UDP. */
const TLS_WAIT_MS = 1500;
/** For this long, a node whose encrypted calls keep failing is called without encryption. */
const AVOID_ENCRYPTION_MS = 10_000;

export class TieTrunks {
  readonly #options: TieTrunksOptions;
  /** The last answer of each node, keyed by home node ID. */
  readonly #answers = new Map<string, { readonly staffing: Staffing; readonly atMs: number }>();
  /** When each node last answered over TLS. */
  readonly #tlsAnsweredMs = new Map<string, number>();
  readonly #encryptionFailedMs = new Map<string, number>();
  #unencryptedMs = -Infinity;
  #askedMs = -Infinity;
  #heardMs = -Infinity;

  constructor(options: TieTrunksOptions) {
    this.#options = options;
  }

  get #user(): string {
    return tieUserOf(this.#options.key);
  }

  /**
   * Returns the staffing that the other nodes have reported lately, and asks them again if that is due.
   * @param onAnswer Called when a node has answered this round of questions.
   */
  poll(onAnswer: () => void): ReadonlyMap<string, Staffing> {
    const nowMs = this.#options.clock.monotonicMs();
    const nodeIds = [...this.#options.nodeEndpoints.keys()].filter((id) => !this.#knowsSeatsOf(id));
    if (nowMs - this.#askedMs >= ASK_INTERVAL_MS) {
      this.#askedMs = nowMs;
      for (const nodeId of nodeIds) void this.#ask(nodeId, onAnswer);
    }
    return new Map(
      nodeIds.flatMap((nodeId) => {
        const answer = this.#answers.get(nodeId);
        return answer !== undefined && nowMs - answer.atMs < ANSWER_LIFE_MS
          ? [[nodeId, answer.staffing]]
          : [];
      }),
    );
  }

  /** Whether the local ACD can ring the seats of this home node itself. */
  #knowsSeatsOf(homeNodeId: string): boolean {
    const { seats, acd } = this.#options;
    return seats.nodes.includes(homeNodeId) && (seats.isHolder(homeNodeId) || acd.state.isPartnerKnown);
  }

  async #ask(nodeId: string, onAnswer: () => void): Promise<void> {
    const { signalling, clock } = this.#options;
    const note = ({ status, nodeReply }: ProbeAnswer): void => {
      const staffing = STAFFINGS.find((one) => one === nodeReply);
      if (staffing !== undefined) this.#answers.set(nodeId, { staffing, atMs: clock.monotonicMs() });
      else if (status === 200) this.#answers.delete(nodeId);
      onAnswer();
    };
    // Even a quick failure waits: after the other node's restart, the next round succeeds on a new connection.
    const fallback = clock.schedule(TLS_WAIT_MS, () => {
      void signalling.probe(this.#uriOf(nodeId, 'udp')).then(note);
    });
    const answer = await signalling.probe(this.#uriOf(nodeId, 'tls'));
    if (answer.status !== 200) return;
    fallback.cancel();
    this.#tlsAnsweredMs.set(nodeId, clock.monotonicMs());
    note(answer);
  }

  #uriOf(nodeId: string, transport: keyof SipEndpoint): string {
    const uri = `sip:${this.#user}@${this.#options.nodeEndpoints.get(nodeId)?.[transport] ?? ''}`;
    return transport === 'tls' ? `${uri};transport=tls` : uri;
  }

  /** Chooses the transport for a request with a caller's data, and raises the alarm if it is not TLS. */
  #chooseTransport(nodeId: string): keyof SipEndpoint {
    const nowMs = this.#options.clock.monotonicMs();
    const ageMs = (times: ReadonlyMap<string, number>): number => nowMs - (times.get(nodeId) ?? -Infinity);
    if (ageMs(this.#tlsAnsweredMs) < ANSWER_LIFE_MS && ageMs(this.#encryptionFailedMs) >= AVOID_ENCRYPTION_MS)
      return 'tls';
    this.#unencryptedMs = nowMs;
    return 'udp';
  }

  /** Has the next calls to this node made without encryption, in case that is why the previous ones have failed. */
  avoidEncryption(nodeId: string): void {
    this.#encryptionFailedMs.set(nodeId, this.#options.clock.monotonicMs());
  }

  get alarms(): readonly ServiceAlarm[] {
    const isRecent = this.#options.clock.monotonicMs() - this.#unencryptedMs < DAY_MS;
    return isRecent ? [{ code: 'tieUnencrypted', detail: '' }] : [];
  }

  /** Time since another node last asked. It does so every second for as long as it has a call ringing here. */
  get unheardMs(): number {
    return this.#options.clock.monotonicMs() - this.#heardMs;
  }

  /** @returns Whether the node has queued the callback. Safe to repeat, because a number has at most one request. */
  async offerCallback(nodeId: string, request: Omit<OfferedCallback, 'kind'>): Promise<boolean> {
    const { signalling, key } = this.#options;
    const answer = await signalling.probe(this.#uriOf(nodeId, this.#chooseTransport(nodeId)), {
      handOver: writeHandOver(key, { kind: 'callback', ...request }),
    });
    return answer.nodeReply === TAKEN;
  }

  /** Tells the node that has offered a call how it has ended. That node may have seen a broken line, and be about to call back. */
  async sendOutcome({ callId, homeNodeId }: CallOrigin, outcome: AgentOutcome): Promise<void> {
    const { signalling, key, clock, log } = this.#options;
    const handOver = writeHandOver(key, { kind: 'word', callId, word: outcome });
    for (let attempt = 0; attempt < OUTCOME_ATTEMPTS; attempt += 1) {
      // The header has no patient data, so it needs no alarm if TLS fails.
      const uri = this.#uriOf(homeNodeId, attempt % 2 === 0 ? 'tls' : 'udp');
      const pause = clock.sleep(ASK_INTERVAL_MS);
      if ((await signalling.probe(uri, { handOver })).nodeReply === TAKEN) return;
      await pause;
    }
    log.warn({ call: callId, to: homeNodeId }, "the call's original node did not accept the agent's outcome");
  }

  /** Answers another node's OPTIONS. A pair that shares its seats answers only at its first address, to get each call once. */
  answerNode(user: string, localAddress: string, handOver?: string): string | undefined {
    const { seats, acd, node, key, onOutcome } = this.#options;
    if (user !== this.#user) return undefined;
    const told = readHandOver(key, handOver ?? '');
    if (told?.kind === 'word') return onOutcome(told.callId, told.word) ? TAKEN : undefined;
    this.#heardMs = this.#options.clock.monotonicMs();
    const [firstNodeId = node] = seats.nodes;
    const homeNodeId = this.#homeNodeIdOf(localAddress);
    if (homeNodeId !== firstNodeId && this.#knowsSeatsOf(firstNodeId)) return undefined;
    return handOver === undefined ? findStaffing(acd.state) : this.#takeCallback(handOver, homeNodeId);
  }

  #takeCallback(handOver: string, homeNodeId: string): string | undefined {
    const { key, callbacks, isOutOfService, clock } = this.#options;
    const offered = readHandOver(key, handOver);
    if (offered?.kind !== 'callback' || isOutOfService()) return undefined;
    const { departmentId, waitedMs, number, trunkId, reason, ofCallId } = offered;
    const isTaken = callbacks.requestForOtherNode(departmentId, clock.wallMs() - waitedMs, {
      number,
      trunkId,
      reason,
      ofCallId,
      homeNodeId,
    });
    return isTaken ? TAKEN : undefined;
  }

  findRoute(nodeId: string, call: CallState): Route | undefined {
    const { node, nodeEndpoints, serviceAddresses, key, seats, clock } = this.#options;
    const { callId, caller, queuePosition, dialled, homeNodeId } = call;
    if (queuePosition === undefined || !nodeEndpoints.has(nodeId)) return undefined;
    const { party } = caller;
    const nowWallMs = clock.wallMs();
    const header = writeHandOver(key, {
      kind: 'call',
      nodeId: node,
      origin: { callId, homeNodeId },
      trunkId: party.kind === 'trunk' ? party.trunkId : '',
      number:
        party.kind === 'trunk'
          ? (party.withheldNumber ?? party.number)
          : (seats.findSeat(party.seatId)?.extension ?? ''),
      isWithheld: party.kind === 'trunk' && party.number === '',
      dialled,
      departmentId: queuePosition.departmentId,
      waitedMs: nowWallMs - (queuePosition.urgentSinceWallMs ?? nowWallMs),
    });
    const transport = this.#chooseTransport(nodeId);
    return {
      devices: [[this.#uriOf(nodeId, transport)]],
      from: { number: '', name: undefined },
      headers: { [HAND_OVER_HEADER]: header },
      localAddress: serviceAddresses.get(homeNodeId),
      credentials: undefined,
      ringMs: RING_MS,
      media: transport === 'tls' ? 'srtp' : 'rtp',
    };
  }

  /**
   * Queues a call that another node offers.
   * @returns false if the INVITE is not such a call.
   */
  claims({ callId, sipCallId, legId, sdp, dialled, handOver = '', localAddress }: IncomingCall): boolean {
    const { key, calls, legs, callbackCalls, signalling, clock, log } = this.#options;
    if (dialled !== this.#user) return false;
    const offered = readHandOver(key, handOver);
    if (offered?.kind !== 'call') {
      signalling.refuse(legId, 403, undefined, 'the call was not signed by a node of this site');
      return true;
    }
    const { nodeId, trunkId, number, isWithheld, departmentId, waitedMs } = offered;
    log.warn({ call: callId, from: nodeId }, 'another node has handed over an emergency call');
    const opened = openCall(
      {
        callId,
        sipCallId,
        homeNodeId: this.#homeNodeIdOf(localAddress),
        direction: 'inbound',
        mediaCallId: calls.newMediaCallId(callId),
        party: {
          kind: 'trunk',
          trunkId,
          ...(isWithheld ? { number: '', withheldNumber: number } : { number }),
        },
        sdp,
        dialled: offered.dialled,
      },
      clock.wallMs(),
    );
    const call = calls.open({ ...opened, handedOverBy: nodeId, origin: offered.origin });
    legs.attach(legId, call);
    const sinceWallMs = opened.openedWallMs - waitedMs;
    const position = {
      departmentId,
      priority: 0,
      skills: [],
      arrivedWallMs: sinceWallMs,
      trigger: 'handedOver',
    };
    const queuePosition = callbackCalls.inheritPosition(call.state, position);
    call.apply({ kind: 'queued', queuePosition, urgentSinceWallMs: sinceWallMs });
    return true;
  }

  #homeNodeIdOf(localAddress: string): string {
    const { serviceAddresses, node } = this.#options;
    return [...serviceAddresses].find(([, address]) => address === localAddress)?.[0] ?? node;
  }
}
