/** Routes for one conversation. Audit entries name it by its ID and never contain its text. */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { strict, text } from '#appliance/business/base/schemas.js';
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
  takeEmergency,
  transferConversation,
  type InboxContext,
} from '#appliance/business/channels/inbox/index.js';
import { inboxHints } from '#appliance/business/channels/inbox/model/hints.js';
import { Messages, replyText } from '#appliance/business/channels/inbox/schemas.js';
import { callPatientsOf, mayReadContact, refuse } from '#appliance/business/patients/access/index.js';
import { findEarlierConversations } from '#appliance/business/patients/screen-pop/index.js';
import { STAFF_OUTCOMES } from '#cluster/schema/emergencies.js';
import type { Session } from '#web-admin/auth/identity.js';
import { routeWith } from '#web-admin/http/route.js';
import { findOwnSeat } from '#web-admin/site-state/model/own-seat.js';
import { dialPatient, getServedCall } from '../../patients/screen-pop/call-access.js';
import { callParams } from '../../telephony/calls/schemas.js';
import type { Parts } from './feature.js';
import { hints } from './messages.js';

const VIEWS_REMEMBERED_MAX = 2000;

const conversationId = text(40, hints.conversationId.en);
const params = Type.Object({ conversationId }, strict);

function getOwnConversation(
  inbox: InboxContext,
  { account }: Session,
  params: { readonly conversationId: string },
) {
  return getConversation(inbox, account, params.conversationId);
}

export function setUpConversations() {
  /** A page reads a conversation again after every message, so only a session's first read is audited. */
  const viewed = new Set<string>();
  return { viewed };
}

const route = routeWith<Parts, ReturnType<typeof setUpConversations> & { readonly inbox: InboxContext }>();

export const conversationRoutes = {
  'GET /api/conversations/:conversationId': route({
    summary: 'Get the messages of an own or a supervised conversation; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    response: Messages,
    async handle({ inbox, viewed, account, session, params, audit }) {
      const { conversationId } = params;
      const messages = await readOwnMessages(inbox, account, conversationId);
      const view = `${session.claims.sessionId} ${conversationId}`;
      if (!viewed.has(view)) audit('conversationViewed', conversationId);
      if (viewed.size >= VIEWS_REMEMBERED_MAX) viewed.clear();
      viewed.add(view);
      return { messages };
    },
  }),
  'GET /api/calls/:callId/contacts/:conversationId': route({
    summary: 'Get the messages of an earlier conversation in the contact history; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: Type.Object({ ...callParams.properties, conversationId }, strict),
    response: Messages,
    async handle({ parts, inbox, account, params, audit }) {
      const call = await getServedCall(parts, account, params.callId);
      const candidates = await callPatientsOf(parts.context).find(call);
      const earlier = await findEarlierConversations(inbox, call, candidates.selected);
      const contact = earlier.find(({ callId }) => callId === params.conversationId);
      if (contact === undefined || contact.channel === 'call') throw inboxErrors.CONVERSATION_NOT_FOUND();
      if (!mayReadContact(call, candidates, contact.department, 'transcript'))
        throw refuse(inbox, account, contact.callId, 'otherTranscript');
      audit('conversationViewed', contact.callId);
      return { messages: await readMessages(inbox, { id: contact.callId, channel: contact.channel }) };
    },
  }),
  'POST /api/conversations/:conversationId/messages': route({
    summary: 'Reply to the patient; safe to repeat',
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    body: Type.Object(
      {
        messageId: Type.String({
          pattern: '^[\\w-]{1,36}$',
          description: hints.messageKey.en,
        }),
        text: replyText,
      },
      strict,
    ),
    async handle({ inbox, account, params, body }) {
      await sendReply(inbox, account, params.conversationId, body);
    },
  }),
  'POST /api/conversations/:conversationId/transfer': route({
    summary: "Pass a conversation to an agent, or to a department's queue",
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    body: Type.Object(
      {
        departmentId: Type.Optional(text(64, inboxHints.transferTarget.en)),
        agentId: Type.Optional(text(64, inboxHints.transferTarget.en)),
      },
      strict,
    ),
    async handle({ inbox, session, params, body, audit }) {
      await transferConversation(inbox, await getOwnConversation(inbox, session, params), body);
      const detail = { transferTarget: body.agentId ?? body.departmentId ?? '' };
      audit('conversationTransferred', params.conversationId, detail);
    },
  }),
  'POST /api/conversations/:conversationId/take': route({
    summary: "Take the unanswered emergency that the agent's inbox offers; audited",
    access: AGENT_ROLES,
    priority: 'essential',
    params,
    async handle({ inbox, live, account, params, audit }) {
      const agentId = findOwnSeat(live.directory, live.siteSnapshot(), account.name)?.agentId ?? '';
      if (agentId === '') throw inboxErrors.CONVERSATION_NOT_FOUND();
      await takeEmergency(inbox, agentId, params.conversationId);
      audit('conversationTaken', params.conversationId);
    },
  }),
  'POST /api/conversations/:conversationId/end': route({
    summary:
      'End a conversation, or give its disposition if the patient has ended it; an emergency needs a reply or an outcome',
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    body: Type.Object(
      {
        disposition: text(16, inboxHints.disposition.en, 0),
        outcome: Type.Optional(
          Type.Enum([...STAFF_OUTCOMES], { description: inboxHints.emergencyOutcome.en }),
        ),
      },
      strict,
    ),
    async handle({ inbox, session, params, body, audit }) {
      await endConversation(inbox, session.account, await getOwnConversation(inbox, session, params), body);
      audit(
        'conversationEnded',
        params.conversationId,
        body.outcome === undefined ? {} : { emergencyOutcome: body.outcome },
      );
    },
  }),
  'POST /api/conversations/:conversationId/emergency': route({
    summary: 'Make a conversation an emergency, and tell the patient to call 120',
    access: AGENT_ROLES,
    priority: 'essential',
    params,
    async handle({ inbox, session, params, audit }) {
      await escalateConversation(inbox, await getOwnConversation(inbox, session, params));
      audit('conversationEscalated', params.conversationId);
    },
  }),
  'POST /api/conversations/:conversationId/false-alarm': route({
    summary: "Report a conversation's emergency or hint as a false alarm",
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    async handle({ inbox, session, params, audit }) {
      await reportFalseAlarm(inbox, session.account, await getOwnConversation(inbox, session, params));
      audit('conversationFalseAlarm', params.conversationId);
    },
  }),
  'POST /api/conversations/:conversationId/call': route({
    summary: "Call the patient from the user's phone",
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    response: Type.Object({ outcome: Type.String() }),
    async handle({ parts, inbox, session, params }) {
      const number = await findPatientNumber(inbox, await getOwnConversation(inbox, session, params));
      if (number === null) throw inboxErrors.CONVERSATION_NO_NUMBER();
      return dialPatient(parts, session, number, { returns: params.conversationId });
    },
  }),
};
