/** Executes one of the state machines in model/: holds its state, performs its effects and keeps its deadline. */
import type { Clock, Timer } from '#cluster/base/clock.js';
import type { MachineEvent, MachineState, Transition } from './model/machine.js';

interface MachineOptions<State, Event, Effect> {
  readonly next: (state: State, event: Event | MachineEvent, nowMs: number) => Transition<State, Effect>;
  /** Performs an effect, and returns the event that it results in, if any. */
  readonly perform: (effect: Effect) => Promise<Event | undefined> | undefined;
  /** Called when an effect throws or rejects. The machine then gets `failed`. */
  readonly onError: (error: unknown) => void;
  readonly clock: Clock;
}

export class Machine<State extends MachineState, Event, Effect> {
  readonly #options: MachineOptions<State, Event, Effect>;
  #state: State | undefined;
  #timer: Timer | undefined;
  #onOver: ((final: State) => void) | undefined;

  constructor(options: MachineOptions<State, Event, Effect>) {
    this.#options = options;
  }

  /** @returns The final state. Never rejects. */
  run(start: Transition<State, Effect>): Promise<State> {
    return new Promise((resolve) => {
      this.#onOver = resolve;
      this.#apply(start);
    });
  }

  /** Does nothing before `run` or after the final state. */
  send(event: Event | MachineEvent): void {
    const { next, clock } = this.#options;
    if (this.#state === undefined || this.#state.phase === 'over') return;
    this.#apply(next(this.#state, event, clock.monotonicMs()));
  }

  #apply({ state, effects }: Transition<State, Effect>): void {
    const { clock } = this.#options;
    this.#state = state;
    this.#timer?.cancel();
    if (state.deadlineMs !== undefined)
      this.#timer = clock.schedule(state.deadlineMs - clock.monotonicMs(), () => {
        this.send({ kind: 'timeout' });
      });
    for (const effect of effects) void this.#perform(effect);
    if (state.phase === 'over') this.#onOver?.(state);
  }

  async #perform(effect: Effect): Promise<void> {
    const { perform, onError } = this.#options;
    try {
      const event = await perform(effect);
      if (event !== undefined) this.send(event);
    } catch (error) {
      onError(error);
      this.send({ kind: 'failed' });
    }
  }
}
