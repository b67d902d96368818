/**
 * Wardline dials outside numbers by itself: the external emergency number (often a duty doctor's mobile), a forwarding target, or a
 * patient who is owed a callback. These are its "own legs". If such a number is forwarded to the hospital, the carrier delivers our
 * leg as a new incoming call, which is called a "copy" (ADR 159).
 */

/** An own leg of either node. Its numbers are normalised. The nodes exchange this record, so its fields must keep their names. */
export interface OwnLeg {
  readonly legId: string;
  readonly callId: string;
  /** The dialled number. */
  readonly number: string;
  /** The outside caller whose call is passed on; empty if withheld. Undefined for a callback, and after that caller has hung up. */
  readonly caller?: string | undefined;
  readonly purpose: 'external' | 'test' | 'passedOn' | 'urgentCallback' | 'callback';
  /** A leg stays known for a moment when it is `over`, because its copy may still be on the way. */
  readonly phase: 'ringing' | 'connected' | 'over';
  readonly sinceWallMs: number;
  /**
   * Identifies the original call of a chain of copies. It is the leg's own call ID, unless that call may be a copy itself. For a
   * callback it is the dialled number.
   */
  readonly rootId: string;
}

/**
 * The caller number of a test call. An emergency presents the patient's number, which some carriers refuse, so a test must present an
 * outside number too. This one is a service number of China Mobile, and belongs to no subscriber.
 */
export const OUTSIDE_NUMBER = '+8613800138000';
/** The time in which a carrier usually passes an INVITE or a CANCEL back to the hospital. */
export const CARRIER_MS = 3000;

/** Returns whether the leg goes to the external emergency number. */
export function isToExternal({ purpose }: OwnLeg): boolean {
  return purpose === 'external' || purpose === 'test';
}
