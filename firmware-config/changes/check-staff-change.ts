/** Validates a change to the staff config against all rules for the telephony config. Pure, but slow to load. */
import { parseTelephony } from '../load/parse-telephony.js';
import { staffOf, withStaff, type Staff } from '../derive/staff.js';
import { withChecksum } from '../load/config-checksum.js';
import type { TelephonyContext } from '../validate/check-telephony.js';
import type { Telephony } from '#cluster/schema/telephony.js';

/**
 * @returns The text of the config, with its checksum.
 * @throws CONFIG_INVALID, listing every problem.
 */
export function checkStaffChange(staff: Staff, telephony: Telephony, context: TelephonyContext): string {
  return withChecksum('staff', staffOf(parseTelephony(withStaff(telephony, staff), context)));
}
