/** Routes for one conversation. Audit entries name it by its ID and never contain its text. */
import {
  endConversation,
  escalateConversation,
  findPatientNumber,
  getConversation,
  inboxErrors,
  readMessages,
  readOwnMessages,
  reportFalseAlarm,
  sendReply,
  transferConversation,
  type InboxContext,
} from '#appliance/business/channels/inbox/index.js';
import { mayReadContact, refuse } from '#appliance/business/patients/access/index.js';
import { findEarlierConversations } from '#appliance/business/patients/screen-pop/index.js';
import type { Session } from '#web-admin/auth/identity.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { controlOwnPhone } from '../../telephony/agents/phone-routes.js';
import { callPatientsOf, getServedCall } from '../../patients/screen-pop/call-access.js';

const VIEWS_REMEMBERED_MAX = 2000;

export function addConversationRoutes(routes: RouteRegistry, parts: RouteParts, context: InboxContext): void {
  const { audit } = context;
  const open = ({ account }: Session, params: { readonly conversationId: string }) =>
    getConversation(context, account, params.conversationId);
  /** A page reads a conversation again after every message, so only a session's first read is audited. */
  const viewed = new Set<string>();
  routes.add('GET /api/conversations/:conversationId', async ({ params, session }) => {
    const { conversationId } = params;
    const messages = await readOwnMessages(context, session.account, conversationId);
    const view = `${session.claims.sessionId} ${conversationId}`;
    if (!viewed.has(view)) audit(session.account.accountId, 'conversationViewed', conversationId, 'done', {});
    if (viewed.size >= VIEWS_REMEMBERED_MAX) viewed.clear();
    viewed.add(view);
    return { messages };
  });
  routes.add('GET /api/calls/:callId/contacts/:conversationId', async ({ params, session: { account } }) => {
    const call = await getServedCall(parts, account, params.callId);
    const candidates = await callPatientsOf(parts).find(call);
    const earlier = await findEarlierConversations(context, call, candidates.selected);
    const contact = earlier.find(({ callId }) => callId === params.conversationId);
    if (contact === undefined || contact.channel === 'call') throw inboxErrors.CONVERSATION_NOT_FOUND();
    if (!mayReadContact(call, candidates, contact.department, 'transcript'))
      throw refuse(context, account, contact.callId, 'otherTranscript');
    audit(account.accountId, 'conversationViewed', contact.callId, 'done', {});
    return { messages: await readMessages(context, { id: contact.callId, channel: contact.channel }) };
  });
  routes.add('POST /api/conversations/:conversationId/messages', async ({ params, body, session }) => {
    await sendReply(context, session.account, params.conversationId, body);
    return { done: true };
  });
  routes.add('POST /api/conversations/:conversationId/transfer', async ({ params, body, session }) => {
    await transferConversation(context, await open(session, params), body);
    const detail = { transferTarget: body.agentId ?? body.departmentId ?? '' };
    audit(session.account.accountId, 'conversationTransferred', params.conversationId, 'done', detail);
    return { done: true };
  });
  routes.add('POST /api/conversations/:conversationId/end', async ({ params, body, session }) => {
    await endConversation(context, await open(session, params), body.disposition);
    audit(session.account.accountId, 'conversationEnded', params.conversationId, 'done', {});
    return { done: true };
  });
  routes.add('POST /api/conversations/:conversationId/emergency', async ({ params, session }) => {
    await escalateConversation(context, await open(session, params));
    audit(session.account.accountId, 'conversationEscalated', params.conversationId, 'done', {});
    return { done: true };
  });
  routes.add('POST /api/conversations/:conversationId/false-alarm', async ({ params, session }) => {
    await reportFalseAlarm(context, await open(session, params));
    audit(session.account.accountId, 'conversationFalseAlarm', params.conversationId, 'done', {});
    return { done: true };
  });
  routes.add('POST /api/conversations/:conversationId/call', async ({ params, session }) => {
    const number = await findPatientNumber(context, await open(session, params));
    if (number === null) throw inboxErrors.CONVERSATION_NO_NUMBER();
    return controlOwnPhone(parts, session, { action: 'dial', to: { number } });
  });
}
