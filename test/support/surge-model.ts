/**
 * Simulates heavy overload with the real ACD (acd.ts) of one or two nodes on a fake clock. Seats answer
 * immediately and handling times are exponentially distributed. Call setup and messages between partners take no time.
 */
import { Acd } from '#appliance/call-control/acd/acd.js';
import { eventOf } from '#appliance/call-control/replication/partner-sync.js';
import {
  type DepartmentSettings,
  type DispatchSettings,
} from '#appliance/call-control/acd/model/dispatch-settings.js';
import type { DispatchEffect } from '#appliance/call-control/acd/model/dispatch-types.js';
import type { SeatState } from '#appliance/call-control/acd/model/seat.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import { TELEPHONY_DEFAULTS } from '#cluster/schema/telephony-defaults.js';

export interface SurgeRules {
  /** With two nodes, each dispatches every second seat. */
  readonly nodes: readonly [string] | readonly [string, string];
  readonly seats: number;
  /** Mean handling time. */
  readonly handlingMs: number;
  /** Offered load: the number of seats that would be busy if there were enough. */
  readonly erlang: number;
  /** Fraction of all calls that are emergencies. */
  readonly emergencyShare: number;
  /** Once this many callers are waiting, only emergency calls arrive. */
  readonly waitingMax: number;
  /** Number of seats reserved for emergencies across both nodes. Every seat can take emergency calls. */
  readonly reserve: number;
}

/** Draws from an exponential distribution, for the intervals between independent calls and for handling times. */
export function drawExponential(rng: Rng, meanMs: number): number {
  return -Math.log(1 - rng.fraction()) * meanMs;
}

const DEPARTMENT = 'all';
const FOREVER_MS = 1e12;
const LOG = openLog({ name: 'surge', level: 'silent' });

/** Only the reserve is under test, so escalation to ring-all and to the external line is disabled. */
function settingsOf(reserve: number): DispatchSettings {
  const never = { emergencyRingAllAfterMs: FOREVER_MS, emergencyExternalAfterMs: FOREVER_MS };
  const department: DepartmentSettings = {
    departmentId: DEPARTMENT,
    strategy: 'longestIdle',
    ringMs: FOREVER_MS,
    maxWaitMs: FOREVER_MS,
    overflowTo: undefined,
    callbackAfterMs: undefined,
    announceEveryMs: undefined,
  };
  const departments = { [DEPARTMENT]: department };
  return { ...TELEPHONY_DEFAULTS.dispatch, ...never, strandedTo: DEPARTMENT, reserve, departments };
}

export class SurgeModel {
  readonly #rules: SurgeRules;
  readonly #rng: Rng;
  readonly #clock = new FakeClock();
  readonly #queues: ReadonlyMap<string, Acd>;
  /** Arrival time of each emergency call for which no seat has rung yet, by call ID. */
  readonly #raisedMs = new Map<string, number>();
  readonly #waitsMs: number[] = [];
  /** Arrival time of each waiting ordinary call, by call ID. */
  readonly #queuedMs = new Map<string, number>();
  readonly #ordinaryWaitsMs: number[] = [];
  #calls = 0;
  /** How many emergencies have got a seat while an earlier one was waiting. */
  overtakings = 0;

  constructor(rules: SurgeRules, rng: Rng) {
    this.#rules = rules;
    this.#rng = rng;
    this.#queues = new Map(rules.nodes.map((node) => [node, this.#openQueue(node)]));
    if (rules.nodes.length > 1)
      for (const queue of this.#queues.values()) queue.apply({ kind: 'partnerSynced' });
    for (let seat = 0; seat < rules.seats; seat += 1) this.#setSeat(String(seat), 'ready');
  }

  /** Runs the simulation and returns how long each emergency call waited until a seat rang. */
  run(emergencies: number): Promise<readonly number[]> {
    return this.#collect(this.#waitsMs, emergencies);
  }

  /** Like `run`, for the calls that are not emergencies. */
  runOrdinary(calls: number): Promise<readonly number[]> {
    return this.#collect(this.#ordinaryWaitsMs, calls);
  }

  async #collect(waitsMs: readonly number[], count: number): Promise<readonly number[]> {
    this.#expectCall();
    while (waitsMs.length < count) await this.#clock.advance(this.#rules.handlingMs);
    for (const queue of this.#queues.values()) queue.stop();
    return waitsMs.slice(0, count);
  }

  #openQueue(node: string): Acd {
    const partner = (): Acd | undefined =>
      this.#queues.get(this.#rules.nodes.find((one) => one !== node) ?? '');
    return new Acd({
      node,
      settings: settingsOf(this.#rules.reserve),
      clock: this.#clock,
      log: LOG,
      liveRecords: { put: () => undefined, remove: () => undefined },
      onPublish: (message) => partner()?.apply(eventOf(message)),
      onEffect: (effect) => {
        if (
          effect.kind === 'offerSeatToPartner' ||
          effect.kind === 'declinePartnerSeat' ||
          effect.kind === 'rang'
        )
          partner()?.apply(eventOf(effect));
        else this.#run(node, effect);
      },
    });
  }

  #expectCall(): void {
    const { handlingMs, erlang } = this.#rules;
    this.#clock.schedule(drawExponential(this.#rng, handlingMs / erlang), () => {
      this.#arrive();
      this.#expectCall();
    });
  }

  #arrive(): void {
    const { emergencyShare, waitingMax, nodes } = this.#rules;
    const isEmergency = this.#rng.fraction() < emergencyShare;
    if (!isEmergency && this.#queuedMs.size >= waitingMax) return;
    this.#calls += 1;
    const callId = String(this.#calls);
    const mediaNode = this.#rng.pick(nodes);
    const arrivedWallMs = this.#clock.wallMs();
    if (isEmergency) this.#raisedMs.set(callId, arrivedWallMs);
    else this.#queuedMs.set(callId, arrivedWallMs);
    const entry = { callId, arrivedWallMs, departmentId: DEPARTMENT, priority: 0, skills: [], mediaNode };
    const trigger = isEmergency ? { trigger: 'number' } : {};
    this.#queues.get(mediaNode)?.apply({ kind: 'entryArrived', entry, ...trigger });
  }

  #run(node: string, effect: DispatchEffect): void {
    if (effect.kind === 'offer') {
      const { offerId, seatId } = effect;
      this.#queues.get(node)?.apply({ kind: 'offerAccepted', offerId, seatId });
    } else if (effect.kind === 'connect') this.#connect(effect.callId, effect.seatId);
  }

  #connect(callId: string, seatId: string): void {
    const raisedMs = this.#raisedMs.get(callId);
    const waitsMs = raisedMs === undefined ? this.#ordinaryWaitsMs : this.#waitsMs;
    waitsMs.push(this.#clock.wallMs() - (raisedMs ?? this.#queuedMs.get(callId)!));
    this.#queuedMs.delete(callId);
    this.#raisedMs.delete(callId);
    if ([...this.#raisedMs.values()].some((ms) => ms < (raisedMs ?? 0))) this.overtakings += 1;
    this.#setSeat(seatId, 'talking');
    this.#clock.schedule(drawExponential(this.#rng, this.#rules.handlingMs), () => {
      this.#setSeat(seatId, 'ready');
    });
  }

  #setSeat(seatId: string, state: SeatState): void {
    const { nodes } = this.#rules;
    const dispatchNode = nodes[Number(seatId) % nodes.length] ?? nodes[0];
    const seat = {
      seatId,
      state,
      agentId: seatId,
      reason: undefined,
      dispatchNode,
      departmentIds: [DEPARTMENT],
      skills: {},
      takesEmergencies: true,
      isReachable: true,
    };
    this.#queues.get(dispatchNode)?.apply({ kind: 'seatChanged', seat });
  }
}
