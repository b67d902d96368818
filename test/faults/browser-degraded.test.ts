/**
 * The panel in the worst night (continuity rules 20 and 26): one host name leads to all nodes, and whichever is left lets
 * people in by both factors, shows what is, does what needs no quorum, and says what it cannot save and why.
 */
import { CallLab } from '../support/box/call-lab.js';
import { isEverythingInSync, isStoreReady, makeTestBox, NODE_ADDRESSES } from '../support/box/test-box.js';
import { startNameServer } from '../support/browser/name-server.js';
import { PanelBrowser, PASSWORD, readFirstCode } from '../support/browser/panel-browser.js';
import { assert, spec } from '../support/spec.js';
import { waitFor } from '../support/wait.js';

const HOST = 'wardline.hospital.example';
const PANEL = `https://${HOST}:8443/`;
/** As a hospital's name server gives them. */
const ADDRESSES = ['10.77.0.11', '10.77.0.12', '10.78.0.11'];
const EMERGENCY = '01065129120';
const UNSAVED = '暂时无法保存更改';
/** What a node that dies leaves in the console. */
const LOST = /net::ERR_|Failed to load resource/;

spec('the panel while nodes die', { deadlineMs: 240_000 }, (it, before) => {
  const { box } = makeTestBox({ isAllDay: true });
  let lab: CallLab;
  let resolver = '';
  let browser: PanelBrowser;
  let key = '';

  before(async (t) => {
    t.defer(() => box.stop());
    await box.start();
    await waitFor('everything is in step', () => isEverythingInSync(box), { deadlineMs: 30_000 });
    lab = await CallLab.open(box);
    t.defer(() => lab.close());
    resolver = await startNameServer(t, box, HOST, ADDRESSES);
    browser = await PanelBrowser.open(box, { resolver });
    t.defer(() => browser.close());
  });

  const logIn = async (other: PanelBrowser): Promise<void> => {
    await other.page.fill('#name', 'li.na');
    await other.page.fill('#password', PASSWORD);
    await other.page.click('button[type=submit]');
    await other.page.locator('#code').waitFor();
    await other.giveCode(key);
    await other.page.locator('.served').waitFor();
  };

  it('is found by its host name, and takes the code that any node has printed', async () => {
    await browser.page.goto(PANEL);
    key = await browser.makeFirst(await readFirstCode(box, 'b'));
    await browser.page.locator('.queue').first().waitFor();
    assert.match(await browser.page.locator('.served').innerText(), /节点 A/);
    assert.equal(browser.errors, []);
  });

  it('of a node without a quorum keeps who is logged in, and shows calls, seats and what is wrong', async () => {
    const { page } = browser;
    const phone = await lab.plugIn('8001');
    await lab.logIn(phone, '1001');
    await lab.openCarrier();
    await Promise.all([box.kill('b'), box.kill('d')]);
    await page.locator('.strip', { hasText: `${UNSAVED}：节点 B, D 离线` }).waitFor();
    await page.getByText('灾备站点（节点 D）离线').waitFor();
    const call = await lab.trunk.call('carrier', EMERGENCY);
    await page.locator('.emergency-waits').waitFor();
    await browser.shoot('no-quorum');
    await lab.trunk.order({ do: 'hangUp', call });
    await lab.endCallbacks();
    await page.locator('.emergency-waits').waitFor({ state: 'detached' });
    assert.equal(await browser.findViolations(), []);
  });

  it('of a node without a quorum does what needs none, and says of the rest that it is not saved', async () => {
    const { page } = browser;
    await browser.goTo('people');
    await page.getByRole('button', { name: '编辑 吴昊' }).click();
    await page.getByLabel('后台账号').fill('li.na');
    await page.getByRole('button', { name: '保存' }).click();
    await page.getByRole('dialog').getByText('多数节点离线，保存失败', { exact: false }).waitFor();
    await browser.shoot('no-quorum-unsaved');
    assert.equal(await browser.findViolations(), []);
    await page.keyboard.press('Escape');
    // As the own copy of the store has it.
    await browser.goTo('routing');
    await page.locator('tr', { hasText: '生效中' }).waitFor();
    await browser.goTo('approvals');
    await page.getByRole('button', { name: '发起审批' }).click();
    await page.getByLabel('申请事项').fill('启用灾备站点');
    await page.getByLabel('申请原因').fill('机房断电');
    await page.getByRole('button', { name: /提\s*交/ }).click();
    await page.getByText('启用灾备站点').waitFor();
  });

  it('of a node without a quorum lets people in by password and second factor', async () => {
    const { page } = browser;
    await page.getByLabel('退出登录').click();
    await page.locator('#name').waitFor();
    await logIn(browser);
    assert.match(await page.locator('.served').innerText(), /节点 A/);
  });

  it('goes on by itself at the DR site when the house is dark, and says so', async () => {
    const { page } = browser;
    await box.powerOn('d');
    await waitFor('the store has a majority', () => isStoreReady(box, NODE_ADDRESSES['d'] ?? ''), {
      deadlineMs: 30_000,
    });
    await page.locator('.strip', { hasText: UNSAVED }).waitFor({ state: 'detached' });
    await browser.goTo('overview');
    await page.evaluate(() => {
      (globalThis as unknown as { mark: number }).mark = 7;
    });
    await box.kill('a');
    await page.locator('.strip-bad').waitFor();
    await browser.shoot('house-dark-lost');
    await page.locator('.strip', { hasText: '灾备站点（节点 D）提供' }).waitFor();
    await page.getByText('院内节点全部离线', { exact: false }).waitFor();
    await browser.shoot('house-dark');
    const mark = await page.evaluate(() => (globalThis as unknown as { mark?: number }).mark);
    assert.is(mark, 7, 'the page was not loaded again');
    const errors = browser.errors.splice(0).filter((error) => !LOST.test(error));
    assert.equal([errors, await browser.findViolations()], [[], []]);
  });

  it('is reached at the DR site by a browser that is opened then, and lets people in by both factors', async (t) => {
    const fresh = await PanelBrowser.open(box, { resolver });
    t.defer(() => fresh.close());
    await fresh.page.goto(PANEL);
    await fresh.page.locator('#name').waitFor();
    await fresh.shoot('house-dark-login');
    await logIn(fresh);
    assert.match(await fresh.page.locator('.served').innerText(), /节点 D/);
    await fresh.page.locator('.strip', { hasText: `${UNSAVED}：节点 A, B 离线` }).waitFor();
    await fresh.goTo('approvals');
    await fresh.page.getByText('启用灾备站点').waitFor();
    await fresh.shoot('house-dark-approvals');
    assert.equal(fresh.errors, []);
  });
});
