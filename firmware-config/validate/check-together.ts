/**
 * Routing, people and settings as a set: each was checked against the others of its time, and they have changed since, one
 * after the other. None of them need fit what a node was set up with. Pure, and slow to load.
 */
import { checkAgainstSchema } from './check-schema.js';
import { parseRouting } from '../load/parse-routing.js';
import { parseTelephony } from '../load/parse-telephony.js';
import { peopleOf, withPeople, type People } from '../derive/staff.js';
import { invalidDocument } from './problems.js';
import { SettingsSchema, type Settings } from '../schema/settings.js';
import type { Telephony } from '../schema/telephony.js';
import { sealDocument } from '../load/sealed-config.js';
import { withoutLostQueues, withSettings } from '../derive/settings.js';
import type { Site } from '../derive/site-nodes.js';

export interface ChangedDocuments<T = unknown> {
  readonly routing: T;
  readonly people: T;
  readonly settings: T;
}

/** @returns texts of the sealed documents @throws CONFIG_INVALID with every problem of the first one that is wrong */
export function checkTogether(
  { routing: input, people, settings }: ChangedDocuments,
  given: Telephony,
  site: Site,
): ChangedDocuments<string> {
  const routing = parseRouting(input);
  const { document, problems } = checkAgainstSchema(SettingsSchema, settings);
  if (problems.length > 0) throw invalidDocument('settings', problems);
  const served = withSettings(withPeople(given, people as People), document as Settings);
  const telephony = parseTelephony(withoutLostQueues(served, routing), { routing, site });
  return {
    routing: sealDocument('routing', routing),
    people: sealDocument('people', peopleOf(telephony)),
    settings: sealDocument('settings', document as Settings),
  };
}
