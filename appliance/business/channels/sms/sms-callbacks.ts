/** Authenticates a provider's callback. Behind a proxy every stranger has the gateway's address, so the token comes first (ADR 150). Pure. */
import { timingSafeEqual } from 'node:crypto';
import { createSourceList } from '../../base/source-list.js';
import { businessErrors } from '../../errors.js';
import { takesCallbacks } from './model/providers.js';
import { idOf } from './sms-rows.js';
import { listTokens, startOf, type ActiveSettings } from './sms-settings.js';

/**
 * - `current`, `earlier`: it is accepted, with the newest token or with one that is still to be retired.
 * - `wrongSource`: a valid token from another address.
 * - `wrongToken`: it starts like a valid or recently retired token, so the sender has been given one.
 * - `stranger`: nothing shows that it is the provider's.
 */
export type CallbackVerdict = 'current' | 'earlier' | 'wrongSource' | 'wrongToken' | 'stranger';

function indexOfSecret(secrets: readonly string[], given: string): number {
  const digest = Buffer.from(idOf(given));
  return secrets.findIndex((one) => timingSafeEqual(digest, Buffer.from(idOf(one))));
}

export function decideCallback(
  active: ActiveSettings,
  { token, source }: { readonly token: string; readonly source: string },
  nowWallMs: number,
): CallbackVerdict {
  const { gateway } = active.settings;
  const tokens = listTokens(active);
  const index = takesCallbacks(gateway) ? indexOfSecret(tokens, token) : -1;
  if (index < 0) {
    const retired = (active.retiredTokens ?? []).filter(({ untilWallMs }) => nowWallMs < untilWallMs);
    const starts = [...tokens.map(startOf), ...retired.map(({ start }) => start)];
    return indexOfSecret(starts, startOf(token)) < 0 ? 'stranger' : 'wrongToken';
  }
  if (!createSourceList(gateway.callbackSources ?? []).check(source)) return 'wrongSource';
  return index === 0 ? 'current' : 'earlier';
}

/** @throws SMS_CALLBACK_SOURCE, or SMS_NOT_FOUND for any token that is not valid. */
export function assertAccepted(verdict: CallbackVerdict, source: string): void {
  if (verdict === 'wrongSource') throw businessErrors.SMS_CALLBACK_SOURCE({ source });
  if (verdict === 'wrongToken' || verdict === 'stranger') throw businessErrors.SMS_NOT_FOUND();
}
