/** API contract for web chats and SMS conversations, as agents and supervisors handle them. */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { frozen, strict, text } from '#appliance/business/base/schemas.js';
import {
  CannedSet,
  ConversationSummary,
  InboxAgent,
  InboxView,
  Messages,
  replyText,
  revision,
} from '#appliance/business/channels/inbox/schemas.js';
import { Done, type Endpoint } from '#web-admin/http/endpoint.js';
import { callParams } from '../../telephony/calls/api.js';
import { SUPERVISOR_ROLES } from '#appliance/business/base/model/supervised.js';
import { inboxHints } from '#appliance/business/channels/inbox/model/hints.js';
import { LIMIT_MAX } from '#appliance/business/channels/inbox/model/limits.js';
import { hints } from './messages.js';

const conversationId = text(40, hints.conversationId.en);
const params = Type.Object({ conversationId }, strict);
export const INBOX_API = {
  'GET /api/inbox': {
    summary:
      "Wait up to 10 s for a change to the agent's conversations; only an agent who keeps asking is given any",
    access: AGENT_ROLES,
    priority: 'essential',
    query: Type.Object({ version: Type.Optional(text(1000, hints.lastVersion.en)) }, strict),
    response: frozen(InboxView),
  },
  'GET /api/inbox/agents': {
    summary: 'List the agents with their number of conversations and their limit',
    access: AGENT_ROLES,
    priority: 'essential',
    response: frozen(Type.Object({ agents: Type.Array(InboxAgent) })),
  },
  'PUT /api/inbox/agents/:agentId': {
    summary: "Set an agent's limit on concurrent conversations; with 0 the agent takes only calls",
    access: SUPERVISOR_ROLES,
    params: Type.Object({ agentId: text(64, inboxHints.transferTarget.en) }, strict),
    body: Type.Object(
      {
        limit: Type.Integer({ minimum: 0, maximum: LIMIT_MAX, description: hints.upTo10.en }),
        revision,
      },
      strict,
    ),
    response: Done,
  },
  'GET /api/conversations': {
    summary: 'List the waiting, active and last 100 ended conversations of the supervised departments',
    access: SUPERVISOR_ROLES,
    priority: 'essential',
    response: frozen(Type.Object({ conversations: Type.Array(ConversationSummary) })),
  },
  'GET /api/conversations/:conversationId': {
    summary: 'Get the messages of an own or a supervised conversation; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    response: Messages,
  },
  'GET /api/calls/:callId/contacts/:conversationId': {
    summary: 'Get the messages of an earlier conversation in the contact history; audited',
    access: AGENT_ROLES,
    priority: 'interactive',
    params: Type.Object({ ...callParams.properties, conversationId }, strict),
    response: Messages,
  },
  'POST /api/conversations/:conversationId/messages': {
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
    response: Done,
  },
  'POST /api/conversations/:conversationId/transfer': {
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
    response: Done,
  },
  'POST /api/conversations/:conversationId/end': {
    summary: 'End a conversation, or give its disposition if the patient has ended it',
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    body: Type.Object({ disposition: text(16, inboxHints.disposition.en, 0) }, strict),
    response: Done,
  },
  'POST /api/conversations/:conversationId/emergency': {
    summary: 'Make a conversation an emergency, and tell the patient to call 120',
    access: AGENT_ROLES,
    priority: 'essential',
    params,
    response: Done,
  },
  'POST /api/conversations/:conversationId/false-alarm': {
    summary: "Report a conversation's emergency or hint as a false alarm",
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    response: Done,
  },
  'POST /api/conversations/:conversationId/call': {
    summary: "Call the patient from the user's phone",
    access: AGENT_ROLES,
    priority: 'interactive',
    params,
    response: Type.Object({ outcome: Type.String() }),
  },
  'GET /api/canned-replies': {
    summary: 'List the canned replies of the hospital, whose department ID is empty, and of each department',
    access: AGENT_ROLES,
    priority: 'interactive',
    response: frozen(Type.Object({ sets: Type.Array(CannedSet) })),
  },
  'PUT /api/canned-replies': {
    summary: 'Replace the canned replies of a supervised department or, as duty manager, of the hospital',
    access: SUPERVISOR_ROLES,
    body: CannedSet,
    response: Done,
  },
} as const satisfies Record<string, Endpoint>;

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof INBOX_API> {}
}
