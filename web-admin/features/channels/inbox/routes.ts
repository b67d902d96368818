/** Routes of the agent's inbox and the supervisor's list, and the task that dispatches conversations. */
import { getOwnAgent } from '#appliance/business/base/model/directory-lookups.js';
import {
  Dispatcher,
  InboxMonitor,
  inboxOf,
  listCannedReplies,
  listSupervised,
  saveCannedReplies,
  saveLimit,
  type InboxContext,
} from '#appliance/business/channels/inbox/index.js';
import type { InboxAgent } from '#appliance/business/channels/inbox/schemas.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { commandPrimarySite } from '#web-admin/http/primary-site-commands.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { findOwnSeat, findSeatOf } from '#web-admin/site-state/model/own-seat.js';
import { addConversationRoutes } from './conversation-routes.js';

const POLL_MS = 10_000;
/** An open poll renews the agent's presence this often. */
const PRESENCE_MS = 3000;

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

function addSupervisorRoutes(routes: RouteRegistry, context: InboxContext): void {
  const { audit } = context;
  routes.add('GET /api/conversations', async ({ session }) => ({
    conversations: await listSupervised(context, session.account),
  }));
  routes.add('PUT /api/inbox/agents/:agentId', async ({ params, body, session: { account } }) => {
    await saveLimit(context, account, params.agentId, { revision: body.revision, value: body.limit });
    const detail = { conversationLimit: String(body.limit) };
    audit(account.accountId, 'conversationLimitSet', params.agentId, 'done', detail);
    return { done: true };
  });
  routes.add('PUT /api/canned-replies', async ({ body, session: { account } }) => {
    await saveCannedReplies(context, account, body);
    audit(account.accountId, 'cannedRepliesSaved', body.departmentId, 'done', {});
    return { done: true };
  });
}

export function addInboxRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { live, clock, schedule } = parts;
  const monitor = new InboxMonitor(parts.context, live.workspaces);
  const dispatcher = new Dispatcher(parts.context, monitor, {
    ask: (method, ...args) => commandPrimarySite(parts, method, ...args),
    seats: () => live.siteSnapshot().seats,
    isDispatcher: parts.isTaskRunner,
  });
  const context = {
    ...parts.context,
    monitor,
    listAgents: () => listAgents(parts, monitor, dispatcher.presentAgentIds),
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
  parts.overload.emergencySources.add((id) => (monitor.find(id)?.emergencyWallMs ?? null) !== null);

  routes.add('GET /api/inbox', async ({ query, reply, session: { account } }) => {
    const agentId = getOwnAgent(live.directory, account.name).id;
    live.workspaces.notePoll(agentId);
    const untilMs = clock.monotonicMs() + POLL_MS;
    await monitor.ensureLoaded();
    follow();
    for (;;) {
      const seat = findOwnSeat(live.directory, live.siteSnapshot(), account.name);
      const inbox = inboxOf(context, account, agentId, seat?.departmentIds ?? []);
      const leftMs = untilMs - clock.monotonicMs();
      if (inbox.version !== query.version || leftMs <= 0) return inbox;
      await monitor.waitForChange(Math.min(leftMs, PRESENCE_MS));
      if (reply.raw.destroyed) return inbox;
      live.workspaces.notePoll(agentId);
    }
  });
  routes.add('GET /api/inbox/agents', async () => {
    await Promise.all([monitor.ensureLoaded(), monitor.reloadLimits()]);
    return { agents: context.listAgents() };
  });
  routes.add('GET /api/canned-replies', async () => ({ sets: await listCannedReplies(context) }));
  addSupervisorRoutes(routes, context);
  addConversationRoutes(routes, parts, context);
}
