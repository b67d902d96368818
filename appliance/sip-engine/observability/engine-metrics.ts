/**
 * Engine metrics in the Prometheus text format. Metrics that start with `drachtio_` have the same names, labels and
 * meaning as in drachtio-server, so existing dashboards keep working. The engine's own start with `wardline_sip_`.
 *
 * Events are counted as they happen; states (dialogs, connections, transactions) are read at scrape time. Label
 * cardinality is bounded, and no label takes arbitrary values from the network.
 */
import { Counter, Gauge, Histogram, Registry } from 'prom-client';
import type { LagReading } from './loop-lag.js';
import { RequestTally, ResponseTally } from './message-tally.js';

/** Read at each scrape. An exception fails the scrape. */
export interface EngineReadings {
  readonly stableDialogs: () => Readonly<Record<'uac' | 'uas', number>>;
  /** Number of authenticated applications. */
  readonly appConnections: () => number;
  readonly registeredEndpoints: () => number;
  /** Keyed as in `TransactionCounts`, for example `inviteServer.Proceeding`. */
  readonly transactionsByState: () => Readonly<Record<string, number>>;
  /** Bytes queued for applications. */
  readonly controlQueueBytes: () => number;
  /** Lag since the last scrape, so two scrapers each see only part of it. Use the histogram in that case. */
  readonly loopLag: () => LagReading;
  readonly isOverloaded: () => boolean;
  /** Number of calls sent to a fallback route since start-up. */
  readonly relayedCalls: () => number;
}

export interface EngineMetricsOptions {
  readonly version: string;
  readonly startedWallMs: number;
  readonly readings: EngineReadings;
}

const LAG_BUCKETS = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5];
/** Reasons are fixed names in the engine. The limit is a safeguard in case one is not. */
const REASONS_MAX = 64;

export class EngineMetrics {
  readonly #registry = new Registry();
  readonly #requestsIn = new RequestTally();
  readonly #requestsOut = new RequestTally();
  readonly #responsesIn = new ResponseTally();
  readonly #responsesOut = new ResponseTally();
  readonly #refused = new Map<string, number>();
  readonly #lag: Histogram;

  constructor({ version, startedWallMs, readings }: EngineMetricsOptions) {
    this.#addMessageCounters();
    this.#addOwnCounters(readings);
    this.#addDrachtioGauges(readings);
    this.#addOwnGauges(readings);
    this.#addConstants(version, startedWallMs);
    this.#lag = new Histogram({
      name: 'wardline_sip_loop_lag_seconds',
      help: 'Event loop lag in seconds, sampled every 100 ms',
      buckets: LAG_BUCKETS,
      registers: [this.#registry],
    });
  }

  /** Content type of the scrape response. */
  get contentType(): string {
    return this.#registry.contentType;
  }

  /** @throws Any error thrown by a reading. */
  text(): Promise<string> {
    return this.#registry.metrics();
  }

  countRequestIn(method: string): void {
    this.#requestsIn.count(method);
  }

  countRequestOut(method: string): void {
    this.#requestsOut.count(method);
  }

  /** @param method The CSeq method. */
  countResponseIn(method: string, status: number): void {
    this.#responsesIn.count(method, status);
  }

  countResponseOut(method: string, status: number): void {
    this.#responsesOut.count(method, status);
  }

  /** @param reason A fixed name (`oversize`, `rate`, `wrong-response`), never text from a message. */
  countRefused(reason: string): void {
    const name = this.#refused.has(reason) || this.#refused.size < REASONS_MAX ? reason : 'other';
    this.#refused.set(name, (this.#refused.get(name) ?? 0) + 1);
  }

  observeLoopLag(lagMs: number): void {
    this.#lag.observe(lagMs / 1000);
  }

  #addMessageCounters(): void {
    this.#addCounter(
      'drachtio_sip_requests_in_total',
      'Number of SIP requests received',
      ['method'],
      (add) => {
        this.#requestsIn.forEach(add);
      },
    );
    this.#addCounter('drachtio_sip_requests_out_total', 'Number of SIP requests sent', ['method'], (add) => {
      this.#requestsOut.forEach(add);
    });
    const labels = ['method', 'code'];
    this.#addCounter('drachtio_sip_responses_in_total', 'Number of SIP responses received', labels, (add) => {
      this.#responsesIn.forEach(add);
    });
    this.#addCounter('drachtio_sip_responses_out_total', 'Number of SIP responses sent', labels, (add) => {
      this.#responsesOut.forEach(add);
    });
  }

  #addOwnCounters({ relayedCalls }: EngineReadings): void {
    this.#addCounter(
      'wardline_sip_refused_total',
      'Number of messages rejected or dropped, by reason',
      ['reason'],
      (add) => {
        for (const [reason, count] of this.#refused) add({ reason }, count);
      },
    );
    const relayed = 'Number of calls sent to a fallback route because no application handled them';
    this.#addCounter('wardline_sip_relayed_calls_total', relayed, [], (add) => {
      add({}, relayedCalls());
    });
  }

  #addDrachtioGauges(readings: EngineReadings): void {
    this.#addGauge('drachtio_stable_dialogs', 'Number of SIP dialogs in progress', ['type'], (set) => {
      for (const [type, count] of Object.entries(readings.stableDialogs())) set({ type }, count);
    });
    this.#addGauge('drachtio_app_connections', 'Number of application connections', [], (set) => {
      set({}, readings.appConnections());
    });
    this.#addGauge('drachtio_registered_endpoints', 'Number of registered endpoints', [], (set) => {
      set({}, readings.registeredEndpoints());
    });
  }

  #addOwnGauges(readings: EngineReadings): void {
    const labels = ['machine', 'state'];
    this.#addGauge('wardline_sip_transactions', 'Number of active SIP transactions', labels, (set) => {
      for (const [name, count] of Object.entries(readings.transactionsByState())) {
        const [machine = '', state = ''] = name.split('.');
        set({ machine, state }, count);
      }
    });
    const waiting = 'Bytes queued for sending to applications';
    this.#addGauge('wardline_sip_control_queue_bytes', waiting, [], (set) => {
      set({}, readings.controlQueueBytes());
    });
    const lag = 'Event loop lag in seconds since the last scrape';
    this.#addGauge('wardline_sip_loop_lag_recent_seconds', lag, ['stat'], (set) => {
      for (const [stat, ms] of Object.entries(readings.loopLag())) set({ stat }, Number(ms) / 1000);
    });
    this.#addGauge(
      'wardline_sip_overloaded',
      '1 while sustained event loop lag makes /health report overload; no request is rejected because of it',
      [],
      (set) => {
        set({}, readings.isOverloaded() ? 1 : 0);
      },
    );
  }

  #addConstants(version: string, startedWallMs: number): void {
    this.#addCounter('drachtio_build_info', 'Version of the running SIP engine', ['version'], (add) => {
      add({ version }, 1);
    });
    this.#addGauge(
      'drachtio_time_started',
      'Start time of the SIP engine in seconds since the Unix epoch',
      [],
      (set) => {
        set({}, startedWallMs / 1000);
      },
    );
  }

  #addCounter(name: string, help: string, labelNames: string[], copy: (add: Note) => void): void {
    const counter: Counter = new Counter({
      name,
      help,
      labelNames,
      registers: [this.#registry],
      collect: () => {
        counter.reset();
        copy((labels, count) => {
          counter.inc({ ...labels }, count);
        });
      },
    });
  }

  /** Resets the gauge at each scrape, so that labels that no longer exist do not keep their last value. */
  #addGauge(name: string, help: string, labelNames: string[], read: (set: Note) => void): void {
    const gauge: Gauge = new Gauge({
      name,
      help,
      labelNames,
      registers: [this.#registry],
      collect: () => {
        gauge.reset();
        read((labels, value) => {
          gauge.set({ ...labels }, value);
        });
      },
    });
  }
}

type Note = (labels: Readonly<Record<string, string>>, value: number) => void;
