import type { Actor } from '#appliance/business/base/model/actor.js';
import { markHandled } from '#appliance/business/patients/voicemail/index.js';
import type { RouteParts } from '#web-admin/http/route-registry.js';
import { sendCallCommand } from '../../telephony/calls/routes.js';

/** Marks a message as handled and cancels its callback. The caller has checked the account's access. */
export async function handleVoicemail(
  parts: Pick<RouteParts, 'commands' | 'context' | 'identity' | 'live' | 'peers'>,
  actor: Actor,
  callId: string,
): Promise<void> {
  const { context, identity, live } = parts;
  const message = await markHandled(context, actor, callId);
  if (message === undefined) return;
  identity.audit(actor.accountId, 'voicemailHandled', callId, 'done', {});
  // The callback may have absorbed an emergency callback to the same number, which must not be cancelled here.
  const callback = live
    .siteSnapshot()
    .calls.find((one) => one.callId === message.callback_id && one.emergency === null);
  if (callback !== undefined)
    await sendCallCommand(parts, callback.node, 'endCallback', { call: callback.callId });
}
