/** Runs the supervisor (model/supervision.ts) of each emergency call on this node, and offers waiting ones to other nodes. */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { ServiceAlarm } from '#cluster/contracts/recorder.js';
import type { Acd } from '../acd/acd.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { LegRouter } from '../calls/leg-router.js';
import type { CallState } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import { findTieNodeId, isOfferedByOtherNode, tieTarget } from '../calls/model/tie-trunk.js';
import type { DialPlan } from '../routing/dial-plan.js';
import { chooseNodes, findStaffing, type Staffing } from './model/choose-nodes.js';
import { nextSupervision } from './model/supervision.js';
import type { TieTrunks } from './tie-trunks.js';

export interface EmergencySupervisorOptions {
  readonly events: CallEvents;
  readonly calls: Pick<CallRegistry, 'sessions' | 'states'>;
  readonly acd: Pick<Acd, 'apply' | 'state'>;
  readonly dialPlan: Pick<DialPlan, 'routing'>;
  readonly ties: Pick<TieTrunks, 'avoidEncryption' | 'poll' | 'unheardMs'>;
  readonly legs: Pick<LegRouter, 'endLostLeg'>;
  readonly isFenced: () => boolean;
  /** Whether the call is being adopted and cannot be changed yet. */
  readonly isExpected: (callId: string) => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

interface Supervised {
  readonly sinceMs: number;
  timer?: Timer;
  /** The last offer to each node, keyed by node ID. */
  readonly offers: Map<string, { readonly count: number; readonly atMs: number }>;
  /** The number of offers that this node has withdrawn, by node ID. The other offers have failed or are ringing. */
  readonly withdrawals: Map<string, number>;
}

const REVIEW_INTERVAL_MS = 250;
/** Each offer takes rtpengine ports until the call ends, so a node that keeps rejecting it is tried less and less often. */
const OFFER_AGAIN_MS = 1000;
const OFFER_AGAIN_MS_MAX = 30_000;
/** After this many failed offers of one call, the next is made without encryption. */
const ENCRYPTED_OFFERS_MAX = 2;
/** A node that has offered a call and then stops asking for this long has failed, or cannot be reached. */
const OFFER_LOST_MS = 15_000;

export class EmergencySupervisor {
  readonly #options: EmergencySupervisorOptions;
  readonly #supervised = new Map<string, Supervised>();

  constructor(options: EmergencySupervisorOptions) {
    this.#options = options;
    options.events.on('stateChanged', ({ call }) => {
      if (isUrgent(call) || call.supervision !== undefined) this.#reviewIn(0, call.callId);
    });
  }

  get alarms(): readonly ServiceAlarm[] {
    const { calls } = this.#options;
    const isHeld = calls.states.some(({ supervision }) => supervision?.alert === 'held');
    const isUnanswered = calls.states.some(
      ({ name, supervision }) => name !== 'ended' && supervision?.alert === 'unanswered',
    );
    const codes = [...(isUnanswered ? ['emergencyUnanswered'] : []), ...(isHeld ? ['emergencyHeld'] : [])];
    return codes.map((code) => ({ code, detail: '' }));
  }

  /** Reviews the call from a timer, so that the effects of its current transition have run. */
  #reviewIn(delayMs: number, callId: string): void {
    const { calls, clock, log } = this.#options;
    const supervised: Supervised = this.#supervised.get(callId) ?? {
      sinceMs: clock.monotonicMs(),
      offers: new Map(),
      withdrawals: new Map(),
    };
    this.#supervised.set(callId, supervised);
    supervised.timer?.cancel();
    supervised.timer = clock.schedule(delayMs, () => {
      const call = calls.sessions.get(callId);
      if (
        call === undefined ||
        call.state.name === 'ended' ||
        !(isUrgent(call.state) || call.state.supervision)
      ) {
        this.#supervised.delete(callId);
        return;
      }
      try {
        this.#review(call, supervised);
      } catch (error) {
        log.error({ err: error, call: callId }, 'failed to supervise an emergency call; trying again');
      }
      this.#reviewIn(REVIEW_INTERVAL_MS, callId);
    });
  }

  #review(call: CallSession, supervised: Supervised): void {
    const { acd, dialPlan, ties, legs, isExpected, clock, log } = this.#options;
    const { callId, supervision: before } = call.state;
    if (isExpected(callId)) return;
    const unheardMs = Math.min(ties.unheardMs, clock.monotonicMs() - supervised.sinceMs);
    if (isOfferedByOtherNode(call.state) && unheardMs >= OFFER_LOST_MS) {
      // The CANCEL may never arrive. Nobody knows what has become of the caller, who is therefore called back.
      legs.endLostLeg(call.state.caller.legId);
      return;
    }
    const entry = this.#findEntry(callId);
    const elsewhere = entry && this.#offerElsewhere(call, entry, supervised);
    if (entry !== undefined && entry.emergency?.agentsElsewhere !== elsewhere)
      acd.apply({ kind: 'emergencyOfferedElsewhere', callId, agents: elsewhere });
    const { settings, isTakingOver } = acd.state;
    const isRingingHere = Object.values(call.state.ringing).some(({ target }) => !findTieNodeId(target));
    const { supervision, events } = nextSupervision(
      call.state,
      {
        departmentId:
          dialPlan.routing.numbers.find((one) => one.isEmergency)?.departmentId ?? settings.strandedTo,
        emergencyExternalAfterMs: settings.emergencyExternalAfterMs,
        isOnLadder: entry !== undefined,
        isRinging: isRingingHere || elsewhere === 'free' || isTakingOver,
      },
      clock.wallMs(),
    );
    if (supervision?.alert !== undefined && before?.alert === undefined)
      log.warn({ call: callId, alert: supervision.alert }, 'an emergency caller is waiting too long');
    if (supervision !== before) call.apply({ kind: 'supervisionChanged', supervision });
    for (const event of events) call.apply(event);
  }

  #findEntry(callId: string): QueueEntry | undefined {
    const { entries, node } = this.#options.acd.state;
    const entry = entries[callId];
    return entry?.emergency !== undefined && entry.mediaNode === node ? entry : undefined;
  }

  /**
   * Starts and cancels the call's legs to other nodes.
   * @returns Whether agents outside this ACD have the call, and whether one of them is free.
   */
  #offerElsewhere(
    call: CallSession,
    entry: QueueEntry,
    { offers, withdrawals }: Supervised,
  ): 'free' | 'busy' | undefined {
    const { acd, ties, isFenced, clock } = this.#options;
    const { callId, name } = call.state;
    // The other node may have agents at the phones that look unattended here.
    if (isOfferedByOtherNode(call.state)) return findStaffing(acd.state) === 'phones' ? undefined : 'busy';
    const others = ties.poll(() => {
      for (const id of this.#supervised.keys()) this.#reviewIn(0, id);
    });
    const offered = tieLegsOf(call.state);
    const nodeIds = chooseNodes({
      entry,
      acd: acd.state,
      others,
      offeredNodeIds: [...offered.keys()],
      isFenced: isFenced(),
      nowWallMs: clock.wallMs(),
    });
    for (const [nodeId, legId] of offered) {
      if (nodeIds.includes(nodeId)) continue;
      withdrawals.set(nodeId, (withdrawals.get(nodeId) ?? 0) + 1);
      call.apply({ kind: 'legWithdrawn', legId });
    }
    for (const nodeId of nodeIds) {
      const { count = 0, atMs = -Infinity } = offers.get(nodeId) ?? {};
      const isDue = clock.monotonicMs() - atMs >= Math.min(OFFER_AGAIN_MS * count, OFFER_AGAIN_MS_MAX);
      if (name !== 'waiting' || offered.has(nodeId) || !isDue) continue;
      if (count - (withdrawals.get(nodeId) ?? 0) >= ENCRYPTED_OFFERS_MAX) ties.avoidEncryption(nodeId);
      offers.set(nodeId, { count: count + 1, atMs: clock.monotonicMs() });
      this.#options.log.info({ call: callId, to: nodeId }, 'offering an emergency call to another node');
      call.apply({ kind: 'externalRequested', target: tieTarget(nodeId) });
    }
    const staffings = new Set<Staffing | undefined>(
      [...tieLegsOf(call.state).keys()].map((id) => others.get(id)),
    );
    return (['free', 'busy'] as const).find((one) => staffings.has(one));
  }
}

/** Returns the ID of the leg that is ringing at each other node, keyed by node ID. */
function tieLegsOf({ ringing }: CallState): ReadonlyMap<string, string> {
  return new Map(
    Object.values(ringing).flatMap(({ legId, target }) => {
      const nodeId = findTieNodeId(target);
      return nodeId === undefined ? [] : [[nodeId, legId]];
    }),
  );
}
