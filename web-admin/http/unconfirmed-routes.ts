/**
 * The routes that the roles `agent` and `integration` open for a restricted account (ADR 71). Such an account may be held
 * by the one person who created or reset it. A route belongs here only if it has no patient data, or only that of the call
 * or conversation that is at the account's seat now. Every other route, including any new one, is closed.
 */
import type { ContractKey } from './contract.js';

const SITE_STATE: readonly ContractKey[] = [
  'GET /api/alerts',
  'GET /api/alerts/open',
  'GET /api/chat/status',
  'GET /api/calendar',
  'GET /api/directory',
  'GET /api/dr-status',
  'GET /api/failback',
  'GET /api/flows/names',
  'GET /api/his/status',
  'GET /api/jobs',
  'DELETE /api/jobs/:id',
  'GET /api/key',
  'GET /api/live',
  'GET /api/queue-metrics/today',
  'GET /api/settings',
  'GET /api/features',
  'GET /api/sms/status',
  'GET /api/stream',
  'GET /api/triage/approval',
  'GET /api/triage/model',
  'GET /metrics',
];

const CALLS: readonly ContractKey[] = [
  'POST /api/seat',
  'POST /api/seat/phone',
  'GET /api/dialled-call',
  'POST /api/calls/:callId/complaint',
  'POST /api/calls/:callId/emergency',
  'POST /api/calls/:callId/emergency/undo',
  'POST /api/calls/:callId/keyword-alert/dismiss',
  'POST /api/calls/:callId/guests',
  'DELETE /api/calls/:callId/guests/:guestId',
  'POST /api/calls/:callId/on-call',
  'POST /api/help-request',
  'DELETE /api/help-request',
];

const SERVED_CALLER: readonly ContractKey[] = [
  'GET /api/calls/:callId/patient',
  'POST /api/calls/:callId/patient',
  'POST /api/calls/:callId/patient/refresh',
  'GET /api/calls/:callId/contacts',
  'GET /api/calls/:callId/desk',
  'GET /api/calls/:callId/tickets',
  'GET /api/calls/:callId/patients/:patientRef/consents',
  'POST /api/calls/:callId/patients/:patientRef/notes',
  'GET /api/note-drafts',
  'PUT /api/calls/:callId/note-drafts/:draftId',
  'POST /api/tickets',
];

const CONVERSATIONS: readonly ContractKey[] = [
  'GET /api/inbox',
  'GET /api/inbox/agents',
  'GET /api/conversations/:conversationId',
  'POST /api/conversations/:conversationId/call',
  'POST /api/conversations/:conversationId/emergency',
  'POST /api/conversations/:conversationId/end',
  'POST /api/conversations/:conversationId/false-alarm',
  'POST /api/conversations/:conversationId/messages',
  'POST /api/conversations/:conversationId/take',
  'POST /api/conversations/:conversationId/transfer',
];

const REFERENCE_AND_TRAINING: readonly ContractKey[] = [
  'GET /api/articles',
  'GET /api/articles/:articleId',
  'POST /api/articles/search',
  'POST /api/articles/suggestions',
  'GET /api/canned-replies',
  'GET /api/character-readings',
  'GET /api/consent-templates',
  'GET /api/courses/:courseId',
  'POST /api/courses/:courseId/attempts',
  'GET /api/desk/clinics',
  'GET /api/his-link',
  'GET /api/phone-book',
  'GET /api/prompts',
  'GET /api/prompts/:language/:name',
  'GET /api/qualifications',
  'GET /api/qualifications/notices',
  'GET /api/qualifications/agents/:agentId/attempts',
  'POST /api/qualifications/agents/:agentId/licences',
  'GET /api/rosters/:week/own',
  'GET /api/ticket-forms',
  'GET /api/ticket-settings',
];

export const UNCONFIRMED_ROUTES: ReadonlySet<string> = new Set([
  'GET /api/openapi.json',
  ...SITE_STATE,
  ...CALLS,
  ...SERVED_CALLER,
  ...CONVERSATIONS,
  ...REFERENCE_AND_TRAINING,
]);
