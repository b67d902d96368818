/**
 * How long an INVITE waits for a word of an application, and what becomes of it then. Pure.
 *
 *     application ──silent or gone──► partner's engine ──its application, too──► the other targets of the table
 *
 * Numbers with a fallback climb; all others wait for a successor, and for ever for an application that has them
 * (drachtio-server does the same: an application may take its time).
 */

export interface Silence {
  /** Its number has a fallback. */
  readonly isListed: boolean;
  /** The partner's engine sent it, because nobody answers there. */
  readonly isRelayed: boolean;
  /** An application has it, and has had it since now. */
  readonly isHeld: boolean;
  /** Since when no application has said anything of it. */
  readonly silentMs: number;
  /** Since when none has been there that takes calls. */
  readonly absentMs: number;
}

export interface Patience {
  readonly forMs: number;
  readonly then: 'relay' | 'refuse';
}

export interface PatienceLimits {
  /** Of an INVITE without an application. */
  readonly pendingInviteMs: number;
  /** Of an INVITE with a fallback: undefined where there is no table. */
  readonly fallbackAfterMs: number | undefined;
}

/** The partner has waited already, and the caller with it. */
const RELAYED_SHARE = 0.5;

/** @returns undefined: for ever */
export function decidePatience(silence: Silence, limits: PatienceLimits): Patience | undefined {
  const { isListed, isRelayed, isHeld, silentMs, absentMs } = silence;
  const { pendingInviteMs, fallbackAfterMs } = limits;
  if (fallbackAfterMs === undefined || !(isListed || isRelayed))
    return isHeld ? undefined : { forMs: pendingInviteMs, then: 'refuse' };
  const limitMs = isRelayed ? fallbackAfterMs * RELAYED_SHARE : fallbackAfterMs;
  // A successor has the whole time for its first word; while there is none, what has been waited counts.
  const waitedMs = isHeld ? 0 : Math.max(silentMs, absentMs);
  return { forMs: Math.max(0, limitMs - waitedMs), then: isRelayed ? 'refuse' : 'relay' };
}
