/**
 * The pages of reminders, broadcasts and call lists in a browser, with a real business process and store. With
 * WARDLINE_SCREENSHOTS=<folder>, it also takes the screenshots of the user guide.
 */
import { CALL_LISTS_CONTRACT } from '#cluster/contracts/call-lists.js';
import { CAMPAIGNS_CONTRACT } from '#cluster/contracts/campaigns.js';
import { encodeText } from '#appliance/business/base/hl7/charset.js';
import { setOptOut } from '#appliance/business/channels/sms/index.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { chooseTemplate } from '#test/support/browser/choose-template.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { CampaignScene, HOUR_MS } from '#test/support/business/campaign-scene.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';

const SCREENSHOTS = process.env['WARDLINE_SCREENSHOTS'];

let scene: CampaignScene;
let pages: PagesBrowser;

const click = (name: string): Promise<void> =>
  pages.page.getByRole('button', { name, exact: true }).last().click();
const see = (text: string | RegExp): Promise<void> => pages.page.getByText(text).first().waitFor();
const idInUrl = (): string => pages.page.url().split('/').at(-1) ?? '';

async function post(roles: readonly string[], url: string, payload: object = {}) {
  const { server, headers, logIn } = pages.panel;
  return server.inject({ method: 'POST', url, payload, headers: headers(await logIn(roles)) });
}

/** Checks the current page with axe. It stays in English. */
async function inspect(name: string, ready: string): Promise<void> {
  for (const language of SCREENSHOTS === undefined ? ['en'] : ['zh', 'en']) {
    await pages.setLanguage(language);
    await pages.show({});
    await see(ready);
    assert.equal(await findViolations(pages.page), []);
    const path = `${SCREENSHOTS}/${name}${language === 'zh' ? '.zh-CN' : ''}.png`;
    if (SCREENSHOTS !== undefined) await pages.page.screenshot({ path });
  }
}

spec('campaigns in the panel', { deadlineMs: 200_000 }, (it, before) => {
  before({ deadlineMs: 90_000 }, async (t) => {
    const { client: database } = await startRqlited(t);
    scene = await CampaignScene.open(t, database);
    scene.skipTo(10);
    await scene.feed(
      ...Array.from({ length: 480 }, (_, index) => {
        const { id, family, given, regionCode, phones } = demoPatient(index);
        return { kind: 'patient', patient: { id, name: family + given, regionCode, phones } } as const;
      }),
    );
    pages = await PagesBrowser.open({
      roles: ['dutyManager'],
      displayName: '李娜',
      width: 1366,
      height: 768,
      database,
    });
    t.defer(() => pages.close());
    for (const method of Object.keys({ ...CAMPAIGNS_CONTRACT, ...CALL_LISTS_CONTRACT }))
      pages.panel.answers.set(method, scene.site.a.business.panelMethods[method]);
    await pages.goTo('programmes');
    await pages.setLanguage('en');
  });

  it('imports a GB18030 file after its bad lines are corrected, and an agent works on the list', async () => {
    const { page } = pages;
    const choose = (csv: string): Promise<void> =>
      page
        .locator('input[type=file]:enabled')
        .setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer: encodeText(csv, 'gb18030') });
    await pages.goTo('programmes');
    await chooseTemplate(pages.page, 'Reminder');
    await page.getByLabel('Name', { exact: true }).fill('出院随访');
    await page.getByLabel('Imported list').first().check();
    await page.getByLabel('SMS', { exact: true }).uncheck();
    await page.getByLabel('Agent call').check();
    await page
      .getByLabel('Call script')
      .fill('{name}您好，这里是示范医院随访中心。请问您出院后恢复得怎么样？{note}');
    await click('Next: import recipients');
    await choose(
      'number,name,note\r\n13911110001,王珅,请两周后复诊。\r\n123,李弢,x\r\n13911110003,a,b,c\r\n',
    );
    await see(/^3Phone number123Enter a whole mobile/);
    await see(/^4This row has more cells/);
    assert.equal(await findViolations(page), []);
    await choose('number,name,note\r\n13911110001,王珅,请两周后复诊。\r\n13911110002,=1+1,请按时服药。\r\n');
    await click('Confirm import');
    await see('Recipients: Agent call 2');
    const id = idInUrl();
    await click('Edit');
    await page.getByLabel('Call attempts').fill('3');
    await click('Save');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    assert.is((await scene.read(id)).settings.attemptsMax, 3);
    await see('请两周后复诊。');
    await click('Start');
    await click('OK');
    await waitFor('the start is requested', () => pages.panel.identity.options.cache.approvals[0]);
    await approvePending(pages.panel);
    await page.getByRole('button', { name: 'OK', exact: true }).waitFor({ state: 'hidden' });
    await click('Start');
    await click('OK');
    await see('Running');

    await pages.goTo('tasks');
    await click('Next');
    await see('王珅您好');
    await inspect('call-list', '+86139****0001');
    const optOut = (isOptedOut: boolean) =>
      setOptOut(scene.site.a.admin, { number: '13911110001', isOptedOut, by: 'test' });
    await optOut(true);
    await pages.setLanguage('en');
    await pages.show({});
    await see('Do not call. The number has opted out.');
    await optOut(false);
    await click('Informed');
    await see('No call to this patient was answered');
    await click('OK');
    await scene.until(id, { 'delivered reached': 1, waiting: 1 });

    const { server, headers, logIn } = pages.panel;
    const report = async (role: string): Promise<string> =>
      (await server.inject({ url: `/api/campaigns/${id}/report`, headers: headers(await logIn([role])) }))
        .body;
    assert.match(
      await report('dutyManager'),
      /13911110002,'=1\+1,.*\r\n.*13911110001,王珅,,agent,delivered,reached/,
    );
    assert.match(await report('complianceOfficer'), /From the file\r\n.*,请按时服药。\r\n/);
    assert.match(await report('supervisor'), /139\*{4}0001,王\*\*,/);
    assert.match(await report('agent'), 'PANEL_NOT_ALLOWED');
    assert.ok(pages.panel.store.entries.some(({ action }) => action === 'campaignExported'));
  });

  it('shows the answers to automated reminder calls', async () => {
    for (let index = 1; index <= 6; index += 1) {
      const { family, given } = demoPatient(index);
      await scene.book(600 + index, scene.nowWallMs + (23 + Math.floor(index / 6) * 5) * HOUR_MS, 'booked', {
        name: family + given,
      });
    }
    await pages.goTo('programmes');
    await chooseTemplate(pages.page, 'Reminder');
    await pages.page.getByLabel('Name', { exact: true }).fill('门诊预约提醒');
    await pages.page.getByLabel('SMS', { exact: true }).uncheck();
    await pages.page.getByLabel('Automated call').check();
    await click('Save and preview');
    await see('确认请按1，取消请按2');
    const id = idInUrl();
    await scene.site.a.panel('controlCampaign', { id, action: 'start' });
    await scene.until(id, { queued: 5, waiting: 1 });
    await scene.endCalls(await scene.claimCalls(), '1', '1', 'busy', '2', '1');
    await scene.until(id, {
      'delivered confirmed': 3,
      'delivered declined': 1,
      'waiting busy': 1,
      waiting: 1,
    });
    await inspect('reminder', '+8613911110605');
    await see('Cancelled by the patient: 1');

    const { a } = scene.site;
    await scene.untilTrue(
      'the HIS has the answers',
      async () => (await a.admin.store.read(["SELECT 1 FROM his_outbox WHERE state <> 'done'"])).length === 0,
    );
    await a.admin.store.write([
      ["UPDATE his_cursors SET wall_ms = ? WHERE feed = 'baseline'", scene.nowWallMs + HOUR_MS],
    ]);
    await scene.book(601, scene.nowWallMs + 22 * HOUR_MS, 'booked', {
      name: demoPatient(1).family + demoPatient(1).given,
    });
    await scene.catchUp();
    await see('Change withheld: 1');
    await see('4 / 7');
    const { config } = (await a.panel('interfaces')).interfaces[0]!;
    await a.panel('putInterface', { config: { ...config, isEnabled: false }, by: 'test' });
    await see('No HIS interface polls or receives');
    await pages.page.getByRole('heading', { name: /Blocked/ }).waitFor();
    await pages.page.getByRole('button', { name: 'Discard the changes' }).waitFor();
    const row = pages.page.getByRole('row', { name: /Found after a first poll/ });
    await row.waitFor();
    if (SCREENSHOTS !== undefined) await row.scrollIntoViewIfNeeded().then(() => inspect('withheld', '→'));
    assert.equal(await findViolations(pages.page), []);
    await a.panel('putInterface', { config, by: 'test' });
    await scene.tick();
    const unseen = { action: 'discardWithheld', count: 0 };
    assert.is((await post(['dutyManager'], `/api/campaigns/${id}/control`, unseen)).statusCode, 409);
    await row.getByRole('button', { name: 'Send' }).click();
    await click('OK');
    await pages.page.getByText('Change withheld: 1').waitFor({ state: 'hidden' });
  });

  it('sends a broadcast only after a second person has approved its preview', async () => {
    const { page } = pages;
    await pages.goTo('programmes');
    await chooseTemplate(pages.page, 'Broadcast');
    await page.getByLabel('Name', { exact: true }).fill('高温红色预警');
    await page.getByLabel('SMS text').fill('今日发布高温红色预警，请老年人和慢性病患者减少外出。退订回TD');
    await click('Save and preview');
    await see('Choose at least one region.');
    await page.getByLabel('Regions').fill('北京市朝阳');
    await page.getByTitle('北京市朝阳区 (110105)').click();
    await page.getByLabel('Name', { exact: true }).click();
    await click('Save and preview');
    await see('Recipients: SMS 120');
    const id = idInUrl();
    assert.match(
      (await post(['dutyManager'], `/api/campaigns/${id}/control`, { action: 'start' })).body,
      'CAMPAIGN_NOT_APPROVED',
    );
    assert.is(
      (await post(['supervisor'], `/api/campaigns/${id}/control`, { action: 'stop' })).statusCode,
      403,
    );
    await click('Request approval');
    await page.locator('.ant-modal-footer button').click();
    await see('Send broadcast 高温红色预警');
    await inspect('broadcast', '高温红色预警');

    const url = `/api/approvals/${pages.panel.identity.options.cache.approvals.find(({ kind }) => kind === 'broadcast')?.approvalId}/decision`;
    const own = await page.evaluate<string>(
      `fetch('${url}', { method: 'POST', headers: { 'x-wardline': '1', 'x-wardline-revision': '*', 'content-type': 'application/json' },
        body: '{"decision":"approve"}' }).then((response) => response.text())`,
    );
    assert.match(own, 'PANEL_APPROVAL_REFUSED');
    // The patient who declined a reminder above has been notified of the cancellation.
    assert.equal(
      scene.centre.smsReceived().filter(({ text }) => !text.includes('已取消')),
      [],
    );
    assert.is((await post(['complianceOfficer'], url, { decision: 'approve' })).statusCode, 200);
    await scene.until(id, { delivered: 120 }, 'finished');
    await see('120 / 120');
    await pages.goTo('programmes');
    await see('Finished');
    assert.equal(await findViolations(page), []);
    assert.equal(
      pages.errors.filter((error) => !error.includes('Failed to load resource')),
      [],
    );
  });
});
