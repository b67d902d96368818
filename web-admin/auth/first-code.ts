/**
 * The one-time code that creates the first account. Each node prints it at start-up while no account exists. It is
 * derived from a site secret, so a code read on one node works on any other.
 */
import { timingSafeEqual } from 'node:crypto';
import { formatCode, normaliseCode } from '#cluster/base/base32.js';

export class FirstCode {
  /** The code in groups of four characters. */
  readonly text: string;

  /** @param key The site's secret, as 64 hexadecimal digits. */
  constructor(key: string) {
    this.text = formatCode(Buffer.from(key, 'hex'));
  }

  matches(code: string): boolean {
    const [wanted, given] = [Buffer.from(normaliseCode(this.text)), Buffer.from(normaliseCode(code))];
    return wanted.length === given.length && timingSafeEqual(wanted, given);
  }
}
