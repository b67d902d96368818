import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { Directory } from '#appliance/business/base/directory.js';
import { EXAMPLE_DIRECTORY } from '../browser/example-snapshot.js';
import { parseExampleCalls } from '../example-calls.js';

const { routing, telephony } = parseExampleCalls(parseSite(exampleSite()));

/**
 * Returns a directory with the demo hospital's departments and agents.
 * @param accounts The usernames of the linked accounts, keyed by agent ID.
 */
export function demoDirectory(accounts: Readonly<Record<string, string>>): Directory {
  return {
    ...EXAMPLE_DIRECTORY,
    departments: routing.departments.map(({ id, names }) => ({ id, names, isEmergency: id === 'emergency' })),
    agents: telephony.agents.map(({ id, name, departments, skills, language }) => {
      const account = accounts[id];
      return {
        id,
        name,
        departments,
        skills,
        language,
        revision: '1',
        ...(account !== undefined && { account }),
      };
    }),
  };
}
