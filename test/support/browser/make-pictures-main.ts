/**
 * Pictures of every page, out of a running demonstration hospital: `node dist/test/support/browser/make-pictures-main.js`.
 * All go to artefacts/pictures, for people to look at; with `--docs` those of the documentation are made anew as well.
 *
 * Words behind it are pages and looks (`wall zh-dark`): only those are taken.
 */
import { copyFile, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import process from 'node:process';
import { describeErrorChain } from '../../../cluster/base/errors.js';
import { systemRng } from '../../../cluster/base/rng.js';
import type { TelephonyCallTaker } from '../../../firmware-config/schema/telephony.js';
import type { Box } from '../../../ops/lab/box.js';
import { HospitalTraffic } from '../../../ops/lab/traffic/hospital-traffic.js';
import { clock, isEverythingInSync, makeTestBox, SERVICE_ADDRESSES } from '../box/test-box.js';
import { projectRoot } from '../project-files.js';
import { waitFor } from '../wait.js';
import { PanelBrowser, readFirstCode } from './panel-browser.js';

const FOLDER = join(projectRoot, 'artefacts/pictures');
const PAGES = [
  'overview',
  'wall',
  'calls',
  'seat',
  'people',
  'nodes',
  'routing',
  'trunks',
  'prompts',
  'approvals',
  'accounts',
  'settings',
  'emergency',
];
/** A chart is loaded after its page. */
const WITH_CHART = ['overview', 'wall', 'emergency'];
/** How people look at it: a laptop at a desk, and a screen on the wall. */
const LOOKS = [
  { name: 'zh-dark', language: 'zh', theme: 'dark', width: 1280, height: 720 },
  { name: 'en-light', language: 'en', theme: 'light', width: 1280, height: 720 },
  { name: 'zh-dark-4k', language: 'zh', theme: 'dark', width: 3840, height: 2160 },
  { name: 'en-light-4k', language: 'en', theme: 'light', width: 3840, height: 2160 },
] as const;
/** What the README and docs/panel.md show. */
const OF_DOCS = ['wall', 'overview', 'nodes', 'emergency'];
/** Of a 4K screen on a machine that has calls as well. */
const SHOT_MS_MAX = 120_000;
/** Until calls wait, ring and talk, and the chart has something to show. */
const TRAFFIC_MS = 50_000;
/** The demonstration hospital has one each minute. */
const EMERGENCY_MS_MAX = 90_000;

/** Whoever looks is one of the call-takers, too. */
async function seatAtPhone(box: Box): Promise<void> {
  const directory = (await box.askCalls('a', 'directory')) as {
    readonly callTakers: readonly TelephonyCallTaker[];
  };
  const { id, name, departments, skills, language } = directory.callTakers[1] ?? {};
  const callTaker = { id, name, departments, skills, language, account: 'li.na' };
  await box.askCalls('a', 'changePeople', { change: { kind: 'putCallTaker', callTaker }, by: 'pictures' });
}

/** Those that are named; all when none is. */
function choose<T>(all: readonly T[], isNamed: (one: T) => boolean): readonly T[] {
  const named = all.filter(isNamed);
  return named.length > 0 ? named : all;
}

/** @param page a route, or `emergency`: the overview while one waits */
async function shoot(browser: PanelBrowser, page: string, look: string): Promise<void> {
  await browser.goTo(page === 'emergency' ? 'overview' : page);
  if (WITH_CHART.includes(page)) await browser.page.locator('.chart canvas').waitFor();
  if (page === 'emergency')
    await browser.page.locator('.emergency-waits').waitFor({ timeout: EMERGENCY_MS_MAX });
  const path = join(FOLDER, `${page}-${look}.png`);
  await browser.page.screenshot({ path, timeout: SHOT_MS_MAX });
}

async function main(words: readonly string[]): Promise<void> {
  const pages = choose(PAGES, (page) => words.includes(page));
  const looks = choose(LOOKS, ({ name }) => words.includes(name));
  const { box } = makeTestBox({ isAllDay: true });
  await mkdir(FOLDER, { recursive: true });
  const traffic = new HospitalTraffic({
    box,
    clock,
    addresses: SERVICE_ADDRESSES,
    hasGuests: false,
    rng: systemRng(),
    settings: { callsPerMinute: 30, talkMsMean: 14_000, nodes: Object.keys(SERVICE_ADDRESSES) },
    say: (sentence) => process.stdout.write(`${sentence}\n`),
  });
  let browser: PanelBrowser | undefined;
  try {
    await box.start();
    await waitFor('everything is in step', () => isEverythingInSync(box), { deadlineMs: 60_000 });
    await traffic.start();
    browser = await PanelBrowser.open(box);
    await browser.page.goto(`https://${SERVICE_ADDRESSES.a}:8443/`);
    await browser.makeFirst(await readFirstCode(box, 'a'));
    await browser.page.locator('.queue').first().waitFor();
    await seatAtPhone(box);
    for (const look of looks) {
      await browser.lookAs(look);
      // A page that is loaded anew begins its chart anew.
      if (look === looks[0]) await clock.sleep(TRAFFIC_MS);
      for (const page of pages) await shoot(browser, page, look.name);
    }
    if (words.includes('--docs'))
      for (const page of OF_DOCS.filter((one) => pages.includes(one)))
        await copyFile(join(FOLDER, `${page}-zh-dark.png`), join(projectRoot, `docs/panel/${page}.png`));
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
