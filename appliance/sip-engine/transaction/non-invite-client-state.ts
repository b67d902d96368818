/**
 * Non-INVITE client transaction, for any request except INVITE and ACK (RFC 3261 section 17.1.2). "User" means the
 * transaction user.
 *
 *        sent                    1xx to user                    ┌── 1xx to user
 *      ┌──────────── Trying ────────────────────► Proceeding ◄──┘
 *      │ E: resent    │ │ │                         │ │  ▲  │
 *      └──────────────┘ │ │  2xx-6xx to user        │ │  └──┘ E: resent every T2
 *                       │ └───────────► Completed ◄─┘ │
 *                       │                   │         │
 *                       │ F (timeout), or   │ K       │ F (timeout), or
 *                       │ transport error   ▼         │ transport error
 *                       └────────────► Terminated ◄───┘
 *
 * - Trying: no response yet. Over UDP, timer E retransmits at 0.5, 1.5 and 3.5 s and then every 4 s (T2).
 * - Proceeding: the peer is processing the request. Over UDP it is still retransmitted every T2, because the peer
 *   resends a lost final response only on a retransmission.
 * - Completed: answered. Over UDP, retransmitted responses are absorbed for T4 (timer K); over TCP this state is
 *   skipped.
 * - Terminated: the transaction has ended. Later responses are useless (RFC 4320 section 4.2).
 *
 * Timer F ends the transaction 32 s after the request unless a final response has arrived. These requests cannot be
 * cancelled, since they are answered promptly or not at all.
 */
import {
  DELIVER_RESPONSE,
  DELIVER_TIMEOUT,
  DELIVER_TRANSPORT_ERROR,
  SEND_REQUEST,
  start,
  statusClass,
  stay,
  stop,
  TERMINATE,
  transactionEndMs,
  type ClientEvent,
  type Step,
  type TimerName,
  type TransactionEffect,
  type TransactionSettings,
} from './transaction-step.js';

export type NonInviteClientStateName = 'Trying' | 'Proceeding' | 'Completed' | 'Terminated';

export interface NonInviteClientState {
  readonly machine: 'nonInviteClient';
  readonly name: NonInviteClientStateName;
  readonly isReliable: boolean;
  /** Interval of timer E. */
  readonly resendMs: number;
}

export type NonInviteClientStep = Step<NonInviteClientState>;

export function startNonInviteClient(
  options: { readonly isReliable: boolean },
  settings: TransactionSettings,
): NonInviteClientStep {
  const { isReliable } = options;
  const resendMs = Math.min(settings.t1Ms, settings.t2Ms);
  const state: NonInviteClientState = { machine: 'nonInviteClient', name: 'Trying', isReliable, resendMs };
  const resend = isReliable ? [] : [start('E', resendMs)];
  return stay(state, SEND_REQUEST, ...resend, start('F', transactionEndMs(settings)));
}

function fail(state: NonInviteClientState, deliver: TransactionEffect): NonInviteClientStep {
  return stay({ ...state, name: 'Terminated' }, TERMINATE, deliver);
}

function onResponse(
  state: NonInviteClientState,
  status: number,
  settings: TransactionSettings,
): NonInviteClientStep {
  if (statusClass(status) === 'provisional') return stay({ ...state, name: 'Proceeding' }, DELIVER_RESPONSE);
  if (state.isReliable) return stay({ ...state, name: 'Terminated' }, TERMINATE, DELIVER_RESPONSE);
  const end = start('K', settings.t4Ms);
  return stay({ ...state, name: 'Completed' }, ...stop('E', 'F'), end, DELIVER_RESPONSE);
}

function onTimer(
  state: NonInviteClientState,
  timer: TimerName,
  settings: TransactionSettings,
): NonInviteClientStep {
  if (timer === 'F') return fail(state, DELIVER_TIMEOUT);
  if (timer !== 'E') return stay(state);
  const resendMs = state.name === 'Proceeding' ? settings.t2Ms : Math.min(state.resendMs * 2, settings.t2Ms);
  return stay({ ...state, resendMs }, SEND_REQUEST, start('E', resendMs));
}

function whenWaiting(
  state: NonInviteClientState,
  event: ClientEvent,
  settings: TransactionSettings,
): NonInviteClientStep {
  switch (event.kind) {
    case 'response':
      return onResponse(state, event.status, settings);
    case 'cancel':
      return stay(state);
    case 'timer':
      return onTimer(state, event.timer, settings);
    case 'transportError':
      return fail(state, DELIVER_TRANSPORT_ERROR);
  }
}

export function nextNonInviteClientState(
  state: NonInviteClientState,
  event: ClientEvent,
  settings: TransactionSettings,
): NonInviteClientStep {
  switch (state.name) {
    case 'Trying':
    case 'Proceeding':
      return whenWaiting(state, event, settings);
    case 'Completed': {
      const isEnd = event.kind === 'timer' && event.timer === 'K';
      return isEnd ? stay({ ...state, name: 'Terminated' }, TERMINATE) : stay(state);
    }
    case 'Terminated':
      return stay(state);
  }
}
