/** The SMS settings, as staff read and change them. The route obtains the second person's approval. */
import { isOperatingError } from '#cluster/base/errors.js';
import type { SmsSettings } from '#cluster/schema/sms.js';
import type { BusinessClientContext, DataContext } from '../../base/context.js';
import { readNumberPlan } from '../../base/number-plan-source.js';
import { announceSettings, type SettingsEdit } from '../../base/stored-settings.js';
import { businessErrors } from '../../errors.js';
import { composeText, findObstacle, type SmsObstacle } from './compose-sms.js';
import type { SmsDraft } from './model/sms-draft.js';
import type { SmsSettingsView } from './schemas.js';
import { SmsSettingsStore } from './sms-settings.js';

export async function readSmsSettings(context: DataContext): Promise<SmsSettingsView> {
  const stored = new SmsSettingsStore(context);
  await stored.refresh();
  return stored.view;
}

/**
 * Validates as `saveSmsSettings` does, and describes the change if a second person must approve it.
 * @throws CONFIG_INVALID, SMS_SETTINGS_CHANGED
 */
export function findNewSmsDestination(
  context: DataContext,
  { settings, version }: SettingsEdit<SmsSettings>,
): Promise<string | null> {
  return new SmsSettingsStore(context).findNewDestination(settings, version);
}

/**
 * An omitted secret is kept, unless the gateway's address has changed.
 * @throws CONFIG_INVALID, SMS_SETTINGS_CHANGED
 */
export async function saveSmsSettings(
  context: BusinessClientContext,
  { settings, version, by }: SettingsEdit<SmsSettings>,
): Promise<void> {
  const plan = await readNumberPlan(context.store);
  await new SmsSettingsStore(context).put(settings, version, by, plan?.countryCode);
  await announceSettings(context);
}

/**
 * Makes a callback token, which no function returns again. The earlier ones stay valid.
 * @throws SMS_NO_CALLBACK_SOURCES
 */
export async function addCallbackToken(context: BusinessClientContext, by: string): Promise<string> {
  const token = await new SmsSettingsStore(context).addToken(by);
  await announceSettings(context);
  return token;
}

/** Ends every callback token but the newest. */
export async function retireCallbackTokens(context: BusinessClientContext, by: string): Promise<void> {
  await new SmsSettingsStore(context).retireEarlierTokens(by);
  await announceSettings(context);
}

/** Returns a function that says what the connection lacks for a draft. */
export async function readSmsObstacles(
  context: DataContext,
): Promise<(draft: SmsDraft) => SmsObstacle | 'noSms' | null> {
  const stored = new SmsSettingsStore(context);
  await stored.refresh();
  const { active } = stored;
  return (draft) => {
    try {
      return active.settings.isEnabled ? (findObstacle(composeText(draft, active), active) ?? null) : 'noSms';
    } catch (error) {
      if (isOperatingError(error, 'SMS_INVALID')) return 'noSms';
      throw error;
    }
  };
}

/**
 * Returns the text that the saved templates and signature make of a draft.
 * @throws SMS_DISABLED, SMS_INVALID
 */
export async function previewSms(context: DataContext, draft: SmsDraft): Promise<string> {
  const stored = new SmsSettingsStore(context);
  await stored.readReplica();
  const { settings } = stored.active;
  if (!settings.isEnabled) throw businessErrors.SMS_DISABLED();
  return composeText(draft, stored.active).text;
}
