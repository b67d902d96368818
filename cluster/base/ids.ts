/**
 * Unique IDs that nodes generate concurrently without coordination, and that sort chronologically as text (by code
 * unit, as JavaScript, SQLite and Redis compare). An ID has 29 characters from 0-9, a-z and `-`:
 *
 *     01hf7yat00  a-------  000  6b1y8jr3
 *     time        node      n    random
 *
 * - time, 10 characters: 48 bits of wall-clock milliseconds (enough until the year 10889) in a 50-bit field. It never
 *   decreases within a process: if the wall clock steps back, the last time is reused and the counter distinguishes the
 *   IDs. If the clock ran far ahead and was corrected, IDs keep the advanced time until the process restarts. Use the
 *   time in an ID for sorting only, never for a legal record.
 * - node, 8 characters: the node name padded with `-`, so that IDs from two nodes never collide. `-` sorts first.
 * - n, 3 characters: a counter within one millisecond (32,768 values). On overflow the time advances by 1 ms.
 * - random, 8 characters: 40 bits that separate the processes of one node, and a process from its predecessor if the
 *   wall clock stepped back in between.
 *
 * time, n and random use lower-case Crockford base 32 (no i, l, o, u), most significant digit first. Its ASCII order
 * equals its numeric order.
 */
import type { Clock } from './clock.js';
import type { Rng } from './rng.js';

const ALPHABET = '0123456789abcdefghjkmnpqrstvwxyz';
const TIME_LENGTH = 10;
const NODE_LENGTH = 8;
const COUNTER_LENGTH = 3;
const RANDOM_LENGTH = 8;
export const ID_LENGTH = TIME_LENGTH + NODE_LENGTH + COUNTER_LENGTH + RANDOM_LENGTH;

const WALL_MS_MAX = 2 ** 48 - 1;
const COUNTER_MAX = 32 ** COUNTER_LENGTH - 1;
const RANDOM_BYTES = 5;

export const NODE_NAME_PATTERN = /^[a-z0-9]{1,8}$/;
/** Because the total length is checked too, the middle part is exactly the node field. */
const ID_PATTERN = /^[0-9a-hjkmnp-tv-z]{10}[a-z0-9]+-*[0-9a-hjkmnp-tv-z]{11}$/;

function encode(value: number, length: number): string {
  let text = '';
  let rest = value;
  for (let index = 0; index < length; index += 1) {
    text = ALPHABET.charAt(rest % 32) + text;
    rest = Math.floor(rest / 32);
  }
  return text;
}

/**
 * Creates an ID generator. Use one per process and node name. It never runs out, even if the clock is frozen or at its
 * maximum.
 * @param options.node The node name: 1 to 8 characters from a-z and 0-9.
 * @param options.rng The system generator; a seeded one only in tests.
 * @throws RangeError if the node name is invalid.
 */
export function createIdSource(options: {
  readonly node: string;
  readonly clock: Clock;
  readonly rng: Rng;
}): () => string {
  const { node, clock, rng } = options;
  if (!NODE_NAME_PATTERN.test(node))
    throw new RangeError(`invalid node name "${node}": use 1 to 8 characters from a-z and 0-9`);
  const nodePart = node.padEnd(NODE_LENGTH, '-');
  let timeMs = 0;
  let counter = -1;
  return () => {
    const nowMs = Math.min(Math.floor(clock.wallMs()), WALL_MS_MAX);
    counter = nowMs > timeMs ? 0 : counter + 1;
    timeMs = Math.max(nowMs, timeMs);
    if (counter > COUNTER_MAX) {
      timeMs += 1;
      counter = 0;
    }
    const random = rng.bytes(RANDOM_BYTES).reduce((value, byte) => value * 256 + byte, 0);
    return (
      encode(timeMs, TIME_LENGTH) + nodePart + encode(counter, COUNTER_LENGTH) + encode(random, RANDOM_LENGTH)
    );
  };
}

/** Returns a text that sorts before every ID of this time, and after all earlier ones. */
export function firstIdAt(wallMs: number): string {
  return encode(wallMs, TIME_LENGTH);
}

/**
 * Returns the wall time in milliseconds at which the ID was generated.
 * @throws RangeError if the ID is malformed.
 */
export function idTimeMs(id: string): number {
  if (id.length !== ID_LENGTH || !ID_PATTERN.test(id)) throw new RangeError('not a Wardline ID');
  return Array.from(id.slice(0, TIME_LENGTH)).reduce(
    (value, digit) => value * 32 + ALPHABET.indexOf(digit),
    0,
  );
}
