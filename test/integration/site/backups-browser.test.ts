/** The Backups page in a real browser: the kit, a backup, its download and upload, and a restore by two people. */
import { isEverythingInSync, makeTestBox, SERVICE_ADDRESSES } from '#test/support/box/test-box.js';
import { PanelBrowser } from '#test/support/browser/panel-browser.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';
import { PanelSession } from '#test/support/site/panel-session.js';

const ENGLISH = { language: 'en', theme: 'light', width: 1440, height: 1000 };
const PASSPHRASE = 'correct horse battery staple';

function click({ page }: PanelBrowser, name: string): Promise<void> {
  return page.getByRole('button', { name, exact: true }).last().click();
}

async function logIn(browser: PanelBrowser, role: string, address: string): Promise<void> {
  await browser.page.goto(`https://${address}:8443/`);
  await browser.setDisplay(ENGLISH);
  await browser.page.getByRole('button', { name: role }).click();
  await browser.page.locator('nav').waitFor();
  await browser.goTo('backups');
}

async function downloadBy({ page }: PanelBrowser, start: () => Promise<void>, path: string): Promise<void> {
  const [download] = await Promise.all([page.waitForEvent('download'), start()]);
  await download.saveAs(path);
}

/** Waits until the operation in the drawer has passed, and closes the drawer. */
async function untilPassed(browser: PanelBrowser, name: string): Promise<void> {
  const drawer = browser.page.locator('.ant-drawer');
  await drawer.getByRole('status').getByText('Passed').waitFor({ timeout: 60_000 });
  await browser.screenshot(name);
  await drawer.locator('.ant-drawer-close').click();
}

spec('backups in the browser', { deadlineMs: 250_000 }, (it) => {
  it('two people save the kit, download a backup and restore it', async (t) => {
    const folder = makeFolder(t);
    const { box } = makeTestBox({ hasDemoLogin: true });
    t.defer(() => box.stop());
    await box.start();
    await waitFor('everything is in sync', () => isEverythingInSync(box), { deadlineMs: 60_000 });
    const first = await PanelBrowser.open(box);
    t.defer(() => first.close());

    const getApproval = async (button: string): Promise<void> => {
      await click(first, button);
      await first.page.fill('#reason', 'For the safe');
      await click(first, 'Submit');
      await first.page.getByRole('button', { name: 'Awaiting approval' }).waitFor();
      await first.screenshot('backups-awaiting');
      const manager = await PanelSession.logIn(box, SERVICE_ADDRESSES.a, 'dutyManager');
      const [request] = await manager.get<{ approvalId: string }[]>('approvals');
      await manager.post(`approvals/${request!.approvalId}/decision`, { decision: 'approve' });
    };

    await logIn(first, 'Security', SERVICE_ADDRESSES.a);
    await first.screenshot('backups-empty');
    await getApproval('Request the kit');
    await click(first, 'Save the kit');
    await first.page.fill('#passphrase', PASSPHRASE);
    await first.page.fill('#repeated', PASSPHRASE);
    await downloadBy(first, () => click(first, 'Save'), `${folder}/kit`);
    await first.page.getByText('No complete recovery kit has been saved').waitFor();
    await click(first, 'Import a kit');
    await first.page.setInputFiles('.ant-modal input[type=file]', `${folder}/kit`);
    await first.page.fill('#passphrase', PASSPHRASE);
    await click(first, 'Import a kit');
    await first.page.getByText('The kit was imported.').waitFor();

    await first.page.context().clearCookies();
    await logIn(first, 'Operations', SERVICE_ADDRESSES.a);
    await click(first, 'Change');
    await first.page.fill('#keepDays', '14');
    await click(first, 'Save');
    await first.page.getByText('Keeps the last 14 daily').waitFor();
    await click(first, 'Back up now');
    await untilPassed(first, 'backups-progress');
    await getApproval('Request download');
    await downloadBy(
      first,
      () => first.page.getByRole('link', { name: 'Download' }).click(),
      `${folder}/backup`,
    );
    await first.page.setInputFiles('input[type=file]', `${folder}/backup`);
    await untilPassed(first, 'backups-upload');
    await click(first, 'Restore');
    await first.page.fill('#reason', 'Wrong routing');
    await first.screenshot('backups-request');
    await first.page.locator('.ant-modal-footer .ant-btn-primary').click();
    await first.page.getByRole('button', { name: 'Withdraw' }).waitFor();
    assert.is(await first.page.getByRole('button', { name: 'Approve' }).count(), 0);

    await logIn(first, 'Duty manager', SERVICE_ADDRESSES.b);
    await click(first, 'Approve');
    await untilPassed(first, 'backups-restore');
    await first.page.getByRole('cell', { name: 'Before a restore' }).waitFor();
    assert.equal(await first.findViolations(), []);
    await first.setDisplay({ ...ENGLISH, language: 'zh', theme: 'dark' });
    await first.page.getByRole('cell', { name: '恢复前备份' }).waitFor();
    await first.screenshot('backups-zh');
    assert.equal(await first.findViolations(), []);
    assert.equal(
      first.errors.filter((text) => !text.includes('status of 401')),
      [],
    );
  });
});
