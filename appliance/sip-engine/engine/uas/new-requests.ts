/** New requests on their way to an application: who gets it, who waits for one, and what is answered for nobody. */
import { refusalStatus, type Wanted } from '../../control/application-router.js';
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
import { decidePatience } from './decide-timeout.js';
import { decideRefusal, type Refusal } from './decide-rejection.js';
import type { Arrival, EngineApplication, EngineContext, ServerTx } from '../engine-context.js';
import { kindOf } from '../dialogs/make-dialog.js';
import type { ServerRequestTable } from './server-request-table.js';
import { FallbackTable } from './fallback-table.js';
import type { ServerRequest } from './server-request.js';

/** How a request is to be proxied; see the command `proxy`. */
export interface ProxyPlan {
  /** SIP URIs; at least one. */
  readonly destinations: readonly string[];
  readonly remainInDialog: boolean;
  readonly followRedirects: boolean;
  readonly simultaneous: boolean;
  readonly provisionalTimeoutMs?: number;
  readonly finalTimeoutMs?: number;
  /** Of a destination: headers in the place of those that the request has. */
  readonly replacing?: (uri: string) => readonly ApplicationHeader[];
  /** Destinations take the place of any Request-URI, not only of one that names us. */
  readonly isReaddressed?: boolean;
}

/** Where a new request goes, decided by somebody outside (request-handler.ts, digest). */
export type RequestRouting =
  | { readonly kind: 'route'; readonly tag?: string }
  | { readonly kind: 'application'; readonly application: EngineApplication }
  | { readonly kind: 'proxy'; readonly plan: ProxyPlan }
  | { readonly kind: 'refuse'; readonly refusal: Refusal };

/** Asked for each new request. `undefined`: the first application that routed its method. */
export type RequestGate = (
  request: SipMessage,
  source: SipFlow,
) => RequestRouting | undefined | Promise<RequestRouting | undefined>;

/** @param address that the request came from first @returns who has proved to be it */
export type Identify = (request: SipMessage, address: string) => string | undefined;

export interface Gatekeeper {
  readonly gate?: RequestGate | undefined;
  /** Absent: nobody is authenticated here, and applications read what peers have written. */
  readonly identify?: Identify | undefined;
}

/** A phone that is refused one of these asks again after minutes, and its seat is gone for so long. */
const PHONE_VERBS: readonly string[] = ['register', 'subscribe'];
/** They wait for an application that is expected. */
const WAITING_VERBS: readonly string[] = ['invite', ...PHONE_VERBS];

const DIALOG_METHODS = new Set(['INVITE', 'SUBSCRIBE', 'REFER']);

/** Of calls that exist, whatever the applications have routed. */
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

/** Of a phone that nobody was there for. */
const RETRY_SECONDS = '5';

function authorizationOf(user: string | undefined): string {
  return user === undefined ? '' : `Digest username="${user.replaceAll(/["\\]/g, '\\$&')}"`;
}

export class NewRequests {
  readonly #context: EngineContext;
  readonly #table: ServerRequestTable;
  readonly #gatekeeper: Gatekeeper;
  readonly #fallback: FallbackTable | undefined;
  readonly #claims: ContactClaims;
  readonly #log: LimitedLog;
  /** Monotonic ms until which a method may wait for its application to come back, by verb. */
  readonly #expectedBack = new Map<string, number>();
  /** Monotonic ms since when the last one that takes calls is gone; what counts only while there is none. */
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
    // A carrier whose call is refused has the other address, a phone may have none.
    for (const verb of PHONE_VERBS) this.expectApplication(verb);
  }

  /** Calls that went on without an application, since the start. */
  get relayed(): number {
    return this.#relayed;
  }

  /** Before anything else; the two need each other. */
  connect(onProxy: (request: ServerRequest, plan: ProxyPlan) => void): void {
    this.#onProxy = onProxy;
  }

  onRequest(tx: ServerTx, message: SipMessage, arrival: Arrival): void {
    const { layer, settings, dialogs, records, identities, names } = this.#context;
    const request = this.#table.open(tx, message, arrival, undefined);
    const refusal = decideRefusal({
      request: message,
      isMerged: layer.findMerged(message) !== undefined,
      policy: settings.sessionTimers,
      findDialog: ({ callId, toTag, fromTag }) => dialogs.find(callId, toTag, fromTag),
      isOurTag: (tag) => identities.addressIds.some((addressId) => names.isTagOf(addressId, tag)),
    });
    const { method } = message;
    const isFull = DIALOG_METHODS.has(method) && dialogs.sizeOf(kindOf(method)) >= settings.dialogsMax;
    if (refusal !== undefined) this.#table.refuse(request, refusal);
    else if (isFull) this.#table.refuse(request, { status: 503, reason: 'Service Unavailable' });
    else {
      if (message.method === 'INVITE') {
        records.attempt('network', message);
        request.isRecorded = true;
        request.silentSinceMs = this.#context.clock.monotonicMs();
        this.#table.sayTrying(request);
      }
      // The partner's engine has asked for the password.
      if (request.isRelayed) this.#followRouting(request, undefined);
      else this.#passGate(request, message);
    }
  }

  /** It is gone: for a while the next one is waited for. */
  expectSuccessor(application: EngineApplication): void {
    for (const verb of WAITING_VERBS) if (application.hasRoute(verb)) this.expectApplication(verb);
  }

  /** For a while; its application was on the other node, or has not come yet. */
  expectApplication(verb: string): void {
    const { clock, settings } = this.#context;
    const nowMs = clock.monotonicMs();
    this.#expectedBack.set(verb, nowMs + settings.pendingInviteMs);
    if (verb === 'invite') this.#absentSinceMs = nowMs;
  }

  /** What waits gets the next application, or goes on waiting. */
  offerAgain(request: ServerRequest, successor: EngineApplication | undefined): void {
    if (successor === undefined) this.#startDeadline(request, false);
    else this.give(request, successor);
  }

  /** It waits for its answer, and has a fallback. */
  canGoElsewhere(request: ServerRequest): boolean {
    return request.method === 'INVITE' && request.isNew && !request.isAnswered && this.#hasFallback(request);
  }

  /** As if no application answered. */
  sendElsewhere(request: ServerRequest): void {
    this.#table.withdraw(request, true);
    this.#relay(request);
  }

  /** An application that hangs while the call rings looks like a person who takes his time, unless it promises to speak again. */
  awaitNextWord(request: ServerRequest): void {
    const { wheel, settings, identities } = this.#context;
    if (settings.fallback === undefined) return;
    request.onHeard();
    const onDue = new Deadline(() => {
      // Whoever has the address now has the caller, too.
      if (identities.holds(request.source.localAddress)) this.sendElsewhere(request);
    });
    // In two halves: when the whole machine has stood still, the application has the second one to speak in.
    const halfMs = settings.fallback.afterMs / 2;
    const onHalf = new Deadline(() => {
      request.deadline = wheel.schedule(halfMs, onDue);
    });
    request.deadline = wheel.schedule(halfMs, onHalf);
  }

  offer(request: ServerRequest, wanted: Wanted): void {
    const { router, clock } = this.#context;
    request.wanted = wanted;
    const application = router.findApplication(wanted);
    const isExpected = (this.#expectedBack.get(wanted.verb) ?? 0) > clock.monotonicMs();
    const mayCome = isExpected || (request.method === 'INVITE' && this.#hasFallback(request));
    if (application === undefined && !mayCome) {
      this.#refuseForNobody(request);
      return;
    }
    router.openTransaction(request.id, application, WAITING_VERBS.includes(wanted.verb) ? wanted : undefined);
    if (application === undefined) this.#startDeadline(request, false);
    else this.give(request, application);
  }

  give(request: ServerRequest, application: EngineApplication): void {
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
    const refusal = this.#refuseRegistration(request);
    if (routing?.kind === 'refuse') {
      this.#table.refuse(request, routing.refusal);
    } else if (refusal !== undefined) {
      this.#table.refuse(request, refusal);
    } else if (routing?.kind === 'proxy') {
      this.#onProxy?.(request, routing.plan);
    } else if (routing?.kind === 'application') {
      this.#context.router.openTransaction(request.id, routing.application);
      this.give(request, routing.application);
    } else {
      this.offer(request, routing?.tag === undefined ? { verb } : { verb, tag: routing.tag });
    }
  }

  /** A Contact of somebody else, before an application knows of it and calls there. */
  #refuseRegistration(request: ServerRequest): Refusal | undefined {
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
    return isForeign ? { status: 403, reason: 'Contact of somebody else' } : undefined;
  }

  #refuseForNobody(request: ServerRequest): void {
    if (this.#isUnwanted(request)) {
      const headers = [{ name: 'Allow', value: this.#allowed().join(', ') }];
      this.#table.refuse(request, { status: 405, reason: 'Method Not Allowed', headers });
      return;
    }
    const status = request.wanted === undefined ? 503 : refusalStatus(request.wanted);
    const reason = status === 503 ? 'Service Unavailable' : 'Temporarily Unavailable';
    // A carrier would send no call at all for so long (RFC 3261 21.5.4).
    const mayAskAgain = status === 503 && request.method !== 'INVITE';
    const headers = mayAskAgain ? [{ name: 'Retry-After', value: RETRY_SECONDS }] : [];
    this.#table.refuse(request, { status, reason, headers });
    this.#context.router.closeTransaction(request.id);
  }

  /** The applications are there, and none takes this method: asking again leads nowhere (RFC 3261 8.2.1). */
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

  #hasFallback({ message, isRelayed }: ServerRequest): boolean {
    return !isRelayed && message !== undefined && this.#fallback?.has(message) === true;
  }

  /** @param isHeld an application has it now */
  #startDeadline(request: ServerRequest, isHeld: boolean): void {
    const { wheel, settings, clock } = this.#context;
    const nowMs = clock.monotonicMs();
    request.silentSinceMs ??= nowMs;
    const { isRelayed, silentSinceMs } = request;
    const patience = decidePatience(
      {
        isListed: this.#hasFallback(request),
        isRelayed,
        isHeld,
        silentMs: nowMs - silentSinceMs,
        absentMs: nowMs - this.#absentSinceMs,
      },
      { pendingInviteMs: settings.pendingInviteMs, fallbackAfterMs: settings.fallback?.afterMs },
    );
    request.deadline?.cancel();
    if (patience === undefined) return;
    const onDue = new Deadline(() => {
      // Refused, he goes on as well: to the other node, or outside.
      this.#table.withdraw(request, true);
      if (patience.then === 'relay') this.#relay(request);
      else this.#refuseForNobody(request);
    });
    request.deadline = wheel.schedule(patience.forMs, onDue);
  }

  #relay(request: ServerRequest): void {
    const plan = request.message && this.#fallback?.find(request.message);
    if (plan === undefined) return;
    this.#relayed += 1;
    const targets = plan.destinations.length;
    this.#log.write('warn', { targets }, 'no application serves the call: it goes on without one');
    this.#onProxy?.(request, plan);
  }
}
