/**
 * Rate-limits PIN attempts. Pure. There is one record per agent and one per seat, which stops both guessing one agent's
 * PIN from many phones and guessing many PINs from one phone.
 */

export interface PinAttempts {
  readonly failures: number;
  /** No PIN is checked before this time. */
  readonly lockedUntilWallMs: number;
  readonly lastWallMs: number;
}

export interface PinRules {
  /** Number of failures allowed before the first lockout. */
  readonly free: number;
  /** Duration of the first lockout; it doubles with each further failure. */
  readonly lockMs: number;
  readonly lockMsMax: number;
  /** The failure count resets after this long without a failure. */
  readonly forgetMs: number;
}

export const NO_ATTEMPTS: PinAttempts = { failures: 0, lockedUntilWallMs: 0, lastWallMs: 0 };

/** Returns the remaining lockout in milliseconds; 0 if a PIN may be tried now. */
export function pinWaitMs(attempts: PinAttempts, nowWallMs: number): number {
  return Math.max(0, attempts.lockedUntilWallMs - nowWallMs);
}

/** Whether the record has expired and can be deleted. */
export function isExpired(attempts: PinAttempts, nowWallMs: number, { forgetMs }: PinRules): boolean {
  return nowWallMs - attempts.lastWallMs > forgetMs && pinWaitMs(attempts, nowWallMs) === 0;
}

export function afterPin(
  attempts: PinAttempts,
  wasRight: boolean,
  nowWallMs: number,
  rules: PinRules,
): PinAttempts {
  // Keep the timestamp so that this reset wins over an older record on another node.
  if (wasRight) return { ...NO_ATTEMPTS, lastWallMs: nowWallMs };
  const isOld = nowWallMs - attempts.lastWallMs > rules.forgetMs;
  const failures = (isOld ? 0 : attempts.failures) + 1;
  const beyond = failures - rules.free;
  // Cap the exponent so that many failures cannot overflow it.
  const lockMs = beyond <= 0 ? 0 : Math.min(rules.lockMs * 2 ** Math.min(beyond - 1, 20), rules.lockMsMax);
  return { failures, lockedUntilWallMs: nowWallMs + lockMs, lastWallMs: nowWallMs };
}
