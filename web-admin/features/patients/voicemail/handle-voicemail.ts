import type { RouteParts } from '#web-admin/http/route-registry.js';
import { sendCallCommand } from '../../telephony/calls/routes.js';
import { findVoicemail, markCall } from './voicemail-store.js';

/** Marks a message as handled and cancels its callback. The caller has checked the account's access. */
export async function handleVoicemail(parts: RouteParts, accountId: string, callId: string): Promise<void> {
  const { store, identity, live, clock } = parts;
  const message = await findVoicemail(store, { kind: 'all' }, callId);
  if (message?.handled_by !== null) return;
  await markCall(store, callId, 'voicemailHandled', accountId, clock.wallMs());
  identity.audit(accountId, 'voicemailHandled', callId, 'done', {});
  // The callback may have absorbed an emergency callback to the same number, which must not be cancelled here.
  const callback = live
    .siteSnapshot()
    .calls.find((one) => one.callId === message.callback_id && one.emergency === null);
  if (callback !== undefined)
    await sendCallCommand(parts, callback.node, 'endCallback', { call: callback.callId });
}
