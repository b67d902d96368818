/**
 * Has the ACD assign the queued conversations, takes conversations back from agents who have gone, and passes emergency
 * callbacks to call control. One panel of the serving site does this. Every write is conditional, so a second does no
 * harm.
 */
import type { FeatureAlarm } from '#appliance/business/base/alarm.js';
import type { AssignmentRequest } from '#cluster/contracts/call-control-conversations.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import { planAddMessage, readMessage } from '#cluster/conversations/conversation-rows.js';
import { CALLBACK_MESSAGE_ID, noticeOf } from '#cluster/conversations/queue-rows.js';
import { commandPrimarySite } from '#web-admin/http/primary-site-commands.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { planAssign, planRequeue, type TrackedConversation } from './conversation-store.js';
import type { DemoAgents } from './demo-agents.js';
import type { InboxMonitor } from './inbox-monitor.js';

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

/** Returns the number that the patient has entered for a callback, or else the conversation's own. */
export async function findPatientNumber(
  { store, dataKey }: RouteParts,
  { id, phone }: Conversation,
): Promise<string | null> {
  const sql = 'SELECT * FROM conversation_messages WHERE conversation_id = ? AND id = ?';
  const [row] = await store.readLatest([sql, id, CALLBACK_MESSAGE_ID]);
  return row === undefined ? phone : readMessage(dataKey, row).text;
}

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
  readonly #parts: RouteParts;
  readonly #monitor: InboxMonitor;
  readonly #demo: DemoAgents | undefined;
  /** Since when each agent with a conversation has been at no seat. */
  #loggedOutMs = new Map<string, number>();
  #ranMs = -Infinity;
  #isRunning = false;
  #isFailing = false;

  constructor(parts: RouteParts, monitor: InboxMonitor, demo: DemoAgents | undefined) {
    this.#parts = parts;
    this.#monitor = monitor;
    this.#demo = demo;
  }

  /** Every panel derives the same alarm. */
  get alarms(): readonly FeatureAlarm[] {
    const nowWallMs = this.#parts.clock.wallMs();
    const times = this.#monitor.conversations.flatMap(({ state, emergencyWallMs, unansweredWallMs }) => {
      const isOwed = state === 'queued' || unansweredWallMs !== null;
      const sinceWallMs = Math.max(emergencyWallMs ?? Infinity, unansweredWallMs ?? 0);
      return isOwed && nowWallMs - sinceWallMs > EMERGENCY_ALARM_MS ? sinceWallMs : [];
    });
    if (times.length === 0) return [];
    const params = { detail: String(times.length) };
    return [
      { code: 'emergencyTextUnanswered', severity: 'critical', params, sinceWallMs: Math.min(...times) },
    ];
  }

  /** The agents who can be given conversations, provided that the ACD finds them ready. */
  get presentAgentIds(): readonly string[] {
    const present = this.#parts.live.workspaces.all.filter((id) => this.#monitor.limitOf(id).value > 0);
    return present.length > 0 ? present : (this.#demo?.agentIds ?? []);
  }

  /** Never rejects. Does nothing if a run is in progress or has just started. */
  async run(): Promise<void> {
    const { clock, log, isTaskRunner } = this.#parts;
    const isDue = !this.#isRunning && clock.monotonicMs() - this.#ranMs >= RUN_INTERVAL_MS;
    if (!isDue || this.#monitor.conversations.length === 0 || !isTaskRunner()) return;
    this.#isRunning = true;
    this.#ranMs = clock.monotonicMs();
    try {
      await this.#requestCallbacks();
      await this.#takeBack();
      await this.#assign();
      await this.#demo?.respond();
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing) log.warn({ err: error }, 'cannot dispatch conversations; retrying');
      this.#isFailing = true;
    }
    this.#isRunning = false;
  }

  async #requestCallbacks(): Promise<void> {
    const { dataKey, clock } = this.#parts;
    for (const conversation of this.#monitor.conversations.filter(
      ({ callback }) => callback === 'requested',
    )) {
      const { id, phone } = conversation;
      const number = await findPatientNumber(this.#parts, conversation);
      const request = { conversationId: id, number: number ?? '', isVerified: number === phone };
      const isQueued =
        number !== null &&
        (await commandPrimarySite(this.#parts, 'requestEmergencyCallback', request)).isQueued;
      const notice = noticeOf(
        'callbackAnswer',
        isQueued ? 'callbackQueued' : 'callbackRefused',
        clock.wallMs(),
      );
      const sql = "UPDATE conversations SET callback = ? WHERE id = ? AND callback = 'requested'";
      await this.#monitor.write([
        planAddMessage(dataKey, id, notice),
        [sql, isQueued ? 'queued' : 'refused', id],
      ]);
    }
  }

  async #takeBack(): Promise<void> {
    const { live, clock } = this.#parts;
    const { seats } = live.siteSnapshot();
    const nowMs = clock.monotonicMs();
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
      (live.workspaces.absentMsOf(agentId) >= ABSENT_MS && this.#demo?.agentIds.includes(agentId) !== true);
    const stranded = active.filter(({ agent }) => isGone(agent ?? ''));
    if (stranded.length > 0)
      await this.#monitor.write(stranded.flatMap((one) => planRequeue(this.#parts, one)));
  }

  #needsAgent(conversation: TrackedConversation): boolean {
    const { state, emergencyWallMs, unansweredWallMs } = conversation;
    if (this.#demo?.isLeftToUser(conversation) === true) return false;
    if (unansweredWallMs === null) return state === 'queued';
    const waitedMs = this.#parts.clock.wallMs() - Math.max(unansweredWallMs, emergencyWallMs ?? 0);
    return waitedMs > UNANSWERED_MS[emergencyWallMs === null ? 'ordinary' : 'emergency'];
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
    const assignments = await commandPrimarySite(this.#parts, 'assignConversations', request);
    const statements = assignments.flatMap(({ conversationId, agentId, departmentId }) => {
      const conversation = waiting.find(({ id }) => id === conversationId);
      const to = { agentId, departmentId, limit: monitor.limitOf(agentId).value };
      return conversation === undefined ? [] : planAssign(this.#parts, conversation, to);
    });
    if (statements.length > 0) await monitor.write(statements);
  }
}
