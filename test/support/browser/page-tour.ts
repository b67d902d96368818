/** Opens the pages of a running panel one after another in one tab, and collects everything that is wrong with them. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page, Request } from 'playwright-core';
import { notYet, waitFor } from '../wait.js';
import { findViolations } from './find-violations.js';

/** These requests stay open by design. */
const STREAMS = /\/api\/inbox(\?|$)/;
const WRONG_TEXTS = {
  'a missing value': /\b(?:undefined|NaN|Invalid Date)\b|\[object /,
  'an unformatted phone number': /\+86[\d*]{10,}/,
  'an unformatted duration': /(?:^|\t)(?:[6-9]\d|\d{3,})\s(?:s|秒)(?:$|\t)|(?<![\d:])\d+:\d\d\.\d/m,
  'an unformatted time': /\d{4}-\d\d-\d\dT\d\d|\d{4}\/\d+\/\d+/,
  'an ID in place of a name': /\benglish\b|\bseat-\d{4}\b/,
};
const IS_LOADING = `new Promise((resolve) => requestAnimationFrame(() => setTimeout(() => resolve(
  document.querySelector('h1') === null ||
  [...document.querySelectorAll('.ant-skeleton, .ant-spin-spinning')].some((one) => one.checkVisibility())))))`;
/** A notice with a code is a failed request, and one that replaces the page is a failed rendering. */
const READ_SCREEN = `({
  text: document.body.innerText,
  errors: [...document.querySelectorAll('.ant-alert-error:has(.code), .content > .ant-alert-error:only-child, .ant-message-error')]
    .map((one) => one.innerText),
  isTooWide: document.documentElement.scrollWidth > innerWidth,
})`;

export class PageTour {
  readonly #page: Page;
  readonly #folder: string;
  readonly #pending = new Set<Request>();
  readonly #seen = new Set<string>();
  readonly #problems: string[] = [];
  #place = 'login';

  /** @param folder Receives the screenshots and `tour.log`. */
  constructor(page: Page, folder: string) {
    this.#page = page;
    this.#folder = folder;
    page.on('pageerror', ({ message }) => this.report(message));
    page.on('console', (message) => {
      if (message.type() === 'error') this.report(`${message.text()} ${message.location().url}`);
    });
    page.on('request', (request) => {
      if (request.resourceType() === 'document') this.#pending.clear();
      else if (request.resourceType() !== 'eventsource' && !STREAMS.test(request.url()))
        this.#pending.add(request);
    });
    page.on('requestfinished', (request) => this.#pending.delete(request));
    page.on('requestfailed', (request) => this.#pending.delete(request));
  }

  report(problem: string): void {
    this.#problems.push(`${this.#place}: ${problem}`);
    this.#log(`problem: ${problem}`);
  }

  takeProblems(): string[] {
    return this.#problems.splice(0);
  }

  /** Returns the routes of the links that match `selector`. */
  listRoutes(selector: string): Promise<string[]> {
    return this.#page.evaluate(
      `[...document.querySelectorAll('${selector}')].map(({ hash }) => hash.slice(2))`,
    );
  }

  /** Checks a page in both languages. The first visit also opens each tab within the page, in one language. */
  async visit(role: string, route: string, name = route): Promise<void> {
    const isFirst = !this.#seen.has(`${name}-zh`);
    this.#place = `${role} ${name}`;
    try {
      await this.#page.evaluate(`location.hash = '/${route}'`);
      await this.#inspect(role, name);
      await this.#switchLanguage();
      await this.#inspect(role, name);
      const tabs = isFirst
        ? await this.#page.locator('.ant-tabs-nav').first().locator('[role=tab]:visible').all()
        : [];
      for (const [at, tab] of [...tabs.entries()].slice(1)) {
        await tab.dispatchEvent('click');
        await this.#inspect(role, `${name}-tab${String(at + 1)}`);
      }
    } catch (error) {
      this.report(String(error));
      this.#pending.clear();
    }
  }

  async #switchLanguage(): Promise<void> {
    const before = await this.#language();
    const button = this.#page.locator('button[lang]').first();
    if ((await button.count()) > 0) await button.dispatchEvent('click');
    else {
      await this.#page.evaluate(
        `localStorage.setItem('wardline.language', '${before === 'zh' ? 'en' : 'zh'}')`,
      );
      await this.#page.reload();
    }
    await waitFor('the language changes', async () => (await this.#language()) !== before);
  }

  #language(): Promise<string> {
    return this.#page.evaluate('document.documentElement.lang.slice(0, 2)');
  }

  /** axe and the screenshot are the expensive part, so they run once for each page and language. */
  async #inspect(role: string, name: string): Promise<void> {
    const page = this.#page;
    const isQuiet = (): boolean => this.#pending.size === 0;
    await waitFor(
      'the page has loaded',
      async () =>
        (isQuiet() && !(await page.evaluate<boolean>(IS_LOADING)) && isQuiet()) ||
        notYet([...this.#pending].map((one) => one.url())),
      { deadlineMs: 10_000, intervalMs: 30 },
    );
    const view = `${name}-${await this.#language()}`;
    this.#place = `${role} ${view}`;
    this.#log('loaded');
    const { text, errors, isTooWide } = await page.evaluate<{
      text: string;
      errors: string[];
      isTooWide: boolean;
    }>(READ_SCREEN);
    for (const error of errors) this.report(error);
    if (isTooWide) this.report('wider than the window');
    for (const [what, pattern] of Object.entries(WRONG_TEXTS)) {
      const line = text.split('\n').find((one) => pattern.test(one));
      if (line !== undefined) this.report(`${what}: ${line}`);
    }
    if (this.#seen.has(view)) return;
    this.#seen.add(view);
    await page.screenshot({ path: join(this.#folder, `${view}.jpg`) });
    for (const { id, targets } of await findViolations(page)) this.report(`axe ${id}: ${targets.join(', ')}`);
  }

  #log(text: string): void {
    appendFileSync(join(this.#folder, 'tour.log'), `${new Date().toISOString()} ${this.#place} ${text}\n`);
  }
}
