/** The audit page on a whole site: co-signatures between the panels, tampering with the store, and the loss of a node. */
import { join } from 'node:path';
import { verifyExport } from '#cluster/audit/verify-export.js';
import { isEverythingInSync, makeTestBox, requestStore } from '#test/support/box/test-box.js';
import { PanelBrowser } from '#test/support/browser/panel-browser.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ hasDemoLogin: true });
const ENGLISH = { language: 'en', theme: 'light', width: 1440, height: 900 };

/** Changes one row with the store login of call control, as an intruder in that process could. */
async function execute(sql: string): Promise<void> {
  const response = await requestStore(box, 'a', { path: 'db/execute', user: 'calls', body: [sql] });
  assert.match(response, '"rows_affected":1');
}

spec('the audit page', { deadlineMs: 90_000 }, (it, before) => {
  let browser: PanelBrowser;

  const logIn = async (address: string): Promise<void> => {
    await browser.page.goto(`https://${address}:8443/`);
    await browser.page.locator('.demo-accounts button').last().click();
    await browser.page.locator('h1').first().waitFor();
  };
  const see = (text: string | RegExp): Promise<void> => browser.page.getByText(text).first().waitFor();
  const press = (name: string): Promise<void> =>
    browser.page.getByRole('button', { name, exact: true }).click();

  before({ deadlineMs: 150_000 }, async (t) => {
    t.defer(() => box.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 60_000 });
    browser = await PanelBrowser.open(box);
    t.defer(() => browser.close());
    await logIn('10.77.0.1');
  });

  it('lists the login as signed, and shows a call as never accessed', async () => {
    await browser.goTo('audit');
    await see('已签名');
    await browser.screenshot('audit-search');
    assert.equal(await browser.findViolations(), []);
    await browser.goTo('audit/access/k-1');
    await see('没有该编号的通话记录');
    await execute("INSERT INTO calls (call_id, generation, revision) VALUES ('k-2', 1, 1)");
    await browser.goTo('audit/access/k-2');
    await see('从未被访问');
    await browser.screenshot('audit-never');
    assert.equal(await browser.findViolations(), []);
  });

  it('exports logs that both other nodes have co-signed', async () => {
    await browser.setDisplay(ENGLISH);
    await browser.goTo('audit/verification');
    const path = join(box.stateFolder, 'audit.jsonl');
    const [download] = await Promise.all([
      browser.page.waitForEvent('download'),
      browser.page.getByRole('link', { name: 'Export', exact: true }).click(),
    ]);
    await download.saveAs(path);
    const { isValid, logs } = await verifyExport(path);
    assert.ok(isValid, JSON.stringify(logs));
    assert.equal(
      logs.map(({ cosigners }) => cosigners.map(({ name }) => name).join()),
      ['admin.b,admin.d', 'admin.a,admin.d', 'admin.a,admin.b'],
    );
  });

  it('locates an edited entry, raises an alarm and restores the log', async () => {
    await execute(
      "UPDATE audit_entries SET entry = replace(entry, 'done', 'failed') WHERE log_id LIKE 'a-%' AND idx = 0",
    );
    await press('Verify now');
    await see('Entry 0 was edited');
    await browser.screenshot('audit-damaged');
    await browser.goTo('overview');
    await see(/failed verification at entry 0/);
    await browser.goTo('audit/verification');
    await press('Restore');
    await press('OK');
    await see(/All logs are intact/);
    assert.equal(browser.errors, []);
  });

  it('verifies on the partner after a node has failed', async () => {
    await box.kill('a');
    await waitFor('node b accepts the login', () => logIn('10.77.0.2').then(() => true, notYet), {
      deadlineMs: 40_000,
    });
    await browser.goTo('audit/access/k-2');
    await see('从未被访问');
    assert.match(await browser.page.locator('[role=main]').innerText(), '没有响应：节点 A');
  });
});
