/** Tracks the connection to the SIP engine. */
import type { Log } from '#cluster/base/log.js';

export interface EngineStatusOptions {
  /** Called each time the connection comes up. */
  readonly onConnected: (isFirstTime: boolean) => void;
  readonly log: Log;
}

export class EngineStatus {
  readonly #options: EngineStatusOptions;
  #hasBeenConnected = false;
  #isConnected = false;

  constructor(options: EngineStatusOptions) {
    this.#options = options;
  }

  get isConnected(): boolean {
    return this.#isConnected;
  }

  update(isConnected: boolean): void {
    const { onConnected, log } = this.#options;
    log.info({ isConnected }, 'SIP engine');
    if (isConnected) onConnected(!this.#hasBeenConnected);
    this.#hasBeenConnected ||= isConnected;
    this.#isConnected = isConnected;
  }
}
