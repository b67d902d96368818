/**
 * Renews the pictures in docs/panel: `node dist/test/support/browser/screenshots-main.js [PART...]`. It starts the demo
 * and captures the named `PARTS` in that order, by default all, in both languages. With `--from-tests` it
 * instead takes over the pictures that the browser tests have left in artefacts/panel-shots.
 */
import { existsSync, statSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import process from 'node:process';
import type { Page } from 'playwright-core';
import { RealClock } from '#cluster/base/clock.js';
import { describeErrorChain } from '#cluster/base/errors.js';
import { run } from '#ops/tooling/lab/shell.js';
import { projectRoot } from '../project-files.js';
import { openDemoBrowser, reachAgent, startDemo } from './demo-browser.js';
import { recordPowerCut } from './record-power-cut.js';

const CONVERT = '/usr/bin/convert';
const DOCS = `${projectRoot}/docs/panel`;
const ORIGINALS = `${projectRoot}/artefacts/screenshots`;
const TEST_SHOTS = `${projectRoot}/artefacts/panel-shots`;
/** Each language with the suffix of its files. */
const LANGUAGES = Object.entries({ en: '', zh: '.zh-CN' });
/** A picture is named after its route. */
const PAGES = ['nodes', 'routing', 'phrases', 'overview', 'wall'];
/** Stores only what changes between frames. */
const GIF = ['+dither', '-layers', 'OptimizeFrame', '-layers', 'OptimizeTransparency', '-loop', '0'];
const WITH_CHART = ['overview', 'wall'];
/** Lets a page start its requests, so that its placeholders can be waited for. */
const SETTLE_MS = 1000;
const SAME_TEST_MS = 60_000;
const SLOW_STEP_MS = 300_000;

const clock = new RealClock();
const names = process.argv.slice(2);
const cleanUps: (() => unknown)[] = [];

type Demo = Awaited<ReturnType<typeof startDemo>>;

async function convert(args: readonly string[], file: string): Promise<void> {
  await run([CONVERT, ...args, `${DOCS}/${file}`], { clock, deadlineMs: SLOW_STEP_MS });
  process.stdout.write(`docs/panel/${file}\n`);
}

/** A palette reduces a screenshot to a third of its size. */
function publish(folder: string, file: string): Promise<void> {
  return convert([`${folder}/${file}`, '+dither', '-colors', '255', '-strip'], file);
}

async function shoot(page: Page, route: string, file: string): Promise<void> {
  await page.evaluate(`location.hash = '/${route}'`);
  await clock.sleep(SETTLE_MS);
  await page
    .locator(WITH_CHART.includes(route) ? '.chart canvas' : 'h1')
    .first()
    .waitFor();
  await page.locator('.ant-skeleton, .ant-spin-spinning').first().waitFor({ state: 'detached' });
  await page.screenshot({ path: `${ORIGINALS}/${file}` });
  await publish(ORIGINALS, file);
}

async function logIn(page: Page, { panelUrl }: Demo, language: string): Promise<void> {
  await page.goto(`${panelUrl}?demo=dutyManager&lang=${language}`);
  await page.locator('.menu').waitFor();
}

async function restorePower(page: Page): Promise<void> {
  await page.click('.node[data-state=off] button');
  await page.locator('.node[data-state=serving]').nth(1).waitFor({ timeout: SLOW_STEP_MS });
}

async function capturePages(page: Page, demo: Demo): Promise<void> {
  for (const [language, suffix] of LANGUAGES) {
    await logIn(page, demo, language);
    for (const route of PAGES) await shoot(page, route, `${route}${suffix}.png`);
  }
}

async function capturePowerCut(page: Page, { url }: Demo): Promise<void> {
  await page.goto(url);
  for (const [, suffix] of LANGUAGES) {
    await reachAgent(page);
    const frames = await recordPowerCut(page, `${ORIGINALS}/power-cut${suffix}`);
    await page.click('.hang-up');
    await Promise.all([convert([...frames, ...GIF], `power-cut${suffix}.gif`), restorePower(page)]);
    await page.click('.language');
  }
}

async function captureDeadNode(page: Page, demo: Demo): Promise<void> {
  await page.goto(demo.url);
  await page.locator('.node .danger').first().click();
  await page.locator('.node[data-state=off]').waitFor();
  for (const [language, suffix] of LANGUAGES) {
    await logIn(page, demo, language);
    await shoot(page, 'overview', `node-dead${suffix}.png`);
  }
  await page.goto(demo.url);
  await restorePower(page);
}

const PARTS = new Map([
  ['pages', capturePages],
  ['power-cut', capturePowerCut],
  ['node-dead', captureDeadNode],
]);

async function captureDemo(): Promise<void> {
  const known = [...PARTS.keys()];
  if (names.some((name) => !PARTS.has(name)))
    throw new Error(`Use --from-tests, or any of: ${known.join(', ')}`);
  const scope = { defer: (cleanUp: () => unknown) => void cleanUps.unshift(cleanUp) };
  const page = await openDemoBrowser(scope);
  const viewport = page.viewportSize()!;
  const demo = await startDemo(scope);
  for (const name of names.length > 0 ? names : known) {
    await page.setViewportSize(viewport);
    await PARTS.get(name)!(page, demo);
  }
}

/** Takes only pairs from one test, because console/panel.test.ts saves Chinese pages under some of the English names. */
async function collectTestShots(): Promise<void> {
  const captured = [...PAGES, 'node-dead'];
  const timeOf = (file: string): number =>
    statSync(`${TEST_SHOTS}/${file}`, { throwIfNoEntry: false })?.mtimeMs ?? NaN;
  for (const name of new Set((await readdir(DOCS)).map((file) => file.split('.')[0]!))) {
    const pair = [`${name}.png`, `${name}.zh-CN.png`] as const;
    const isFromOneTest = Math.abs(timeOf(pair[0]) - timeOf(pair[1])) < SAME_TEST_MS;
    if (isFromOneTest && !captured.includes(name)) for (const file of pair) await publish(TEST_SHOTS, file);
  }
}

try {
  if (!existsSync(CONVERT)) throw new Error('ImageMagick is missing: run apt-get install imagemagick');
  await (names.includes('--from-tests') ? collectTestShots() : captureDemo());
} catch (error) {
  process.stderr.write(`${describeErrorChain(error)}\n`);
  process.exitCode = 1;
}
for (const cleanUp of cleanUps) await cleanUp();
