/** An outgoing request, sent for an application or by the engine itself. It lives until its transaction terminates. */
import type { Dialog } from '../../dialog/dialog.js';
import type { SipMessage } from '../../message/sip-message.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import type { RequestPlan } from './build-request.js';
import type { ClientTx } from '../engine-context.js';

/** Receives the outcome of a request that the engine originated. */
export type OwnRequestCallback = (status: number, response: SipMessage | undefined) => void;

export interface ClientRequestOptions {
  /** The ID that applications use. */
  readonly id: string;
  readonly plan: RequestPlan;
  readonly localTag: string;
  readonly addressId: string;
  readonly dialog: Dialog | undefined;
  readonly watcher?: OwnRequestCallback | undefined;
}

export class ClientRequest {
  readonly id: string;
  readonly plan: RequestPlan;
  readonly localTag: string;
  readonly addressId: string;
  /** The dialog it is sent in. Undefined for a dialog-creating or out-of-dialog request. */
  readonly dialog: Dialog | undefined;
  readonly watcher: OwnRequestCallback | undefined;
  tx: ClientTx | undefined;
  /** The flow it was sent on. */
  flow: SipFlow | undefined;
  /** The message as sent. */
  message: SipMessage | undefined;
  /**
   * Flow to try if the connection fails: UDP for a request that was moved to TCP because of its size (RFC 3261 18.1.1),
   * or the Contact.
   */
  fallback: SipFlow | undefined;
  /**
   * Flows to the target's remaining addresses, tried if the current one does not respond or is unavailable (RFC 3263
   * 4.3).
   */
  others: readonly SipFlow[] = [];
  startedWallMs = 0;
  /** The early dialogs created by provisional responses, and the last RSeq of each, keyed by remote tag. */
  readonly early = new Map<string, Dialog>();
  readonly lastRSeq = new Map<string, number>();
  /** The reliable provisional responses that the application has not acknowledged yet, oldest first. */
  readonly awaitingPrack: { readonly rseq: number; readonly tag: string }[] = [];
  /** The dialog confirmed by the first 2xx. */
  answered: Dialog | undefined;
  isCancelled = false;
  /** The response is no longer wanted, for example because the application has disconnected. */
  isAbandoned = false;
  /** The latest attempt has received a response, so it reached the peer. */
  hasResponse = false;
  /** A final response, received or locally generated, has been reported. */
  isFinished = false;
  /**
   * True during the initial send. A failure in that time is reported only after the application has been told the
   * transaction ID.
   */
  isStarting = false;
  startFailure: 'transport' | undefined;

  constructor(options: ClientRequestOptions) {
    this.id = options.id;
    this.plan = options.plan;
    this.localTag = options.localTag;
    this.addressId = options.addressId;
    this.dialog = options.dialog;
    this.watcher = options.watcher;
  }

  get method(): string {
    return this.plan.method;
  }

  get isInvite(): boolean {
    return this.plan.method === 'INVITE';
  }

  /** True if a 2xx to this request creates a dialog. */
  get formsDialog(): boolean {
    const { method } = this.plan;
    return this.dialog === undefined && (method === 'INVITE' || method === 'SUBSCRIBE');
  }
}
