/**
 * Decides where a new request goes, like drachtio-server's `<request-handlers>`: it queries the HTTP service configured
 * for the method, or selects an application that the configuration names directly.
 *
 * Invariant: every request gets a decision within the handler's timeout, and an unhealthy service ties up at most
 * `inFlightMax` requests.
 */
import type { Clock } from '#cluster/base/clock.js';
import type { Log } from '#cluster/base/log.js';
import { findDirectApplication } from '../config/address-texts.js';
import type { RequestHandlerConfig } from '../config/engine-config.js';
import type { SipMessage } from '../message/sip-message.js';
import { queryHttp } from './http-query.js';
import { findRoutingDecision, ROUTING_FAILED, type RoutingDecision } from './request-handler-decision.js';
import { buildHandlerBody, buildHandlerQuery, type RequestSource } from './request-handler-query.js';

export interface RequestHandlerOptions {
  readonly handlers: readonly RequestHandlerConfig[];
  readonly clock: Clock;
  readonly log: Log;
  readonly limits?: Partial<RequestHandlerLimits>;
}

export interface RequestHandlerLimits {
  /** Limit on concurrent queries. Further requests are rejected with 503. */
  readonly inFlightMax: number;
  readonly connectMs: number;
  readonly answerBytesMax: number;
}

export interface RequestHandlerStatus {
  readonly inFlight: number;
  /** Counters since start-up. */
  readonly asked: number;
  readonly failed: number;
  readonly refused: number;
}

const LIMITS: RequestHandlerLimits = { inFlightMax: 200, connectMs: 2000, answerBytesMax: 65_536 };
const TO_APPLICATIONS: RoutingDecision = { kind: 'applications' };
const TOO_MANY: RoutingDecision = { kind: 'reject', status: 503 };
/** Returned after the caller has cancelled. This response is never sent. */
const CANCELLED: RoutingDecision = { kind: 'reject', status: 487 };

export class RequestHandler {
  readonly #options: RequestHandlerOptions;
  readonly #limits: RequestHandlerLimits;
  readonly #byMethod: ReadonlyMap<string, RequestHandlerConfig>;
  /** Methods whose last query failed, so that each outage and recovery is logged once. */
  readonly #unhealthy = new Set<string>();
  #inFlight = 0;
  #asked = 0;
  #failed = 0;
  #refused = 0;

  constructor(options: RequestHandlerOptions) {
    this.#options = options;
    this.#limits = { ...LIMITS, ...options.limits };
    this.#byMethod = new Map(options.handlers.map((handler) => [handler.method, handler]));
  }

  status(): RequestHandlerStatus {
    return { inFlight: this.#inFlight, asked: this.#asked, failed: this.#failed, refused: this.#refused };
  }

  /**
   * Returns the routing decision for a request. Never rejects.
   * @param signal Aborted when the caller cancels the request.
   */
  async decide(request: SipMessage, source: RequestSource, signal: AbortSignal): Promise<RoutingDecision> {
    const handler = this.#byMethod.get(request.method) ?? this.#byMethod.get('*');
    if (handler === undefined) return TO_APPLICATIONS;
    const direct = findDirectApplication(handler.url);
    if (direct !== undefined) return { kind: 'connect', ...direct };
    if (this.#inFlight >= this.#limits.inFlightMax) {
      this.#refused += 1;
      return TOO_MANY;
    }
    return this.#query(handler, request, source, signal);
  }

  async #query(
    handler: RequestHandlerConfig,
    request: SipMessage,
    source: RequestSource,
    signal: AbortSignal,
  ): Promise<RoutingDecision> {
    this.#inFlight += 1;
    this.#asked += 1;
    try {
      const decision = findRoutingDecision(await this.#fetchBody(handler, request, source, signal));
      if (decision === undefined) throw new Error('the response is not a valid routing decision');
      this.#noteHealth(handler);
      return decision;
    } catch (error) {
      if (signal.aborted) return CANCELLED;
      this.#failed += 1;
      this.#noteHealth(handler, error);
      return ROUTING_FAILED;
    } finally {
      this.#inFlight -= 1;
    }
  }

  #fetchBody(
    handler: RequestHandlerConfig,
    request: SipMessage,
    source: RequestSource,
    signal: AbortSignal,
  ): Promise<string> {
    const url = new URL(handler.url);
    const query = buildHandlerQuery(request, source);
    url.search = url.search === '' ? query : `${url.search}&${query}`;
    const { httpMethod, timeoutMs } = handler;
    return queryHttp({
      url,
      method: httpMethod,
      timeoutMs,
      signal,
      ...(httpMethod === 'POST' ? { body: buildHandlerBody(request) } : {}),
      clock: this.#options.clock,
      connectMs: Math.min(this.#limits.connectMs, timeoutMs),
      answerBytesMax: this.#limits.answerBytesMax,
    });
  }

  #noteHealth({ method }: RequestHandlerConfig, error?: unknown): void {
    if (this.#unhealthy.has(method) === (error !== undefined)) return;
    if (error === undefined) {
      this.#unhealthy.delete(method);
      this.#options.log.info({ method }, 'request handler recovered');
    } else {
      this.#unhealthy.add(method);
      this.#options.log.warn({ method, err: error }, 'request handler failed');
    }
  }
}
