/** A clinician's review of triage in a browser, on the demo's data. */
import { join } from 'node:path';
import { FakeClock } from '#cluster/base/clock.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { PromptFolder } from '#web-admin/features/telephony/prompts/prompt-folder.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { NO_PROMPTS } from '#test/support/panel/open-panel.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

spec('the triage review in a browser', { deadlineMs: 120_000 }, (it) => {
  it('turns a miss into an example, shows its effect and approves the version', async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    const folder = new PromptFolder(join(projectRoot, 'artefacts/prompts'));
    const { departments } = exampleRouting;
    const pages = await PagesBrowser.open({
      roles: ['clinician'],
      departments: departments.map(({ id }) => id),
      displayName: '陈敏',
      clock: new FakeClock({ wallMs: Date.now() }),
      width: 1366,
      height: 820,
      database,
      prompts: { ...NO_PROMPTS, readCharacters: () => folder.readCharacters() },
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, departments });
    panel.answers.set('triageModelState', 'notInstalled');
    await panel.live.refreshDirectory();
    await seedPanel(panel, 'triage');
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const shoot = (name: string) =>
      page.screenshot({ path: join(projectRoot, `artefacts/panel-shots/${name}.png`) });
    const miss = page.getByRole('row', { name: /筷子/ });

    for (const [language, name, notice] of [
      ['zh', 'triage.zh-CN', '尚未经医师审定'],
      ['en', 'triage', 'No clinician has approved'],
    ] as const) {
      await pages.goTo('triage');
      await pages.setLanguage(language);
      await pages.show({});
      for (const shown of [page.getByText(notice), page.getByText(/^\d\d\.\d% → 100\.0%/), miss])
        await shown.waitFor();
      await shoot(name);
    }
    assert.equal(await findViolations(page), []);

    await miss.getByRole('button', { name: 'Use as an example' }).click();
    await click('Save');
    await miss.waitFor({ state: 'detached' });
    await page.getByRole('tab', { name: 'Examples' }).click();
    await miss.getByText('Added, not approved').waitFor();
    await click('Approve this version');
    await click('OK');
    await page.getByText('陈敏 approved version 1').waitFor();
    await miss.getByText('In force').waitFor();

    await page.getByRole('row', { name: /阿嬷/ }).getByRole('button').click();
    await page
      .getByRole('tooltip', { name: /Remove this/ })
      .getByRole('button', { name: 'OK' })
      .click();
    await page.getByText('The draft no longer finds').waitFor();
    await page.getByText('Built-in sentences').click();
    await page.getByRole('tab', { name: 'Emergency phrases' }).click();
    await page.getByText('不省人事').waitFor();
    await shoot('triage-built-in');
    assert.equal(pages.errors, []);
  });
});
