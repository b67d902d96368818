/**
 * Has the ACD assign the queued conversations, takes conversations back from agents who have gone, and passes emergency
 * callbacks to call control. One panel of the serving site does this. Every write is conditional, so a second does no
 * harm.
 */
import type { Client } from '#cluster/base/contract.js';
import type { CallControlContract } from '#cluster/contracts/call-control.js';
import type { FeatureAlarm } from '../../base/alarm.js';
import type { AssignmentRequest } from '#cluster/contracts/call-control-conversations.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import type { ServiceContext } from '../../base/context.js';
import { draftEmergencySms } from './emergency-sms.js';
import {
  findPatientNumber,
  planAssign,
  planCallbackAnswer,
  planRequeue,
  type TrackedConversation,
} from './conversation-store.js';
import { findEmergencyWait } from './emergency-replies.js';
import type { InboxMonitor } from './inbox-monitor.js';
import { ADVICE_VALID_MS } from './plan-urgency.js';

/** The call control of the serving site. */
interface Acd {
  readonly ask: Client<CallControlContract>;
  readonly seats: () => readonly { readonly agentId?: string | null }[];
  /** Whether this panel is the one that dispatches. */
  readonly isDispatcher: () => boolean;
}

/** Long enough for a reload, a node failure or a look at another page. */
const ABSENT_MS = 90_000;
/** The seats are briefly unknown during a takeover. */
const LOGGED_OUT_MS = 10_000;
/** After this time without a reply, a conversation moves to another agent if one is free. */
const UNANSWERED_MS = { ordinary: 180_000, emergency: 45_000 } as const;
const EMERGENCY_ALARM_MS = 30_000;
/** Limit the work that a flood of chats can cause in call control. */
const RUN_INTERVAL_MS = 500;
const OFFERED_MAX = 300;

function offerOf(conversation: Conversation): AssignmentRequest['conversations'][number] {
  const { id, department, priority, skills, queuedWallMs, emergencyWallMs, agent } = conversation;
  return {
    conversationId: id,
    departmentId: department ?? '',
    priority,
    skills,
    queuedWallMs: queuedWallMs ?? 0,
    ...(emergencyWallMs === null ? {} : { emergencyWallMs }),
    ...(agent === null ? {} : { excludedAgentId: agent }),
  };
}

export class Dispatcher {
  readonly #context: ServiceContext;
  readonly #monitor: InboxMonitor;
  readonly #acd: Acd;
  /** Since when each agent with a conversation has been at no seat. */
  #loggedOutMs = new Map<string, number>();
  #ranMs = -Infinity;
  #isRunning = false;
  #isFailing = false;

  constructor(context: ServiceContext, monitor: InboxMonitor, acd: Acd) {
    this.#acd = acd;
    this.#context = context;
    this.#monitor = monitor;
  }

  /** Every panel derives the same alarm. */
  get alarms(): readonly FeatureAlarm[] {
    const nowWallMs = this.#context.clock.wallMs();
    const times = this.#monitor.conversations.flatMap((conversation) => {
      const sinceWallMs = findEmergencyWait(conversation) ?? Infinity;
      return nowWallMs - sinceWallMs > EMERGENCY_ALARM_MS ? sinceWallMs : [];
    });
    if (times.length === 0) return [];
    const params = { detail: String(times.length) };
    return [
      { code: 'emergencyTextUnanswered', severity: 'critical', params, sinceWallMs: Math.min(...times) },
    ];
  }

  /** The agents who can be given conversations, provided that the ACD finds them ready. */
  get presentAgentIds(): readonly string[] {
    return this.#monitor.workspaces.all.filter((id) => this.#monitor.limitOf(id).value > 0);
  }

  /** Never rejects. Does nothing if a run is in progress or has just started. */
  async run(): Promise<void> {
    const { clock, log } = this.#context;
    const isDue = !this.#isRunning && clock.monotonicMs() - this.#ranMs >= RUN_INTERVAL_MS;
    if (!isDue || this.#monitor.conversations.length === 0 || !this.#acd.isDispatcher()) return;
    this.#isRunning = true;
    this.#ranMs = clock.monotonicMs();
    try {
      await this.#requestCallbacks();
      await this.#takeBack();
      await this.#assign();
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing) log.warn({ err: error }, 'cannot dispatch conversations; retrying');
      this.#isFailing = true;
    }
    this.#isRunning = false;
  }

  async #requestCallbacks(): Promise<void> {
    for (const conversation of this.#monitor.conversations) {
      if (conversation.callback !== 'requested') continue;
      const { id, phone } = conversation;
      const number = (await findPatientNumber(this.#context, conversation)) ?? '';
      const request = { conversationId: id, number, isVerified: number === phone };
      const isQueued = number !== '' && (await this.#acd.ask('requestEmergencyCallback', request)).isQueued;
      await this.#monitor.write(await planCallbackAnswer(this.#context, conversation, { number, isQueued }));
      if (!isQueued && conversation.channel === 'sms') this.#sendNoCallbackSms(conversation, number);
    }
  }

  /** The sender of an SMS does not see a conversation's notices. */
  #sendNoCallbackSms({ id, language }: Conversation, number: string): void {
    const { business, log } = this.#context;
    const messages = [{ key: `noCallback ${id}`, ...draftEmergencySms('noCallback', number, language) }];
    business('queueSms', { purpose: 'reply', validMs: ADVICE_VALID_MS, messages }).catch((error: unknown) => {
      log.warn(
        { err: error, conversation: id },
        'cannot tell the patient by SMS that the callback is not queued',
      );
    });
  }

  async #takeBack(): Promise<void> {
    const seats = this.#acd.seats();
    const nowMs = this.#context.clock.monotonicMs();
    const active = this.#monitor.conversations.filter(({ state }) => state === 'active');
    // While no call control responds, there are no seats and nothing is known about logins.
    const loggedOut = active
      .map(({ agent }) => agent ?? '')
      .filter((agentId) => seats.length > 0 && seats.every((seat) => seat.agentId !== agentId));
    this.#loggedOutMs = new Map(
      loggedOut.map((agentId) => [agentId, this.#loggedOutMs.get(agentId) ?? nowMs]),
    );
    const isGone = (agentId: string): boolean =>
      nowMs - (this.#loggedOutMs.get(agentId) ?? nowMs) >= LOGGED_OUT_MS ||
      this.#monitor.workspaces.absentMsOf(agentId) >= ABSENT_MS;
    const stranded = active.filter(({ agent }) => isGone(agent ?? ''));
    if (stranded.length > 0)
      await this.#monitor.write(stranded.flatMap((one) => planRequeue(this.#context, one)));
  }

  #needsAgent(conversation: TrackedConversation): boolean {
    const { state, emergencyWallMs, unansweredWallMs } = conversation;
    if (unansweredWallMs === null) return state === 'queued';
    const waitedMs = this.#context.clock.wallMs() - Math.max(unansweredWallMs, emergencyWallMs ?? 0);
    return waitedMs > UNANSWERED_MS[conversation.isUnresolved === 0 ? 'ordinary' : 'emergency'];
  }

  async #assign(): Promise<void> {
    const monitor = this.#monitor;
    const waiting = monitor.conversations
      .filter((one) => this.#needsAgent(one))
      .sort((a, b) => Number(a.emergencyWallMs === null) - Number(b.emergencyWallMs === null))
      .slice(0, OFFERED_MAX);
    const agents = this.presentAgentIds
      .map((agentId) => ({
        agentId,
        active: monitor.countActive(agentId),
        limit: monitor.limitOf(agentId).value,
      }))
      .filter(({ limit }) => limit > 0);
    if (waiting.length === 0 || agents.length === 0) return;
    const request = { conversations: waiting.map(offerOf), agents };
    const assignments = await this.#acd.ask('assignConversations', request);
    const statements = assignments.flatMap(({ conversationId, agentId, departmentId }) => {
      const conversation = waiting.find(({ id }) => id === conversationId);
      const to = { agentId, departmentId, limit: monitor.limitOf(agentId).value };
      return conversation === undefined ? [] : planAssign(this.#context, conversation, to);
    });
    if (statements.length > 0) await monitor.write(statements);
  }
}
