/** Taking on 30 agents, and one person's way from joining to leaving, in Chinese. */
import type { Page } from 'playwright-core';
import { isRestricted } from '#cluster/store/identity/account-trust.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { workbookOf } from '#test/support/panel/import-file.js';
import { Person } from '#test/support/panel/person.js';
import { connectStaff } from '#test/support/panel/staff-site.js';
import { totpCodeOf } from '#test/support/panel/visit.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const FOUNDER = ['securityAdministrator', 'operations', 'dutyManager'];
const NAMES = ['赵', '钱', '孙', '周', '郑', '冯'].flatMap((family) =>
  ['小红', '小兰', '小梅', '小军', '小平'].map((given) => family + given),
);
const SHEET = [
  ['序号', '员工工号', '姓名', '所在科室', '技能', '座机分机', '原账号'],
  ...NAMES.map((name, at) => [
    `${at + 1}`,
    `${2001 + at}`,
    name,
    '总机',
    at < 3 ? '粤语' : '',
    `${8101 + at}`,
    `old-${at}`,
  ]),
];

spec('people in the browser', { deadlineMs: 180_000 }, (it, before) => {
  let pages: PagesBrowser;
  let telephony: Awaited<ReturnType<typeof connectStaff>>;
  const accountOf = (name: string) => pages.panel.identity.options.cache.findByName(name)!;
  const agentOf = (id: string) => telephony.agents.find((one) => one.id === id);
  const press = (name: string | RegExp, page: Page = pages.page) =>
    page.getByRole('button', { name }).last().click();
  const shoot = (name: string, page: Page = pages.page) =>
    page.screenshot({ path: `${projectRoot}/artefacts/screenshots/people-${name}.png` });

  async function choose(field: string, option: string): Promise<void> {
    const input = pages.page.locator(`input#${field}`);
    await input.click();
    await pages.page.locator('.ant-select-item-option:visible').getByText(option, { exact: true }).click();
    await input.blur();
  }

  async function submit(): Promise<void> {
    await pages.page.locator('.ant-modal-footer button').click();
    await pages.page.getByRole('dialog').waitFor({ state: 'detached' });
  }

  /** Returns the codes as they are printed. */
  async function printSlips(name: string): Promise<string[]> {
    const { page } = pages;
    await page.getByText('请亲手交给本人').waitFor();
    await shoot(name);
    await page.emulateMedia({ media: 'print' });
    const slips = await page.locator('li:visible').allInnerTexts();
    await page.emulateMedia({ media: 'screen' });
    assert.equal(
      slips.map((text) => text.slice(0, 3)),
      NAMES,
    );
    return slips.map((text) => /\w{4}(?:-\w{4})+/.exec(text)![0]);
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    pages = await PagesBrowser.open({
      roles: FOUNDER,
      displayName: '李娜',
      width: 1366,
      height: 768,
      database,
    });
    t.defer(() => pages.close());
    telephony = await connectStaff(pages.panel, makeFolder(t));
  });

  it('takes on 30 agents with one sheet, passes the work from role to role, and lets all log in', async () => {
    const { page, panel } = pages;
    await pages.changeUser(['operations'], [], '周强');
    await pages.goTo('people');
    await press('导入坐席');
    const file = {
      name: '新员工.xlsx',
      mimeType: 'application/octet-stream',
      buffer: await workbookOf(SHEET),
    };
    await page.locator('input[type=file]').setInputFiles(file);
    await page.getByText('“原账号”列是哪一项？').waitFor();
    await shoot('question');
    await press('不导入');
    await press('确认导入');
    await page.getByRole('dialog').getByText('有 30 名坐席还不能登录工作台').waitFor();
    await shoot('left');
    await press(/完\s*成/);
    await page.getByRole('row', { name: /赵小红.*账号未创建/ }).waitFor();

    await pages.changeUser(['securityAdministrator'], [], '吴敏');
    await pages.goTo('overview');
    await page.getByRole('link', { name: /为新坐席创建账号\s*30/ }).click();
    await page.getByText('请只勾选').waitFor();
    await shoot('accounts');
    await press('创建账号');
    const enrolment = await printSlips('enrolment');

    await pages.changeUser(['dutyManager'], [], '王磊');
    await pages.goTo('people');
    await page.getByText('有 30 名坐席等待您确认').waitFor();
    await press('批量确认');
    await shoot('group');
    await press('生成确认条');
    const confirmation = await printSlips('confirmation');
    assert.equal(await findViolations(page), []);
    const countRestricted = () => panel.identity.options.cache.accounts.filter(isRestricted).length;
    assert.is(countRestricted(), 30);

    const owner = await pages.openLoggedOut();
    await press('新账号或手机丢失？', owner);
    await owner.fill('#name', '2001');
    await owner.fill('#code', enrolment[0]!);
    await owner.fill('#password', 'plum blossom over the east ward');
    await owner.click('button[type=submit]');
    await owner.fill('#code', totpCodeOf((await owner.locator('.key').innerText()).trim(), panel));
    await owner.click('button[type=submit]');
    await press('输入确认码', owner);
    await owner.fill('#code', confirmation[0]!);
    await shoot('owner', owner);
    await press(/^确\s*认$/, owner);
    await owner.getByText('您可以接听来电').waitFor({ state: 'detached' });
    await owner.close();
    assert.is(countRestricted(), 29);
    for (let at = 1; at < NAMES.length; at += 1) {
      await panel.clock.advance(5000);
      const colleague = await Person.at(panel, `${2001 + at}`).enrol(enrolment[at]!);
      await colleague.call('confirmations/own', { code: confirmation[at] });
    }
    assert.is(countRestricted(), 0);
    assert.equal([agentOf('2030')?.account, agentOf('2030')?.seatId], ['2030', 'seat-8130']);
    assert.equal(pages.errors, []);
  });

  it('moves the people whom a search has found, with their accounts', async () => {
    const { page } = pages;
    await pages.changeUser(FOUNDER, [], '陈洁');
    await pages.goTo('people');
    await page.getByLabel('姓名、工号、科室或状态').fill('赵 粤语');
    await page.locator('thead').getByRole('checkbox').click();
    await shoot('list');
    assert.equal(await findViolations(page), []);
    await press('调整科室');
    await choose('departments', '发热门诊');
    await submit();
    const moved = agentOf('2003')!.departments;
    assert.match(moved.join(), /^fever[\w-]*$/);
    assert.equal([accountOf('2003').departments, agentOf('2004')?.departments], [moved, ['reception']]);
  });

  it('adds a person in one form, also after a refusal, and renames and offboards on one page', async () => {
    const { page } = pages;
    await pages.changeUser(FOUNDER, [], '刘洋');
    await pages.goTo('people/new-agent');
    for (const [id, value] of Object.entries({
      displayName: '何静',
      name: 'he.jing',
      id: '1001',
      pin: '4711',
    }))
      await page.fill(`#${id}`, value);
    await choose('departments', '总机');
    await choose('seatId', '8002');
    await shoot('form');
    await press(/保\s*存/);
    await press('知道了');
    await page.locator('.key').waitFor({ state: 'detached' });
    await page.getByText('该工号已存在').first().waitFor();
    await page.fill('#id', '3001');
    await submit();
    await page.getByLabel('姓名、工号、科室或状态').fill('3001');
    await page.getByRole('link', { name: '何静' }).click();
    await page.getByText('本人尚未使用激活码').waitFor();
    await page.getByRole('button', { name: '上传' }).waitFor();
    await shoot('person');
    assert.equal(await findViolations(page), []);
    await press('编辑 何静');
    await page.fill('#displayName', '何晶');
    await submit();
    const { displayName, departments, roles } = accountOf('he.jing');
    assert.equal([displayName, departments, roles], ['何晶', ['reception'], ['agent']]);
    assert.equal([agentOf('3001')?.name, agentOf('3001')?.seatId], ['何晶', 'seat-8002']);
    await page.getByRole('heading', { name: '何晶' }).waitFor();
    await press('办理离职');
    await press(/确\s*定/);
    await page.getByRole('heading', { name: '人员' }).waitFor();
    assert.equal([accountOf('he.jing').isDisabled, agentOf('3001')], [true, undefined]);
  });

  it('revokes an API key', async () => {
    const { page } = pages;
    const body = JSON.stringify({ name: 'his', displayName: 'HIS', roles: ['integration'], departments: [] });
    const headers = { 'content-type': 'application/json', 'x-wardline': '1', 'x-wardline-revision': '*' };
    const status = await page.evaluate(
      (init) => fetch('/api/accounts', init).then((answer) => answer.status),
      { method: 'POST', headers, body },
    );
    assert.is(status, 200);
    await page.reload();
    await pages.goTo('people/@his');
    await press('API 密钥');
    await press(/确\s*定/);
    await press('知道了');
    await press('吊销密钥');
    await page
      .getByRole('tooltip', { name: /确定吊销/ })
      .getByRole('button', { name: /确\s*定/ })
      .click();
    await page.getByRole('button', { name: '吊销密钥' }).waitFor({ state: 'detached' });
    assert.ok(pages.panel.store.entries.some(({ action }) => action === 'keyRemoved'));
  });
});
