/** Tells staff what the saved SMS settings would make of a draft. */
import { isOperatingError } from '#cluster/base/errors.js';
import type { DataContext } from '../../base/context.js';
import { businessErrors } from '../../errors.js';
import { composeText, findObstacle, type SmsObstacle } from './compose-sms.js';
import type { SmsDraft } from './model/sms-draft.js';
import { smsSettings } from './sms-settings.js';

/** Returns a function that says what the connection lacks for a draft. */
export async function readSmsObstacles(
  context: DataContext,
): Promise<(draft: SmsDraft) => SmsObstacle | 'noSms' | null> {
  const active = await smsSettings.read(context);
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
  const active = await smsSettings.readReplica(context);
  if (!active.settings.isEnabled) throw businessErrors.SMS_DISABLED();
  return composeText(draft, active).text;
}
