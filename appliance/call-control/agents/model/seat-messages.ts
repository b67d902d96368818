/** Messages that the seat registry exchanges with the partner node. */
import type { Binding } from './bindings.js';
import type { AgentState } from './agent-state.js';
import type { PinAttempts } from './pin-attempts.js';

export type SeatMessage =
  /** Requests a full resync, because the sender was handling calls that now belong to the receiver. */
  | { readonly kind: 'again' }
  | {
      readonly kind: 'seatState';
      readonly seatId: string;
      readonly state: AgentState;
      /** Generation of the service address that the seat belongs to. */
      readonly generation: number;
    }
  /** A seat's registrations on the sender, whichever node dispatches the seat. */
  | {
      readonly kind: 'bindings';
      readonly seatId: string;
      readonly bindings: readonly Binding[];
      /** True if an INVITE of the sender has just had no response, false if the phone has rung since. */
      readonly isUnreached?: boolean;
    }
  /** The receiver's own registrations, in case it has lost them; live state does not survive a power failure. */
  | { readonly kind: 'yourBindings'; readonly seatId: string; readonly bindings: readonly Binding[] }
  /** One of the sender's calls occupies a seat that the receiver dispatches. */
  | { readonly kind: 'seatBusy'; readonly seatId: string; readonly callId: string }
  | {
      readonly kind: 'seatFree';
      readonly seatId: string;
      readonly callId: string;
      readonly needsWrapUp: boolean;
    }
  /** All seats that are ringing for the sender's calls, for BLF on the receiver's phones. */
  | { readonly kind: 'ringing'; readonly seatIds: readonly string[] }
  /** All seats that are in a feature-code call to the sender, such as `*13`. */
  | { readonly kind: 'dialling'; readonly seatIds: readonly string[] }
  /** The PIN attempts of an agent or a seat (pin-lockout.ts), on whichever node they were made. */
  | { readonly kind: 'pinAttempts'; readonly id: string; readonly attempts: PinAttempts };
