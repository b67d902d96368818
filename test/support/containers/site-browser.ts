/** A browser on the network of a site of containers. */
import { mkdir } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { launchBrowser } from '../browser/launch-browser.js';
import { projectRoot } from '../project-files.js';
import { scaledMs } from '../slowness.js';
import type { TestContext } from '../spec.js';
import type { ContainerSite } from './container-site.js';
import { PANEL_URL, SLOW, type Operator } from './operator.js';

export const SHOTS = `${projectRoot}/artefacts/panel-shots`;

export async function openPage(t: TestContext, site: ContainerSite): Promise<Page> {
  await mkdir(SHOTS, { recursive: true });
  const command = (browser: string): string => `ip netns exec ${site.router} ${browser}`;
  const browser = await launchBrowser({ wrapper: { path: `${site.folder}/browser.sh`, command } });
  t.defer(() => browser.close());
  const page = await browser.newPage({ ignoreHTTPSErrors: true, locale: 'en', reducedMotion: 'reduce' });
  page.setDefaultTimeout(scaledMs(SLOW.deadlineMs));
  return page;
}

/** Opens a page of the panel in the operator's session. */
export async function openPanelPage(
  t: TestContext,
  site: ContainerSite,
  operator: Operator,
  route: string,
): Promise<Page> {
  const page = await openPage(t, site);
  page.setDefaultTimeout(scaledMs(SLOW.deadlineMs / 2));
  const value = await operator.readSessionToken();
  await page.context().addCookies([{ name: '__Host-wardline', value, url: PANEL_URL, secure: true }]);
  await page.goto(`${PANEL_URL}/#/${route}`);
  return page;
}
