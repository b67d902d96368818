/**
 * Runs the pages in a real browser against an in-memory panel. Each test supplies the site state that it needs, and
 * start-up takes only seconds. test/integration/console/panel-browser.test.ts covers the workflows that need a whole site.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Browser, Page, Route } from 'playwright-core';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { launchBrowser } from './launch-browser.js';
import { openPanel, type OpenedPanel, type PanelSetup } from '../panel/open-panel.js';
import { projectRoot } from '../project-files.js';
import { scaledMs } from '../slowness.js';
import { acceptLeaving } from './accept-leaving.js';
import { EXAMPLE_DIRECTORY, exampleSnapshot } from './example-snapshot.js';

const PANEL = 'https://panel.example';
const PAGES = join(projectRoot, 'artefacts/panel');
const STEP_MS = 30_000;

/**
 * Replaces `EventSource` in the page. It emits the events passed to `emit`, and a heartbeat every 500 ms. After a stall of
 * the browser, the overdue heartbeat comes before the page's own timers, which would otherwise report the link as lost.
 */
const STREAM = `
  const sources = new Set();
  const repeat = setInterval;
  globalThis.setInterval = (run, ...rest) => repeat((...given) => {
    for (const source of sources) if (Date.now() - source.beatWallMs > 1000) source.beat();
    run(...given);
  }, ...rest);
  globalThis.EventSource = class extends EventTarget {
    static CLOSED = 2;
    readyState = 1;
    beatWallMs = Date.now();
    constructor(url) {
      super();
      globalThis.streamUrl = url;
      sources.add(this);
      setTimeout(() => this.emit('snapshot', globalThis.shown));
      this.heartbeats = setInterval(() => this.beat(), 500);
    }
    beat() {
      this.beatWallMs = Date.now();
      this.emit('heartbeat', String(this.beatWallMs));
    }
    emit(name, data) {
      if (data !== undefined) this.dispatchEvent(new MessageEvent(name, { data }));
    }
    close() {
      clearInterval(this.heartbeats);
      sources.delete(this);
      this.readyState = 2;
    }
  };
  globalThis.show = (snapshot) => {
    globalThis.shown = snapshot;
    for (const source of sources) source.emit('snapshot', snapshot);
  };
`;

/** Removes the newer functions that code is most likely to use, so that every test also tests web-admin/ui/polyfills.ts. */
const CHROME_109 = `
  for (const name of ['toSorted', 'toReversed', 'toSpliced', 'with']) delete Array.prototype[name];
  for (const name of ['union', 'intersection', 'difference', 'isSubsetOf']) delete Set.prototype[name];
  delete Map.groupBy;
  delete URL.canParse;
`;

/** A busy button ignores clicks. Playwright waits for it only if it is marked as disabled. */
const BUSY_BUTTONS = `
  new MutationObserver(() => {
    for (const button of document.querySelectorAll('button.ant-btn'))
      button.ariaDisabled = button.classList.contains('ant-btn-loading') ? 'true' : null;
  }).observe(document, { subtree: true, childList: true, attributeFilter: ['class'] });
`;

/** Resolves after the events that the page has queued. It uses no timer, because a test may pause the page's clock. */
const QUEUED_EVENTS = `scheduler.postTask(() => undefined)`;

export interface PagesOptions extends Pick<
  PanelSetup,
  | 'prompts'
  | 'database'
  | 'replicaOf'
  | 'cdrs'
  | 'hasDemoLogin'
  | 'speechPacks'
  | 'attachmentFolder'
  | 'dataFolder'
  | 'manualFolder'
  | 'clock'
  | 'peer'
  | 'serve'
  | 'vaults'
  | 'archives'
  | 'audit'
  | 'tls'
  | 'partnerPort'
> {
  /** Without them, the site has no account yet. */
  readonly roles?: readonly string[];
  readonly departments?: readonly string[];
  readonly displayName?: string;
  readonly width?: number;
  readonly height?: number;
  /** The browser's IANA time zone. */
  readonly zone?: string;
}

export class PagesBrowser {
  readonly page: Page;
  readonly panel: OpenedPanel;
  /** Console errors and uncaught page errors. */
  readonly errors: string[] = [];
  readonly #browser: Browser;
  #cookie: string;

  private constructor(browser: Browser, page: Page, panel: OpenedPanel, cookie: string) {
    this.#browser = browser;
    this.page = page;
    this.panel = panel;
    this.#cookie = cookie;
    page.setDefaultTimeout(scaledMs(STEP_MS));
    acceptLeaving(page);
    page.on('console', (message) => {
      if (message.type() === 'error') this.errors.push(message.text());
    });
    page.on('pageerror', (error) => this.errors.push(error.message));
  }

  /** Opens a browser that is logged in with the given roles, against the example site. */
  static async open({
    roles,
    departments,
    displayName,
    width = 1280,
    height = 720,
    zone,
    ...setup
  }: PagesOptions): Promise<PagesBrowser> {
    const template = await readFile(join(PAGES, 'index.html'), 'utf8');
    const panel = await openPanel({ ...setup, pages: { folder: PAGES, template } });
    panel.answers.set('directory', EXAMPLE_DIRECTORY);
    await panel.live.refreshDirectory();
    const cookie = roles === undefined ? '' : await panel.logIn(roles, departments, displayName);
    const browser = await launchBrowser({ isHeadlessShell: true });
    const page = await browser.newPage({
      viewport: { width, height },
      reducedMotion: 'reduce',
      ...(zone === undefined ? {} : { timezoneId: zone }),
    });
    const pages = new PagesBrowser(browser, page, panel, cookie);
    await page.addInitScript(CHROME_109 + STREAM + BUSY_BUTTONS);
    await page.route(`${PANEL}/**`, (route) => pages.#answer(route));
    // The manual opens in another tab. Ctrl-K asks for its index also in the tests for which it is not built.
    if (setup.manualFolder === undefined)
      await page.route(`${PANEL}/manual/search-*`, (route) => route.fulfill({ json: [] }));
    else await page.context().route(`${PANEL}/manual/**`, (route) => pages.#answer(route));
    return pages;
  }

  /** Continues as a new user, from the next `goTo`. */
  async changeUser(
    roles: readonly string[],
    departments?: readonly string[],
    displayName?: string,
  ): Promise<void> {
    await this.page.goto('about:blank');
    this.#cookie = await this.panel.logIn(roles, departments, displayName);
  }

  /** Opens the login page in another browser profile. */
  async openLoggedOut(viewport = { width: 1280, height: 720 }): Promise<Page> {
    const page = await this.#browser.newPage({ reducedMotion: 'reduce', viewport });
    const jar = new Map<string, string>();
    page.setDefaultTimeout(scaledMs(STEP_MS));
    await page.addInitScript(CHROME_109 + STREAM + BUSY_BUTTONS);
    await page.route(`${PANEL}/**`, (route) => this.#answer(route, jar));
    await page.goto(PANEL);
    return page;
  }

  async #answer(route: Route, jar?: Map<string, string>): Promise<void> {
    const cookie = jar === undefined ? this.#cookie : [...jar].map((pair) => pair.join('=')).join('; ');
    const request = route.request();
    const body = request.postDataBuffer();
    const answer = await this.panel.server
      .inject({
        method: request.method() as 'GET',
        url: request.url().slice(PANEL.length),
        headers: { ...request.headers(), host: new URL(PANEL).host, cookie },
        ...(body === null ? {} : { payload: body }),
      })
      .catch((error: unknown) => {
        // The panel breaks the connection of a cancelled export.
        if ((error as NodeJS.ErrnoException).code !== 'LIGHT_ECONNRESET') throw error;
      });
    if (answer === undefined) return route.abort('connectionreset');
    for (const { name, value } of answer.cookies) jar?.set(name, value);
    const headers = Object.fromEntries(
      Object.entries(answer.headers).map(([name, value]) => [name, String(value)]),
    );
    return route.fulfill({ status: answer.statusCode, headers, body: answer.rawPayload });
  }

  async goTo(route: string, snapshot: Partial<SiteSnapshot> = {}, page = this.page): Promise<void> {
    await page.goto(`${PANEL}/#/${route}`);
    // The previous page stays until `hashchange` is handled.
    await page.evaluate(QUEUED_EVENTS);
    await this.show(snapshot, page);
  }

  /** Sends the page the example site snapshot with `changes` applied. A busy page renders it later, so wait for its effect. */
  async show(changes: Partial<SiteSnapshot>, page = this.page): Promise<void> {
    await page.evaluate(
      (snapshot) => {
        (globalThis as unknown as { show: (snapshot: string) => void }).show(snapshot);
      },
      JSON.stringify(exampleSnapshot(Date.now(), changes)),
    );
  }

  /** Waits until the page has handled the response to a click. Until then the button is busy, and ignores another one. */
  async submit(url: string, click: () => Promise<void>): Promise<void> {
    await Promise.all([this.page.waitForResponse(url), click()]);
    await this.page.locator('.ant-btn-loading').first().waitFor({ state: 'detached' });
  }

  /** Sets the UI language, as the language button does, and reloads the page. */
  async setLanguage(language: string): Promise<void> {
    await this.page.evaluate(`localStorage.setItem('wardline.language', '${language}')`);
    await this.page.reload();
  }

  async close(): Promise<void> {
    await this.#browser.close();
    await this.panel.server.close();
  }
}
