/** The programmes in a browser, with real business processes. Its screenshots are left in artefacts/panel-shots. */
import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import type { PlanView } from '#appliance/business/channels/programmes/schemas.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { ChinesePage } from '#test/support/browser/chinese-page.js';
import { chooseTemplate } from '#test/support/browser/choose-template.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { ProgrammeScene } from '#test/support/business/programme-scene.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { CAN_CALL } from '#test/support/tickets/ticket-site.js';

const PATIENT = { id: 'P100', name: '李弢', birth: '19500517', number: '13911119999' };

let scene: ProgrammeScene;
let pages: PagesBrowser;
let database: StorePort;

const click = (name: string): Promise<void> =>
  pages.page.getByRole('button', { name, exact: true }).last().click();
const see = (text: string | RegExp): Promise<void> => pages.page.getByText(text).first().waitFor();

async function inspect(name: string): Promise<void> {
  assert.equal(await findViolations(pages.page), []);
  await pages.page.screenshot({
    path: `${projectRoot}/artefacts/panel-shots/programme-${name}.png`,
    animations: 'disabled',
  });
}

async function approve(name: string): Promise<void> {
  const clinician = await scene.user('clinician');
  const plans = JSON.parse((await clinician('programmes')).body) as PlanView[];
  const { id, revision } = plans.find(({ draft }) => draft.name === name)!;
  assert.is((await clinician(`programmes/${id}/approve`, { revision })).status, 200);
}

spec('programmes in the panel', { deadlineMs: 200_000 }, (it, before) => {
  before({ deadlineMs: 90_000 }, async (t) => {
    ({ client: database } = await startRqlited(t));
    pages = await PagesBrowser.open({
      roles: ['supervisor'],
      departments: ['reception'],
      displayName: '李娜',
      database,
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    scene = await ProgrammeScene.open(t, database, pages.panel);
    await scene.mapClinics();
  });

  it('lets a supervisor edit and start each template, and correct a list, in Chinese', async () => {
    const { page } = pages;
    const ui = new ChinesePage(page);
    await pages.goTo('programmes');
    await pages.setLanguage('zh');
    await page.waitForURL(/#\/programmes$/);
    await ui.click('新建计划');
    await see('未经临床审核');
    await inspect('templates.zh-CN');
    await page.keyboard.press('Escape');
    await chooseTemplate(page, '门诊满意度');
    await ui.choose('低分受理科室', '总机');
    await pages.submit('**/start', () => ui.click('保存并启动'));
    await page.locator('.ant-form-item-explain-error', { hasText: '外呼需要中继' }).waitFor();
    pages.panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, trunks: CAN_CALL.trunks });
    await pages.panel.live.refreshDirectory();
    await ui.submit('保存并启动');
    await ui.row('门诊满意度').getByRole('switch', { checked: true }).waitFor();
    await chooseTemplate(page, '住院满意度');
    await see('请勿在题目中提及病情');
    assert.not.match(await page.locator('.ant-modal').last().innerText(), '未经临床审核');
    await ui.choose('低分受理科室', '总机');
    await inspect('form.zh-CN');
    await ui.click('添加题目');
    await see('题目与模板不同');
    await page.getByRole('button', { name: '保存并送审' }).waitFor();
    await page.locator('.programme-question').last().getByLabel('删除').first().click();
    await ui.submit('保存并启动');
    await ui.row('住院满意度').getByRole('switch', { checked: true }).waitFor();

    await chooseTemplate(page, '高血压季度随访');
    await page.getByLabel('至', { exact: true }).last().fill('999');
    await ui.click('保存并送审');
    await see('区间须在可能的答案范围内');
    await page.getByLabel('至', { exact: true }).last().fill('200');
    await inspect('questions.zh-CN');
    await ui.submit('保存并送审');
    await ui.row(/高血压.*须经医师审核/).waitFor();
    await approve('高血压季度随访');
    const listed = { id: 'P7', name: '王珅', birth: '19500517', number: '13911110007' };
    for (const one of [listed, { ...listed, id: 'P8', name: '赵敏', number: '13911110008' }])
      await scene.sendAdt('A08', one);
    await page.reload();
    await pages.show({});
    await ui.click('导入名单');
    const upload = (rows: string): Promise<void> =>
      page.locator('input[type=file]:enabled').setInputFiles({
        name: 'a.csv',
        mimeType: 'text/csv',
        buffer: Buffer.from(`患者编号,姓名\n${rows}`),
      });
    await upload('P7,王珅\nP8,赵四');
    await see('没有编号和姓名都相符的患者');
    await upload('P7,王珅');
    await page.locator('.ant-modal-footer .ant-btn-primary:enabled').click();
    await see('导入完成');
    await page.locator('.ant-modal-footer button').last().click();
    await ui.click('添加随访患者');
    await ui.fill({ 患者编号: 'P8', 患者姓名: '赵敏' });
    await ui.submit();
    await ui.row(/高血压.*随访中 2 人/).waitFor();
    await scene.untilToken(listed);
    await inspect('list.zh-CN');
    assert.not.match(await page.locator('body').innerText(), /入组|Day \d|satisfaction|Hypertension/);
  });

  it("lets a supervisor write a plan for a clinician's approval, and a nurse take a patient through it", async () => {
    const { page } = pages;
    await pages.setLanguage('en');
    await chooseTemplate(page, 'Heart failure');
    await inspect('form');
    await page.getByLabel('Name', { exact: true }).fill('肺炎随访');
    for (const tag of ['SMS link', 'Automatic call', 'I50'])
      await page
        .locator('.ant-select-selection-item', { hasText: tag })
        .locator('.ant-select-selection-item-remove')
        .click();
    await page.getByLabel('Contact days').pressSequentially('0,');
    await page.getByLabel('Worrying from a total of').clear();
    const cards = page.locator('.programme-question');
    for (let left = 6; left > 0; left -= 1) await cards.first().getByLabel('Delete').first().click();
    await click('Add a question');
    await page.getByLabel('Chinese', { exact: true }).fill('还发烧吗？');
    await page.getByLabel('Option', { exact: true }).first().fill('不烧了');
    await page.getByLabel('Option', { exact: true }).last().fill('还在烧');
    await page.getByLabel('Level').last().click();
    await page.getByTitle('Worrying', { exact: true }).last().click();
    await click('Save for approval');
    await see('Enter at least one HIS department or diagnosis code.');
    await page.getByLabel('Diagnosis codes').pressSequentially('J18,');
    await click('Save for approval');
    await page.getByRole('row', { name: '肺炎随访' }).getByRole('button', { name: 'Review' }).click();
    await see('还在烧');
    await inspect('review');
    await approve('肺炎随访');
    await page.keyboard.press('Escape');
    await page.getByRole('row', { name: '肺炎随访' }).getByRole('switch', { checked: true }).waitFor();

    await scene.sendAdt('A03', PATIENT, { diagnosis: 'J18.9' });
    await scene.tick(3);
    await pages.goTo('tasks');
    await click('Next');
    await page.getByLabel('Date of birth').fill('19500518');
    await click('Verify');
    await see('This does not match the patient.');
    await page.getByLabel('Date of birth').fill(PATIENT.birth);
    await click('Verify');
    await page.getByLabel('还在烧').check();
    await inspect('call');
    await click('Save the answer');
    await see('Answers are saved only after an answered call.');
    await database.execute([scene.planAnsweredCall(PATIENT)], 5000);
    await click('Save the answer');
    await see("a nurse's ticket is open");

    await scene.tick(3);
    await pages.goTo('programmes');
    await page.getByRole('link', { name: 'Patients', exact: true }).click();
    await page.getByRole('row', { name: PATIENT.name }).getByRole('button', { name: 'Details' }).click();
    await see('还在烧');
    await inspect('patients');
  });

  it('asks an agent to confirm that a patient has died, and audits it', async () => {
    const { page, panel } = pages;
    const other = { id: 'P101', name: '周瑛', birth: '19400302', number: '13911118888' };
    await page.keyboard.press('Escape');
    await scene.sendAdt('A03', other, { diagnosis: 'J18.9' });
    await scene.tick(3);
    await pages.goTo('tasks');
    await pages.submit('**/result', () => click('Close'));
    await page.getByRole('group', { name: 'Yours' }).waitFor({ state: 'detached' });
    await page.getByRole('row', { name: '1 to call' }).getByRole('button', { name: 'Take' }).click();
    await see(other.name);
    await click('Patient deceased');
    await see('Were you told that the patient has died?');
    await inspect('deceased');
    await pages.submit('**/result', () => page.locator('.ant-popconfirm .ant-btn-primary').click());
    const audited = panel.store.entries.filter(({ action }) => action === 'followUpCallFinished');
    assert.match(JSON.stringify(audited), 'deceased');
  });

  it("shows and exports the results of the demo's programme", async () => {
    const { page } = pages;
    await scene.nodes.book(1, scene.nodes.nowWallMs);
    await seedPanel(pages.panel, 'followUp');
    await pages.goTo('results/demo-stay');
    await page.reload();
    await pages.show({});
    for (const [language, suffix, ward] of [
      ['zh', '.zh-CN', '病区'],
      ['en', '', 'Ward'],
    ] as const) {
      await pages.setLanguage(language);
      await page.locator('.ant-segmented').getByText(ward, { exact: true }).click();
      await page.getByRole('row', { name: /^\d 日间病房 \d\.\d\d/ }).waitFor();
      // Each of the four questions has its distribution and its trend, which needs two closed months.
      await page.locator('canvas').nth(7).waitFor();
      await inspect(`results${suffix}`);
    }
    await page.getByRole('button', { name: 'Remark' }).click();
    await see('护士非常细心');
    await inspect('remarks');
    const [download] = await Promise.all([page.waitForEvent('download'), click('Export to Excel')]);
    const files = unzipSync(readFileSync(await download.path()));
    assert.match(
      strFromU8(files['xl/workbook.xml']!),
      /Department.*Ward.*Doctor.*Distribution.*Trend.*Reach/s,
    );
    assert.match(strFromU8(files['xl/worksheets/sheet2.xml']!), /overall.*心内一病区/s);
  });

  it('charts the outcomes', async () => {
    await pages.goTo('outcomes');
    await pages.page.getByText('Coverage: patients who answered').scrollIntoViewIfNeeded();
    await inspect('outcomes');
  });
});
