/**
 * Sends applications' requests (out-of-dialog, in-dialog and CANCEL) and tracks every outgoing request while its
 * transaction exists. Responses are handled in client-responses.ts.
 */
import type { SipCancelCommand, SipInDialogCommand, SipNewCommand } from '../../control/control-command.js';
import { writeNok, writeRequestEcho, type AnswerIds } from '../../control/control-reply.js';
import { CONTROL_TEXTS, unknownCancelText } from '../../control/control-texts.js';
import type { Dialog } from '../../dialog/dialog.js';
import type { SipMessage } from '../../message/sip-message.js';
import { Deadline } from '../../transaction/deadline.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import {
  findApplicationHeader,
  parseApplicationMessage,
  SEND_FROM,
  type ApplicationMessage,
} from '../application-message.js';
import { buildRequest } from './build-request.js';
import { findInDialogProblem, findNewProblem } from '../check-application-message.js';
import { recordLocalSdp, type ClientAcks, type ClientParts } from './client-acks.js';
import { ClientRequest } from './client-request.js';
import type { DialogKeeper } from '../dialogs/dialog-keeper.js';
import type { DialogRoutes } from '../dialogs/dialog-routes.js';
import { sentMeta, type ClientTx, type EngineApplication, type EngineContext } from '../engine-context.js';
import { tagOf } from '../header-rules.js';
import { makeCancel, parseOwnMessage } from '../message-access.js';
import { cseqNumberOf, timerHeaders, type RequestPlanner } from './request-planner.js';

/**
 * Time to wait for any response before trying the next address, in multiples of T1. A live server sends 100 within 200
 * ms (RFC 3261 17.2.1). Call control abandons an unresponsive trunk that has a backup after 3 s, so the second address
 * must be tried before then.
 */
const FIRST_RESPONSE_TIMEOUT_T1 = 3;

export interface ClientRequestsParts extends ClientParts {
  readonly acks: ClientAcks;
}

export class ClientRequests {
  readonly #context: EngineContext;
  readonly #keeper: DialogKeeper;
  readonly #planner: RequestPlanner;
  readonly #routes: DialogRoutes;
  readonly #acks: ClientAcks;
  readonly #byId = new Map<string, ClientRequest>();
  readonly #byTx = new Map<ClientTx, ClientRequest>();
  /**
   * The request whose transaction is being created. The transaction layer may call back before it returns the
   * transaction.
   */
  #starting: ClientRequest | undefined;
  #onInternalFailure: ((request: ClientRequest, status: 408 | 491 | 503, reason: string) => void) | undefined;

  constructor(parts: ClientRequestsParts) {
    this.#context = parts.context;
    this.#keeper = parts.keeper;
    this.#planner = parts.planner;
    this.#routes = parts.routes;
    this.#acks = parts.acks;
  }

  /** @param onInternalFailure Reports a locally generated failure response to the application (client-responses.ts). */
  connect(
    onInternalFailure: (request: ClientRequest, status: 408 | 491 | 503, reason: string) => void,
  ): void {
    this.#onInternalFailure = onInternalFailure;
  }

  get size(): number {
    return this.#byId.size;
  }

  findByTx(tx: ClientTx): ClientRequest | undefined {
    return this.#byTx.get(tx) ?? this.#starting;
  }

  /** Checks whether the transaction was superseded because its request moved on to another address. */
  isLeft(tx: ClientTx): boolean {
    const request = this.#byTx.get(tx);
    return request !== undefined && request.tx !== tx;
  }

  /** Finds the pending outgoing SUBSCRIBE that a NOTIFY belongs to (RFC 6665 4.4.1). */
  findSubscribe(notify: SipMessage): ClientRequest | undefined {
    for (const request of this.#byTx.values()) {
      const { method, dialog, isFinished, localTag, message } = request;
      const isPending = method === 'SUBSCRIBE' && dialog === undefined && !isFinished;
      const isSame = isPending && message?.callId === notify.callId && localTag === notify.to.tag;
      if (isSame && message.event?.name === notify.event?.name) return request;
    }
    return undefined;
  }

  /** Tracks the request of a restored transaction. */
  adopt(request: ClientRequest, tx: ClientTx): void {
    request.tx = tx;
    request.startedWallMs = this.#context.clock.wallMs();
    this.#byId.set(request.id, request);
    this.#byTx.set(tx, request);
    this.publishInvite(request);
  }

  /**
   * Drops the pending outgoing INVITEs of an address that moved to the partner. They are not cancelled: the partner
   * receives their responses.
   */
  forgetRinging(addressId: string, leftWallMs: number): void {
    for (const [tx, request] of [...this.#byTx]) {
      const isLeft = request.addressId === addressId && request.startedWallMs <= leftWallMs;
      if (isLeft && request.isInvite && request.dialog === undefined && !request.isFinished) tx.abandon();
    }
  }

  /** Returns the IDs of the unfinished requests that an application owns. */
  ownedBy(applicationId: string): readonly string[] {
    const { router } = this.#context;
    return [...this.#byId.values()]
      .filter(({ id, isFinished }) => !isFinished && router.findTransactionOwner(id)?.id === applicationId)
      .map(({ id }) => id);
  }

  /** Routes the response to a pending INVITE to the application that adopted its early dialog. */
  adoptPending(dialog: Dialog, application: EngineApplication): void {
    const request = this.#findPending(dialog);
    if (request === undefined) return;
    request.isAbandoned = false;
    this.#context.router.openTransaction(request.id, application);
  }

  onTerminated(tx: ClientTx): void {
    const request = this.#byTx.get(tx);
    this.#byTx.delete(tx);
    if (request === undefined) return;
    if (request.isInvite) this.#context.publisher.removeInvite(request.addressId, tx.key);
    // A request that was retried on another flow has a new transaction by now.
    if (request.tx !== tx) return;
    this.#byId.delete(request.id);
    this.#context.router.closeTransaction(request.id);
  }

  /** Sends an out-of-dialog request (the `sip` command without a transaction or dialog ID). */
  sendNew(application: EngineApplication, command: SipNewCommand): void {
    const message = parseApplicationMessage(command.text);
    const ids = this.#ids(application, command.id);
    if (message.method === 'ACK') {
      // drachtio-srf sends an ACK for every final response. For a non-2xx, the transaction layer has already sent it
      // (17.1.1.3).
      application.send(writeNok(ids, CONTROL_TEXTS.ackIsAutomatic));
      return;
    }
    const problem = findNewProblem(message);
    if (problem !== undefined) {
      application.send(writeNok(ids, problem));
      return;
    }
    const { routes, settings } = this.#context;
    const { nextHopUri } = command;
    const nextHop = nextHopUri ?? settings.outboundProxy ?? message.uri;
    const from = findApplicationHeader(message, SEND_FROM);
    const flows =
      nextHopUri === undefined
        ? routes.findFlows(nextHop, from)
        : routes.findFlowsBy(nextHop, message.uri, from);
    const send = (found: readonly SipFlow[]): void => {
      this.#sendNewOn(application, ids, message, found, nextHop);
    };
    if (flows instanceof Promise) void flows.then(send);
    else send(flows);
  }

  /** Sends an in-dialog request, including ACK and PRACK. */
  sendInDialog(application: EngineApplication, command: SipInDialogCommand): void {
    const message = parseApplicationMessage(command.text);
    const ids = this.#ids(application, command.id);
    const named = this.#context.dialogs.findById(command.dialogId);
    const dialog = named && message.method === 'PRACK' ? this.#findFork(named, message) : named;
    if (message.method === 'ACK') {
      this.#acks.send(application, ids, dialog, message);
      return;
    }
    if (dialog === undefined) {
      application.send(writeNok(ids, CONTROL_TEXTS.unknownDialog));
      return;
    }
    const problem = findInDialogProblem(message);
    if (problem !== undefined) {
      application.send(writeNok(ids, problem));
      return;
    }
    const send = (): void => {
      this.#routes.withFlow(dialog, (flow) => {
        this.#sendInDialogOn(application, ids, dialog, message, flow);
      });
    };
    if (message.method !== 'BYE') {
      send();
      return;
    }
    this.cancelWithin(dialog);
    // If the callee still answers, the engine must send the ACK: an application that adopted the dialog never saw its
    // INVITE.
    const pending = this.#findPending(dialog);
    if (pending !== undefined) pending.isAbandoned = true;
    this.#keeper.whenAcknowledged(dialog, send);
  }

  cancel(application: EngineApplication, command: SipCancelCommand): void {
    const ids = this.#ids(application, command.id);
    const request = this.#byId.get(command.transactionId);
    const { tx, message, flow } = request ?? {};
    const isPending = request?.isInvite === true && !request.isFinished;
    if (!isPending || tx === undefined || message === undefined || flow === undefined) {
      application.send(writeNok(ids, unknownCancelText(command.transactionId)));
      return;
    }
    const { headers } = parseApplicationMessage(command.text);
    const bytes = makeCancel(
      message,
      headers.filter(({ name }) => name === 'Reason'),
    );
    request.isCancelled = true;
    if (tx.cancel(bytes) === 'tooLate') {
      application.send(writeNok(ids, unknownCancelText(command.transactionId)));
      return;
    }
    this.publishInvite(request);
    const { clock, names } = this.#context;
    const meta = sentMeta(flow, bytes.length, clock.wallMs(), 'local');
    application.send(writeRequestEcho(ids, { meta, transactionId: names.id(), sip: bytes }));
  }

  /**
   * Abandons a request whose application has disconnected. A pending initial INVITE is cancelled so that the callee
   * stops ringing.
   */
  abandon(transactionId: string): void {
    const request = this.#byId.get(transactionId);
    if (request === undefined) return;
    request.isAbandoned = true;
    if (!request.isInvite || request.dialog !== undefined || request.isFinished) return;
    request.isCancelled = true;
    request.tx?.cancel();
  }

  /** Cancels an INVITE without involving the application, after an unusable response (a 200 without a To tag). */
  cancelQuietly(request: ClientRequest): void {
    request.isCancelled = true;
    request.tx?.cancel();
  }

  cancelWithin(dialog: Dialog): void {
    if (dialog.pending.outgoingInvites === 0) return;
    for (const request of this.#byTx.values()) {
      if (request.dialog === dialog && request.isInvite && !request.isFinished) request.tx?.cancel();
    }
  }

  publishAll(): void {
    for (const request of this.#byTx.values()) this.publishInvite(request);
  }

  /**
   * Retries the request on its `fallback` flow or the next address after a connection failure.
   * @returns Whether a retry was started.
   */
  retryElsewhere(request: ClientRequest): boolean {
    const { fallback } = request;
    if (fallback === undefined) return this.tryNextAddress(request);
    request.fallback = undefined;
    return this.#startAgain(request, fallback);
  }

  /** @returns Whether the request was resent to another address. */
  tryNextAddress(request: ClientRequest): boolean {
    const [next, ...others] = request.others;
    if (next === undefined) return false;
    request.others = others;
    if (request.flow !== undefined) this.#context.routes.avoid(request.flow);
    return this.#startAgain(request, next);
  }

  /**
   * Handles requests that were sent on a closed connection and may never have arrived. Those without any response are
   * retried. If there is no alternative flow, the application is notified immediately instead of after the 32 s of
   * timer B or F (RFC 3261 17.1.4).
   */
  onConnectionClosed(connectionId: number): void {
    for (const [tx, request] of [...this.#byTx]) {
      const isOfIt = request.tx === tx && request.flow?.connectionId === connectionId;
      if (!isOfIt || request.hasResponse) continue;
      if (!this.retryElsewhere(request)) this.#onInternalFailure?.(request, 503, 'Service Unavailable');
      tx.abandon();
    }
  }

  /** Finds the outgoing INVITE that an early dialog belongs to. */
  #findPending(dialog: Dialog): ClientRequest | undefined {
    if (dialog.state !== 'early' || dialog.role !== 'uac') return undefined;
    return [...this.#byId.values()].find((request) => request.early.get(dialog.remoteTag) === dialog);
  }

  /** Finds the early dialog whose response a PRACK acknowledges. The dialogs of a forked INVITE share one ID. */
  #findFork(named: Dialog, prack: ApplicationMessage): Dialog {
    const request = this.#findPending(named);
    const rseq = Number.parseInt(findApplicationHeader(prack, 'RAck') ?? '', 10);
    const index = request?.awaitingPrack.findIndex((one) => one.rseq === rseq) ?? -1;
    const [response] = index < 0 ? [] : (request?.awaitingPrack.splice(index, 1) ?? []);
    return (response && request?.early.get(response.tag)) ?? named;
  }

  #ids(application: EngineApplication, requestId: string): AnswerIds {
    return { messageId: application.newMessageId(), requestId };
  }

  #sendNewOn(
    application: EngineApplication,
    ids: AnswerIds,
    message: ApplicationMessage,
    [flow, ...others]: readonly SipFlow[],
    nextHop: string,
  ): void {
    const { identities, names } = this.#context;
    if (flow === undefined) {
      application.send(writeNok(ids, CONTROL_TEXTS.noTransport));
      return;
    }
    if (identities.isOurs(flow.remoteAddress, flow.remotePort)) {
      application.send(writeNok(ids, CONTROL_TEXTS.sendToMyself));
      return;
    }
    const plan = this.#planner.planNew(message, flow);
    const localTag = tagOf(plan.from) ?? '';
    const { addressId } = identities.of(flow);
    const request = new ClientRequest({ id: names.id(), plan, localTag, addressId, dialog: undefined });
    request.others = others;
    this.#sendFor(application, ids, request, this.#planner.chooseFlow(request, flow, nextHop));
  }

  #sendInDialogOn(
    application: EngineApplication,
    ids: AnswerIds,
    dialog: Dialog,
    message: ApplicationMessage,
    flow: SipFlow | undefined,
  ): void {
    if (dialog.isOver || flow === undefined) {
      application.send(
        writeNok(ids, dialog.isOver ? CONTROL_TEXTS.unknownDialog : CONTROL_TEXTS.noTransport),
      );
      return;
    }
    const { names } = this.#context;
    const headers = [...message.headers, ...timerHeaders(dialog, message)];
    const seq = dialog.takeSeq(cseqNumberOf(message));
    const plan = this.#planner.planInDialog(dialog, { ...message, headers }, seq, flow);
    const { localTag, addressId } = dialog;
    const request = new ClientRequest({ id: names.id(), plan, localTag, addressId, dialog });
    this.#keeper.bind(dialog, application);
    if (message.method === 'PRACK') recordLocalSdp(dialog, message);
    const hasGlare = message.method === 'INVITE' && this.#isInviteUnderWay(dialog);
    dialog.pending.count(message.method, 1);
    request.fallback = this.#routes.findContactFlow(dialog, flow);
    if (hasGlare) this.#rejectGlare(application, ids, request, flow);
    else
      this.#sendFor(application, ids, request, this.#planner.chooseFlow(request, flow, dialog.remoteTarget));
  }

  /** RFC 3261 14.1: a new INVITE is not allowed while one is in progress in either direction. */
  #isInviteUnderWay({ pending }: Dialog): boolean {
    return pending.outgoingInvites > 0 || pending.incomingInvite !== undefined;
  }

  /** Gives the application the 491 that the peer would have sent, without sending the request. */
  #rejectGlare(application: EngineApplication, ids: AnswerIds, request: ClientRequest, flow: SipFlow): void {
    const { router, clock } = this.#context;
    const bytes = buildRequest(request.plan, this.#planner.via(request, flow));
    request.flow = flow;
    request.message = parseOwnMessage(bytes);
    router.openTransaction(request.id, application);
    const meta = sentMeta(flow, bytes.length, clock.wallMs(), 'local');
    application.send(writeRequestEcho(ids, { meta, transactionId: request.id, sip: bytes }));
    this.#onInternalFailure?.(request, 491, 'Request Pending');
    router.closeTransaction(request.id);
  }

  #sendFor(application: EngineApplication, ids: AnswerIds, request: ClientRequest, flow: SipFlow): void {
    const { router, clock, records } = this.#context;
    router.openTransaction(request.id, application);
    const bytes = this.#start(request, flow);
    if (bytes === undefined) {
      router.closeTransaction(request.id);
      application.send(writeNok(ids, 'Server error: too many transactions'));
      return;
    }
    const meta = sentMeta(request.flow ?? flow, bytes.length, clock.wallMs(), 'local');
    application.send(writeRequestEcho(ids, { meta, transactionId: request.id, sip: bytes }));
    if (request.isInvite && request.dialog === undefined) records.attempt('application', bytes);
    this.#finishStart(request);
  }

  #startAgain(request: ClientRequest, flow: SipFlow): boolean {
    if (request.isFinished || request.isCancelled) return false;
    request.startFailure = undefined;
    if (this.#start(request, flow) === undefined) return false;
    this.#finishStart(request);
    return true;
  }

  /** Tries the next address if this one does not respond quickly, instead of waiting for timer B. */
  #armAddressFailover(request: ClientRequest, tx: ClientTx): void {
    if (request.others.length === 0) return;
    const { wheel, settings } = this.#context;
    const onDue = new Deadline(() => {
      if (request.tx === tx && !request.hasResponse && this.tryNextAddress(request))
        this.#giveUpTransaction(request, tx);
    });
    wheel.schedule(FIRST_RESPONSE_TIMEOUT_T1 * settings.t1Ms, onDue);
  }

  /**
   * Gives up a superseded transaction. An INVITE is cancelled in case it did arrive, so that the callee stops ringing.
   */
  #giveUpTransaction({ isInvite, addressId }: ClientRequest, tx: ClientTx): void {
    if (isInvite) tx.cancel();
    else tx.abandon();
    this.#context.publisher.removeInvite(addressId, tx.key);
  }

  /** Reports a failure from the initial send, now that the application knows the request. */
  #finishStart(request: ClientRequest): void {
    request.isStarting = false;
    if (request.startFailure === undefined) return;
    if (!this.retryElsewhere(request)) this.#onInternalFailure?.(request, 503, 'Service Unavailable');
  }

  /** @returns The bytes sent, or undefined if the transaction limit is reached. */
  #start(request: ClientRequest, flow: SipFlow): Buffer | undefined {
    const bytes = buildRequest(request.plan, this.#planner.via(request, flow));
    const message = parseOwnMessage(bytes);
    const { layer } = this.#context;
    request.flow = flow;
    request.message = message;
    request.startedWallMs = this.#context.clock.wallMs();
    request.isStarting = true;
    request.hasResponse = false;
    this.#starting = request;
    const result = layer.sendRequest(message, bytes, flow);
    this.#starting = undefined;
    if (result.kind === 'refused') {
      this.#rollBack(request);
      return undefined;
    }
    request.tx = result.transaction;
    this.#byId.set(request.id, request);
    if (!result.transaction.isEnded) this.#byTx.set(result.transaction, request);
    this.publishInvite(request);
    this.#armAddressFailover(request, result.transaction);
    return bytes;
  }

  /**
   * Starts a request that the engine originates and no application sees.
   * @returns The bytes sent, or undefined if the transaction limit is reached.
   */
  startOwn(request: ClientRequest, flow: SipFlow): Buffer | undefined {
    const bytes = this.#start(request, flow);
    if (bytes !== undefined) this.#finishStart(request);
    return bytes;
  }

  /**
   * Rolls back a request that never started, so that its dialog does not wait for it. A retry over UDP is reported as
   * failed instead.
   */
  #rollBack(request: ClientRequest): void {
    if (request.tx !== undefined) return;
    request.isFinished = true;
    request.dialog?.pending.count(request.method, -1);
  }

  /**
   * Replicates a pending initial INVITE to the partner until it is answered. Re-INVITEs are not replicated: the
   * application resends them with a higher CSeq, and the old one would cause glare or end the dialog.
   */
  publishInvite(request: ClientRequest): void {
    const { publisher, layer, router } = this.#context;
    const { tx, flow, addressId } = request;
    const mayRing = request.isInvite && request.dialog === undefined;
    if (!publisher.isActive || !mayRing || tx === undefined || flow === undefined) return;
    const record = layer.exportRecord(tx);
    if (record === undefined) {
      publisher.removeInvite(addressId, tx.key);
      return;
    }
    const appTags = router.findTransactionOwner(request.id)?.tags ?? [];
    const { id: transactionId } = request;
    publisher.putInvite(addressId, { record, flow, transactionId, localTag: '', appTags });
  }
}
