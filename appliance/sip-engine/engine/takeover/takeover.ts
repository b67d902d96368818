/**
 * Takes over the calls of a service address that has moved to this node (continuity rules 2, 11). All records are
 * read together and restored in one step. Only the resulting messages are paced, because phones drop bursts.
 */
import { isOperatingError } from '#cluster/base/errors.js';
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
import type { LineRelay } from '../line-relay.js';
import { clearStaleRecords } from './leftover-records.js';
import { parseOwnMessage } from '../message-access.js';
import { ServerRequest } from '../uas/server-request.js';
import type { ServerRequests } from '../uas/server-requests.js';

export interface TakeoverReport {
  readonly addressId: string;
  readonly generation: number;
  readonly dialogs: number;
  /**
   * Counts of unanswered incoming INVITEs, unanswered outgoing INVITEs, and (`finals`) final responses awaiting their
   * ACK.
   */
  readonly pendingServer: number;
  readonly pendingClient: number;
  readonly finals: number;
  readonly bindings: number;
  /** Records that were unreadable or stale. */
  readonly refused: number;
  /** Total time since the takeover command, and (`readMs`) the part spent reading. */
  readonly tookMs: number;
  readonly readMs: number;
}

export interface TakeoverOptions {
  readonly context: EngineContext;
  readonly keeper: DialogKeeper;
  readonly servers: ServerRequests;
  readonly clients: ClientRequests;
  readonly continuity: ContinuityPort | undefined;
  readonly lineRelay: Pick<LineRelay, 'restore'> | undefined;
}

/** 64 * T1: how long a request whose response was lost may still be retransmitted. */
const EQUAL_SEQ_MS = 32_000;
/** Session refreshes that are due from us are spread over this period. */
const REFRESH_WITHIN_MS = 30_000;

/**
 * How long released calls are kept. Call control reports within 10 s that the partner has them (appliance/call-control/failover/takeover.ts),
 * unless it has crashed.
 */
const RELEASE_TIMEOUT_MS = 12_000;
const RETRY_MS = 100;

type Counts = Record<
  'dialogs' | 'pendingServer' | 'pendingClient' | 'finals' | 'bindings' | 'refused',
  number
>;

export class Takeover {
  readonly #options: TakeoverOptions;
  readonly #sender: PacedSender;
  /** Per address, the generation whose records have not been read yet. */
  readonly #unread = new Map<string, number>();
  /** Per address, when it moved to the partner while its dialogs are still here. */
  readonly #releasedAt = new Map<string, number>();
  /** Per address, when it was last seen absent from this node. Calls after that time are new. */
  readonly #lastAbsentWallMs = new Map<string, number>();
  /** Cut-off time for an address that has been here since start-up. */
  readonly #startedWallMs: number;

  constructor(options: TakeoverOptions) {
    this.#options = options;
    const { clock, log } = options.context;
    this.#startedWallMs = clock.wallMs();
    this.#sender = new PacedSender({
      clock,
      onError: (err) => {
        log.error({ err }, 'failed to send a message after a takeover');
      },
    });
  }

  /**
   * Restores calls from this node's own store after a restart. A store that is stalled or restarting is retried until
   * it responds, because it is the only source of these calls. Calls that started in the meantime are unaffected.
   * @throws SIP_STALE_GENERATION, SIP_NO_CONTINUITY, or the store's error once the address has moved away.
   */
  async resume(addressId: string): Promise<TakeoverReport> {
    const { publisher, identities, clock, log } = this.#options.context;
    const generation = publisher.generationOf(addressId);
    for (let isLogged = false; ; isLogged = true) {
      try {
        return await this.run(addressId, generation, 'own');
      } catch (err) {
        const shouldRetry = isOperatingError(err) && err.retryable && identities.holdsAddressId(addressId);
        if (!shouldRetry) throw err;
        if (!isLogged) log.warn({ err, addressId }, 'cannot read the saved call state yet; retrying');
        await clock.sleep(RETRY_MS);
      }
    }
  }

  /**
   * Imports the records of an address.
   * @param from `partner`: from the partner, under a new generation. `own`: from this node's store after a restart.
   *   `untakingPartner`: the partner held the address briefly and failed before taking over the calls that are still
   *   here.
   * @throws SIP_STALE_GENERATION, SIP_NO_CONTINUITY, or the store's error if it cannot be read.
   */
  async run(
    addressId: string,
    generation: number,
    from: 'partner' | 'untakingPartner' | 'own',
  ): Promise<TakeoverReport> {
    const { context, continuity, servers } = this.#options;
    const known = context.publisher.generationOf(addressId);
    const isRetry = this.#unread.get(addressId) === generation;
    // Reject a repeated takeover, which would end the calls running since the first one.
    const isStale = from !== 'own' && generation <= known && !isRetry;
    if (isStale || (!isRetry && !context.publisher.raiseGeneration(addressId, generation))) {
      throw sipErrors.SIP_STALE_GENERATION({ addressId, generation, known });
    }
    this.#unread.set(addressId, generation);
    if (continuity === undefined) throw sipErrors.SIP_NO_CONTINUITY({ addressId });
    const startMs = context.clock.monotonicMs();
    servers.beginImport();
    let isRead = false;
    // Read our own store now, while it is small, before the partner's calls are written to it.
    const left = from === 'partner' ? this.#readLeftovers(continuity, addressId) : undefined;
    try {
      const records = await (from === 'own'
        ? continuity.readOwn(addressId)
        : continuity.readPartner(addressId));
      // The takeover was requested again while this one was reading.
      if (this.#unread.get(addressId) !== generation)
        throw sipErrors.SIP_STALE_GENERATION({ addressId, generation, known: generation });
      this.#unread.delete(addressId);
      isRead = true;
      const readMs = context.clock.monotonicMs() - startMs;
      if (from === 'partner') this.#forgetStale(addressId);
      else if (from === 'untakingPartner') this.#keepReleased(addressId);
      this.#options.lineRelay?.restore(records);
      const counts = this.#importAll(records);
      if (from === 'own') clearStaleRecords(context, addressId, records);
      void left?.then((before) => {
        clearStaleRecords(context, addressId, before);
      });
      const tookMs = context.clock.monotonicMs() - startMs;
      return { addressId, generation, ...counts, tookMs, readMs };
    } finally {
      servers.endImport(isRead ? addressId : undefined);
    }
  }

  /**
   * Records which addresses are absent. The takeover command may come seconds after an address arrives, and the release
   * command seconds after it leaves, or never.
   */
  pollAddresses(): void {
    const { identities, clock } = this.#options.context;
    for (const addressId of identities.addressIds)
      if (!identities.holdsAddressId(addressId)) this.#lastAbsentWallMs.set(addressId, clock.wallMs());
  }

  /**
   * Releases an address that moved to the partner in the given generation. Its calls are kept, without notifying any
   * party, until the partner has taken them over (`forgetReleased`).
   * @returns false if the address has already returned in a later generation.
   */
  release(addressId: string, generation: number): boolean {
    const { publisher, clock, wheel } = this.#options.context;
    if (publisher.generationOf(addressId) >= generation) return false;
    const leftWallMs = clock.wallMs();
    this.#releasedAt.set(addressId, leftWallMs);
    this.#options.servers.stopPendingTimers(addressId);
    const onDue = new Deadline(() => {
      if (this.#releasedAt.get(addressId) === leftWallMs) this.#forgetStale(addressId);
    });
    wheel.schedule(RELEASE_TIMEOUT_MS, onDue);
    return true;
  }

  /** Drops the calls released in this generation once the partner has taken them over. */
  forgetReleased(addressId: string, generation: number): void {
    const isHere = this.#options.context.publisher.generationOf(addressId) >= generation;
    if (!isHere && this.#releasedAt.has(addressId)) this.#forgetStale(addressId);
  }

  /**
   * Drops the state from before the partner held the address. The partner's records are newer, and calls missing from
   * them have ended there. Calls that started after the address returned are kept.
   */
  #forgetStale(addressId: string): void {
    const { context, keeper, servers, clients } = this.#options;
    const leftWallMs =
      this.#lastAbsentWallMs.get(addressId) ?? this.#releasedAt.get(addressId) ?? this.#startedWallMs;
    this.#releasedAt.delete(addressId);
    for (const dialog of [...context.dialogs])
      if (dialog.addressId === addressId && dialog.createdWallMs <= leftWallMs) keeper.end(dialog);
    servers.forgetWaiting(addressId, leftWallMs);
    clients.forgetRinging(addressId, leftWallMs);
  }

  /** Keeps released calls that the partner never took over, as orphans that any application can adopt. */
  #keepReleased(addressId: string): void {
    const { context, keeper, servers } = this.#options;
    const leftWallMs = this.#releasedAt.get(addressId) ?? 0;
    this.#releasedAt.delete(addressId);
    for (const dialog of context.dialogs) {
      if (dialog.addressId !== addressId || dialog.createdWallMs > leftWallMs) continue;
      context.router.restoreDialog(dialog.id, dialog.appTags);
      keeper.publish(dialog);
    }
    servers.reofferPending(addressId);
  }

  /** Reads the leftover records in the background. If that fails, they are removed after the next takeover. */
  async #readLeftovers(continuity: ContinuityPort, addressId: string): Promise<readonly StoredRecord[]> {
    try {
      return await continuity.readOwn(addressId);
    } catch (err) {
      this.#options.context.log.warn(
        { err, addressId },
        'cannot read leftover records of a previous engine; they remain until the next takeover',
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
    // Import dialogs first, because INVITE records refer to them.
    for (const kind of ['d/', 't/', 'b/']) {
      for (const { key, record } of records) {
        if (!key.startsWith(kind)) continue;
        const name = this.#importOne(kind, record, successes);
        counts[name] += 1;
      }
    }
    return counts;
  }

  /** Imports one record. An unreadable record does not affect the others. */
  #importOne(kind: string, record: string, successes: Map<string, Dialog>): keyof Counts {
    try {
      if (kind === 'd/') return this.#importDialog(record, successes);
      if (kind === 't/') return this.#importInvite(JSON.parse(record) as InviteSnapshot, successes);
      return this.#importBinding(JSON.parse(record) as BindingSnapshot);
    } catch (error) {
      this.#options.context.log.warn({ err: error }, 'skipping an unreadable replicated record');
      return 'refused';
    }
  }

  #importDialog(record: string, successes: Map<string, Dialog>): keyof Counts {
    const { context, keeper } = this.#options;
    const snapshot = parseDialogSnapshot(record);
    const { callId, localTag, remoteTag } = snapshot.dialog;
    if (context.dialogs.find(callId, localTag, remoteTag) !== undefined) return 'refused';
    const dialog = resumeDialog(snapshot.dialog);
    dialog.pending.equalSeqUntilMs = context.clock.monotonicMs() + EQUAL_SEQ_MS;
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
   * Resumes the session timer (RFC 4028). If we are the refresher, refresh soon. Otherwise give the peer a full
   * interval, because the stored deadline is based on the failed node's clock.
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

  /** Resends an unacknowledged 2xx and restarts its retransmissions. */
  #resumeSuccess(dialog: Dialog, success: UnacknowledgedSuccess): void {
    const { context, keeper } = this.#options;
    const bytes = loadMessage(success.bytes);
    const { flow, transactionId } = success;
    keeper.awaitAck(dialog, { seq: dialog.inviteSeq, bytes, flow, transactionId });
    dialog.pending.equalSeqUntilMs = context.clock.monotonicMs() + EQUAL_SEQ_MS;
    this.#sender.add({
      priority: 0,
      createdMs: dialog.createdWallMs,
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
      early.pending.initialInvite = request.id;
    }
    return request;
  }

  /** Restores an INVITE that the partner already answered, so that a retransmission does not ring again. */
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

  /**
   * Restores an outgoing INVITE. The application that adopts its early dialog gets the response; if none does, the
   * INVITE is cancelled.
   */
  #importClient(snapshot: InviteSnapshot, record: PendingInviteClientRecord, flow: SipFlow): keyof Counts {
    const { context, clients } = this.#options;
    // Skip re-INVITEs written by an older release: their 2xx would be mistaken for a new call, which would then be
    // ended.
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
    const isValid = typeof contact === 'string' && Number.isFinite(expiresWallMs);
    if (!isValid || expiresWallMs <= context.clock.wallMs()) return 'refused';
    const { addressId } = context.identities.of(flow);
    const device = {
      ...(typeof instance === 'string' ? { instance } : {}),
      ...(typeof regId === 'number' ? { regId } : {}),
      ...(typeof user === 'string' ? { user } : {}),
    };
    const binding = { contact, addressId, flow, expiresWallMs, ...device };
    // The phone may have re-registered before the import. Keep that live flow; the stored one was lost with its node.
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
