/**
 * Handles the outcome of outgoing requests: provisional and final responses, timeouts and retransmitted 2xx. Results go
 * to the application that sent the request. If it has disconnected, the engine ends the dialog itself.
 */
import { writeDialogMessage, type WireMeta } from '../../control/control-reply.js';
import type { Dialog } from '../../dialog/dialog.js';
import { startTimer } from '../../dialog/session-timer.js';
import { canonicalText } from '../../message/canonical-text.js';
import type { SipMessage } from '../../message/sip-message.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { arrivalMeta, type Arrival, type ClientTx, type EngineContext } from '../engine-context.js';
import { buildResponse } from '../uas/build-response.js';
import type { ClientAcks } from './client-acks.js';
import type { ClientRequest } from './client-request.js';
import type { ClientRequests } from './client-requests.js';
import type { DialogKeeper } from '../dialogs/dialog-keeper.js';
import type { EngineRequests } from './engine-requests.js';
import {
  findDescription,
  learnFromResponse,
  makeNotifiedDialog,
  makeUacDialog,
  refreshTarget,
} from '../dialogs/make-dialog.js';
import { parseOwnMessage } from '../message-access.js';
import { Deadline } from '../../transaction/deadline.js';
import { NotSentError } from '../../transport/transport-port.js';

const NO_APPLICATION = {
  cause: 480,
  text: 'Application disconnected',
  record: 'system-initiated-termination',
} as const;

/** By this time the peer has given up and sent a BYE if it could (RFC 3261 13.3.1.4). */
const NOT_ACKNOWLEDGED = { cause: 200, text: 'ACK timeout', record: 'ack-timeout' } as const;

/** Custom reason phrase that lets an application distinguish an untrusted certificate from an unreachable server. */
const UNTRUSTED = 'Certificate Not Trusted';

const CREDENTIALS = ['Authorization', 'Proxy-Authorization'];

function isSuccess(status: number): boolean {
  return status >= 200 && status < 300;
}

function phraseOf(error: unknown): string {
  const isUntrusted = error instanceof NotSentError && error.reason === 'untrusted';
  return isUntrusted ? UNTRUSTED : 'Service Unavailable';
}

export interface ClientResponsesParts {
  readonly context: EngineContext;
  readonly keeper: DialogKeeper;
  readonly clients: ClientRequests;
  readonly acks: ClientAcks;
  readonly own: EngineRequests;
}

export class ClientResponses {
  readonly #context: EngineContext;
  readonly #keeper: DialogKeeper;
  readonly #clients: ClientRequests;
  readonly #acks: ClientAcks;
  readonly #own: EngineRequests;

  constructor({ context, keeper, clients, acks, own }: ClientResponsesParts) {
    this.#context = context;
    this.#keeper = keeper;
    this.#clients = clients;
    this.#acks = acks;
    this.#own = own;
    clients.connect((request, status, reason) => {
      this.#failInternally(request, status, reason);
    });
  }

  onResponse(tx: ClientTx, response: SipMessage, arrival: Arrival): void {
    const request = this.#clients.findByTx(tx);
    if (request === undefined) return;
    const { status } = response;
    if (this.#clients.isLeft(tx)) {
      if (request.isInvite && isSuccess(status)) this.#onLateSuccess(request, response, arrival);
      return;
    }
    request.hasResponse = true;
    if (this.#failOverOn503(request, status)) return;
    if (request.isInvite && isSuccess(status)) this.#onInviteSuccess(request, response, arrival);
    else if (request.isFinished) return;
    else if (status < 200) this.#onProvisional(request, response, arrival);
    else this.#onFinal(request, response, arrival);
    // Update the INVITE record after publishing its dialog, so that the partner always has at least one of the two.
    if (status >= 200) this.#clients.publishInvite(request);
  }

  /**
   * Handles a 2xx whose transaction has ended. Its ACK was lost, or was never sent because the transaction ended with
   * its connection or with the partner that sent the INVITE. Without an ACK the peer hangs up after 32 s (RFC 3261
   * 13.2.2.4, 14.2).
   */
  onStray(response: SipMessage): void {
    const dialog = this.#context.dialogs.findOfResponse(response);
    const { method, number } = response.cseq;
    if (dialog === undefined || !isSuccess(response.status) || method !== 'INVITE') return;
    const { lastAck, unacknowledged } = dialog.pending;
    if (lastAck?.seq === number) this.#acks.repeat(dialog, number);
    else if (dialog.state !== 'early' && unacknowledged === undefined)
      this.#acks.acknowledgeOwn(dialog, number);
  }

  /** Creates the dialog from a NOTIFY that arrives before the response to its SUBSCRIBE (RFC 6665 4.1.2.4). */
  onNotify(notify: SipMessage, arrival: Arrival): void {
    const { dialogs, router, settings, clock } = this.#context;
    if (notify.to.tag === undefined || dialogs.findOfRequest(notify) !== undefined) return;
    const request = this.#clients.findSubscribe(notify);
    const sent = request?.message;
    if (request === undefined || sent === undefined) return;
    const owner = router.findTransactionOwner(request.id);
    if (owner === undefined) return;
    const dialog = makeNotifiedDialog({
      request: sent,
      notify,
      flow: arrival.flow,
      addressId: request.addressId,
      natDetection: settings.natDetection,
      appTags: owner.tags,
      wallMs: clock.wallMs(),
    });
    this.#keeper.add(dialog, owner);
    this.#keeper.setExpiry(dialog, expiresOf(sent));
  }

  onTimeout(tx: ClientTx): void {
    const request = this.#clients.findByTx(tx);
    if (request !== undefined && !this.#clients.isLeft(tx))
      this.#failInternally(request, 408, 'Request Timeout');
  }

  onTransportError(tx: ClientTx, error: unknown): void {
    const request = this.#clients.findByTx(tx);
    if (request === undefined || request.isFinished || this.#clients.isLeft(tx)) return;
    if (request.isStarting) request.startFailure = 'transport';
    else if (!this.#clients.retryElsewhere(request)) this.#failInternally(request, 503, phraseOf(error));
  }

  #onProvisional(request: ClientRequest, response: SipMessage, arrival: Arrival): void {
    if (request.watcher !== undefined) return;
    const tag = response.to.tag;
    const makesDialog = request.formsDialog && request.isInvite && response.status > 100;
    if (tag !== undefined && makesDialog) this.#ensureEarly(request, response, tag, arrival);
    if (!this.#isNextReliable(request, response, tag ?? '')) return;
    this.#clients.publishInvite(request);
    const dialog = request.dialog ?? (tag === undefined ? undefined : request.early.get(tag));
    this.#deliver(request, response, arrival, dialog?.id ?? '');
  }

  /** RFC 3262 4: duplicate and out-of-order reliable responses are not delivered. The peer retransmits as needed. */
  #isNextReliable(request: ClientRequest, response: SipMessage, tag: string): boolean {
    const { rseq } = response;
    if (rseq === undefined || !response.require.includes('100rel')) return true;
    const last = request.lastRSeq.get(tag);
    if (last !== undefined && rseq !== last + 1) return false;
    request.lastRSeq.set(tag, rseq);
    request.awaitingPrack.push({ rseq, tag });
    return true;
  }

  #ensureEarly(request: ClientRequest, response: SipMessage, tag: string, arrival: Arrival): Dialog {
    const known = request.early.get(tag);
    if (known !== undefined) {
      // The route set and target come from the response that created the dialog, until the 2xx (RFC 3261 12.1.2,
      // 13.2.2.4).
      known.remoteSdp = findDescription(response) ?? known.remoteSdp;
      return known;
    }
    const dialog = this.#makeDialog(request, response, arrival, 'early');
    request.early.set(tag, dialog);
    this.#keeper.publish(dialog);
    return dialog;
  }

  #makeDialog(
    request: ClientRequest,
    response: SipMessage,
    arrival: Arrival,
    state: 'early' | 'confirmedNoAck' | 'confirmed',
  ): Dialog {
    const { clock, settings, router } = this.#context;
    const owner = router.findTransactionOwner(request.id);
    const sent = request.message;
    if (sent === undefined) throw new Error('the client request has no SIP message');
    const dialog = makeUacDialog({
      request: sent,
      response,
      state,
      addressId: request.addressId,
      flow: arrival.flow,
      natDetection: settings.natDetection,
      appTags: owner?.tags ?? [],
      wallMs: clock.wallMs(),
    });
    this.#keeper.add(dialog, owner);
    return dialog;
  }

  #onInviteSuccess(request: ClientRequest, response: SipMessage, arrival: Arrival): void {
    if (request.dialog !== undefined) this.#onReinviteSuccess(request, request.dialog, response, arrival);
    else if (response.to.tag === undefined) this.#onTaglessSuccess(request, response, arrival);
    else this.#onFirstSuccess(request, response, arrival, response.to.tag);
  }

  #onReinviteSuccess(request: ClientRequest, dialog: Dialog, response: SipMessage, arrival: Arrival): void {
    const seq = request.plan.cseq;
    if (request.isFinished) {
      this.#acks.repeat(dialog, seq);
      return;
    }
    this.#finish(request);
    if (dialog.isOver) {
      // The 2xx crossed a BYE. The application cannot send an ACK in a terminated dialog, so the engine does (RFC 5407
      // 3.1.3).
      this.#deliver(request, response, arrival, dialog.id);
      this.#acks.acknowledgeOwn(dialog, seq);
      return;
    }
    dialog.inviteSeq = seq;
    refreshTarget(dialog, response, arrival.flow, this.#context.settings.natDetection);
    this.#learnSession(request, dialog, response);
    this.#awaitAck(request, dialog, seq);
    this.#keeper.publish(dialog);
    if (request.watcher !== undefined) request.watcher(response.status, response);
    else this.#deliverOrAcknowledge(request, dialog, response, arrival, seq);
  }

  #onFirstSuccess(request: ClientRequest, response: SipMessage, arrival: Arrival, tag: string): void {
    const seq = request.plan.cseq;
    const { answered } = request;
    if (answered?.remoteTag === tag) {
      this.#onRepeatedSuccess(request, answered, seq);
      return;
    }
    const dialog = request.early.get(tag) ?? this.#makeDialog(request, response, arrival, 'confirmedNoAck');
    // The phone may have reconnected while it was ringing.
    dialog.flow = arrival.flow;
    learnFromResponse(dialog, response, this.#context.settings.natDetection);
    dialog.state = 'confirmedNoAck';
    request.early.delete(tag);
    this.#awaitAck(request, dialog, seq);
    if (answered !== undefined) {
      this.#endFork(dialog, seq);
      return;
    }
    request.answered = dialog;
    this.#finish(request);
    for (const other of request.early.values()) this.#keeper.end(other);
    request.early.clear();
    // Forked early dialogs share an ID. Make it refer to the answered one.
    this.#keeper.add(dialog, this.#context.router.findTransactionOwner(request.id));
    this.#startSessionTimer(dialog, response);
    if (lacksContact(response)) dialog.pending.byeAfterAck = 'no Contact in the response';
    if (request.isCancelled) dialog.pending.byeAfterAck = 'call was canceled';
    this.#keeper.publish(dialog);
    this.#context.records.start('network', 'uac', response);
    this.#deliverOrAcknowledge(request, dialog, response, arrival, seq);
  }

  /**
   * Handles a retransmitted 2xx whose ACK was lost or never sent. If the application has disconnected, the engine must
   * send it (13.2.2.4).
   */
  #onRepeatedSuccess(request: ClientRequest, dialog: Dialog, seq: number): void {
    const isLeft = this.#context.router.findTransactionOwner(request.id) === undefined;
    if (dialog.pending.unacknowledged === undefined || !isLeft) {
      this.#acks.repeat(dialog, seq);
      return;
    }
    this.#acks.acknowledgeOwn(dialog, seq);
    this.#keeper.endByEngine(dialog, NO_APPLICATION);
  }

  /**
   * Fails over to the next address on a 503. After ringing, the 503 comes from the callee and is final (RFC 3263 4.3).
   */
  #failOverOn503(request: ClientRequest, status: number): boolean {
    return status === 503 && request.early.size === 0 && this.#clients.tryNextAddress(request);
  }

  /** Ends a call that was answered at an address already abandoned for the next one. */
  #onLateSuccess(request: ClientRequest, response: SipMessage, arrival: Arrival): void {
    if (response.to.tag === undefined) return;
    this.#endFork(this.#makeDialog(request, response, arrival, 'confirmedNoAck'), request.plan.cseq);
  }

  /** Acknowledges and hangs up an additional answered branch of a fork (RFC 3261 13.2.2.4). */
  #endFork(dialog: Dialog, seq: number): void {
    this.#acks.acknowledgeOwn(dialog, seq);
    this.#own.sendBye(dialog, 'SIP;cause=200;text="Call completed elsewhere"');
    this.#keeper.end(dialog);
  }

  /**
   * Handles a 200 without a To tag, which creates no dialog and so cannot be acknowledged or ended with a BYE. The
   * application receives the response and the peer gets a CANCEL, as in drachtio-server.
   */
  #onTaglessSuccess(request: ClientRequest, response: SipMessage, arrival: Arrival): void {
    if (request.isFinished) return;
    this.#deliver(request, response, arrival, '');
    this.#finish(request);
    this.#clients.cancelQuietly(request);
  }

  #awaitAck(request: ClientRequest, dialog: Dialog, seq: number): void {
    const { headers } = request.plan;
    dialog.pending.credentials = headers.filter(({ name }) => CREDENTIALS.includes(name));
    const { wheel, settings, names } = this.#context;
    const onDue = new Deadline(() => {
      this.#onUnacknowledged(dialog, seq);
    });
    const deadline = wheel.schedule(64 * settings.t1Ms, onDue);
    dialog.pending.acknowledge();
    dialog.pending.unacknowledged = { seq, transactionId: names.id(), deadline };
  }

  /** Ends a dialog whose application never sent the ACK because it disconnected or lost the call. */
  #onUnacknowledged(dialog: Dialog, seq: number): void {
    if (dialog.isOver || dialog.pending.unacknowledged?.seq !== seq) return;
    this.#acks.acknowledgeOwn(dialog, seq);
    this.#keeper.endByEngine(dialog, NOT_ACKNOWLEDGED);
  }

  #deliverOrAcknowledge(
    request: ClientRequest,
    dialog: Dialog,
    response: SipMessage,
    arrival: Arrival,
    seq: number,
  ): void {
    const isDelivered = !request.isAbandoned && this.#deliver(request, response, arrival, dialog.id);
    if (isDelivered) return;
    this.#acks.acknowledgeOwn(dialog, seq);
    if (request.dialog !== undefined) return;
    this.#keeper.endByEngine(dialog, NO_APPLICATION);
  }

  #onFinal(request: ClientRequest, response: SipMessage, arrival: Arrival): void {
    const { status } = response;
    this.#finish(request);
    const dialog = this.#dialogAfterFinal(request, response, arrival);
    if (dialog !== undefined && request.method === 'SUBSCRIBE' && isSuccess(status))
      this.#keeper.setExpiry(dialog, expiresOf(response) ?? expiresOf(request.message));
    if (request.watcher !== undefined) request.watcher(status, response);
    else if (!this.#deliver(request, response, arrival, dialog?.id ?? ''))
      this.#endUndelivered(request, dialog);
    this.#endAfterFinal(request, status);
  }

  /**
   * Ends a new subscription that no application received. Its NOTIFYs then get 481, which makes the notifier end it
   * (RFC 6665 4.1.3).
   */
  #endUndelivered(request: ClientRequest, made: Dialog | undefined): void {
    if (made !== undefined && request.dialog === undefined) this.#keeper.end(made);
  }

  /** Returns the dialog that the final response belongs to or creates. */
  #dialogAfterFinal(request: ClientRequest, response: SipMessage, arrival: Arrival): Dialog | undefined {
    const { dialog } = request;
    if (dialog !== undefined) {
      if (isSuccess(response.status)) this.#onInDialogSuccess(request, dialog, response, arrival);
      return dialog;
    }
    if (request.isInvite) {
      this.#endEarly(request, response);
      return undefined;
    }
    const makesDialog = request.formsDialog && isSuccess(response.status) && response.to.tag !== undefined;
    if (!makesDialog) return undefined;
    // An earlier NOTIFY may already have created the dialog (RFC 6665 4.1.2.4).
    const known = this.#context.dialogs.findOfResponse(response);
    const made = known ?? this.#makeDialog(request, response, arrival, 'confirmed');
    this.#keeper.publish(made);
    return made;
  }

  #onInDialogSuccess(request: ClientRequest, dialog: Dialog, response: SipMessage, arrival: Arrival): void {
    if (request.method !== 'UPDATE') return;
    refreshTarget(dialog, response, arrival.flow, this.#context.settings.natDetection);
    this.#learnSession(request, dialog, response);
    this.#keeper.publish(dialog);
  }

  #endEarly(request: ClientRequest, response: SipMessage): void {
    for (const dialog of request.early.values()) this.#keeper.end(dialog);
    request.early.clear();
    const reason = request.isCancelled ? 'call-canceled' : 'call-rejected';
    this.#context.records.stop('network', reason, response);
  }

  /** Ends the dialog if the outcome of an in-dialog request requires it (RFC 3261 12.2.1.2, RFC 6665 4.4.1). */
  #endAfterFinal(request: ClientRequest, status: number): void {
    const { dialog, method } = request;
    if (dialog === undefined || dialog.isOver) return;
    const isChallenge = status === 401 || status === 407;
    if (method === 'BYE' && !isChallenge) {
      this.#context.records.stop('application', 'normal-release', request.message ?? new Uint8Array());
      this.#keeper.end(dialog);
    }
    if (dialog.kind === 'SUBSCRIBE' && !isChallenge && endsSubscription(request, status))
      this.#keeper.end(dialog);
  }

  #finish(request: ClientRequest): void {
    request.isFinished = true;
    const { dialog } = request;
    if (dialog === undefined) return;
    dialog.pending.count(request.method, -1);
  }

  #learnSession(request: ClientRequest, dialog: Dialog, response: SipMessage): void {
    const { body } = request.plan;
    const description = findDescription(response);
    if (description !== undefined) dialog.remoteSdp = description;
    const sent = request.message;
    const local = sent === undefined || body.length === 0 ? undefined : findDescription(sent);
    if (local !== undefined) dialog.localSdp = local;
    if (request.watcher === undefined) this.#startSessionTimer(dialog, response);
  }

  /**
   * Starts the session timer as UAC, where `refresher=uac` means the engine. A 2xx without Session-Expires stops the
   * timer (RFC 4028 7.2).
   */
  #startSessionTimer(dialog: Dialog, response: SipMessage): void {
    const { sessionExpires } = response;
    if (sessionExpires === undefined) {
      this.#keeper.setSessionTimer(dialog, undefined);
      return;
    }
    const { interval, refresher } = sessionExpires;
    const isRefresher = (refresher ?? 'uac') === 'uac';
    this.#keeper.setSessionTimer(dialog, startTimer(interval, isRefresher, this.#context.clock.wallMs()));
  }

  /** @returns Whether the response was delivered to an application. */
  #deliver(request: ClientRequest, response: SipMessage, arrival: Arrival, dialogId: string): boolean {
    return this.#send(request, arrivalMeta(arrival), canonicalText(response), dialogId);
  }

  #send(request: ClientRequest, meta: WireMeta, sip: Uint8Array, dialogId: string): boolean {
    const owner = this.#context.router.findTransactionOwner(request.id);
    if (owner === undefined) return false;
    const notice = { meta, transactionId: request.id, dialogId, sip };
    return owner.send(writeDialogMessage(owner.newMessageId(), notice)) === 'taken';
  }

  /** Gives the application a locally generated response when the request timed out or could not be sent. */
  #failInternally(request: ClientRequest, status: 408 | 491 | 503, reason: string): void {
    if (request.isFinished) return;
    this.#finish(request);
    const { message, dialog } = request;
    if (message === undefined) return;
    const bytes = buildResponse({ request: message, status, reason, toTag: undefined });
    const response = parseOwnMessage(bytes);
    if (dialog === undefined && request.isInvite) this.#endEarly(request, response);
    const meta = {
      source: 'network',
      bytes: 0,
      protocol: request.flow?.protocol ?? 'unknown',
      address: '',
      port: 0,
    } as const;
    if (request.watcher !== undefined) request.watcher(status, undefined);
    else this.#send(request, { ...meta, atMs: this.#context.clock.wallMs() }, bytes, dialog?.id ?? '');
    this.#endAfterFinal(request, status);
    if (request.method === 'BYE' && status === 503) this.#own.repeatBye(request);
  }
}

/** A subscription ends with its final NOTIFY, or when the peer responds 481 or times out (RFC 6665 4.1.2.2, 4.2.2). */
function endsSubscription(request: ClientRequest, status: number): boolean {
  const { method } = request;
  if (method === 'NOTIFY' && isFinalNotify(request)) return true;
  return (method === 'NOTIFY' || method === 'SUBSCRIBE') && (status === 481 || status === 408);
}

/** Ignores an invalid Expires, which the application may have supplied. */
function expiresOf(message: SipMessage | undefined): number | undefined {
  return ignoringSyntax(() => message?.expires);
}

function lacksContact(response: SipMessage): boolean {
  return response.header('Contact') === undefined;
}

function isFinalNotify(request: ClientRequest): boolean {
  const state = request.plan.headers.find(({ name }) => name === 'Subscription-State')?.value ?? '';
  return state.trimStart().toLowerCase().startsWith('terminated');
}
