/**
 * Starts one lab site and runs the stories in the compiled files named on the command line. After each story it checks that no
 * service crashed or logged a defect, and resets the site.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import { CallLab } from '../box/call-lab.js';
import {
  isEverythingInSync,
  makeTestBox,
  RELAXED_TIMERS,
  NODE_ADDRESSES,
  SITE_NODES,
} from '../box/test-box.js';
import { chargeTo } from '../file-costs.js';
import { assert, spec } from '../spec.js';
import { waitFor } from '../wait.js';
import { Hospital } from './hospital.js';
import { findLogErrors, OWN_LOGS } from './log-errors.js';
import { HospitalSite, NEEDS, PANEL_AGENT, stories, type StorySite } from './story.js';

const { box, warnings: serviceFailures } = makeTestBox({
  isAllDay: true,
  isEncrypted: true,
  hasDemoLogin: true,
  demoAgentId: PANEL_AGENT.id,
  hasPublicListener: true,
  site: RELAXED_TIMERS,
});
const nodes = SITE_NODES.filter((id) => id in NODE_ADDRESSES);
/** Number of characters already checked, by log path. */
const checkedLengths = new Map<string, number>();
const hospital = new Hospital(box);

/** Powers on every node and waits until the site is healthy. */
async function restoreNodes(): Promise<void> {
  for (const node of nodes) if (!box.isOn(node)) await box.powerOn(node);
  await box.failBackAll();
  await waitFor('all nodes are in sync', () => isEverythingInSync(box), {
    deadlineMs: 30_000,
    intervalMs: 200,
  });
}

/** Ends all calls, logs out the agents and unregisters the phones. */
async function clearCalls({ lab, phones }: StorySite): Promise<void> {
  for (const node of nodes) await lab.reset([], node);
  for (const phone of phones) {
    await lab.dialCode(phone, '*12');
    await lab.phones.register(phone.extension, 0);
  }
  for (const node of nodes) await lab.waitUntilIdle(node);
}

async function takeNewLogErrors(): Promise<string[]> {
  const errors: string[] = [];
  for (const node of [...Object.keys(NODE_ADDRESSES), 'v']) {
    for (const file of OWN_LOGS) {
      const path = `${box.stateFolder}/${node}/log/${file}`;
      // Not every host runs every service.
      if (!existsSync(path)) continue;
      const text = await readFile(path, 'utf8');
      const unchecked = text.slice(checkedLengths.get(path) ?? 0);
      errors.push(...findLogErrors(unchecked).map((error) => `${node}/${file}: ${error}`));
      checkedLengths.set(path, text.lastIndexOf('\n') + 1);
    }
  }
  return errors;
}

/**
 * The panel story is first, because it needs a site without accounts and a demo login creates them. The stories in `site/`
 * are last, because a failed promotion or restore would fail every story after it.
 */
function rankOf(path: string): number {
  if (path.endsWith('/console/panel.story.js')) return 0;
  return path.includes('/stories/site/') ? 2 : 1;
}

const paths = process.argv.slice(2).toSorted((one, other) => rankOf(one) - rankOf(other));
for (const path of paths) {
  chargeTo(path);
  await import(pathToFileURL(path).href);
}
// The start of the site counts for this file.
chargeTo(import.meta.filename);

spec('the shared lab site', { deadlineMs: 90_000 }, (it, before) => {
  let lab: CallLab;

  before(async (t) => {
    t.defer(() => box.stop());
    t.defer(() => hospital.stop());
    await box.start();
    await restoreNodes();
    await hospital.connect();
    lab = await CallLab.open(box);
    t.defer(() => lab.close());
  });

  for (const { title, needs, file, run } of stories) {
    it(title, async (t) => {
      chargeTo(file);
      if (needs !== undefined && box.site.layout === 'single')
        t.skip(`needs ${NEEDS[needs]}, which the lab has only with network namespaces`);
      for (const farm of [lab.phones, lab.trunk]) t.defer(() => farm.command({ do: 'closeAll' }));
      const site = new HospitalSite(box, lab, hospital);
      // Only these stories stop a node, so only they wait for the replicas, before and after.
      if (needs !== undefined) await restoreNodes();
      await lab.openCarrier();
      // The reset can take longer than a deferred clean-up may. It must not hide the failure of the story itself.
      const failures: unknown[] = [];
      await run(site, t).catch((error: unknown) => failures.push(error));
      await (needs === undefined && failures.length === 0 ? box.failBackAll() : restoreNodes())
        .then(() => clearCalls(site))
        .catch((error: unknown) => failures.push(error));
      const defects = [...serviceFailures.splice(0), ...(await takeNewLogErrors())];
      if (failures.length > 0) throw failures[0];
      assert.equal(defects, []);
    });
  }
});
