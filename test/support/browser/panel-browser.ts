/** Runs Debian's Chromium inside the lab site, so that it reaches the panel over the site's network as users do. */
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page, Response } from 'playwright-core';
import type { Box } from '#ops/tooling/lab/box.js';
import { getSpace } from '#ops/tooling/lab/box-plan.js';
import { inNamespace } from '#ops/tooling/lab/shell.js';
import { launchBrowser } from './launch-browser.js';
import { totpCode, totpStepOf } from '../panel/totp-code.js';
import { findEndpoint, findSchemaMismatches } from '../panel/find-schema-mismatches.js';
import { logArchive } from '../daemon-logs.js';
import { projectRoot } from '../project-files.js';
import { scaledMs } from '../slowness.js';
import { acceptLeaving } from './accept-leaving.js';
import { findViolations, type Violation } from './find-violations.js';
import { waitFor } from '../wait.js';

export const PASSWORD = 'a password of the test';
/** Screenshots for manual review, kept as an artefact of every run. */
const SHOTS = join(projectRoot, 'artefacts/panel-shots');
const STEP_MS = 30_000;
const LAST_SCREEN_TIMEOUT_MS = 3000;
const TABS_MAX = 50;

/** Passkeys require a host name. This one is not in the lab site's DNS. */
export const HOST_NAME = 'wardline.hospital.example';

/**
 * Returns Chromium arguments that trust the site's certificate and map `HOST_NAME` to `address`. Chromium disables
 * passkeys on sites with an untrusted certificate.
 */
async function trustSite(box: Box, address: string): Promise<string[]> {
  const read = [
    `openssl s_client -connect ${address}:8443 </dev/null 2>/dev/null`,
    'openssl x509 -pubkey -noout',
    'openssl pkey -pubin -outform der',
    'openssl dgst -sha256 -binary',
  ].join(' | ');
  const digest = await box.runIn('his', ['sh', '-c', `${read} | base64`]);
  return [
    `--ignore-certificate-errors-spki-list=${digest.trim()}`,
    `--host-resolver-rules=MAP ${HOST_NAME} ${address}`,
  ];
}

export interface BrowserOptions {
  /**
   * The service address that `HOST_NAME` maps to. Without this or `resolver`, the browser can use only IP addresses.
   */
  readonly named?: string;
  /** Path of a resolv.conf(5) for the browser to use. */
  readonly resolver?: string;
}

/** Reads the one-time code for the first account from the node's panel log. */
export async function readFirstCode(box: Box, node: string): Promise<string> {
  const printed = await readFile(`${box.stateFolder}/${node}/log/admin.log`, 'utf8');
  return /one-time code ([A-Z2-7-]+)$/m.exec(printed)?.[1] ?? '';
}

export class PanelBrowser {
  readonly page: Page;
  /** Console errors, uncaught page errors and API schema mismatches. */
  readonly errors: string[] = [];
  readonly #browser: Browser;
  #usedStep = 0;

  private constructor(browser: Browser, page: Page) {
    this.#browser = browser;
    this.page = page;
    page.on('console', (message) => {
      // The text of a failed request does not name its URL.
      if (message.type() === 'error') this.errors.push(`${message.text()} (${message.location().url})`);
    });
    page.on('pageerror', (error) => this.errors.push(error.message));
    page.on('response', (response) => void this.#checkSchema(response));
  }

  /** Checks a successful JSON response against the API contract and records any mismatch. */
  async #checkSchema(response: Response): Promise<void> {
    const key = findEndpoint(response.request().method(), new URL(response.url()).pathname);
    const isJson = (response.headers()['content-type'] ?? '').startsWith('application/json');
    if (key === undefined || !isJson || !response.ok()) return;
    // The body is unavailable if the browser has navigated away.
    const answer: unknown = await response.json().catch(() => undefined);
    if (answer !== undefined) this.errors.push(...findSchemaMismatches(key, answer));
  }

  /** Fetches `path` from within the page. */
  async fetch(path: string): Promise<void> {
    await this.page.evaluate((url) => fetch(url).then((response) => response.text()), path);
  }

  /** Files a request for approval that authorises nothing, as a script of this user would. */
  async requestApproval(subject: string): Promise<void> {
    const body = JSON.stringify({ kind: 'general', subject, reason: '家属申请，法院来函', hours: 24 });
    const headers = { 'x-wardline': '1', 'x-wardline-revision': '*', 'content-type': 'application/json' };
    await this.page.evaluate((init) => fetch('/api/approvals', init).then((response) => response.text()), {
      method: 'POST',
      headers,
      body,
    });
  }

  static async open(box: Box, { named, resolver }: BrowserOptions = {}): Promise<PanelBrowser> {
    await mkdir(SHOTS, { recursive: true });
    const namespace = getSpace(box.plan, 'his').namespace;
    // The bind mount is in a mount namespace that ends with the browser.
    const mount = resolver === undefined ? '' : `mount --bind ${resolver} /etc/resolv.conf && `;
    const command = (browser: string): string =>
      inNamespace(namespace, [`sh -c '${mount}exec ${browser} "$@"' sh`]).join(' ');
    const wrapper = { path: join(box.stateFolder, 'browser.sh'), command };
    const args = named === undefined ? [] : await trustSite(box, named);
    return PanelBrowser.#openContext(await launchBrowser({ wrapper, args }));
  }

  /** Opens a separate browser context for a second, concurrent user. */
  openOther(): Promise<PanelBrowser> {
    return PanelBrowser.#openContext(this.#browser);
  }

  static async #openContext(browser: Browser): Promise<PanelBrowser> {
    const context = await browser.newContext({
      // The site uses a self-signed certificate.
      ignoreHTTPSErrors: true,
      // Fading elements are briefly translucent, which would falsify contrast checks.
      reducedMotion: 'reduce',
      viewport: { width: 1440, height: 900 },
    });
    const page = await context.newPage();
    page.setDefaultTimeout(scaledMs(STEP_MS));
    acceptLeaving(page);
    return new PanelBrowser(browser, page);
  }

  /** Saves the last screen beside the daemons' logs, where it is kept if the test file fails, and closes the browser. */
  async close(): Promise<void> {
    if (logArchive !== undefined) {
      const path = join(logArchive, `browser-${String(Date.now())}.png`);
      await this.page.screenshot({ path, timeout: LAST_SCREEN_TIMEOUT_MS }).catch(() => undefined);
    }
    await this.#browser.close();
  }

  /**
   * Creates the site's first account with the one-time code and stops at TOTP enrolment.
   * @returns The TOTP secret.
   */
  async beginFirstAccount(code: string): Promise<string> {
    await this.page.fill('#code', code);
    await this.page.fill('#name', 'li.na');
    await this.page.fill('#displayName', '李娜');
    await this.page.fill('#password', PASSWORD);
    await this.page.click('button[type=submit]');
    return (await this.page.locator('.key').innerText()).trim();
  }

  /**
   * Creates the site's first account and completes its login.
   * @returns The TOTP secret.
   */
  async createFirstAccount(code: string): Promise<string> {
    const key = await this.beginFirstAccount(code);
    await this.submitTotpCode(key);
    return key;
  }

  async submitTotpCode(key: string): Promise<void> {
    await this.page.fill('#code', await this.nextCode(key));
    await this.page.click('button[type=submit]');
  }

  /** Returns an unused TOTP code. Each code is valid once, so this may wait for the next time step. */
  async nextCode(key: string): Promise<string> {
    await waitFor('the next TOTP time step', () => totpStepOf(Date.now()) > this.#usedStep, {
      deadlineMs: STEP_MS + 5000,
    });
    this.#usedStep = totpStepOf(Date.now());
    return totpCode(key, this.#usedStep);
  }

  /**
   * Presses Tab until an element that matches `selector` has the focus.
   * @throws If no such element is reached within `TABS_MAX` presses.
   */
  async tabTo(selector: string): Promise<void> {
    for (let pressed = 0; pressed < TABS_MAX; pressed += 1) {
      if ((await this.page.locator(selector).and(this.page.locator(':focus')).count()) > 0) return;
      await this.page.keyboard.press('Tab');
    }
    throw new Error(`${selector} is not reached by ${String(TABS_MAX)} tabs`);
  }

  async goTo(route: string): Promise<void> {
    await this.page.evaluate((to) => {
      (globalThis as unknown as { location: { hash: string } }).location.hash = `/${to}`;
    }, route);
    await this.page
      .locator('h1')
      .first()
      .waitFor()
      .catch(async (cause: unknown) => {
        const shown = await this.page.locator('body').innerText();
        throw new Error(
          `the page "${route}" did not open; errors: ${this.errors.join('; ')}; shown: ${shown}`,
          { cause },
        );
      });
    // Wait until both the page and its data have loaded.
    await this.page.waitForFunction(
      () =>
        (
          globalThis as unknown as { document: { querySelector: (of: string) => unknown } }
        ).document.querySelector('.ant-skeleton, .ant-spin-spinning, .chart[aria-busy]') === null,
    );
  }

  /** Reloads the page with the given language, theme and viewport. */
  async setDisplay(display: {
    readonly language: string;
    readonly theme: string;
    readonly width: number;
    readonly height: number;
  }): Promise<void> {
    await this.page.setViewportSize({ width: display.width, height: display.height });
    await this.page.evaluate(({ language, theme }) => {
      const { localStorage } = globalThis as unknown as {
        localStorage: { setItem: (name: string, value: string) => void };
      };
      localStorage.setItem('wardline.language', language);
      localStorage.setItem('wardline.theme', theme);
    }, display);
    await this.page.reload();
    await this.page.locator('h1').first().waitFor();
  }

  async screenshot(name: string): Promise<void> {
    await this.page.screenshot({ path: join(SHOTS, `${name}.png`) });
  }

  findViolations(): Promise<readonly Violation[]> {
    return findViolations(this.page);
  }
}
