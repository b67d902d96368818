/** The live-state record of a seat. */
import type { Binding } from './bindings.js';
import type { AgentState } from './agent-state.js';

/** The part of a seat's state that survives a process restart. */
export interface PersistedSeat {
  readonly bindings: readonly Binding[];
  /** Registrations on the partner, saved in case the partner loses its live state. */
  readonly partnerBindings?: readonly Binding[];
  readonly state: AgentState;
}
