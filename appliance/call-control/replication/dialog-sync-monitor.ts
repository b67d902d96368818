/**
 * Whether the partner holds what the SIP engine of this node writes down of its calls (continuity.md, rule 12): the engine's own
 * word, for the panel, which may not ask the engine itself.
 */
import type { Clock } from '../../../cluster/base/clock.js';

export interface EngineWatchOptions {
  /** The engine's status. Rejects when it does not answer. */
  readonly ask: () => Promise<unknown>;
  readonly clock: Clock;
}

export interface EngineCopies {
  readonly isHeld: boolean;
  readonly sinceWallMs: number;
}

const LOOK_EVERY_MS = 1000;

/** @returns undefined for an engine that writes nothing down */
function readHeld(status: unknown): boolean | undefined {
  const { continuity } = (status ?? {}) as { readonly continuity?: { readonly state?: string } | 'none' };
  return typeof continuity === 'object' ? continuity.state === 'paired' : undefined;
}

export class EngineWatch {
  readonly #options: EngineWatchOptions;
  #copies: EngineCopies | undefined;
  #isStopped = false;

  constructor(options: EngineWatchOptions) {
    this.#options = options;
  }

  /** Null: not known. */
  get copies(): EngineCopies | null {
    return this.#copies ?? null;
  }

  start(): void {
    void this.#follow();
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Never rejects. */
  async look(): Promise<void> {
    const { ask, clock } = this.#options;
    // One that does not answer is no news of the partner (CallControl.isEngineThere).
    const isHeld = await ask().then(readHeld, () => undefined);
    if (isHeld === undefined) this.#copies = undefined;
    else if (isHeld !== this.#copies?.isHeld) this.#copies = { isHeld, sinceWallMs: clock.wallMs() };
  }

  async #follow(): Promise<void> {
    while (!this.#isStopped) {
      await this.look();
      await this.#options.clock.sleep(LOOK_EVERY_MS);
    }
  }
}
