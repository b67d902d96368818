/** The Cryptography page against an in-memory panel with a real rqlited. Screenshots are left in artefacts/panel-shots. */
import { join } from 'node:path';
import { FakeClock } from '#cluster/base/clock.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { ProfileServices } from '#test/support/panel/profile-services.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { seedTickets } from '#test/support/tickets/seed-tickets.js';

class HurriedClock extends FakeClock {
  override sleep(delayMs: number): Promise<void> {
    return delayMs > 200 ? super.sleep(delayMs) : Promise.resolve();
  }
}

spec('the Cryptography page', { deadlineMs: 120_000 }, (it) => {
  it('says why the site cannot switch, switches it, and shows the progress', async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    const clock = new HurriedClock({ wallMs: Date.now() });
    await seedTickets(database, dataKey, 214, clock.wallMs());
    const services = new ProfileServices(['a', 'b', 'd']);
    services.faults.set('d', 'old');
    const { archives, vaults } = services;
    const roles = ['securityAdministrator'];
    const pages = await PagesBrowser.open({
      roles,
      width: 1366,
      height: 768,
      database,
      clock,
      archives,
      vaults,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    // The fake vault reports too little for the Keys section below.
    await page.route(/api\/vaults(\/backlog)?$/, (route) => route.fulfill({ json: [] }));
    const open = async (language: string): Promise<void> => {
      await pages.goTo('keys/algorithms');
      await pages.setLanguage(language);
      await pages.show({});
    };
    const switchButton = page.getByRole('button', { name: 'Switch to SM' });

    await open('en');
    await page.getByText('Node D runs a release that cannot read SM objects').waitFor();
    assert.ok(await switchButton.isDisabled());
    assert.equal(await findViolations(page), []);
    services.faults.clear();
    await panel.archives.refresh();
    await switchButton.click();
    await page.getByRole('button', { name: 'OK' }).click();
    await page.getByText('The re-encryption starts within a minute').waitFor();

    dataKey.profile = services.recordingProfile = 'sm';
    await panel.archives.refresh();
    clock.jumpWall(31_000);
    await panel.tasks.find(({ name }) => name === 'reencryption')!.run();
    await database.execute([[`UPDATE crypto_profile SET attachments_left = '{"a":0,"b":0,"d":0}'`]], 5000);
    for (const [language, suffix, text] of [
      ['en', '', 'Values re-encrypted: 642'],
      ['zh', '.zh-CN', '已完成'],
    ] as const) {
      await open(language);
      await page.getByText(text).waitFor();
      await page.mouse.move(0, 0);
      const violations = await findViolations(page);
      await page.screenshot({ path: join(projectRoot, `artefacts/panel-shots/cryptography${suffix}.png`) });
      assert.equal(violations, []);
    }
    assert.equal(pages.errors, []);
  });
});
