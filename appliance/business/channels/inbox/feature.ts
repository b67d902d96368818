/** Puts chats and SMS conversations into the queue (docs/developer/inbox.md). The panel assigns them to agents. */
import { nowOf } from '#cluster/base/clock.js';
import { maskNumber } from '#cluster/base/masks.js';
import { DONE } from '#cluster/base/contract.js';
import { INBOX_CONTRACT, type Conversation } from '#cluster/contracts/conversations.js';
import { normaliseNumber } from '#cluster/base/telephone-number.js';
import {
  CALLBACK_MESSAGE_ID,
  IS_ATTENDED,
  planAddMessage,
  planEndConversation,
  planOpenConversation,
} from '../conversations/conversation-rows.js';
import { AGAIN, IDLE, JobRunner, type Job } from '#cluster/jobs/job.js';
import { planOpenEmergency } from '#cluster/store/emergency-rows.js';
import type { Statement } from '#cluster/store/store-port.js';
import { mainDepartmentOf } from '#firmware-config/derive/dispatch-settings.js';
import type { Verdict } from '#cluster/rules/triage/model/triage-types.js';
import type { Routing } from '#cluster/schema/routing.js';
import { serve, type Feature, type FeatureContext, type FeatureRpc } from '../../base/feature.js';
import { NumberPlanSource } from '../../base/number-plan-source.js';
import type { Conversations } from '../conversations/feature.js';
import { businessErrors } from '../../errors.js';
import type { SpecialtiesFeature } from '../../patients/specialties/feature.js';
import type { Request } from '../../patients/specialties/model/decide-queue.js';
import type { TriageFeature } from '../../patients/triage/feature.js';
import type { SmsFeature } from '../sms/feature.js';
import { planCallbackAnswer } from './conversation-store.js';
import { describeEmergencies, mayBeEmergency, planListEntry } from './conversation-follow-up.js';
import { endSilentConversations } from './conversation-timeouts.js';
import { planEmergency, planQueue, type QueueContext } from './plan-queue.js';
import { decideUrgency, planUrgency, readDenial } from './plan-urgency.js';
import type { PlanReply } from './replies-port.js';
import { SmsConversations } from './sms-conversations.js';

const ROUTING_MAX_AGE_MS = 5000;
/** The shortest national number with its area code. */
const NATIONAL_DIGITS_MIN = 9;
const IS_OFFERED = "callback = 'offered' AND state <> 'ended'";
const ATTENDED = `SELECT id FROM conversations WHERE id = ? AND ${IS_ATTENDED}`;
const ASKED = `SELECT id, answer_due_wall_ms AS dueWallMs /* number */ FROM conversations
  WHERE state IN ('bot', 'queued', 'active') AND suspicion = 'asked' AND emergency_wall_ms IS NULL ORDER BY dueWallMs`;

export class InboxFeature implements Feature {
  readonly #context: FeatureContext;
  readonly #conversations: Conversations;
  readonly #triage: TriageFeature;
  readonly #specialties: SpecialtiesFeature;
  readonly #routing: NumberPlanSource;
  readonly #texts: SmsConversations;
  readonly #textReader: JobRunner;
  #routingReadMs = -Infinity;

  constructor(
    context: FeatureContext,
    conversations: Conversations,
    services: {
      readonly sms: SmsFeature;
      readonly triage: TriageFeature;
      readonly specialties: SpecialtiesFeature;
      readonly planReply: PlanReply;
    },
  ) {
    const { sms, triage, specialties, planReply } = services;
    this.#specialties = specialties;
    this.#triage = triage;
    this.#context = context;
    this.#conversations = conversations;
    this.#routing = new NumberPlanSource(context.store);
    this.#texts = new SmsConversations(context, {
      conversations,
      sms,
      triage,
      planReply,
      getQueueContext: () => this.#getQueueContext(),
    });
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

  get rpc(): FeatureRpc {
    return {
      panel: serve(INBOX_CONTRACT, {
        escalateConversation: async ({ id }) => {
          await this.escalate(id);
          return DONE;
        },
      }),
    };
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
        name: 'unanswered-urgency-questions',
        scope: 'site',
        topics: ['conversations'],
        run: () => this.#escalateUnanswered(),
      },
      {
        name: 'conversation-timeouts',
        scope: 'site',
        topics: ['conversations', 'emergencies'],
        run: () => endSilentConversations(this.#context, this.#conversations),
      },
      {
        name: 'describe-emergency-conversations',
        scope: 'site',
        topics: ['conversations'],
        run: () => describeEmergencies(this.#context),
      },
    ];
  }

  /** Makes a conversation an emergency, without reading its messages. Safe to repeat. */
  async escalate(id: string): Promise<void> {
    const conversation = await this.#conversations.find(id);
    if (conversation !== undefined) await this.#escalate(conversation);
  }

  /** Call this after each message of a chat's patient has been stored. Safe to repeat. */
  async onPatientMessage(
    conversation: Conversation,
    text: string,
  ): Promise<Readonly<{ isHandled: boolean; isEmergency: boolean; heldText?: string | undefined }>> {
    const queue = await this.#getQueueContext();
    const verdict = await this.#triage.judge(queue.routing, text);
    const isAttended =
      conversation.state === 'active' &&
      (await this.#context.store.read([ATTENDED, conversation.id])).length > 0;
    const findDenial = async () =>
      conversation.state === 'bot'
        ? readDenial(await this.#conversations.readMessages(conversation.id))
        : undefined;
    const denial = conversation.suspicion === 'cleared' ? await findDenial() : undefined;
    const step = decideUrgency({ ...conversation, isAttended, dialogue: denial?.dialogue }, verdict, text);
    const statements = planUrgency(queue, conversation, step);
    if (statements.length > 0) await this.#conversations.write(statements);
    const heldText = (step === 'clear' ? await findDenial() : denial)?.heldText;
    return { isHandled: step !== 'none' && step !== 'clear', isEmergency: step === 'escalate', heldText };
  }

  /**
   * Moves a chat from the bot to the queue. Safe to repeat.
   * @param known What the assistant has established. The rest is read from the patient's messages.
   */
  async handOver(id: string, known?: Request): Promise<void> {
    const messages = await this.#conversations.readMessages(id);
    const texts = messages.filter(({ sender }) => sender === 'patient').map(({ text }) => text);
    await this.#conversations.write(planQueue(await this.#getQueueContext(), id, texts, known));
  }

  /**
   * Accepts the emergency callback that a chat has offered. Without an offer it does nothing.
   * @param written The number that the patient has verified may be masked, as the widget has received it.
   * @param mayCallBack False if the sender's address has used up its callbacks. The request is then left to a
   *   person, unless the patient has proved to have the number.
   * @returns false if the number is not a whole domestic number.
   */
  async requestCallback(id: string, written: string, mayCallBack = true): Promise<boolean> {
    const { dataKey, routing, nowWallMs } = await this.#getQueueContext();
    const found = await this.#conversations.find(id);
    const verified = found?.phone ?? '';
    const number = written.trim() === maskNumber(verified) ? verified : written.trim();
    const text = normaliseNumber(number, routing.numberPlan) ?? '';
    const prefix = `+${routing.numberPlan.countryCode}`;
    if (
      !/^\+\d+$/.test(text) ||
      !text.startsWith(prefix) ||
      text.length < prefix.length + NATIONAL_DIGITS_MIN
    )
      return false;
    const message = { id: CALLBACK_MESSAGE_ID, sender: 'patient', text, wallMs: nowWallMs } as const;
    const limited = mayCallBack ? undefined : found;
    const isForPerson = limited?.callback === 'offered' && limited.phone !== text;
    await this.#conversations.write([
      planAddMessage(dataKey, id, message, [IS_OFFERED]),
      [`UPDATE conversations SET callback = 'requested' WHERE id = ? AND ${IS_OFFERED}`, id],
      ...(isForPerson
        ? await planCallbackAnswer(this.#context, limited, { number: text, isQueued: false })
        : []),
    ]);
    return true;
  }

  /** Ends a chat. A possible emergency stays on the list of emergencies. */
  async endByPatient(conversation: Conversation): Promise<void> {
    const { dataKey, clock } = this.#context;
    const department =
      conversation.department ??
      (mayBeEmergency(conversation) ? mainDepartmentOf(await this.#getRouting()) : null);
    await this.#conversations.write([
      ...planEndConversation(dataKey, conversation.id, 'patient', clock.wallMs()),
      ...(await planListEntry(this.#context, { ...conversation, department })),
    ]);
  }

  /** Passes an emergency message that could open no chat to a person. Safe to repeat. */
  async reportUnopened(id: string, text: string): Promise<void> {
    const department = mainDepartmentOf(await this.#getRouting());
    const { store, dataKey, clock } = this.#context;
    const entry = {
      id,
      channel: 'chat',
      reason: 'unopened',
      department,
      text,
      wallMs: clock.wallMs(),
    } as const;
    await store.write(planOpenEmergency(dataKey, entry));
  }

  /** Applies triage to what a patient has written outside a conversation. */
  async judge(text: string): Promise<Verdict> {
    return this.#triage.judge(await this.#getRouting(), text);
  }

  /**
   * Plans an SMS conversation for an emergency that a patient has reported elsewhere. It goes ahead of all others, and
   * raises an alarm unless an agent replies. It is linked to no patient, because anyone with the number can write into it.
   */
  async planEmergencyReport(
    report: Pick<Conversation, 'id' | 'language'> &
      Readonly<{ phone: string; text: string; callsBack: boolean }>,
  ): Promise<readonly Statement[]> {
    const { id, language, phone, text, callsBack } = report;
    const queue = await this.#getQueueContext();
    const { dataKey, nowWallMs: wallMs } = queue;
    const callBack: Statement = [
      `UPDATE conversations SET callback = 'requested' WHERE id = ? AND ${IS_OFFERED}`,
      id,
    ];
    return [
      planOpenConversation(dataKey, {
        id,
        channel: 'sms',
        state: 'bot',
        language,
        phone,
        createdWallMs: wallMs,
      }),
      planAddMessage(dataKey, id, { id: 'report', sender: 'patient', text, wallMs }),
      ...planEmergency(queue, { id, channel: 'sms' }),
      ...(callsBack ? [callBack] : []),
    ];
  }

  stop(): Promise<void> {
    return this.#textReader.stop();
  }

  async #escalate({ id, channel, state, phone, language }: Conversation): Promise<void> {
    if (state === 'ended') return;
    if (channel === 'sms') await this.#texts.send('emergency', id, phone ?? '', language);
    await this.#conversations.write(planEmergency(await this.#getQueueContext(), { id, channel }));
  }

  /** The deadline is in the store, so any serving node keeps it. Returns the next one. */
  async #escalateUnanswered(): Promise<number> {
    const { store, dataKey, clock } = this.#context;
    if (!dataKey.isLoaded) return AGAIN;
    for (const { id, dueWallMs } of await store.readReplica([ASKED])) {
      if (dueWallMs > clock.wallMs()) return dueWallMs;
      // The replica may not have the answer yet.
      const conversation = await this.#conversations.find(id);
      if (conversation?.suspicion === 'asked') await this.#escalate(conversation);
    }
    return IDLE;
  }

  async #getQueueContext(): Promise<QueueContext> {
    const { dataKey, clock } = this.#context;
    const routing = await this.#getRouting();
    return { dataKey, routing, specialties: this.#specialties, nowWallMs: nowOf(clock) };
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
