/** The shape of the state machines in this folder. run-machine.ts executes them. */

export interface MachineState {
  /** `over` is the final phase, in which a machine gets no further event. */
  readonly phase: string;
  /** The monotonic time at which the machine gets a `timeout`; undefined while it waits for an effect. */
  readonly deadlineMs: number | undefined;
}

/** The events that every machine gets. */
export type MachineEvent =
  | { readonly kind: 'timeout' }
  /** An effect has thrown. */
  | { readonly kind: 'failed' };

export interface Transition<State, Effect> {
  readonly state: State;
  readonly effects: readonly Effect[];
}
