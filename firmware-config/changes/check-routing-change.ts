/** Validates a routing config proposed at run time against the unchanged configs. Pure, but slow to load. */
import { checkTelephony } from '../validate/check-telephony.js';
import { parseRouting } from '../load/parse-routing.js';
import { invalidConfig } from '#cluster/schema/problems.js';
import { withChecksum } from '../load/config-checksum.js';
import type { Telephony } from '#cluster/schema/telephony.js';
import { withoutOrphanedQueues } from '../derive/settings.js';
import type { Site } from '../derive/site-nodes.js';

/**
 * @param input The unvalidated user input.
 * @returns The text of the config, with its checksum. The same rules always give the same text.
 * @throws CONFIG_INVALID, listing every problem.
 */
export function checkRoutingChange(input: unknown, telephony: Telephony, site: Site): string {
  const routing = parseRouting(input);
  const problems = checkTelephony(withoutOrphanedQueues(telephony, routing), { routing, site });
  if (problems.length > 0) throw invalidConfig('routing', problems);
  return withChecksum('routing', routing);
}
