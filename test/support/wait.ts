/**
 * Waits for conditions in tests. It polls the state rather than relying on an event that could be missed, has a
 * deadline, and reports the last observed value on timeout.
 */
import { inspect } from 'node:util';
import { countAssertion } from './assert.js';
import { scaledMs } from './slowness.js';

export interface WaitOptions {
  /** Defaults to 5 s and is multiplied by WARDLINE_TEST_SLOWNESS. */
  readonly deadlineMs?: number;
  /** Delay between polls. Defaults to 20 ms. */
  readonly intervalMs?: number;
  /** Ends the wait early. Pass `t.signal`. */
  readonly signal?: AbortSignal;
}

/** A negative probe result that carries the observed value for the timeout message. */
export class NotYet {
  readonly seen: unknown;
  constructor(seen: unknown) {
    this.seen = seen;
  }
}

/** Reports that the condition does not hold yet, along with what was observed: `return notYet(status)`. */
export function notYet(seen: unknown): NotYet {
  return new NotYet(seen);
}

type Falsy = false | null | undefined | 0 | '';
type Arrived<T> = Exclude<T, Falsy | NotYet>;
type PollResult<T> = { readonly arrived: Arrived<T> } | Seen;

const SEEN_CHARACTERS_MAX = 2_000;

function shown(value: unknown): string {
  const text = value instanceof Error ? `the error "${value.message}"` : inspect(value, { depth: 4 });
  return text.length <= SEEN_CHARACTERS_MAX ? text : `${text.slice(0, SEEN_CHARACTERS_MAX)}...`;
}

function judged<T>(value: T): PollResult<T> {
  if (value instanceof NotYet) return { seen: shown(value.seen) };
  if (!value) return { seen: shown(value) };
  return { arrived: value as Arrived<T> };
}

/**
 * Runs the probe once. Never rejects.
 * @returns Undefined if the wait ended before the probe returned.
 */
async function poll<T>(
  probe: (signal: AbortSignal) => T | Promise<T>,
  signal: AbortSignal,
  over: Promise<undefined>,
): Promise<PollResult<T> | undefined> {
  const attempt = Promise.resolve()
    .then(() => probe(signal))
    .then(judged, (error: unknown): PollResult<T> => ({ seen: shown(error), cause: error }));
  return Promise.race([attempt, over]);
}

function whenAborted(signal: AbortSignal): Promise<undefined> {
  return new Promise((resolve) => {
    signal.addEventListener('abort', () => {
      resolve(undefined);
    });
    if (signal.aborted) resolve(undefined);
  });
}

function pause(delayMs: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', done);
      resolve();
    };
    const timer = setTimeout(done, delayMs);
    signal.addEventListener('abort', done, { once: true });
    if (signal.aborted) done();
  });
}

interface Seen {
  readonly seen: string;
  readonly cause?: unknown;
}

function timeoutError(description: string, why: string, polls: number, last: Seen): Error {
  const times = polls === 1 ? '1 look' : `${String(polls)} polls`;
  const message = `waited for: ${description}; ${why} (${times}); last seen: ${last.seen}`;
  return new Error(message, last.cause === undefined ? undefined : { cause: last.cause });
}

/**
 * Polls until the probe returns a truthy value.
 * @param description The awaited condition, such as "node b owns the address of node a".
 * @param probe A falsy value, `notYet(seen)` or a thrown error means that the condition does not hold yet.
 * @returns The probe's result.
 * @throws Error with the condition and the last observed value, at the deadline or when `signal` is aborted.
 */
export async function waitFor<T>(
  description: string,
  probe: (signal: AbortSignal) => T | Promise<T>,
  options: WaitOptions = {},
): Promise<Arrived<T>> {
  countAssertion();
  const deadlineMs = scaledMs(options.deadlineMs ?? 5_000);
  const over = new AbortController();
  const timer = setTimeout(() => {
    over.abort();
  }, deadlineMs);
  const signal = AbortSignal.any([over.signal, ...(options.signal === undefined ? [] : [options.signal])]);
  const whenOver = whenAborted(signal);
  let last: Seen = { seen: 'nothing' };
  try {
    for (let polls = 1; ; polls += 1) {
      const seen = await poll(probe, signal, whenOver);
      if (seen !== undefined && 'arrived' in seen) return seen.arrived;
      last = seen ?? { ...last, seen: `${last.seen}, and then the probe did not return` };
      await pause(options.intervalMs ?? 20, signal);
      if (signal.aborted) {
        const why = over.signal.aborted
          ? `it did not happen within ${String(deadlineMs)} ms`
          : 'it was stopped';
        throw timeoutError(description, why, polls, last);
      }
    }
  } finally {
    clearTimeout(timer);
  }
}

/** Waits for the background work of a lab site, which may take several 5 s ticks of the business process. */
export function eventually<T>(description: string, probe: () => T | Promise<T>): Promise<Arrived<T>> {
  return waitFor(description, probe, { deadlineMs: 20_000, intervalMs: 250 });
}
