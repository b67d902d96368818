/**
 * Routes incoming requests to applications: new requests (new-requests.ts), in-dialog requests (dialog-requests.ts) and
 * CANCEL. Applications' responses are handled in server-answers.ts.
 *
 * Invariant: each request gets a final response within `pendingInviteMs` after its last application disconnects.
 */
import type { FallbackCommand } from '../../control/control-command.js';
import { writeDialogMessage, writeNok, writeOk } from '../../control/control-reply.js';
import { CONTROL_TEXTS } from '../../control/control-texts.js';
import type { Dialog } from '../../dialog/dialog.js';
import { canonicalText } from '../../message/canonical-text.js';
import type { SipMessage } from '../../message/sip-message.js';
import type { StopReason } from '../cdr-events.js';
import type { Rejection } from './decide-rejection.js';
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
  readonly #newRequests: NewRequests;
  readonly #inDialogs: DialogRequests;

  constructor(context: EngineContext, keeper: DialogKeeper, gatekeeper: Gatekeeper) {
    this.#context = context;
    this.#table = new ServerRequestTable(context, keeper);
    this.#newRequests = new NewRequests(context, this.#table, gatekeeper);
    this.#inDialogs = new DialogRequests({ context, keeper, table: this.#table, news: this.#newRequests });
  }

  /** Resolves the circular dependency. Must be called first. */
  connect(onProxy: (request: ServerRequest, plan: ProxyPlan) => void): void {
    this.#newRequests.connect(onProxy);
  }

  find(transactionId: string): ServerRequest | undefined {
    return this.#table.find(transactionId);
  }

  findByTx(tx: ServerTx): ServerRequest | undefined {
    return this.#table.findByTx(tx);
  }

  onRequest(tx: ServerTx, message: SipMessage, arrival: Arrival): void {
    if (message.to.tag === undefined) this.#newRequests.onRequest(tx, message, arrival);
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
    // A CANCEL after the final response has no effect (RFC 3261 9.2); the caller will send a BYE.
    if (invite.isAnswered) return;
    const dialogId = invite.dialog?.id ?? '';
    const owner = this.#context.router.findTransactionOwner(invite.id);
    this.reject(invite, TERMINATED, 'call-canceled');
    if (owner === undefined) return;
    const notice = {
      meta: arrivalMeta(arrival),
      transactionId: invite.id,
      dialogId,
      sip: canonicalText(message),
    };
    owner.send(writeDialogMessage(owner.newMessageId(), notice));
  }

  /** Handles the ACK for a 2xx. */
  onAck(ack: SipMessage, arrival: Arrival): void {
    this.#inDialogs.onAck(ack, arrival);
  }

  /** Replaces the `peers` and `fallback` settings. */
  setPeers(...peers: Parameters<NewRequests['setPeers']>): void {
    this.#newRequests.setPeers(...peers);
  }

  /** Whether the dialled number has a fallback route. */
  isListed(invite: SipMessage): boolean {
    return this.#newRequests.isListed(invite);
  }

  /** Number of calls sent to a fallback route since start-up. */
  get relayed(): number {
    return this.#newRequests.relayed;
  }

  onTerminated(tx: ServerTx): void {
    this.#table.onTerminated(tx);
  }

  /** Delivers waiting requests now that an application is available. */
  onApplicationReady(): void {
    for (const id of this.#context.router.waitingRequests) {
      const request = this.find(id);
      const successor = request && this.#findSuccessor(request);
      if (request !== undefined && successor !== undefined) this.#newRequests.deliver(request, successor);
    }
    this.#inDialogs.onApplicationReady();
  }

  /** Passes a disconnected application's pending requests to a successor and fails those that cannot be redelivered. */
  onApplicationGone(application: EngineApplication): void {
    const { router } = this.#context;
    this.#newRequests.expectSuccessor(application);
    const loss = router.remove(application);
    for (const id of loss.pendingRequests) {
      const request = this.find(id);
      if (request !== undefined) this.#newRequests.offerAgain(request, this.#findSuccessor(request));
    }
    for (const id of loss.lostTransactions) this.#onLost(id);
  }

  /** Handles `elsewhere` and `serving`. Without a fallback route, the application keeps the call. */
  onFallback(application: EngineApplication, { id, type, transactionId }: FallbackCommand): void {
    const request = this.find(transactionId);
    const hasFallback = request !== undefined && this.#newRequests.canGoElsewhere(request);
    if (hasFallback && type === 'elsewhere') this.#newRequests.sendElsewhere(request);
    else if (hasFallback) this.#newRequests.restartFallbackTimer(request);
    const ids = { messageId: application.newMessageId(), requestId: id };
    application.send(hasFallback ? writeOk(ids) : writeNok(ids, CONTROL_TEXTS.nowhereElse));
  }

  /**
   * Stops the keepalive timers of INVITEs whose address moved to the partner. Local applications are no longer expected
   * to respond.
   */
  stopPendingTimers(addressId: string): void {
    for (const request of this.#table.waitingAt(addressId))
      if (request.silentSinceMs === undefined) request.deadline?.cancel();
  }

  /** After 100 Trying a carrier neither retransmits nor tries another node, until it gets a 503 (RFC 3263 4.3). */
  rejectWaiting(): void {
    for (const request of this.#context.identities.addressIds.flatMap((id) => this.#table.waitingAt(id)))
      this.reject(request, { status: 503, reason: 'Service Unavailable' });
  }

  /** Silently drops pending INVITEs that the partner has imported along with the address. */
  forgetWaiting(addressId: string, leftWallMs: number): void {
    for (const request of this.#table.waitingAt(addressId)) {
      if (request.meta.atMs > leftWallMs) continue;
      // Call control itself calls back the callers whom it has answered and the partner does not know.
      if (request.silentSinceMs === undefined) request.tx.abandon();
      else this.#table.leaveToPartner(request);
    }
  }

  /**
   * Offers pending INVITEs again after their address has returned, because the application released them when it left.
   */
  reofferPending(addressId: string): void {
    const { router } = this.#context;
    for (const request of this.#table.waitingAt(addressId))
      if (!request.isAnswered && router.freeTransaction(request.id))
        this.#newRequests.offerAgain(request, router.findSuccessor(request.id));
  }

  beginImport(): void {
    this.#inDialogs.beginImport();
  }

  endImport(addressId: string | undefined): void {
    this.#inDialogs.endImport(addressId);
  }

  /** Sends a final response generated by the engine. */
  reject(request: ServerRequest, rejection: Rejection, record?: StopReason): void {
    this.#table.reject(request, rejection, record);
  }

  /** Rejects a request whose caller is unreachable. The application sees a CANCEL. */
  giveUp(request: ServerRequest, rejection: Rejection): void {
    this.#table.withdraw(request);
    this.#table.reject(request, rejection);
  }

  /** Called after an INVITE has been rejected. */
  onRejected(request: ServerRequest, message: SipMessage, bytes: Buffer): void {
    this.#table.onRejected(request, message, bytes);
  }

  /** Marks a request as having its final response, so that no other can be sent. */
  settle(request: ServerRequest): void {
    this.#table.settle(request);
  }

  onAdopted(dialog: Dialog): void {
    this.#inDialogs.onAdopted(dialog);
  }

  /** Resumes a pending INVITE taken over from the partner (takeover.ts). */
  adopt(request: ServerRequest): void {
    this.#table.keep(request);
    request.isRecorded = true;
    // Replicate it from here, so that the next takeover finds it (continuity rule 11).
    this.#table.publishInvite(request);
    this.#newRequests.expectApplication('invite');
    this.#newRequests.offer(request, { verb: 'invite' });
  }

  /** Resumes a pending re-INVITE taken over from the partner. */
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

  /** Returns no successor while the request's address is on the partner, which handles the request. */
  #findSuccessor({ id, source }: ServerRequest): EngineApplication | undefined {
    const { router, identities } = this.#context;
    return identities.holds(source.localAddress) ? router.findSuccessor(id) : undefined;
  }

  #onLost(transactionId: string): void {
    const request = this.find(transactionId);
    if (request === undefined || request.isAnswered) return;
    if (request.isNew) this.reject(request, { status: 503, reason: 'Service Unavailable' });
    else this.#inDialogs.offer(request);
  }
}
