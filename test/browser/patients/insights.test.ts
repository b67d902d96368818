/** The Insights page in a browser, against an in-memory panel and a real rqlited. */
import { join } from 'node:path';
import { RealClock } from '#cluster/base/clock.js';
import { addDemoInsights } from '#ops/tooling/lab/demo/insights.js';
import { serviceContextOf } from '#web-admin/http/service-context.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const DEADLINE_MS = 100_000;

spec('the Insights page in a browser', { deadlineMs: DEADLINE_MS }, (it, before) => {
  let pages: PagesBrowser;

  before({ deadlineMs: DEADLINE_MS }, async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    pages = await PagesBrowser.open({ roles: ['dutyManager'], database, width: 1366, height: 1380 });
    t.defer(() => pages.close());
    // The page chooses its days by the real time.
    const { panel } = pages;
    const clock = new RealClock();
    await addDemoInsights({ ...serviceContextOf(panel.parts, panel.settings.zone), clock });
    await seedPanel(pages.panel, 'articles');
    const node = new BusinessNode(t, database, () => Promise.reject(new Error('this test has no HIS')));
    await node.tick();
    pages.panel.answers.set('trySentence', await node.panel('trySentence', { text: '做增强CT之前能吃饭吗' }));
  });

  it('shows the figures and what a sentence is understood as, in both languages', async () => {
    const { page } = pages;
    await pages.goTo('insights');
    for (const [language, suffix] of [
      ['en', ''],
      ['zh', '.zh-CN'],
    ] as const) {
      await pages.setLanguage(language);
      await pages.show({});
      const box = page.getByRole('textbox', { name: /Try a sentence|试一句话/ });
      await box.fill('做增强CT之前能吃饭吗');
      await page.getByRole('button', { name: /Ask the assistant|询问智能助手/ }).click();
      await page.getByText(/CT 增强检查前的准备/).waitFor();
      await page.locator('canvas').nth(2).waitFor();
      await page.getByText('病历怎么复印？').waitFor();
      assert.equal(await findViolations(page), []);
      await page.screenshot({ path: join(projectRoot, `artefacts/panel-shots/insights${suffix}.png`) });
    }
  });

  it('adds a question to an article', async () => {
    const { page } = pages;
    const row = page.getByRole('row', { name: /住院部几点/ });
    await row.getByRole('button', { name: '加入已有文章' }).click();
    await page.getByRole('dialog').getByRole('combobox').fill('门诊时间');
    await page.getByTitle('门诊时间与科室位置').click();
    await page.getByRole('button', { name: /保\s?存/ }).click();
    await page.getByText('审核通过后生效').waitFor();
    await row.waitFor({ state: 'detached' });
    assert.ok(pages.panel.store.entries.some(({ action }) => action === 'articleSubmitted'));
  });

  it("drafts an article without the patient's name and number", async () => {
    const { page } = pages;
    await page
      .getByRole('row', { name: /外地医保/ })
      .getByRole('button', { name: '起草文章' })
      .click();
    await page.getByRole('button', { name: /保\s?存/ }).click();
    await page.getByRole('heading', { name: /^外地医保能直接结算吗？/ }).waitFor();
    await page.getByRole('button', { name: /编\s?辑/ }).click();
    assert.is(await page.getByLabel('示例问题').inputValue(), '外地医保能直接结算吗？');
  });
});
