/** Routes of the agent's inbox and the supervisor's list, and the task that dispatches conversations. */
import { seesFullNumbers } from '#appliance/business/base/model/actor.js';
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { maskNumber } from '#cluster/base/masks.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { supervises } from '#appliance/business/base/model/supervised.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findOwnSeat, findSeatOf } from '#web-admin/site-state/model/own-seat.js';
import type { ConversationSummary, InboxAgent, InboxView } from './api.js';
import { addCannedReplyRoutes } from './canned-reply-routes.js';
import { addConversationRoutes, isSupervisedBy, type InboxParts } from './conversation-routes.js';
import { isHandledBy, readTracked, SELECT, type TrackedConversation } from './conversation-store.js';
import { DemoAgents } from './demo-agents.js';
import { Dispatcher } from './dispatcher.js';
import { InboxMonitor } from './inbox-monitor.js';

const POLL_MS = 4000;
const ENDED = `${SELECT} WHERE state = 'ended' AND department IS NOT NULL
  AND (? OR emergency_wall_ms IS NOT NULL OR department IN (SELECT value FROM json_each(?)))
  ORDER BY changed_wall_ms DESC LIMIT 100`;

function summaryOf({ roles }: AccountRecord, conversation: TrackedConversation): ConversationSummary {
  const { id, revision, channel, state, callback, disposition, endedBy, unansweredWallMs } = conversation;
  const number = conversation.phone ?? '';
  return {
    conversationId: id,
    revision,
    channel,
    state,
    departmentId: conversation.department,
    agentId: state === 'queued' ? null : conversation.agent,
    number: seesFullNumbers(roles) ? number : maskNumber(number),
    isEmergency: conversation.emergencyWallMs !== null,
    callback,
    disposition,
    endedBy,
    queuedWallMs: conversation.queuedWallMs ?? conversation.createdWallMs,
    unansweredWallMs,
  };
}

function inboxOf({ monitor, live, clock }: InboxParts, account: AccountRecord, agentId: string): InboxView {
  const all = monitor.conversations;
  const departmentIds = findOwnSeat(live.directory, live.siteSnapshot(), account.name)?.departmentIds ?? [];
  const own = all.filter((one) => isHandledBy(one, agentId, clock.wallMs()));
  const waiting = all.filter(
    ({ state, department }) => state === 'queued' && departmentIds.includes(department ?? ''),
  );
  const limit = monitor.limitOf(agentId).value;
  return {
    version: [waiting.length, limit, own.length, Math.max(0, ...own.map(({ revision }) => revision))].join(
      '.',
    ),
    conversations: own.map((one) => summaryOf(account, one)),
    waiting: waiting.length,
    limit,
  };
}

function listAgents(
  { live }: RouteParts,
  monitor: InboxMonitor,
  present: readonly string[],
): readonly InboxAgent[] {
  const { seats } = live.siteSnapshot();
  return live.directory.agents.map(({ id: agentId, departments }) => {
    const seat = findSeatOf(seats, agentId);
    const { value: limit, revision } = monitor.limitOf(agentId);
    return {
      agentId,
      departmentIds: (seat?.departmentIds ?? departments).filter(
        (id) => seat?.barredDepartmentIds?.includes(id) !== true,
      ),
      isOnline: seat !== undefined && seat.state !== 'notReady' && present.includes(agentId),
      active: monitor.countActive(agentId),
      limit,
      revision,
    };
  });
}

function addSupervisorRoutes(routes: RouteRegistry, parts: InboxParts): void {
  const { monitor, identity, store } = parts;
  routes.add('GET /api/conversations', async ({ session: { account } }) => {
    await monitor.ensureLoaded();
    const scope = [Number(supervises(account, [])), JSON.stringify(account.departments)];
    const ended = (await store.readLatest([ENDED, ...scope])).map((row) => readTracked(parts, row));
    const open = monitor.conversations.filter(
      ({ id, state }) => state !== 'ended' && ended.every((one) => one.id !== id),
    );
    const supervised = [...open, ...ended].filter((one) => isSupervisedBy(account, one));
    return { conversations: supervised.map((one) => summaryOf(account, one)) };
  });
  routes.add(
    'PUT /api/inbox/agents/:agentId',
    async ({ params: { agentId }, body, session: { account } }) => {
      const agent = parts.listAgents().find((one) => one.agentId === agentId);
      if (agent === undefined || !supervises(account, agent.departmentIds))
        throw requestErrors.PANEL_NOT_FOUND({ what: 'supervised agent', id: agentId });
      await monitor.limitSetting.save(agentId, { revision: body.revision, value: body.limit });
      await monitor.reloadLimits();
      identity.audit(account.accountId, 'conversationLimitSet', agentId, 'done', {
        conversationLimit: String(body.limit),
      });
      return { done: true };
    },
  );
}

export function addInboxRoutes(routes: RouteRegistry, panel: RouteParts): void {
  const { live, identity, clock, schedule } = panel;
  const monitor = new InboxMonitor(panel);
  const demo = identity.options.hasDemoLogin ? new DemoAgents(panel, monitor) : undefined;
  const dispatcher = new Dispatcher(panel, monitor, demo);
  const parts = {
    ...panel,
    monitor,
    listAgents: () => listAgents(panel, monitor, dispatcher.presentAgentIds),
  };
  const follow = (): void => void monitor.follow(() => void dispatcher.run());
  schedule({
    name: 'conversations',
    topics: ['conversations'],
    run: async () => {
      await monitor.reload();
      await dispatcher.run();
      follow();
      // Conversations leave the inbox as time passes.
      return monitor.isInUse ? AGAIN : IDLE;
    },
  });
  live.addAlarms(() => dispatcher.alarms);

  routes.add('GET /api/inbox', async ({ query, session: { account } }) => {
    const agentId = findAgent(live.directory, account.name)?.id;
    if (agentId === undefined)
      throw requestErrors.PANEL_NOT_FOUND({ what: 'agent with the account', id: account.name });
    live.workspaces.notePoll(agentId);
    await monitor.ensureLoaded();
    follow();
    const untilMs = clock.monotonicMs() + POLL_MS;
    for (;;) {
      const inbox = inboxOf(parts, account, agentId);
      const leftMs = untilMs - clock.monotonicMs();
      if (inbox.version !== query.version || leftMs <= 0) return inbox;
      await monitor.waitForChange(leftMs);
    }
  });
  routes.add('GET /api/inbox/agents', async () => {
    await Promise.all([monitor.ensureLoaded(), monitor.reloadLimits()]);
    return { agents: parts.listAgents() };
  });
  addSupervisorRoutes(routes, parts);
  addConversationRoutes(routes, parts);
  addCannedReplyRoutes(routes, parts);
}
