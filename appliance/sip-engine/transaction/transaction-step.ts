/**
 * Settings, events and effects shared by the four transaction state machines. They are plain data; base-transaction.ts
 * executes the effects.
 *
 * Timers are named by their letters in RFC 3261 table 4 and RFC 6026. Three have no letter: `Trying` (the automatic
 * 100), `Cancelled` (how long an INVITE waits for its final response after a CANCEL, RFC 3261 section 9.1) and `GiveUp`
 * (a request still unanswered when its client times out, RFC 4320 section 4.2).
 */

export interface TransactionSettings {
  /** Round-trip time estimate. */
  readonly t1Ms: number;
  /** Maximum retransmission interval for non-INVITE requests and for final responses to an INVITE. */
  readonly t2Ms: number;
  /** Maximum time a message remains in the network. */
  readonly t4Ms: number;
  /** How long a final response to our INVITE may be retransmitted over UDP. At least 32 s. */
  readonly timerDMs: number;
  /** How long a proxied INVITE may ring; more than 3 minutes (RFC 3261 section 16.6, step 11). */
  readonly timerCMs: number;
  /** Delay before an unanswered INVITE gets an automatic 100. Undefined leaves the 100 to the core. */
  readonly tryingMs: number | undefined;
}

export const DEFAULT_TRANSACTION_SETTINGS: TransactionSettings = {
  t1Ms: 500,
  t2Ms: 4000,
  t4Ms: 5000,
  timerDMs: 32_000,
  timerCMs: 185_000,
  tryingMs: 200,
};

/**
 * Fills in the default settings.
 * @throws RangeError if a duration is not a finite number of at least 1.
 */
export function completeSettings(given: Partial<TransactionSettings>): TransactionSettings {
  const settings = { ...DEFAULT_TRANSACTION_SETTINGS, ...given };
  for (const [name, value] of Object.entries<number | undefined>(settings)) {
    const isRight = value === undefined ? name === 'tryingMs' : Number.isFinite(value) && value >= 1;
    if (!isRight) throw new RangeError(`${name} must be a duration of at least 1 ms, got ${String(value)}`);
  }
  return settings;
}

export type TimerName =
  | 'A'
  | 'B'
  | 'C'
  | 'D'
  | 'E'
  | 'F'
  | 'G'
  | 'H'
  | 'I'
  | 'J'
  | 'K'
  | 'L'
  | 'M'
  | 'Trying'
  | 'Cancelled'
  | 'GiveUp';

export type TimerEvent = { readonly kind: 'timer'; readonly timer: TimerName };
export type TransportErrorEvent = { readonly kind: 'transportError' };

export type ClientEvent =
  /** A matching response arrived. */
  | { readonly kind: 'response'; readonly status: number }
  /** The transaction user cancels the INVITE. */
  | { readonly kind: 'cancel' }
  | TimerEvent
  | TransportErrorEvent;

export type ServerEvent =
  /** The request was retransmitted. */
  | { readonly kind: 'request' }
  | { readonly kind: 'ack' }
  /** The transaction user responds. */
  | { readonly kind: 'respond'; readonly status: number }
  | TimerEvent
  | TransportErrorEvent;

/**
 * Why a response from the transaction user is not sent:
 * - finished: a final response was already sent, or the transaction has ended
 * - provisionalToNonInvite: 101-199 to a non-INVITE request (RFC 4320 section 4.1)
 * - tryingTooEarly: 100 over UDP before the client's timer E has reached T2, at which point it is sent automatically
 *   (same section)
 * - timeoutToNonInvite: 408 to a non-INVITE request, which would always arrive too late (RFC 4320 section 4.2)
 */
export type RefusedWhy = 'finished' | 'provisionalToNonInvite' | 'tryingTooEarly' | 'timeoutToNonInvite';

export type TransactionEffect =
  /** `trying` builds a 100 from the request and makes it the last response. `response` sends the last response. */
  | { readonly kind: 'send'; readonly what: 'request' | 'ack' | 'cancel' | 'response' | 'trying' }
  /** Restarts the timer if it is running. */
  | { readonly kind: 'startTimer'; readonly timer: TimerName; readonly delayMs: number }
  | { readonly kind: 'stopTimer'; readonly timer: TimerName }
  /**
   * Delivers to the transaction user. It is always the last effect of a step, so re-entrant calls see the new state.
   * `stray` is a response to this INVITE that the transaction no longer handles.
   */
  | {
      readonly kind: 'deliver';
      readonly what: 'request' | 'response' | 'ack' | 'timeout' | 'transport-error' | 'stray';
    }
  /** The transaction user's response is neither sent nor stored. */
  | { readonly kind: 'refuse'; readonly why: RefusedWhy }
  /** Stops all timers and removes the transaction. */
  | { readonly kind: 'terminate' };

export interface Step<State> {
  readonly state: State;
  readonly effects: readonly TransactionEffect[];
}

/** Duration of timers B, F, H, J, L and M, after which no message of a transaction can still be in flight. */
export function transactionEndMs(settings: TransactionSettings): number {
  return 64 * settings.t1Ms;
}

/** Returns when a client's timer E first reaches T2: 3.5 s by default (RFC 4320 section 4.1). */
export function timerEReachesT2Ms(settings: TransactionSettings): number {
  let elapsedMs = 0;
  for (let intervalMs = settings.t1Ms; intervalMs < settings.t2Ms; intervalMs *= 2) elapsedMs += intervalMs;
  return elapsedMs;
}

export type StatusClass = 'provisional' | 'success' | 'failure';

/** `failure` covers 3xx to 6xx, the final responses that the transaction layer acknowledges. */
export function statusClass(status: number): StatusClass {
  if (status < 200) return 'provisional';
  return status < 300 ? 'success' : 'failure';
}

export function stay<State>(state: State, ...effects: TransactionEffect[]): Step<State> {
  return { state, effects };
}

export function start(timer: TimerName, delayMs: number): TransactionEffect {
  return { kind: 'startTimer', timer, delayMs };
}

export function stop(...timers: readonly TimerName[]): TransactionEffect[] {
  return timers.map((timer) => ({ kind: 'stopTimer', timer }));
}

export const SEND_REQUEST: TransactionEffect = { kind: 'send', what: 'request' };
export const SEND_ACK: TransactionEffect = { kind: 'send', what: 'ack' };
export const SEND_CANCEL: TransactionEffect = { kind: 'send', what: 'cancel' };
export const SEND_RESPONSE: TransactionEffect = { kind: 'send', what: 'response' };
export const SEND_TRYING: TransactionEffect = { kind: 'send', what: 'trying' };
export const TERMINATE: TransactionEffect = { kind: 'terminate' };
export const DELIVER_REQUEST: TransactionEffect = { kind: 'deliver', what: 'request' };
export const DELIVER_RESPONSE: TransactionEffect = { kind: 'deliver', what: 'response' };
export const DELIVER_STRAY: TransactionEffect = { kind: 'deliver', what: 'stray' };
export const DELIVER_ACK: TransactionEffect = { kind: 'deliver', what: 'ack' };
export const DELIVER_TIMEOUT: TransactionEffect = { kind: 'deliver', what: 'timeout' };
export const DELIVER_TRANSPORT_ERROR: TransactionEffect = { kind: 'deliver', what: 'transport-error' };
