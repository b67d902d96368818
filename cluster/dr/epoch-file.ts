/**
 * The epoch file. Its first and third lines start rqlited and its second holds the state, so that a power cut cannot leave
 * them in disagreement. A node that has never seen a promotion has no such file.
 */
import { findFileText, replaceFile } from '../base/durable-file.js';
import { renderLearnerFlags, type StoreTopology } from '../base/epoch-ports.js';
import type { EpochState } from '../contracts/node-service.js';
import { drErrors } from './errors.js';
import { FIRST_EPOCH, renderLaunch } from './epoch-state.js';

/** The user of rqlited reads the file. */
const MODE = 0o644;

export class EpochFile {
  readonly #path: string;
  readonly #topology: StoreTopology;
  #state = FIRST_EPOCH;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(path: string, topology: StoreTopology) {
    this.#path = path;
    this.#topology = topology;
  }

  get state(): EpochState {
    return this.#state;
  }

  get launch(): string {
    return renderLaunch(this.#state, this.#topology);
  }

  /** @throws DR_EPOCH_FILE */
  async open(): Promise<void> {
    try {
      const text = await findFileText(this.#path);
      if (text === undefined) return;
      this.#state = JSON.parse(text.split('\n')[1] ?? '') as EpochState;
      // The site config may have changed an address or a port.
      if (text !== this.#render(this.#state)) await this.update((state) => ({ ...state }));
    } catch (error) {
      throw drErrors.DR_EPOCH_FILE({ what: 'read', path: this.#path, problem: String(error) }, error);
    }
  }

  /**
   * Changes the state, one change at a time. The new state is visible only once it is on disk.
   * @param change Returns its argument to change nothing.
   * @throws DR_EPOCH_FILE, or the error of `change`.
   */
  update(change: (state: EpochState) => EpochState): Promise<void> {
    const done = this.#queue.then(async () => {
      const state = change(this.#state);
      if (state === this.#state) return;
      await replaceFile(this.#path, this.#render(state), { mode: MODE }).catch((error: unknown) => {
        throw drErrors.DR_EPOCH_FILE({ what: 'write', path: this.#path, problem: String(error) }, error);
      });
      this.#state = state;
    });
    this.#queue = done.catch(() => undefined);
    return done;
  }

  #render(state: EpochState): string {
    const learner = state.storeMode === 'salvage' ? '-' : renderLearnerFlags(this.#topology, state.epoch);
    return `${renderLaunch(state, this.#topology)}\n${JSON.stringify(state)}\n${learner}\n`;
  }
}
