/** Routes for voicemail and missed calls, and the task that keeps the phones' message lamps up to date. */
import { maskNumber } from '#cluster/base/masks.js';
import { requestErrors } from '#cluster/base/request-errors.js';
import { AGAIN, IDLE } from '#cluster/jobs/job.js';
import { showNumber } from '#cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '#cluster/store/identity/identity-port.js';
import { voicemailTicketId } from '#firmware-config/schema/tickets.js';
import { seesFullNumbers } from '#web-admin/auth/model/mask-numbers.js';
import { callerScopeOf, isInScope } from '#web-admin/auth/model/roles.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import { changeTicket } from '../tickets/change-ticket.js';
import { findTicket } from '../tickets/ticket-store.js';
import type { VoicemailView } from './api.js';
import { addGrantRoutes } from './grant-routes.js';
import { handleVoicemail } from './handle-voicemail.js';
import { addMissedCallRoutes } from './missed-call-routes.js';
import { findVoicemail, listVoicemails, listWaiting, type VoicemailRow } from './voicemail-store.js';

function viewVoicemail(
  { dataKey, identity }: RouteParts,
  { roles }: AccountRecord,
  row: VoicemailRow,
): VoicemailView {
  const caller = showNumber(dataKey, 'calls.caller', row.caller);
  const { handled_by: accountId, handled_wall_ms: wallMs } = row;
  return {
    callId: row.call_id,
    wallMs: row.wall_ms,
    department: row.department,
    caller: seesFullNumbers(roles) ? caller : maskNumber(caller),
    durationMs: row.duration_ms,
    callback: row.callback_state,
    handled: accountId === null ? null : { by: identity.options.cache.nameOf(accountId), wallMs },
  };
}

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
  const { store } = parts;
  scheduleLamps(parts);
  addGrantRoutes(routes, parts);
  addMissedCallRoutes(routes, parts);
  routes.add('GET /api/voicemails', async ({ session: { account } }) => {
    const list = async (name: 'open' | 'handled'): Promise<VoicemailView[]> =>
      (await listVoicemails(store, callerScopeOf(account), name)).map((row) =>
        viewVoicemail(parts, account, row),
      );
    return { open: await list('open'), handled: await list('handled') };
  });
  routes.add('POST /api/voicemails/:callId/handled', async ({ params: { callId }, session: { account } }) => {
    const message = await findVoicemail(store, callerScopeOf(account), callId);
    if (message === undefined) throw requestErrors.PANEL_NOT_FOUND({ what: 'voicemail', id: callId });
    await handleVoicemail(parts, account.accountId, callId);
    const ticket = await findTicket(parts, voicemailTicketId(callId));
    if (ticket?.resolved_wall_ms === null && isInScope(callerScopeOf(account), ticket.department))
      await changeTicket(parts, account.accountId, ticket, {
        revision: ticket.revision,
        change: { status: 'resolved' },
      });
    return { done: true };
  });
}
