/**
 * The SIP engine core between the network and its applications: parses messages, runs transactions and dialogs, and
 * delivers each request to its handler. It opens no sockets; main.ts wires it up.
 *
 * Invariants: network input is validated and rewritten before an application sees it; an application crash loses no
 * dialog; no input makes the engine throw.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import type { Rng } from '#cluster/base/rng.js';
import type { ContinuityPort } from '../continuity/continuity-port.js';
import { SnapshotPublisher } from '../continuity/snapshot-publisher.js';
import type { EngineCommand } from '../control/control-command.js';
import { ApplicationRouter } from '../control/application-router.js';
import { DialogTable } from '../dialog/dialog-table.js';
import { BindingTable } from '../flow/binding-table.js';
import { SharedFlows, type FlowLink } from '../flow/shared-flows.js';
import { checkMalformed, checkMessage, type CheckVerdict } from '../message/check-message.js';
import { MessageBuilder } from '../message/message-builder.js';
import { LimitedLog } from '../observability/limited-log.js';
import type { MessageMonitor } from '../observability/message-monitor.js';
import { parseSipMessage, type MalformedMessage, type ParseResult } from '../message/parse-sip-message.js';
import type { SipMessage } from '../message/sip-message.js';
import { findStampedVia } from '../message/via-header.js';
import { ProxyCalls } from '../proxy/proxy-calls.js';
import { ProxyKey } from '../proxy/proxy-key.js';
import { StatelessRelay } from '../proxy/stateless-relay.js';
import { TimerWheel } from '../transaction/timer-wheel.js';
import { TransactionLayer, type TransactionCounts } from '../transaction/transaction-layer.js';
import type { Transaction, TransactionUser, Wire } from '../transaction/transaction-port.js';
import type { TransactionSettings } from '../transaction/transaction-step.js';
import type { SipFlow } from '../transport/sip-flow.js';
import { CdrWriter } from './cdr-events.js';
import { ClientAcks } from './uac/client-acks.js';
import { ClientRequests } from './uac/client-requests.js';
import { ClientResponses } from './uac/client-responses.js';
import { DialogCommands } from './dialogs/dialog-commands.js';
import { DialogKeeper } from './dialogs/dialog-keeper.js';
import { DialogRoutes } from './dialogs/dialog-routes.js';
import { EngineRequests } from './uac/engine-requests.js';
import { RequestPlanner } from './uac/request-planner.js';
import {
  EngineNames,
  type Arrival,
  type EngineApplication,
  type EngineContext,
  type EngineSettings,
} from './engine-context.js';
import type { LocalIdentities } from './local-identity.js';
import { makeMessageAccess, parseOwnMessage } from './message-access.js';
import { OutboundRoutes, type FlowSource, type OutboundRoutesOptions } from './uac/outbound-routes.js';
import { RejectedInvites } from './uas/rejected-invites.js';
import { RelayMark } from './uas/relay-mark.js';
import { rejectStateless, responseFlow } from './uas/reject-stateless.js';
import { ServerAnswers } from './uas/server-answers.js';
import type { Gatekeeper } from './uas/new-requests.js';
import { ServerRequests } from './uas/server-requests.js';
import { Takeover, type TakeoverOptions, type TakeoverReport } from './takeover/takeover.js';

export interface SipEngineOptions {
  readonly clock: Clock;
  readonly rng: Rng;
  readonly log: Log;
  readonly settings: EngineSettings;
  readonly transactionSettings: Partial<TransactionSettings>;
  readonly transactionsMax: number;
  readonly bindingsMax: number;
  readonly cdrs: boolean;
  /** Sends outgoing messages. */
  readonly wire: Wire<SipFlow>;
  readonly flows: FlowSource;
  readonly identities: LocalIdentities;
  readonly resolver: OutboundRoutesOptions['resolver'];
  readonly preferredFrom: OutboundRoutesOptions['preferredFrom'];
  readonly continuity?: ContinuityPort;
  /** The link to the partner's engine. Its events go to `sharedFlows`. */
  readonly flowLink?: FlowLink | undefined;
  /** Counts and traces the messages that pass through the partner. */
  readonly monitor?: Pick<MessageMonitor, 'onReceived' | 'onSent'>;
  readonly lineRelay?: TakeoverOptions['lineRelay'];
  readonly heldMs: number;
  readonly tryingHeldMs: number;
  /**
   * Key of at least 16 bytes by which the engine recognises the Route of calls it proxied. If absent, a random key is
   * used and the signalling of those calls does not survive this process. The partner needs the same key to continue
   * them or to accept relayed requests.
   */
  readonly proxyKey?: Buffer;
  /** Consulted before a new request is delivered to an application. */
  readonly gatekeeper?: Gatekeeper;
  /** Metrics callback for messages rejected or dropped before a transaction is created. */
  readonly onRefused?: (why: string, flow: SipFlow) => void;
}

export interface EngineCounts {
  readonly dialogs: Readonly<Record<'uas' | 'uac', number>>;
  readonly bindings: number;
  readonly transactions: TransactionCounts;
  readonly clientRequests: number;
  readonly proxyBranches: number;
  /** Number of calls sent to a fallback route since start-up. */
  readonly relayed: number;
  readonly held: { readonly ack: number; readonly alone: number };
}

const PROXY_KEY_BYTES = 32;
/** Share of the transaction limit reserved for existing calls. */
const RESERVED_SHARE = 0.1;

export class SipEngine {
  readonly proxyKey: ProxyKey;
  readonly sharedFlows: SharedFlows;
  readonly #options: SipEngineOptions;
  readonly #context: EngineContext;
  readonly #keeper: DialogKeeper;
  readonly #servers: ServerRequests;
  readonly #answers: ServerAnswers;
  readonly #clients: ClientRequests;
  readonly #responses: ClientResponses;
  readonly #takeover: Takeover;
  readonly #dialogs: DialogCommands;
  readonly #proxies: ProxyCalls;
  readonly #relay: StatelessRelay;
  /** The message being processed. The transaction layer calls back synchronously. */
  #arrival: Arrival | undefined;

  constructor(options: SipEngineOptions) {
    this.#options = options;
    const proxyKey = new ProxyKey(options.proxyKey ?? Buffer.from(options.rng.bytes(PROXY_KEY_BYTES)));
    this.proxyKey = proxyKey;
    this.sharedFlows = this.#makeSharedFlows();
    this.#context = this.#makeContext(proxyKey);
    const routes = new DialogRoutes(this.#context);
    this.#keeper = new DialogKeeper(this.#context, routes);
    this.#servers = new ServerRequests(this.#context, this.#keeper, options.gatekeeper ?? {});
    this.#answers = new ServerAnswers(this.#context, this.#keeper, this.#servers);
    const base = {
      context: this.#context,
      keeper: this.#keeper,
      planner: new RequestPlanner(this.#context),
      routes,
    };
    const acks = new ClientAcks(base);
    this.#clients = new ClientRequests({ ...base, acks });
    const own = new EngineRequests({ ...base, acks, clients: this.#clients });
    this.#responses = new ClientResponses({ ...base, acks, own, clients: this.#clients });
    this.#keeper.connect(own);
    this.#proxies = new ProxyCalls(this.#context, this.#servers, proxyKey);
    this.#servers.connect((request, plan) => {
      this.#proxies.proxyByRule(request, plan);
    });
    this.#relay = new StatelessRelay(this.#context, proxyKey);
    const { continuity } = options;
    this.#takeover = new Takeover({
      context: this.#context,
      keeper: this.#keeper,
      servers: this.#servers,
      clients: this.#clients,
      continuity,
      lineRelay: options.lineRelay,
    });
    this.#dialogs = new DialogCommands({
      context: this.#context,
      keeper: this.#keeper,
      servers: this.#servers,
      clients: this.#clients,
    });
    continuity?.onReset(() => {
      this.publishAll();
    });
  }

  /**
   * Processes a message from the network. Never throws.
   * @param problem Set if the stream could not be framed (RFC 3261 18.3). `bytes` then holds the headers, and the
   *   response is 400.
   */
  receive(bytes: Buffer, flow: SipFlow, problem?: string): void {
    const read = parseSipMessage(bytes);
    if (read.kind === 'keep-alive') return;
    const parsed = problem === undefined ? read : asMalformed(read, problem);
    const verdict = parsed.kind === 'message' ? checkMessage(parsed.message) : checkMalformed(parsed);
    const message = parsed.kind === 'message' ? parsed.message : parsed.partial;
    if (verdict.kind === 'good' && message !== undefined) this.#accept(message, bytes, flow);
    else this.#reject(verdict, message, flow);
  }

  onApplicationAuthenticated(application: EngineApplication): void {
    this.#context.router.add(application);
    // In-dialog requests need no route, so any that wait for these tags can be delivered now.
    this.#servers.onApplicationReady();
  }

  onRouteAdded(): void {
    this.#servers.onApplicationReady();
  }

  onApplicationGone(application: EngineApplication): void {
    const before = this.#clients.ownedBy(application.id);
    this.#servers.onApplicationGone(application);
    for (const id of before) this.#clients.abandon(id);
  }

  onCommand(application: EngineApplication, command: EngineCommand): void {
    switch (command.type) {
      case 'sipResponse':
        this.#answers.answer(application, command);
        return;
      case 'sipCancel':
        this.#clients.cancel(application, command);
        return;
      case 'sipInDialogRequest':
        this.#clients.sendInDialog(application, command);
        this.#releaseHeld(command.dialogId);
        return;
      case 'sipNewRequest':
        this.#clients.sendNew(application, command);
        return;
      case 'proxy':
        this.#proxies.proxy(application, command);
        return;
      case 'elsewhere':
      case 'serving':
        this.#servers.onFallback(application, command);
        return;
      case 'adopt':
      case 'dialogs':
      case 'forget':
      case 'payload':
      case 'keep':
      case 'read':
      case 'take':
        this.#dialogs.run(application, command);
    }
  }

  /**
   * Takes over the partner's calls on a service address (continuity rules 2 and 11).
   * @param isNotTakenOver The partner had not yet taken over the calls that this engine released.
   * @throws SIP_STALE_GENERATION, or the store's error if it cannot be read.
   */
  takeOver(addressId: string, generation: number, isNotTakenOver = false): Promise<TakeoverReport> {
    return this.#takeover.run(addressId, generation, isNotTakenOver ? 'untakingPartner' : 'partner');
  }

  /** Polls which addresses this node holds, so that a takeover knows when an address arrived. */
  pollAddresses(): void {
    this.#takeover.pollAddresses();
  }

  /**
   * Releases an address that moved to the partner in the given generation.
   * @returns false if the address has already returned.
   */
  release(addressId: string, generation: number): boolean {
    return this.#takeover.release(addressId, generation);
  }

  /** Drops the released calls once the partner has taken them over. */
  forgetReleased(addressId: string, generation: number): void {
    this.#takeover.forgetReleased(addressId, generation);
  }

  /**
   * Restores this engine's calls after a restart, as soon as the store is readable.
   * @see Takeover.resume
   */
  resume(addressId: string): Promise<TakeoverReport> {
    return this.#takeover.resume(addressId);
  }

  /** Writes all records again after the store has lost them (`ContinuityPort.onReset`). */
  publishAll(): void {
    this.#keeper.publishAll();
    this.#servers.publishAll();
    this.#clients.publishAll();
    for (const binding of this.#context.bindings) {
      this.#context.publisher.putBinding(binding.addressId, binding);
    }
  }

  connectedContacts(): readonly string[] {
    const { bindings, routes } = this.#context;
    return [...bindings, ...this.sharedFlows.bindings].flatMap(({ contact, flow }) =>
      flow.isReliable && routes.isAlive(flow) ? [contact] : [],
    );
  }

  get rejectedInvites(): Pick<RejectedInvites, 'list'> {
    return this.#context.rejectedInvites;
  }

  /** Returns the user of an authenticated phone that is registered from this IP address. */
  findPhoneAt(address: string): string | undefined {
    const { bindings, clock } = this.#context;
    for (const { flow, user, expiresWallMs } of bindings)
      if (flow.remoteAddress === address && user !== undefined && expiresWallMs > clock.wallMs()) return user;
    return undefined;
  }

  /** Updates bindings and pending requests after a SIP connection has closed. */
  onConnectionClosed(flow: SipFlow): void {
    if (flow.connectionId === undefined) return;
    this.#context.bindings.forgetConnection(flow.connectionId);
    this.#clients.onConnectionClosed(flow.connectionId);
    this.sharedFlows.publishClosed(flow.connectionId);
  }

  /** Rejects new calls and resolves when no call is left or `isOver` returns true. */
  async drain(isOver: () => boolean): Promise<void> {
    void this.#context.layer.drain();
    while (this.#context.dialogs.sizeOf('INVITE') > 0 && !isOver()) await this.#options.clock.sleep(200);
  }

  /**
   * Stops as if the process had crashed, so that the next process or the partner resumes all established and ringing
   * calls. Without continuity none is resumed, so the callers who still wait for an answer are rejected.
   */
  close(): void {
    if (this.#options.continuity === undefined) this.#servers.rejectWaiting();
    this.#context.publisher.close();
    this.#context.layer.close();
  }

  setPeers(...peers: Parameters<ServerRequests['setPeers']>): void {
    this.#servers.setPeers(...peers);
  }

  counts(): EngineCounts {
    const { dialogs, bindings, layer, publisher } = this.#context;
    return {
      dialogs: dialogs.countByKind(),
      bindings: bindings.size,
      transactions: layer.counts(),
      clientRequests: this.#clients.size,
      proxyBranches: this.#proxies.size,
      relayed: this.#servers.relayed,
      held: publisher.counts,
    };
  }

  #makeSharedFlows(): SharedFlows {
    const { flowLink, wire, identities, bindingsMax, clock, monitor } = this.#options;
    return new SharedFlows({
      link: flowLink,
      wire,
      identities,
      bindingsMax,
      clock,
      ownBindings: () => this.#context.bindings,
      isAlive: (flow) => this.#context.routes.isAlive(flow),
      onSent: (bytes, flow) => monitor?.onSent(bytes, flow),
      onReceived: (bytes, flow) => {
        monitor?.onReceived(bytes, flow);
        this.receive(bytes, flow);
      },
      onConnectionClosed: (connectionId) => {
        this.#clients.onConnectionClosed(connectionId);
      },
    });
  }

  #makeContext(proxyKey: ProxyKey): EngineContext {
    const { clock, rng, log, settings, identities } = this.#options;
    const { sharedFlows } = this;
    const wheel = new TimerWheel(clock);
    const router = new ApplicationRouter<EngineApplication>();
    const publisher = this.#makePublisher();
    const bindings = new BindingTable({
      clock,
      bindingsMax: this.#options.bindingsMax,
      onPut: (binding) => {
        sharedFlows.publishBinding(binding);
      },
      onRemoved: (binding) => {
        publisher.removeBinding(binding.addressId, binding.contact);
        sharedFlows.publishRemoval(binding);
      },
    });
    return {
      clock,
      rng,
      log,
      settings,
      wire: sharedFlows,
      wheel,
      identities,
      router,
      bindings,
      publisher,
      layer: this.#makeLayer(wheel),
      dialogs: new DialogTable(),
      routes: this.#makeRoutes(bindings),
      records: new CdrWriter({ isOn: this.#options.cdrs, router, wallMs: () => clock.wallMs() }),
      names: new EngineNames(rng),
      relayMark: new RelayMark(proxyKey),
      rejectedInvites: new RejectedInvites({
        isCarrier: this.#options.gatekeeper?.isCarrier ?? (() => true),
        findPhoneAt: this.findPhoneAt.bind(this),
        holds: (localAddress) => identities.holds(localAddress),
        isListed: (invite) => this.#servers.isListed(invite),
        clock,
      }),
    };
  }

  #makeRoutes(bindings: BindingTable): OutboundRoutes {
    const { clock, flows, identities, resolver, preferredFrom } = this.#options;
    return new OutboundRoutes({
      clock,
      bindings,
      partnerBindings: this.sharedFlows.bindings,
      resolver,
      preferredFrom,
      holds: (address) => identities.holds(address),
      transport: {
        flowTo: (target, from) => flows.flowTo(target, from),
        hasConnection: (id) => flows.hasConnection(id) || this.sharedFlows.hasConnection(id),
      },
    });
  }

  #makePublisher(): SnapshotPublisher {
    const { continuity, heldMs, tryingHeldMs } = this.#options;
    return new SnapshotPublisher({ port: continuity, heldMs, tryingHeldMs });
  }

  #makeLayer(wheel: TimerWheel): TransactionLayer<SipMessage, SipFlow> {
    const { clock, transactionsMax, transactionSettings } = this.#options;
    const log = new LimitedLog(this.#options.log, clock);
    return new TransactionLayer<SipMessage, SipFlow>({
      clock,
      wheel,
      wire: this.sharedFlows,
      transactionsMax,
      messages: makeMessageAccess(),
      user: this.#makeUser(),
      onUserError: (error, transaction) => {
        const fields = { err: error, method: transaction?.method };
        log.write('error', fields, 'failed to handle a request');
        if (transaction?.side === 'server') this.#failServer(transaction);
      },
      transactionsReserved: Math.floor(transactionsMax * RESERVED_SHARE),
      // The engine sends 100 Trying itself, once the partner has stored the INVITE.
      settings: { ...transactionSettings, tryingMs: undefined },
    });
  }

  /** Responds 500 after an internal error, so that only this request is affected. */
  #failServer(transaction: Transaction<SipMessage, SipFlow>): void {
    const request = transaction.side === 'server' ? this.#servers.findByTx(transaction) : undefined;
    if (request !== undefined)
      this.#servers.reject(request, { status: 500, reason: 'Server Internal Error' });
  }

  #makeUser(): TransactionUser<SipMessage, SipFlow> {
    return {
      onRequest: (tx, request) => {
        const arrival = this.#arrivalOf(tx.flow);
        if (request.method === 'NOTIFY') this.#responses.onNotify(request, arrival);
        this.#servers.onRequest(tx, request, arrival);
      },
      onCancel: (tx, request, invite) => {
        this.#servers.onCancel(tx, request, invite, this.#arrivalOf(tx.flow));
      },
      onAck: (invite, ack) => {
        this.#servers.onAck(ack, this.#arrivalOf(invite.flow));
      },
      onStrayAck: (ack, flow) => {
        this.#servers.onAck(ack, this.#arrivalOf(flow));
      },
      onResponse: (tx, response) => {
        const arrival = this.#arrivalOf(tx.flow);
        if (!this.#proxies.onResponse(tx, response, arrival))
          this.#responses.onResponse(tx, response, arrival);
      },
      onStrayResponse: (response) => {
        this.#responses.onStray(response);
      },
      onTimeout: (transaction) => {
        if (transaction.side === 'client' && !this.#proxies.onLost(transaction, 408))
          this.#responses.onTimeout(transaction);
      },
      onTransportError: (transaction, error) => {
        if (transaction.side === 'client' && !this.#proxies.onLost(transaction, 503))
          this.#responses.onTransportError(transaction, error);
      },
      onTerminated: (transaction) => {
        if (transaction.side === 'client') {
          this.#proxies.onTerminated(transaction);
          this.#clients.onTerminated(transaction);
        } else this.#servers.onTerminated(transaction);
      },
    };
  }

  #arrivalOf(flow: SipFlow): Arrival {
    return this.#arrival ?? { flow, bytes: 0, atMs: this.#options.clock.wallMs() };
  }

  #accept(message: SipMessage, bytes: Buffer, source: SipFlow): void {
    // A request with our signed Route is forwarded by that Route, whatever its Request-URI names.
    const flow = this.#relay.isRouted(message) ? source : this.sharedFlows.route(message, bytes, source);
    if (flow === undefined) return;
    this.#arrival = { flow, bytes: bytes.length, atMs: this.#options.clock.wallMs() };
    if (!message.isRequest) {
      if (this.#relay.takeResponse(message)) return;
      this.#context.layer.receiveResponse(message, flow);
      return;
    }
    const stamped = findStampedVia(message.via, flow.remoteAddress, flow.remotePort);
    const marked =
      stamped === undefined ? bytes : MessageBuilder.from(message).setFirst('Via', stamped).build();
    const request = stamped === undefined ? message : parseOwnMessage(marked);
    const back = responseFlow(request, flow);
    if (this.#relay.takeRequest(request, back)) return;
    const result = this.#context.layer.receiveRequest(request, marked, back);
    if (result !== 'full' && result !== 'draining') return;
    const headers = [['Retry-After', String(this.#context.names.retrySeconds() + 1)]] as const;
    this.#reject({ kind: 'answer', status: 503, reason: 'Service Unavailable', headers }, request, flow);
  }

  /** Rejects a message without a transaction (RFC 3261 8.2.7), so that garbage consumes no state. */
  #reject(verdict: CheckVerdict, message: SipMessage | undefined, flow: SipFlow): void {
    if (verdict.kind === 'good') return;
    this.#options.onRefused?.(verdict.kind === 'drop' ? verdict.reason : String(verdict.status), flow);
    if (message !== undefined)
      this.#context.rejectedInvites.add(message, flow, verdict.kind === 'drop' ? 400 : verdict.status);
    if (verdict.kind === 'drop' || message?.isRequest !== true || message.method === 'ACK') return;
    const { status, reason } = verdict;
    const headers = (verdict.headers ?? []).map(([name, value]) => ({ name, value }));
    const toTag = this.#context.names.tag(this.#context.identities.of(flow).addressId);
    const rejection = rejectStateless(message, flow, { status, reason, headers, toTag });
    this.#context.wire.send(rejection.bytes, rejection.flow, { onSendError: () => undefined });
  }

  /** Releases held requests: an application that sends in a dialog evidently knows it. */
  #releaseHeld(dialogId: string): void {
    const dialog = this.#context.dialogs.findById(dialogId);
    if (dialog !== undefined) this.#servers.onAdopted(dialog);
  }
}

function asMalformed(read: Exclude<ParseResult, { kind: 'keep-alive' }>, reason: string): MalformedMessage {
  if (read.kind === 'malformed') return read;
  const isGood = checkMessage(read.message).kind === 'good';
  return isGood ? { kind: 'malformed', reason, partial: read.message } : { kind: 'malformed', reason };
}
