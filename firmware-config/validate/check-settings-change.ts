/** Settings that somebody proposes while the site runs, against what stays as it is. Pure, and slow to load. */
import { checkAgainstSchema } from './check-schema.js';
import { checkTelephony, type TelephonyContext } from './check-telephony.js';
import { invalidDocument } from './problems.js';
import { SettingsSchema, type Settings } from '../schema/settings.js';
import type { Telephony } from '../schema/telephony.js';
import { sealDocument } from '../load/sealed-config.js';
import { withSettings } from '../derive/settings.js';

/**
 * @param input as a person wrote it
 * @returns text of the sealed document: the same for the same settings
 * @throws CONFIG_INVALID with every problem
 */
export function checkSettingsChange(input: unknown, telephony: Telephony, context: TelephonyContext): string {
  const { document, problems } = checkAgainstSchema(SettingsSchema, input);
  if (problems.length > 0) throw invalidDocument('settings', problems);
  const settings = document as Settings;
  const misfits = checkTelephony(withSettings(telephony, settings), context);
  if (misfits.length > 0) throw invalidDocument('settings', misfits);
  return sealDocument('settings', settings);
}
