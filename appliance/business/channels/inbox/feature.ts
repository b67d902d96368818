/** Puts chats and SMS conversations into the queue (docs/developer/inbox.md). The panel assigns them to agents. */
import { nowOf } from '#cluster/base/clock.js';
import { normaliseNumber } from '#cluster/base/telephone-number.js';
import { CALLBACK_MESSAGE_ID, planAddMessage } from '../conversations/conversation-rows.js';
import { JobRunner, type Job } from '#cluster/jobs/job.js';
import type { Routing } from '#firmware-config/schema/routing.js';
import type { Feature, FeatureContext } from '../../base/feature.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import type { Conversations } from '../conversations/feature.js';
import { businessErrors } from '../../errors.js';
import type { SmsFeature } from '../sms/feature.js';
import { endSilentConversations } from './conversation-timeouts.js';
import { isEmergencyText, planEmergency, planQueue, type QueueContext } from './plan-queue.js';
import { SmsConversations } from './sms-conversations.js';

const ROUTING_MAX_AGE_MS = 5000;
/** The shortest national number with its area code. */
const NATIONAL_DIGITS_MIN = 9;
const IS_OFFERED = "callback = 'offered' AND state <> 'ended'";

export class InboxFeature implements Feature {
  readonly #context: FeatureContext;
  readonly #conversations: Conversations;
  readonly #routing: NumberPlanSource;
  readonly #texts: SmsConversations;
  readonly #textReader: JobRunner;
  #routingReadMs = -Infinity;

  constructor(context: FeatureContext, conversations: Conversations, sms: SmsFeature) {
    this.#context = context;
    this.#conversations = conversations;
    this.#routing = new NumberPlanSource(context.store);
    this.#texts = new SmsConversations(context, { conversations, sms, getRouting: () => this.#getRouting() });
    this.#textReader = new JobRunner(context, {
      name: 'add-received-sms-to-conversations',
      run: async () => {
        if (context.isServing() && (await this.#texts.addBatch())) void this.#textReader.run();
      },
    });
    sms.onReceived(() => {
      void this.#textReader.run();
    });
  }

  get jobs(): readonly Job[] {
    return [
      {
        name: 'inbox-sms',
        scope: 'site',
        topics: ['sms_messages'],
        run: async () => {
          if (this.#context.dataKey.isLoaded && (await this.#texts.hasWork())) void this.#textReader.run();
        },
      },
      {
        name: 'conversation-timeouts',
        scope: 'site',
        topics: ['conversations'],
        run: () => endSilentConversations(this.#context, this.#conversations),
      },
    ];
  }

  /** Call this after each message of a chat's patient has been stored. Safe to repeat. */
  async onPatientMessage(id: string, text: string): Promise<{ readonly isEmergency: boolean }> {
    const queue = await this.#getQueueContext();
    const isEmergency = isEmergencyText(queue.routing, text);
    if (isEmergency) await this.#conversations.write(planEmergency(queue, id, text));
    return { isEmergency };
  }

  /** Moves a chat from the bot to the queue. Safe to repeat. */
  async handOver(id: string): Promise<void> {
    const messages = await this.#conversations.readMessages(id);
    const texts = messages.filter(({ sender }) => sender === 'patient').map(({ text }) => text);
    await this.#conversations.write(planQueue(await this.#getQueueContext(), id, texts));
  }

  /**
   * Accepts the emergency callback that a chat has offered. Without an offer it does nothing.
   * @returns false if the number is not a whole domestic number.
   */
  async requestCallback(id: string, written: string): Promise<boolean> {
    const { dataKey, routing, nowWallMs } = await this.#getQueueContext();
    const text = normaliseNumber(written.trim(), routing.numberPlan) ?? '';
    const prefix = `+${routing.numberPlan.countryCode}`;
    if (!text.startsWith(prefix) || text.length < prefix.length + NATIONAL_DIGITS_MIN) return false;
    const message = { id: CALLBACK_MESSAGE_ID, sender: 'patient', text, wallMs: nowWallMs } as const;
    await this.#conversations.write([
      planAddMessage(dataKey, id, message, [IS_OFFERED]),
      [`UPDATE conversations SET callback = 'requested' WHERE id = ? AND ${IS_OFFERED}`, id],
    ]);
    return true;
  }

  stop(): Promise<void> {
    return this.#textReader.stop();
  }

  async #getQueueContext(): Promise<QueueContext> {
    const { dataKey, clock } = this.#context;
    return { dataKey, routing: await this.#getRouting(), nowWallMs: nowOf(clock) };
  }

  /** @throws BUSINESS_NO_ROUTING until call control has stored the first routing config. */
  async #getRouting(): Promise<Routing> {
    const nowMs = this.#context.clock.monotonicMs();
    if (this.#routing.routing === undefined || nowMs - this.#routingReadMs > ROUTING_MAX_AGE_MS) {
      await this.#routing.load();
      this.#routingReadMs = nowMs;
    }
    const { routing } = this.#routing;
    if (routing === undefined) throw businessErrors.BUSINESS_NO_ROUTING();
    return routing;
  }
}
