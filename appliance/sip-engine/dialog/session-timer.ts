/**
 * Session timer calculations (RFC 4028): what a 2xx negotiates, and when a session must be refreshed or ended. Pure.
 * Deadlines use wall-clock time so that the partner can honour them after a takeover.
 */
import type { SessionExpires } from '../message/header-values.js';

export interface SessionTimer {
  /** Session interval in seconds. */
  readonly interval: number;
  /** True if the engine refreshes (at half the interval); false if it waits for the peer. */
  readonly isRefresher: boolean;
  /** When the next refresh is due or the session expires. */
  readonly deadlineWallMs: number;
  /** Monotonic time since which refreshes have been unable to reach the peer. A takeover resets it. */
  readonly lostSinceMs?: number | undefined;
}

/** Smallest interval that may be requested (RFC 4028 5). */
export const MIN_SE_SECONDS = 90;

export interface SessionTimerPolicy {
  readonly minSe: number;
  readonly defaultRefresher: 'none' | 'uac' | 'uas';
}

export interface SessionTimerOffer {
  readonly offered: SessionExpires | undefined;
  /** The request has `Supported: timer`. */
  readonly isSupported: boolean;
}

/** Checks whether the offered interval must be rejected with 422 and our minimum (section 9). */
export function isTooShort(offer: SessionTimerOffer, policy: SessionTimerPolicy): boolean {
  return offer.offered !== undefined && offer.isSupported && offer.offered.interval < policy.minSe;
}

export interface SessionTimerAnswer {
  readonly interval: number;
  readonly refresher: 'uac' | 'uas';
  /** The Session-Expires value. */
  readonly header: string;
  /** The 2xx must include `Require: timer` because the peer refreshes (section 9). */
  readonly isRequired: boolean;
}

/**
 * Chooses the UAS's interval and refresher (section 9, table 2). Returns undefined, meaning no timer, if the request
 * has no Session-Expires.
 */
export function planTimerAnswer(
  offer: SessionTimerOffer,
  policy: SessionTimerPolicy,
): SessionTimerAnswer | undefined {
  const { offered, isSupported } = offer;
  if (offered === undefined) return undefined;
  const interval = Math.max(offered.interval, policy.minSe);
  const wanted = offered.refresher ?? (policy.defaultRefresher === 'uas' ? 'uas' : 'uac');
  const refresher = isSupported ? wanted : 'uas';
  return {
    interval,
    refresher,
    header: `${String(interval)};refresher=${refresher}`,
    isRequired: isSupported && refresher === 'uac',
  };
}

/**
 * The side that does not refresh ends the session early by 32 s or a third of the interval, whichever is less (section
 * 10).
 */
const GRACE_MS_MAX = 32_000;

/** Returns the timer for a session that was refreshed at `nowWallMs`. */
export function startTimer(interval: number, isRefresher: boolean, nowWallMs: number): SessionTimer {
  const intervalMs = interval * 1000;
  const graceMs = Math.min(GRACE_MS_MAX, intervalMs / 3);
  const delayMs = isRefresher ? intervalMs / 2 : intervalMs - graceMs;
  return { interval, isRefresher, deadlineWallMs: nowWallMs + delayMs };
}

/** Returns the time until the deadline, capped at the interval in case the wall clock is wrong. */
export function remainingMs(timer: SessionTimer, nowWallMs: number): number {
  return Math.min(Math.max(0, timer.deadlineWallMs - nowWallMs), timer.interval * 1000);
}
