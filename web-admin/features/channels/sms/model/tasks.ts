/** What an operator has left to do in the SMS settings. Pure. */
import { takesCallbacks } from '#appliance/business/channels/sms/model/providers.js';
import type { SmsSettingsView } from '#appliance/business/channels/sms/schemas.js';

export type SmsTask =
  | 'makeToken'
  | 'nameSources'
  | 'replaceToken'
  | 'takeHalf'
  | 'retireTokens'
  | 'limitKeys';

export function listSmsTasks({ settings, callback }: SmsSettingsView): readonly SmsTask[] {
  const { callbackSources = [], isOneWay = false } = settings.gateway;
  const hasCallbacks = takesCallbacks(settings.gateway) && callback.token !== 'none';
  const isDue: Record<SmsTask, boolean> = {
    makeToken:
      settings.isEnabled && takesCallbacks(settings.gateway) && callback.token === 'none' && !isOneWay,
    nameSources: hasCallbacks && callbackSources.length === 0,
    replaceToken: hasCallbacks && callback.token === 'exposed',
    takeHalf: callback.secondHalf === 'waiting',
    retireTokens: hasCallbacks && callback.earlierTokens > 0,
    limitKeys: settings.freeTextRecipientsPerKey === undefined,
  };
  return (Object.keys(isDue) as SmsTask[]).filter((task) => isDue[task]);
}
