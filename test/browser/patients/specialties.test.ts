/** A clinician sets up specialty guidance in a browser. */
import { join } from 'node:path';
import { FakeClock } from '#cluster/base/clock.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { DEMO_CLINICS } from '#ops/tooling/lab/his/demo-schedule.js';
import { PromptFolder } from '#web-admin/features/telephony/prompts/prompt-folder.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { NO_PROMPTS } from '#test/support/panel/open-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

spec('the specialty table in a browser', { deadlineMs: 120_000 }, (it) => {
  it('is proposed from the clinics, approved, and edited with a trial of the change', async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    const folder = new PromptFolder(join(projectRoot, 'artefacts/prompts'));
    const pages = await PagesBrowser.open({
      roles: ['clinician'],
      displayName: '陈敏',
      clock: new FakeClock({ wallMs: Date.now() }),
      width: 1366,
      height: 820,
      database,
      prompts: { ...NO_PROMPTS, readCharacters: () => folder.readCharacters() },
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const clinics = [...DEMO_CLINICS, { code: 'VIP', name: '特需门诊' }].map((department) => ({
      department,
    }));
    panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, departments: exampleRouting.departments });
    panel.answers.set('clinics', { clinics });
    panel.answers.set('reloadSettings', { done: true });
    await panel.live.refreshDirectory();
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const open = async (language: string): Promise<void> => {
      await pages.goTo('specialties');
      await pages.setLanguage(language);
      await pages.show({});
    };

    await open('en');
    await page.getByText('No clinician has approved this table').waitFor();
    await click('Add to the draft');
    await page.getByRole('row', { name: /Gastroenterology.*消化内科.*Gastroenterology/ }).waitFor();
    await click('Approve this version');
    await click('OK');
    await page.getByText('Version 1 is in force. 陈敏 approved it').waitFor();

    await click('Edit Orthopaedics');
    await page.getByLabel('Our phrases').fill('脚馒头');
    await page.keyboard.press('Enter');
    await click('Save');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await page.getByRole('row', { name: /Orthopaedics.*Not approved.*脚馒头/ }).waitFor();
    await page.getByLabel('Try a sentence').fill('脚馒头');
    await page
      .getByRole('listitem')
      .filter({ hasText: /脚馒头.*Orthopaedics.*In force/ })
      .waitFor();
    assert.equal(await findViolations(page), []);

    for (const [language, name, shown] of [
      ['zh', 'specialties.zh-CN', '腹痛'],
      ['en', 'specialties', 'stomach ache'],
    ] as const) {
      await open(language);
      await page.getByRole('listitem').filter({ hasText: shown }).waitFor();
      await page.getByText('特需门诊').waitFor();
      await page.screenshot({ path: join(projectRoot, `artefacts/panel-shots/${name}.png`) });
    }
    assert.equal(pages.errors, []);
  });
});
