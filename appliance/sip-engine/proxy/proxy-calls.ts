/** Implements the `proxy` command: starts proxying requests and maps client transactions to their branches. */
import type { ProxyCommand } from '../control/control-command.js';
import { writeNok, writeProxyDone } from '../control/control-reply.js';
import { invalidRequestUriText, unknownProxyText } from '../control/control-texts.js';
import { parseApplicationMessage } from '../engine/application-message.js';
import type { Arrival, ClientTx, EngineApplication, EngineContext } from '../engine/engine-context.js';
import { wireHeaders } from '../engine/header-rules.js';
import type { ServerRequest } from '../engine/uas/server-request.js';
import type { ProxyPlan } from '../engine/uas/new-requests.js';
import type { ServerRequests } from '../engine/uas/server-requests.js';
import type { SipMessage } from '../message/sip-message.js';
import type { SipFlow } from '../transport/sip-flow.js';
import { isOurUri, isTarget } from './forwarded-message.js';
import { ProxyCall, type ProxyBranch } from './proxy-call.js';
import type { ProxyKey } from './proxy-key.js';

interface ProxyJob {
  readonly request: ServerRequest;
  readonly message: SipMessage;
  /** Empty if no application is waiting for the result. */
  readonly commandId: string;
  /** The application's command text, which contains the headers to add. */
  readonly output: string;
}

export class ProxyCalls {
  readonly #context: EngineContext;
  readonly #requests: ServerRequests;
  readonly #key: ProxyKey;
  readonly #byTx = new Map<ClientTx, ProxyBranch>();
  /**
   * The branch whose transaction is being created. The transaction layer may call back before it returns the
   * transaction.
   */
  #starting: ProxyBranch | undefined;

  constructor(context: EngineContext, requests: ServerRequests, key: ProxyKey) {
    this.#context = context;
    this.#requests = requests;
    this.#key = key;
  }

  /** Number of branches with an active transaction. */
  get size(): number {
    return this.#byTx.size;
  }

  proxy(application: EngineApplication, command: ProxyCommand): void {
    const ids = { messageId: application.newMessageId(), requestId: command.id };
    const request = this.#requests.find(command.transactionId);
    const message = request?.message;
    // A request that the application has partly answered can no longer be proxied (RFC 3261 16.2).
    const isFree = request?.isAnswered === false && request.dialog === undefined;
    if (!isFree || message === undefined) {
      application.send(writeNok(ids, unknownProxyText(command.transactionId)));
      return;
    }
    const bad = command.destinations.find((uri) => !isTarget(uri));
    if (bad !== undefined) {
      application.send(writeNok(ids, invalidRequestUriText(bad)));
      return;
    }
    if (this.#rejectTooManyHops(request, message) || this.#rejectExtensions(request, message)) {
      application.send(writeProxyDone(ids));
      return;
    }
    this.#requests.settle(request);
    this.#begin({ request, message, commandId: command.id, output: command.text }, command);
  }

  /** Proxies a request on behalf of a request handler or fallback route. No application waits for the result. */
  proxyByRule(request: ServerRequest, plan: ProxyPlan): void {
    const { message } = request;
    if (message === undefined || request.isAnswered) return;
    if (!plan.destinations.every(isTarget)) {
      this.#requests.reject(request, { status: 500, reason: 'Server Internal Error' });
      return;
    }
    if (this.#rejectTooManyHops(request, message)) return;
    this.#requests.settle(request);
    this.#begin({ request, message, commandId: '', output: '' }, plan);
  }

  #rejectTooManyHops(request: ServerRequest, message: SipMessage): boolean {
    if (message.maxForwards !== 0) return false;
    if (message.method === 'INVITE') this.#context.records.stop('application', 'call-rejected', message);
    this.#requests.reject(request, { status: 483, reason: 'Too Many Hops' });
    return true;
  }

  /**
   * Rejects Proxy-Require, since this proxy supports no extensions (RFC 3261 16.3). Requests proxied by rule skip the
   * check, because they have no other route.
   */
  #rejectExtensions(request: ServerRequest, { proxyRequire }: SipMessage): boolean {
    if (proxyRequire.length === 0) return false;
    const headers = [{ name: 'Unsupported', value: proxyRequire.join(', ') }];
    this.#requests.reject(request, { status: 420, reason: 'Bad Extension', headers });
    return true;
  }

  /** Returns undefined if the transaction does not belong to a proxied request. */
  findBranch(tx: ClientTx): ProxyBranch | undefined {
    return this.#byTx.get(tx) ?? this.#starting;
  }

  /** @returns Whether the response belongs to a proxied request. */
  onResponse(tx: ClientTx, response: SipMessage, arrival: Arrival): boolean {
    const branch = this.findBranch(tx);
    branch?.onResponse(response, arrival);
    return branch !== undefined;
  }

  /** @returns Whether the transaction belongs to a proxied request. */
  onLost(tx: ClientTx, status: 408 | 503): boolean {
    const branch = this.findBranch(tx);
    branch?.onLost(status);
    return branch !== undefined;
  }

  onTerminated(tx: ClientTx): void {
    this.#byTx.delete(tx);
  }

  #begin({ request, message, commandId, output }: ProxyJob, plan: ProxyPlan): void {
    const { identities, relayMark } = this.#context;
    const { requestUriOf } = plan;
    const { headers } = parseApplicationMessage(output);
    // A Path outlives its call, so it is not signed (RFC 3327). Requests that use it are treated as new.
    const isRegister = message.method === 'REGISTER';
    const proof = isRegister ? undefined : this.#key.routeProof(message.callId, message.from.tag ?? '');
    new ProxyCall({
      context: this.#context,
      request,
      message,
      commandId,
      destinations: plan.destinations,
      policy: {
        isInvite: message.method === 'INVITE',
        isSimultaneous: plan.simultaneous,
        followRedirects: plan.followRedirects,
        provisionalTimeoutMs: plan.provisionalTimeoutMs,
        finalTimeoutMs: plan.finalTimeoutMs,
      },
      record: plan.remainInDialog ? { proof } : undefined,
      headers: wireHeaders(headers, identities.of(request.source)),
      replacing: (uri) => {
        const output = plan.replacing?.(uri) ?? [];
        const isPartner = requestUriOf !== undefined && isOurUri(uri, identities);
        return isPartner ? [...output, relayMark.make(message, uri, request.source)] : output;
      },
      requestUriOf,
      admit: plan.admit,
      onExhausted: plan.onExhausted,
      send: this.#send.bind(this),
      onAnswered: () => {
        if (message.method === 'INVITE') this.#requests.publishInvite(request);
      },
    });
  }

  #send(branch: ProxyBranch, message: SipMessage, bytes: Buffer, flow: SipFlow): void {
    this.#starting = branch;
    const result = this.#context.layer.sendRequest(message, bytes, flow, { isProxied: true });
    this.#starting = undefined;
    if (result.kind === 'refused') {
      branch.onLost(503);
      return;
    }
    const { transaction } = result;
    if (transaction.isEnded) return;
    branch.tx = transaction;
    this.#byTx.set(transaction, branch);
  }
}
