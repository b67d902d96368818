/** Call control's methods for conferences and call monitoring. */
import type { ControlParty } from './call-control-status.js';
import { method } from '../base/contract.js';
import { oneOf, optional, text } from '../base/params.js';

/** Who hears the supervisor: no party, the agent only, or all parties. */
export type MonitorMode = 'listen' | 'whisper' | 'barge';

export type GuestRole = 'participant' | MonitorMode;

export interface ControlGuest {
  readonly guestId: string;
  readonly role: GuestRole;
  readonly party: ControlParty;
  readonly isAnswered: boolean;
  readonly isOnCall: boolean;
  /** The account of a monitoring supervisor. */
  readonly accountId?: string;
}

export interface ControlConference {
  readonly guests: readonly ControlGuest[];
  /** The guests hear nothing and are not heard until the mixer is back. */
  readonly isMixerDown: boolean;
  /** The last participant that did not answer, and its SIP status. */
  readonly failure?: { readonly guest: ControlGuest; readonly status: number };
}

const id = text(100);

export const CONFERENCE_METHODS = {
  /**
   * Rings a participant for the agent at `seat`: either `number`, an extension or external number, or the on-call doctor
   * of `onCallDepartment`. Does nothing if that party is a guest already.
   */
  addGuest: method({ call: id, seat: id, number: optional(id), onCallDepartment: optional(id) }).returns<{
    readonly guestId: string;
  }>(),
  /**
   * Rings the phone at `seat` to monitor the agent at `agentSeat`, or changes the mode if the account is monitoring the
   * call already. Write the audit entry first.
   */
  monitorCall: method({
    call: id,
    agentSeat: id,
    seat: id,
    mode: oneOf('listen', 'whisper', 'barge'),
    account: id,
  }).returns<{ readonly guestId: string }>(),
  /** Hangs up a participant or a supervisor. Idempotent. */
  removeGuest: method({ call: id, guest: id }).returns<{ readonly done: true }>(),
};
