/**
 * Handles incoming in-dialog requests: checks whether they are acceptable now (RFC 3261 12.2.2, 14.2; RFC 3311 5.2;
 * RFC 3262) and delivers them. If the dialog's application has disconnected, requests wait for a successor.
 */
import { writeDialogMessage } from '../../control/control-reply.js';
import type { Dialog } from '../../dialog/dialog.js';
import { canonicalText } from '../../message/canonical-text.js';
import type { SipMessage } from '../../message/sip-message.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { replacesConnection, type SipFlow } from '../../transport/sip-flow.js';
import { Deadline } from '../../transaction/deadline.js';
import { AdoptionQueue } from '../takeover/adoption-queue.js';
import { decideRejection, type Rejection } from '../uas/decide-rejection.js';
import type { DialogKeeper } from './dialog-keeper.js';
import {
  arrivalMeta,
  type Arrival,
  type EngineApplication,
  type EngineContext,
  type ServerTx,
} from '../engine-context.js';
import { findDescription } from './make-dialog.js';
import type { NewRequests } from '../uas/new-requests.js';
import type { ServerRequestTable } from '../uas/server-request-table.js';
import type { ServerRequest } from '../uas/server-request.js';

export const NOT_FOUND: Rejection = { status: 481, reason: 'Call/Transaction Does Not Exist' };
export const TERMINATED: Rejection = { status: 487, reason: 'Request Terminated' };
/**
 * Methods that drachtio-server delivers as new requests if their dialog is unknown. SUBSCRIBE is excluded here because
 * a 481 makes the phone resubscribe (RFC 6665 4.1.2.2). OPTIONS is excluded because a peer probing its call would be
 * told that it still exists.
 */
const DELIVERED_WITHOUT_DIALOG = new Set(['INFO', 'NOTIFY', 'MESSAGE', 'PUBLISH']);
/** Well above the time call control needs to learn of an address and to take over the calls of the other address. */
const IMPORT_DUE_MS = 1500;

function hasOwnInvite({ pending, state, role }: Dialog): boolean {
  return pending.outgoingInvites > 0 || (state === 'early' && role === 'uac');
}

function hasOwnOffer({ pending, state }: Dialog): boolean {
  return pending.outgoingUpdates > 0 || (pending.outgoingInvites > 0 && state !== 'early');
}

export interface DialogRequestsParts {
  readonly context: EngineContext;
  readonly keeper: DialogKeeper;
  readonly table: ServerRequestTable;
  /** Handles requests whose dialog is unknown. */
  readonly news: NewRequests;
}

export class DialogRequests {
  readonly #context: EngineContext;
  readonly #keeper: DialogKeeper;
  readonly #table: ServerRequestTable;
  readonly #newRequests: NewRequests;
  /** Requests whose dialog has no application or may still be imported. */
  readonly #waiting = new Set<ServerRequest>();
  readonly #awaited: AdoptionQueue;
  /** Number of imports in progress. */
  #imports = 0;

  constructor({ context, keeper, table, news }: DialogRequestsParts) {
    this.#context = context;
    this.#keeper = keeper;
    this.#table = table;
    this.#newRequests = news;
    this.#awaited = new AdoptionQueue(context, (request, dialog) => {
      this.#respondUnadopted(request, dialog);
    });
    table.connect((request) => {
      this.#waiting.delete(request);
      this.#awaited.forget(request);
    });
  }

  onRequest(tx: ServerTx, message: SipMessage, arrival: Arrival, toTag: string): void {
    const dialog = this.#context.dialogs.findOfRequest(message);
    if (dialog !== undefined) {
      this.#learnConnection(dialog, arrival.flow);
      this.#accept(this.#table.open(tx, message, arrival, dialog), dialog, message);
      return;
    }
    const request = this.#table.open(tx, message, arrival, undefined);
    request.localTag = toTag;
    if (this.#imports > 0) this.#waiting.add(request);
    else if (this.#mayBeImported(message)) this.#awaitImport(request);
    else this.#onUnknownDialog(request);
  }

  /**
   * A service address arrives about 50 ms before the command to take over its dialogs. A 481 in that window would make
   * the sender end its call (RFC 3261 12.2.1.2) and leave the other party connected indefinitely.
   */
  #mayBeImported({ to }: SipMessage): boolean {
    const { publisher, identities, names } = this.#context;
    // Check every address: a dialog may have moved away from the one that created it (dialog-handover.ts).
    const isOurs = identities.addressIds.some((addressId) => names.isTagOf(addressId, to.tag));
    return publisher.isActive && isOurs;
  }

  #awaitImport(request: ServerRequest): void {
    this.#waiting.add(request);
    request.deadline?.cancel();
    const onDue = new Deadline(() => {
      if (this.#waiting.has(request) && this.#imports === 0) this.#resumeAfterImport(request);
    });
    request.deadline = this.#context.wheel.schedule(IMPORT_DUE_MS, onDue);
  }

  /**
   * Switches the dialog to the phone's new connection if the old one has closed or been replaced. It is the only way to
   * reach the phone (RFC 5626 5.3).
   */
  #learnConnection(dialog: Dialog, flow: SipFlow): void {
    if (flow.connectionId === undefined) return;
    if (this.#context.routes.isAlive(dialog.flow) && !replacesConnection(flow, dialog.flow)) return;
    dialog.flow = flow;
    dialog.pending.route = undefined;
    this.#keeper.publish(dialog);
  }

  /** Handles the ACK for a 2xx. */
  onAck(ack: SipMessage, arrival: Arrival): void {
    const dialog = this.#context.dialogs.findOfRequest(ack);
    if (dialog === undefined) return;
    const transactionId = this.#keeper.acknowledge(dialog, ack.cseq.number);
    if (transactionId === undefined) return;
    this.#learnAnswer(dialog, ack);
    // An application that adopts the dialog later sees that it is confirmed, so it does not need the ACK.
    const isAwaited = this.#awaited.isAwaited(dialog);
    const owner = isAwaited ? undefined : this.#context.router.findDialogOwner(dialog.id);
    if (owner !== undefined) {
      const meta = arrivalMeta(arrival, '');
      const notice = { meta, transactionId, dialogId: dialog.id, sip: canonicalText(ack) };
      owner.send(writeDialogMessage(owner.newMessageId(), notice));
    }
    this.#keeper.runAfterAck(dialog);
  }

  /** Holds requests for unknown dialogs until the import finishes (takeover.ts). */
  beginImport(): void {
    this.#imports += 1;
  }

  /** @param addressId The address whose dialogs were imported, or undefined if reading failed and will be retried. */
  endImport(addressId: string | undefined): void {
    this.#imports -= 1;
    for (const request of [...this.#waiting])
      if (this.#mayComeLater(request, addressId)) this.#awaitImport(request);
      else this.#resumeAfterImport(request);
  }

  /** Both addresses may have moved here, and their dialogs are imported one address at a time. */
  #mayComeLater({ message, dialog, meta }: ServerRequest, addressId: string | undefined): boolean {
    if (message === undefined || dialog !== undefined || !this.#mayBeImported(message)) return false;
    const { dialogs, names, clock, settings } = this.#context;
    if (dialogs.findOfRequest(message) !== undefined) return false;
    // Stop waiting once the sender has timed out (RFC 3261 17.1.2.2, timer F).
    if (addressId === undefined) return clock.wallMs() - meta.atMs < 64 * settings.t1Ms;
    return !names.isTagOf(addressId, message.to.tag);
  }

  /** Offers the waiting requests again now that an application is available. */
  onApplicationReady(): void {
    for (const request of [...this.#waiting]) this.offer(request);
  }

  /** Releases held requests once an application adopts the dialog or sends a message in it. */
  onAdopted(dialog: Dialog): void {
    this.#awaited.release(dialog);
  }

  /** Resumes a pending re-INVITE taken over from the partner. */
  adopt(request: ServerRequest, dialog: Dialog, seq: number): void {
    this.#table.keep(request);
    dialog.remoteSeq = Math.max(dialog.remoteSeq ?? 0, seq);
    dialog.pending.incomingInvite = request.id;
    this.offer(request);
  }

  offer(request: ServerRequest): void {
    const { dialog } = request;
    if (dialog === undefined || request.isAnswered) return;
    if (this.#awaited.isAwaited(dialog)) {
      this.#awaited.hold(request, dialog, () => {
        this.offer(request);
      });
      return;
    }
    const owner = this.#context.router.findDialogOwner(dialog.id);
    if (owner === undefined) {
      if (dialog.isOver) this.#table.reject(request, { status: 200, reason: 'OK' });
      else if (!this.#waiting.has(request)) {
        this.#waiting.add(request);
        this.#startDeadline(request);
      }
      return;
    }
    this.#waiting.delete(request);
    this.#context.router.openTransaction(request.id, owner);
    this.#deliver(request, owner, dialog);
  }

  #resumeAfterImport(request: ServerRequest): void {
    const { message } = request;
    if (message === undefined || request.dialog !== undefined) return;
    this.#waiting.delete(request);
    const dialog = this.#context.dialogs.findOfRequest(message);
    if (dialog === undefined) {
      this.#onUnknownDialog(request);
      return;
    }
    request.dialog = dialog;
    this.#learnConnection(dialog, request.source);
    this.#accept(request, dialog, message);
  }

  #onUnknownDialog(request: ServerRequest): void {
    const wanted = { verb: request.method.toLowerCase() };
    const application = DELIVERED_WITHOUT_DIALOG.has(request.method)
      ? this.#context.router.findApplication(wanted)
      : undefined;
    if (application === undefined) {
      this.#table.reject(request, NOT_FOUND);
      return;
    }
    this.#context.router.openTransaction(request.id, application);
    this.#newRequests.deliver(request, application);
  }

  #accept(request: ServerRequest, dialog: Dialog, message: SipMessage): void {
    const rejection = this.#findRejection(dialog, message);
    if (rejection !== undefined) {
      this.#table.reject(request, rejection);
      return;
    }
    dialog.remoteSeq = Math.max(dialog.remoteSeq ?? 0, message.cseq.number);
    if (message.method === 'INVITE') {
      dialog.pending.incomingInvite = request.id;
      this.#table.sendTrying(request);
    }
    if (message.method === 'UPDATE') this.#noteUpdate(request, dialog);
    if (message.method === 'PRACK' && !this.#acceptPrack(dialog, message)) {
      this.#table.reject(request, NOT_FOUND);
      return;
    }
    if (message.method === 'BYE') this.#offerBye(request, dialog, message);
    else if (message.method === 'PRACK') this.#onPrack(request, dialog, message);
    else this.offer(request);
  }

  /**
   * Responds to the PRACK itself if the application cannot: drachtio-srf 5.0.32 responds 501 once it has answered the
   * INVITE, and a successor does not know the provisional response.
   */
  #onPrack(request: ServerRequest, dialog: Dialog, message: SipMessage): void {
    this.#learnAnswer(dialog, message);
    const reliable = this.#inviteOf(dialog)?.reliable;
    if (reliable === undefined) this.#table.reject(request, { status: 200, reason: 'OK' });
    else this.offer(request);
    reliable?.runWaiting();
  }

  /** Checks CSeq order (RFC 3261 12.2.2), glare and the session interval (RFC 4028 9). */
  #findRejection(dialog: Dialog, message: SipMessage): Rejection | undefined {
    const { clock, settings } = this.#context;
    const { pending, remoteSeq } = dialog;
    const { number } = message.cseq;
    const mayBeEqual = pending.equalSeqUntilMs > clock.monotonicMs();
    const isOld = remoteSeq !== undefined && (mayBeEqual ? number < remoteSeq : number <= remoteSeq);
    if (isOld) return { status: 500, reason: 'CSeq out of order' };
    const glare = this.#findGlare(dialog, message);
    if (glare !== undefined) return glare;
    return decideRejection({
      request: message,
      isMerged: false,
      policy: settings.sessionTimers,
      findDialog: () => dialog,
      isOurTag: () => true,
    });
  }

  /** Detects a session change that overlaps another one (RFC 3261 14.2, RFC 3311 5.2). */
  #findGlare(dialog: Dialog, message: SipMessage): Rejection | undefined {
    const { method, body } = message;
    if (method !== 'INVITE' && method !== 'UPDATE') return undefined;
    // RFC 5407 3.1.3: after we have sent a BYE there is no session left to modify.
    if (dialog.pending.outgoingByes > 0) return NOT_FOUND;
    const isOurs = method === 'INVITE' ? hasOwnInvite(dialog) : body.length > 0 && hasOwnOffer(dialog);
    const isTheirs = method === 'INVITE' ? this.#owesFinal(dialog) : this.#owesAnswer(dialog, message);
    if (isTheirs) {
      const headers = [{ name: 'Retry-After', value: String(this.#context.names.retrySeconds()) }];
      return { status: 500, reason: 'Server Internal Error', headers };
    }
    return isOurs ? { status: 491, reason: 'Request Pending' } : undefined;
  }

  /** Checks whether an INVITE from the peer is still unanswered in this dialog. */
  #owesFinal({ pending, state, role }: Dialog): boolean {
    return pending.incomingInvite !== undefined || (state === 'early' && role === 'uas');
  }

  /** Checks whether the peer's UPDATE overlaps its own pending UPDATE or offer (RFC 3311 5.2). */
  #owesAnswer({ pending }: Dialog, update: SipMessage): boolean {
    if (pending.incomingUpdate !== undefined) return true;
    const { incomingInvite } = pending;
    const reinvite = incomingInvite === undefined ? undefined : this.#table.find(incomingInvite)?.message;
    return update.body.length > 0 && reinvite !== undefined && reinvite.body.length > 0;
  }

  #noteUpdate(request: ServerRequest, dialog: Dialog): void {
    dialog.pending.incomingUpdate = request.id;
    const invite = this.#inviteOf(dialog);
    if (invite !== undefined) invite.pendingUpdate = request;
  }

  /** Returns the unanswered INVITE that created this early dialog. */
  #inviteOf(dialog: Dialog): ServerRequest | undefined {
    if (dialog.state !== 'early' || dialog.role !== 'uas') return undefined;
    const { initialInvite } = dialog.pending;
    const request = initialInvite === undefined ? undefined : this.#table.find(initialInvite);
    return request?.isAnswered === false ? request : undefined;
  }

  #acceptPrack(dialog: Dialog, message: SipMessage): boolean {
    const rack = ignoringSyntax(() => message.rack);
    // Accept it even after the final response: the PRACK may have been in flight (RFC 3262 3).
    const { initialInvite, equalSeqUntilMs } = dialog.pending;
    const reliable = initialInvite === undefined ? undefined : this.#table.find(initialInvite)?.reliable;
    // After a takeover, the PRACK may acknowledge a response that the previous engine sent.
    const isFromPreviousEngine =
      reliable === undefined && equalSeqUntilMs > this.#context.clock.monotonicMs();
    return rack !== undefined && (isFromPreviousEngine || reliable?.acknowledge(rack) === true);
  }

  /**
   * Records the remote SDP from an ACK or PRACK, which may carry the answer to our offer (RFC 3261 13.2.1, RFC 3262 5).
   */
  #learnAnswer(dialog: Dialog, message: SipMessage): void {
    const description = findDescription(message);
    if (description === undefined) return;
    dialog.remoteSdp = description;
    this.#keeper.publish(dialog);
  }

  #offerBye(request: ServerRequest, dialog: Dialog, message: SipMessage): void {
    if (!this.#awaited.isAwaited(dialog)) {
      this.#onBye(request, dialog, message);
      return;
    }
    this.#awaited.hold(request, dialog, () => {
      this.#onBye(request, dialog, message);
    });
  }

  /**
   * Responds when no application adopted the dialog in time. A BYE ends the call; other requests get 500 with
   * Retry-After.
   */
  #respondUnadopted(request: ServerRequest, dialog: Dialog): void {
    const { message, method } = request;
    if (message === undefined) return;
    if (method === 'BYE') {
      this.#endByPeer(dialog, message);
      this.#table.reject(request, { status: 200, reason: 'OK' });
      return;
    }
    const headers = [{ name: 'Retry-After', value: String(this.#context.names.retrySeconds()) }];
    this.#table.reject(request, { status: 500, reason: 'Server Internal Error', headers });
  }

  /** A BYE ends the dialog regardless of the application's response (RFC 3261 15.1.2). */
  #onBye(request: ServerRequest, dialog: Dialog, message: SipMessage): void {
    const { router } = this.#context;
    // Find the owner first: rejecting the INVITE of an early dialog removes the dialog.
    const owner = router.findDialogOwner(dialog.id);
    this.#endByPeer(dialog, message);
    if (owner === undefined) {
      this.#table.reject(request, { status: 200, reason: 'OK' });
      return;
    }
    router.openTransaction(request.id, owner);
    this.#deliver(request, owner, dialog);
  }

  #endByPeer(dialog: Dialog, bye: SipMessage): void {
    // A second BYE may have been queued behind the first.
    if (dialog.isOver) return;
    this.#terminatePending(dialog);
    this.#context.records.stop('network', 'normal-release', bye);
    this.#keeper.end(dialog);
  }

  /** Responds to pending INVITEs before the dialog is removed (RFC 3261 15.1.2). */
  #terminatePending({ pending }: Dialog): void {
    for (const id of [pending.initialInvite, pending.incomingInvite]) {
      const invite = id === undefined ? undefined : this.#table.find(id);
      if (invite === undefined) continue;
      // The BYE produces the CDR stop event.
      invite.isRecorded = false;
      // Report a CANCEL: the application has no dialog object yet that could receive the BYE.
      if (id === pending.initialInvite) this.#table.withdraw(invite);
      this.#table.reject(invite, TERMINATED);
    }
  }

  #deliver(request: ServerRequest, owner: EngineApplication, dialog: Dialog): void {
    const { message } = request;
    if (message === undefined) return;
    request.deadline?.cancel();
    // An UPDATE before the answer is delivered under its INVITE's transaction ID, as in drachtio-server.
    const invite = request.method === 'UPDATE' ? this.#inviteOf(dialog) : undefined;
    const transactionId = invite?.id ?? request.id;
    const notice = { meta: request.meta, transactionId, dialogId: dialog.id, sip: canonicalText(message) };
    owner.send(writeDialogMessage(owner.newMessageId(), notice));
  }

  #startDeadline(request: ServerRequest): void {
    const { wheel, settings } = this.#context;
    request.deadline?.cancel();
    const onDue = new Deadline(() => {
      this.#table.reject(request, { status: 503, reason: 'Service Unavailable' });
      this.#context.router.closeTransaction(request.id);
    });
    request.deadline = wheel.schedule(settings.pendingInviteMs, onDue);
  }
}
