/** An upgraded site gets its emergency key from the to-do list. Screenshots are left in artefacts/panel-shots. */
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { toneWav } from '#test/support/business/fake-models.js';
import { openWizardSite, planWizardConfigs } from '#test/support/fakes/wizard-site.js';
import { openPromptStore } from '#test/support/panel/open-prompt-store.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

spec('the emergency key in the panel', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  let store: ReturnType<typeof openPromptStore>;
  const click = (name: string) => pages.page.getByRole('button', { name, exact: true }).click();
  const inspect = async (text: string, name: string): Promise<void> => {
    await pages.page.getByText(text).last().waitFor();
    await pages.page.screenshot({
      path: `${projectRoot}/artefacts/panel-shots/${name}.png`,
      animations: 'disabled',
    });
    assert.equal([await findViolations(pages.page), pages.errors], [[], []]);
  };

  before(async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    store = openPromptStore(t);
    const unchecked = { 'zh-CN/emergencyKey': { sha256: '0'.repeat(64), bytes: 8058, by: 'li', wallMs: 0 } };
    await store.configVersions.change('prompts', () => JSON.stringify(unchecked), 'li');
    await store.prompts.sync();
    pages = await PagesBrowser.open({
      roles: ['operations'],
      database,
      prompts: store.prompts,
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
  });

  it('previews the starting configuration from its to-do, and applies it with one click', async (t) => {
    const { page, panel } = pages;
    const site = await openWizardSite(t);
    await site.removeStartingConfig();
    const pharmacy = { id: 'department-1', names: { zh: '门诊药房', en: 'Dispensary' } };
    const departments = [...site.config.routing.status().config.departments, pharmacy];
    await site.change('Routing', { departments });
    site.serve(panel);
    panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, departments });
    await panel.live.refreshDirectory();
    for (const [language, todo, chosen] of [
      ['en', 'Waiting callers lack', 'Dispensary'],
      ['zh', '排队的患者缺少急症键', '门诊药房'],
    ] as const) {
      await pages.goTo('overview');
      await pages.setLanguage(language);
      await pages.show({});
      await page.getByRole('link', { name: todo }).click();
      await page.getByRole('dialog').getByText(chosen).waitFor();
      await inspect(chosen, `starting-config-${language}`);
    }
    await click('立即应用');
    await page.getByRole('tab', { name: '呼入路由' }).click();
    await page.getByRole('cell', { name: '总机菜单' }).waitFor();
    assert.equal(await site.testKey(), ['menu ok', 'queue ok', 'afterHours ok']);
    assert.match(JSON.stringify(site.config.flows.status().config), pharmacy.id);
  });

  it('adds the standard outbound routes to a site that was installed without a carrier', async (t) => {
    const site = await openWizardSite(t, '10.0.0.20');
    const readOutbound = () => site.config.routing.status().config.outbound;
    const standard = readOutbound();
    await site.change('Routing', { outbound: [] });
    site.serve(pages.panel);
    const { trunks } = planWizardConfigs('10.0.0.20').telephony;
    pages.panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, trunks });
    await pages.panel.live.refreshDirectory();
    await pages.goTo('routing');
    await pages.page.reload();
    await inspect('尚无呼出路由', 'default-outbound');
    for (const name of ['添加标准路由', '保存并生效', '确定']) await click(name);
    await pages.page.locator('.draft-bar').waitFor({ state: 'detached' });
    assert.equal(readOutbound(), standard);
  });

  it('points out an unchecked recording, and asks before a new one replaces the emergency key', async () => {
    const { page } = pages;
    await pages.goTo('prompts');
    const warning = page.getByText('emergencyKey（中文）可能未播报急症键');
    await warning.waitFor();
    const row = page.getByRole('row', { name: 'emergencyKey' });
    await row
      .locator('input[type=file]')
      .setInputFiles({ name: 'own.wav', mimeType: 'audio/wav', buffer: toneWav(400, 1) });
    await inspect('患者通过这条提示音得知急症键', 'prompt-emergency-key');
    await click('是，我已试听确认');
    await warning.waitFor({ state: 'detached' });
  });

  it('calls the duty mobile only on request, and shows whether a person accepted', async () => {
    const { page, panel } = pages;
    const calls = () =>
      panel.commands.filter(({ method }) => method === 'testDutyMobile').map(({ params }) => ({ ...params }));
    await pages.goTo('go-live');
    await click('测试值班手机');
    assert.equal(calls(), []);
    panel.answers.set('testDutyMobile', { outcome: 'notAccepted' });
    await click('立即呼叫');
    await inspect('可能是语音信箱接听', 'go-live-duty-mobile');
    panel.answers.set('testDutyMobile', { outcome: 'accepted' });
    await page.getByLabel('模拟患者的号码').fill('13800138000');
    await click('立即呼叫');
    await page.getByText('已接听并按键确认').waitFor();
    assert.equal(calls(), [{}, { caller: '13800138000' }]);
    assert.is(panel.store.entries.filter(({ action }) => action === 'dutyMobileTested').length, 2);
  });
});
