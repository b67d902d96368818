/**
 * Notices a phone that has died during a call (model/phone-liveness.ts). An ordinary call loses that leg. An emergency
 * keeps it until a colleague answers. Carriers are not watched, because some ignore requests within a dialog, and
 * neither is an emergency caller, who may be unconscious. The same packet counts are the evidence of an emergency's
 * conversation (model/audio-evidence.ts).
 */
import { setMaxListeners } from 'node:events';
import type { Clock } from '#cluster/base/clock.js';
import { every } from '#cluster/base/every.js';
import type { Log } from '#cluster/base/log.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallEvents } from '../calls/call-events.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import type { LegRouter } from '../calls/leg-router.js';
import { findEmergencyLeg } from '../calls/model/call-attendance.js';
import { guestsOf } from '../calls/model/call-guests.js';
import type { CallState, Leg } from '../calls/model/call-types.js';
import { findTieNodeId } from '../calls/model/tie-trunk.js';
import type { MediaPort, MediaStatistics } from '../ports/media-port.js';
import type { SignallingPort } from '../ports/signalling-port.js';
import { decideUnheardSeat, nextAudioCount, type AudioCount, type Packets } from './model/audio-evidence.js';
import {
  EMERGENCY_LIMITS,
  nextLiveness,
  ORDINARY_LIMITS,
  type Liveness,
  type LivenessLimits,
} from './model/phone-liveness.js';

export interface PhoneWatchOptions {
  readonly events: CallEvents;
  readonly calls: Pick<CallRegistry, 'sessions'>;
  readonly legs: Pick<LegRouter, 'endLostLeg'>;
  readonly seats: Pick<SeatRegistry, 'registrar'>;
  readonly isPartnerUp: () => boolean;
  /** Whether the call is being adopted and cannot be changed yet. */
  readonly isExpected: (callId: string) => boolean;
  readonly media: Pick<MediaPort, 'readStatistics'>;
  readonly signalling: Pick<SignallingPort, 'confirmDialog' | 'keepDialog' | 'pingDialog'>;
  readonly clock: Clock;
  readonly log: Log;
}

interface WatchedCall {
  checkedMs: number;
  isChecking: boolean;
  statistics: MediaStatistics;
  audio?: AudioCount | undefined;
  readonly legs: Map<string, Liveness>;
}

const TICK_MS = 1000;
/** Together they exceed T2 (4 s), so that a party who hung up during the outage has resent its BYE. */
const ADOPTED_SETTLE_MS = 3000;
const ADOPTED_LISTEN_MS = 2000;

export class PhoneWatch {
  readonly #options: PhoneWatchOptions;
  readonly #stopping = new AbortController();
  readonly #calls = new WeakMap<CallSession, WatchedCall>();
  /** The watch's own clock. It counts ticks, so a stall of this process is not mistaken for the silence of a phone. */
  #nowMs = 0;
  /** When audio or a response last arrived from any party. */
  #anySignMs = -Infinity;
  #connectionsLostMs = -Infinity;
  #rejectedLegIds: ReadonlySet<string> = new Set();

  constructor(options: PhoneWatchOptions) {
    this.#options = options;
    // Every adopted call waits on this signal.
    setMaxListeners(0, this.#stopping.signal);
    options.events.on('adopted', ({ call: { callId } }) => {
      this.onConnectionsLost();
      this.#confirmAdopted(callId).catch((error: unknown) => {
        options.log.debug({ err: error, call: callId }, 'failed to confirm the dialogs of an adopted call');
      });
    });
  }

  start(): void {
    every(TICK_MS, { clock: this.#options.clock, signal: this.#stopping.signal }, () => {
      this.#nowMs += TICK_MS;
      for (const call of this.#options.calls.sessions.values()) void this.#check(call);
    });
  }

  stop(): void {
    this.#stopping.abort();
  }

  /** Reports a takeover or a restart of the SIP engine. Both close the phones' TCP and TLS connections. */
  onConnectionsLost(): void {
    this.#connectionsLostMs = this.#nowMs;
  }

  /** Sets the legs whose audio reaches this node but is all rejected (diagnostics/rejected-media.ts). */
  setRejected(legIds: ReadonlySet<string>): void {
    this.#rejectedLegIds = legIds;
  }

  /**
   * Live state may have missed the end of an adopted call (continuity rule 13), so any party that sends no audio is asked
   * once, even a carrier. The caller is first, because losing the agent would queue a caller who has gone.
   */
  async #confirmAdopted(callId: string): Promise<void> {
    const { calls, media, signalling, clock } = this.#options;
    const readAfter = async (delayMs: number): Promise<MediaStatistics> => {
      await clock.sleep(delayMs, this.#stopping.signal);
      const call = calls.sessions.get(callId);
      return call === undefined ? {} : media.readStatistics(call.state.mediaCallId).catch(() => ({}));
    };
    const before = await readAfter(ADOPTED_SETTLE_MS);
    const after = await readAfter(ADOPTED_LISTEN_MS);
    for (const side of ['caller', 'other'] as const) {
      const leg = calls.sessions.get(callId)?.state[side];
      if (leg?.isAnswered !== true) continue;
      const hasAudio = (after[leg.legId]?.packets ?? 0) > (before[leg.legId]?.packets ?? 0);
      if (!hasAudio) await signalling.confirmDialog(leg.legId);
    }
  }

  /** Never rejects. */
  async #check(call: CallSession): Promise<void> {
    const { media, signalling, isExpected, clock, log } = this.#options;
    const { callId, mediaCallId } = call.state;
    if (!needsChecks(call.state) || isExpected(callId)) return;
    const watched: WatchedCall = this.#calls.get(call) ?? {
      checkedMs: -Infinity,
      isChecking: false,
      statistics: {},
      legs: new Map(),
    };
    this.#calls.set(call, watched);
    const { checkMs } = this.#findEmergency(call) === undefined ? ORDINARY_LIMITS : EMERGENCY_LIMITS;
    if (watched.isChecking || this.#nowMs - watched.checkedMs < checkMs) return;
    Object.assign(watched, { isChecking: true, checkedMs: this.#nowMs });
    try {
      // Without rtpengine there is no audio to count, and the phones are asked instead.
      const statistics = await media.readStatistics(mediaCallId).catch(() => watched.statistics);
      for (const [legId, { packets }] of Object.entries(statistics)) {
        if (packets <= (watched.statistics[legId]?.packets ?? Infinity)) continue;
        this.#onSign(call, watched, legId);
        // A faulty SIP ALG can lose every ACK and refresh of a call whose audio is fine.
        if (this.#findEmergency(call) !== undefined) signalling.keepDialog(legId);
      }
      this.#countAudio(call, watched, statistics);
      const isCounted = statistics !== watched.statistics && Object.keys(statistics).length > 0;
      watched.statistics = statistics;
      const emergency = this.#findEmergency(call);
      const isAtRisk = emergency !== undefined && !this.#hasLiveParticipant(call, watched);
      const unheard = isAtRisk && isCounted ? decideUnheardSeat(call.state, clock.wallMs()) : undefined;
      if (unheard !== undefined) {
        log.warn({ call: callId }, 'the seat that has answered an emergency sends no audio; ringing others');
        call.apply(unheard);
      }
      const agentLegId = call.state.consultation?.legId;
      for (const leg of watchedLegsOf(call.state))
        this.#checkLeg(
          call,
          watched,
          leg,
          isAtRisk && leg.legId === (agentLegId ?? leg.legId) ? emergency : undefined,
        );
    } catch (error) {
      log.error({ err: error, call: callId }, 'failed to check the phones of a call');
    } finally {
      watched.isChecking = false;
    }
  }

  #countAudio(call: CallSession, watched: WatchedCall, statistics: MediaStatistics): void {
    // Nobody has heard a packet that rtpengine has discarded.
    const relayed = (leg: MediaStatistics[string] | undefined) => leg && leg.packets - (leg.errors ?? 0);
    const packetsOf = ({ legId }: Leg): Packets => {
      const total = relayed(statistics[legId]) ?? 0;
      return { total, recent: total - (relayed(watched.statistics[legId]) ?? Infinity) };
    };
    const { count, event } = nextAudioCount(call.state, watched.audio, packetsOf, this.#nowMs);
    watched.audio = count;
    if (event !== undefined) call.apply(event);
  }

  /** Returns the emergency that the phones of this call serve: the call itself, or one that waits for it. */
  #findEmergency(call: CallSession): CallSession | undefined {
    const { consultation } = call.state;
    const held = consultation && this.#options.calls.sessions.get(consultation.ofCallId);
    const isWaiting = held?.state.transfer?.consultationCallId === call.state.callId;
    const served = consultation === undefined ? call : isWaiting ? held : undefined;
    return served && findEmergencyLeg(served.state) !== undefined ? served : undefined;
  }

  #onSign(call: CallSession, watched: WatchedCall, legId: string): void {
    this.#anySignMs = this.#nowMs;
    watched.legs.set(legId, { signMs: this.#nowMs });
    setOverdue(call, legId, false);
    const emergency = this.#findEmergency(call);
    if (emergency?.state.silentLegId === legId) emergency.apply({ kind: 'phoneRecovered', legId });
  }

  /** Whether a clinician who was added to the call is still there, so that the caller does not depend on the agent. */
  #hasLiveParticipant(call: CallSession, watched: WatchedCall): boolean {
    const participants = guestsOf(call.state).filter(
      ({ leg, role }) => role === 'participant' && leg.isAnswered,
    );
    const dead = participants.filter(
      ({ leg }) =>
        leg.party.kind === 'seat' &&
        this.#judge(call, watched, leg.legId, EMERGENCY_LIMITS).verdict === 'dead',
    );
    return participants.length > dead.length;
  }

  /** Decides whether the phone is there, and asks it unless it has just given a sign. */
  #judge(call: CallSession, watched: WatchedCall, legId: string, limits: LivenessLimits) {
    const step = nextLiveness(watched.legs.get(legId) ?? { signMs: this.#nowMs }, limits, this.#nowMs);
    watched.legs.set(legId, step.liveness);
    if (step.verdict === 'alive') return step;
    void this.#options.signalling.pingDialog(legId).then((outcome) => {
      // An agent who is speaking in vain is no help in an emergency, however well the phone responds.
      const isInaudible = limits === EMERGENCY_LIMITS && this.#rejectedLegIds.has(legId);
      if (outcome === 'responded' && !isInaudible) this.#onSign(call, watched, legId);
      else if (outcome === 'notAsked') watched.legs.set(legId, { signMs: this.#nowMs });
    });
    return step;
  }

  /** @param emergency Set if an emergency caller depends on this phone. */
  #checkLeg(call: CallSession, watched: WatchedCall, leg: Leg, emergency: CallSession | undefined): void {
    const { legs, isPartnerUp, clock, log } = this.#options;
    const { legId } = leg;
    const limits = emergency === undefined ? ORDINARY_LIMITS : EMERGENCY_LIMITS;
    const { liveness, verdict } = this.#judge(call, watched, legId, limits);
    const isOverdue =
      (liveness.askedMs ?? Infinity) < this.#nowMs && !this.#mayBeReconnecting(leg, limits.reconnectMs);
    setOverdue(call, legId, isOverdue && emergency === call);
    if (verdict !== 'dead' || !isOverdue) return;
    if (emergency === undefined) {
      // A node that hears nobody may be cut off itself, and its partner may be serving the call.
      if (!isPartnerUp() && this.#anySignMs <= liveness.signMs) return;
      log.warn({ leg: legId }, 'a phone sends no audio and does not respond; ending its leg');
      legs.endLostLeg(legId);
    } else if (emergency.state.silentLegId !== legId) {
      log.warn({ leg: legId }, 'a phone in an emergency call sends no audio and does not respond');
      emergency.apply({
        kind: 'phoneSilent',
        leg,
        sinceWallMs: clock.wallMs() - (this.#nowMs - liveness.signMs),
      });
    }
  }

  #mayBeReconnecting({ party }: Leg, reconnectMs: number): boolean {
    if (party.kind !== 'seat' || this.#nowMs - this.#connectionsLostMs >= reconnectMs) return false;
    return this.#options.seats.registrar
      .listConnected(true)
      .some(({ entry }) => entry.seat.id === party.seatId);
  }
}

function setOverdue(call: CallSession, legId: string, isOverdue: boolean): void {
  if (isOverdue !== (call.state.overdueLegId === legId))
    call.apply({ kind: 'responseJudged', legId, isOverdue });
}

function needsChecks(call: CallState): boolean {
  return watchedLegsOf(call).length > 0 || findEmergencyLeg(call)?.isAnswered === true;
}

/** Returns the answered legs to phones and to other nodes. A consulting agent is watched even in the emergency queue. */
function watchedLegsOf(call: CallState): readonly Leg[] {
  const { name, caller, other, consultation } = call;
  if (name !== 'waiting' && name !== 'talking') return [];
  const exempt = consultation === undefined ? findEmergencyLeg(call) : undefined;
  return (other === undefined ? [caller] : [caller, other]).filter(
    (leg) =>
      leg.isAnswered &&
      leg !== exempt &&
      (leg.party.kind === 'seat' || findTieNodeId(leg.party) !== undefined),
  );
}
