/** Routes for voicemail and missed calls, and the task that keeps the phones' message lamps up to date. */
import Type from 'typebox';
import { AGENT_ROLES } from '#appliance/business/base/model/roles.js';
import { strict } from '#appliance/business/base/schemas.js';
import {
  dismissMissedCall,
  dismissMissedCalls,
  getMissedCall,
  getVoicemail,
  listMissedCalls,
  listVoicemails,
  listWaiting,
  resolveVoicemailTicket,
} from '#appliance/business/patients/voicemail/index.js';
import { MISSED_CALLS_MAX } from '#appliance/business/patients/voicemail/model/limits.js';
import { MissedCall, VoicemailView } from '#appliance/business/patients/voicemail/schemas.js';
import { requestHints } from '#cluster/base/request-hints.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { routeWith } from '#web-admin/http/route.js';
import { dialPatient } from '../screen-pop/call-access.js';
import { handleVoicemail } from '../tickets/handle-voicemail.js';
import { DialResult } from '../tickets/schemas.js';
import type { Parts } from './feature.js';
import { addRenewalAlarm, grantRoutes } from './grant-routes.js';
import { VOICEMAIL_VIEWERS } from './model/roles.js';
import { voicemailParams } from './schemas.js';

/** Call control keeps the list only in memory, so it is sent again for as long as it is not empty. */
function scheduleLamps({ store, commands, schedule }: Parts): void {
  let isCleared = false;
  const update = async (): Promise<number> => {
    const voicemails = await listWaiting(store);
    if (isCleared && voicemails.length === 0) return IDLE;
    isCleared = false;
    await commands.ask('calls', 'setVoicemails', { voicemails });
    isCleared = voicemails.length === 0;
    // Call control forgets the lamps when it restarts.
    return isCleared ? IDLE : AGAIN;
  };
  schedule({
    name: 'message-lamps',
    topics: ['tickets'],
    run: update,
  });
}

export function setUp(parts: Parts): void {
  scheduleLamps(parts);
  addRenewalAlarm(parts);
}

const route = routeWith<Parts>();

export const routes = {
  'GET /api/voicemails': route({
    summary:
      "List the messages of the account's departments: the oldest 500 open ones, and the newest 100 handled ones",
    access: VOICEMAIL_VIEWERS,
    response: Type.Object({ open: Type.Array(VoicemailView), handled: Type.Array(VoicemailView) }),
    handle: async ({ context, account }) => ({
      open: await listVoicemails(context, account, 'open'),
      handled: await listVoicemails(context, account, 'handled'),
    }),
  }),
  'POST /api/voicemails/:callId/handled': route({
    summary:
      'Mark a message as handled, resolve its ticket, and cancel its callback if that is still waiting',
    access: AGENT_ROLES,
    params: voicemailParams,
    async handle({ parts, context, account, params: { callId } }) {
      await getVoicemail(context, account, callId);
      await handleVoicemail(parts, account, callId);
      await resolveVoicemailTicket(context, account, callId);
    },
  }),
  'GET /api/missed-calls': route({
    summary: "List the callers of the last 7 days whom the account's departments have not spoken to since",
    access: VOICEMAIL_VIEWERS,
    response: Type.Array(MissedCall),
    handle: ({ context, account }) => listMissedCalls(context, account),
  }),
  'POST /api/missed-calls/:callId/call': route({
    summary: "Call the caller back from the agent's desk phone",
    access: AGENT_ROLES,
    priority: 'interactive',
    params: voicemailParams,
    response: DialResult,
    async handle({ parts, context, account, session, params }) {
      const { caller: number } = await getMissedCall(context, account, params.callId);
      return dialPatient(parts, session, number, { returns: params.callId });
    },
  }),
  'POST /api/missed-calls/:callId/dismiss': route({
    summary: 'Remove a caller from the list without calling back',
    access: AGENT_ROLES,
    params: voicemailParams,
    async handle({ context, account, params, audit }) {
      await dismissMissedCall(context, account, params.callId);
      audit('missedCallDismissed', params.callId);
    },
  }),
  'POST /api/missed-calls/dismiss': route({
    summary: 'Remove several callers from the list; emergency callers and those who have called again stay',
    access: AGENT_ROLES,
    bodyBytesMax: 256 * MISSED_CALLS_MAX,
    body: Type.Object(
      {
        callIds: Type.Array(voicemailParams.properties.callId, {
          maxItems: MISSED_CALLS_MAX,
          description: requestHints.idFromList.en,
        }),
      },
      strict,
    ),
    handle: ({ context, account, body }) => dismissMissedCalls(context, account, body.callIds),
  }),
  ...grantRoutes,
};

declare module '#web-admin/http/contract.js' {
  interface Contract extends Readonly<typeof routes> {}
}
