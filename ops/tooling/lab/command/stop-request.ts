/**
 * A request to stop the lab site: Ctrl-C, a signal, `lab stop` or closed output. Only the first request has an effect,
 * so a second Ctrl-C cannot interrupt the shutdown.
 */
export class StopRequestedError extends Error {
  override readonly name = 'StopRequestedError';
}

export class StopRequest {
  readonly whenRequested: Promise<void>;
  #isRequested = false;
  #resolve: () => void = () => undefined;

  constructor() {
    this.whenRequested = new Promise((resolve) => {
      this.#resolve = resolve;
    });
  }

  get isRequested(): boolean {
    return this.#isRequested;
  }

  readonly ask = (): void => {
    this.#isRequested = true;
    this.#resolve();
  };

  /** @throws StopRequestedError if a stop has been requested. */
  throwIfRequested(): void {
    if (this.#isRequested) throw new StopRequestedError('stopped while it was starting');
  }
}
