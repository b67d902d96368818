/**
 * The one-time code that creates the first account. Each node prints it at start-up while no account exists. It is
 * derived from a site secret, so a code read on one node works on any other.
 */
import { timingSafeEqual } from 'node:crypto';
import { encodeBase32 } from './totp.js';

export interface FirstCodePort {
  matches(code: string): boolean;
}

/** 20 base32 characters, or 100 bits. */
const CODE_LENGTH = 20;

function normalised(code: string): Buffer {
  return Buffer.from(code.toUpperCase().replaceAll(/[^A-Z2-7]/g, ''));
}

export class FirstCode implements FirstCodePort {
  /** The code in groups of four characters. */
  readonly text: string;

  /** @param key The site's secret, as 64 hexadecimal digits. */
  constructor(key: string) {
    this.text = encodeBase32(Buffer.from(key, 'hex'))
      .slice(0, CODE_LENGTH)
      .replaceAll(/(.{4})(?=.)/g, '$1-');
  }

  matches(code: string): boolean {
    const [wanted, given] = [normalised(this.text), normalised(code)];
    return wanted.length === given.length && timingSafeEqual(wanted, given);
  }
}
