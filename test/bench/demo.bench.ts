/** Starts the demo as `npm start` does, and uses its panel in a browser while the demo adds its data. */
import type { Page } from 'playwright-core';
import { waitAtMost } from '#cluster/base/clock.js';
import { launchBrowser } from '#test/support/browser/launch-browser.js';
import { readNodeUsage } from '#test/support/box/node-usage.js';
import { clock } from '#test/support/box/test-box.js';
import { projectRoot } from '#test/support/project-files.js';
import { RunningProgram } from '#test/support/running-program.js';
import type { Metrics } from './figures.js';
import { withCleanUp, type BenchContext } from './frame.js';
import { OPEN_NEXT_PAGE } from './hospital/browser.js';
import { FAILED_MS } from './hospital/plan.js';

export const name = 'demo';
export const metrics: Metrics = {
  readyMs: { unit: 'ms', help: 'from the start of a built demo until it says that the tour can begin' },
  firstLoginMs: {
    unit: 'ms',
    help: 'target 1,500: from the click on the first demo account to its first page',
  },
  pageMs: { unit: 'ms', help: 'target 1,000 (p95): opening a page while the data is being added' },
  dataCompleteMs: { unit: 'ms', help: 'from the start until the data is complete, which is mostly pauses' },
  storeCpuMs: { unit: 'ms', help: 'CPU time of the three replicas while the data is being added' },
};
export const trials = { full: 1, quick: 1 };

const BOX_ID = 'demobnch';
const START_MS = 600_000;
/** Lets a page become idle, as it is between a user's actions. */
const PAUSE_MS = 700;

function readCpuMs(): Readonly<Record<string, number>> {
  const usage: Record<string, number> = {};
  for (const nodeId of ['a', 'b', 'd'])
    for (const [program, ms] of Object.entries(readNodeUsage(`wl-${BOX_ID}-${nodeId}`)))
      usage[program] = (usage[program] ?? 0) + ms;
  return usage;
}

async function browse({ add, log, signal }: BenchContext, page: Page, isDone: () => boolean): Promise<void> {
  await page.goto('/');
  const account = page.locator('.demo-accounts button').first();
  await account.waitFor();
  const clickedMs = clock.monotonicMs();
  await account.dispatchEvent('click');
  await page.locator('[role=main] h1').first().waitFor({ state: 'attached' });
  add('firstLoginMs', clock.monotonicMs() - clickedMs);
  do {
    await clock.sleep(PAUSE_MS, signal);
    const opened = page.evaluate<number>(OPEN_NEXT_PAGE).catch((error: unknown) => {
      log(String(error));
      return FAILED_MS;
    });
    const pageMs = (await waitAtMost(clock, FAILED_MS, opened)) ?? FAILED_MS;
    add('pageMs', pageMs);
    log(`${pageMs.toFixed(0).padStart(6)} ms  ${new URL(page.url()).hash}`);
  } while (!isDone());
}

export function run(context: BenchContext): Promise<void> {
  const { add, log } = context;
  return withCleanUp(async (defer) => {
    // A newcomer's browser is already running.
    const browser = await launchBrowser({ args: ['--ignore-certificate-errors'] });
    defer(() => browser.close());
    const startMs = clock.monotonicMs();
    const command = [`${projectRoot}/artefacts/lab/lab-main.js`, 'start', '--box', BOX_ID];
    const demo = new RunningProgram(process.execPath, command).endWith({ defer }, 'SIGINT');
    await demo.shows(/Start here/, START_MS);
    add('readyMs', clock.monotonicMs() - startMs);
    const before = readCpuMs();
    let isDone = false;
    const waitForData = async (): Promise<void> => {
      await demo.shows(/demo data: (in)?complete/, START_MS).finally(() => (isDone = true));
      log(demo.output);
      if (!demo.output.includes('demo data: complete')) throw new Error('the data is incomplete');
      add('dataCompleteMs', clock.monotonicMs() - startMs);
      const used = Object.entries(readCpuMs()).map(
        ([program, ms]) => [program, ms - (before[program] ?? 0)] as const,
      );
      log(
        `CPU time of the nodes meanwhile: ${used.map(([program, ms]) => `${program} ${String(ms)} ms`).join(', ')}`,
      );
      add('storeCpuMs', new Map(used).get('rqlited') ?? 0);
    };
    const baseURL = /panel:? +(https:\S+)/.exec(demo.output)?.[1] ?? '';
    const page = await browser.newPage({
      baseURL,
      ignoreHTTPSErrors: true,
      viewport: { width: 1366, height: 768 },
    });
    await Promise.all([waitForData(), browse(context, page, () => isDone)]);
  });
}
