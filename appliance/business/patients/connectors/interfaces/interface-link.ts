/** One running interface: its adapter behind a deadline and a circuit breaker, its listener, and its health. */
import {
  circuitBreaker,
  CircuitState,
  ConsecutiveBreaker,
  handleAll,
  isBrokenCircuitError,
  type CircuitBreakerPolicy,
} from 'cockatiel';
import type { Clock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Log } from '#cluster/base/log.js';
import { createSerialQueue } from '#cluster/base/serial-queue.js';
import type { InterfaceStatus, InterfaceTest } from '#cluster/contracts/business.js';
import type { Attempts } from '#cluster/jobs/attempts.js';
import type { OperationName } from '#cluster/schema/his-catalogue.js';
import type { InterfaceConfig, MappedOperation } from '#cluster/schema/interfaces.js';
import { Deadline } from '../../../base/deadline.js';
import {
  HisError,
  IdentityError,
  type Exchange,
  type HisAdapter,
  type InboundMessage,
  type RefusedMessage,
} from '../his-adapter.js';
import type { MessageEntry } from './message-log.js';

export interface LinkOptions {
  readonly config: InterfaceConfig;
  readonly adapter: HisAdapter;
  readonly attempts: Attempts;
  readonly storeInbound: (message: InboundMessage) => Promise<void>;
  readonly hold: (message: RefusedMessage) => Promise<void>;
  readonly logMessage: (entry: MessageEntry) => void;
  /** How long the breaker stays open before it lets one request through. */
  readonly breakerOpenMs: number;
  readonly clock: Clock;
  readonly log: Log;
}

type Operation<T> = (exchange: Exchange) => Promise<T>;
type LinkStatus = Omit<InterfaceStatus, 'id' | 'name' | 'kind' | 'uses' | 'backlog' | 'unindexed'>;

interface Trace {
  readonly type: string;
  readonly request: string;
  readonly startMs: number;
  endMs?: number;
  response?: string;
}

const FAILURES_TO_OPEN = 3;
/** Lets an aborted adapter report that it has sent nothing. */
const ABORT_GRACE_MS = 100;
const PROBE_INTERVAL_MS = 60_000;
/** The panel waits 10 s for the result. */
const TEST_DEADLINE_MS_MAX = 8000;
/** No caller waits for a poll, and one page may need many requests. */
const POLL_DEADLINE_MS = 30_000;
const POLL_ALARM_MS = 600_000;
const REFUSAL_ALARM_MS = 3_600_000;

export class InterfaceLink {
  readonly config: InterfaceConfig;
  readonly adapter: HisAdapter;
  readonly #options: LinkOptions;
  readonly #breaker: CircuitBreakerPolicy;
  readonly #inFlight = new Set<Promise<unknown>>();
  readonly #counts = { received: 0, refused: 0, sent: 0, failed: 0 };
  readonly #closing = new AbortController();
  readonly #inTurn = createSerialQueue();
  #restUntilMs = 0;
  #currentLists: readonly string[] = [];
  #isListening = false;
  /** A worker may finish reading a message after its connection has been closed. The sender repeats it, so it is not stored. */
  #isClosed = false;
  #pollFailure: { readonly problem: string; readonly sinceMs: number } | undefined;
  #listenProblem: string | null = null;
  #outboundProblem: string | null = null;
  #lastInboundWallMs: number | null = null;
  #lastOutboundWallMs: number | null = null;
  #lastRefusalMs = -Infinity;
  #lastAttemptMs = -Infinity;

  constructor(options: LinkOptions) {
    const { config, adapter, breakerOpenMs, log } = options;
    this.config = config;
    this.adapter = adapter;
    this.#options = options;
    this.#breaker = circuitBreaker(handleAll, {
      halfOpenAfter: breakerOpenMs,
      breaker: new ConsecutiveBreaker(FAILURES_TO_OPEN),
    });
    let wasOpen = false;
    this.#breaker.onBreak(() => {
      if (!wasOpen)
        log.error({ problem: this.#outboundProblem }, 'interface is down; circuit breaker opened');
      wasOpen = true;
    });
    this.#breaker.onReset(() => {
      wasOpen = false;
      log.info('interface is up again; circuit breaker closed');
    });
  }

  get isBreakerOpen(): boolean {
    return this.#breaker.state !== CircuitState.Closed;
  }

  /** False if a write would probably end with an unknown outcome, and a probe can find out when that changes. */
  get isReadyForWrites(): boolean {
    return this.#outboundProblem === null || this.adapter.test === undefined;
  }

  get hasRecentRefusals(): boolean {
    return this.#options.clock.monotonicMs() - this.#lastRefusalMs < REFUSAL_ALARM_MS;
  }

  /** The problem that has kept changes from arriving for ten minutes. */
  get lastingPollProblem(): string | undefined {
    const { problem, sinceMs = Infinity } = this.#pollFailure ?? {};
    return this.#options.clock.monotonicMs() - sinceMs >= POLL_ALARM_MS ? problem : undefined;
  }

  get status(): LinkStatus {
    const hasExchanged = (this.#lastInboundWallMs ?? this.#lastOutboundWallMs) !== null;
    const problem = this.#outboundProblem ?? this.#pollFailure?.problem ?? null;
    const whenClosed = problem === null ? (hasExchanged ? 'up' : 'unknown') : 'degraded';
    return {
      health: this.isBreakerOpen || this.#listenProblem !== null ? 'down' : whenClosed,
      problem: this.#listenProblem ?? problem,
      lastInboundWallMs: this.#lastInboundWallMs,
      lastOutboundWallMs: this.#lastOutboundWallMs,
      counts: { ...this.#counts },
    };
  }

  /**
   * Runs an operation that changes nothing in the HIS.
   * @throws HisError
   */
  async query<T>(operation: Operation<T>): Promise<T> {
    this.#counts.sent += 1;
    try {
      return await this.#guard(() => this.#exchange(operation, this.config.deadlineMs, true));
    } catch (error) {
      this.#counts.failed += 1;
      throw error;
    }
  }

  /**
   * Like `query`, but never serves as the breaker's trial request if a probe can, because a failed write leaves a dead
   * letter.
   */
  write<T>(operation: Operation<T>): Promise<T> {
    if (this.isBreakerOpen && !this.isReadyForWrites) return Promise.reject(this.#breakerError());
    return this.query(operation);
  }

  /**
   * Runs a query in the background. It bypasses the breaker, which it must not open for callers, and is logged only if
   * it is the first to fail.
   * @throws HisError
   */
  poll<T>(operation: Operation<T>): Promise<T> {
    const untilClosed: Operation<T> = (exchange) =>
      operation({
        ...exchange,
        isPoll: true,
        signal: AbortSignal.any([exchange.signal, this.#closing.signal]),
      });
    return this.#exchange(untilClosed, POLL_DEADLINE_MS, this.#pollFailure === undefined && 'failure');
  }

  /**
   * Like `poll`, but the HIS gets one such query at a time, and then rests for as long as it has taken.
   * @throws HisError
   */
  pollInTurn<T>(operation: Operation<T>): Promise<T> {
    const { clock } = this.#options;
    return this.#inTurn(async () => {
      await clock
        .sleep(Math.max(0, this.#restUntilMs - clock.monotonicMs()), this.#closing.signal)
        .catch(() => {
          throw new HisError('notSent', 'the interface has been closed');
        });
      const startMs = clock.monotonicMs();
      try {
        return await this.poll(operation);
      } finally {
        this.#restUntilMs = clock.monotonicMs() + Math.min(clock.monotonicMs() - startMs, POLL_DEADLINE_MS);
      }
    });
  }

  findOperation(name: OperationName): MappedOperation | undefined {
    return 'operations' in this.config ? this.config.operations.find((one) => one.name === name) : undefined;
  }

  /** Whether a polled list has been read completely, and its last round has succeeded. */
  isCurrent(list: OperationName): boolean {
    return this.#currentLists.includes(list);
  }

  /** @param problem Undefined if every poll of a round has succeeded. */
  notePoll(problem: string | undefined, currentLists: readonly string[] = []): void {
    this.#currentLists = currentLists;
    const { clock, log } = this.#options;
    if (problem !== undefined && this.#pollFailure === undefined && !this.#closing.signal.aborted)
      log.warn({ problem }, 'cannot poll the HIS for changes');
    const { sinceMs = clock.monotonicMs() } = this.#pollFailure ?? {};
    this.#pollFailure = problem === undefined ? undefined : { problem, sinceMs };
  }

  countPolled(isStored: boolean): void {
    this.#counts[isStored ? 'received' : 'refused'] += 1;
    this.#lastInboundWallMs = Math.floor(this.#options.clock.wallMs());
  }

  /** Starts the listener unless it is running. Never rejects. */
  async listen(): Promise<void> {
    if (this.#isListening || this.adapter.listen === undefined) return;
    try {
      await this.adapter.listen({
        attempts: this.#options.attempts,
        accept: (message) => this.#accept(message),
        refuse: (message) => {
          if (this.#isClosed) return Promise.resolve();
          const { type, text, problem } = message;
          this.#counts.refused += 1;
          // A doubt about the patient has its own alarm, which ends with the review.
          if (['invalid', 'unsupported'].includes(message.review?.reason ?? 'invalid'))
            this.#lastRefusalMs = this.#options.clock.monotonicMs();
          this.#log({ direction: 'in', type, outcome: 'refused', content: { request: text, problem } });
          return this.#options.hold(message);
        },
      });
      this.#isListening = true;
      this.#listenProblem = null;
    } catch (error) {
      if (this.#listenProblem === null) this.#options.log.error({ err: error }, 'cannot start the listener');
      this.#listenProblem = `cannot listen: ${describeErrorChain(error)}`;
    }
  }

  /** Tests a failing or idle connection, so that its health is known before a caller needs it. Never rejects. */
  async probe(): Promise<void> {
    const test = this.adapter.test?.bind(this.adapter);
    const isIdle = this.#options.clock.monotonicMs() - this.#lastAttemptMs >= PROBE_INTERVAL_MS;
    if (test === undefined || this.#inFlight.size > 0 || (!isIdle && this.#outboundProblem === null)) return;
    await this.#guard(() => this.#exchange(test, this.config.deadlineMs, false)).catch(() => undefined);
  }

  /** Tests the interface whatever the state of the breaker. Never rejects. */
  async test(): Promise<InterfaceTest> {
    const { clock } = this.#options;
    const startMs = clock.monotonicMs();
    const result = (isOk: boolean, detail: string): InterfaceTest => ({
      id: this.config.id,
      isOk,
      detail,
      durationMs: Math.round(clock.monotonicMs() - startMs),
    });
    const test = this.adapter.test?.bind(this.adapter);
    if (this.#listenProblem !== null) return result(false, this.#listenProblem);
    if (test === undefined) return result(true, 'there is no outbound connection to test');
    return this.#exchange(test, Math.min(this.config.deadlineMs, TEST_DEADLINE_MS_MAX), true).then(
      (detail) => result(true, detail),
      (error: unknown) => result(false, describeErrorChain(error)),
    );
  }

  /** Waits for the operations in progress, whose outcome would otherwise be unknown. Never rejects. */
  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.allSettled(this.#inFlight);
    await this.adapter.close?.().catch((error: unknown) => {
      this.#options.log.warn({ err: error }, 'cannot close the interface');
    });
    this.#isClosed = true;
  }

  async #accept(message: InboundMessage): Promise<void> {
    if (this.#isClosed) throw new HisError('notSent', 'the interface has been closed');
    await this.#options.storeInbound(message);
    this.#counts.received += 1;
    this.#lastInboundWallMs = Math.floor(this.#options.clock.wallMs());
  }

  #breakerError(): HisError {
    return new HisError('notSent', `the circuit breaker is open: ${this.#outboundProblem ?? ''}`);
  }

  /** A refusal shows that the HIS works, so the breaker counts it as a success. */
  async #guard<T>(exchange: () => Promise<T>): Promise<T> {
    const { clock } = this.#options;
    // cockatiel would make this request wait for the trial request.
    if (this.#breaker.state === CircuitState.HalfOpen) throw this.#breakerError();
    const attempt = async (): Promise<{ readonly value: T } | HisError> => {
      this.#lastAttemptMs = clock.monotonicMs();
      const result = await exchange().then(
        (value) => ({ value }),
        (error: unknown) => {
          if (error instanceof HisError && error.failure === 'refused') return error;
          this.#outboundProblem = describeErrorChain(error);
          throw error;
        },
      );
      this.#outboundProblem = null;
      this.#lastOutboundWallMs = Math.floor(clock.wallMs());
      return result;
    };
    const running = this.#breaker.execute(attempt);
    this.#inFlight.add(running);
    try {
      const result = await running;
      if (result instanceof HisError) throw result;
      return result.value;
    } catch (error) {
      throw isBrokenCircuitError(error) ? this.#breakerError() : error;
    } finally {
      this.#inFlight.delete(running);
    }
  }

  /** @throws HisError, within the deadline, whatever the adapter does. */
  async #exchange<T>(operation: Operation<T>, deadlineMs: number, isLogged: boolean | 'failure'): Promise<T> {
    const { clock } = this.#options;
    const traces: Trace[] = [];
    const aborter = new AbortController();
    const timedOut = new HisError('unknown', `no response within ${String(deadlineMs)} ms`);
    const timer = clock.schedule(deadlineMs, () => {
      aborter.abort(timedOut);
    });
    const exchange: Exchange = {
      signal: aborter.signal,
      trace: (type, request) => {
        const trace: Trace = { type, request, startMs: clock.monotonicMs() };
        traces.push(trace);
        return (response) => {
          trace.response = response;
          trace.endMs = clock.monotonicMs();
        };
      },
    };
    try {
      const result = await new Deadline(clock, deadlineMs + ABORT_GRACE_MS).race(
        operation(exchange),
        timedOut,
      );
      if (result instanceof HisError) throw result;
      if (isLogged === true) this.#logTraces(traces, undefined);
      return result;
    } catch (error) {
      // The message of an unexpected error may quote the response, so only the encrypted log has it.
      const failure = error instanceof HisError ? error : new HisError('unknown', 'the response is invalid');
      if (isLogged !== false)
        this.#logTraces(traces, { outcome: failure.failure, problem: describeErrorChain(error) });
      if (isLogged === true && error instanceof IdentityError) this.#holdResponse(traces.at(-1), error);
      throw failure;
    } finally {
      timer.cancel();
    }
  }

  /** The caller does not wait. If the entry is lost, the next query for the patient adds it. */
  #holdResponse(trace: Trace | undefined, { reason, message, patients }: IdentityError): void {
    const { type = 'query', response = '' } = trace ?? {};
    // Responses differ in their timestamps, so a contradiction is described by its patient to give one entry.
    const text = patients === undefined ? response : JSON.stringify(patients.stated);
    this.#options
      .hold({ type, text, problem: message, review: { messageId: '', reason, patients, isResponse: true } })
      .catch((error: unknown) => {
        this.#options.log.warn({ err: error }, 'cannot add a response to the review list');
      });
  }

  /** A failure belongs to the last request of the operation. */
  #logTraces(
    traces: readonly Trace[],
    failure: { readonly outcome: HisError['failure']; readonly problem: string } | undefined,
  ): void {
    const nowMs = this.#options.clock.monotonicMs();
    const hasNoRequest = traces.length === 0 && failure !== undefined;
    const all: readonly Trace[] = hasNoRequest ? [{ type: 'connect', request: '', startMs: nowMs }] : traces;
    for (const trace of all) {
      const { type, request, response, startMs, endMs = nowMs } = trace;
      const { outcome = 'ok', problem } = (trace === all.at(-1) ? failure : undefined) ?? {};
      const content = { request, response, problem };
      this.#log({ direction: 'out', type, outcome, durationMs: endMs - startMs, content });
    }
  }

  #log(entry: Omit<MessageEntry, 'interfaceId'>): void {
    this.#options.logMessage({ ...entry, interfaceId: this.config.id });
  }
}
