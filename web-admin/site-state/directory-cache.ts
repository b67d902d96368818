/** The panel's copy of the departments, seats, agents and trunks that this node's call control is using. */
import type { Directory } from '#appliance/business/base/directory.js';
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { CommandsPort } from './commands-port.js';
import { jsonTextOf } from './json-text.js';

interface DirectoryCacheOptions {
  readonly commands: CommandsPort;
  readonly onLoaded: () => void;
  readonly clock: Clock;
  readonly log: Log;
}

const AGE_MS_MAX = 5000;

const EMPTY: Directory = {
  departments: [],
  seats: [],
  agents: [],
  trunks: [],
  reasons: [],
  dispositions: [],
};

export class DirectoryCache {
  readonly #options: DirectoryCacheOptions;
  #directory = EMPTY;
  #revision = '';
  #loadedMs = -Infinity;

  constructor(options: DirectoryCacheOptions) {
    this.#options = options;
  }

  /** Empty until call control has responded once. */
  get directory(): Directory {
    return this.#directory;
  }

  /** Changes with the content, which tells a page to fetch the directory again. */
  get revision(): string {
    return this.#revision;
  }

  /** Rejects if the directory is due and call control does not respond. */
  async loadIfDue(): Promise<void> {
    if (this.#options.clock.monotonicMs() - this.#loadedMs > AGE_MS_MAX) await this.#load();
  }

  /** Never rejects: after a failure, the directory is due at the next poll. */
  async refresh(): Promise<void> {
    try {
      await this.#load();
    } catch (error) {
      this.#loadedMs = -Infinity;
      this.#options.log.warn({ err: error }, 'cannot refresh the directory; using the cached one');
    }
  }

  async #load(): Promise<void> {
    const { commands, onLoaded, clock } = this.#options;
    // Call control of another release may omit some fields.
    this.#directory = { ...EMPTY, ...(await commands.ask('calls', 'directory')) };
    this.#revision = sha256Of(jsonTextOf(this.#directory));
    this.#loadedMs = clock.monotonicMs();
    onLoaded();
  }
}
