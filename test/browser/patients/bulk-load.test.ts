/** The bulk load in a browser, with the real business process and store. */
import { writeFile } from 'node:fs/promises';
import type { ParamsOf } from '#cluster/base/contract.js';
import type { HisBulkContract } from '#cluster/contracts/his-bulk.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { startBulkLoad } from '#test/support/browser/bulk-load-form.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { HisScene } from '#test/support/business/his-scene.js';
import { adtMessage, adtMessages, batchOf, EXPORTED_WALL_MS } from '#test/support/his/batch-file.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const LANGUAGES = [
  ['en', 'Paused before', 'Uploaded. Records that wait for a second person: 41. Unreadable: 1.'],
  ['zh', '已暂停', '上传完成：41 条等待他人审批，无法读取 1 条。'],
] as const;

spec('the bulk load page', { deadlineMs: 90_000 }, (it) => {
  it('continues after an outage, lists the problems and audits each slice', async (t) => {
    const { a } = await HisScene.open(t, (await startRqlited(t)).client);
    const pages = await PagesBrowser.open({ roles: ['operations'], height: 900, zone: 'Europe/Berlin' });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    for (const method of ['interfaces', 'reviews', 'inputCounts'] as const)
      panel.answers.set(method, () => a.panel(method));
    for (const method of ['loadedFiles', 'fileProblems'])
      panel.answers.set(method, a.business.panelMethods[method]);
    panel.answers.set('loadSlice', async (request: ParamsOf<HisBulkContract['loadSlice']>) => {
      assert.is(request.exportedWallMs, EXPORTED_WALL_MS);
      const result = await a.panel('loadSlice', request);
      if (request.position.offset === 0) a.storeState = 'lost';
      return result;
    });
    const path = `${makeFolder(t)}/patients.hl7`;
    await writeFile(
      path,
      batchOf([
        adtMessage(demoPatient(50)).replace('PID|', 'ZID|'),
        ...adtMessages(0, 40).map((one) => `${one}ZPD|${'x'.repeat(30_000)}\r`),
        adtMessage({ ...demoPatient(51), id: demoPatient(0).id }),
      ]),
    );
    await pages.goTo('interfaces');
    for (const [language, paused, finished] of LANGUAGES) {
      await pages.setLanguage(language);
      await pages.show({});
      await startBulkLoad(page, path);
      await page.getByText(paused).waitFor();
      a.storeState = 'up';
      await page.getByRole('tab').first().click();
      await page.getByRole('tab').last().click();
      await page.click('#bulk button[type=submit]');
      await page.getByText(finished).waitFor();
      await page
        .locator('.loaded-files')
        .getByRole('button', { name: /[(（]1[)）]/ })
        .first()
        .click();
      await page.getByText('PID: the segment is missing').waitFor();
      await page.locator('.ant-modal-close').click();
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/bulk-load-${language}.png` });
    }
    assert.equal(await findViolations(page), []);
    const audited = panel.store.entries.filter(({ action }) => action === 'hisFileLoaded');
    assert.is(audited.map(({ outcome }) => outcome).join(), 'done,done,done,done');
  });
});
