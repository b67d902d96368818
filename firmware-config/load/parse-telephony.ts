/**
 * Parses a telephony config: applies defaults, validates the schema, then runs the checks that a schema cannot express.
 * Pure.
 */
import { deepFreeze } from '#cluster/base/json.js';
import { checkAgainstSchema } from '#cluster/schema/check-schema.js';
import { checkTelephony, type TelephonyContext } from '../validate/check-telephony.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { TelephonyConfigSchema, type Telephony } from '#cluster/schema/telephony.js';

/**
 * @param context The routing and site configs that it is used with.
 * @returns The complete config, frozen.
 * @throws CONFIG_INVALID, listing every problem with its path and fix.
 */
export function parseTelephony(input: unknown, context: TelephonyContext): Telephony {
  const { config, problems } = checkAgainstSchema(TelephonyConfigSchema, input);
  if (problems.length > 0) throw invalidConfig('telephony', problems);
  const telephony = config as Telephony;
  const found = checkTelephony(telephony, context);
  if (found.length > 0) throw invalidConfig('telephony', found);
  return deepFreeze(telephony);
}
