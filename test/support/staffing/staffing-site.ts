/** Gives an in-memory panel the demo hospital's routing, seats and agents. */
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { exampleTelephony } from '#ops/tooling/lab/example-telephony.js';
import { parseRouting } from '#firmware-config/load/parse-routing.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { parseTelephony } from '#firmware-config/load/parse-telephony.js';
import type { Directory } from '#appliance/business/base/directory.js';
import { EXAMPLE_DIRECTORY } from '../browser/example-snapshot.js';
import type { OpenedPanel } from '../panel/open-panel.js';

export const DEMO_ROUTING = parseRouting(exampleRouting);
const { seats, agents } = parseTelephony(exampleTelephony(), {
  routing: DEMO_ROUTING,
  site: parseSite(exampleSite()),
});

/** Agent 1001 belongs to the first account that logs in. */
export const DEMO_DIRECTORY: Directory = {
  ...EXAMPLE_DIRECTORY,
  departments: DEMO_ROUTING.departments.map(({ id, names }) => ({
    id,
    names,
    isEmergency: id === 'emergency',
  })),
  seats: seats.map(({ id, extension, departments, skills, takesEmergencies }) => ({
    id,
    extension,
    departments,
    skills,
    takesEmergencies,
    revision: '1',
  })),
  agents: agents.map(({ id, name, departments, skills, language }) => ({
    id,
    name,
    departments,
    skills,
    language,
    revision: '1',
    ...(id === '1001' ? { account: 'someone-0' } : {}),
  })),
};

export function answerRouting(panel: OpenedPanel, version: number, config: object): void {
  panel.answers.set('routing', {
    version,
    sha256: '',
    acceptedWallMs: 0,
    config,
    refused: null,
    isFollowing: true,
  });
}

export async function prepareStaffing(panel: OpenedPanel): Promise<void> {
  panel.answers.set('directory', DEMO_DIRECTORY);
  answerRouting(panel, 1, DEMO_ROUTING);
  await panel.live.refreshDirectory();
}
