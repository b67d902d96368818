/**
 * A site as the wizard leaves it, with no account and no setting. Call control's configuration, the business process and
 * the store are real. The stories play the part of call control at the agent's seat.
 */
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { adminMethods, type AdminParts } from '#appliance/call-control/api/admin-methods.js';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import type { RpcParams } from '#cluster/base/local-rpc.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import { Store } from '#cluster/store/store.js';
import { GROUP_CLINICS } from '#ops/tooling/lab/his/demo-schedule.js';
import { DemoSmsCentre } from '#ops/tooling/lab/sms/demo-sms-centre.js';
import { ChinesePage } from '#test/support/browser/chinese-page.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { BusinessNode } from '#test/support/business/business-node.js';
import { openChatListener } from '#test/support/business/chat-scene.js';
import { startDemoHis } from '#test/support/business/desk-scene.js';
import { warmUpAssistant } from '#test/support/business/warm-up.js';
import { openWizardSite, planWizardConfigs } from '#test/support/fakes/wizard-site.js';
import { EMPTY_CONTROL, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { callOf, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { scaledMs } from '#test/support/slowness.js';
import { assert, type TestContext } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

/** The address from which the fake call node's calls come. */
const CARRIER = '10.77.0.20';
const SHOTS = `${projectRoot}/artefacts/panel-shots`;
const DESK = { width: 1366, height: 768 };
export const PHONE = { width: 390, height: 760 };

export type Site = Awaited<ReturnType<typeof openSite>>;

/** Checks accessibility and width, and leaves a screenshot in artefacts/panel-shots. */
export async function inspect(page: Page, name: string): Promise<void> {
  await page.locator('.ant-message-notice').first().waitFor({ state: 'detached' });
  const path = `${SHOTS}/${name}.zh-CN.png`;
  await page.screenshot({ path, animations: 'disabled' });
  assert.equal(await findViolations(page), []);
  assert.ok(await page.evaluate('document.documentElement.scrollWidth <= innerWidth'), name);
}

/** One person's browser. It stays open, because loading the panel costs more than most steps. */
export class Desk extends ChinesePage {
  readonly name: string;
  readonly #pages: PagesBrowser;

  constructor(pages: PagesBrowser, page: Page, name: string) {
    super(page);
    this.name = name;
    this.#pages = pages;
  }

  async open(route: string): Promise<void> {
    await this.#pages.goTo(route, await this.#readSnapshot(), this.page);
  }

  /** Sends the page what its stream would. */
  async update(): Promise<void> {
    await this.#pages.show(await this.#readSnapshot(), this.page);
  }

  inspect(name: string): Promise<void> {
    return inspect(this.page, name);
  }

  /** Sends a request as this person, and returns the text of the response. */
  post(path: string, body: object): Promise<string> {
    const headers = { 'x-wardline': '1', 'x-wardline-revision': '*', 'content-type': 'application/json' };
    return this.page.evaluate(async ({ url, ...init }) => (await fetch(url, init)).text(), {
      url: `/api/${path}`,
      method: 'POST',
      headers,
      body: JSON.stringify(body),
    });
  }

  async #readSnapshot() {
    const { live, identity, clock } = this.#pages.panel;
    live.start();
    live.stop();
    await clock.advance(1);
    await live.refreshDirectory();
    // The nodes' health is that of the example, because no daemon runs.
    const { nodes, addresses, alarms, ...rest } = live.snapshotOf(
      identity.options.cache.findByName(this.name)!,
    );
    return rest;
  }
}

async function serveCallControl(panel: OpenedPanel, wizard: Awaited<ReturnType<typeof openWizardSite>>) {
  const { config, node } = wizard;
  const { answers } = panel;
  const parts = { runtimeConfig: config, control: node.control, site: planWizardConfigs(CARRIER).site };
  const methods = adminMethods(parts as unknown as AdminParts);
  const follow = async (): Promise<void> => {
    for (const { accepted } of [config.devices, config.staff]) await accepted.poll();
    const { trunks, seats, agents } = config.telephony;
    Object.assign(node.telephony, { trunks, seats, agents });
    node.control.onTelephonyChanged();
  };
  await follow();
  wizard.serve(panel);
  for (const name of ['directory', 'devices', 'reachNumbers']) answers.set(name, methods[name]);
  for (const name of ['changeDevices', 'changeStaff'])
    answers.set(name, (params: RpcParams) => Promise.resolve(methods[name]!(params)).finally(follow));
  answers.set('deviceStatus', { version: 1, contacts: {}, channels: {} });
  answers.set('awaitDevices', true);
  answers.set('controlPhone', { outcome: 'done' });
  await panel.live.refreshDirectory();
}

export async function openSite(t: TestContext) {
  const { client: database } = await startRqlited(t);
  await applyMigrations(database, { nowWallMs: 0, deadlineMs: 60_000 });
  const wizard = await openWizardSite(t, CARRIER, new Store(database, new RealClock()).configVersions);
  warmUpAssistant();
  const node = new BusinessNode(t, database, createAdapter);
  let answers = new Map(Object.entries(EMPTY_CONTROL));
  const pages: PagesBrowser = await PagesBrowser.open({
    database,
    // It stands still, so everything that the business process does is later.
    clock: new FakeClock({ wallMs: Date.now() - 60_000 }),
    peer: async (nodeId) => ({ ...(await pages.panel.live.snapshot()), nodeId }),
    serve: async (service, method, params) => {
      const answer = service === 'business' ? node.business.panelMethods[method] : answers.get(method);
      return typeof answer === 'function' ? (answer as (params: unknown) => unknown)(params) : answer;
    },
  });
  t.defer(() => pages.close());
  const { panel } = pages;
  answers = panel.answers;
  t.defer(() => panel.alerts.stop());
  await serveCallControl(panel, wizard);
  const centre = new DemoSmsCentre();
  t.defer(() => centre.close());

  const openDesk = async (name: string, viewport = DESK): Promise<Desk> =>
    new Desk(pages, await pages.openLoggedOut(viewport), name);
  const [admin, second, agent] = [
    await openDesk('li.na'),
    await openDesk('zhao.min'),
    await openDesk('wang.fang'),
  ];
  return {
    database,
    wizard,
    node,
    panel,
    centre,
    his: await startDemoHis(t, GROUP_CLINICS),
    chat: await openChatListener(t, node, readFileSync(`${projectRoot}/artefacts/programs/chat-widget.js`)),
    /** The two founders. */
    admin,
    second,
    agent,
    openDesk,
    /** Opens a patient's browser, which closes with the test. */
    async openPhone(test: TestContext): Promise<ChinesePage> {
      const options = { viewport: PHONE, isMobile: true, hasTouch: true, locale: 'zh-CN' };
      const phone = await pages.page.context().browser()!.newPage(options);
      phone.setDefaultTimeout(scaledMs(30_000));
      test.defer(() => phone.close());
      return new ChinesePage(phone);
    },
    /** Connects a call from this number to the agent. */
    async serve(callId: string, number: string): Promise<void> {
      const caller = { kind: 'trunk', trunkId: 'main', number };
      answers.set('calls', [callOf(callId, { caller, openedWallMs: Date.now(), ...talkingAt('8001') })]);
      answers.set('seats', [seatOf('8001', { state: 'talking', callId })]);
      await agent.open('seat');
    },
    async hangUp(): Promise<void> {
      answers.set('calls', []);
      answers.set('seats', [seatOf('8001')]);
      await agent.update();
    },
    /** Leaves screenshots of a failed story, and closes its dialogs so that the next one can run. */
    async recover(): Promise<void> {
      for (const { page, name } of [admin, second, agent]) {
        await page.screenshot({ path: `${SHOTS}/failed-${String(Date.now())}-${name}.png` });
        await page.reload();
      }
    },
    listAudited: (wanted: RegExp) =>
      panel.store.entries.filter(({ action, outcome }) => wanted.test(action) && outcome === 'done'),
  };
}
