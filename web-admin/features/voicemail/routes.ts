/** Routes for voicemail. The recordings feature plays the messages. */
import { showNumber } from '../../../cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '../../../cluster/store/identity/identity-port.js';
import { voicemailTicketId } from '../../../cluster/tickets/open-ticket.js';
import { callerScopeOf, isInScope } from '../../auth/model/roles.js';
import { panelErrors } from '../../errors.js';
import type { RouteParts, RouteRegistry } from '../../http/route-registry.js';
import { maskNumber, seesFullNumbers } from '../calls/model/mask-numbers.js';
import { changeTicket } from '../tickets/change-ticket.js';
import { findTicket } from '../tickets/ticket-store.js';
import type { VoicemailView } from './api.js';
import { handleVoicemail } from './handle-voicemail.js';
import { findVoicemail, listVoicemails, type VoicemailRow } from './voicemail-store.js';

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

export function addVoicemailRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { store } = parts;
  routes.add('GET /api/voicemails', async ({ session: { account } }) => {
    const list = async (name: 'open' | 'handled'): Promise<VoicemailView[]> =>
      (await listVoicemails(store, callerScopeOf(account), name)).map((row) =>
        viewVoicemail(parts, account, row),
      );
    return { open: await list('open'), handled: await list('handled') };
  });
  routes.add('POST /api/voicemails/:callId/handled', async ({ params: { callId }, session: { account } }) => {
    const message = await findVoicemail(store, callerScopeOf(account), callId);
    if (message === undefined) throw panelErrors.PANEL_NOT_FOUND({ what: 'voicemail', id: callId });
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
