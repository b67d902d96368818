/** The live-state record of a seat. */
import type { Binding } from './bindings.js';
import type { CallTakerState } from './agent-state.js';

/** What of a seat outlives this process. */
export interface KeptSeat {
  readonly bindings: readonly Binding[];
  /** At the partner, whose live state may be gone. */
  readonly partnerBindings?: readonly Binding[];
  readonly state: CallTakerState;
}
