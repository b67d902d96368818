/**
 * Browser tests of the surveys after a call and the patient's form, against an in-memory panel with a real rqlited. The user
 * guide's screenshots are left in artefacts/panel-shots.
 */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { readChatSettings, saveChatSettings } from '#appliance/business/channels/chat/index.js';
import { readProgrammeSettings, readSurveySettings } from '#appliance/business/channels/programmes/index.js';
import type { Plan } from '#appliance/business/channels/programmes/schemas.js';
import { readSmsSettings } from '#appliance/business/channels/sms/index.js';
import { formQuestionsOf } from '#appliance/business/channels/programmes/after-contact/survey-links.js';
import { createAdapter } from '#appliance/business/patients/connectors/adapters.js';
import { HospitalFolder } from '#appliance/survey-service/hospital-folder.js';
import { createSurveyServer } from '#appliance/survey-service/survey-server.js';
import { FakeClock } from '#cluster/base/clock.js';
import { openLog } from '#cluster/base/log.js';
import { CLINIC_CONTRACT } from '#cluster/contracts/clinic-cancellations.js';
import { createAnswerKeys, findDecryptedAnswers, hashToken } from '#cluster/rules/surveys/answers.js';
import { STANDARD_SURVEY } from '#appliance/business/channels/programmes/model/inherited-surveys.js';
import { exampleRouting } from '#firmware-config/defaults/example-routing.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { chooseTemplate } from '#test/support/browser/choose-template.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { BusinessNode, resetStore } from '#test/support/business/business-node.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { storeSettings } from '#test/support/panel/store-settings.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { query } from '#test/support/store/sample-rows.js';
import { waitFor } from '#test/support/wait.js';

const ADDRESS = 'https://m.hospital.example';
const SHOTS = join(projectRoot, 'artefacts/panel-shots');

spec('surveys in a browser', { deadlineMs: 200_000 }, (it, before) => {
  let pages: PagesBrowser;
  let node: BusinessNode;

  const pane = (): Locator => pages.page.locator('.ant-modal, #delivery').last();
  const click = (name: string): Promise<void> =>
    pane()
      .getByRole('button', { name: new RegExp(`${name}$`) })
      .last()
      .click();

  async function choose(label: string, option: string): Promise<void> {
    await pane().getByLabel(label, { exact: true }).last().click();
    await pages.page
      .locator('.ant-select-dropdown:visible')
      .getByTitle(option, { exact: true })
      .last()
      .click();
  }

  async function save(): Promise<void> {
    await pages.submit('**/api/programme-links', () => click('Save'));
  }

  async function start(): Promise<void> {
    const saved = pages.page.waitForResponse('**/api/programmes/survey.*');
    await pages.submit('**/api/programmes/survey.*/start', async () => {
      await click('Save and start');
      const response = await saved;
      if (!response.ok()) throw new Error(await response.text());
    });
  }

  before({ deadlineMs: 120_000 }, async (t) => {
    const store = (await startRqlited(t)).client;
    await resetStore(store);
    node = new BusinessNode(t, store, createAdapter);
    pages = await PagesBrowser.open({
      roles: ['dutyManager'],
      width: 1366,
      height: 768,
      database: store,
      clock: new FakeClock({ wallMs: Date.now() }),
    });
    t.defer(() => pages.close());
    const { answers, commands, live } = pages.panel;
    for (const name of ['reloadSettings', 'surveyServiceStatus', ...Object.keys(CLINIC_CONTRACT)])
      answers.set(name, () => node.business.panelMethods[name]!(commands.at(-1)!.params));
    await storeSettings(pages.panel, 'sms', {
      settings: { ...(await readSmsSettings(node.admin)).settings, isEnabled: true },
      callbackToken: '',
    });
    const { telephony } = parseExampleCalls(parseSite(exampleSite()), true);
    const agents = telephony.agents.map((one) => ({ ...EXAMPLE_DIRECTORY.agents[0], ...one }));
    answers.set('directory', { ...EXAMPLE_DIRECTORY, departments: exampleRouting.departments, agents });
    await live.refreshDirectory();
    await seedPanel(pages.panel, 'surveys');
    await waitFor(
      'the business process has counted the answers',
      async () => {
        await node.tick();
        return (await query(store, 'SELECT 1 FROM programme_untallied LIMIT 1')).length === 0;
      },
      { deadlineMs: 30_000 },
    );
    await pages.goTo('programmes');
    await pages.setLanguage('en');
    await pages.show({});
  });

  it('lists the survey of a new site in one language, and says whether the chat is off', async () => {
    const row = pages.page.getByRole('row', { name: /^Service satisfaction/ });
    await row.getByText('The web chat is off').waitFor();
    assert.not.match(await row.innerText(), /服务/);
    const { settings, version } = await readChatSettings(node.admin);
    const chat = { ...settings, isEnabled: true, publicUrl: ADDRESS };
    await saveChatSettings(node.admin, { settings: chat, version, by: 'test' });
    await pages.page.reload();
    await pages.show({});
    await row.getByRole('switch', { checked: true }).waitFor();
    assert.not.match(await row.innerText(), 'The web chat is off');
  });

  it('has the same parts in the same order in the form of each kind', async () => {
    const { page } = pages;
    await pages.setLanguage('zh');
    await page.getByText('服务满意度', { exact: true }).waitFor();
    await page.screenshot({ path: join(SHOTS, 'survey-list.zh-CN.png'), animations: 'disabled' });
    const all = ['联系对象', '联系时间', '联系内容', '联系方式'];
    for (const [name, parts] of [
      ['门诊满意度', all],
      ['就诊提醒', all],
      ['区域通知', all],
      ['停诊通知', [all[0], all[3]]],
      ['通话与咨询评价', all.slice(0, 3)],
    ] as const) {
      await chooseTemplate(page, name);
      await pane().getByRole('separator').first().waitFor();
      assert.equal(await pane().getByRole('separator').allInnerTexts(), parts, name);
      await page.screenshot({ path: join(SHOTS, `survey-kind-${name}.png`), animations: 'disabled' });
      await page.locator('.ant-modal-close').click();
      await page.locator('.ant-modal').waitFor({ state: 'detached' });
    }
    await pages.setLanguage('en');
  });

  it("starts a rule for SMS links once they have the site's address, and saves all settings with one button", async () => {
    await pages.page.getByRole('button', { name: 'Edit' }).click();
    await click('Add a rule');
    await choose('How', 'SMS link after a call');
    await start();
    await pane().getByText('The links have no address').first().waitFor();
    await pages.page.locator('.ant-modal-close').click();
    await pages.page.reload();
    await pages.show({});
    await pages.goTo('questionnaire-settings');
    await pane().getByLabel('Send links by SMS').last().check();
    await save();
    await approvePending(pages.panel);
    await save();
    await pane().getByLabel('Contact until (hour)').fill('19');
    await pane().getByLabel('Send until (hour)').fill('25');
    assert.is(await pane().getByText(ADDRESS).count(), 2);
    assert.is(await pages.page.getByRole('button', { name: 'Save' }).count(), 1);
    // The first part is stored although the second is refused, which must not make the next attempt a conflict.
    await save();
    await pane().getByLabel('Send until (hour)').fill('18');
    await save();
    const { links } = (await readSurveySettings(node.admin)).settings;
    assert.equal(
      [links.url, links.toHour, (await readProgrammeSettings(node.admin)).toHour],
      [ADDRESS, 18, 19],
    );
    await pages.setLanguage('zh');
    await pane().getByText('待发送链接').waitFor();
    await pages.page.screenshot({ path: join(SHOTS, 'survey-settings.zh-CN.png'), animations: 'disabled' });
    await pages.setLanguage('en');
    await pages.goTo('programmes');
  });

  it('saves a question, a rule and an outside service, and explains an error', async () => {
    await pages.page.getByRole('button', { name: 'Edit' }).click();
    await click('Add a question');
    await pane().getByLabel('Chinese', { exact: true }).last().fill('坐席态度如何？');
    await click('Move up');
    await click('Add a rule');
    await choose('Department', exampleRouting.departments[1]!.names.en);
    await choose('Question 1', 'Yes or no');
    await click('Save and start');
    await pane().getByText('Make the first question a rating').waitFor();
    await choose('Question 1', 'Rating, 1 to 5');
    assert.equal(await findViolations(pages.page), []);
    await pages.page.screenshot({ path: join(SHOTS, 'survey-editor.png') });
    await start();
    await pages.goTo('questionnaire-settings');
    await pane().getByText('Outside service', { exact: true }).click();
    await pane().getByLabel('Address of the service').fill('https://survey.example.org/renmin');
    await pane().getByLabel('Access key').fill('k'.repeat(43));
    await save();
    await approvePending(pages.panel);
    await save();
    const { settings, hasKey } = await readSurveySettings(node.admin);
    const [row] = await node.admin.store.read([
      'SELECT content FROM follow_up_plans p JOIN follow_up_versions v ON v.id = version_id',
    ]);
    const { name, questions, rules = [] } = JSON.parse(row!.content) as Plan;
    assert.equal(questions[0]!.ranges, STANDARD_SURVEY.questions[0]!.ranges);
    const kinds = questions.map(({ kind }) => kind);
    assert.equal(kinds, ['rating', 'yesNo', 'rating', 'comment']);
    assert.equal(rules[2], {
      channel: 'call',
      departmentId: 'reception',
      percent: 100,
    });
    assert.is(name, STANDARD_SURVEY.name);
    assert.equal([settings.links.isOutside, hasKey], [true, true]);
  });

  it('shows the settings and the results accessibly in both languages', async () => {
    const { page } = pages;
    const violations = [];
    for (const [language, suffix, outbound] of [
      ['zh', '.zh-CN', '外发数据清单'],
      ['en', '', 'Data that leaves the hospital'],
    ] as const) {
      await pages.goTo('questionnaire-settings');
      await pages.setLanguage(language);
      await page.getByText(outbound).click();
      await page.getByText('publicKey').waitFor();
      violations.push(...(await findViolations(page)));
      await page.locator('.ant-collapse').screenshot({ path: join(SHOTS, `survey-outbound${suffix}.png`) });
      await pages.goTo('results');
      await page.locator('canvas').first().waitFor();
      violations.push(...(await findViolations(page)));
      await page.screenshot({ path: join(SHOTS, `survey-results${suffix}.png`) });
    }
    await page.getByRole('button', { name: 'Remark' }).click();
    await page
      .getByText(/很清楚|态度很好/)
      .first()
      .waitFor();
    assert.equal(violations, []);
  });

  it("submits the patient's form on a phone", async (t) => {
    const [dataFolder, keys, token] = [makeFolder(t), createAnswerKeys(), 'a'.repeat(22)];
    HospitalFolder.add(dataFolder, 'h');
    const hospital = HospitalFolder.find(dataFolder, 'h')!;
    const questions = formQuestionsOf(STANDARD_SURVEY);
    const invitation = { tokenHash: hashToken(token), expiresWallMs: Date.now() + 600_000, questions };
    const request = { publicKey: keys.publicKey, invitations: [invitation], received: [] };
    hospital.exchange(request);
    const log = openLog({ name: 'test', level: 'silent' });
    const server = createSurveyServer({ dataFolder, tls: undefined, clock: node.clock, log }).listen(
      0,
      '127.0.0.1',
    );
    t.defer(() => server.close().closeAllConnections());
    await once(server, 'listening');
    const { page } = pages;
    await page.setViewportSize({ width: 360, height: 480 });
    await page.goto(
      `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/h/s/${token}?lang=en`,
    );
    await page.screenshot({ path: join(SHOTS, 'survey-form.png') });
    await page.getByRole('link', { name: '中文' }).click();
    await page.getByLabel('非常满意').check();
    await page.screenshot({ path: join(SHOTS, 'survey-form.zh-CN.png') });
    assert.equal(await findViolations(page), []);
    await page.getByRole('textbox').fill('很好');
    await page.getByRole('button').click();
    await page.getByText('评价已提交').waitFor();
    const { sealed } = hospital.exchange(request).answers[0]!;
    assert.equal(findDecryptedAnswers(keys, invitation.tokenHash, sealed), ['5', '', '很好']);
  });
});
