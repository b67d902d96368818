/** The panel's commands for conferences and call monitoring. The panel has authorised and audited them. */
import type { CONFERENCE_METHODS } from '#cluster/contracts/call-control-conference.js';
import type { ParamsOf } from '#cluster/base/contract.js';
import type { SeatRegistry } from '../agents/seat-registry.js';
import type { CallRegistry } from '../calls/call-registry.js';
import type { CallSession } from '../calls/call-session.js';
import { guestsOf } from '../calls/model/call-guests.js';
import { connectedLegs } from '../calls/model/call-media.js';
import { isTrunkFailure } from '../calls/model/call-queueing.js';
import type { CallState, Guest, Leg, Party, Target } from '../calls/model/call-types.js';
import { isUrgent } from '../calls/model/shown-number.js';
import { applianceErrors } from '../errors.js';
import type { DestinationResolver } from '../routing/destination-resolver.js';
import type { DialPlan } from '../routing/dial-plan.js';
import type { RoutePlan } from '../routing/model/plan-route.js';
import type { TrunkSelector } from '../trunks/trunk-selector.js';
import type { Conferences } from './conferences.js';

export interface ConferenceCommandsOptions {
  readonly conferences: Pick<Conferences, 'ring' | 'syncMixer'>;
  readonly calls: Pick<CallRegistry, 'newMediaCallId' | 'sessions'>;
  readonly seats: Pick<SeatRegistry, 'findSeat' | 'isBusy'>;
  readonly dialPlan: Pick<DialPlan, 'planTransfer' | 'routing'>;
  readonly destinations: Pick<DestinationResolver, 'find'>;
  readonly trunkSelector: TrunkSelector;
  /** The call limits of admission control. */
  readonly limits: {
    mayTransfer(state: CallState): boolean;
    findExceededLimit(party: Party, plan: RoutePlan): string | undefined;
  };
}

type Params<Name extends keyof typeof CONFERENCE_METHODS> = ParamsOf<(typeof CONFERENCE_METHODS)[Name]>;
type GuestDetails = Pick<Guest, 'role' | 'accountId' | 'isOnCall'>;

/** Applies to participants and to supervisors separately. The on-call doctor may always be added. */
const GUESTS_MAX = 3;

function isParty(party: Party, target: Target): boolean {
  return party.kind === 'seat'
    ? target.kind === 'seat' && party.seatId === target.seatId
    : target.kind === 'trunk' && party.number === target.number;
}

export class ConferenceCommands {
  readonly #options: ConferenceCommandsOptions;

  constructor(options: ConferenceCommandsOptions) {
    this.#options = options;
  }

  /** @throws CALLS_NO_SUCH_CALL or a CONFERENCE_ error. */
  async addGuest(params: Params<'addGuest'>): Promise<{ readonly guestId: string }> {
    const { seats, dialPlan, trunkSelector, limits } = this.#options;
    await this.#checkMixer();
    const [session, agent] = this.#getConnected(params.call, params.seat);
    const { state } = session;
    if (state.consultation !== undefined) throw applianceErrors.CONFERENCE_NOT_CONNECTED();
    const isOnCall = params.onCallDepartment !== undefined;
    const number = isOnCall
      ? dialPlan.routing.departments.find(({ id }) => id === params.onCallDepartment)?.onCallNumber
      : (params.number ?? '');
    if (number === undefined) throw applianceErrors.CONFERENCE_NO_ON_CALL();
    // An administrator chose the on-call number, so the seat's own restriction does not apply to it.
    const plan = dialPlan.planTransfer(number, isOnCall ? undefined : seats.findSeat(params.seat));
    if (plan.kind === 'refuse' && (plan.status === 403 || plan.reason.ruleId !== undefined))
      throw applianceErrors.CONFERENCE_BARRED();
    if (plan.kind !== 'dial') throw applianceErrors.CONFERENCE_BAD_NUMBER();
    const participants = guestsOf(state).filter(({ role }) => role === 'participant');
    const known = participants.find(({ leg }) => isParty(leg.party, plan.target));
    if (known !== undefined) return { guestId: known.leg.legId };
    // An external guest stays with the other party if the agent hangs up, which is a transfer.
    const isOverLimit =
      participants.length >= GUESTS_MAX ||
      limits.findExceededLimit(agent.party, plan) !== undefined ||
      (plan.target.kind === 'trunk' && !limits.mayTransfer(state));
    if (isOverLimit && !isOnCall) throw applianceErrors.CONFERENCE_LIMIT();
    const target = trunkSelector.select(plan.target, isUrgent(state));
    return { guestId: this.#ringOrThrow(session, agent, target, { role: 'participant', isOnCall }) };
  }

  /** Returns once the mixer has the new mode. Throws like `addGuest`. */
  async monitorCall(params: Params<'monitorCall'>): Promise<{ readonly guestId: string }> {
    const { conferences, seats } = this.#options;
    const { seat: seatId, mode: role, account: accountId } = params;
    await this.#checkMixer();
    const [session, agent] = this.#getConnected(params.call, params.agentSeat);
    const supervisors = guestsOf(session.state).filter((guest) => guest.role !== 'participant');
    const known = supervisors.find((guest) => guest.accountId === accountId);
    if (known?.agentLegId === agent.legId) {
      session.apply({ kind: 'guestRoleChanged', legId: known.leg.legId, role });
      await conferences.syncMixer();
      return { guestId: known.leg.legId };
    }
    if (supervisors.length >= GUESTS_MAX) throw applianceErrors.CONFERENCE_LIMIT();
    if (known !== undefined || seats.isBusy(seatId)) throw applianceErrors.CONFERENCE_PHONE_BUSY();
    return { guestId: this.#ringOrThrow(session, agent, { kind: 'seat', seatId }, { role, accountId }) };
  }

  removeGuest({ call, guest }: Params<'removeGuest'>): { readonly done: true } {
    this.#options.calls.sessions.get(call)?.apply({ kind: 'guestLeft', legId: guest });
    return { done: true };
  }

  async #checkMixer(): Promise<void> {
    if (!(await this.#options.conferences.syncMixer())) throw applianceErrors.CONFERENCE_MIXER_DOWN();
  }

  #getConnected(callId: string, seatId: string): readonly [CallSession, Leg] {
    const session = this.#options.calls.sessions.get(callId);
    if (session === undefined) throw applianceErrors.CALLS_NO_SUCH_CALL({ callId });
    const agent = connectedLegs(session.state).find(({ party }) => isParty(party, { kind: 'seat', seatId }));
    if (agent === undefined) throw applianceErrors.CONFERENCE_NOT_CONNECTED();
    return [session, agent];
  }

  #ringOrThrow(session: CallSession, agent: Leg, target: Target, details: GuestDetails): string {
    const { state } = session;
    const legs = [...connectedLegs(state), ...guestsOf(state).map(({ leg }) => leg)];
    if (legs.some(({ party }) => isParty(party, target))) throw applianceErrors.CONFERENCE_PHONE_BUSY();
    const legId = this.#ring(session, agent, target, details);
    if (legId === undefined) throw applianceErrors.CONFERENCE_UNREACHABLE();
    return legId;
  }

  /** @returns The guest's leg ID; undefined if the phone is not registered or no trunk has a free line. */
  #ring(session: CallSession, agent: Leg, target: Target, details: GuestDetails): string | undefined {
    const { conferences, calls, destinations } = this.#options;
    const { state } = session;
    // The guest's phone shows the agent or the hospital, never the patient's number.
    const route = destinations.find(target, { ...state, caller: agent, queuePosition: undefined });
    if (route === undefined) return undefined;
    const legId = `${state.callId}-g${String((state.conference?.count ?? 0) + 1)}`;
    const party: Party =
      target.kind === 'seat'
        ? target
        : { kind: 'trunk', trunkId: target.trunkIds[0] ?? '', number: target.number };
    const guest: Guest = {
      ...details,
      leg: { legId, party, sdp: '', isAnswered: false, isHolding: false },
      mediaCallId: calls.newMediaCallId(legId),
      agentLegId: agent.legId,
    };
    conferences.ring(session, guest, route, (status) => {
      if (target.kind === 'trunk' && isTrunkFailure(status))
        this.#ring(session, agent, { ...target, trunkIds: target.trunkIds.slice(1) }, details);
    });
    return legId;
  }
}
