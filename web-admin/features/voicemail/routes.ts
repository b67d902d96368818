/** Routes for voicemail. The recordings feature plays the messages. */
import { showNumber } from '../../../cluster/store/cdr/call-numbers.js';
import type { AccountRecord } from '../../../cluster/store/identity/identity-port.js';
import { callerScopeOf } from '../../auth/model/roles.js';
import { panelErrors } from '../../errors.js';
import type { RouteParts, RouteRegistry } from '../../http/route-registry.js';
import { maskNumber, seesFullNumbers } from '../calls/model/mask-numbers.js';
import { sendCallCommand } from '../calls/routes.js';
import type { VoicemailView } from './api.js';
import { findVoicemail, listVoicemails, markHandled, type VoicemailRow } from './voicemail-store.js';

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
  const { store, identity, live, clock } = parts;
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
    await markHandled(store, callId, account.accountId, clock.wallMs());
    identity.audit(account.accountId, 'voicemailHandled', callId, 'done', {});
    // The callback may have absorbed an emergency callback to the same number, which must not be cancelled here.
    const callback = live
      .siteSnapshot()
      .calls.find((one) => one.callId === message.callback_id && one.emergency === null);
    if (callback !== undefined)
      await sendCallCommand(parts, callback.node, 'endCallback', { call: callback.callId });
    return { done: true };
  });
}
