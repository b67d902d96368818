/**
 * Time-based one-time passwords (RFC 6238, built on RFC 4226) with SHA-1, 6 digits and 30 s steps, which every
 * authenticator supports. Pure.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import { BASE32 } from '#cluster/base/base32.js';

const STEP_SECONDS = 30;
const DIGITS = 6;
/** Accepts one time step of clock drift in either direction (RFC 6238 section 5.2). */
const DRIFT_STEPS = 1;
/** 160 bits (RFC 4226 section 4, R6). */
export const TOTP_KEY_BYTES = 20;

/**
 * Decodes unpadded base32 in either letter case.
 * @throws RangeError for a character outside the alphabet.
 */
export function decodeBase32(text: string): Uint8Array {
  const bits = Array.from(text.toUpperCase(), (character) => {
    const value = BASE32.indexOf(character);
    if (value < 0) throw new RangeError('a TOTP secret may contain only A-Z and 2-7');
    return value.toString(2).padStart(5, '0');
  });
  return Uint8Array.from(bits.join('').match(/.{8}/g) ?? [], (byte) => Number.parseInt(byte, 2));
}

export function totpStepOf(wallMs: number): number {
  return Math.floor(wallMs / 1000 / STEP_SECONDS);
}

/** Computes the code for a time step (RFC 4226 section 5.3). */
export function totpCode(key: Uint8Array, step: number, digits = DIGITS): string {
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(step));
  const mac = createHmac('sha1', key).update(counter).digest();
  const offset = (mac.at(-1) ?? 0) & 0xf;
  const value = mac.readUInt32BE(offset) & 0x7fffffff;
  return String(value % 10 ** digits).padStart(digits, '0');
}

function isSame(a: string, b: string): boolean {
  return a.length === b.length && timingSafeEqual(Buffer.from(a), Buffer.from(b));
}

/**
 * Verifies a code.
 * @returns Its time step, which the caller uses to reject a replay, or undefined if the code is wrong.
 */
export function findTotpStep(keyText: string, code: string, wallMs: number): number | undefined {
  const key = decodeBase32(keyText);
  const now = totpStepOf(wallMs);
  for (let step = now - DRIFT_STEPS; step <= now + DRIFT_STEPS; step += 1)
    if (isSame(totpCode(key, step), code)) return step;
  return undefined;
}

/** Returns the otpauth URI for an authenticator's QR code. */
export function totpUri(keyText: string, account: string, issuer: string): string {
  const label = `${encodeURIComponent(issuer)}:${encodeURIComponent(account)}`;
  const query = new URLSearchParams({
    secret: keyText,
    issuer,
    algorithm: 'SHA1',
    digits: '6',
    period: '30',
  });
  return `otpauth://totp/${label}?${query.toString()}`;
}
