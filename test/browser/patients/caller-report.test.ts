/** The daily job "tell a verified caller their report", in Chinese, from the standing grant to the findings. */
import { join } from 'node:path';
import { FakeClock } from '#cluster/base/clock.js';
import { maskLiveCalls } from '#web-admin/auth/model/mask-numbers.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import {
  callOf,
  FINDINGS,
  OWN_NUMBER,
  prepareScreenPop,
  seatOf,
  talkingAt,
} from '#test/support/panel/screen-pop-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { openTestStore } from '#test/support/store/test-store.js';

spec('telling a verified caller their report', { deadlineMs: 120_000 }, (it, before) => {
  let pages: PagesBrowser;
  let site: Awaited<ReturnType<typeof prepareScreenPop>>;

  before({ deadlineMs: 120_000 }, async (t) => {
    const database = await openTestStore(t);
    await resetStore(database);
    const clock = new FakeClock({ wallMs: Date.now() });
    pages = await PagesBrowser.open({
      database,
      clock,
      roles: ['operations'],
      displayName: '周工',
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    site = await prepareScreenPop(pages.panel);
    // The agent is the third user, after the two who give the grant.
    const { agents } = pages.panel.answers.get('directory') as { agents: { account: string }[] };
    agents[0]!.account = 'someone-2';
  });

  const click = (name: string | RegExp): Promise<void> => pages.page.getByRole('button', { name }).click();
  const see = (selector: string, hasText: string | RegExp): Promise<void> =>
    pages.page.locator(selector, { hasText }).first().waitFor();
  const screenshot = (name: string): Promise<unknown> =>
    pages.page.screenshot({
      path: join(projectRoot, `artefacts/panel-shots/standing-${name}.png`),
      animations: 'disabled',
    });

  async function openReport(callId: string, fields: object = {}): Promise<void> {
    await site.show(
      [callOf(callId, { ...talkingAt('8001'), ...fields })],
      [seatOf('8001', { state: 'talking', callId })],
    );
    const { nodes, seats, calls } = pages.panel.live.siteSnapshot();
    await pages.goTo('seat', { nodes: nodes.slice(0, 1), seats, calls: maskLiveCalls(calls, ['agent']) });
    // The previous caller's dialog closes with that call.
    await pages.page.getByRole('dialog').waitFor({ state: 'detached' });
    await click('查看 血糖');
  }

  it('is allowed once by two people, who see names and the reason', async () => {
    const { page } = pages;
    await pages.goTo('approvals');
    await click('申请长期授权');
    await page.getByText('或用本人号码来电并核对身份').click();
    await page.getByLabel('申请原因').fill('患者常来电询问检验结果');
    await screenshot('form');
    await click(/提\s?交/);
    await see('.ant-card', '需由其他用户审批');
    await pages.changeUser(['dutyManager'], [], '孙静');
    await pages.goTo('approvals');
    await see('.ant-card', /长期授权：坐席，90 天。查看来电人本人的报告.*患者常来电询问检验结果.*周工/);
    await click(/同\s?意/);
    await see('tr', '周工, 孙静');
    await screenshot('given');
    assert.equal(await findViolations(page), []);
  });

  it('then takes one click after an SMS code', async () => {
    await pages.changeUser(['agent'], ['reception']);
    site.his.verifiedRef = 'mother';
    await openReport('c1');
    assert.is(await pages.page.locator('[role=dialog] .patient-text').innerText(), FINDINGS);
  });

  it("takes the date of birth on the patient's own number, and asks no approver", async () => {
    await openReport('c2', { caller: { kind: 'trunk', number: OWN_NUMBER } });
    await see('[role=dialog]', '请先核对来电人身份');
    await screenshot('check');
    await pages.page.getByRole('dialog').getByRole('searchbox').fill('19800517');
    await see('[role=dialog]', FINDINGS);
    assert.equal(
      pages.panel.identity.options.cache.approvals.map(({ kind }) => kind),
      ['standingGrant'],
    );
  });

  it('is no longer offered once the caller has hung up', async () => {
    const hint = pages.page.getByText('可直接查看');
    await hint.waitFor();
    await site.show([], [seatOf('8001', { state: 'wrapUp', callId: 'c2' })]);
    const { nodes, seats } = pages.panel.live.siteSnapshot();
    await pages.goTo('seat', { nodes: nodes.slice(0, 1), seats, calls: [] });
    await pages.page.locator('.seat-wrapUp').waitFor();
    await see('.patient-card', '血糖');
    assert.is(await hint.count(), 0);
  });

  it('still needs a request on a call that the agent has dialled, and says why', async () => {
    const parties = {
      caller: { kind: 'seat', seatId: 'seat-8001' },
      other: { kind: 'trunk', number: OWN_NUMBER },
    };
    await openReport('c3', {
      direction: 'outbound',
      dialled: OWN_NUMBER,
      departmentId: undefined,
      ...parties,
    });
    await see('[role=dialog]', /长期授权仅在患者来电的通话期间有效.*紧急调阅/);
    assert.not.match(await pages.page.content(), FINDINGS);
    assert.is(await pages.page.getByText('可直接查看').count(), 0);
  });
});
