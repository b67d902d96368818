/**
 * Far more people call than can be served: the queues of one or two nodes, as they run in the product (acd.ts), on a
 * fake clock. Seats answer at once and talk for exponential times; callers and the partner's messages take no time.
 */
import { Dispatcher } from '../../appliance/call-control/acd/acd.js';
import { eventOf } from '../../appliance/call-control/replication/partner-sync.js';
import {
  DEFAULT_DISPATCH,
  type DepartmentSettings,
  type DispatchSettings,
} from '../../appliance/call-control/acd/model/dispatch-settings.js';
import type { DispatchEffect } from '../../appliance/call-control/acd/model/dispatch-types.js';
import type { SeatState } from '../../appliance/call-control/acd/model/seat.js';
import { FakeClock } from '../../cluster/base/clock.js';
import { openLog } from '../../cluster/base/log.js';
import type { Rng } from '../../cluster/base/rng.js';

export interface SurgeRules {
  /** Each dispatches every second seat, or all of them. */
  readonly nodes: readonly [string] | readonly [string, string];
  readonly seats: number;
  /** On average. */
  readonly handlingMs: number;
  /** Offered: seats that would be busy if there were enough. */
  readonly erlang: number;
  /** Of all calls. */
  readonly emergencyShare: number;
  /** Nobody calls who would be one more that waits, but emergencies. */
  readonly waitingMax: number;
  /** Seats that both nodes together keep for emergencies; all seats take them. */
  readonly reserve: number;
}

/** Between calls of people who know nothing of each other, and for how long they talk. */
export function drawExponential(rng: Rng, meanMs: number): number {
  return -Math.log(1 - rng.fraction()) * meanMs;
}

const DEPARTMENT = 'all';
const FOR_EVER_MS = 1e12;
const LOG = openLog({ name: 'surge', level: 'silent' });

/** Who is reserved for whom is asked, not who runs where: nobody rings everywhere or outside. */
function settingsOf(reserve: number): DispatchSettings {
  const never = { emergencyRingAllAfterMs: FOR_EVER_MS, emergencyOutsideAfterMs: FOR_EVER_MS };
  const department: DepartmentSettings = {
    departmentId: DEPARTMENT,
    strategy: 'longestIdle',
    ringMs: FOR_EVER_MS,
    maxWaitMs: FOR_EVER_MS,
    overflowTo: undefined,
    callbackAfterMs: undefined,
    announceEveryMs: undefined,
  };
  const departments = { [DEPARTMENT]: department };
  return { ...DEFAULT_DISPATCH, ...never, strandedTo: DEPARTMENT, reserve, departments };
}

export class SurgeModel {
  readonly #rules: SurgeRules;
  readonly #rng: Rng;
  readonly #clock = new FakeClock();
  readonly #queues: ReadonlyMap<string, Dispatcher>;
  /** Since when emergencies wait that nobody rings for, by call. */
  readonly #raisedMs = new Map<string, number>();
  readonly #waitsMs: number[] = [];
  #calls = 0;
  #waiting = 0;

  constructor(rules: SurgeRules, rng: Rng) {
    this.#rules = rules;
    this.#rng = rng;
    this.#queues = new Map(rules.nodes.map((node) => [node, this.#openQueue(node)]));
    if (rules.nodes.length > 1)
      for (const queue of this.#queues.values()) queue.apply({ kind: 'partnerSynced' });
    for (let seat = 0; seat < rules.seats; seat += 1) this.#setSeat(String(seat), 'ready');
  }

  /** @returns how long each emergency waited until a seat rang */
  async run(emergencies: number): Promise<readonly number[]> {
    this.#expectCall();
    while (this.#waitsMs.length < emergencies) await this.#clock.advance(this.#rules.handlingMs);
    for (const queue of this.#queues.values()) queue.stop();
    return this.#waitsMs.slice(0, emergencies);
  }

  #openQueue(node: string): Dispatcher {
    const partner = (): Dispatcher | undefined =>
      this.#queues.get(this.#rules.nodes.find((one) => one !== node) ?? '');
    return new Dispatcher({
      node,
      settings: settingsOf(this.#rules.reserve),
      clock: this.#clock,
      log: LOG,
      facts: { put: () => undefined, remove: () => undefined },
      onTell: (message) => partner()?.apply(eventOf(message)),
      onEffect: (effect) => {
        if (effect.kind === 'askPartner' || effect.kind === 'turnDown' || effect.kind === 'rang')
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
    if (!isEmergency && this.#waiting >= waitingMax) return;
    this.#calls += 1;
    const callId = String(this.#calls);
    const mediaNode = this.#rng.pick(nodes);
    const arrivedWallMs = this.#clock.wallMs();
    if (isEmergency) this.#raisedMs.set(callId, arrivedWallMs);
    else this.#waiting += 1;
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
    if (raisedMs === undefined) this.#waiting -= 1;
    else this.#waitsMs.push(this.#clock.wallMs() - raisedMs);
    this.#raisedMs.delete(callId);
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
      callTakerId: seatId,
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
