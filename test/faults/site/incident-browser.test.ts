/** What two operators see, one in Chinese and one in English, from a power cut to the failback from the DR site. */
import type { Locator } from 'playwright-core';
import { DR_ADDRESS, DrSite } from '#test/support/box/dr-site.js';
import { clock, SERVICE_ADDRESSES, SITE_NODES } from '#test/support/box/test-box.js';
import { findBelowFold } from '#test/support/browser/find-clipped.js';
import { PanelBrowser } from '#test/support/browser/panel-browser.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const DISPLAY = { theme: 'light', width: 1366, height: 768 };
const SLOW = { deadlineMs: 90_000, intervalMs: 1000 };
/** Longer than the grace periods of the alarms, and than two probes of the trunk. */
const STEADY_MS = 32_000;

const cardsOf = ({ page }: PanelBrowser): Locator => page.locator('main .alarms .ant-alert');
const buttonOf = ({ page }: PanelBrowser, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

async function logIn(browser: PanelBrowser, address: string, role: string, language: string): Promise<void> {
  await browser.page.goto(`https://${address}:8443/`);
  await browser.setDisplay({ ...DISPLAY, language: 'en' });
  await browser.page.getByRole('button', { name: role }).click();
  await browser.page.locator('nav').waitFor();
  if (language !== 'en') await browser.setDisplay({ ...DISPLAY, language });
  await browser.goTo('nodes');
}

spec('an incident in the browser', { deadlineMs: 600_000 }, (it, before) => {
  let site: DrSite;
  let chinese: PanelBrowser;
  let english: PanelBrowser;

  async function shoot(name: string): Promise<void> {
    await chinese.screenshot(`incident-${name}-zh`);
    await english.screenshot(`incident-${name}-en`);
  }

  /** Waits for the stage's card, and asserts that it then stays the only one for a while. */
  async function assertOneCard(name: string, zh: RegExp, en: RegExp): Promise<void> {
    for (const browser of [chinese, english]) await browser.goTo('nodes');
    const read = () => Promise.all([chinese, english].map((one) => cardsOf(one).allInnerTexts()));
    const fits = ([one = [], other = []]: readonly string[][]): boolean =>
      one.length === 1 && other.length === 1 && zh.test(one.join()) && en.test(other.join());
    const probe = async () => {
      const cards = await read();
      return fits(cards) || notYet(cards);
    };
    await waitFor(`the card "${name}" is the only one`, probe, SLOW);
    for (const endMs = clock.monotonicMs() + STEADY_MS; clock.monotonicMs() < endMs;) {
      await clock.sleep(1000);
      const cards = await read();
      assert.ok(fits(cards), JSON.stringify(cards));
    }
    assert.equal(await findBelowFold(english.page, '.alarms'), []);
    await shoot(name);
  }

  /** Follows the card's button, and requests and approves without scrolling. */
  async function decideByTwo(name: string, request: string): Promise<void> {
    for (const browser of [chinese, english]) await cardsOf(browser).locator('a.ant-btn').click();
    const isReady = async () => {
      if (await buttonOf(chinese, request).isEnabled()) return true;
      // The lab's phones return to the primary site only when they are told to.
      if (name === 'failback') await site.registerPhones();
      return false;
    };
    await waitFor(`the ${name} can be requested`, isReady, SLOW);
    assert.equal(await findBelowFold(chinese.page, `button:has-text("${request}")`), []);
    await shoot(`${name}-request`);
    await buttonOf(chinese, request).click();
    await chinese.page.getByRole('dialog').getByRole('textbox').fill('已致电医院核实');
    await buttonOf(chinese, '提交').click();
    assert.equal(
      await findBelowFold(english.page, 'button:text-is("Approve"), button:has(:text-is("Approve"))'),
      [],
    );
    await shoot(`${name}-approval`);
    await buttonOf(english, 'Approve').click();
  }

  before(async (t) => {
    // The backup trunk has no carrier in the lab, so it is not probed. The only emergency seat takes no ordinary call.
    site = await DrSite.create({
      hasRelaxedTimers: true,
      trunkProbeSeconds: [5, 0],
      extensions: ['8001', '8005'],
    });
    t.defer(() => site.stop());
    await site.start();
    chinese = await PanelBrowser.open(site.box);
    t.defer(() => chinese.close());
    english = await chinese.openOther();
  });

  it('moves the address that serves the page away and back, and blames no trunk meanwhile', async () => {
    const { page } = english;
    await logIn(english, SERVICE_ADDRESSES.a, 'Operations', 'en');
    const held = page.locator('.held', { hasText: SERVICE_ADDRESSES.a });
    const move = async (label: string, next: string): Promise<void> => {
      await held.getByRole('button', { name: label }).click();
      await page.locator('.ant-popconfirm:visible .ant-btn-primary').click();
      const toast = page.locator('.ant-message-notice');
      assert.match(
        await toast.innerText(),
        /The service address is on node|will reconnect and show the result/,
      );
      await toast.waitFor({ state: 'detached' });
      await held.getByRole('button', { name: next }).waitFor();
    };
    await move('Switch over', 'Fail back');
    await clock.sleep(STEADY_MS);
    assert.equal(
      (await cardsOf(english).allInnerTexts()).map((text) => text.split('\n')[0]?.trim()),
      ['The service address of node A is running on node B'],
    );
    assert.match(await page.locator('.site-figures').innerText(), 'Trunks: 1/');
    await move('Fail back', 'Switch over');
    await cardsOf(english).waitFor({ state: 'detached' });
  });

  it('shows one card with the right action through power cut, disaster, promotion and failback, and no alarm at the end', async () => {
    await logIn(chinese, DR_ADDRESS, 'Operations', 'zh');
    await logIn(english, DR_ADDRESS, 'Duty manager', 'en');
    await site.connect();
    await site.box.kill('a');
    await assertOneCard(
      'power-cut',
      /节点 A 离线[^]*1 路通话全部保持[^]*电源/,
      /Node A is offline[^]*were kept: 1[^]*Check its power/,
    );

    await site.box.kill('b');
    await assertOneCard(
      'disaster',
      /致电医院[^]*切换到灾备站点/,
      /Telephone the hospital[^]*promote the DR site/,
    );
    await decideByTwo('promotion', '申请切换');

    await english.page
      .getByRole('status')
      .getByText(/Passed|Failed/)
      .waitFor({ timeout: SLOW.deadlineMs });
    await shoot('promotion-result');
    assert.equal(
      await findBelowFold(english.page, ':text-is("Passed")>>nth=0', 'button:has-text("Request failback")'),
      [],
    );
    await assertOneCard(
      'promoted',
      /灾备站点已接管[^]*恢复院内节点/,
      /DR site is serving[^]*Restore the on-premises nodes/,
    );

    await Promise.all(SITE_NODES.map((id) => site.box.powerOn(id)));
    await assertOneCard('returned', /请申请回切/, /Request the failback/);
    await decideByTwo('failback', '申请回切');
    await english.page
      .getByText('The primary site is serving the hospital.')
      .waitFor({ timeout: SLOW.deadlineMs });
    await shoot('failback-result');
    await assertOneCard('over', /^已恢复正常/, /^Back to normal/);
    assert.equal((await (await site.openPanel()).call<{ alarms: object[] }>('live')).alarms, []);
  });
});
