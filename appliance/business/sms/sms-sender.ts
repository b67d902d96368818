/** Sends the waiting messages through the gateway, and tracks the gateway's health. */
import type { SmsSettings } from '../../../firmware-config/schema/sms.js';
import { BackgroundTask } from '../base/background-task.js';
import type { FeatureContext } from '../base/feature.js';
import { HttpGateway } from './gateways/http-gateway.js';
import type { InboundSink, SmsGateway, SubmitResult } from './gateways/sms-gateway.js';
import type { Claim, OutgoingSms, SmsOutbox } from './sms-outbox.js';

export interface Link {
  readonly settings: SmsSettings;
  readonly countryCode: string;
}

/** If a node fails, the outcome of this many messages is unknown. */
const BATCH_MAX = 50;
/** The number of unanswered requests. SMS centres usually allow 10 or more. */
const WINDOW = 10;
const RATE_PAUSE_MS = 250;
/** No message of a batch starts later than this, so that its claim cannot have expired. */
const BATCH_MS_MAX = 60_000;

export class SmsSender {
  readonly #context: FeatureContext;
  readonly #outbox: SmsOutbox;
  readonly #sink: InboundSink;
  readonly #task: BackgroundTask;
  #active: (Link & { readonly gateway: SmsGateway }) | undefined;
  /** Null if the last exchange worked, and undefined before the first one. */
  problem: string | null | undefined;

  constructor(context: FeatureContext, outbox: SmsOutbox, sink: InboundSink) {
    this.#context = context;
    this.#outbox = outbox;
    this.#sink = sink;
    this.#task = new BackgroundTask('send SMS', context.log, () => this.#sendDue());
  }

  /** Connects to a gateway, or to none. A replaced gateway first finishes its batch. Calls must not overlap. */
  async use(link: Link | undefined): Promise<void> {
    const before = this.#active;
    if (before?.settings !== link?.settings) {
      this.#active = undefined;
      await this.#task.settle();
      before?.gateway.close?.();
      this.problem = undefined;
      this.#active = link && { ...link, gateway: await this.#open(link, this.#sink) };
    }
    const active = this.#active;
    void active?.gateway.maintain?.().then((problem) => {
      if (active === this.#active) this.problem = problem;
    });
  }

  wake(): void {
    this.#task.wake();
  }

  /** Uses a temporary connection if this node has none. Never rejects. */
  async sendNow(link: Link, { id, content }: OutgoingSms): Promise<SubmitResult> {
    const gateway = this.#active?.settings === link.settings ? this.#active.gateway : undefined;
    if (gateway !== undefined) return this.#note(await gateway.submit(id, content));
    const temporary = await this.#open(link, undefined);
    return temporary.submit(id, content).finally(() => temporary.close?.());
  }

  async #open({ settings, countryCode }: Link, sink: InboundSink | undefined): Promise<SmsGateway> {
    const { clock } = this.#context;
    if (settings.gateway.kind !== 'smpp') return new HttpGateway(settings, countryCode, clock);
    const { SmppGateway } = await import('./gateways/smpp-gateway.js');
    return new SmppGateway({ settings: settings.gateway, countryCode, sink, clock });
  }

  #note(result: SubmitResult): SubmitResult {
    this.problem = result.outcome === 'notSent' || result.outcome === 'unknown' ? result.problem : null;
    return result;
  }

  async #sendDue(): Promise<void> {
    const { clock, isServing } = this.#context;
    while (this.#active !== undefined && isServing()) {
      const { gateway, settings } = this.#active;
      // A node that cannot connect leaves the messages to its partner.
      if (typeof (await gateway.maintain?.()) === 'string') return;
      // A gateway that has failed is tried with one message, so that a hung one cannot spoil a whole batch.
      const claim = await this.#outbox.claim(this.problem === null ? BATCH_MAX : 1, settings.perSecond);
      if (claim.messages.length > 0) {
        await this.#outbox.end(claim, await this.#submitAll(gateway, claim));
        if (this.problem !== null) return;
      } else if ((await this.#outbox.readBacklog()).hasDue) await clock.sleep(RATE_PAUSE_MS);
      else return;
    }
  }

  async #submitAll(gateway: SmsGateway, { messages }: Claim): Promise<ReadonlyMap<string, SubmitResult>> {
    const { clock } = this.#context;
    const endMs = clock.monotonicMs() + BATCH_MS_MAX;
    const results = new Map<string, SubmitResult>();
    const waiting = messages.values();
    let failure: string | undefined;
    const work = async (): Promise<void> => {
      for (const { id, content } of waiting) {
        if (clock.monotonicMs() > endMs) failure ??= 'the gateway is too slow';
        const result =
          failure === undefined
            ? await gateway.submit(id, content)
            : ({ outcome: 'notSent', problem: failure } as const);
        if (result.outcome === 'notSent' || result.outcome === 'unknown') failure = result.problem;
        results.set(id, result);
      }
    };
    await Promise.all(Array.from({ length: WINDOW }, work));
    this.problem = failure ?? null;
    return results;
  }
}
