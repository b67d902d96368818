/** Sends the waiting messages through the gateway, and tracks the gateway's health. */
import { JobRunner } from '#cluster/jobs/job.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
import type { FeatureContext } from '../../base/feature.js';
import type { SendCheck } from '../../base/send-check.js';
import type { InboundSink, SmsGateway, SubmitResult } from './gateways/sms-gateway.js';
import { asksForReply } from './model/abilities.js';
import { openGateway } from './providers/index.js';
import type { Claim, OutgoingSms, SendResult, SmsOutbox } from './sms-outbox.js';

export interface Link {
  readonly settings: SmsSettings;
  readonly countryCode: string;
  readonly hasReplies: boolean;
}

/** Whether the number is domestic, or in a country that two people have allowed. */
export function isReachable({ settings, countryCode }: Link, number: string): boolean {
  return [`+${countryCode}`, ...(settings.foreignPrefixes ?? [])].some((prefix) => number.startsWith(prefix));
}

const FOREIGN = { outcome: 'refused', problem: 'foreignNumber' } as const;
const NO_REPLIES = { outcome: 'refused', problem: 'noReplies' } as const;
/** A visitor with a foreign phone may be in an emergency, so any number that writes gets this many answers. */
const FOREIGN_ANSWERS_MAX = 20;
/** If a node fails, the outcome of this many messages is unknown. */
const BATCH_MAX = 50;
/** The number of unanswered requests. SMS centres usually allow 10 or more. */
const WINDOW = 10;
const RATE_PAUSE_MS = 250;
/** No message of a batch starts later than this, so that its claim cannot have expired. */
const BATCH_MS_MAX = 60_000;
/** With a slow gateway, the rest of a batch is checked again after this time. */
const CHECK_VALID_MS = 1000;

export class SmsSender {
  /** Called when the outcomes of a batch have been stored. */
  onSent: (() => void) | undefined;
  readonly #context: FeatureContext;
  readonly #outbox: SmsOutbox;
  readonly #sink: InboundSink;
  readonly #check: SendCheck;
  readonly #task: JobRunner;
  #active: (Link & { readonly gateway: SmsGateway }) | undefined;
  /** Null if the last exchange worked, and undefined before the first one. */
  problem: string | null | undefined;

  constructor(context: FeatureContext, outbox: SmsOutbox, sink: InboundSink, check: SendCheck) {
    this.#context = context;
    this.#outbox = outbox;
    this.#sink = sink;
    this.#check = check;
    this.#task = new JobRunner(context, { name: 'send-sms', run: () => this.#sendDue() });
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
    void this.#task.run();
  }

  stop(): Promise<void> {
    return this.#task.stop();
  }

  /** Uses a temporary connection if this node has none. Never rejects. */
  async sendNow(link: Link, { id, content }: OutgoingSms): Promise<SubmitResult> {
    if (!isReachable(link, content.number)) return FOREIGN;
    const gateway = this.#active?.settings === link.settings ? this.#active.gateway : undefined;
    if (gateway !== undefined) return this.#note(await gateway.submit(id, content));
    const temporary = await this.#open(link, undefined);
    return temporary.submit(id, content).finally(() => temporary.close?.());
  }

  #open({ settings, countryCode }: Link, sink: InboundSink | undefined): Promise<SmsGateway> {
    const { connector, clock } = this.#context;
    const { gateway, signature } = settings;
    return openGateway({ settings: gateway, signature, countryCode, sink, connector, clock });
  }

  #note(result: SubmitResult): SubmitResult {
    this.problem = result.outcome === 'notSent' || result.outcome === 'unknown' ? result.problem : null;
    return result;
  }

  async #sendDue(): Promise<void> {
    const { clock, isServing } = this.#context;
    while (this.#active !== undefined && isServing()) {
      const active = this.#active;
      const { gateway, settings } = active;
      // A node that cannot connect leaves the messages to its partner.
      if (typeof (await gateway.maintain?.()) === 'string') return;
      // A gateway that has failed is tried with one message, so that a hung one cannot spoil a whole batch.
      const claim = await this.#outbox.claim(this.problem === null ? BATCH_MAX : 1, settings.perSecond);
      if (claim.messages.length > 0) {
        await this.#outbox.end(claim, await this.#submitAll(gateway, active, claim));
        this.onSent?.();
        if (typeof this.problem === 'string') return;
      } else if ((await this.#outbox.readBacklog()).hasDue) await clock.sleep(RATE_PAUSE_MS);
      else return;
    }
  }

  async #checkLink(
    link: Link,
    { content: { number, text }, isReply, isOptional }: Claim['messages'][number],
  ): Promise<SendResult | undefined> {
    if (isOptional && !link.hasReplies && asksForReply(text)) return NO_REPLIES;
    if (isReachable(link, number)) return undefined;
    if (!isReply) return FOREIGN;
    return this.#outbox.countAnswers(number).then(
      (count = Infinity) => (count <= FOREIGN_ANSWERS_MAX ? undefined : FOREIGN),
      () => ({ outcome: 'notSent', problem: 'the recipient could not be checked' }),
    );
  }

  async #submitAll(
    gateway: SmsGateway,
    link: Link,
    { messages }: Claim,
  ): Promise<ReadonlyMap<string, SendResult>> {
    const { clock, log } = this.#context;
    const endMs = clock.monotonicMs() + BATCH_MS_MAX;
    const results = new Map<string, SendResult>();
    const waiting = messages.values();
    let failure: string | undefined;
    let checked: Promise<Awaited<ReturnType<SendCheck>> | undefined> | undefined;
    let checkedUntilMs = -Infinity;
    const findObstacle = async (id: string): Promise<SendResult | undefined> => {
      if (clock.monotonicMs() > checkedUntilMs) {
        checkedUntilMs = Infinity;
        const rest = messages.filter((one) => one.isOptional && !results.has(one.id));
        const entries = rest.map((one) => ({ ...one.content, id: one.id }));
        checked = this.#check(entries).then(
          (bars) => {
            checkedUntilMs = clock.monotonicMs() + CHECK_VALID_MS;
            return bars;
          },
          (error: unknown) => {
            log.warn({ err: error }, 'cannot check the recipients of SMS; the messages wait');
            return undefined;
          },
        );
      }
      const bars = await checked;
      if (bars === undefined) return { outcome: 'notSent', problem: 'the recipient could not be checked' };
      const problem = bars.get(id);
      return problem && { outcome: 'barred', problem };
    };
    const work = async (): Promise<void> => {
      for (const message of waiting) {
        const { id, requestId, content, isOptional } = message;
        const obstacle =
          (await this.#checkLink(link, message)) ?? (isOptional ? await findObstacle(id) : undefined);
        if (obstacle !== undefined) {
          results.set(id, obstacle);
          continue;
        }
        if (clock.monotonicMs() > endMs) failure ??= 'the gateway is too slow';
        const result =
          failure === undefined
            ? await gateway.submit(requestId, content)
            : ({ outcome: 'notSent', problem: failure } as const);
        if (result.outcome === 'notSent' || result.outcome === 'unknown') failure = result.problem;
        results.set(id, result);
      }
    };
    await Promise.all(Array.from({ length: WINDOW }, work));
    // A message that was not submitted says nothing about the gateway.
    const hasAnswer = [...results.values()].some(
      (result) =>
        result.outcome === 'sent' ||
        result.outcome === 'undelivered' ||
        (result.outcome === 'refused' && result !== FOREIGN && result !== NO_REPLIES),
    );
    if (failure !== undefined || hasAnswer) this.problem = failure ?? null;
    return results;
  }
}
