/**
 * Delivers new requests to applications, holds them while an application is expected, and responds if there is none.
 */
import { noApplicationStatus, type RouteCriteria } from '../../control/application-router.js';
import { writeNewRequest } from '../../control/control-reply.js';
import { instanceOf } from '../../flow/binding-table.js';
import { ContactClaims } from '../../flow/contact-claims.js';
import { canonicalText } from '../../message/canonical-text.js';
import type { SipMessage } from '../../message/sip-message.js';
import { ignoringSyntax } from '../../message/sip-syntax-error.js';
import { LimitedLog } from '../../observability/limited-log.js';
import { Deadline } from '../../transaction/deadline.js';
import type { SipFlow } from '../../transport/sip-flow.js';
import type { ApplicationHeader } from '../application-message.js';
import { decideInviteTimeout } from './decide-timeout.js';
import { decideRejection, type Rejection } from './decide-rejection.js';
import type { Arrival, EngineApplication, EngineContext, ServerTx } from '../engine-context.js';
import { kindOf } from '../dialogs/make-dialog.js';
import type { ServerRequestTable } from './server-request-table.js';
import type { FallbackConfig } from '../../config/engine-config.js';
import { isOurUri } from '../../proxy/forwarded-message.js';
import { FallbackTable } from './fallback-table.js';
import type { ServerRequest } from './server-request.js';

/** How to proxy a request; see the `proxy` command. */
export interface ProxyPlan {
  /** At least one SIP URI. */
  readonly destinations: readonly string[];
  readonly remainInDialog: boolean;
  readonly followRedirects: boolean;
  readonly simultaneous: boolean;
  readonly provisionalTimeoutMs?: number;
  readonly finalTimeoutMs?: number;
  /** Returns headers that replace the request's own for a given destination. */
  readonly replacing?: (uri: string) => readonly ApplicationHeader[];
  /** Returns a destination's Request-URI. By default, only one that addresses this engine is replaced. */
  readonly requestUriOf?: (uri: string) => string;
  /** Asked before a destination is tried. One that is not admitted counts as unavailable. */
  readonly admit?: (uri: string) => boolean;
  /** Takes the request back if every target has failed and the caller still waits. No error response is then sent. */
  readonly onExhausted?: () => void;
}

/** Routing of a new request, as decided by request-handler.ts or digest authentication. */
export type RequestRouting =
  | { readonly kind: 'route'; readonly tag?: string }
  | { readonly kind: 'application'; readonly application: EngineApplication }
  | { readonly kind: 'proxy'; readonly plan: ProxyPlan }
  | { readonly kind: 'refuse'; readonly refusal: Rejection };

/** Called for each new request. `undefined` selects the next application that routes the method. */
export type RequestGate = (
  request: SipMessage,
  source: SipFlow,
) => RequestRouting | undefined | Promise<RequestRouting | undefined>;

/**
 * Returns the authenticated username of a request.
 * @param address The request's original source address.
 */
export type Identify = (request: SipMessage, address: string) => string | undefined;

export interface Gatekeeper {
  readonly gate?: RequestGate | undefined;
  /** Absent if the engine does not authenticate. Applications then see the peer's Authorization header unchanged. */
  readonly identify?: Identify | undefined;
  /** Whether a source address is exempt from authentication. Absent if all are. */
  readonly isCarrier?: ((address: string) => boolean) | undefined;
  /** Reports that an authenticated user has tried to register another party's Contact. */
  readonly onForeignContact?: ((user: string, address: string) => void) | undefined;
}

/**
 * A phone whose REGISTER or SUBSCRIBE is rejected retries only after minutes, and its seat is unavailable until then.
 */
const PHONE_VERBS: readonly string[] = ['register', 'subscribe'];
/** Requests that wait for an expected application. */
const WAITING_VERBS: readonly string[] = ['invite', ...PHONE_VERBS];

const DIALOG_METHODS = new Set(['INVITE', 'SUBSCRIBE', 'REFER']);

/** Methods for existing calls, which are allowed regardless of the applications' routes. */
const CALL_METHODS = ['ACK', 'BYE', 'CANCEL', 'PRACK', 'UPDATE'];
const ROUTED_METHODS = [
  'INVITE',
  'OPTIONS',
  'INFO',
  'REFER',
  'NOTIFY',
  'SUBSCRIBE',
  'REGISTER',
  'MESSAGE',
  'PUBLISH',
];

/** Retry-After for a phone's request that no application could take. */
const RETRY_SECONDS = '5';

function authorizationOf(user: string | undefined): string {
  return user === undefined ? '' : `Digest username="${user.replaceAll(/["\\]/g, '\\$&')}"`;
}

const LINE_POLL_MS = 500;
const ADDRESS_POLL_MS = 500;
/** How long a call that is due for its fallback route waits for its address to return. Released calls are kept as long. */
const ADDRESS_WAIT_MS = 12_000;

export class NewRequests {
  readonly #context: EngineContext;
  readonly #table: ServerRequestTable;
  readonly #gatekeeper: Gatekeeper;
  #fallback: FallbackTable | undefined;
  /** The INVITEs that the fallback has sent to a target other than the partner. */
  readonly #sentOutside = new Set<ServerRequest>();
  #claims: ContactClaims;
  readonly #log: LimitedLog;
  /** Per verb, the monotonic time until which requests wait for an application to reconnect. */
  readonly #expectedBack = new Map<string, number>();
  /** Monotonic time at which the last application for INVITEs disconnected. Relevant only while there is none. */
  #absentSinceMs: number;
  #relayed = 0;
  #onProxy: ((request: ServerRequest, plan: ProxyPlan) => void) | undefined;

  constructor(context: EngineContext, table: ServerRequestTable, gatekeeper: Gatekeeper) {
    this.#context = context;
    this.#table = table;
    this.#gatekeeper = gatekeeper;
    const { settings, log, clock } = context;
    this.#fallback = settings.fallback && new FallbackTable(settings.fallback);
    this.#claims = new ContactClaims(context.bindings, settings.peers ?? []);
    this.#log = new LimitedLog(log, clock);
    this.#absentSinceMs = clock.monotonicMs();
    // At start-up only phone requests wait: a carrier can retry at the other address, but a phone may have no other.
    for (const verb of PHONE_VERBS) this.expectApplication(verb);
  }

  /** Number of calls sent to a fallback route since start-up. */
  get relayed(): number {
    return this.#relayed;
  }

  setPeers(reserved: readonly string[], fallback: FallbackConfig | undefined): void {
    this.#fallback = fallback && new FallbackTable(fallback);
    this.#claims = new ContactClaims(this.#context.bindings, reserved);
  }

  isListed(invite: SipMessage): boolean {
    return this.#fallback?.has(invite) === true;
  }

  /** Resolves the circular dependency. Must be called first. */
  connect(onProxy: (request: ServerRequest, plan: ProxyPlan) => void): void {
    this.#onProxy = onProxy;
  }

  onRequest(tx: ServerTx, message: SipMessage, arrival: Arrival): void {
    const { layer, settings, dialogs, records, identities, names } = this.#context;
    const request = this.#table.open(tx, message, arrival, undefined);
    const refusal = decideRejection({
      request: message,
      isMerged: layer.findMerged(message) !== undefined,
      policy: settings.sessionTimers,
      findDialog: ({ callId, toTag, fromTag }) => dialogs.find(callId, toTag, fromTag),
      isOurTag: (tag) => identities.addressIds.some((addressId) => names.isTagOf(addressId, tag)),
    });
    const { method } = message;
    const isFull = DIALOG_METHODS.has(method) && dialogs.sizeOf(kindOf(method)) >= settings.dialogsMax;
    if (refusal !== undefined) this.#table.reject(request, refusal);
    else if (isFull) this.#table.reject(request, { status: 503, reason: 'Service Unavailable' });
    else {
      if (message.method === 'INVITE') {
        this.#context.rejectedInvites.onAccepted(message);
        records.attempt('network', message);
        request.isRecorded = true;
        request.silentSinceMs = this.#context.clock.monotonicMs();
        this.#table.sendTrying(request);
      }
      // The partner's engine has already authenticated a relayed request.
      if (request.isRelayed) this.#followRouting(request, undefined);
      else this.#passGate(request, message);
    }
  }

  /** Makes requests wait a while for the successor of a disconnected application. */
  expectSuccessor(application: EngineApplication): void {
    for (const verb of WAITING_VERBS) if (application.hasRoute(verb)) this.expectApplication(verb);
  }

  /** Makes requests wait a while for an application that has not connected yet or was on the other node. */
  expectApplication(verb: string): void {
    const { clock, settings } = this.#context;
    const nowMs = clock.monotonicMs();
    this.#expectedBack.set(verb, nowMs + settings.pendingInviteMs);
    if (verb === 'invite') this.#absentSinceMs = nowMs;
  }

  /** Delivers a pending request to the successor, or keeps it waiting if there is none. */
  offerAgain(request: ServerRequest, successor: EngineApplication | undefined): void {
    if (successor === undefined) this.#startDeadline(request, false);
    else this.deliver(request, successor);
  }

  /** Checks whether the request is an unanswered initial INVITE with a fallback route. */
  canGoElsewhere(request: ServerRequest): boolean {
    return request.method === 'INVITE' && request.isNew && !request.isAnswered && this.#hasFallback(request);
  }

  /** Sends the INVITE to its fallback route, as if no application had responded. */
  sendElsewhere(request: ServerRequest): void {
    this.#table.withdraw(request, true);
    this.#relay(request);
  }

  /**
   * Restarts the fallback timer after a `serving` keepalive. Without it, a hung application could not be distinguished
   * from a call that is still ringing.
   */
  restartFallbackTimer(request: ServerRequest): void {
    const { wheel } = this.#context;
    if (this.#fallback === undefined) return;
    request.onApplicationResponded();
    const onDue = new Deadline(() => {
      this.#fallBack(request);
    });
    // Wait in two halves, so that the application still has the second half if the whole machine stalls.
    const halfMs = this.#fallback.afterMs / 2;
    const onHalf = new Deadline(() => {
      request.deadline = wheel.schedule(halfMs, onDue);
    });
    request.deadline = wheel.schedule(halfMs, onHalf);
  }

  offer(request: ServerRequest, wanted: RouteCriteria): void {
    const { router, clock } = this.#context;
    request.wanted = wanted;
    const application = router.findApplication(wanted);
    const isExpected = (this.#expectedBack.get(wanted.verb) ?? 0) > clock.monotonicMs();
    const mayCome =
      isExpected ||
      (request.method === 'INVITE' && (this.#hasFallback(request) || this.#isLastResort(request)));
    if (application === undefined && !mayCome) {
      this.#rejectUnrouted(request);
      return;
    }
    router.openTransaction(request.id, application, WAITING_VERBS.includes(wanted.verb) ? wanted : undefined);
    if (application === undefined) this.#startDeadline(request, false);
    else this.deliver(request, application);
  }

  deliver(request: ServerRequest, application: EngineApplication): void {
    const { message } = request;
    if (message === undefined || request.isAnswered) return;
    request.deadline?.cancel();
    const { localAddress, localPort } = request.source;
    const { meta, id: transactionId } = request;
    const notice = { meta, transactionId, localAddress, localPort, sip: this.#textOf(message, meta.address) };
    application.send(writeNewRequest(application.newMessageId(), notice));
    if (request.isNew && request.method === 'INVITE') this.#startDeadline(request, true);
  }

  #textOf(message: SipMessage, address: string): Buffer {
    const { identify } = this.#gatekeeper;
    if (identify === undefined) return canonicalText(message);
    return canonicalText(message, { authorization: authorizationOf(identify(message, address)) });
  }

  #passGate(request: ServerRequest, message: SipMessage): void {
    const routing = this.#gatekeeper.gate?.(message, request.source);
    if (routing instanceof Promise) {
      void routing.then((decided) => {
        this.#followRouting(request, decided);
      });
      return;
    }
    this.#followRouting(request, routing);
  }

  #followRouting(request: ServerRequest, routing: RequestRouting | undefined): void {
    if (request.isAnswered) return;
    const verb = request.method.toLowerCase();
    const refusal = this.#checkRegistration(request);
    if (routing?.kind === 'refuse') {
      this.#table.reject(request, routing.refusal);
    } else if (refusal !== undefined) {
      if (request.user !== undefined) this.#gatekeeper.onForeignContact?.(request.user, request.meta.address);
      this.#table.reject(request, refusal);
    } else if (routing?.kind === 'proxy') {
      this.#onProxy?.(request, routing.plan);
    } else if (routing?.kind === 'application') {
      this.#context.router.openTransaction(request.id, routing.application);
      this.deliver(request, routing.application);
    } else {
      this.offer(request, routing?.tag === undefined ? { verb } : { verb, tag: routing.tag });
    }
  }

  /**
   * Rejects a REGISTER for a Contact that belongs to another party, before an application can learn it and send calls
   * there.
   */
  #checkRegistration(request: ServerRequest): Rejection | undefined {
    const { message, meta, source } = request;
    if (request.method !== 'REGISTER' || message === undefined) return undefined;
    const user = this.#gatekeeper.identify?.(message, meta.address);
    request.user = user;
    const contacts = ignoringSyntax(() => message.contacts) ?? [];
    const isForeign =
      contacts !== '*' &&
      contacts.some(({ uri, params }) =>
        this.#claims.isForeign({ contact: uri, source, user, instance: instanceOf(params) }),
      );
    return isForeign ? { status: 403, reason: 'Contact belongs to another user' } : undefined;
  }

  #rejectUnrouted(request: ServerRequest): void {
    if (this.#isUnwanted(request)) {
      const headers = [{ name: 'Allow', value: this.#allowed().join(', ') }];
      this.#table.reject(request, { status: 405, reason: 'Method Not Allowed', headers });
      return;
    }
    const status = request.wanted === undefined ? 503 : noApplicationStatus(request.wanted);
    const reason = status === 503 ? 'Service Unavailable' : 'Temporarily Unavailable';
    // No Retry-After for INVITE: a carrier would stop sending all calls for that time (RFC 3261 21.5.4).
    const mayRetry = status === 503 && request.method !== 'INVITE';
    const headers = mayRetry ? [{ name: 'Retry-After', value: RETRY_SECONDS }] : [];
    this.#table.reject(request, { status, reason, headers });
    this.#context.router.closeTransaction(request.id);
  }

  /**
   * Checks whether applications are connected but none routes this method, so that a retry is pointless (RFC 3261
   * 8.2.1).
   */
  #isUnwanted({ method }: ServerRequest): boolean {
    const verb = method.toLowerCase();
    return !WAITING_VERBS.includes(verb) && this.#isRouted('invite') && !this.#isRouted(verb);
  }

  #allowed(): readonly string[] {
    return [...ROUTED_METHODS.filter((method) => this.#isRouted(method.toLowerCase())), ...CALL_METHODS];
  }

  #isRouted(verb: string): boolean {
    return this.#context.router.applications.some((application) => application.hasRoute(verb));
  }

  #hasFallback({ message, isRelayed, isReturned }: ServerRequest): boolean {
    return !isRelayed && !isReturned && message !== undefined && this.isListed(message);
  }

  /** The partner is no target if its address is on this node, or if the call has come from there. */
  #isLastResort({ message, isRelayed, isReturned }: ServerRequest): boolean {
    if (isReturned) return true;
    const { identities } = this.#context;
    const isSpent = (host: string, port: number): boolean =>
      isRelayed ? identities.isOurs(host, port) : identities.isHere(host, port);
    return message !== undefined && this.#fallback?.leadsOnlyTo(message, isSpent) === true;
  }

  /** @param isHeld Whether an application currently has the request. */
  #startDeadline(request: ServerRequest, isHeld: boolean, isStarting = false): void {
    const { wheel, settings, clock, router } = this.#context;
    if (request.awaitsLine) {
      this.#awaitLine(request, isHeld);
      return;
    }
    const nowMs = clock.monotonicMs();
    request.silentSinceMs ??= nowMs;
    const { isRelayed, silentSinceMs } = request;
    const timeout = decideInviteTimeout(
      {
        isListed: this.#hasFallback(request),
        isRelayed,
        isLastResort: this.#isLastResort(request),
        isStarting,
        isHeld,
        silentMs: nowMs - silentSinceMs,
        absentMs: nowMs - this.#absentSinceMs,
      },
      { pendingInviteMs: settings.pendingInviteMs, fallbackAfterMs: this.#fallback?.afterMs },
    );
    request.deadline?.cancel();
    if (timeout === undefined) return;
    const onDue = new Deadline(() => {
      if (!isHeld && !isStarting && router.applications.length > 0 && this.#isLastResort(request)) {
        this.#startDeadline(request, false, true);
        return;
      }
      if (timeout.then === 'relay') {
        this.#fallBack(request);
        return;
      }
      // Even a rejected call continues elsewhere: on the other node or at an external target.
      this.#table.withdraw(request, true);
      this.#rejectUnrouted(request);
    });
    request.deadline = wheel.schedule(timeout.forMs, onDue);
  }

  /**
   * Sends a call whose timer has expired to its fallback route, but only while its address is on this node. The partner takes a
   * pending INVITE over with the address, so a relayed copy would arrive there as a second emergency. Call control normally
   * reports the move, but may be down. If the address returns soon, the partner may never have had the call.
   */
  #fallBack(request: ServerRequest, waitedMs = 0): void {
    const { identities, wheel } = this.#context;
    if (identities.holds(request.source.localAddress)) this.sendElsewhere(request);
    else if (waitedMs >= ADDRESS_WAIT_MS) this.#table.leaveToPartner(request);
    else {
      const onDue = new Deadline(() => {
        this.#fallBack(request, waitedMs + ADDRESS_POLL_MS);
      });
      request.deadline = wheel.schedule(ADDRESS_POLL_MS, onDue);
    }
  }

  /**
   * A target that is forwarded to a listed number returns each call as a new one, and would be called again without end. The
   * engine cannot tell such a copy from a second caller, so it rejects neither: the call waits for a line or an application.
   */
  #awaitLine(request: ServerRequest, isHeld: boolean): void {
    const onDue = new Deadline(() => {
      if (!this.#hasFreeLine()) this.#awaitLine(request, false);
      else this.#fallBack(request);
    });
    request.deadline?.cancel();
    const forMs = (isHeld ? this.#fallback?.afterMs : undefined) ?? LINE_POLL_MS;
    request.deadline = this.#context.wheel.schedule(forMs, onDue);
  }

  #hasFreeLine(): boolean {
    for (const request of this.#sentOutside)
      if (request.tx.state.name !== 'Proceeding') this.#sentOutside.delete(request);
    return this.#sentOutside.size < (this.#fallback?.callsMax ?? Infinity);
  }

  #relay(request: ServerRequest): void {
    const { message, wanted = { verb: 'invite' } } = request;
    const plan = message && this.#fallback?.find(message);
    if (message === undefined || plan === undefined) {
      // The number was removed from the table while the request waited.
      if (!request.isAnswered) this.#rejectUnrouted(request);
      return;
    }
    this.#relayed += 1;
    const targets = plan.destinations.length;
    this.#log.write('warn', { targets }, 'no application handled the call; using the fallback route');
    let awaitsLine = false;
    const admit = (uri: string): boolean => {
      if (isOurUri(uri, this.#context.identities) || this.#sentOutside.has(request)) return true;
      awaitsLine = !this.#hasFreeLine();
      if (!awaitsLine) this.#sentOutside.add(request);
      return !awaitsLine;
    };
    // Call control may have started meanwhile, so it is the last target of every route.
    const onExhausted = (): void => {
      this.#sentOutside.delete(request);
      const returned = this.#table.reopen(request, message);
      returned.awaitsLine = awaitsLine;
      this.offer(returned, wanted);
    };
    this.#onProxy?.(request, { ...plan, admit, onExhausted });
  }
}
