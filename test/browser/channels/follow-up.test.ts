/**
 * The follow-up pages in a browser, with the demo's data and real business processes. With WARDLINE_SCREENSHOTS=<folder>, it
 * also takes the screenshots of the user guide.
 */
import type { PlanView } from '#appliance/business/channels/follow-up/schemas.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { FollowUpScene } from '#test/support/business/follow-up-scene.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const SCREENSHOTS = process.env['WARDLINE_SCREENSHOTS'];
const PATIENT = { id: 'P100', name: '李弢', birth: '19500517', number: '13911119999' };

let scene: FollowUpScene;
let pages: PagesBrowser;

const click = (name: string): Promise<void> =>
  pages.page.getByRole('button', { name, exact: true }).last().click();
const see = (text: string | RegExp): Promise<void> => pages.page.getByText(text).first().waitFor();

async function inspect(name: string): Promise<void> {
  assert.equal(await findViolations(pages.page), []);
  if (SCREENSHOTS !== undefined)
    await pages.page.screenshot({ path: `${SCREENSHOTS}/follow-up-${name}.png` });
}

spec('follow-up in the panel', { deadlineMs: 200_000 }, (it, before) => {
  before({ deadlineMs: 90_000 }, async (t) => {
    const { client: database } = await startRqlited(t);
    pages = await PagesBrowser.open({
      roles: ['clinician', 'supervisor'],
      departments: ['reception'],
      displayName: '李娜',
      database,
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    scene = await FollowUpScene.open(t, database, pages.panel);
    await scene.nodes.book(1, scene.nodes.nowWallMs);
    await seedPanel(pages.panel, 'followUp');
    await pages.goTo('follow-up');
    await pages.setLanguage('zh');
    await see('须经医师审核');
    await inspect('plans.zh-CN');
    await pages.setLanguage('en');
  });

  it("lets a clinician write a plan for a colleague's approval, and a nurse take a patient through it", async () => {
    const { page } = pages;
    await see("Needs a clinician's approval");
    await inspect('plans');
    await click('New follow-up plan');
    await page.getByLabel('Name', { exact: true }).fill('肺炎随访');
    await page.getByLabel('Responsible department').click();
    await page.locator('.ant-select-item-option').first().click();
    for (const channel of ['SMS link', 'Automated call']) await page.getByLabel(channel).uncheck();
    await page.getByLabel('Contact days').pressSequentially('0,');
    await page.getByLabel('Chinese', { exact: true }).fill('还发烧吗？');
    await page.getByLabel('Option', { exact: true }).first().fill('不烧了');
    await page.getByLabel('Option', { exact: true }).last().fill('还在烧');
    await page.getByLabel('Level').last().click();
    await page.getByTitle('Worrying', { exact: true }).click();
    await click('Save');
    await see('Enter at least one HIS department or diagnosis code.');
    await page.getByLabel('Diagnosis codes').pressSequentially('J18,');
    await inspect('form');
    await click('Save');
    await page.getByRole('row', { name: '肺炎随访' }).getByRole('button', { name: 'Review' }).click();
    await see('还在烧');
    await see('another clinician of the department must approve it');
    await inspect('review');
    const colleague = await scene.user('clinician');
    const plans = JSON.parse((await colleague('follow-up/plans')).body) as PlanView[];
    await colleague(`follow-up/plans/${plans.find(({ draft }) => draft.name === '肺炎随访')!.id}/approve`, {
      revision: 1,
    });
    await page.keyboard.press('Escape');
    await page.getByRole('row', { name: /肺炎随访.*Version 1/ }).waitFor();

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
    await see("a nurse's ticket is open");

    await scene.tick(3);
    await pages.goTo('follow-up');
    await page.getByRole('tab', { name: 'Patients' }).click();
    await page.getByRole('row', { name: PATIENT.name }).getByRole('button', { name: 'Details' }).click();
    await see('还在烧');
    await inspect('patients');
  });

  it('charts the outcomes', async () => {
    await pages.goTo('outcomes');
    await pages.page.getByText('Coverage: patients who answered').scrollIntoViewIfNeeded();
    await inspect('outcomes');
  });
});
