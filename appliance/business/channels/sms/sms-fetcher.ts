/**
 * Fetches replies or receipts from a provider's queue, which needs no open port (ADR 150). Every serving node fetches, and
 * the provider gives each entry to one of them, so the loss of a node interrupts nothing.
 */
import { HOUR_MS, MINUTE_MS } from '#cluster/base/durations.js';
import type { BusinessStatus } from '#cluster/contracts/business.js';
import { AGAIN, IDLE, JobRunner } from '#cluster/jobs/job.js';
import { HttpError, sendHttp } from '#cluster/outbound/http.js';
import type { FeatureContext } from '../../base/feature.js';
import type { FetchedBatch, ProviderQueue, QueueName } from './gateways/http-gateway.js';
import { storeEvent, type InboundSink } from './gateways/sms-gateway.js';
import { isFetching } from './model/providers.js';
import { PROTOCOLS } from './providers/index.js';
import type { Link } from './sms-sender.js';

const PAUSE_MS = 1000;
const DEADLINE_MS = 15_000;
const RESPONSE_BYTES_MAX = 512 * 1024;

/** @param signals They end the request before its deadline. */
export function sendToQueue(
  connector: FeatureContext['connector'],
  request: Omit<Parameters<typeof sendHttp>[1], 'signal'>,
  signals: readonly AbortSignal[] = [],
): ReturnType<typeof sendHttp> {
  const signal = AbortSignal.any([AbortSignal.timeout(DEADLINE_MS), ...signals]);
  return sendHttp(connector, { ...request, signal }, RESPONSE_BYTES_MAX);
}

export class SmsFetcher {
  readonly #context: FeatureContext;
  readonly #name: QueueName;
  readonly #sink: InboundSink;
  readonly #findLink: () => Link | undefined;
  readonly #task: JobRunner;
  readonly #stopped = new AbortController();
  #open: { readonly settings: Link['settings']; readonly queue: ProviderQueue | undefined } | undefined;
  /** What has been fetched but not stored. Nothing else is fetched until it is. */
  #held: FetchedBatch | undefined;
  #lostMs = -Infinity;

  /** @param findLink Returns undefined while this node must not use the provider. */
  constructor(context: FeatureContext, name: QueueName, sink: InboundSink, findLink: () => Link | undefined) {
    this.#context = context;
    this.#name = name;
    this.#sink = sink;
    this.#findLink = findLink;
    this.#task = new JobRunner(context, {
      name: `fetch-sms-${name}`,
      pauseMs: PAUSE_MS,
      run: () => this.#run(),
    });
  }

  get alarms(): BusinessStatus['alarms'] {
    const isExpected = this.#name === 'receipts' || this.#open?.settings.gateway.isOneWay !== true;
    const detail = isExpected ? this.#task.findFailure(MINUTE_MS) : undefined;
    const isLost = this.#context.clock.monotonicMs() - this.#lostMs < HOUR_MS;
    return [
      ...(detail === undefined ? [] : [{ code: 'smsFetchFailing', detail: `${this.#name}: ${detail}` }]),
      ...(isLost ? [{ code: 'smsRepliesLost', detail: '' }] : []),
    ];
  }

  /** Starts to fetch if the settings ask for it. */
  wake(): void {
    if (this.#held !== undefined || this.#findFetchedLink() !== undefined) this.#task.trigger();
  }

  async stop(): Promise<void> {
    this.#stopped.abort();
    await this.#task.stop();
    await this.#storeHeld().catch((error: unknown) => {
      this.#context.log.error({ err: error }, `stopping with fetched SMS ${this.#name} that are not stored`);
    });
  }

  #findFetchedLink(): Link | undefined {
    const link = this.#findLink();
    return link !== undefined && isFetching(link.settings.gateway) ? link : undefined;
  }

  async #run(): Promise<number> {
    for (;;) {
      await this.#storeHeld();
      const queue = await this.#findQueue();
      if (queue === undefined || this.#stopped.signal.aborted) return IDLE;
      // Without a leader, the entries are safer with the provider than in this process's memory.
      if (queue.isDestructive) await this.#context.store.readOnce(['SELECT 1']);
      const batch = await queue.fetch().catch((error: unknown) => {
        const isUnanswered = error instanceof HttpError && error.failure === 'unknown';
        if (isUnanswered && queue.isDestructive && this.#name === 'replies')
          this.#lostMs = this.#context.clock.monotonicMs();
        throw error;
      });
      if (batch.events.length === 0) return AGAIN;
      this.#held = batch;
    }
  }

  async #storeHeld(): Promise<void> {
    const batch = this.#held;
    if (batch === undefined || !this.#context.isServing()) return;
    await Promise.all(batch.events.map((event) => storeEvent(this.#sink, event)));
    this.#held = undefined;
    await batch.confirm?.();
  }

  async #findQueue(): Promise<ProviderQueue | undefined> {
    const link = this.#findFetchedLink();
    if (link === undefined) return undefined;
    if (this.#open?.settings === link.settings) return this.#open.queue;
    const { connector, clock } = this.#context;
    const { gateway } = link.settings;
    const provider = await PROTOCOLS[gateway.kind]();
    const queue =
      'openQueue' in provider
        ? provider.openQueue(this.#name, {
            settings: gateway,
            clock,
            send: (request, isAbortable = false) =>
              sendToQueue(connector, request, isAbortable ? [this.#stopped.signal] : []),
          })
        : undefined;
    this.#open = { settings: link.settings, queue };
    return queue;
  }
}
