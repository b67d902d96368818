/** What the business process and a worker thread say to each other. */
import type { Refusal } from '#cluster/outbound/connector.js';
import type { OutboundPolicy } from '#cluster/outbound/policy.js';
import {
  HisError,
  IdentityError,
  TooLargeError,
  UnreadableListError,
  type HisFailure,
  type Tally,
} from '../his-adapter.js';

/** An error loses its class and its own members between threads. */
interface PackedError {
  readonly message: string;
  readonly failure?: HisFailure;
  readonly isTooLarge?: boolean;
  readonly isUnreadable?: true;
  readonly doubt?: Pick<IdentityError, 'reason' | 'patients'>;
}

export interface TaskRequest {
  readonly kind: 'task';
  readonly id: number;
  readonly name: string;
  readonly input: unknown;
  readonly timeZone: string;
  readonly wallMs: number;
  /** Absent for a task that opens no connection. */
  readonly policy: OutboundPolicy | undefined;
  readonly knowsHolders: boolean;
}

/** What a worker has the main thread look up. A thread could not end while it waited for a name server. */
export type Source = 'addresses' | 'holders';

export type Outcome = { readonly result: unknown } | { readonly error: PackedError };

export type ToWorker =
  | TaskRequest
  | { readonly kind: 'abort'; readonly id: number }
  | { readonly kind: 'found'; readonly id: number; readonly texts: readonly string[] }
  | { readonly kind: 'failed'; readonly id: number; readonly message: string; readonly code?: unknown };

export type FromWorker =
  | ({ readonly kind: 'done'; readonly id: number; readonly tallies: readonly Parameters<Tally>[] } & Outcome)
  /** The traces of a task are numbered from 0. */
  | { readonly kind: 'request'; readonly id: number; readonly type: string; readonly text: string }
  | { readonly kind: 'response'; readonly id: number; readonly index: number; readonly text: string }
  | { readonly kind: 'lookUp'; readonly id: number; readonly source: Source; readonly key: string }
  | { readonly kind: 'refused'; readonly refusal: Refusal };

export function packError(error: unknown): PackedError {
  if (!(error instanceof HisError)) return { message: String(error) };
  return {
    message: error.message,
    failure: error.failure,
    isTooLarge: error instanceof TooLargeError,
    ...(error instanceof UnreadableListError && { isUnreadable: true }),
    ...(error instanceof IdentityError && { doubt: { reason: error.reason, patients: error.patients } }),
  };
}

export function unpackError({ message, failure, isTooLarge, isUnreadable, doubt }: PackedError): Error {
  if (failure === undefined) return new Error(message);
  if (doubt !== undefined) return new IdentityError(doubt.reason, message, doubt.patients);
  if (isUnreadable) return new UnreadableListError(failure, message);
  return new (isTooLarge === true ? TooLargeError : HisError)(failure, message);
}
