/** A person's way from a new account to a confirmed one, and a console override, on an in-memory panel. */
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { Person } from '#test/support/panel/person.js';
import { totpCodeOf } from '#test/support/panel/visit.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

spec('confirming an account in the browser', { deadlineMs: 120_000 }, (it) => {
  it('leads from the enrolment code to the check code, and explains the console in both languages', async (t) => {
    const pages = await PagesBrowser.open({
      roles: ['securityAdministrator'],
      displayName: '李娜',
      height: 1000,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const pathOf = (name: string) => ({
      path: `${projectRoot}/artefacts/screenshots/two-people-${name}.png`,
    });
    await pages.goTo('people');
    await page.getByRole('button', { name: '新建账号' }).click();
    await page.getByLabel('用户名').fill('wang.lei');
    await page.getByLabel('姓名', { exact: true }).fill('王磊');
    await page.getByLabel('角色').click();
    await page.getByTitle('运维', { exact: true }).click();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: /保\s*存/ }).click();
    const code = await page.locator('.key').innerText();
    await page.screenshot(pathOf('code'));
    await page.getByRole('button', { name: '知道了' }).click();

    const owner = await pages.openLoggedOut();
    await owner.getByRole('button', { name: '新账号或手机丢失？' }).click();
    await owner.fill('#name', 'wang.lei');
    await owner.fill('#code', code.trim());
    await owner.fill('#password', 'plum blossom over the east ward');
    await owner.screenshot(pathOf('enrol'));
    await owner.click('button[type=submit]');
    const key = await owner.locator('.key').innerText();
    await owner.fill('#code', totpCodeOf(key.trim(), panel));
    await owner.click('button[type=submit]');
    const checkCode = (await owner.getByText('您的核对码').innerText()).split('：')[1]!;
    await owner.screenshot(pathOf('waiting'));

    await pages.goTo('approvals');
    await page.getByText('可确认的人数不足').waitFor();
    await page.getByText('双人规则：初始化').click();
    await page.getByText('只有两人的诊所').waitFor();
    await page.screenshot(pathOf('alone-zh'));
    const admin = await Person.confirmed(panel, 'securityAdministrator');
    await page.getByRole('button', { name: /^确\s*认$/ }).click();
    await page.getByLabel('核对码').fill(checkCode);
    await page.screenshot(pathOf('confirm'));
    await page
      .getByRole('dialog')
      .getByRole('button', { name: /^确\s*认$/ })
      .click();
    await page.getByText('1/2 李娜').waitFor();

    await admin.create('chen.jie', ['supervisor']);
    await panel.operations.commands['confirmAccount']!({ name: 'wang.lei', checkCode, by: admin.name });
    await owner.locator('nav').waitFor();
    await pages.setLanguage('en');
    await page.getByText('The two-person rule').click();
    await page.getByText('One person acted at the console').waitFor();
    await page.screenshot(pathOf('override-en'));
    assert.equal(await findViolations(page), []);
    await page.getByRole('button', { name: 'Approve', exact: true }).click();
    await page.getByText('reviewed by 李娜').waitFor();
    assert.equal(pages.errors, []);
  });
});
