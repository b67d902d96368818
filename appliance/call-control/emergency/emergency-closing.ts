/**
 * A person says how an emergency has ended (ADR 157): with keys during the call, with a disposition code during or after it,
 * or with an outcome in the list of emergencies.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { AuditEntry } from '#cluster/contracts/audit.js';
import { isAgentOutcome, listOutcomeCodes, type AgentOutcome } from '#cluster/schema/emergencies.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import type { Acd } from '../acd/acd.js';
import type { QueueEntry } from '../acd/model/queue-entry.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallbackService } from '../callbacks/callback-service.js';
import type { CallEventMap, CallEvents } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import { findEmergencyLeg } from '../calls/model/call-attendance.js';
import { findHelperLeg, listHelperLegs } from '../calls/model/call-outcome.js';
import type { CallOrigin, CallState, Leg, Party } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import { findTieNodeId } from '../calls/model/tie-trunk.js';
import type { Triggers } from '../routing/triggers.js';
import type { EmergencyFeed } from './emergency-feed.js';

export interface EmergencyClosingOptions {
  readonly telephony: Pick<Telephony, 'dispositions'>;
  readonly events: CallEvents;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly acd: Pick<Acd, 'state'>;
  readonly callbacks: Pick<CallbackService, 'giveUp' | 'reinstate' | 'forgetDisplaced'>;
  readonly seats: Pick<SeatRegistry, 'agentOf' | 'findLastCallId'>;
  readonly triggers: Pick<Triggers, 'undo'>;
  readonly feed: Pick<EmergencyFeed, 'close' | 'findEnded'>;
  /** Sends the outcome to the node that offered the call through a tie trunk. */
  readonly tellOrigin: (origin: CallOrigin, outcome: AgentOutcome) => void;
  readonly onAudit: (entry: AuditEntry) => void;
  /** Whether the call is being adopted and cannot be changed yet. */
  readonly isExpected: (callId: string) => boolean;
  readonly clock: Clock;
}

interface GivenOutcome {
  readonly kind: AgentOutcome;
  /** Undefined if the outcome was entered at another node, which has audited it. */
  readonly by?: Party;
}

/** The outcome of each key that follows a `#`. */
const OUTCOME_KEYS: Readonly<Record<string, AgentOutcome>> = {
  '1': 'helped',
  '2': 'notEmergency',
  '#': 'nuisance',
};
const SECOND_KEY_MS = 3000;
/**
 * An agent may key a code such as `*15*991#` into the call instead of a second line, and then try `#1`. The code's final `#`
 * must not count as the prefix, or the agent's next key would make `##` and hang up on the patient.
 */
const OUTCOME_PREFIX = /(?<!\*\d+\*\d+)#$/;
const KEYS_KEPT = 16;

export class EmergencyClosing {
  readonly #options: EmergencyClosingOptions;
  /** The helper's latest keys since the last outcome, and the time of the last one. */
  readonly #pressed = new WeakMap<CallSession, { readonly keys: string; readonly atMs: number }>();
  /** For each seat, the emergencies that have rung there since it answered `lastCallId`. Two are enough to show that a code is ambiguous. */
  readonly #rung = new Map<string, { readonly lastCallId: string; readonly ids: readonly string[] }>();
  #auditedCount = 0;

  constructor(options: EmergencyClosingOptions) {
    this.#options = options;
    options.events.on('dtmf', this.#onDigit.bind(this));
    // An outcome can lapse while the call lasts (see `isOutcomeOutdated`), so the other node is told only at its end.
    options.events.on('ended', ({ call: { callId, origin, word: outcome } }) => {
      if (outcome === undefined || !isAgentOutcome(outcome.kind)) return;
      if (outcome.kind === 'nuisance') options.callbacks.reinstate(callId);
      else options.callbacks.forgetDisplaced(callId);
      if (origin !== undefined) options.tellOrigin(origin, outcome.kind);
    });
    // A transferred emergency rings without the queue.
    options.events.on('stateChanged', ({ call }) => {
      if (!isUrgent(call)) return;
      for (const { target } of Object.values(call.ringing))
        if (target.kind === 'seat') this.#noteRing(target.seatId, call.callback?.ofCallId ?? call.callId);
    });
  }

  /** Notes the seats that ring for a queue entry of either node. */
  onQueueEntry({ callId, callback, emergency, offer }: QueueEntry): void {
    if (emergency === undefined) return;
    for (const seatId of offer?.seatIds ?? []) this.#noteRing(seatId, callback?.ofCallId ?? callId);
  }

  /**
   * Applies a user's outcome to an emergency's call and callbacks on this node. Safe to repeat.
   * @param id The ID of a call, of a callback's queue entry, or of the call or conversation that the callback is for.
   * @param endsCall Hangs up a caller who is on the line. Otherwise a caller who is waiting or on hold is not affected.
   * @returns Whether anything was closed.
   */
  close(id: string, endsCall: boolean): boolean {
    this.#options.callbacks.forgetDisplaced(id);
    return this.#stop(id, endsCall);
  }

  #stop(id: string, endsCall: boolean): boolean {
    const { acd, callbacks, isExpected } = this.#options;
    let isClosed = false;
    for (const { callId, callback, emergency } of Object.values(acd.state.entries))
      if (emergency !== undefined && [callId, callback?.ofCallId].includes(id) && callbacks.giveUp(callId))
        isClosed = true;
    for (const call of this.#listCalls(id))
      if (!isExpected(call.state.callId) && closeCall(call, endsCall)) isClosed = true;
    return isClosed;
  }

  /**
   * Applies a disposition code to the emergency that the seat has, or has had last. If another emergency has rung there since,
   * the code may mean either, and is refused.
   * @returns The prompt for the agent, or undefined if the code is not that of an outcome. After `noCall`, the partner node is asked.
   */
  enterCode(seatId: string, code: string): 'dispositionOk' | 'noCall' | undefined {
    const { telephony, calls, seats, isExpected } = this.#options;
    const kind = listOutcomeCodes(telephony.dispositions).find((entry) => entry.code === code)?.outcome;
    if (kind === undefined) return undefined;
    const outcome = { kind, by: { kind: 'seat', seatId } } as const;
    const lastCallId = seats.findLastCallId(seatId) ?? '';
    const current = [...calls.sessions.values()].find(({ state }) =>
      listHelperLegs(state).some((leg) => isAtSeat(leg, seatId)),
    );
    if (current === undefined && this.#hasOtherRung(seatId, lastCallId)) return 'noCall';
    const call = current ?? calls.sessions.get(lastCallId);
    if (call === undefined) return this.#applyAfterCall(lastCallId, outcome) ? 'dispositionOk' : 'noCall';
    if (!this.#mayGiveOutcome(call.state, seatId) || isExpected(call.state.callId)) return 'noCall';
    this.#applyDuringCall(call, outcome);
    return 'dispositionOk';
  }

  /** @returns false if the call has not ended here yet, or is unknown. */
  onOutcomeFromOtherNode(callId: string, kind: AgentOutcome): boolean {
    return !this.#options.calls.sessions.has(callId) && this.#applyAfterCall(callId, { kind });
  }

  #listRung(seatId: string, lastCallId: string): readonly string[] {
    const rung = this.#rung.get(seatId);
    return rung?.lastCallId === lastCallId ? rung.ids : [];
  }

  #noteRing(seatId: string, id: string): void {
    const lastCallId = this.#options.seats.findLastCallId(seatId) ?? '';
    const ids = [...new Set([...this.#listRung(seatId, lastCallId), id])].slice(0, 2);
    this.#rung.set(seatId, { lastCallId, ids });
  }

  /** The last call's own callback is the same emergency, and so is its caller who rings again. */
  #hasOtherRung(seatId: string, lastCallId: string): boolean {
    const { calls, feed } = this.#options;
    const ownId =
      calls.sessions.get(lastCallId)?.state.callback?.ofCallId ??
      feed.findEnded(lastCallId)?.report.entry.id ??
      lastCallId;
    return this.#listRung(seatId, lastCallId).some((id) => id !== ownId);
  }

  /**
   * Returns whether this seat may record the call's outcome. It may also do so after hanging up on a caller who is now ringing
   * again. After a transfer, only the receiving agent may.
   */
  #mayGiveOutcome(call: CallState, seatId: string): boolean {
    const [own, helpers] = [findEmergencyLeg(call), listHelperLegs(call)];
    const consultationCallId = call.transfer?.consultationCallId;
    if (helpers.length > 0) return helpers.some((leg) => isAtSeat(leg, seatId));
    if (own === undefined || isAtSeat(own, seatId)) return false;
    return (
      consultationCallId === undefined ||
      this.#options.calls.sessions.get(consultationCallId)?.state.consultation?.seatId === seatId
    );
  }

  #applyDuringCall(call: CallSession, outcome: GivenOutcome): void {
    this.#audit(call.state.callId, outcome);
    if (outcome.kind === 'nuisance' || findEmergencyLeg(call.state) === undefined) {
      call.apply({ kind: 'emergencyClosed', outcome });
      return;
    }
    call.apply({ kind: 'outcomeGiven', outcome });
    if (outcome.kind === 'notEmergency') this.#options.triggers.undo(call.state.callId);
  }

  #applyAfterCall(callId: string, outcome: GivenOutcome): boolean {
    const { acd, callbacks, feed, tellOrigin } = this.#options;
    const ended = feed.findEnded(callId);
    if (ended === undefined) return false;
    const { id } = ended.report.entry;
    const isAtPartner = Object.values(acd.state.entries).some(
      ({ callback, mediaNode }) => callback?.ofCallId === id && mediaNode !== acd.state.node,
    );
    const isOnTheLine = this.#listCalls(id).some(({ state }) => findEmergencyLeg(state) !== undefined);
    if (isAtPartner || isOnTheLine) return false;
    // The list keeps the first outcome that it gets, so report this one before ending a callback that is being dialled.
    feed.close(ended, outcome);
    this.#stop(id, false);
    if (outcome.kind === 'nuisance') callbacks.reinstate(callId);
    callbacks.forgetDisplaced(id);
    this.#audit(callId, outcome);
    if (ended.origin !== undefined) tellOrigin(ended.origin, outcome.kind);
    return true;
  }

  /** An agent with only a desk phone has no account, so the entry names the seat and the agent. A doctor's mobile has a trunk. */
  #audit(callId: string, { kind, by }: GivenOutcome): void {
    if (by === undefined) return;
    const { acd, seats, onAudit, clock } = this.#options;
    const [{ node }, wallMs] = [acd.state, Math.floor(clock.wallMs())];
    const who =
      by.kind === 'seat' ? { seat: by.seatId, agent: seats.agentOf(by.seatId) ?? '' } : { trunk: by.trunkId };
    this.#auditedCount += 1;
    onAudit({
      entryId: ['word', node, callId, wallMs, this.#auditedCount].join('-'),
      node,
      wallMs,
      actor: '',
      action: 'emergencyWordGiven',
      subject: callId,
      outcome: 'done',
      detail: { outcome: kind, ...who },
    });
  }

  #listCalls(id: string): readonly CallSession[] {
    return [...this.#options.calls.sessions.values()].filter(({ state: { callId, callback } }) =>
      [callId, callback?.entryId, callback?.ofCallId].includes(id),
    );
  }

  #onDigit({ call, legId, digit }: CallEventMap['dtmf']): void {
    const session = this.#options.calls.sessions.get(call.callId);
    const by = listHelperLegs(call).find((leg) => leg.legId === legId)?.party;
    // Keys that come through a tie trunk are left to the node that has the agent.
    if (session === undefined || by === undefined || findTieNodeId(by) !== undefined) return;
    const nowMs = this.#options.clock.monotonicMs();
    const last = this.#pressed.get(session);
    const keys = last !== undefined && nowMs - last.atMs <= SECOND_KEY_MS ? last.keys : '';
    const kind = OUTCOME_PREFIX.test(keys) ? OUTCOME_KEYS[digit] : undefined;
    const kept = kind === undefined ? (keys + digit).slice(-KEYS_KEPT) : '';
    this.#pressed.set(session, { keys: kept, atMs: nowMs });
    if (kind !== undefined) this.#applyDuringCall(session, { kind, by });
  }
}

function isAtSeat({ party }: Leg, seatId: string): boolean {
  return party.kind === 'seat' && party.seatId === seatId;
}

function closeCall(call: CallSession, endsCall: boolean): boolean {
  const { state } = call;
  if (state.name === 'ended' || !isUrgent(state)) return false;
  const outcome = { kind: 'closed' } as const;
  if (endsCall || findEmergencyLeg(state) === undefined) call.apply({ kind: 'emergencyClosed', outcome });
  else if (findHelperLeg(state) === undefined) return false;
  else call.apply({ kind: 'outcomeGiven', outcome });
  return true;
}
