/**
 * INVITE server transaction (RFC 3261 section 17.2.1, as corrected by RFC 6026 sections 7.1 and 8.8). "User" means the
 * transaction user.
 *
 *      INVITE to user            ┌── 1xx from user: sent; INVITE again: last response sent
 *      ─────────► Proceeding ◄───┘   Trying: 100 sent
 *                  │      │
 *     3xx-6xx sent │      │ 2xx sent
 *                  ▼      └──────────────────────► Accepted ◄──┐ 2xx from user: sent; ACK: to user
 *      ┌────── Completed                             │  └──────┘ INVITE again: dropped
 *      │ G, INVITE │ │ └───── ACK ──► Confirmed ◄──┐ │
 *      │ again:    │ │                  │   └──────┘ │ L
 *      │ resent    │ │ H (timeout)      │ I    ACK,  │
 *      └───────────┘ │                  ▼    INVITE  │
 *                    └───────────► Terminated ◄──────┘
 *
 * - Proceeding: the user is processing the INVITE. If it has not responded within 200 ms, a 100 is sent automatically
 *   to stop the caller's retransmissions. A user that sends its own 100 can disable this.
 * - Completed: rejected. Over UDP, timer G retransmits at 0.5, 1.5 and 3.5 s and then every 4 s (T2) until the ACK
 *   arrives. Timer H gives up after 32 s on any transport and notifies the user.
 * - Confirmed: the ACK has arrived. Over UDP, further ACKs are absorbed for T4 (timer I); over TCP this state is
 *   skipped.
 * - Accepted: answered. The dialog retransmits the 2xx and waits for the ACK, because both are end-to-end (RFC 3261
 *   section 13.3.1.4). This state keeps a retransmitted INVITE from ringing again. Timer L ends it after 32 s.
 * - Terminated: the transaction has ended.
 *
 * A transport error is reported to the user but does not change the state (RFC 6026 section 8.8): the caller may reach
 * us on another flow, and an address that has moved away may return within 30 ms.
 */
import {
  DELIVER_ACK,
  DELIVER_REQUEST,
  DELIVER_TIMEOUT,
  DELIVER_TRANSPORT_ERROR,
  SEND_RESPONSE,
  SEND_TRYING,
  start,
  statusClass,
  stay,
  stop,
  TERMINATE,
  transactionEndMs,
  type ServerEvent,
  type Step,
  type TimerName,
  type TransactionSettings,
} from './transaction-step.js';

export type InviteServerStateName = 'Proceeding' | 'Completed' | 'Confirmed' | 'Accepted' | 'Terminated';

export interface InviteServerState {
  readonly machine: 'inviteServer';
  readonly name: InviteServerStateName;
  readonly isReliable: boolean;
  /** A response has been sent and can be retransmitted. */
  readonly hasResponse: boolean;
  /** Interval of timer G. */
  readonly resendMs: number;
}

export type InviteServerStep = Step<InviteServerState>;

export function startInviteServer(
  options: { readonly isReliable: boolean },
  settings: TransactionSettings,
): InviteServerStep {
  const { isReliable } = options;
  const step = resumeInviteServer({ isReliable, hasResponse: false }, settings);
  return stay(step.state, ...step.effects, DELIVER_REQUEST);
}

/** Resumes an INVITE that another node received and had not finally answered. */
export function resumeInviteServer(
  options: { readonly isReliable: boolean; readonly hasResponse: boolean },
  settings: TransactionSettings,
): InviteServerStep {
  const { isReliable, hasResponse } = options;
  const resendMs = Math.min(settings.t1Ms, settings.t2Ms);
  const state: InviteServerState = {
    machine: 'inviteServer',
    name: 'Proceeding',
    isReliable,
    hasResponse,
    resendMs,
  };
  const isTrying = !hasResponse && settings.tryingMs !== undefined;
  return stay(state, ...(isTrying ? [start('Trying', settings.tryingMs)] : []));
}

/**
 * Resumes an INVITE that another node had finally answered. Nothing is sent immediately, because all of that node's
 * transactions resume at once.
 * @param remainingMs Time left on timer H or L.
 */
export function resumeAnsweredInviteServer(
  options: { readonly isReliable: boolean; readonly status: number; readonly remainingMs: number },
  settings: TransactionSettings,
): InviteServerStep {
  const { isReliable, status, remainingMs } = options;
  const { state } = resumeInviteServer({ isReliable, hasResponse: true }, settings);
  if (statusClass(status) === 'success') return stay({ ...state, name: 'Accepted' }, start('L', remainingMs));
  const resend = isReliable ? [] : [start('G', state.resendMs)];
  return stay({ ...state, name: 'Completed' }, ...resend, start('H', remainingMs));
}

function onAnswer(state: InviteServerState, status: number, settings: TransactionSettings): InviteServerStep {
  const answered: InviteServerState = { ...state, hasResponse: true };
  const stopped = state.hasResponse ? [] : stop('Trying');
  const end = transactionEndMs(settings);
  switch (statusClass(status)) {
    case 'provisional':
      return stay(answered, ...stopped, SEND_RESPONSE);
    case 'success':
      return stay({ ...answered, name: 'Accepted' }, ...stopped, SEND_RESPONSE, start('L', end));
    case 'failure': {
      const resend = state.isReliable ? [] : [start('G', state.resendMs)];
      return stay({ ...answered, name: 'Completed' }, ...stopped, SEND_RESPONSE, ...resend, start('H', end));
    }
  }
}

function refuse(state: InviteServerState): InviteServerStep {
  return stay(state, { kind: 'refuse', why: 'finished' });
}

function whenProceeding(
  state: InviteServerState,
  event: ServerEvent,
  settings: TransactionSettings,
): InviteServerStep {
  switch (event.kind) {
    case 'request':
      return state.hasResponse ? stay(state, SEND_RESPONSE) : stay(state);
    case 'ack':
      // There is no final response to acknowledge.
      return stay(state);
    case 'respond':
      return onAnswer(state, event.status, settings);
    case 'timer':
      if (event.timer !== 'Trying' || state.hasResponse) return stay(state);
      return stay({ ...state, hasResponse: true }, SEND_TRYING);
    case 'transportError':
      return stay(state, DELIVER_TRANSPORT_ERROR);
  }
}

function onCompletedTimer(
  state: InviteServerState,
  timer: TimerName,
  settings: TransactionSettings,
): InviteServerStep {
  if (timer === 'H') return stay({ ...state, name: 'Terminated' }, TERMINATE, DELIVER_TIMEOUT);
  if (timer !== 'G') return stay(state);
  const resendMs = Math.min(state.resendMs * 2, settings.t2Ms);
  return stay({ ...state, resendMs }, SEND_RESPONSE, start('G', resendMs));
}

function whenCompleted(
  state: InviteServerState,
  event: ServerEvent,
  settings: TransactionSettings,
): InviteServerStep {
  switch (event.kind) {
    case 'request':
      return stay(state, SEND_RESPONSE);
    case 'ack':
      if (state.isReliable) return stay({ ...state, name: 'Terminated' }, TERMINATE);
      return stay({ ...state, name: 'Confirmed' }, ...stop('G', 'H'), start('I', settings.t4Ms));
    case 'respond':
      return refuse(state);
    case 'timer':
      return onCompletedTimer(state, event.timer, settings);
    case 'transportError':
      return stay(state, DELIVER_TRANSPORT_ERROR);
  }
}

function whenConfirmed(state: InviteServerState, event: ServerEvent): InviteServerStep {
  switch (event.kind) {
    case 'respond':
      return refuse(state);
    case 'timer':
      return event.timer === 'I' ? stay({ ...state, name: 'Terminated' }, TERMINATE) : stay(state);
    case 'request':
    case 'ack':
    case 'transportError':
      return stay(state);
  }
}

function whenAccepted(state: InviteServerState, event: ServerEvent): InviteServerStep {
  switch (event.kind) {
    case 'request':
      return stay(state);
    case 'ack':
      return stay(state, DELIVER_ACK);
    case 'respond':
      // A proxy forwards every 2xx of a fork, and a dialog retransmits its own (RFC 6026 section 7.1).
      return statusClass(event.status) === 'success' ? stay(state, SEND_RESPONSE) : refuse(state);
    case 'timer':
      return event.timer === 'L' ? stay({ ...state, name: 'Terminated' }, TERMINATE) : stay(state);
    case 'transportError':
      return stay(state, DELIVER_TRANSPORT_ERROR);
  }
}

export function nextInviteServerState(
  state: InviteServerState,
  event: ServerEvent,
  settings: TransactionSettings,
): InviteServerStep {
  switch (state.name) {
    case 'Proceeding':
      return whenProceeding(state, event, settings);
    case 'Completed':
      return whenCompleted(state, event, settings);
    case 'Confirmed':
      return whenConfirmed(state, event);
    case 'Accepted':
      return whenAccepted(state, event);
    case 'Terminated':
      return event.kind === 'respond' ? refuse(state) : stay(state);
  }
}
