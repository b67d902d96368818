/**
 * Takes screenshots of every page of a running demo hospital: `node dist/test/support/browser/screenshots-main.js`.
 * They are written to artefacts/screenshots for manual review. `--docs` also updates the screenshots in the documentation.
 *
 * Further arguments restrict the run to the named pages and display variants, for example `wall zh-dark`.
 */
import { copyFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import process from 'node:process';
import { describeErrorChain } from '#cluster/base/errors.js';
import { systemRng } from '#cluster/base/rng.js';
import type { Box } from '#ops/lab/box.js';
import { HospitalTraffic } from '#ops/lab/traffic/hospital-traffic.js';
import { clock, isEverythingInSync, makeTestBox, SERVICE_ADDRESSES } from '../box/test-box.js';
import { projectRoot } from '../project-files.js';
import { waitFor } from '../wait.js';
import { PanelBrowser, readFirstCode } from './panel-browser.js';
import { wardline } from '../backup/backup-commands.js';
import { Person } from '../panel/person.js';

const FOLDER = join(projectRoot, 'artefacts/screenshots');
const PAGES = [
  'overview',
  'wall',
  'calls',
  'seat',
  'agents',
  'nodes',
  'drills',
  'backups',
  'routing',
  'flows',
  'phones',
  'trunks',
  'prompts',
  'approvals',
  'accounts',
  'settings',
  'emergency',
];
/** Pages with a chart, which loads after the page itself. */
const WITH_CHART = ['overview', 'wall', 'emergency'];
/** Display variants: language, theme and viewport (a laptop or a wall screen). */
const VARIANTS = [
  { name: 'zh-dark', language: 'zh', theme: 'dark', width: 1366, height: 768 },
  { name: 'en-dark', language: 'en', theme: 'dark', width: 1366, height: 768 },
  { name: 'en-light', language: 'en', theme: 'light', width: 1280, height: 720 },
  { name: 'zh-dark-4k', language: 'zh', theme: 'dark', width: 3840, height: 2160 },
  { name: 'en-light-4k', language: 'en', theme: 'light', width: 3840, height: 2160 },
] as const;
/** The screenshots used in the README and docs/administrator/panel.md. */
const DOCS_PAGES = ['wall', 'overview', 'nodes'];
/** Screenshot timeout. A 4K screenshot is slow on a machine that is also handling calls. */
const SCREENSHOT_TIMEOUT_MS = 120_000;
/** How long traffic runs first, so that there are waiting, ringing and connected calls and the chart has data. */
const TRAFFIC_MS = 50_000;
/** The demo hospital receives one emergency call per minute. */
const EMERGENCY_TIMEOUT_MS = 90_000;

/** Links the screenshot account to an agent so that the seat page has content. */
async function seatAtPhone(box: Box): Promise<void> {
  const { agents } = await box.requestCallControl('a', 'directory');
  const { id, name, departments, skills, language } = agents[1]!;
  const agent = { id, name, departments, skills, language, account: 'li.na' };
  await box.requestCallControl('a', 'changeStaff', {
    change: { kind: 'putAgent', agent },
    by: 'screenshots',
  });
}

/** Returns the items named on the command line, or all items if none is named. */
function choose<T>(all: readonly T[], isNamed: (one: T) => boolean): readonly T[] {
  const named = all.filter(isNamed);
  return named.length > 0 ? named : all;
}

/**
 * Saves a screenshot of one page.
 * @param page A route, or `emergency` for the overview while an emergency call is waiting.
 */
async function shoot(browser: PanelBrowser, page: string, display: string): Promise<void> {
  await browser.goTo(page === 'emergency' ? 'overview' : page);
  if (WITH_CHART.includes(page)) await browser.page.locator('.chart canvas').waitFor();
  if (page === 'emergency')
    await browser.page.locator('.emergency-waits').waitFor({ timeout: EMERGENCY_TIMEOUT_MS });
  const path = join(FOLDER, `${page}-${display}.png`);
  await browser.page.screenshot({ path, timeout: SCREENSHOT_TIMEOUT_MS });
}

async function main(args: readonly string[]): Promise<void> {
  const pages = choose(PAGES, (page) => args.includes(page));
  const variants = choose(VARIANTS, ({ name }) => args.includes(name));
  const { box } = makeTestBox({ isAllDay: true });
  await mkdir(FOLDER, { recursive: true });
  const traffic = new HospitalTraffic({
    box,
    clock,
    addresses: SERVICE_ADDRESSES,
    drAddresses: {},
    hasGuests: false,
    rng: systemRng(),
    settings: { callsPerMinute: 30, talkMsMean: 14_000, nodes: Object.keys(SERVICE_ADDRESSES) },
    report: (message) => process.stdout.write(`${message}\n`),
  });
  let browser: PanelBrowser | undefined;
  try {
    await box.start();
    await waitFor('all nodes are in sync', () => isEverythingInSync(box), { deadlineMs: 60_000 });
    await traffic.start();
    browser = await PanelBrowser.open(box);
    await browser.page.goto(`https://${SERVICE_ADDRESSES.a}:8443/`);
    await browser.createFirstAccount(await readFirstCode(box, 'a'));
    await browser.page.locator('.queue').first().waitFor();
    // Without a second founder, every page would show the set-up warning.
    const { codes } = JSON.parse(await wardline(box, 'a', 'account', 'founders', '--json')) as {
      codes: [string];
    };
    await Person.inLab(box, () => SERVICE_ADDRESSES.a, 'wang.lei').found(codes[0]);
    await seatAtPhone(box);
    for (const display of variants) {
      await browser.setDisplay(display);
      // Switching the display variant reloads the page, which restarts its chart.
      if (display === variants[0]) await clock.sleep(TRAFFIC_MS);
      for (const page of pages) await shoot(browser, page, display.name);
    }
    if (args.includes('--docs'))
      for (const page of DOCS_PAGES.filter((one) => pages.includes(one))) {
        const target = join(projectRoot, 'docs/panel', page);
        await copyFile(join(FOLDER, `${page}-en-dark.png`), `${target}.png`);
        await copyFile(join(FOLDER, `${page}-zh-dark.png`), `${target}.zh-CN.png`);
      }
  } finally {
    await browser?.close();
    await traffic.stop();
    await box.stop();
  }
}

main(process.argv.slice(2)).catch((error: unknown) => {
  process.stderr.write(`${describeErrorChain(error)}\n`);
  process.exitCode = 1;
});
