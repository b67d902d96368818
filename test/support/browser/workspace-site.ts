/** A lab site with the demo agent at phone 8001 and in a browser. Node A serves the phone, the calls and the pages. */
import type { Page } from 'playwright-core';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import type { Box } from '#ops/tooling/lab/box.js';
import { linkDemoAgent } from '#ops/tooling/lab/demo-login.js';
import { seedDemo } from '#ops/tooling/lab/demo/lab-demo.js';
import { CallLab, type Phone } from '../box/call-lab.js';
import { isEverythingInSync, makeTestBox, RELAXED_TIMERS, SERVICE_ADDRESSES } from '../box/test-box.js';
import { parseExampleCalls } from '../example-calls.js';
import { waitFor } from '../wait.js';
import { PanelBrowser } from './panel-browser.js';

export interface WorkspaceSite {
  readonly box: Box;
  readonly lab: CallLab;
  readonly phone: Phone;
  readonly browser: PanelBrowser;
}

/** Logs in to a demo account with the keyboard. */
export async function logInToDemo({ page }: PanelBrowser, role: string): Promise<void> {
  await page.goto(`https://${SERVICE_ADDRESSES.a}:8443/#/seat`);
  // Ant Design puts a space into labels of two Chinese characters.
  await page.getByRole('button', { name: new RegExp(`^${role.split('').join('\\s?')}$`) }).press('Enter');
  await page.locator('nav').waitFor();
}

/**
 * Sends an API request from within the page.
 * @returns The response, and the time until it was parsed.
 * @throws Error if the request fails.
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller knows the route
export async function requestInPage<T>(
  page: Page,
  method: string,
  path: string,
  body?: object,
): Promise<{ readonly answer: T; readonly ms: number }> {
  return page.evaluate(
    async (request) => {
      const startMs = performance.now();
      const headers = { 'x-wardline': '1', 'x-wardline-revision': '*', 'content-type': 'application/json' };
      const response = await fetch(`/api/${request.path}`, {
        method: request.method,
        headers,
        body: request.body,
      });
      const answer = (await response.json()) as T;
      if (!response.ok) throw new Error(JSON.stringify(answer));
      return { answer, ms: performance.now() - startMs };
    },
    { method, path, body: body === undefined ? null : JSON.stringify(body) },
  );
}

/** @param defer Registers clean-up, which must run in reverse order. */
export async function openWorkspaceSite(
  defer: (cleanUp: () => Promise<void>) => void,
  options: { readonly hasPublicListener?: boolean } = {},
): Promise<WorkspaceSite> {
  const { routing, telephony } = parseExampleCalls(parseSite(labSite()), true);
  const staffed = {
    ...linkDemoAgent(telephony),
    // The only staffed seat would otherwise be reserved for emergency calls.
    dispatch: { ...telephony.dispatch, reserve: 0 },
    // On a busy machine the browser may not answer within the usual ring time.
    queues: [
      { departmentId: 'reception', strategy: 'longestIdle' as const, ringMs: 60_000, maxWaitMs: 600_000 },
    ],
  };
  const { box } = makeTestBox({
    ...options,
    hasDemoLogin: true,
    calls: { routing, telephony: staffed },
    site: RELAXED_TIMERS,
  });
  defer(() => box.stop());
  await box.start();
  await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 30_000 });
  await seedDemo(box, ['articles']);
  const lab = await CallLab.open(box);
  defer(() => lab.close());
  await lab.openCarrier();
  const phone = await lab.plugIn('8001');
  await lab.logIn(phone, '1001');
  const browser = await PanelBrowser.open(box);
  defer(() => browser.close());
  await browser.page.setViewportSize({ width: 1366, height: 768 });
  await logInToDemo(browser, '坐席');
  await browser.page.locator('.workspace').waitFor();
  return { box, lab, phone, browser };
}
