/** Routes for voicemail and missed calls, and the task that keeps the phones' message lamps up to date. */
import {
  dismissMissedCall,
  getMissedCall,
  getVoicemail,
  listMissedCalls,
  listVoicemails,
  listWaiting,
  resolveVoicemailTicket,
} from '#appliance/business/patients/voicemail/index.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { controlOwnPhone } from '../../telephony/agents/phone-routes.js';
import { addGrantRoutes } from './grant-routes.js';
import { handleVoicemail } from '../tickets/handle-voicemail.js';

/** Call control keeps the list only in memory, so it is sent again for as long as it is not empty. */
function scheduleLamps({ store, commands, schedule }: RouteParts): void {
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

export function addVoicemailRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { context, identity } = parts;
  scheduleLamps(parts);
  addGrantRoutes(routes, parts);
  routes.add('GET /api/voicemails', async ({ session: { account } }) => ({
    open: await listVoicemails(context, account, 'open'),
    handled: await listVoicemails(context, account, 'handled'),
  }));
  routes.add('POST /api/voicemails/:callId/handled', async ({ params: { callId }, session: { account } }) => {
    await getVoicemail(context, account, callId);
    await handleVoicemail(parts, account, callId);
    await resolveVoicemailTicket(context, account, callId);
    return { done: true };
  });
  routes.add('GET /api/missed-calls', ({ session }) => listMissedCalls(context, session.account));
  routes.add('POST /api/missed-calls/:callId/call', async ({ params, session }) => {
    const { caller: number } = await getMissedCall(context, session.account, params.callId);
    return controlOwnPhone(parts, session, { action: 'dial', to: { number } });
  });
  routes.add('POST /api/missed-calls/:callId/dismiss', async ({ params, session: { account } }) => {
    await dismissMissedCall(context, account, params.callId);
    identity.audit(account.accountId, 'missedCallDismissed', params.callId, 'done', {});
    return { done: true };
  });
}
