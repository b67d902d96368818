/** Which texts a browser fetches, against an in-memory panel. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { en, zh } from '#test/support/panel/panel-texts.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const ASSETS = join(projectRoot, 'artefacts/panel/assets');

spec("the panel's languages", { deadlineMs: 60_000 }, (it) => {
  it('are in no script', () => {
    const scripts = readdirSync(ASSETS)
      .filter((name) => name.endsWith('.js'))
      .map((name) => readFileSync(join(ASSETS, name), 'utf8'))
      .join('');
    // Short texts, such as "Name", also occur as code. Errors and causes may repeat a hint, which a script may have.
    const isSentence = (text: string): boolean => text.length > 60;
    const sentences = Object.entries(en)
      .filter(([key, text]) => !/^(error|interfaceCause)\./.test(key) && isSentence(text))
      .flatMap(([key, text]) => [text, zh[key as keyof typeof zh]]);
    assert.ok(sentences.length > 100);
    assert.equal(
      sentences.filter((text) => scripts.includes(text)),
      [],
    );
  });

  it('are fetched when they are chosen, and a failed switch can be repeated', async (t) => {
    const pages = await PagesBrowser.open({ roles: ['operations'] });
    t.defer(() => pages.close());
    const { page } = pages;
    const fetched: string[] = [];
    page.on('request', (request) => fetched.push(...(/(?<=\/texts-)\w+/.exec(request.url()) ?? [])));
    await pages.goTo('overview');
    await page.getByRole('heading', { name: zh['nav.nodes'] }).waitFor();
    assert.equal(fetched, ['zh']);

    await page.route('**/texts-en-*', (route) => route.abort(), { times: 1 });
    await page.getByRole('button', { name: 'English' }).click();
    await page.locator('.ant-message').getByText(zh['error.NO_ANSWER']).waitFor();
    await page.getByRole('button', { name: 'English' }).click();
    await page.getByRole('heading', { name: en['nav.nodes'] }).waitFor();

    fetched.length = 0;
    await page.reload();
    await pages.show({});
    await page.getByRole('heading', { name: en['nav.nodes'] }).waitFor();
    assert.equal(fetched, ['en']);
  });
});
