/**
 * Whether this node may be given a service address by hand, after it was away: what speaks against it is told to the
 * partner with the facts of ownership. A death asks nobody: an ill node is better than none.
 */
import type { Clock } from '../base/clock.js';

export interface FitnessOptions {
  /** What call control has found out by a call to itself (appliance/call-control/diagnostics/self-test.ts). @throws LIVE_STATE_AWAY */
  readonly readSelfTest: () => Promise<string | undefined>;
  /** Another machine answers for the address of this node; undefined: nobody could be asked. */
  readonly hasTwin: () => Promise<boolean | undefined>;
  /** Of a daemon without which no call is served, or has nothing to go on from: a sentence as `why`. */
  readonly findFault: () => string | undefined;
  readonly clock: Clock;
}

const TWIN_EVERY_MS = 10_000;

export class Fitness {
  readonly #options: FitnessOptions;
  /** Undefined: nobody has looked. */
  #hasTwin: boolean | undefined;
  #lookedForTwinMs = -Infinity;
  #why: string | undefined = 'it has just started';

  constructor(options: FitnessOptions) {
    this.#options = options;
  }

  /** A sentence without its subject, which is this node; undefined: nothing speaks against it. */
  get why(): string | undefined {
    return this.#why;
  }

  async look(): Promise<void> {
    const fault = this.#options.findFault();
    if (await this.#findTwin()) this.#why = 'another machine answers for its address';
    else this.#why = fault ?? (await this.#selfTest());
  }

  async #selfTest(): Promise<string | undefined> {
    const { readSelfTest } = this.#options;
    try {
      const text = await readSelfTest();
      if (text === undefined) return 'its call control has made no call to itself yet';
      const { why } = JSON.parse(text) as { readonly why?: unknown };
      return typeof why === 'string' ? why : undefined;
    } catch {
      return 'its live state does not answer';
    }
  }

  /** Whoever is alone on its address stays so: a twin that comes later has to find out. */
  async #findTwin(): Promise<boolean> {
    const { hasTwin, clock } = this.#options;
    const isDue = clock.monotonicMs() - this.#lookedForTwinMs >= TWIN_EVERY_MS;
    if (this.#hasTwin !== false && isDue) {
      this.#lookedForTwinMs = clock.monotonicMs();
      this.#hasTwin = await hasTwin();
    }
    return this.#hasTwin === true;
  }
}
