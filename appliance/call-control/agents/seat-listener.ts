import type { AgentStateRecord } from '#cluster/store/cdr/cdr-port.js';
import type { LoginRecord } from '../ports/site-recovery-port.js';
import type { SeatUpdate } from '../acd/model/seat.js';
import type { PinAttempts } from './model/pin-attempts.js';
import type { SeatMessage } from './model/seat-messages.js';
import type { PersistedSeat } from './model/stored-seat.js';

/** Receives what the seat registry reports. */
export interface SeatListener {
  onSeats(updates: readonly SeatUpdate[]): void;
  /** The seat has been deleted from the configuration. */
  onRemoved(seatId: string): void;
  /** Persists a change that the next process needs. */
  onPersist(seatId: string, kept: PersistedSeat): void;
  /**
   * Persists PIN attempts.
   * @param attempts undefined to delete the record.
   */
  onPinAttempts(id: string, attempts: PinAttempts | undefined): void;
  /** An agent has logged in or out, or has become ready or not ready. */
  onLogin(login: LoginRecord): void;
  /** An agent has left a state. */
  onStateEnded(record: AgentStateRecord): void;
  /** The partner has reported the state of a seat that it dispatches. */
  onMirrored(): void;
  /**
   * The phone has restarted, its registration has expired, or an agent is logging in there. It may have lost a call
   * that the seat is still marked as being in.
   */
  onPhoneStateUncertain(seatId: string): void;
  onDisposition(callId: string, code: string | undefined): void;
  /** Publishes a message to the partner. */
  onPublish(message: SeatMessage): void;
}
