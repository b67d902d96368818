/** People as somebody has changed them, against everything that a telephony document has to be. Pure, and slow to load. */
import { parseTelephony } from '../load/parse-telephony.js';
import { peopleOf, withPeople, type People } from '../derive/staff.js';
import { sealDocument } from '../load/sealed-config.js';
import type { TelephonyContext } from './check-telephony.js';
import type { Telephony } from '../schema/telephony.js';

/** @returns text of the sealed document @throws CONFIG_INVALID with every problem */
export function checkPeopleChange(people: People, telephony: Telephony, context: TelephonyContext): string {
  return sealDocument('people', peopleOf(parseTelephony(withPeople(telephony, people), context)));
}
