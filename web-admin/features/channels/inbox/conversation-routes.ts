/** Routes for one conversation. Audit entries name it by its ID and never contain its text. */
import { findAgent } from '#appliance/business/base/model/directory-lookups.js';
import { CallPatients, findEarlierConversations } from '#appliance/business/patients/screen-pop/index.js';
import { maskNumber } from '#cluster/base/masks.js';
import { badField } from '#cluster/base/request-errors.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import {
  planAddMessage,
  planEndConversation,
  readMessage,
  selectMessages,
} from '#cluster/conversations/conversation-rows.js';
import { CALLBACK_MESSAGE_ID } from '#cluster/conversations/queue-rows.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import type { Statement } from '#cluster/store/store-port.js';
import type { Body } from '#web-admin/http/contract.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { controlOwnPhone } from '../../telephony/agents/phone-routes.js';
import { getServedCall } from '../../patients/screen-pop/call-access.js';
import { supervises } from '#appliance/business/base/model/supervised.js';
import { DISPOSITION_FIX, TARGET_FIX, type InboxAgent, type MessageView } from './api.js';
import { findConversation, isHandledBy, isUnmoved, planAssign, planRequeue } from './conversation-store.js';
import { findPatientNumber } from './dispatcher.js';
import { inboxErrors } from './errors.js';
import type { InboxMonitor } from './inbox-monitor.js';

export interface InboxParts extends RouteParts {
  readonly monitor: InboxMonitor;
  readonly listAgents: () => readonly InboxAgent[];
}

const SMS_VALID_MS = 4 * 3_600_000;
const VIEWS_REMEMBERED_MAX = 2000;
/** An outgoing SMS and its message have the same ID. */
const DELIVERIES = `SELECT id, state FROM sms_messages WHERE +state <> 'received'
  AND id IN (SELECT id FROM conversation_messages WHERE conversation_id = ?)`;

/** Every supervisor sees emergencies. A chat that never left the bot is not supervised. */
export function isSupervisedBy(
  account: AccountRecord,
  { department, emergencyWallMs }: Conversation,
): boolean {
  if (department === null) return false;
  return (
    supervises(account, [department]) || (emergencyWallMs !== null && account.roles.includes('supervisor'))
  );
}

/** @throws CONVERSATION_NOT_FOUND unless the account handles or supervises the conversation. */
async function getConversation(parts: RouteParts, account: AccountRecord, id: string): Promise<Conversation> {
  const { live, clock, identity } = parts;
  const conversation = await findConversation(parts, id);
  if (conversation === undefined) throw inboxErrors.CONVERSATION_NOT_FOUND();
  const agentId = findAgent(live.directory, account.name)?.id;
  if (isHandledBy(conversation, agentId, clock.wallMs()) || isSupervisedBy(account, conversation))
    return conversation;
  identity.audit(account.accountId, 'conversationDenied', id, 'refused', {});
  throw inboxErrors.CONVERSATION_NOT_FOUND();
}

async function readMessages(
  { store, dataKey }: RouteParts,
  { id, channel }: Pick<Conversation, 'id' | 'channel'>,
): Promise<readonly MessageView[]> {
  const rows = await store.readLatest(selectMessages(id));
  const deliveries = channel === 'sms' ? await store.readLatest([DELIVERIES, id]) : [];
  const states = new Map(deliveries.map((row) => [row['id'], String(row['state'])]));
  return rows
    .map((row) => readMessage(dataKey, row))
    .map(({ id: messageId, sender, author, notice, text, wallMs }) => ({
      messageId,
      sender,
      agentId: author,
      notice,
      text: messageId === CALLBACK_MESSAGE_ID ? maskNumber(text) : text,
      wallMs,
      delivery: states.get(messageId) ?? null,
    }));
}

/** An SMS is queued first, so that the gateway's rules can reject it. Both steps are safe to repeat. */
async function reply(
  { monitor, commands, store, dataKey, live, clock }: InboxParts,
  account: AccountRecord,
  { id, channel, state, agent, phone }: Conversation,
  { messageId, text }: Body<'POST /api/conversations/:conversationId/messages'>,
): Promise<void> {
  const author = findAgent(live.directory, account.name)?.id ?? '';
  let storedId = `agent-${messageId}`;
  if (channel === 'sms') {
    if (state !== 'active' || agent !== author) throw inboxErrors.CONVERSATION_CHANGED();
    const messages = [
      { key: `reply ${id} ${messageId}`, number: phone ?? '', values: [{ name: 'text', value: text }] },
    ];
    const { ids } = await commands.ask('business', 'queueSms', {
      purpose: 'reply',
      validMs: SMS_VALID_MS,
      messages,
    });
    storedId = ids[0] ?? storedId;
  }
  const message = { id: storedId, sender: 'agent', author, text, wallMs: clock.wallMs() } as const;
  // An SMS that is on its way belongs in the transcript, whatever has happened since.
  const condition: Statement = channel === 'sms' ? ['true'] : ["state = 'active' AND agent = ?", author];
  await monitor.write([planAddMessage(dataKey, id, message, condition)]);
  const sql = 'SELECT 1 FROM conversation_messages WHERE conversation_id = ? AND id = ?';
  if ((await store.readOnce([sql, id, storedId])).length === 0) throw inboxErrors.CONVERSATION_CHANGED();
}

function planTransfer(
  parts: InboxParts,
  conversation: Conversation,
  { departmentId, agentId }: Body<'POST /api/conversations/:conversationId/transfer'>,
): readonly Statement[] {
  if ((departmentId === undefined) === (agentId === undefined))
    throw badField('departmentId', 'exactly one of departmentId and agentId is required', TARGET_FIX);
  const { state, agent, department, emergencyWallMs } = conversation;
  if (state === 'ended') throw inboxErrors.CONVERSATION_CHANGED();
  const others = parts
    .listAgents()
    .filter((one) => one.isOnline && (one.agentId !== agent || state === 'queued'));
  if (departmentId !== undefined) {
    const isServed = others.some((one) => one.agentId !== agent && one.departmentIds.includes(departmentId));
    if (!isServed) throw inboxErrors.CONVERSATION_NO_AGENT();
    return planRequeue(parts, conversation, departmentId);
  }
  const target = others.find((one) => one.agentId === agentId);
  if (target === undefined || target.active >= target.limit + Number(emergencyWallMs !== null))
    throw inboxErrors.CONVERSATION_NO_AGENT();
  const shared = target.departmentIds.find((id) => id === department);
  return planAssign(parts, conversation, {
    ...target,
    departmentId: shared ?? target.departmentIds[0] ?? department,
  });
}

function addReadRoutes(routes: RouteRegistry, parts: InboxParts): void {
  /** A page reads a conversation again after every message, so only a session's first read is audited. */
  const viewed = new Set<string>();
  routes.add('GET /api/conversations/:conversationId', async ({ params, session: { account, claims } }) => {
    const conversation = await getConversation(parts, account, params.conversationId);
    const view = `${claims.sessionId} ${conversation.id}`;
    if (!viewed.has(view))
      parts.identity.audit(account.accountId, 'conversationViewed', conversation.id, 'done', {});
    if (viewed.size >= VIEWS_REMEMBERED_MAX) viewed.clear();
    viewed.add(view);
    return { messages: await readMessages(parts, conversation) };
  });
  routes.add('GET /api/calls/:callId/contacts/:conversationId', async ({ params, session: { account } }) => {
    const call = await getServedCall(parts, account, params.callId);
    const { selected } = await new CallPatients(parts.context).find(call);
    const earlier = await findEarlierConversations(parts.context, call, selected);
    const contact = earlier.find(({ callId }) => callId === params.conversationId);
    if (contact === undefined || contact.channel === 'call') throw inboxErrors.CONVERSATION_NOT_FOUND();
    parts.identity.audit(account.accountId, 'conversationViewed', contact.callId, 'done', {});
    return { messages: await readMessages(parts, { id: contact.callId, channel: contact.channel }) };
  });
}

export function addConversationRoutes(routes: RouteRegistry, parts: InboxParts): void {
  const { monitor, identity, dataKey, live, clock } = parts;
  addReadRoutes(routes, parts);
  routes.add(
    'POST /api/conversations/:conversationId/messages',
    async ({ params, body, session: { account } }) => {
      await reply(parts, account, await getConversation(parts, account, params.conversationId), body);
      return { done: true };
    },
  );
  routes.add(
    'POST /api/conversations/:conversationId/transfer',
    async ({ params, body, session: { account } }) => {
      const conversation = await getConversation(parts, account, params.conversationId);
      await monitor.ensureLoaded();
      await monitor.write(planTransfer(parts, conversation, body));
      const moved = await findConversation(parts, conversation.id);
      const isMoved = body.agentId === undefined ? moved?.state !== 'ended' : moved?.agent === body.agentId;
      if (!isMoved) throw inboxErrors.CONVERSATION_CHANGED();
      const detail = { transferTarget: body.agentId ?? body.departmentId ?? '' };
      identity.audit(account.accountId, 'conversationTransferred', conversation.id, 'done', detail);
      return { done: true };
    },
  );
  routes.add(
    'POST /api/conversations/:conversationId/end',
    async ({ params, body, session: { account } }) => {
      const { disposition } = body;
      const conversation = await getConversation(parts, account, params.conversationId);
      const { dispositions } = live.directory;
      if (dispositions.length > 0 && dispositions.every(({ code }) => code !== disposition))
        throw badField('disposition', 'it is not a disposition code', DISPOSITION_FIX);
      const { id } = conversation;
      const note =
        "UPDATE conversations SET disposition = ? WHERE id = ? AND state = 'ended' AND disposition IS NULL";
      await monitor.write([
        ...planEndConversation(dataKey, id, 'agent', clock.wallMs(), isUnmoved(conversation)),
        [note, disposition, id],
      ]);
      if ((await findConversation(parts, id))?.state !== 'ended') throw inboxErrors.CONVERSATION_CHANGED();
      identity.audit(account.accountId, 'conversationEnded', id, 'done', {});
      return { done: true };
    },
  );
  routes.add('POST /api/conversations/:conversationId/call', async ({ params, session }) => {
    const number = await findPatientNumber(
      parts,
      await getConversation(parts, session.account, params.conversationId),
    );
    if (number === null) throw inboxErrors.CONVERSATION_NO_NUMBER();
    return controlOwnPhone(parts, session, { action: 'dial', to: { number } });
  });
}
