/**
 * Executes the effects of proxy-state.ts for one request: sends it to its targets, returns their responses to the
 * caller and notifies the application. The transaction layer handles retransmissions and timeouts.
 */
import { writeProxyDone, writeProxyResponse } from '../control/control-reply.js';
import type { ApplicationHeader } from '../engine/application-message.js';
import { buildResponse } from '../engine/uas/build-response.js';
import { arrivalMeta, type Arrival, type ClientTx, type EngineContext } from '../engine/engine-context.js';
import { viaValue } from '../engine/local-identity.js';
import { makeCancel } from '../engine/message-access.js';
import type { RequestProxy, ServerRequest } from '../engine/uas/server-request.js';
import { canonicalText } from '../message/canonical-text.js';
import { parseSipMessage } from '../message/parse-sip-message.js';
import { reasonPhrase } from '../message/reason-phrases.js';
import type { SipMessage } from '../message/sip-message.js';
import type { TimerTarget, WheelTimer } from '../transaction/timer-wheel.js';
import type { SipFlow } from '../transport/sip-flow.js';
import {
  buildAnswer,
  buildForwarded,
  findOwnRoutes,
  isOurUri,
  recordRoutesOf,
  redirectTargets,
} from './forwarded-message.js';
import {
  nextProxyState,
  startProxy,
  type BranchTimer,
  type ProxyEffect,
  type ProxyEvent,
  type ProxyPolicy,
  type ProxyState,
  type ProxyStep,
  type ProxyTarget,
} from './proxy-state.js';

/** A received response and its arrival details. */
interface ReceivedResponse {
  readonly message: SipMessage;
  readonly arrival: Arrival;
}

export interface ProxyCallOptions {
  readonly context: EngineContext;
  readonly request: ServerRequest;
  readonly message: SipMessage;
  /** ID of the application's `proxy` command, used in the replies. */
  readonly commandId: string;
  readonly destinations: readonly string[];
  readonly policy: ProxyPolicy;
  /** The signature for our Record-Route. Undefined if no Record-Route is added. */
  readonly record: { readonly proof: string | undefined } | undefined;
  readonly headers: readonly ApplicationHeader[];
  /** Returns headers that replace the request's own for a given destination. */
  readonly replacing: (uri: string) => readonly ApplicationHeader[];
  /** Returns a destination's Request-URI. By default, only one that addresses this engine is replaced. */
  readonly requestUriOf: ((uri: string) => string) | undefined;
  readonly admit: ((uri: string) => boolean) | undefined;
  /** Replaces the error response if every target has failed and the caller still waits. */
  readonly onExhausted: (() => void) | undefined;
  /** Sends a branch's request and routes the transaction's events to that branch. */
  readonly send: (branch: ProxyBranch, message: SipMessage, bytes: Buffer, flow: SipFlow) => void;
  /** Called after a response is sent to the caller, which makes the partner's INVITE record stale. */
  readonly onAnswered: () => void;
}

/** One target of a proxied request. */
export class ProxyBranch implements TimerTarget {
  readonly call: ProxyCall;
  readonly number: number;
  tx: ClientTx | undefined;
  /** The request as sent. */
  message: SipMessage | undefined;
  /** The branch's outcome has been emitted as a CDR event. */
  isRecorded = false;
  readonly timers = new Map<BranchTimer, WheelTimer>();

  constructor(call: ProxyCall, number: number) {
    this.call = call;
    this.number = number;
  }

  onResponse(message: SipMessage, arrival: Arrival): void {
    this.call.onResponse(this, { message, arrival });
  }

  /** @param status 408 for a timeout, or 503 for a transport error (RFC 3261 16.9). */
  onLost(status: number): void {
    this.call.onLost(this, status);
  }

  onTimer(name: string): void {
    this.call.onTimer(this, name as BranchTimer);
  }
}

export class ProxyCall implements RequestProxy {
  readonly #options: ProxyCallOptions;
  readonly #branches: ProxyBranch[] = [];
  /** Events raised while effects are running, such as an immediate send failure. */
  readonly #events: ProxyEvent<ReceivedResponse>[] = [];
  #state: ProxyState<ReceivedResponse>;
  #isBusy = false;
  #cancel: SipMessage | undefined;

  constructor(options: ProxyCallOptions) {
    this.#options = options;
    const step = startProxy<ReceivedResponse>(options.destinations, options.policy);
    this.#state = step.state;
    options.request.proxy = this;
    this.#take(step);
  }

  /** Handles the caller's CANCEL. */
  cancel(cancel: SipMessage): void {
    this.#cancel = cancel;
    this.#handle({ kind: 'cancel' });
  }

  onResponse(branch: ProxyBranch, received: ReceivedResponse): void {
    const { message } = received;
    const { status } = message;
    this.#record(branch, message);
    const contacts = status >= 300 && status < 400 ? redirectTargets(message) : [];
    this.#handle({ kind: 'response', branch: branch.number, status, response: received, contacts });
  }

  onLost(branch: ProxyBranch, status: number): void {
    if (branch.message !== undefined) this.#recordStop(branch, branch.message);
    this.#handle({ kind: 'lost', branch: branch.number, status });
  }

  onTimer(branch: ProxyBranch, timer: BranchTimer): void {
    this.#handle({ kind: 'timer', branch: branch.number, timer });
  }

  #handle(event: ProxyEvent<ReceivedResponse>): void {
    this.#events.push(event);
    if (!this.#isBusy) this.#take({ state: this.#state, effects: [] });
  }

  #take(first: ProxyStep<ReceivedResponse>): void {
    this.#isBusy = true;
    try {
      let step = first;
      for (;;) {
        this.#state = step.state;
        for (const effect of step.effects) this.#run(effect);
        const event = this.#events.shift();
        if (event === undefined) return;
        step = nextProxyState(this.#state, event);
      }
    } finally {
      this.#isBusy = false;
    }
  }

  #run(effect: ProxyEffect<ReceivedResponse>): void {
    switch (effect.kind) {
      case 'begin':
        this.#begin(effect.branch, effect.target);
        return;
      case 'cancel':
        this.#cancelBranch(effect.branch, effect.cause);
        return;
      case 'startTimer': {
        const branch = this.#branches[effect.branch];
        if (branch === undefined) return;
        const timer = this.#options.context.wheel.schedule(effect.delayMs, branch, effect.timer);
        branch.timers.set(effect.timer, timer);
        return;
      }
      case 'stopTimer':
        this.#branches[effect.branch]?.timers.get(effect.timer)?.cancel();
        return;
      case 'forward':
        this.#forward(effect.response.message);
        return;
      case 'report':
        this.#report(effect.response);
        return;
      case 'refuse':
        this.#reject(effect.status, effect.response, effect.challenges);
        return;
      case 'done':
        this.#finish();
    }
  }

  #begin(number: number, target: ProxyTarget): void {
    const branch = new ProxyBranch(this, number);
    this.#branches[number] = branch;
    if (this.#options.admit?.(target.uri) === false) {
      branch.onLost(503);
      return;
    }
    const flows = target.flows ?? this.#options.context.routes.findFlows(target.uri);
    const go = (found: readonly SipFlow[]): void => {
      this.#beginOn(branch, target, found);
    };
    if (flows instanceof Promise) void flows.then(go);
    else go(flows);
  }

  #beginOn(branch: ProxyBranch, target: ProxyTarget, [flow, ...others]: readonly SipFlow[]): void {
    const { identities } = this.#options.context;
    // The branch may have been cancelled or timed out during the DNS lookup.
    const isWanted = this.#state.branches[branch.number] === 'calling';
    const isLoop = flow !== undefined && identities.isHere(flow.remoteAddress, flow.remotePort);
    if (flow === undefined || !isWanted || isLoop) {
      branch.onLost(isLoop ? 482 : isWanted ? 503 : 408);
      return;
    }
    const bytes = this.#buildRequest(target, flow);
    const message = findMessage(bytes);
    if (message === undefined) {
      branch.onLost(513);
      return;
    }
    if (others.length > 0)
      this.#handle({ kind: 'found', branch: branch.number, other: { ...target, flows: others } });
    branch.message = message;
    if (this.#options.policy.isInvite) {
      this.#options.context.records.attempt('application', message);
    }
    this.#options.send(branch, message, bytes, flow);
  }

  #buildRequest(target: ProxyTarget, flow: SipFlow): Buffer {
    const { context, message, request, record, headers, replacing, requestUriOf } = this.#options;
    const { identities, names } = context;
    const identity = identities.of(flow);
    const from = identities.of(request.source);
    const isReplaced = target.isRedirect || isOurUri(message.requestUri, identities);
    return buildForwarded(message, {
      requestUri: requestUriOf?.(target.uri) ?? (isReplaced ? target.uri : undefined),
      via: viaValue(identity, names.branch(identity.addressId)),
      usedRoutes: findOwnRoutes(message, identities).count,
      recordRoutes: record === undefined ? [] : recordRoutesOf(from, identity, record.proof),
      headers,
      replacing: replacing(target.uri),
    });
  }

  #cancelBranch(number: number, cause: number): void {
    const { tx, message } = this.#branches[number] ?? {};
    if (tx === undefined || message === undefined) return;
    const reasons =
      this.#cancel?.headerAll('Reason') ??
      (cause === 0 ? [] : [`SIP;cause=${String(cause)};text="${cancelText(cause)}"`]);
    tx.cancel(
      makeCancel(
        message,
        reasons.map((value) => ({ name: 'Reason', value })),
      ),
    );
  }

  #forward(response: SipMessage, challenges: readonly SipMessage[] = []): Buffer {
    const { message } = this.#options;
    const whole = buildAnswer(response, message, challenges);
    const isGood = challenges.length === 0 || findMessage(whole) !== undefined;
    return this.#respond(response.status, isGood ? whole : buildAnswer(response, message));
  }

  #respond(status: number, bytes: Buffer): Buffer {
    const { request, onAnswered } = this.#options;
    request.tx.respond(status, bytes);
    onAnswered();
    return bytes;
  }

  #reject(
    status: number,
    response: ReceivedResponse | undefined,
    challenges: readonly ReceivedResponse[],
  ): void {
    const { message, request, context, policy, onExhausted } = this.#options;
    if (onExhausted !== undefined && !this.#state.isCancelled && !request.tx.isEnded) {
      onExhausted();
      return;
    }
    const others = challenges.map((received) => received.message);
    const own = { request: message, status, reason: reasonPhrase(status), toTag: request.localTag };
    const bytes =
      response === undefined
        ? this.#respond(status, buildResponse({ ...own, server: context.settings.server }))
        : this.#forward(response.message, others);
    if (!policy.isInvite) return;
    // No application waits for the outcome of a fallback route.
    if (this.#options.commandId === '') context.rejectedInvites.add(message, request.source, status);
    const reason = this.#state.isCancelled ? 'call-canceled' : 'call-rejected';
    context.records.stop('application', reason, bytes);
  }

  #report({ message, arrival }: ReceivedResponse): void {
    const { request, context, commandId } = this.#options;
    const owner = context.router.findTransactionOwner(request.id);
    if (owner === undefined) return;
    const ids = { messageId: owner.newMessageId(), requestId: commandId };
    owner.send(writeProxyResponse(ids, arrivalMeta(arrival), canonicalText(message)));
  }

  #finish(): void {
    for (const { timers } of this.#branches) for (const timer of timers.values()) timer.cancel();
    const { request, context, commandId } = this.#options;
    const owner = context.router.findTransactionOwner(request.id);
    if (owner !== undefined) {
      owner.send(writeProxyDone({ messageId: owner.newMessageId(), requestId: commandId }));
    }
  }

  #record(branch: ProxyBranch, response: SipMessage): void {
    const { records } = this.#options.context;
    if (response.status < 200 || branch.isRecorded || !this.#options.policy.isInvite) return;
    if (response.status >= 300) {
      this.#recordStop(branch, response);
      return;
    }
    branch.isRecorded = true;
    records.start('network', 'proxy-uac', response);
    if (this.#state.name !== 'Answered') records.start('application', 'proxy-uas', response);
  }

  #recordStop(branch: ProxyBranch, last: SipMessage): void {
    if (branch.isRecorded || !this.#options.policy.isInvite) return;
    branch.isRecorded = true;
    const isCancelled = last.status === 487;
    const reason = isCancelled ? 'call-canceled' : 'call-rejected';
    this.#options.context.records.stop('network', reason, last);
  }
}

/** Returns undefined if our added headers pushed the message over the limit on header lines. */
function findMessage(bytes: Buffer): SipMessage | undefined {
  const result = parseSipMessage(bytes);
  return result.kind === 'message' ? result.message : undefined;
}

/** RFC 3326 3: phones do not log a missed call if it was completed elsewhere. */
function cancelText(cause: number): string {
  return cause < 300 ? 'Call completed elsewhere' : reasonPhrase(cause);
}
