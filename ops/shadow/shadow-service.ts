/** Keeps at most one isolated instance, runs each of its steps once, and removes it when its drill ends or vanishes. */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { toFailure } from '../runner/execution.js';
import type { ShadowStep, StepOutcome } from './contract.js';
import { shadowErrors } from './errors.js';
import type { Instance } from './instance.js';

export interface ShadowServiceOptions {
  readonly createInstance: (operationId: string) => Pick<Instance, 'run' | 'stop'>;
  readonly removeFiles: () => Promise<void>;
  readonly clock: Clock;
  readonly log: Log;
}

interface Current {
  readonly operationId: string;
  readonly instance: Pick<Instance, 'run' | 'stop'>;
  readonly steps: Map<ShadowStep, Promise<StepOutcome>>;
}

/** Longer than another node needs to resume a drill whose runner has died. */
const LEASE_MS = 60_000;
/** Shorter than the deadline of a command between panels. */
const WAIT_MS = 5000;

export class ShadowService {
  readonly #options: ShadowServiceOptions;
  #current: Current | undefined;
  #lease: Timer | undefined;
  /** A delayed request must not create the instance of a drill that has ended. */
  #endedId: string | undefined;
  #removal = Promise.resolve();

  constructor(options: ShadowServiceOptions) {
    this.#options = options;
  }

  async runStep(operationId: string, step: ShadowStep, sinceWallMs: number): Promise<StepOutcome> {
    const { createInstance, clock, log } = this.#options;
    const isNew = operationId !== this.#current?.operationId && operationId !== this.#endedId;
    if (isNew && step === 'createInstance') {
      this.#removeInBackground();
      this.#current = { operationId, instance: createInstance(operationId), steps: new Map() };
    }
    if (this.#current?.operationId !== operationId)
      return { failure: toFailure(shadowErrors.SHADOW_INSTANCE_LOST()) };
    this.#lease?.cancel();
    this.#lease = clock.schedule(LEASE_MS, () => {
      log.warn({ operationId }, 'the drill has stopped sending requests; removing its instance');
      this.#removeInBackground();
    });
    const { instance, steps } = this.#current;
    const outcome =
      steps.get(step) ??
      this.#removal
        .then(() => instance.run(step, sinceWallMs))
        .then(
          (findings) => ({ findings }),
          (error: unknown) => ({ failure: toFailure(error) }),
        );
    steps.set(step, outcome);
    return Promise.race([outcome, clock.sleep(WAIT_MS).then(() => ({}))]);
  }

  /**
   * Resolves when the processes and files are gone.
   * @param operationId Default: whichever instance exists.
   */
  remove(operationId = this.#current?.operationId): Promise<void> {
    const current = this.#current;
    this.#endedId = operationId ?? this.#endedId;
    if (current !== undefined && current.operationId !== operationId) return Promise.resolve();
    this.#current = undefined;
    this.#lease?.cancel();
    const stopped = current?.instance.stop();
    const remove = async (): Promise<void> => {
      await Promise.all([stopped, Promise.all([...(current?.steps.values() ?? [])])]);
      // The step that was running may have opened something since.
      await current?.instance.stop();
      await this.#options.removeFiles();
    };
    return (this.#removal = this.#removal.then(remove, remove));
  }

  #removeInBackground(): void {
    this.remove().catch((error: unknown) => {
      this.#options.log.error({ err: error }, 'cannot remove the isolated instance');
    });
  }
}
