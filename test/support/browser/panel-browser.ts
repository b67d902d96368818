/** Debian's Chromium at a desk of the box: it reaches the panel over the network of the box, as people do. */
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { chromium, type Browser, type Page, type Response } from 'playwright-core';
import type { Box } from '../../../ops/lab/box.js';
import { getSpace } from '../../../ops/lab/box-plan.js';
import { decodeBase32, totpCode, totpStepOf } from '../../../web-admin/auth/totp.js';
import { findEndpoint, findMisfits } from '../panel/find-misfits.js';
import { projectRoot } from '../project-files.js';
import { waitFor } from '../wait.js';

const CHROMIUM = '/usr/bin/chromium';
export const PASSWORD = 'a password of the test';
/** Looked at by people; kept as an artefact of every run. */
const SHOTS = join(projectRoot, 'artefacts/panel-shots');
const STEP_MS = 30_000;
const TABS_MAX = 40;

/** By its name the panel is asked for passkeys; no DNS of the box knows it. */
export const HOST_NAME = 'wardline.hospital.example';

/** As a computer of the hospital, which trusts the site: with a certificate that it does not, Chromium uses no passkey. */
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
  /** Service address that HOST_NAME leads to; without it, or a resolver, the browser knows addresses only. */
  readonly named?: string;
  /** A resolv.conf(5) of its own. */
  readonly resolver?: string;
}

export interface Violation {
  readonly id: string;
  readonly impact: string;
  readonly targets: readonly string[];
}

/** The one-time code as the panel of the node has printed it. */
export async function readFirstCode(box: Box, node: string): Promise<string> {
  const printed = await readFile(`${box.stateFolder}/${node}/log/admin.log`, 'utf8');
  return /one-time code ([A-Z2-7-]+)$/m.exec(printed)?.[1] ?? '';
}

export class PanelBrowser {
  readonly page: Page;
  /** What the console has said that it should not have. */
  readonly errors: string[] = [];
  readonly #browser: Browser;
  readonly #axe: string;
  #usedStep = 0;

  private constructor(browser: Browser, page: Page, axe: string) {
    this.#browser = browser;
    this.page = page;
    this.#axe = axe;
    page.on('console', (message) => {
      if (message.type() === 'error') this.errors.push(message.text());
    });
    page.on('pageerror', (error) => this.errors.push(error.message));
    page.on('response', (response) => void this.#compare(response));
  }

  /** Whatever a page is answered is as the interface describes it. */
  async #compare(response: Response): Promise<void> {
    const key = findEndpoint(response.request().method(), new URL(response.url()).pathname);
    const isJson = (response.headers()['content-type'] ?? '').startsWith('application/json');
    if (key === undefined || !isJson || !response.ok()) return;
    // Whoever leaves a page does not wait for its answers.
    const answer: unknown = await response.json().catch(() => undefined);
    if (answer !== undefined) this.errors.push(...findMisfits(key, answer));
  }

  /** Asks as a page does. */
  async ask(path: string): Promise<void> {
    await this.page.evaluate((url) => fetch(url).then((response) => response.text()), path);
  }

  static async open(box: Box, { named, resolver }: BrowserOptions = {}): Promise<PanelBrowser> {
    await mkdir(SHOTS, { recursive: true });
    const wrapper = join(box.stateFolder, 'browser.sh');
    const namespace = getSpace(box.plan, 'his').namespace;
    // In a namespace of mounts that ends with the browser.
    const mount = resolver === undefined ? '' : `mount --bind ${resolver} /etc/resolv.conf && `;
    const start = `sh -c '${mount}exec ${CHROMIUM} "$@"' sh "$@"`;
    await writeFile(wrapper, `#!/bin/sh\nexec ip netns exec ${namespace} ${start}\n`);
    await chmod(wrapper, 0o755);
    const args = named === undefined ? [] : await trustSite(box, named);
    return PanelBrowser.#openDesk(await chromium.launch({ executablePath: wrapper, args }));
  }

  /** Somebody else at another desk, who sees the panel at the same time. */
  openOther(): Promise<PanelBrowser> {
    return PanelBrowser.#openDesk(this.#browser);
  }

  static async #openDesk(browser: Browser): Promise<PanelBrowser> {
    const context = await browser.newContext({
      // The site has a certificate of its own making.
      ignoreHTTPSErrors: true,
      // What fades is half-transparent for a moment, and colours measured in that moment mean nothing.
      reducedMotion: 'reduce',
      viewport: { width: 1440, height: 900 },
    });
    const page = await context.newPage();
    page.setDefaultTimeout(STEP_MS);
    const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
    return new PanelBrowser(browser, page, axe);
  }

  async close(): Promise<void> {
    await this.#browser.close();
  }

  /** The first account of the site, by the code, up to its authenticator. @returns its key */
  async beginFirst(code: string): Promise<string> {
    await this.page.fill('#code', code);
    await this.page.fill('#name', 'li.na');
    await this.page.fill('#displayName', '李娜');
    await this.page.fill('#password', PASSWORD);
    await this.page.click('button[type=submit]');
    return (await this.page.locator('.key').innerText()).trim();
  }

  /** Up to its session. @returns the key of its authenticator */
  async makeFirst(code: string): Promise<string> {
    const key = await this.beginFirst(code);
    await this.giveCode(key);
    return key;
  }

  async giveCode(key: string): Promise<void> {
    await this.page.fill('#code', await this.nextCode(key));
    await this.page.click('button[type=submit]');
  }

  /** A code is good once: whoever is too quick waits for the next. */
  async nextCode(key: string): Promise<string> {
    await waitFor('the next code of the authenticator', () => totpStepOf(Date.now()) > this.#usedStep, {
      deadlineMs: STEP_MS + 5000,
    });
    this.#usedStep = totpStepOf(Date.now());
    return totpCode(decodeBase32(key), this.#usedStep);
  }

  /** As somebody moves who has no mouse. @throws when nothing like it is reached */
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
    await this.page.locator('h1').first().waitFor();
    // What is asked for is there, and so is the page itself.
    await this.page.waitForFunction(
      () =>
        (
          globalThis as unknown as { document: { querySelector: (of: string) => unknown } }
        ).document.querySelector('.ant-skeleton, .ant-spin-spinning') === null,
    );
  }

  /** The page is loaded anew, as somebody sees it who has chosen so. */
  async lookAs(look: {
    readonly language: string;
    readonly theme: string;
    readonly width: number;
    readonly height: number;
  }): Promise<void> {
    await this.page.setViewportSize({ width: look.width, height: look.height });
    await this.page.evaluate(({ language, theme }) => {
      const { localStorage } = globalThis as unknown as {
        localStorage: { setItem: (name: string, value: string) => void };
      };
      localStorage.setItem('wardline.language', language);
      localStorage.setItem('wardline.theme', theme);
    }, look);
    await this.page.reload();
    await this.page.locator('h1').first().waitFor();
  }

  async shoot(name: string): Promise<void> {
    await this.page.screenshot({ path: join(SHOTS, `${name}.png`) });
  }

  /** What somebody who cannot see, or cannot see well, would stumble over seriously. */
  async findViolations(): Promise<readonly Violation[]> {
    // Colours on their way to others are nobody's.
    await this.page.waitForFunction(() => {
      const { document } = globalThis as unknown as {
        document: {
          querySelector: (of: string) => unknown;
          getAnimations: () => { playState: string; effect: { getTiming: () => { iterations: number } } }[];
        };
      };
      const isMoving = document
        .getAnimations()
        .some(
          ({ playState, effect }) => playState === 'running' && effect.getTiming().iterations !== Infinity,
        );
      return !isMoving && document.querySelector('.ant-btn-loading') === null;
    });
    // Not as a script of the page: its policy would refuse it, as it should.
    await this.page.evaluate(this.#axe);
    return this.page.evaluate(async () => {
      const { axe } = globalThis as unknown as {
        axe: {
          run: () => Promise<{
            violations: { id: string; impact: string; nodes: { target: string[] }[] }[];
          }>;
        };
      };
      const { violations } = await axe.run();
      return violations
        .filter(({ impact }) => impact === 'serious' || impact === 'critical')
        .map(({ id, impact, nodes }) => ({
          id,
          impact,
          targets: nodes.slice(0, 5).map(({ target }) => target.join(' ')),
        }));
    });
  }
}
