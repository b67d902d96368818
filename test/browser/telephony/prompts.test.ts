/** Types a prompt in a browser, against an in-memory panel with the real voice. */
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { openPromptStore } from '#test/support/panel/open-prompt-store.js';
import { assert, spec } from '#test/support/spec.js';

spec('the prompt dialog', { deadlineMs: 120_000 }, (it) => {
  it('previews a text, corrects a reading and saves the prompt', async (t) => {
    const pages = await PagesBrowser.open({ roles: ['operations'], prompts: openPromptStore(t).prompts });
    t.defer(() => pages.close());
    const { page } = pages;
    await pages.goTo('prompts');
    await page.getByRole('button', { name: '新建提示音' }).click();
    await page.getByPlaceholder('visiting-hours').fill('doctor');
    await page.locator('textarea').fill('请找单医生。');
    await page.getByRole('button', { name: '生成试听' }).click();
    await page.locator('.prompt-readings button', { hasText: '单' }).click();
    await page.getByRole('menuitem', { name: 'shan4' }).click();
    await page.locator('.prompt-readings button', { hasText: 'shan4' }).waitFor();
    await page.getByRole('button', { name: /保\s*存/ }).click();
    await page.getByText('请找单[shan4]医生。 custom-doctor').waitFor();
    assert.equal(pages.errors, []);
  });
});
