/** The Site keys page against an in-memory panel. Screenshots are left in artefacts/panel-shots. */
import { describeRotation } from '#ops/membership/rotate-keys.js';
import type { ApprovalView } from '#web-admin/features/platform/accounts/schemas.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

spec('the Site keys page', { deadlineMs: 120_000 }, (it) => {
  it('requests a rotation, and shows its progress once a second person has approved it', async (t) => {
    const pages = await PagesBrowser.open({ roles: ['securityAdministrator'], width: 1366, height: 900 });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const open = async (language: string): Promise<void> => {
      await pages.goTo('keys/site');
      await pages.setLanguage(language);
      await pages.show({});
    };
    await open('en');
    await page.getByText('its keys cannot be rotated here').waitFor();
    await page.getByText('Create a new backup key').waitFor();

    const status = { ...describeRotation(undefined), hostIds: ['a', 'b', 'd'] };
    panel.answers.set('rotationStatus', { ...status, hasReplacedHost: true });
    panel.answers.set('checkRotation', null);
    panel.answers.set('advanceRotation', { isCurrent: true });
    await page.getByText('A machine was replaced after').waitFor();
    await page.getByRole('button', { name: 'Request a rotation' }).click();
    await page.fill('#reason', 'Node B was stolen');
    await page.click('.ant-modal .ant-btn-primary');
    await page.getByText('(rotation 1)').first().waitFor();

    const headers = panel.headers(await panel.logIn(['operations']));
    const [request] = (await panel.server.inject({ url: '/api/approvals', headers })).json<ApprovalView[]>();
    const url = `/api/approvals/${request!.approvalId}/decision`;
    const decided = await panel.server.inject({
      method: 'POST',
      url,
      headers,
      payload: { decision: 'approve' },
    });
    assert.is(decided.statusCode, 200, decided.body);
    panel.answers.set('rotationStatus', {
      ...status,
      isUnfinished: true,
      rotatedWallMs: panel.clock.wallMs(),
    });

    for (const [language, suffix, text] of [
      ['en', '', 'Switch B to the new keys'],
      ['zh', '.zh-CN', 'B 启用新密钥'],
    ] as const) {
      await open(language);
      await page.locator('.ant-steps-item-process').waitFor();
      await page.getByText(text).waitFor();
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/site-keys${suffix}.png` });
      assert.equal(await findViolations(page), []);
    }
    assert.equal(pages.errors, []);
  });
});
