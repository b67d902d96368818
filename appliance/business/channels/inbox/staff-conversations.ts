/** What agents and supervisors do with conversations. */
import { HOUR_MS } from '#cluster/base/durations.js';
import { maskNumber } from '#cluster/base/masks.js';
import { badField, requestErrors } from '#cluster/base/request-errors.js';
import type { Conversation } from '#cluster/contracts/conversations.js';
import type { EmergencyOutcome } from '#cluster/schema/emergencies.js';
import { planCloseEmergency } from '#cluster/store/emergency-rows.js';
import type { Revised } from '../../base/department-settings.js';
import type { Statement } from '#cluster/store/store-port.js';
import { LISTED } from '#cluster/store/store.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { ServiceContext } from '../../base/context.js';
import { numberFor, type Actor } from '../../base/model/actor.js';
import { findAgent } from '../../base/model/directory-lookups.js';
import { supervises } from '../../base/model/supervised.js';
import {
  CALLBACK_MESSAGE_ID,
  conversationMeets,
  inState,
  IS_REPLIED,
  IS_UNRESOLVED,
  planAddMessage,
  planEndConversation,
  readMessage,
  selectMessages,
} from '../conversations/conversation-rows.js';
import { draftSms } from '../sms/model/sms-draft.js';
import {
  findConversation,
  isHandledBy,
  isUnmoved,
  listConversations,
  planAssign,
  planRequeue,
  type TrackedConversation,
} from './conversation-store.js';
import { planListEntry } from './conversation-follow-up.js';
import { decideOutcomeNeed, findEmergencyWait, isOfferedTo } from './emergency-replies.js';
import { inboxErrors } from './errors.js';
import type { InboxMonitor } from './inbox-monitor.js';
import type { ConversationSummary, InboxAgent, InboxView, MessageView } from './schemas.js';
import { inboxHints } from './model/hints.js';
import { LIMIT_MAX } from './model/limits.js';

export interface InboxContext extends ServiceContext {
  readonly monitor: InboxMonitor;
  readonly listAgents: () => readonly InboxAgent[];
}

interface TransferTarget {
  readonly departmentId?: string;
  readonly agentId?: string;
}

const SMS_VALID_MS = 4 * HOUR_MS;
/** An outgoing SMS and its message have the same ID. */
const DELIVERIES = `SELECT id, state FROM sms_messages WHERE +state <> 'received'
  AND id IN (SELECT id FROM conversation_messages WHERE conversation_id = ?)`;
const ENDED = "state = 'ended' ORDER BY changed_wall_ms DESC LIMIT 100";

/** Every supervisor sees emergencies. A chat that never left the bot is not supervised. */
function isSupervisedBy(account: Actor, { department, emergencyWallMs }: Conversation): boolean {
  if (department === null) return false;
  return (
    supervises(account, [department]) || (emergencyWallMs !== null && account.roles.includes('supervisor'))
  );
}

/** `isSupervisedBy` as SQL. */
export function supervisedBy(account: Actor): Statement {
  return [
    `department IS NOT NULL AND (? OR (? AND (emergency_wall_ms IS NOT NULL OR department IN ${LISTED})))`,
    Number(supervises(account, [])),
    Number(account.roles.includes('supervisor')),
    JSON.stringify(account.departments),
  ];
}

function summaryOf(account: Actor, conversation: TrackedConversation): ConversationSummary {
  const { id, revision, channel, state, callback, disposition, endedBy, unansweredWallMs } = conversation;
  return {
    conversationId: id,
    revision,
    channel,
    state,
    departmentId: conversation.department,
    agentId: state === 'queued' ? null : conversation.agent,
    number: numberFor(account, conversation.phone ?? ''),
    isEmergency: conversation.emergencyWallMs !== null,
    isEmergencyWaiting: findEmergencyWait(conversation) !== null,
    outcomeNeed: decideOutcomeNeed(conversation),
    suspicion: conversation.suspicion,
    callback,
    disposition,
    endedBy,
    queuedWallMs: conversation.queuedWallMs ?? conversation.createdWallMs,
    // A new agent gets new time to reply, but an emergency patient has been waiting all along.
    unansweredWallMs:
      unansweredWallMs === null ? null : (findEmergencyWait(conversation) ?? unansweredWallMs),
  };
}

/** An offer tells nothing about the patient, because it goes to every department. */
function findOffer(
  all: readonly TrackedConversation[],
  agentId: string,
  nowWallMs: number,
): InboxView['offer'] {
  const offers = all
    .filter((one) => isOfferedTo(one, agentId, nowWallMs))
    .map((one) => ({
      conversationId: one.id,
      agentId: one.state === 'queued' ? null : one.agent,
      sinceWallMs: findEmergencyWait(one) ?? 0,
    }))
    .sort((a, b) => a.sinceWallMs - b.sinceWallMs);
  const [oldest] = offers;
  return oldest && { ...oldest, count: offers.length };
}

/** @param departmentIds Those of the seat at which the agent is logged in; undefined without a seat. */
export function inboxOf(
  { monitor, clock }: InboxContext,
  account: Actor,
  agentId: string,
  departmentIds: readonly string[] | undefined,
): InboxView {
  const all = monitor.conversations;
  const own = all.filter((one) => isHandledBy(one, agentId, clock.wallMs()));
  const waiting = all.filter(
    ({ state, department }) => state === 'queued' && departmentIds?.includes(department ?? '') === true,
  );
  const limit = monitor.limitOf(agentId).value;
  const offer = departmentIds && findOffer(all, agentId, clock.wallMs());
  const revision = Math.max(0, ...own.map((one) => one.revision));
  // Neither an offer nor the closing of an emergency changes a revision.
  const needs = own.map((one) => decideOutcomeNeed(one).charAt(0)).join('');
  return {
    version: [waiting.length, limit, revision, needs, ...Object.values(offer ?? {})].join('.'),
    conversations: own.map((one) => summaryOf(account, one)),
    ...(offer && { offer }),
    waiting: waiting.length,
    limit,
  };
}

/** Lists the open and the last 100 ended conversations that the account supervises. */
export async function listSupervised(
  context: InboxContext,
  account: Actor,
): Promise<readonly ConversationSummary[]> {
  const { monitor } = context;
  await monitor.ensureLoaded();
  const [isSupervised, ...scope] = supervisedBy(account);
  const ended = await listConversations(context, [`${isSupervised} AND ${ENDED}`, ...scope]);
  const open = monitor.conversations.filter(
    ({ id, state }) => state !== 'ended' && ended.every((one) => one.id !== id),
  );
  return [...open, ...ended]
    .filter((one) => isSupervisedBy(account, one))
    .map((one) => summaryOf(account, one));
}

/** @throws PANEL_NOT_FOUND unless the account supervises the agent. */
export async function saveLimit(
  { monitor, listAgents }: InboxContext,
  account: Actor,
  agentId: string,
  limit: Revised<number>,
): Promise<void> {
  const agent = listAgents().find((one) => one.agentId === agentId);
  if (agent === undefined || !supervises(account, agent.departmentIds))
    throw requestErrors.PANEL_NOT_FOUND({ what: 'supervised agent', id: agentId });
  await monitor.limitSetting.save(agentId, limit);
  await monitor.reloadLimits();
}

/** @throws CONVERSATION_NOT_FOUND unless the account handles or supervises the conversation. */
export async function getConversation(
  context: ServiceContext,
  account: Actor,
  id: string,
): Promise<TrackedConversation> {
  const { directory, clock, audit } = context;
  const conversation = await findConversation(context, id);
  if (conversation === undefined) throw inboxErrors.CONVERSATION_NOT_FOUND();
  const agentId = findAgent(directory(), account.name)?.id;
  if (isHandledBy(conversation, agentId, clock.wallMs()) || isSupervisedBy(account, conversation))
    return conversation;
  audit(account.accountId, 'conversationDenied', id, 'refused', {});
  throw inboxErrors.CONVERSATION_NOT_FOUND();
}

/**
 * Reads a conversation and its messages in one round trip.
 * @throws CONVERSATION_NOT_FOUND unless the account handles or supervises the conversation.
 */
export async function readOwnMessages(
  context: ServiceContext,
  account: Actor,
  id: string,
): Promise<readonly MessageView[]> {
  const [conversation, rows] = await Promise.all([
    getConversation(context, account, id),
    context.store.readLatest(selectMessages(id)),
  ]);
  return viewMessages(context, conversation, rows);
}

export async function readMessages(
  context: ServiceContext,
  conversation: Pick<Conversation, 'id' | 'channel'>,
): Promise<readonly MessageView[]> {
  return viewMessages(context, conversation, await context.store.readLatest(selectMessages(conversation.id)));
}

async function viewMessages(
  { store, dataKey }: ServiceContext,
  { id, channel }: Pick<Conversation, 'id' | 'channel'>,
  rows: readonly TableRow<'conversation_messages'>[],
): Promise<readonly MessageView[]> {
  const deliveries = channel === 'sms' ? await store.readLatest([DELIVERIES, id]) : [];
  const states = new Map(deliveries.map((row) => [row.id, row.state]));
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
export async function sendReply(
  context: InboxContext,
  account: Actor,
  id: string,
  { messageId, text }: Pick<MessageView, 'messageId' | 'text'>,
): Promise<void> {
  const { monitor, business, store, dataKey, directory, clock } = context;
  const author = findAgent(directory(), account.name)?.id ?? '';
  const known = monitor.find(id);
  // The write checks a chat's agent again, so the reply need not wait for a read.
  const isOwnChat = known?.channel === 'chat' && known.state === 'active' && known.agent === author;
  const { channel, state, agent, phone } = isOwnChat ? known : await getConversation(context, account, id);
  let storedId = `agent-${messageId}`;
  if (channel === 'sms') {
    if (state !== 'active' || agent !== author) throw inboxErrors.CONVERSATION_CHANGED();
    const messages = [{ key: `reply ${id} ${messageId}`, ...draftSms(phone ?? '', { text }) }];
    const { ids } = await business('queueSms', {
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
  context: InboxContext,
  conversation: Conversation,
  { departmentId, agentId }: TransferTarget,
): readonly Statement[] {
  if ((departmentId === undefined) === (agentId === undefined))
    throw badField(
      'departmentId',
      'exactly one of departmentId and agentId is required',
      inboxHints.transferTarget.en,
    );
  const { state, agent, department, emergencyWallMs } = conversation;
  if (state === 'ended') throw inboxErrors.CONVERSATION_CHANGED();
  const others = context
    .listAgents()
    .filter((one) => one.isOnline && (one.agentId !== agent || state === 'queued'));
  if (departmentId !== undefined) {
    const isServed = others.some((one) => one.agentId !== agent && one.departmentIds.includes(departmentId));
    if (!isServed) throw inboxErrors.CONVERSATION_NO_AGENT();
    return planRequeue(context, conversation, departmentId);
  }
  const target = others.find((one) => one.agentId === agentId);
  if (target === undefined || target.active >= target.limit + Number(emergencyWallMs !== null))
    throw inboxErrors.CONVERSATION_NO_AGENT();
  const shared = target.departmentIds.find((id) => id === department);
  return planAssign(context, conversation, {
    ...target,
    departmentId: shared ?? target.departmentIds[0] ?? department,
  });
}

/** @throws CONVERSATION_NO_AGENT, CONVERSATION_CHANGED */
export async function transferConversation(
  context: InboxContext,
  conversation: Conversation,
  to: TransferTarget,
): Promise<void> {
  await context.monitor.ensureLoaded();
  await context.monitor.write(planTransfer(context, conversation, to));
  const moved = await findConversation(context, conversation.id);
  const isMoved = to.agentId === undefined ? moved?.state !== 'ended' : moved?.agent === to.agentId;
  if (!isMoved) throw inboxErrors.CONVERSATION_CHANGED();
}

/**
 * Gives an emergency that waits for a reply to the agent who asks for it, whatever the agent's own limit. Safe to repeat.
 * @throws CONVERSATION_CHANGED unless it is on offer, CONVERSATION_TOO_MANY
 */
export async function takeEmergency(context: InboxContext, agentId: string, id: string): Promise<void> {
  const { monitor, clock } = context;
  const offered = await findConversation(context, id);
  if (offered !== undefined && isOfferedTo(offered, agentId, clock.wallMs())) {
    if (monitor.countActive(agentId) > LIMIT_MAX) throw inboxErrors.CONVERSATION_TOO_MANY();
    await monitor.write(
      planAssign(context, offered, { agentId, departmentId: offered.department, limit: LIMIT_MAX }),
    );
  }
  const taken = await findConversation(context, id);
  if (taken?.state !== 'active' || taken.agent !== agentId) throw inboxErrors.CONVERSATION_CHANGED();
}

interface Ending {
  readonly disposition: string;
  readonly outcome?: EmergencyOutcome;
}

/** Plans what becomes of a possible emergency once a user has ended its conversation. */
async function planEmergencyEnd(
  context: InboxContext,
  { accountId: by }: Actor,
  conversation: TrackedConversation,
  { outcome }: Ending,
): Promise<readonly Statement[]> {
  const { id, state, suspicion, isUnresolved } = conversation;
  // The patient can no longer answer the urgency question, and no answer counts as a yes.
  if (isUnresolved === 0)
    return state !== 'ended' && suspicion === 'asked' ? planListEntry(context, conversation) : [];
  const entry = await planListEntry(context, conversation);
  if (outcome === undefined) return entry;
  const closing = { outcome, by, wallMs: context.clock.wallMs() };
  return [
    ...entry,
    planCloseEmergency(context.dataKey, id, closing, conversationMeets(id, inState('ended'))),
  ];
}

/**
 * If the patient has already ended the conversation, this only stores the disposition and the outcome.
 * @throws PANEL_BAD_REQUEST if an emergency needs an outcome, CONVERSATION_CHANGED
 */
export async function endConversation(
  context: InboxContext,
  account: Actor,
  conversation: TrackedConversation,
  ending: Ending,
): Promise<void> {
  const { monitor, dataKey, clock, directory } = context;
  const { disposition, outcome } = ending;
  const { dispositions } = directory();
  if (dispositions.length > 0 && dispositions.every(({ code }) => code !== disposition))
    throw badField('disposition', 'it is not a disposition code', inboxHints.disposition.en);
  const { id } = conversation;
  const [unmoved, ...seen] = isUnmoved(conversation);
  // The write checks this, because the patient may be writing at this moment.
  const mayStayOpen = `${IS_REPLIED} AND callback IS NOT 'offered'`;
  const mayEnd =
    outcome === undefined ? `${unmoved} AND (NOT ${IS_UNRESOLVED} OR (${mayStayOpen}))` : unmoved;
  const note =
    "UPDATE conversations SET disposition = ? WHERE id = ? AND state = 'ended' AND disposition IS NULL";
  await monitor.write([
    ...planEndConversation(dataKey, id, 'agent', clock.wallMs(), [mayEnd, ...seen]),
    [note, disposition, id],
    ...(await planEmergencyEnd(context, account, conversation, ending)),
  ]);
  const after = await findConversation(context, id);
  if (after?.state === 'ended') return;
  throw outcome === undefined &&
    after?.agent === conversation.agent &&
    decideOutcomeNeed(after) === 'required'
    ? badField('outcome', 'an emergency needs an outcome', inboxHints.emergencyOutcome.en)
    : inboxErrors.CONVERSATION_CHANGED();
}
