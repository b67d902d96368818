/** What the parts of the hospital soak test share: the site, the progress log and the list of failures. */
import { setMaxListeners } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { describeErrorChain } from '#cluster/base/errors.js';
import type { Box } from '#ops/tooling/lab/box.js';
import type { BenchContext } from '#test/bench/frame.js';
import { queryStore, type Rows } from '#test/support/box/store-query.js';
import { clock, SERVICE_ADDRESSES, type SiteNodeId } from '#test/support/box/test-box.js';
import { logArchive } from '#test/support/daemon-logs.js';
import { RecordingClient } from '#test/support/panel/recording-client.js';
import { waitFor } from '#test/support/wait.js';

/** One kind of traffic. It keeps its own account of what it has sent and received. */
export interface Traffic {
  readonly name: string;
  start(): Promise<void> | void;
  /** Returns a number that grows while the site handles this traffic. */
  count(): Promise<number> | number;
  /** Waits for the contacts that are in progress. */
  finish(): Promise<void>;
  check(): Promise<void>;
}

export const SLOW = { deadlineMs: 90_000, intervalMs: 1000 };
const SHOWN_MAX = 10;

export class Day {
  readonly box: Box;
  readonly context: BenchContext;
  readonly length: 'full' | 'quick';
  /** When each step began and ended, by name. */
  readonly periods = new Map<string, { readonly fromWallMs: number; readonly toWallMs: number }>();
  readonly #failures: string[] = [];
  readonly #trafficEnd = new AbortController();
  #trafficStartMs = 0;
  #trafficMinutes = 0;
  #requests = 0;

  constructor(box: Box, context: BenchContext) {
    this.box = box;
    this.context = context;
    this.length = context.quick ? 'quick' : 'full';
    setMaxListeners(0, this.#trafficEnd.signal);
  }

  log(line: string): void {
    this.context.log(`${new Date().toISOString().slice(11, 19)} ${line}`);
  }

  /** Never rejects: an error counts as a failure. */
  async step(name: string, work: () => Promise<void>): Promise<void> {
    const fromWallMs = clock.wallMs();
    this.log(`${name} ...`);
    await this.#attempt(name, work);
    const toWallMs = clock.wallMs();
    this.periods.set(name, { fromWallMs, toWallMs });
    this.log(`${name}: ${((toWallMs - fromWallMs) / 1000).toFixed(0)} s`);
  }

  startTraffic(): void {
    this.#trafficStartMs = clock.monotonicMs();
  }

  endTraffic(): void {
    this.#trafficMinutes = (clock.monotonicMs() - this.#trafficStartMs) / 60_000;
    this.#trafficEnd.abort();
  }

  /** Starts a visit at each interval until the traffic ends, and resolves when all are over. Never rejects. */
  async repeat(name: string, intervalMs: number, visit: (index: number) => Promise<unknown>): Promise<void> {
    const { signal } = this.#trafficEnd;
    const visits: Promise<void>[] = [];
    while (!signal.aborted) {
      const index = visits.length;
      visits.push(this.#attempt(`${name} ${String(index)}`, () => visit(index)));
      await clock.sleep(intervalMs, signal).catch(() => undefined);
    }
    await Promise.all(visits);
  }

  /** Sends a request that is safe to repeat to the site nodes in turn, until one of them answers. */
  async askAnyNode<T>(what: string, ask: (node: SiteNodeId) => Promise<T>): Promise<T> {
    let turn = (this.#requests += 1);
    const probe = async () => ({ result: await ask((turn += 1) % 2 === 0 ? 'a' : 'b') });
    return (await waitFor(what, probe, SLOW)).result;
  }

  query(sql: string): Promise<Rows> {
    return this.askAnyNode('the store answers', (node) => queryStore(this.box, sql, node));
  }

  /** Logs in at a service address, which stays reachable when a node stops. */
  openPanel(): Promise<RecordingClient> {
    const open = async () => {
      const panel = await RecordingClient.open(this.box, SERVICE_ADDRESSES.a);
      await panel.call('operations', 'session/demo', { role: 'operations' });
      return panel;
    };
    return waitFor('the panel accepts a login', open, SLOW);
  }

  expectNone(what: string, found: readonly unknown[]): void {
    if (found.length === 0) this.log(`  no ${what}`);
    else this.#fail(`${what} (${String(found.length)}): ${JSON.stringify(found.slice(0, SHOWN_MAX))}`);
  }

  expectAtLeast(what: string, count: number, min: number): void {
    if (count >= min) this.log(`  ${what}: ${String(count)}`);
    else this.#fail(`${what}: ${String(count)}, expected at least ${String(min)}`);
  }

  /** Reports a metric, which must reach a minimum for each minute of traffic. */
  expectRate(metric: string, count: number, perMinuteMin: number): void {
    this.context.add(metric, count);
    this.expectAtLeast(metric, count, Math.max(1, Math.floor(perMinuteMin * this.#trafficMinutes)));
  }

  /** Saves data next to the daemons' logs, if those are kept. */
  async keep(name: string, data: unknown): Promise<void> {
    if (logArchive === undefined) return;
    await mkdir(logArchive, { recursive: true });
    await writeFile(`${logArchive}/${name}.json`, JSON.stringify(data));
  }

  /** @param advice Follows the list of failures. */
  assertPassed(advice = ''): void {
    if (this.#failures.length === 0) return;
    throw new Error(`${['these checks failed:', ...this.#failures].join('\n- ')}\n${advice}`);
  }

  async #attempt(name: string, work: () => Promise<unknown>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.#fail(`${name}: ${describeErrorChain(error)}`);
    }
  }

  #fail(problem: string): void {
    this.#failures.push(problem);
    this.log(`FAILED ${problem}`);
  }
}
