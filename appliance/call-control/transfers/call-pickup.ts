/**
 * Directed and group pickup: a seat takes a call that is ringing at another. The call may be on either node. The seat's
 * INVITE is answered here, and its dialog then moves to the call's service address, as in an attended transfer.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Telephony, TelephonySeat } from '#cluster/schema/telephony.js';
import type { AgentEligibility } from '../agents/agent-eligibility.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { LegRouter } from '../calls/leg-router.js';
import type { CallState, Leg } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import type { MediaLeg, MediaPort } from '../ports/media-port.js';
import type { IncomingCall, SignallingPort } from '../ports/signalling-port.js';
import { findPickup } from '../routing/model/feature-codes.js';

export interface PickupRequest {
  /** The seat that picks up. */
  readonly seatId: string;
  /** The seat whose call is wanted; undefined for any seat that shares a department. */
  readonly fromSeatId?: string | undefined;
  /** The answered leg and its dialog record. Without it, the request only asks whether a call is ringing. */
  readonly joining?: { readonly leg: Leg; readonly record: object };
}

/** A call that can be picked up. */
export interface RingingCall {
  readonly isEmergency: boolean;
  readonly waitedMs: number;
}

export interface CallPickupOptions {
  readonly telephony: Pick<Telephony, 'featureCodes'>;
  readonly calls: Pick<CallRegistry, 'newMediaCallId' | 'sessions'>;
  readonly legs: Pick<LegRouter, 'attach'>;
  readonly seats: Pick<SeatRegistry, 'agentOf' | 'departmentsOf' | 'findByExtension'>;
  readonly eligibility: Pick<AgentEligibility, 'barredFrom'>;
  readonly partner: { requestPickup(request: PickupRequest): Promise<RingingCall | undefined> };
  readonly media: Pick<MediaPort, 'close' | 'offerAlone' | 'openAlone'>;
  readonly signalling: Pick<
    SignallingPort,
    'answer' | 'answerWithOffer' | 'end' | 'giveLeg' | 'readLeg' | 'refuse' | 'takeLeg'
  >;
  readonly clock: Clock;
  readonly log: Log;
}

/** Lets the phone acknowledge the 200 OK before its dialog moves and gets a re-INVITE. */
const ACK_WAIT_MS = 150;

/** Emergencies first, then the longest wait. */
function compareCalls(a: RingingCall, b: RingingCall): number {
  return Number(b.isEmergency) - Number(a.isEmergency) || b.waitedMs - a.waitedMs;
}

export class CallPickup {
  readonly #options: CallPickupOptions;

  constructor(options: CallPickupOptions) {
    this.#options = options;
  }

  /**
   * Handles the INVITE if it dials the pickup code.
   * @param homeNodeId Home node ID of the service address on which it arrived.
   */
  claims(incoming: IncomingCall, seat: TelephonySeat, homeNodeId: string): boolean {
    const { telephony, seats, calls, signalling, media, log } = this.#options;
    const { callId, legId, dialled } = incoming;
    const extension = findPickup(dialled, telephony.featureCodes);
    if (extension === undefined) return false;
    const fromSeatId = seats.findByExtension(extension)?.id;
    // A phone in a corridor must not be able to take a patient's call.
    if (seats.departmentsOf(seat.id).length === 0)
      signalling.refuse(legId, 403, undefined, 'a seat without a department may not pick up calls');
    else if (extension !== '' && fromSeatId === undefined) signalling.refuse(legId, 404);
    else {
      const alone = { mediaCallId: calls.newMediaCallId(callId), legTag: legId, homeNodeId };
      void this.#pickUp(incoming, seat, fromSeatId, alone)
        .catch((error: unknown) => {
          log.warn({ err: error, leg: legId }, 'pickup failed');
          signalling.refuse(legId, 503);
          signalling.end(legId);
        })
        .then(() => media.close(alone.mediaCallId))
        .catch(() => undefined);
    }
    return true;
  }

  /**
   * Serves a request from this node or the partner.
   * @returns The call that was found or joined; undefined if there is none.
   */
  async serve(request: PickupRequest): Promise<RingingCall | undefined> {
    const { calls, legs, signalling } = this.#options;
    const state = this.#findCall(request);
    if (state === undefined || request.joining === undefined) return state && this.#describe(state);
    const { leg, record } = request.joining;
    await signalling.takeLeg(leg.legId, record, state.homeNodeId);
    const call = calls.sessions.get(state.callId);
    call?.apply({ kind: 'pickedUp', leg });
    // Another phone may have answered in the meantime.
    if (call?.state.joining?.leg.legId === leg.legId) legs.attach(leg.legId, call);
    else signalling.end(leg.legId);
    return this.#describe(state);
  }

  async #pickUp(
    incoming: IncomingCall,
    seat: TelephonySeat,
    fromSeatId: string | undefined,
    alone: MediaLeg,
  ): Promise<void> {
    const { partner, signalling, clock } = this.#options;
    const { legId } = incoming;
    const request = { seatId: seat.id, fromSeatId };
    const [there, here] = [await partner.requestPickup(request), await this.serve(request)];
    if (here === undefined && there === undefined) {
      signalling.refuse(legId, 404);
      return;
    }
    const sdp = await this.#answer(incoming, seat, alone);
    if (sdp === undefined) {
      signalling.end(legId);
      return;
    }
    await clock.sleep(ACK_WAIT_MS);
    const leg: Leg = {
      legId,
      party: { kind: 'seat', seatId: seat.id },
      sdp,
      isAnswered: true,
      isHolding: false,
    };
    const whole = { ...request, joining: { leg, record: await signalling.readLeg(legId) } };
    const isHere = here !== undefined && (there === undefined || compareCalls(here, there) <= 0);
    if ((await (isHere ? this.serve(whole) : partner.requestPickup(whole))) === undefined)
      signalling.end(legId);
    else if (!isHere) signalling.giveLeg(legId);
  }

  /** @returns The phone's SDP, or undefined if it has hung up. */
  async #answer(
    { legId, sdp }: IncomingCall,
    seat: TelephonySeat,
    alone: MediaLeg,
  ): Promise<string | undefined> {
    const { media, signalling } = this.#options;
    if (sdp === '') return signalling.answerWithOffer(legId, await media.offerAlone(alone, seat.media));
    return (await signalling.answer(legId, await media.openAlone(alone, sdp))) ? sdp : undefined;
  }

  #findCall({ seatId, fromSeatId }: PickupRequest): CallState | undefined {
    const { calls, seats, eligibility } = this.#options;
    // At a phone without an agent, the user is unknown and so has no licence.
    const barred = eligibility.barredFrom(seats.agentOf(seatId) ?? '');
    const isAllowed = (state: CallState): boolean =>
      isUrgent(state) || !barred.includes(state.queuePosition?.departmentId ?? '');
    const departments = seats.departmentsOf(seatId);
    const isWanted = (ringingSeatId: string): boolean =>
      fromSeatId === undefined
        ? seats.departmentsOf(ringingSeatId).some((id) => departments.includes(id))
        : ringingSeatId === fromSeatId;
    const isPickable = ({ name, caller, other, ringing }: CallState): boolean =>
      name === 'waiting' &&
      ![caller, other].some((leg) => leg?.party.kind === 'seat' && leg.party.seatId === seatId) &&
      Object.values(ringing).some(({ target }) => target.kind === 'seat' && isWanted(target.seatId));
    const found = [...calls.sessions.values()]
      .map(({ state }) => state)
      .filter((state) => isPickable(state) && isAllowed(state));
    return found.sort((a, b) => compareCalls(this.#describe(a), this.#describe(b)))[0];
  }

  #describe(state: CallState): RingingCall {
    return { isEmergency: isUrgent(state), waitedMs: this.#options.clock.wallMs() - state.openedWallMs };
  }
}
