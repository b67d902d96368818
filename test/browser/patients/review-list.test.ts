/** The review list and the patient card in a browser, with the demo's messages, the business process and a real store. */
import { irregularMessages, registration } from '#ops/tooling/lab/his/demo-messages.js';
import { demoPatient } from '#ops/tooling/lab/his/demo-patients.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { Hl7Site } from '#test/support/his/hl7-site.js';
import { pid } from '#test/support/his/hl7-text.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { untilStored, uploadFile } from '#test/support/his/load-file.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const TIME = '20250301080000';
const METHODS = [
  'interfaces',
  'checkInterface',
  'putInterface',
  'inputCounts',
  'reviews',
  'reviewContent',
  'resolveReview',
  'discardReview',
  'loadedFiles',
  'filePreview',
  'fileChanges',
  'approveFile',
  'discardFile',
];

async function open(t: TestContext, ...roles: string[]) {
  const pages = await PagesBrowser.open({ roles, height: 900 });
  t.defer(() => pages.close());
  const { page } = pages;
  const shoot = (name: string) =>
    page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/${name}.png`, animations: 'disabled' });
  return { pages, page, shoot };
}

spec('hospital inputs in the panel', { deadlineMs: 120_000 }, (it, before) => {
  let site: Hl7Site;

  before({ deadlineMs: 60_000 }, async (t) => {
    site = await Hl7Site.open(t, (await startRqlited(t)).client);
    const { accepted, held } = irregularMessages(TIME);
    const registrations = [0, 1, 19].map((index) => registration(demoPatient(index), TIME));
    for (const { type, body } of [...registrations, ...accepted]) await site.store(type.join('^'), body);
    for (const { type, body } of held) assert.match(await site.send(type.join('^'), body), /^(AE|held)/);
    await site.send('ORM^O01', pid('1'));
  });

  it('chooses the authority, and replays, resolves and discards held messages', async (t) => {
    const { pages, page, shoot } = await open(t, 'operations', 'complianceOfficer');
    const { panel } = pages;
    for (const method of METHODS)
      panel.answers.set(method, () =>
        site.a.business.panelMethods[method]!(panel.commands.at(-1)?.params ?? {}),
      );
    const click = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
    const reveal = async (): Promise<void> => {
      await page.locator('tr', { hasText: 'PID-5' }).getByRole('button').first().click();
      await page.getByRole('dialog').getByRole('textbox').fill('Checked with the laboratory');
      await page.locator('.ant-modal-footer .ant-btn-primary').click();
      await page.locator('mark', { hasText: '王珅' }).waitFor();
      await page.getByRole('dialog').getByRole('radio').first().check();
    };
    await pages.goTo('interfaces');
    for (const language of ['zh', 'en'] as const) {
      await pages.setLanguage(language);
      await pages.show({});
      await page.getByText(/(Phone number|电话号码) \(1\)/).waitFor();
      await shoot(`authorities-${language}`);
      await page.getByRole('tab').nth(1).click();
      await page.getByText('ORM^O01', { exact: true }).waitFor();
      await shoot(`review-list-${language}`);
      assert.equal(await findViolations(page), []);
      await reveal();
      await shoot(`review-dialog-${language}`);
      await page.locator('.ant-modal-close').click();
      await page.getByRole('tab').first().click();
    }
    const choose = async (): Promise<void> => {
      await click('Choose DEMO');
      await Promise.all([page.waitForResponse('**/api/his/interfaces'), click('OK')]);
    };
    await choose();
    await page
      .getByRole('alert')
      .filter({ hasText: /approv/i })
      .waitFor();
    await shoot('authority-waits');
    await approvePending(panel);
    await choose();
    await page.getByText("The hospital's", { exact: true }).waitFor();
    await page.getByRole('tab').nth(1).click();
    await click('Replay all');
    await page.getByText('Stored: 1. Still refused: 1.').waitFor();
    await reveal();
    await page.getByLabel('Patient ID', { exact: true }).fill('P404');
    await click('Store the message');
    await page.getByText('the index has no patient with this ID').first().waitFor();
    await page.getByLabel('Patient ID', { exact: true }).fill(demoPatient(1).id);
    await click('Store the message');
    await page.getByText('PID-5').waitFor({ state: 'detached' });
    await click('Discard');
    await click('OK');
    await page.getByText('No message is waiting').waitFor();
    assert.is((await site.reports(demoPatient(1).id)).length, 2);
    const audited = panel.store.entries
      .map(({ action }) => action)
      .filter((one) => one.startsWith('hisReview'));
    assert.equal(audited, ['hisReviewReplayed', 'hisReviewAssigned', 'hisReviewDiscarded']);
  });

  it("lets a duty manager see and approve a colleague's file, and discard another", async (t) => {
    const { pages, page, shoot } = await open(t, 'dutyManager');
    for (const method of METHODS) pages.panel.answers.set(method, site.a.business.panelMethods[method]);
    await site.store('ADT^A04', pid('F1^^^DEMO', '周^静'), pid('F2^^^DEMO', '赵^敏'));
    const file = [
      site.next('ADT^A08', pid('F1^^^DEMO', '周^静', { 13: '13600000001' })),
      site.next('ADT^A47', pid('F3^^^DEMO', '赵^敏'), 'MRG|F2^^^DEMO'),
    ];
    const upload = { nodes: [site.a], exportedWallMs: Math.floor(site.a.clock.wallMs()) };
    await uploadFile(file[1]!, upload);
    const id = await uploadFile(
      [file[0], site.next('ADT^A04', pid('F4^^^DEMO', '孙^丽'))].join('\r'),
      upload,
    );
    await pages.goTo('interfaces/bulk');
    for (const [language, review] of [
      ['zh', /审\s?批/],
      ['en', /Review/],
    ] as const) {
      await pages.setLanguage(language);
      await page.locator('.loaded-files').getByRole('button', { name: review }).first().click();
      await page.getByText('13600000001').waitFor();
      await shoot(`file-approval-${language}`);
      assert.equal(await findViolations(page), []);
      if (language === 'zh') await page.locator('.ant-modal-close').click();
    }
    await page.getByRole('button', { name: 'Approve the whole file' }).click();
    await page.getByText('and being stored').waitFor();
    await untilStored(site.a, id);
    await page
      .locator('.loaded-files tr', { hasText: 'Waits for' })
      .getByRole('button', { name: 'Discard' })
      .click();
    await page.getByRole('button', { name: 'OK' }).click();
    await page.getByText('Discarded. Records stored: 0').waitFor();
    await page.getByText('Finished. Records stored: 2').waitFor();
    assert.equal(
      [await site.idsOf({ number: '13600000001' }), (await site.card('F2')).patient.id],
      [['F1'], 'F2'],
    );
  });

  it("shows a matched caller, a death, and withdrawn and corrected reports, on the agent's card", async (t) => {
    const { pages, page, shoot } = await open(t, 'agent');
    await site.store('ADT^A08', pid(`${demoPatient(0).id}^^^DEMO`, '', { 29: '202503' }));
    const card = { ...(await site.card(demoPatient(0).id)), isMatched: true };
    const { show } = await prepareScreenPop(pages.panel);
    await show([callOf('c1', talkingAt('8001'))], [seatOf('8001', { state: 'talking', callId: 'c1' })]);
    pages.panel.answers.set('patientCards', { cards: [card], isStale: false }).set('patientCard', card);
    await pages.goTo('seat');
    for (const [language, ...texts] of [
      ['zh', '已故 2025-03', '已撤回', '已更正', '来电号码与信息匹配'],
      ['en', 'Deceased 2025-03', 'Withdrawn', 'Corrected', 'Caller ID and details match'],
    ] as const) {
      await pages.setLanguage(language);
      const { seats, calls } = pages.panel.live.siteSnapshot();
      await pages.show({ seats, calls });
      for (const text of texts)
        await page.locator('.patient-card').getByText(text, { exact: true }).waitFor();
      await shoot(`card-${language}`);
    }
  });
});
