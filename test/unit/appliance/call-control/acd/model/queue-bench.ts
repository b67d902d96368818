/**
 * Test harness for one node's ACD. It records effects as short strings such as `offer c1 s1` and tracks which seats are
 * ringing.
 */
import { isDeepStrictEqual } from 'node:util';
import type {
  DepartmentSettings,
  DispatchSettings,
} from '#appliance/call-control/acd/model/dispatch-settings.js';
import { nextDispatchState, openDispatch } from '#appliance/call-control/acd/model/dispatch-state.js';
import type {
  DispatchEffect,
  DispatchEvent,
  DispatchState,
} from '#appliance/call-control/acd/model/dispatch-types.js';
import { nextDispatchDeadline } from '#appliance/call-control/acd/model/queue-deadlines.js';
import { openEntry, type NewEntry, type QueueEntry } from '#appliance/call-control/acd/model/queue-entry.js';
import type { SeatUpdate } from '#appliance/call-control/acd/model/seat.js';

export const START_MS = 1_700_000_000_000;

export function department(changes: Partial<DepartmentSettings> = {}): DepartmentSettings {
  return {
    departmentId: 'appointments',
    strategy: 'longestIdle',
    ringMs: 20_000,
    maxWaitMs: 600_000,
    overflowTo: undefined,
    callbackAfterMs: undefined,
    announceEveryMs: undefined,
    ...changes,
  };
}

export function settings(changes: Partial<DispatchSettings> = {}): DispatchSettings {
  return {
    departments: { appointments: department(), fever: department({ departmentId: 'fever' }) },
    strandedTo: 'appointments',
    reserve: 0,
    emergencyRingAllAfterMs: 5000,
    emergencyExternalAfterMs: 15_000,
    ageingMs: 60_000,
    unansweredMax: 2,
    ...changes,
  };
}

function formatEffect(effect: DispatchEffect): string {
  switch (effect.kind) {
    case 'offer':
    case 'connect':
    case 'offerSeatToPartner':
    case 'declinePartnerSeat':
      return `${effect.kind} ${effect.callId} ${effect.seatId}`;
    case 'withdraw':
      return `withdraw ${effect.callId} ${effect.seatId} ${effect.why}`;
    case 'announce':
      return `announce ${effect.callId} ${String(effect.position)} ${String(effect.estimateMs ?? '?')}`;
    case 'overflowed':
      return `overflowed ${effect.callId} ${effect.to}`;
    case 'seatMissedCalls':
      return `silent ${effect.seatId}`;
    case 'rang':
      return `rang ${effect.seatId} ${effect.outcome}`;
    case 'ignored':
      return `ignored ${effect.event}`;
    case 'ringExternal':
    case 'offerCallback':
    case 'expired':
      return `${effect.kind} ${effect.callId}`;
  }
}

export class QueueBench {
  state: DispatchState;
  nowMs = START_MS;
  readonly effects: DispatchEffect[] = [];
  /** The ringing offer's ID, keyed by seat ID. */
  readonly rings = new Map<string, string>();
  #recorded: string[] = [];

  constructor(changes: Partial<DispatchSettings> = {}, node = 'a') {
    this.state = openDispatch(node, settings(changes));
  }

  do(event: DispatchEvent): void {
    const step = nextDispatchState(this.state, event, this.nowMs);
    // Round-trip through JSON, as the partner receives it. Most ticks change nothing.
    if (!isDeepStrictEqual(step.state, this.state))
      this.state = JSON.parse(JSON.stringify(step.state)) as DispatchState;
    for (const effect of step.effects) {
      this.effects.push(effect);
      this.#recorded.push(formatEffect(effect));
      if (effect.kind === 'offer') this.rings.set(effect.seatId, effect.offerId);
      if (effect.kind === 'withdraw' || effect.kind === 'connect') this.rings.delete(effect.seatId);
    }
  }

  /** Returns the effects since the previous invocation, joined by commas. */
  take(): string {
    const recorded = this.#recorded.join(', ');
    this.#recorded = [];
    return recorded;
  }

  arrive(
    callId: string,
    changes: Partial<NewEntry> & { readonly trigger?: string; readonly urgentSinceWallMs?: number } = {},
  ): void {
    const { trigger, urgentSinceWallMs, ...rest } = changes;
    const entry = {
      callId,
      departmentId: 'appointments',
      priority: 0,
      skills: [],
      arrivedWallMs: this.nowMs,
      mediaNode: this.state.node,
      ...rest,
    };
    const urgent = trigger === undefined ? {} : { trigger, urgentSinceWallMs };
    this.do({ kind: 'entryArrived', entry, ...urgent });
  }

  seat(seatId: string, changes: Partial<SeatUpdate> = {}): void {
    const seat = {
      seatId,
      agentId: `t-${seatId}`,
      state: 'ready' as const,
      reason: undefined,
      departmentIds: ['appointments', 'fever'],
      skills: {},
      takesEmergencies: true,
      isReachable: true,
      dispatchNode: this.state.node,
      ...changes,
    };
    this.do({ kind: 'seatChanged', seat });
  }

  /** Adds a queue entry as reported by node b. */
  partnerCaller(callId: string, changes: Partial<QueueEntry> = {}): void {
    const fresh = { callId, departmentId: 'appointments', priority: 0, skills: [], mediaNode: 'b' };
    const entry = { ...openEntry({ ...fresh, arrivedWallMs: this.nowMs }, this.nowMs), ...changes };
    this.do({ kind: 'partnerEntry', entry });
  }

  /** Adds a seat that node b dispatches. */
  partnerSeat(seatId: string, changes: Partial<SeatUpdate> = {}): void {
    const other = new QueueBench({}, 'b');
    other.seat(seatId, changes);
    const seat = other.state.seats[seatId];
    if (seat !== undefined) this.do({ kind: 'partnerSeat', seat });
  }

  accept(seatId: string): void {
    this.do({ kind: 'offerAccepted', offerId: this.rings.get(seatId) ?? 'none', seatId });
  }

  refuse(seatId: string, why?: 'unrung'): void {
    const offerId = this.rings.get(seatId) ?? 'none';
    this.rings.delete(seatId);
    this.do({ kind: 'offerRefused', offerId, seatId, why });
  }

  /** Reports that the seat's phone has sent no response. */
  reportNoResponse(seatId: string): void {
    this.do({ kind: 'offerNoResponse', offerId: this.rings.get(seatId) ?? 'none', seatId });
  }

  /** Advances time and sends a tick at each deadline, as the ACD's timer does. */
  pass(ms: number): void {
    const endMs = this.nowMs + ms;
    for (;;) {
      const next = nextDispatchDeadline(this.state, this.nowMs);
      if (next === undefined || next > endMs) break;
      this.nowMs = next;
      this.do({ kind: 'tick' });
    }
    this.nowMs = endMs;
    this.do({ kind: 'tick' });
  }
}
