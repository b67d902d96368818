/** The Store integrity page against an in-memory panel with a real rqlited. Screenshots are left in artefacts/panel-shots. */
import { join } from 'node:path';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { DEADLINE_MS, insertOf, readRowMaker, startSecuredStore } from '#test/support/store/sealed-site.js';

spec('the Store integrity page', { deadlineMs: 120_000 }, (it) => {
  it('lists the changed records, and clears the alarm', async (t) => {
    const database = (await startSecuredStore(t))('admin');
    const rowOf = await readRowMaker(database);
    const pages = await PagesBrowser.open({
      roles: ['securityAdministrator'],
      width: 1366,
      height: 768,
      database,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    await panel.seals.put('legal_holds', rowOf('legal_holds', '2027-0042#a1b2c3'));
    await database.execute(
      [['DELETE FROM legal_holds'], insertOf('accounts', rowOf('accounts', 'intruder'))],
      DEADLINE_MS,
    );
    await panel.server.ready();
    await panel.tasks.find(({ name }) => name === 'seals')!.run();
    for (const [language, suffix, text] of [
      ['zh', '.zh-CN', '被添加或篡改'],
      ['en', '', 'Added or altered'],
    ] as const) {
      await pages.goTo('compliance/integrity');
      await pages.setLanguage(language);
      await pages.show({});
      await page.getByText(text).waitFor();
      await page.screenshot({
        path: join(projectRoot, `artefacts/panel-shots/store-integrity${suffix}.png`),
      });
      assert.equal(await findViolations(page), []);
    }
    await page.getByRole('button', { name: 'Repair and clear the alarm' }).click();
    await page.getByRole('button', { name: 'OK' }).click();
    await page.getByText('No change outside the panel has been found').waitFor();
    assert.equal(pages.errors, []);
  });
});
