/**
 * Goes on with the calls of a service address that has come to this node (continuity.md rules 2, 11; facts: resume
 * rules). The records are read at once, everything is made of them in one go, and only what has to be sent is spread
 * over time: phones drop what comes in one burst.
 */
import { isOperatingError } from '../../../../cluster/base/errors.js';
import { sipErrors } from '../../errors.js';
import type { ContinuityPort, StoredRecord } from '../../continuity/continuity-port.js';
import { PacedSender } from '../../continuity/paced-sender.js';
import type { BindingSnapshot, InviteSnapshot } from '../../continuity/snapshot-publisher.js';
import { resumeDialog, type Dialog } from '../../dialog/dialog.js';
import { parseDialogSnapshot, parseFlow, type UnacknowledgedSuccess } from '../../dialog/dialog-snapshot.js';
import type { SipMessage } from '../../message/sip-message.js';
import { loadMessage } from '../../transaction/stored-message.js';
import {
  parseTransactionRecord,
  type PendingInviteClientRecord,
} from '../../transaction/transaction-record.js';
import { Deadline } from '../../transaction/deadline.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import { ClientRequest } from '../uac/client-request.js';
import type { ClientRequests } from '../uac/client-requests.js';
import type { DialogKeeper } from '../dialogs/dialog-keeper.js';
import type { EngineContext, ServerTx } from '../engine-context.js';
import { clearLeftRecords } from './leftover-records.js';
import { parseOwnMessage } from '../message-access.js';
import { ServerRequest } from '../uas/server-request.js';
import type { ServerRequests } from '../uas/server-requests.js';

export interface TakeoverReport {
  readonly addressId: string;
  readonly generation: number;
  readonly dialogs: number;
  /** INVITEs that are not answered: of others, of ours; and answers that wait for their ACK. */
  readonly pendingServer: number;
  readonly pendingClient: number;
  readonly finals: number;
  readonly bindings: number;
  /** Records that could not be read, or were behind the times. */
  readonly refused: number;
  /** From the order to the end, and of that the reading. */
  readonly tookMs: number;
  readonly readMs: number;
}

export interface TakeoverOptions {
  readonly context: EngineContext;
  readonly keeper: DialogKeeper;
  readonly servers: ServerRequests;
  readonly clients: ClientRequests;
  readonly continuity: ContinuityPort | undefined;
}

/** 64 * T1: as long as a retransmission of something whose answer died may come. */
const EQUAL_SEQ_MS = 32_000;
/** Of those that we refresh, spread over this time. */
const REFRESH_WITHIN_MS = 30_000;

/** Call control says when the partner has what was let go (appliance/call-control/failover/takeover.ts, after 10 s at the latest), unless it has died. */
const LEFT_MS_MAX = 12_000;
const AGAIN_MS = 100;

type Counts = Record<
  'dialogs' | 'pendingServer' | 'pendingClient' | 'finals' | 'bindings' | 'refused',
  number
>;

export class Takeover {
  readonly #options: TakeoverOptions;
  readonly #sender: PacedSender;
  /** By address: the generation whose records could not be read yet. */
  readonly #unread = new Map<string, number>();
  /** When the partner got an address whose dialogs are still here. */
  readonly #left = new Map<string, number>();
  /** When an address was last seen not to be here: whoever has called since is new. */
  readonly #awayWallMs = new Map<string, number>();
  /** Of an address that has been here ever since. */
  readonly #startedWallMs: number;

  constructor(options: TakeoverOptions) {
    this.#options = options;
    const { clock, log } = options.context;
    this.#startedWallMs = clock.wallMs();
    this.#sender = new PacedSender({
      clock,
      onError: (err) => {
        log.error({ err }, 'something could not be sent after a takeover');
      },
    });
  }

  /**
   * From this node's own store after this process has died. One that hangs, or starts anew itself, is asked until it answers:
   * nobody else knows of these calls. What has begun meanwhile stays as it is.
   * @throws SIP_STALE_GENERATION, SIP_NO_CONTINUITY; the store's error when the address has gone
   */
  async resume(addressId: string): Promise<TakeoverReport> {
    const { publisher, identities, clock, log } = this.#options.context;
    const generation = publisher.generationOf(addressId);
    for (let isTold = false; ; isTold = true) {
      try {
        return await this.run(addressId, generation, 'own');
      } catch (err) {
        const mayAnswer = isOperatingError(err) && err.retryable && identities.holdsHome(addressId);
        if (!mayAnswer) throw err;
        if (!isTold) log.warn({ err, addressId }, 'what was there before cannot be read yet');
        await clock.sleep(AGAIN_MS);
      }
    }
  }

  /**
   * From the partner under a new generation, or from this node's own store after this process has died. untakingPartner: it
   * had the address for a moment and died before it had taken over what is still here.
   * @throws SIP_STALE_GENERATION, SIP_NO_CONTINUITY, or the store's error when it cannot be read
   */
  async run(
    addressId: string,
    generation: number,
    from: 'partner' | 'untakingPartner' | 'own',
  ): Promise<TakeoverReport> {
    const { context, continuity, servers } = this.#options;
    const known = context.publisher.generationOf(addressId);
    const isAgain = this.#unread.get(addressId) === generation;
    // Asked twice, the second time would end what goes on since the first.
    const isStale = from !== 'own' && generation <= known && !isAgain;
    if (isStale || (!isAgain && !context.publisher.raiseGeneration(addressId, generation))) {
      throw sipErrors.SIP_STALE_GENERATION({ addressId, generation, known });
    }
    this.#unread.set(addressId, generation);
    if (continuity === undefined) throw sipErrors.SIP_NO_CONTINUITY({ addressId });
    const startMs = context.clock.monotonicMs();
    servers.beginImport();
    let isRead = false;
    // Before the partner's calls are written there, too: it is little.
    const left = from === 'partner' ? this.#readLeft(continuity, addressId) : undefined;
    try {
      const records = await (from === 'own'
        ? continuity.readOwn(addressId)
        : continuity.readPartner(addressId));
      // Asked again while the first was still reading.
      if (this.#unread.get(addressId) !== generation)
        throw sipErrors.SIP_STALE_GENERATION({ addressId, generation, known: generation });
      this.#unread.delete(addressId);
      isRead = true;
      const readMs = context.clock.monotonicMs() - startMs;
      if (from === 'partner') this.#forgetStale(addressId);
      else if (from === 'untakingPartner') this.#keepLeft(addressId);
      const counts = this.#importAll(records);
      if (from === 'own') clearLeftRecords(context, addressId, records);
      void left?.then((before) => {
        clearLeftRecords(context, addressId, before);
      });
      const tookMs = context.clock.monotonicMs() - startMs;
      return { addressId, generation, ...counts, tookMs, readMs };
    } finally {
      servers.endImport(isRead ? addressId : undefined);
    }
  }

  /** The order to take over may come seconds after an address, and the one to let go seconds after it went, or never. */
  lookForAddresses(): void {
    const { identities, clock } = this.#options.context;
    for (const addressId of identities.addressIds)
      if (!identities.holdsHome(addressId)) this.#awayWallMs.set(addressId, clock.wallMs());
  }

  /**
   * The partner has the address in this generation: what this node still has of its calls is kept until the partner has taken
   * them over (forgetLeft), and nobody is told.
   * @returns false: it is here again, in a later generation
   */
  letGo(addressId: string, generation: number): boolean {
    const { publisher, clock, wheel } = this.#options.context;
    if (publisher.generationOf(addressId) >= generation) return false;
    const leftWallMs = clock.wallMs();
    this.#left.set(addressId, leftWallMs);
    this.#options.servers.leaveWaiting(addressId);
    const onDue = new Deadline(() => {
      if (this.#left.get(addressId) === leftWallMs) this.#forgetStale(addressId);
    });
    wheel.schedule(LEFT_MS_MAX, onDue);
    return true;
  }

  /** The partner has taken over what was let go in this generation. */
  forgetLeft(addressId: string, generation: number): void {
    const isHere = this.#options.context.publisher.generationOf(addressId) >= generation;
    if (!isHere && this.#left.has(addressId)) this.#forgetStale(addressId);
  }

  /**
   * What this node had of the address before the partner had it: the partner's records are newer, and what is not among
   * them has ended there. Whoever has called since the address came back is new.
   */
  #forgetStale(addressId: string): void {
    const { context, keeper, servers, clients } = this.#options;
    const leftWallMs = this.#awayWallMs.get(addressId) ?? this.#left.get(addressId) ?? this.#startedWallMs;
    this.#left.delete(addressId);
    for (const dialog of [...context.dialogs])
      if (dialog.addressId === addressId && dialog.createdWallMs <= leftWallMs) keeper.end(dialog);
    servers.forgetWaiting(addressId, leftWallMs);
    clients.forgetRinging(addressId, leftWallMs);
  }

  /** What was let go and nobody has taken goes on here, for whichever application asks for it. */
  #keepLeft(addressId: string): void {
    const { context, keeper, servers } = this.#options;
    const leftWallMs = this.#left.get(addressId) ?? 0;
    this.#left.delete(addressId);
    for (const dialog of context.dialogs) {
      if (dialog.addressId !== addressId || dialog.createdWallMs > leftWallMs) continue;
      context.router.restoreDialog(dialog.id, dialog.appTags);
      keeper.publish(dialog);
    }
    servers.offerLeft(addressId);
  }

  /** Nobody waits for it: what cannot be read now is removed after the next takeover. */
  async #readLeft(continuity: ContinuityPort, addressId: string): Promise<readonly StoredRecord[]> {
    try {
      return await continuity.readOwn(addressId);
    } catch (err) {
      this.#options.context.log.warn(
        { err, addressId },
        'what an engine before this one has left stays there',
      );
      return [];
    }
  }

  #importAll(records: readonly StoredRecord[]): Counts {
    const counts: Counts = {
      dialogs: 0,
      pendingServer: 0,
      pendingClient: 0,
      finals: 0,
      bindings: 0,
      refused: 0,
    };
    const successes = new Map<string, Dialog>();
    // Dialogs first: an INVITE belongs to one, or was answered by it.
    for (const kind of ['d/', 't/', 'b/']) {
      for (const { key, record } of records) {
        if (!key.startsWith(kind)) continue;
        const name = this.#importOne(kind, record, successes);
        counts[name] += 1;
      }
    }
    return counts;
  }

  /** One record that cannot be read costs that record alone. */
  #importOne(kind: string, record: string, successes: Map<string, Dialog>): keyof Counts {
    try {
      if (kind === 'd/') return this.#importDialog(record, successes);
      if (kind === 't/') return this.#importInvite(JSON.parse(record) as InviteSnapshot, successes);
      return this.#importBinding(JSON.parse(record) as BindingSnapshot);
    } catch (error) {
      this.#options.context.log.warn({ err: error }, 'a record of the partner cannot be read');
      return 'refused';
    }
  }

  #importDialog(record: string, successes: Map<string, Dialog>): keyof Counts {
    const { context, keeper } = this.#options;
    const snapshot = parseDialogSnapshot(record);
    const { callId, localTag, remoteTag } = snapshot.dialog;
    if (context.dialogs.find(callId, localTag, remoteTag) !== undefined) return 'refused';
    const dialog = resumeDialog(snapshot.dialog);
    dialog.underWay.equalSeqUntilMs = context.clock.monotonicMs() + EQUAL_SEQ_MS;
    keeper.add(dialog, undefined);
    this.#resumeSession(dialog);
    if (snapshot.success !== undefined) {
      successes.set(snapshot.success.transactionId, dialog);
      this.#resumeSuccess(dialog, snapshot.success);
    }
    keeper.publish(dialog);
    return 'dialogs';
  }

  /**
   * RFC 4028, after a pause in which nobody refreshed: soon where we do it. A peer that does has the whole interval again: what is
   * written down is by the clock of a node that is gone.
   */
  #resumeSession(dialog: Dialog): void {
    const { sessionTimer } = dialog;
    if (sessionTimer === undefined) return;
    const { clock, rng } = this.#options.context;
    const nowMs = clock.wallMs();
    const soonMs = nowMs + rng.integer(1000, REFRESH_WITHIN_MS);
    const deadlineWallMs = sessionTimer.isRefresher
      ? Math.min(sessionTimer.deadlineWallMs, soonMs)
      : nowMs + sessionTimer.interval * 1000;
    this.#options.keeper.setSessionTimer(dialog, { ...sessionTimer, deadlineWallMs });
  }

  /** The ACK has not come: the 2xx is sent once more, and again as usual. */
  #resumeSuccess(dialog: Dialog, success: UnacknowledgedSuccess): void {
    const { context, keeper } = this.#options;
    const bytes = loadMessage(success.bytes);
    const { flow, transactionId } = success;
    keeper.awaitAck(dialog, { seq: dialog.inviteSeq, bytes, flow, transactionId });
    dialog.underWay.equalSeqUntilMs = context.clock.monotonicMs() + EQUAL_SEQ_MS;
    this.#sender.add({
      priority: 0,
      bornMs: dialog.createdWallMs,
      run: () => {
        if (keeper.findSuccess(dialog) !== undefined) {
          context.wire.send(bytes, flow, { onSendError: () => undefined });
        }
      },
    });
  }

  #importInvite(snapshot: InviteSnapshot, successes: Map<string, Dialog>): keyof Counts {
    const record = parseTransactionRecord(snapshot.record);
    const flow = parseFlow(snapshot.flow);
    if (record.kind === 'pendingInviteClient') return this.#importClient(snapshot, record, flow);
    const dialog = successes.get(snapshot.transactionId);
    if (record.kind === 'recentInviteFinal' || dialog !== undefined) {
      return this.#importFinal(snapshot, flow, dialog);
    }
    const restored = this.#options.context.layer.restore(record, flow);
    if (restored.kind === 'refused' || restored.request === undefined) return 'refused';
    if (restored.transaction.side !== 'server') return 'refused';
    return this.#resumeServer(snapshot, restored.transaction, restored.request, flow);
  }

  #resumeServer(
    snapshot: InviteSnapshot,
    tx: ServerTx,
    message: SipMessage,
    source: SipFlow,
  ): 'pendingServer' {
    const { servers, context } = this.#options;
    const dialog = context.dialogs.findOfRequest(message);
    const request = this.#makeServerRequest(snapshot, tx, message, source, dialog);
    if (dialog === undefined) servers.adopt(request);
    else servers.adoptInDialog(request, dialog, message.cseq.number);
    return 'pendingServer';
  }

  #makeServerRequest(
    snapshot: InviteSnapshot,
    tx: ServerTx,
    message: SipMessage,
    source: SipFlow,
    dialog: Dialog | undefined,
  ): ServerRequest {
    const { clock, identities, dialogs, names, relayMark } = this.#options.context;
    const origin = dialog === undefined ? relayMark.findOrigin(message) : undefined;
    const { protocol, remoteAddress: address, remotePort: port } = origin ?? source;
    const bytes = tx.requestBytes()?.length ?? 0;
    const localTag =
      snapshot.localTag === '' ? names.tag(identities.of(source).addressId) : snapshot.localTag;
    const request = new ServerRequest({
      id: snapshot.transactionId,
      tx,
      message,
      source,
      localTag,
      meta: { source: 'network', bytes, protocol, address, port, atMs: clock.wallMs() },
      addressId: identities.of(source).addressId,
      isRelayed: origin !== undefined,
      ...(dialog === undefined ? {} : { dialog }),
    });
    if (dialog !== undefined) return request;
    const early = dialogs.find(message.callId, localTag, message.from.tag ?? '');
    if (early !== undefined) {
      request.dialog = early;
      early.underWay.initialInvite = request.id;
    }
    return request;
  }

  /** The partner answered it: it must not ring again when the caller repeats it. */
  #importFinal(snapshot: InviteSnapshot, flow: SipFlow, dialog: Dialog | undefined): keyof Counts {
    const { context, keeper } = this.#options;
    const record = parseTransactionRecord(snapshot.record);
    const success = dialog === undefined ? undefined : keeper.findSuccess(dialog);
    const final =
      record.kind === 'pendingInviteServer' && success !== undefined
        ? ({
            kind: 'recentInviteFinal',
            key: record.key,
            hasOldKey: record.hasOldKey,
            response: success.bytes.toString('latin1'),
            lastStatus: 200,
            expiresWallMs: context.clock.wallMs() + EQUAL_SEQ_MS,
            answeredTag: snapshot.localTag,
          } as const)
        : record;
    return context.layer.restore(final, flow).kind === 'restored' ? 'finals' : 'refused';
  }

  /** An INVITE of ours: whoever adopts its early dialog gets the answer; nobody shall ring for nobody. */
  #importClient(snapshot: InviteSnapshot, record: PendingInviteClientRecord, flow: SipFlow): keyof Counts {
    const { context, clients } = this.#options;
    // Within a dialog, from a partner of an earlier release: its 2xx would be taken for a new call, and that be ended.
    if (parseOwnMessage(loadMessage(record.request)).to.tag !== undefined) return 'refused';
    const restored = context.layer.restore(record, flow);
    if (restored.kind === 'refused' || restored.request === undefined) return 'refused';
    const { transaction, request: message } = restored;
    if (transaction.side !== 'client') return 'refused';
    const request = new ClientRequest({
      id: snapshot.transactionId,
      plan: planOf(message),
      localTag: message.from.tag ?? '',
      addressId: context.identities.of(flow).addressId,
      dialog: undefined,
    });
    request.message = message;
    request.flow = flow;
    for (const dialog of context.dialogs) {
      const isOfRequest =
        dialog.state === 'early' && dialog.callId === message.callId && dialog.localTag === request.localTag;
      if (isOfRequest) request.early.set(dialog.remoteTag, dialog);
    }
    clients.adopt(request, transaction);
    context.wheel.schedule(
      context.settings.pendingInviteMs,
      new Deadline(() => {
        if (context.router.findTransactionOwner(request.id) === undefined) clients.abandon(request.id);
      }),
    );
    return 'pendingClient';
  }

  #importBinding(snapshot: BindingSnapshot): keyof Counts {
    const { context } = this.#options;
    const { contact, expiresWallMs, instance, regId, user } = snapshot;
    const flow = parseFlow(snapshot.flow);
    const isRight = typeof contact === 'string' && Number.isFinite(expiresWallMs);
    if (!isRight || expiresWallMs <= context.clock.wallMs()) return 'refused';
    const { addressId } = context.identities.of(flow);
    const device = {
      ...(typeof instance === 'string' ? { instance } : {}),
      ...(typeof regId === 'number' ? { regId } : {}),
      ...(typeof user === 'string' ? { user } : {}),
    };
    const binding = { contact, addressId, flow, expiresWallMs, ...device };
    // A phone may have registered anew before its calls were here: that way is open, this one has died with its node.
    const isOpen = context.bindings
      .findAll(contact)
      .some((known) => known.addressId === addressId && context.routes.isAlive(known.flow));
    if (isOpen) return 'bindings';
    context.bindings.put(binding);
    context.publisher.putBinding(addressId, binding);
    return 'bindings';
  }
}

function planOf(message: SipMessage): ClientRequest['plan'] {
  return {
    method: message.method,
    requestUri: message.requestUri,
    routes: message.headerAll('Route'),
    from: message.header('From') ?? '',
    to: message.header('To') ?? '',
    callId: message.callId,
    cseq: message.cseq.number,
    headers: ['Authorization', 'Proxy-Authorization', 'Contact'].flatMap((name) =>
      message.headerAll(name).map((value) => ({ name, value })),
    ),
    body: message.body,
  };
}
