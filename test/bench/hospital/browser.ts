/**
 * One Chromium with two users. A supervisor clicks through the menu and its tabs, and an additional agent's phone rings
 * between the clicks. They take turns, because real users do not share a computer.
 */
import type { Page } from 'playwright-core';
import { waitAtMost } from '#cluster/base/clock.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import type { UaFarm } from '#ops/tooling/lab/ua-farm.js';
import { clock, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import type { PanelBrowser } from '#test/support/browser/panel-browser.js';
import { FAILED_MS } from './plan.js';
import { Samples, type Sample } from './samples.js';

/** The first demo patients call this agent. None of them shares a number. */
export const POPPED_PATIENTS = 5;
const APPOINTMENTS = '01065129114';
/** Lets a page become idle, as it is between a user's actions. */
const PAUSE_MS = 700;
const LOGIN_MS = 120_000;

/** Resolves to the wall time of the first frame with a patient card. The browser shares the host's clock. */
const UNTIL_CARD = `new Promise((resolve) => {
  new MutationObserver((_, observer) => {
    if (document.querySelector('.patient-card') === null) return;
    observer.disconnect();
    requestAnimationFrame(() => resolve(Date.now()));
  }).observe(document.body, { childList: true, subtree: true });
})`;

/** The next tab of the current menu entry, or else the next entry. Each visit to Settings opens its next row. */
const NEXT_LINK = `(() => {
  const rows = document.querySelectorAll('.settings-rows a');
  if (rows.length > 0) return rows[(globalThis.settingsRow = (globalThis.settingsRow ?? -1) + 1) % rows.length];
  const after = (selector) => {
    const links = [...document.querySelectorAll(selector)];
    return links[links.findIndex((link) => ['true', 'page'].includes(link.ariaCurrent)) + 1];
  };
  return after('.page-tabs a') ?? after('.menu a') ?? document.querySelector('.menu a');
})()`;

/**
 * Resolves to the time from a click to the first frame in which the page has no placeholder and no open request. A request
 * that an overloaded node has refused stays open until the page has repeated it.
 */
export const OPEN_NEXT_PAGE = `new Promise((resolve, reject) => {
  globalThis.plainFetch ??= fetch;
  let open = 0;
  const refused = new Set();
  globalThis.fetch = (...args) => {
    open += 1;
    refused.delete(args[0]);
    const response = plainFetch(...args);
    const judge = ({ ok, status, headers, url }) => {
      if (status === 503 && headers.has('retry-after')) refused.add(args[0]);
      else if (!ok) reject(new Error(status + ' ' + url));
    };
    response.then(judge, reject).finally(() => (open -= 1));
    return response;
  };
  const [before, startMs] = [document.querySelector('[role=main] h1'), performance.now()];
  const check = () => {
    const elapsedMs = performance.now() - startMs;
    const heading = document.querySelector('[role=main] h1');
    const isLoading = open + refused.size > 0 || document.querySelector('.ant-skeleton, .ant-spin-spinning') !== null;
    if (heading !== null && heading !== before && !isLoading) resolve(elapsedMs);
    else if (elapsedMs < ${String(FAILED_MS)}) requestAnimationFrame(check);
  };
  ${NEXT_LINK}.click();
  requestAnimationFrame(check);
})`;

async function logIn({ page }: PanelBrowser, role: string): Promise<Page> {
  // The tests' check of each response would add to the load.
  page.removeAllListeners('response');
  page.setDefaultTimeout(LOGIN_MS);
  const origin = `https://${SERVICE_ADDRESSES.a}:8443`;
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`${origin}/healthz`);
  const request = {
    method: 'POST',
    headers: { 'x-wardline': '1', 'x-wardline-revision': '*', 'content-type': 'application/json' },
    body: JSON.stringify({ role }),
  };
  const status = await page.evaluate(
    async (init) => (await fetch('/api/session/demo', init)).status,
    request,
  );
  if (status !== 200) throw new Error(`the ${role} cannot log in: status ${String(status)}`);
  await page.goto(origin);
  await page
    .locator(role === 'agent' ? '.workspace' : '[role=main] h1')
    .first()
    .waitFor({ state: 'attached' });
  return page;
}

interface Parts {
  readonly agent: Page;
  readonly supervisor: Page;
  readonly phones: UaFarm;
  readonly trunk: UaFarm;
}

export class BrowserUsers {
  readonly #parts: Parts;
  readonly #samples = new Samples(clock);
  #pops = 0;

  private constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** The demo agent must be logged in at a phone of `phones` that only rings. */
  static async open(browser: PanelBrowser, phones: UaFarm, trunk: UaFarm): Promise<BrowserUsers> {
    const [agent, supervisor] = await Promise.all([
      logIn(browser, 'agent'),
      browser.openOther().then((other) => logIn(other, 'supervisor')),
    ]);
    return new BrowserUsers({ agent, supervisor, phones, trunk });
  }

  /** An agent's first call of the day is not typical. A first visit to a page is, so the pages get no warm-up. */
  warmUp(): Promise<void> {
    return this.#ring();
  }

  async measure(measuredMs: number, signal: AbortSignal): Promise<readonly Sample[]> {
    const { supervisor } = this.#parts;
    const endMs = clock.monotonicMs() + measuredMs;
    this.#samples.start();
    while (clock.monotonicMs() < endMs) {
      // A page that has hung or crashed fails the next sample.
      const next = supervisor.evaluate<string>(`${NEXT_LINK}?.hash`).catch(() => undefined);
      const route = (await waitAtMost(clock, FAILED_MS, next)) ?? 'an unknown page';
      await this.#samples.add('pageMs', route, supervisor.evaluate<number>(OPEN_NEXT_PAGE));
      await clock.sleep(PAUSE_MS, signal);
      await this.#ring();
      await clock.sleep(PAUSE_MS, signal);
    }
    return this.#samples.finish();
  }

  async #ring(): Promise<void> {
    const { agent, phones, trunk } = this.#parts;
    this.#pops += 1;
    let call: string | undefined;
    const pop = async (): Promise<number> => {
      await agent.locator('.patient-card').waitFor({ state: 'detached', timeout: FAILED_MS / 2 });
      await agent.evaluate(`void (globalThis.cardShown = ${UNTIL_CARD})`);
      await phones.takeEnded();
      call = await trunk.call('carrier-a', APPOINTMENTS, demoPatient(this.#pops % POPPED_PATIENTS).phones[0]);
      const shownWallMs = await agent.evaluate<number>('cardShown');
      // The page reads the history and the tickets next, which it may do only while the call lasts.
      await clock.sleep(PAUSE_MS);
      const rangMs = (await phones.allCalls()).findLast(({ isIncoming }) => isIncoming)?.times.invite;
      if (rangMs === undefined) throw new Error('the phone has not rung');
      // The phone's times are CLOCK_MONOTONIC.
      const rangWallMs = clock.wallMs() - (Number(process.hrtime.bigint()) / 1e6 - rangMs);
      return Math.max(0, shownWallMs - rangWallMs);
    };
    await this.#samples.add('screenPopMs', 'a call', pop());
    if (call !== undefined) await trunk.command({ do: 'hangUp', call });
  }
}
