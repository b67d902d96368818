/** What an authenticator app shows. */
import { HOTP, TOTP } from 'otpauth';

export const totpStepOf = (wallMs: number): number => TOTP.counter({ timestamp: wallMs });

/** @param key In base32. */
export const totpCode = (key: string, step: number): string =>
  new HOTP({ secret: key }).generate({ counter: step });
