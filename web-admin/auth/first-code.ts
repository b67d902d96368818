/**
 * The code by which the first account is made: printed by each node at its start as long as there is no account. All nodes
 * have the same, made of a secret of the site: whoever has read it at one may be served by another.
 */
import { timingSafeEqual } from 'node:crypto';
import { encodeBase32 } from './totp.js';

export interface FirstCodePort {
  isRight(code: string): boolean;
}

/** 100 bits. */
const CODE_LENGTH = 20;

function normalised(code: string): Buffer {
  return Buffer.from(code.toUpperCase().replaceAll(/[^A-Z2-7]/g, ''));
}

export class FirstCode implements FirstCodePort {
  /** In groups of four. */
  readonly text: string;

  /** @param key 64 hexadecimal digits */
  constructor(key: string) {
    this.text = encodeBase32(Buffer.from(key, 'hex'))
      .slice(0, CODE_LENGTH)
      .replaceAll(/(.{4})(?=.)/g, '$1-');
  }

  isRight(code: string): boolean {
    const [wanted, given] = [normalised(this.text), normalised(code)];
    return wanted.length === given.length && timingSafeEqual(wanted, given);
  }
}
