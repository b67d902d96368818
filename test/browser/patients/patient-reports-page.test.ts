/** A duty manager releases laboratory reports, and a patient goes from the chat to the findings on a phone. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { FakeClock } from '#cluster/base/clock.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { setPublicAddress } from '#test/support/browser/set-public-address.js';
import { openChatScene } from '#test/support/business/chat-scene.js';
import { INTERFACE } from '#test/support/business/his-scene.js';
import { BLOOD_COUNT, PENDING_CT } from '#test/support/business/released-reports.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function inspect(page: Page, text: string, name: string): Promise<void> {
  await page.getByText(text).first().waitFor();
  await page.screenshot({ path: join(projectRoot, `artefacts/panel-shots/${name}.png`) });
  assert.equal(await findViolations(page), []);
}

spec("a patient's report in a browser", { deadlineMs: 120_000 }, (it) => {
  it('is released in the panel, named in the chat and read on the page', async (t) => {
    const { client: database } = await startRqlited(t);
    const widget = readFileSync(join(projectRoot, 'artefacts/programs/chat-widget.js'));
    const scene = await openChatScene(t, database, { widget });
    scene.his.reports = [BLOOD_COUNT, PENDING_CT];
    const inbound = { isTls: false, sources: ['127.0.0.1'] };
    const config = { ...INTERFACE, inbound, deadlineMs: 4000, uses: ['patients', 'reports'] };
    await scene.a.node.panel('putInterface', { config, by: 'test' });
    const clock = new FakeClock({ wallMs: Date.now() });
    const pages = await PagesBrowser.open({
      roles: ['dutyManager'],
      clock,
      width: 1366,
      height: 900,
      database,
    });
    t.defer(() => pages.close());
    const { page } = pages;
    const open = async (language: string): Promise<void> => {
      await pages.goTo('patient-reports');
      await pages.setLanguage(language);
      await pages.show({});
    };

    await open('en');
    // The form takes the address that the scene's chat already has.
    await page.locator('form').getByText('https://chat.hospital.example').waitFor();
    await setPublicAddress(pages, scene.a.url);
    await pages.goTo('patient-reports');
    await page.locator('form').getByText(new URL(scene.a.url).origin).waitFor();
    await page.getByRole('group', { name: 'Laboratory' }).getByLabel('Patients may read these').check();
    await click(page, 'Save');
    await page.getByText(/^(Two-person rule:|双人规则：).*(submitted|已提交)/).waitFor();
    await approvePending(pages.panel);
    assert.is(pages.panel.store.entries.filter(({ action }) => action === 'reportKindReleased').length, 1);

    const chat = await page
      .context()
      .browser()!
      .newPage({ viewport: { width: 375, height: 667 }, locale: 'zh-CN' });
    const answer = async (question: string, text: string): Promise<void> => {
      await chat.getByRole('log').getByText(question).waitFor();
      await chat.locator('textarea').fill(text);
      await chat.keyboard.press('Enter');
    };
    await chat.goto(scene.a.url);
    await click(chat, '在线咨询');
    await click(chat, '查询报告进度');
    await answer('请输入就诊人在本院登记', '13800138000');
    await answer('短信验证码', await scene.readCode(1));
    await answer('就诊人的出生日期', '19800517');
    await inspect(chat, '血常规报告已出，可在线查看', 'report-chat');
    const [own] = await Promise.all([
      chat.context().waitForEvent('page'),
      chat.getByRole('log').getByRole('link').click(),
    ]);
    await own.getByLabel('出生日期').fill('19800517');
    await click(own, '发送验证码');
    await own.getByLabel('短信验证码').fill(await scene.readCode(2));
    await click(own, '继续');
    await inspect(own, '胸部CT', 'report-list');
    await click(own, '查看报告');
    await inspect(own, 'CRP: <5 mg/L', 'report-page');

    await open('zh');
    await inspect(page, '血常规', 'patient-reports.zh-CN');
  });
});
