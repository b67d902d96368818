/** An incoming request that an application must answer. It lives as long as its transaction. */
import type { RouteCriteria } from '../../control/application-router.js';
import type { WireMeta } from '../../control/control-reply.js';
import type { Dialog } from '../../dialog/dialog.js';
import type { SipMessage } from '../../message/sip-message.js';
import type { WheelTimer } from '../../transaction/timer-wheel.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import type { ServerTx } from '../engine-context.js';
import type { ReliableProvisionals } from './reliable-provisionals.js';

/** The proxy that handles a request instead of an application (proxy/). */
export interface RequestProxy {
  /** @param cancel The CANCEL as received. */
  cancel(cancel: SipMessage): void;
}

export interface ServerRequestOptions {
  /** The ID that applications use. */
  readonly id: string;
  readonly tx: ServerTx;
  readonly message: SipMessage;
  /** The actual source. Responses follow the Via instead. */
  readonly source: SipFlow;
  readonly meta: WireMeta;
  readonly addressId: string;
  readonly localTag: string;
  readonly dialog?: Dialog;
  /** Relayed by the partner's engine because its application did not respond. */
  readonly isRelayed?: boolean;
}

export class ServerRequest {
  readonly id: string;
  readonly tx: ServerTx;
  readonly method: string;
  /** The request was not in a dialog when it arrived. */
  readonly isNew: boolean;
  readonly source: SipFlow;
  readonly meta: WireMeta;
  readonly addressId: string;
  readonly isRelayed: boolean;
  /** To tag of our responses. An application may replace it before the first one. */
  localTag: string;
  dialog: Dialog | undefined;
  /** A final response has been chosen, and no other may be sent. */
  isAnswered = false;
  /** Every target of its fallback route has failed, so it is back with this engine's applications. */
  isReturned = false;
  /** It has returned because too many calls were ringing at the targets, and is sent there once one has stopped. */
  awaitsLine = false;
  /** The partner did not confirm in time that it has stored the INVITE, so a takeover may miss it. */
  isUnreplicated = false;
  /** A CDR attempt was emitted and still needs its stop event. */
  isRecorded = false;
  /** Set for an INVITE once a reliable provisional response has been sent. */
  reliable: ReliableProvisionals | undefined;
  /** An UPDATE in the early dialog, which the application answers under this request's ID. */
  pendingUpdate: ServerRequest | undefined;
  /** The authenticated user of a REGISTER. */
  user: string | undefined;
  /** Routing criteria, used while the request can still go to another application. */
  wanted: RouteCriteria | undefined;
  /** Set for a proxied request. It counts as settled because its targets answer it. */
  proxy: RequestProxy | undefined;
  /**
   * Runs while the request has no application or, with a fallback route, while a response from the application is due.
   */
  deadline: WheelTimer | undefined;
  /** Monotonic time since which no application has responded. Undefined once one has. */
  silentSinceMs: number | undefined;
  #message: SipMessage | undefined;

  constructor(options: ServerRequestOptions) {
    this.id = options.id;
    this.tx = options.tx;
    this.method = options.message.method;
    this.isNew = options.dialog === undefined;
    this.source = options.source;
    this.meta = options.meta;
    this.addressId = options.addressId;
    this.localTag = options.localTag;
    this.dialog = options.dialog;
    this.isRelayed = options.isRelayed ?? false;
    this.#message = options.message;
  }

  /** Undefined after the final response, when only the response bytes are still needed. */
  get message(): SipMessage | undefined {
    return this.#message;
  }

  /** Records that an application has responded. */
  onApplicationResponded(): void {
    this.silentSinceMs = undefined;
    this.deadline?.cancel();
  }

  /** Ensures that no other final response is sent. */
  settle(): void {
    this.isAnswered = true;
    this.deadline?.cancel();
    this.reliable?.stop();
  }

  forgetMessage(): void {
    this.#message = undefined;
  }
}
