/** The backup target and the guide to a rebuild in a browser. The screenshots are left in artefacts/panel-shots. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { applyMigrations } from '#cluster/store/migrations.js';
import { saveProgress } from '#ops/backup/target/target-status.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

spec('the backup target in the browser', { deadlineMs: 120_000 }, (it) => {
  it('is set with an approval, shows what waits, and guides through a rebuild', async (t) => {
    const { client: database } = await startRqlited(t);
    await applyMigrations(database, { nowWallMs: 0, deadlineMs: 10_000 });
    const [dataFolder, share] = [makeFolder(t), mkdtempSync('/dev/shm/wardline-')];
    t.defer(() => rmSync(share, { recursive: true, force: true }));
    mkdirSync(`${dataFolder}/admin`);
    const pages = await PagesBrowser.open({
      roles: ['operations'],
      width: 1366,
      height: 768,
      database,
      dataFolder,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    for (const node of ['b', 'd']) panel.answers.set(`${node} nodeBackups`, { backups: [] });
    const see = (text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
    const click = (name: string): Promise<void> =>
      page.getByRole('button', { name, exact: true }).last().click();
    const shoot = async (name: string): Promise<void> => {
      await page.screenshot({
        path: join(projectRoot, 'artefacts/panel-shots', `${name}.png`),
        animations: 'disabled',
      });
      assert.equal(await findViolations(page), []);
    };
    await pages.goTo('backups');
    await pages.setLanguage('en');
    await pages.show({});
    await see('No backup leaves the nodes');
    await click('Set a target');
    await page.fill('#share', '//nas.example/backup');
    await page.fill('#username', 'wardline');
    await page.fill('#password', 'secret');
    await Promise.all([page.waitForResponse((one) => one.status() === 409), click('Save')]);
    await approvePending(panel);
    await click('Save');
    await see('gets no usable answer');
    await page.getByRole('dialog').getByText('Folder', { exact: true }).click();
    await page.fill('#folder', share);
    await Promise.all([page.waitForResponse((one) => one.status() === 409), click('Save')]);
    await page.locator('.ant-modal .ant-alert').waitFor();
    await shoot('backup-target-form');
    await approvePending(panel);
    await click('Save');
    await see('The first copy is starting');

    const wallMs = panel.clock.wallMs();
    const done = { pending: 0, pendingBytes: 0, oldestWallMs: null, problem: null };
    await saveProgress(panel.parts.store, 'status', {
      checkedWallMs: wallMs,
      copiedWallMs: wallMs,
      failure: null,
      kinds: [
        ...['store', 'keys', 'attachments'].map((kind) => ({ ...done, kind })),
        { ...done, kind: 'recordings', pending: 12, pendingBytes: 35e6, oldestWallMs: wallMs },
      ],
      storeWallMs: wallMs,
      destroyedKeysWallMs: null,
    });
    const counts = { foldersDone: 40, folders: 100, restored: 81_234, restoredBytes: 240e9, unreadable: 0 };
    const history = { ...counts, startedWallMs: wallMs, endedWallMs: null, lastFolder: '', problem: null };
    await saveProgress(panel.parts.store, 'history', history);
    await see('40%');
    await see('12 waiting');
    await shoot('backup-target');

    const info = {
      backupId: 'old',
      origin: 'scheduled',
      createdWallMs: wallMs,
      addedWallMs: wallMs,
      release: '1',
    };
    mkdirSync(`${share}/box/store`);
    writeFileSync(`${share}/box/store/old.tar.gz.gpg`, 'junk');
    writeFileSync(
      `${share}/box/store/old.json`,
      JSON.stringify({ ...info, keyId: 'K', calls: 9, bytes: 4, sha256: '' }),
    );
    // The dialog stays open when the target arrives and adds buttons to the card.
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    await page.route('**/api/backup-target', (route) => released.then(() => route.fallback()));
    await pages.setLanguage('zh');
    await pages.show({});
    await click('重建站点');
    release();
    await page.locator('.ant-steps-item-process').getByText('导入恢复包', { exact: true }).waitFor();
    await shoot('backup-rebuild.zh-CN');
  });
});
