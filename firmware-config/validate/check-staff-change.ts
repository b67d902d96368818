/** Validates a change to the staff config against all rules for the telephony config. Pure, but slow to load. */
import { parseTelephony } from '../load/parse-telephony.js';
import { peopleOf, withStaff, type People } from '../derive/staff.js';
import { sealConfig } from '../load/sealed-config.js';
import type { TelephonyContext } from './check-telephony.js';
import type { Telephony } from '../schema/telephony.js';

/**
 * @returns The text of the sealed config.
 * @throws CONFIG_INVALID, listing every problem.
 */
export function checkStaffChange(people: People, telephony: Telephony, context: TelephonyContext): string {
  return sealConfig('people', peopleOf(parseTelephony(withStaff(telephony, people), context)));
}
