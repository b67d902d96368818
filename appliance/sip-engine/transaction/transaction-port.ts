/**
 * Dependencies of the transaction layer. It accesses messages only through `MessageAccess`, so it depends on no parser,
 * and the network only through `Wire`.
 */
import type { ClientTransaction } from './client-transaction.js';
import type { ServerTransaction } from './server-transaction.js';
import type { KeyFields } from './transaction-key.js';

/** The path of a transaction's messages: a UDP address pair or a connection. */
export interface Flow {
  /** The transport retransmits lost data, so this layer must not. */
  readonly isReliable: boolean;
}

export interface WireSender {
  /** Called for each failure, synchronously or later, even after the transaction has ended. */
  onSendError(error: unknown): void;
}

export interface Wire<F extends Flow> {
  /** Does not block. An exception is treated like an error reported to `sender`. */
  send(bytes: Buffer, flow: F, sender: WireSender): void;
}

/** Message operations. None of them may retain its arguments. */
export interface MessageAccess<M> {
  keyFields(message: M): KeyFields;
  statusOf(response: M): number;
  /** Parses a request or response that this layer stored as bytes. */
  parse(bytes: Buffer): M;
  /** Builds the ACK for a non-2xx final response (RFC 3261 section 17.1.1.3). */
  makeAck(request: M, response: M): Buffer;
  /** Builds the CANCEL for an INVITE (RFC 3261 section 9.1). */
  makeCancel(request: M): Buffer;
  /** Builds a 100 without a To tag (RFC 3261 section 8.2.6.1). */
  makeTrying(request: M): Buffer;
}

export type Transaction<M, F extends Flow> = ClientTransaction<M, F> | ServerTransaction<M, F>;

/**
 * The transaction user: dialogs, proxy and registrar. Callbacks are synchronous and may re-enter the layer. Their
 * exceptions are caught and passed to `onUserError`, so other transactions are unaffected.
 *
 * Each client transaction reports exactly one of a final response, a timeout or a transport error. There are two
 * exceptions: every further 2xx to an INVITE (retransmitted or forked) is delivered, and a transport error after an
 * error response means that the ACK could not be sent.
 */
export interface TransactionUser<M, F extends Flow> {
  /** A new request other than ACK or CANCEL. It must be answered with `transaction.respond`. */
  onRequest(transaction: ServerTransaction<M, F>, request: M): void;
  /**
   * A CANCEL. Answer it with `cancel.respond`: 481 if `invite` is undefined, otherwise 200. An INVITE without a final
   * response must get 487 (RFC 3261 section 9.2).
   */
  onCancel(cancel: ServerTransaction<M, F>, request: M, invite: ServerTransaction<M, F> | undefined): void;
  /** An ACK that matches an INVITE answered with 2xx. It comes from an old client, or a proxy that kept the branch. */
  onAck(invite: ServerTransaction<M, F>, ack: M): void;
  /** An ACK without a transaction: the normal ACK for a 2xx, which has its own branch, or a late one. */
  onStrayAck(ack: M, flow: F): void;
  onResponse(transaction: ClientTransaction<M, F>, response: M): void;
  /**
   * A response without a transaction: a retransmitted 2xx, a 2xx after another branch's rejection, or a response to a
   * failed node's request. Drop it unless it is for an INVITE (RFC 4320 section 4.2).
   */
  onStrayResponse(response: M, flow: F): void;
  /**
   * The transaction has timed out and ended. Client: no final response arrived. Server: the ACK for an error response
   * did not arrive, or the request was not answered before its client gave up.
   */
  onTimeout(transaction: Transaction<M, F>): void;
  /**
   * Client: the request could not be sent and the transaction has ended. Server: a response could not be sent, and the
   * transaction continues unless it has already ended (RFC 6026 section 8.8); this may be called several times.
   */
  onTransportError(transaction: Transaction<M, F>, error: unknown): void;
  /** Called once, after all other callbacks. The transaction is removed and its replicated records may be deleted. */
  onTerminated?(transaction: Transaction<M, F>): void;
}
