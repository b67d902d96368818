/** Messages that the seat registry exchanges with the partner node. */
import type { Binding } from './bindings.js';
import type { CallTakerState } from './agent-state.js';
import type { PinAttempts } from './pin-attempts.js';

export type SeatMessage =
  /** The sender was busy with calls that are the receiver's now: all is to be told once more. */
  | { readonly kind: 'again' }
  | {
      readonly kind: 'seatState';
      readonly seatId: string;
      readonly state: CallTakerState;
      /** Of the service address with which the seat goes. */
      readonly generation: number;
    }
  /** What is registered at the sender, whoever dispatches the seat. */
  | { readonly kind: 'bindings'; readonly seatId: string; readonly bindings: readonly Binding[] }
  /** What was registered at the receiver, should it have forgotten: its live state does not outlive a power cut. */
  | { readonly kind: 'yourBindings'; readonly seatId: string; readonly bindings: readonly Binding[] }
  /** A call of the sender's at a seat that the receiver dispatches. */
  | { readonly kind: 'seatBusy'; readonly seatId: string; readonly callId: string }
  | {
      readonly kind: 'seatFree';
      readonly seatId: string;
      readonly callId: string;
      readonly needsWrapUp: boolean;
    }
  /** All seats that ring for calls of the sender's, for the lamps of the receiver's phones. */
  | { readonly kind: 'ringing'; readonly seatIds: readonly string[] }
  /** All seats whose phones are in a call to the sender itself, such as `*13`. */
  | { readonly kind: 'dialling'; readonly seatIds: readonly string[] }
  /** Of a person or of a seat (pin-lockout.ts), wherever they were made. */
  | { readonly kind: 'pinAttempts'; readonly id: string; readonly attempts: PinAttempts };
