/** A new user finds help in Chinese, with nothing but the panel. Screenshots are left in artefacts/panel-shots. */
import type { Page } from 'playwright-core';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

let pages: PagesBrowser;
/** Errors in the manual's tabs, which include violations of the content security policy, and requests to other hosts. */
const problems: string[] = [];

const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const shoot = (page: Page, name: string) =>
  page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/manual-${name}.png` });

async function seeGuide(tab: Page, name: string): Promise<void> {
  await tab.getByRole('heading', { name, level: 1 }).waitFor();
  await tab.waitForLoadState();
}

async function openGuide(name: string, act: () => Promise<void>): Promise<Page> {
  const [tab] = await Promise.all([pages.page.context().waitForEvent('page'), act()]);
  await seeGuide(tab, name);
  return tab;
}

async function search(text: string): Promise<void> {
  await pages.page.keyboard.press('Control+k');
  await pages.page.locator('.finder input:focus').fill(text);
  await pages.page.locator('.finder [aria-busy=false]').waitFor({ state: 'attached' });
}

spec('finding help', { deadlineMs: 120_000 }, (it, before) => {
  before({ deadlineMs: 120_000 }, async (t) => {
    const manualFolder = `${projectRoot}/artefacts/manual`;
    pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 768, manualFolder });
    t.defer(() => pages.close());
    const context = pages.page.context();
    context.on('console', (message) => {
      if (message.type() === 'error' && message.page() !== pages.page) problems.push(message.text());
    });
    context.on('weberror', (error) => problems.push(error.error().message));
    context.on('request', (request) => {
      if (!request.url().startsWith('https://panel.example/')) problems.push(request.url());
    });
  });

  it("opens a page's guide with one click, with its pictures", async () => {
    await pages.goTo('settings');
    const tab = await openGuide('导航与查找', () => link(pages.page, '帮助').click());
    assert.ok(await tab.evaluate<boolean>('document.images[0].naturalWidth > 0'));
    assert.equal(await findViolations(tab), []);
    await shoot(tab, 'guide');
    await link(tab, 'English').click();
    await seeGuide(tab, 'Finding your way');
    await tab.close();
  });

  it('leads from an alarm to the section about it', async () => {
    await pages.goTo('overview', {
      alarms: [{ alarmId: 'quorum', code: 'noQuorum', severity: 'critical', params: {} }],
    });
    await pages.page.locator('.alarms summary').click();
    const tab = await openGuide('故障时的行为', () => link(pages.page, '查看手册').click());
    assert.match(await tab.locator('h2:target').innerText(), '数据库');
    await tab.close();
    assert.equal(await findViolations(pages.page), []);
    await shoot(pages.page, 'alarm');
  });

  it('finds the manual, the first day and a subject with Ctrl-K', async () => {
    const { page } = pages;
    for (const [text, guide] of [
      ['帮助', 'Wardline 文档'],
      ['bangzhu', 'Wardline 文档'],
      ['第一天', '第一天：运维与系统管理员'],
    ] as const) {
      await search(text);
      await (await openGuide(guide, () => page.keyboard.press('Enter'))).close();
    }
    await search('节假日');
    await shoot(page, 'finder');
    const tab = await openGuide('', () => page.getByRole('option', { name: /手册$/ }).first().click());
    assert.match(await tab.locator('article').innerText(), '节假日');
    await tab.close();
  });

  it('searches within the manual, also on a phone and after a failure', async () => {
    await pages.goTo('nodes');
    await pages.page.getByRole('heading', { name: '节点', level: 1 }).waitFor();
    const tab = await openGuide('节点', () => link(pages.page, '帮助').click());
    const field = tab.getByRole('searchbox', { name: '搜索手册' });
    await tab.route('**/search-zh.json', (route) => route.fulfill({ body: '[' }), { times: 1 });
    await field.fill('密码');
    await tab.getByText('暂时无法搜索').waitFor();
    await field.fill('红烧排骨');
    await tab.getByText('没有找到相关内容').waitFor();
    await field.fill('忘记密码怎么办');
    await shoot(tab, 'search');
    await tab.setViewportSize({ width: 390, height: 844 });
    await field.press('Enter');
    await seeGuide(tab, '双人规则');
    assert.ok(await tab.evaluate<boolean>('document.documentElement.scrollWidth <= 390'));
    await shoot(tab, 'phone');
    await tab.close();
  });

  it('is offered before login, and follows the language of the panel', async () => {
    const login = await pages.openLoggedOut();
    assert.is(await link(login, '帮助').getAttribute('href'), '/manual/index.zh-CN.html?topic=page.login');
    await shoot(login, 'login');
    await pages.setLanguage('en');
    await openGuide('Nodes', () => link(pages.page, 'Help').click());
  });

  it('has needed no other host, and logged no error', () => {
    assert.equal(problems, []);
  });
});
