/**
 * Decides how long an INVITE waits for an application to respond, and what happens on timeout. Pure.
 *
 *     application ──silent or gone──► partner's engine ──its application, too──► remaining fallback targets
 *
 * Numbers with a fallback route escalate along this chain. Other INVITEs wait a limited time for a successor, and
 * indefinitely once an application has them, as in drachtio-server.
 */

export interface PendingInvite {
  /** The dialled number has a fallback route. */
  readonly isListed: boolean;
  /** The partner's engine relayed the INVITE because its own application did not respond. */
  readonly isRelayed: boolean;
  /** The number has a fallback route, but no target is left that could take the call. */
  readonly isLastResort?: boolean;
  /** An application has connected, but takes no INVITEs yet. */
  readonly isStarting?: boolean;
  /** The INVITE has just been delivered to an application. */
  readonly isHeld: boolean;
  /** How long the INVITE has had no response from any application. */
  readonly silentMs: number;
  /** How long no application that routes INVITEs has been connected. */
  readonly absentMs: number;
}

export interface InviteTimeout {
  readonly forMs: number;
  readonly then: 'relay' | 'refuse';
}

export interface InviteTimeoutLimits {
  /** Timeout for an INVITE without an application. */
  readonly pendingInviteMs: number;
  /** Timeout for an INVITE with a fallback route. Undefined if no fallback is configured. */
  readonly fallbackAfterMs: number | undefined;
}

/** A relayed INVITE gets a shorter timeout, because the caller has already waited at the partner. */
const RELAYED_SHARE = 0.5;
/** Enough for an application to start on a busy machine. After that, a 503 lets the carrier try another site. */
const LAST_RESORT_MS = 15_000;
/** An application that has connected only has to recover its calls, so it is nearer than any other site. */
const STARTING_MS = 25_000;

/** @returns The timeout and its action, or undefined to wait indefinitely. */
export function decideInviteTimeout(
  invite: PendingInvite,
  limits: InviteTimeoutLimits,
): InviteTimeout | undefined {
  const { isListed, isRelayed, isHeld, silentMs, absentMs } = invite;
  const { pendingInviteMs, fallbackAfterMs } = limits;
  if (invite.isLastResort === true) {
    const patienceMs = invite.isStarting === true ? STARTING_MS : LAST_RESORT_MS;
    return { forMs: Math.max(0, patienceMs - (isHeld ? 0 : absentMs)), then: 'refuse' };
  }
  if (fallbackAfterMs === undefined || !(isListed || isRelayed))
    return isHeld ? undefined : { forMs: pendingInviteMs, then: 'refuse' };
  const limitMs = isRelayed ? fallbackAfterMs * RELAYED_SHARE : fallbackAfterMs;
  // A successor gets the full timeout. While there is none, the time already waited is deducted.
  const waitedMs = isHeld ? 0 : Math.max(silentMs, absentMs);
  return { forMs: Math.max(0, limitMs - waitedMs), then: isRelayed ? 'refuse' : 'relay' };
}
