/**
 * The signed mark by which any node of the site recognises one of its own test calls (docs/adr/0017). A mark is 32
 * hexadecimal digits: the time in seconds (8), a nonce (4) and an HMAC (20) of both and the called number.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Clock } from '#cluster/base/clock.js';
import type { Rng } from '#cluster/base/rng.js';

const TIME_DIGITS = 8;
const NONCE_BYTES = 2;
const SIGNED_DIGITS = TIME_DIGITS + 2 * NONCE_BYTES;
const PROOF_DIGITS = 20;
/** Covers a slow carrier and a difference between the nodes' clocks. */
const VALID_MS = 60_000;

function isCurrent(mark: string, nowWallMs: number): boolean {
  return Math.abs(Number.parseInt(mark.slice(0, TIME_DIGITS), 16) * 1000 - nowWallMs) <= VALID_MS;
}

export class TestMarks {
  readonly #key: () => Buffer;
  readonly #clock: Clock;
  readonly #rng: Rng;
  readonly #used = new Set<string>();

  constructor(key: () => Buffer, clock: Clock, rng: Rng) {
    this.#key = key;
    this.#clock = clock;
    this.#rng = rng;
  }

  /** @param number The normalised number that is called. */
  create(number: string): string {
    const time = Math.floor(this.#clock.wallMs() / 1000).toString(16);
    const nonce = Buffer.from(this.#rng.bytes(NONCE_BYTES)).toString('hex');
    return this.#sign(`${time.padStart(TIME_DIGITS, '0')}${nonce}`, number);
  }

  /** @returns Whether the mark is ours, current and for this number. Each is accepted only once. */
  accept(mark: string, number: string): boolean {
    const nowWallMs = this.#clock.wallMs();
    for (const used of this.#used) if (!isCurrent(used, nowWallMs)) this.#used.delete(used);
    const given = Buffer.from(mark);
    const expected = Buffer.from(this.#sign(mark.slice(0, SIGNED_DIGITS), number));
    const isOurs = given.length === expected.length && timingSafeEqual(given, expected);
    if (!isOurs || !isCurrent(mark, nowWallMs) || this.#used.has(mark)) return false;
    this.#used.add(mark);
    return true;
  }

  #sign(signed: string, number: string): string {
    const proof = createHmac('sha256', this.#key()).update(`${signed} ${number}`).digest('hex');
    return `${signed}${proof.slice(0, PROOF_DIGITS)}`;
  }
}
