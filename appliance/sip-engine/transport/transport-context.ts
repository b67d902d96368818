/** State shared by all parts of one transport layer. */
import type { Clock } from '#cluster/base/clock.js';
import type { WireSender } from '../transaction/transaction-port.js';
import type { LimitedLog } from '../observability/limited-log.js';
import type { SipFlow } from './sip-flow.js';
import type { SourceGuard } from './source-guard.js';
import type { SourceProblems } from './source-problems.js';
import type { TransportMeter } from './transport-meter.js';
import {
  NotOwnerError,
  NotSentError,
  type AddressGate,
  type NotSentReason,
  type TransportLimits,
} from './transport-port.js';

export interface TransportContext {
  readonly clock: Clock;
  readonly log: LimitedLog;
  readonly limits: TransportLimits;
  readonly gate: AddressGate;
  /** The machine's actual addresses. The gate may learn of a loss later than the kernel. */
  readonly interfaces: AddressGate;
  readonly guard: SourceGuard;
  readonly meter: TransportMeter;
  readonly problems: SourceProblems;
  /** Delivers a message to the transport's user. Never throws. */
  readonly deliver: (bytes: Buffer, flow: SipFlow, problem?: string) => void;
}

export interface NotSent {
  readonly flow: SipFlow;
  readonly sender: WireSender;
  readonly reason: NotSentReason;
  readonly cause?: unknown;
}

/** Counts a send failure and reports it to the sender. Exceptions from the sender are caught. */
export function reportNotSent(
  { meter, log }: TransportContext,
  { flow, sender, reason, cause }: NotSent,
): void {
  meter.notSent(reason);
  const error =
    reason === 'notOwner' ? new NotOwnerError(flow, cause) : new NotSentError(reason, flow, cause);
  try {
    sender.onSendError(error);
  } catch (failure) {
    meter.handlerFailed();
    log.write('error', { err: failure }, 'send error handler failed');
  }
}

/** Linux errors for a source address that has left the machine. They occur before the destination is considered. */
const SOURCE_GONE = new Set(['ENETUNREACH', 'EADDRNOTAVAIL', 'EINVAL']);

/** Classifies a system error as a lost local address or an ordinary failure. */
export function reasonOf({ gate, interfaces }: TransportContext, flow: SipFlow, cause: Error): NotSentReason {
  const isSourceGone = 'code' in cause && SOURCE_GONE.has(String(cause.code));
  const isOwned = gate.isOwned(flow.localAddress) && interfaces.isOwned(flow.localAddress);
  return isSourceGone && !isOwned ? 'notOwner' : 'failed';
}
