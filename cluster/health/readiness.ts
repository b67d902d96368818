/**
 * Readiness: whether a planned move may give this node a service address after an outage. Any reason against it is
 * published to the partner with the ownership records. A takeover after a node failure ignores readiness, because an
 * unhealthy node is better than none.
 */
import type { Clock } from '../base/clock.js';

export interface ReadinessOptions {
  /**
   * Reads the result of call control's self-test call (appliance/call-control/diagnostics/self-test.ts).
   * @throws LIVE_STATE_UNAVAILABLE
   */
  readonly readSelfTest: () => Promise<string | undefined>;
  /**
   * Checks whether another machine answers for this node's address. Resolves to undefined if the check could not run.
   */
  readonly hasDuplicateNode: () => Promise<boolean | undefined>;
  /** Reports a fault in a daemon that is needed to serve or resume calls, phrased like `why`. */
  readonly findFault: () => string | undefined;
  readonly clock: Clock;
}

const DUPLICATE_CHECK_INTERVAL_MS = 10_000;

export class Readiness {
  readonly #options: ReadinessOptions;
  /** Undefined until a check has completed. */
  #hasDuplicateNode: boolean | undefined;
  #duplicateCheckedMs = -Infinity;
  #why: string | undefined = 'it has just started';

  constructor(options: ReadinessOptions) {
    this.#options = options;
  }

  /** Why this node is not ready, as a clause that refers to the node as "it". Undefined if the node is ready. */
  get why(): string | undefined {
    return this.#why;
  }

  async check(): Promise<void> {
    const fault = this.#options.findFault();
    if (await this.#detectDuplicateNode()) this.#why = 'another machine is using its IP address';
    else this.#why = fault ?? (await this.#selfTest());
  }

  async #selfTest(): Promise<string | undefined> {
    const { readSelfTest } = this.#options;
    try {
      const text = await readSelfTest();
      if (text === undefined) return 'its call control has not completed a self-test yet';
      const { why } = JSON.parse(text) as { readonly why?: unknown };
      return typeof why === 'string' ? why : undefined;
    } catch {
      return 'its live state is not responding';
    }
  }

  /**
   * Checks for a duplicate node. Once the address is found to be unique it is not checked again: a duplicate that
   * starts later must detect the conflict itself.
   */
  async #detectDuplicateNode(): Promise<boolean> {
    const { hasDuplicateNode, clock } = this.#options;
    const isDue = clock.monotonicMs() - this.#duplicateCheckedMs >= DUPLICATE_CHECK_INTERVAL_MS;
    if (this.#hasDuplicateNode !== false && isDue) {
      this.#duplicateCheckedMs = clock.monotonicMs();
      this.#hasDuplicateNode = await hasDuplicateNode();
    }
    return this.#hasDuplicateNode === true;
  }
}
