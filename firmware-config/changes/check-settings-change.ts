/** Validates settings proposed at run time against the unchanged configs. Pure, but slow to load. */
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { checkTelephony, type TelephonyContext } from '../validate/check-telephony.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { SettingsSchema, type Settings } from '#cluster/schema/settings.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { withChecksum } from '../load/config-checksum.js';
import { withSettings } from '../derive/settings.js';

/**
 * @param input The unvalidated user input.
 * @returns The text of the config, with its checksum. The same settings always give the same text.
 * @throws CONFIG_INVALID, listing every problem.
 */
export function checkSettingsChange(input: unknown, telephony: Telephony, context: TelephonyContext): string {
  const { config, problems } = checkAgainstSchema(SettingsSchema, input);
  if (problems.length > 0) throw invalidConfig('settings', problems);
  const settings = config as Settings;
  const conflicts = checkTelephony(withSettings(telephony, settings), context);
  if (conflicts.length > 0) throw invalidConfig('settings', conflicts);
  return withChecksum('settings', settings);
}
