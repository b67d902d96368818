/**
 * The pages in a real browser before a panel in memory: what a test needs of the site it says itself, and it begins
 * within seconds. What people do with a whole site is tried in browser-panel.test.ts.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { chromium, type Browser, type Page, type Route } from 'playwright-core';
import type { LivePicture } from '../../../web-admin/site-state/site-snapshot.js';
import { openPanel, type OpenedPanel } from '../panel/open-panel.js';
import { projectRoot } from '../project-files.js';
import { EXAMPLE_DIRECTORY, examplePicture } from './example-picture.js';

const CHROMIUM = '/usr/bin/chromium';
const PANEL = 'https://panel.example';
const PAGES = join(projectRoot, 'artefacts/panel');
const STEP_MS = 10_000;

/** In the place of the stream: the page hears what `say` gives it, and a beat each half second. */
const STREAM = `
  const sources = new Set();
  globalThis.EventSource = class extends EventTarget {
    static CLOSED = 2;
    readyState = 1;
    constructor() {
      super();
      sources.add(this);
      setTimeout(() => this.say('picture', globalThis.shown));
      this.beats = setInterval(() => this.say('beat', String(Date.now())), 500);
    }
    say(name, data) {
      if (data !== undefined) this.dispatchEvent(new MessageEvent(name, { data }));
    }
    close() {
      clearInterval(this.beats);
      sources.delete(this);
      this.readyState = 2;
    }
  };
  globalThis.show = (picture) => {
    globalThis.shown = picture;
    for (const source of sources) source.say('picture', picture);
  };
`;

export interface PagesOptions {
  readonly roles: readonly string[];
  readonly width?: number;
  readonly height?: number;
  /** Of the computer at the desk. */
  readonly zone?: string;
}

export class PagesBrowser {
  readonly page: Page;
  readonly panel: OpenedPanel;
  /** What the console has said that it should not have. */
  readonly errors: string[] = [];
  readonly #browser: Browser;
  readonly #cookie: string;

  private constructor(browser: Browser, page: Page, panel: OpenedPanel, cookie: string) {
    this.#browser = browser;
    this.page = page;
    this.panel = panel;
    this.#cookie = cookie;
    page.setDefaultTimeout(STEP_MS);
    page.on('console', (message) => {
      if (message.type() === 'error') this.errors.push(message.text());
    });
    page.on('pageerror', (error) => this.errors.push(error.message));
  }

  /** Somebody with these roles is logged in, and the site is as the example has it. */
  static async open({ roles, width = 1280, height = 720, zone }: PagesOptions): Promise<PagesBrowser> {
    const template = await readFile(join(PAGES, 'index.html'), 'utf8');
    const panel = await openPanel({ pages: { folder: PAGES, template } });
    panel.answers.set('directory', EXAMPLE_DIRECTORY);
    await panel.live.refreshDirectory();
    const cookie = await panel.logIn(roles);
    const browser = await chromium.launch({ executablePath: CHROMIUM });
    const page = await browser.newPage({
      viewport: { width, height },
      reducedMotion: 'reduce',
      ...(zone === undefined ? {} : { timezoneId: zone }),
    });
    const pages = new PagesBrowser(browser, page, panel, cookie);
    await page.addInitScript(STREAM);
    await page.route(`${PANEL}/**`, (route) => pages.#answer(route));
    return pages;
  }

  async #answer(route: Route): Promise<void> {
    const request = route.request();
    const body = request.postDataBuffer();
    const answer = await this.panel.server.inject({
      method: request.method() as 'GET',
      url: request.url().slice(PANEL.length),
      headers: { ...request.headers(), host: new URL(PANEL).host, cookie: this.#cookie },
      ...(body === null ? {} : { payload: body }),
    });
    const headers = Object.fromEntries(
      Object.entries(answer.headers).map(([name, value]) => [name, String(value)]),
    );
    await route.fulfill({ status: answer.statusCode, headers, body: answer.rawPayload });
  }

  async goTo(route: string, picture: Partial<LivePicture> = {}): Promise<void> {
    await this.page.goto(`${PANEL}/#/${route}`);
    await this.show(picture);
  }

  /** What the stream says from now on. */
  async show(changes: Partial<LivePicture>): Promise<void> {
    await this.page.evaluate(
      (picture) => {
        (globalThis as unknown as { show: (picture: string) => void }).show(picture);
      },
      JSON.stringify(examplePicture(Date.now(), changes)),
    );
  }

  /** As by the button that stands on most pages. */
  async speak(language: string): Promise<void> {
    await this.page.evaluate(`localStorage.setItem('wardline.language', '${language}')`);
    await this.page.reload();
  }

  async close(): Promise<void> {
    await this.#browser.close();
    await this.panel.server.close();
  }
}
