/**
 * Time-based one-time passwords (RFC 6238, built on RFC 4226) with SHA-1, 6 digits and 30 s steps, which every
 * authenticator supports. Pure.
 */
import { TOTP } from 'otpauth';

/** Accepts one time step of clock drift in either direction (RFC 6238 section 5.2). */
const DRIFT_STEPS = 1;
/** 160 bits (RFC 4226 section 4, R6). */
export const TOTP_KEY_BYTES = 20;

/**
 * Verifies a code.
 * @returns Its time step, which the caller uses to reject a replay, or undefined if the code is wrong.
 */
export function findTotpStep(keyText: string, code: string, wallMs: number): number | undefined {
  const totp = new TOTP({ secret: keyText });
  const drift = totp.validate({ token: code, timestamp: wallMs, window: DRIFT_STEPS });
  return drift === null ? undefined : totp.counter({ timestamp: wallMs }) + drift;
}

/** Returns the otpauth URI for an authenticator's QR code. */
export function totpUri(keyText: string, account: string, issuer: string): string {
  return new TOTP({ secret: keyText, label: account, issuer }).toString();
}
