/**
 * Requests from the network on their way to an application: new ones (new-requests.ts), those in dialogs
 * (dialog-requests.ts), CANCEL. What applications answer is in server-answers.ts.
 *
 * Invariant: each request gets a final response within `pendingInviteMs` after its last application is gone.
 */
import type { FallbackCommand } from '../../control/control-command.js';
import { writeDialogMessage, writeNok, writeOk } from '../../control/control-reply.js';
import { CONTROL_TEXTS } from '../../control/control-texts.js';
import type { Dialog } from '../../dialog/dialog.js';
import { canonicalText } from '../../message/canonical-text.js';
import type { SipMessage } from '../../message/sip-message.js';
import type { StopReason } from '../cdr-events.js';
import type { Refusal } from './decide-rejection.js';
import type { DialogKeeper } from '../dialogs/dialog-keeper.js';
import { DialogRequests, NOT_FOUND, TERMINATED } from '../dialogs/dialog-requests.js';
import {
  arrivalMeta,
  type Arrival,
  type EngineApplication,
  type EngineContext,
  type ServerTx,
} from '../engine-context.js';
import { NewRequests, type ProxyPlan, type Gatekeeper } from './new-requests.js';
import { ServerRequestTable } from './server-request-table.js';
import type { ServerRequest } from './server-request.js';

export class ServerRequests {
  readonly #context: EngineContext;
  readonly #table: ServerRequestTable;
  readonly #news: NewRequests;
  readonly #inDialogs: DialogRequests;

  constructor(context: EngineContext, keeper: DialogKeeper, gatekeeper: Gatekeeper) {
    this.#context = context;
    this.#table = new ServerRequestTable(context, keeper);
    this.#news = new NewRequests(context, this.#table, gatekeeper);
    this.#inDialogs = new DialogRequests({ context, keeper, table: this.#table, news: this.#news });
  }

  /** Before anything else; the two need each other. */
  connect(onProxy: (request: ServerRequest, plan: ProxyPlan) => void): void {
    this.#news.connect(onProxy);
  }

  find(transactionId: string): ServerRequest | undefined {
    return this.#table.find(transactionId);
  }

  findByTx(tx: ServerTx): ServerRequest | undefined {
    return this.#table.findByTx(tx);
  }

  onRequest(tx: ServerTx, message: SipMessage, arrival: Arrival): void {
    if (message.to.tag === undefined) this.#news.onRequest(tx, message, arrival);
    else this.#inDialogs.onRequest(tx, message, arrival, message.to.tag);
  }

  onCancel(tx: ServerTx, message: SipMessage, inviteTx: ServerTx | undefined, arrival: Arrival): void {
    const invite = inviteTx === undefined ? undefined : this.#table.findByTx(inviteTx);
    if (invite === undefined) {
      this.#table.respond(
        tx,
        message,
        NOT_FOUND,
        this.#context.names.tag(this.#table.addressIdOf(arrival.flow)),
      );
      return;
    }
    this.#table.respond(tx, message, { status: 200, reason: 'OK' }, invite.localTag);
    invite.proxy?.cancel(message);
    // Answered already: it has no effect (RFC 3261 9.2); the caller will end the call with BYE.
    if (invite.isAnswered) return;
    const dialogId = invite.dialog?.id ?? '';
    const owner = this.#context.router.findTransactionOwner(invite.id);
    this.refuse(invite, TERMINATED, 'call-canceled');
    if (owner === undefined) return;
    const notice = {
      meta: arrivalMeta(arrival),
      transactionId: invite.id,
      dialogId,
      sip: canonicalText(message),
    };
    owner.send(writeDialogMessage(owner.newMessageId(), notice));
  }

  /** The ACK for a 2xx. */
  onAck(ack: SipMessage, arrival: Arrival): void {
    this.#inDialogs.onAck(ack, arrival);
  }

  /** Calls that went on without an application, since the start. */
  get relayed(): number {
    return this.#news.relayed;
  }

  onTerminated(tx: ServerTx): void {
    this.#table.onTerminated(tx);
  }

  /** An application may take what waits now. */
  onApplicationReady(): void {
    for (const id of this.#context.router.waitingRequests) {
      const request = this.find(id);
      const successor = request && this.#findSuccessor(request);
      if (request !== undefined && successor !== undefined) this.#news.give(request, successor);
    }
    this.#inDialogs.onApplicationReady();
  }

  /** What waits for its answer goes to the next one, what it had half answered is given up. */
  onApplicationGone(application: EngineApplication): void {
    const { router } = this.#context;
    this.#news.expectSuccessor(application);
    const loss = router.remove(application);
    for (const id of loss.pendingRequests) {
      const request = this.find(id);
      if (request !== undefined) this.#news.offerAgain(request, this.#findSuccessor(request));
    }
    for (const id of loss.lostTransactions) this.#onLost(id);
  }

  /** Where nobody else could serve it, the application keeps it. */
  onFallback(application: EngineApplication, { id, type, transactionId }: FallbackCommand): void {
    const request = this.find(transactionId);
    const hasWay = request !== undefined && this.#news.canGoElsewhere(request);
    if (hasWay && type === 'elsewhere') this.#news.sendElsewhere(request);
    else if (hasWay) this.#news.awaitNextWord(request);
    const ids = { messageId: application.newMessageId(), requestId: id };
    application.send(hasWay ? writeOk(ids) : writeNok(ids, CONTROL_TEXTS.nowhereElse));
  }

  /** The partner has the address: that applications here say no more of its callers is no fault. */
  leaveWaiting(addressId: string): void {
    for (const request of this.#table.waitingAt(addressId))
      if (request.silentSinceMs === undefined) request.deadline?.cancel();
  }

  /** The partner has the address, and has read what waited here: nobody is told, nothing is sent. */
  forgetWaiting(addressId: string, leftWallMs: number): void {
    for (const { tx, meta } of this.#table.waitingAt(addressId)) if (meta.atMs <= leftWallMs) tx.abandon();
  }

  /** The address is here again, and whoever had let go of its callers is asked anew. */
  offerLeft(addressId: string): void {
    const { router } = this.#context;
    for (const request of this.#table.waitingAt(addressId))
      if (!request.isAnswered && router.freeTransaction(request.id))
        this.#news.offerAgain(request, router.findSuccessor(request.id));
  }

  beginImport(): void {
    this.#inDialogs.beginImport();
  }

  endImport(addressId: string | undefined): void {
    this.#inDialogs.endImport(addressId);
  }

  /** A final response of the engine. */
  refuse(request: ServerRequest, refusal: Refusal, record?: StopReason): void {
    this.#table.refuse(request, refusal, record);
  }

  /** The caller is out of reach: for its application, he has given up. */
  giveUp(request: ServerRequest, refusal: Refusal): void {
    this.#table.withdraw(request);
    this.#table.refuse(request, refusal);
  }

  /** An INVITE has its refusal. */
  onRefused(request: ServerRequest, message: SipMessage, bytes: Buffer): void {
    this.#table.onRefused(request, message, bytes);
  }

  /** A final response is on its way: nobody else may answer. */
  settle(request: ServerRequest): void {
    this.#table.settle(request);
  }

  onAdopted(dialog: Dialog): void {
    this.#inDialogs.onAdopted(dialog);
  }

  /** An INVITE of the partner goes on here (takeover.ts). */
  adopt(request: ServerRequest): void {
    this.#table.keep(request);
    request.isRecorded = true;
    // The next takeover finds it here (continuity.md rule 11).
    this.#table.publishInvite(request);
    this.#news.expectApplication('invite');
    this.#news.offer(request, { verb: 'invite' });
  }

  /** A re-INVITE of the partner's dialog goes on here. */
  adoptInDialog(request: ServerRequest, dialog: Dialog, seq: number): void {
    this.#table.publishInvite(request);
    this.#inDialogs.adopt(request, dialog, seq);
  }

  publishInvite(request: ServerRequest): void {
    this.#table.publishInvite(request);
  }

  publishAll(): void {
    this.#table.publishAll();
  }

  /** Nobody while its address is at the partner, who goes on with it. */
  #findSuccessor({ id, source }: ServerRequest): EngineApplication | undefined {
    const { router, identities } = this.#context;
    return identities.holds(source.localAddress) ? router.findSuccessor(id) : undefined;
  }

  #onLost(transactionId: string): void {
    const request = this.find(transactionId);
    if (request === undefined || request.isAnswered) return;
    if (request.isNew) this.refuse(request, { status: 503, reason: 'Service Unavailable' });
    else this.#inDialogs.offer(request);
  }
}
