/** A requester who starts without an approval key, in a browser, against vaults outside demo mode. */
import { join } from 'node:path';
import { FakeClock } from '#cluster/base/clock.js';
import type { RequestView } from '#web-admin/features/recording/recordings/schemas.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { startRecordingSite } from '#test/support/panel/recording-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { createApprover } from '#test/support/vault/test-approver.js';

spec('two signatures in a browser', { deadlineMs: 240_000 }, (it) => {
  it('keeps a request until its key is active, and requests and approves voicemail grants', async (t) => {
    const site = await startRecordingSite(t);
    await site.addPart('c1', Date.now() - 600_000, 10);
    const pages = await PagesBrowser.open({
      roles: ['dutyManager'],
      displayName: '李伟',
      width: 1366,
      height: 768,
      database: site.store,
      clock: new FakeClock({ wallMs: Date.now() }),
      vaults: site.vaults.map(({ vaultId, panel: ask }) => ({ id: vaultId, location: 'site', ask })),
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const click = (name: string | RegExp) => page.getByRole('button', { name }).last().click();
    const see = (text: string | RegExp) => page.getByText(text).first().waitFor();
    /** Checks a view's accessibility and takes its screenshot in both languages, ending in English. */
    const inspect = async (name: string, route: string, prepare: () => Promise<unknown>): Promise<void> => {
      for (const language of ['zh', 'en']) {
        await pages.goTo(route);
        await pages.setLanguage(language);
        await pages.show({});
        await prepare();
        await page.mouse.move(0, 0);
        assert.equal(await findViolations(page), []);
        const file = `${name}${language === 'zh' ? '.zh-CN' : ''}.png`;
        await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots', file) });
      }
    };

    // The recording has no CDR, and is found among the contacts all the same.
    await pages.goTo('contacts');
    await page.getByRole('row', { name: '无通话记录' }).getByRole('link').click();
    await page.getByText('副本与保存期限').click();
    await see('录音分段');
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/contact-recording.png') });
    await page.getByRole('link', { name: '返回联络记录' }).click();
    await page.getByLabel('联络编号').fill(' c1 ');
    await click(/查\s?询/);
    await see('申请调阅');

    await inspect('request-without-key', 'recordings/c1', async () => {
      await click(/^(Request|申请调阅)$/);
      await see(/sign it later|再签名/);
    });
    await click('Enrol a key in this browser');
    await see('is not active yet');
    await page.getByLabel('Reason').fill('投诉核查');
    await page.getByLabel('Case number').fill('TS-2026-0412');
    await click('Submit');
    await see('Requester to sign');
    await inspect('request-unsigned', 'recordings', async () => {
      await see(/is not active yet|尚未生效/);
    });
    await site.pin((await site.vaults[0].panel('status')).approvers.at(-1)!.credential);
    await panel.vaults.refresh();
    await click('Sign request');
    await see(/^Pending$/);

    const idOf = (name: string): string =>
      panel.identity.options.cache.accounts.find(({ displayName }) => displayName === name)!.accountId;
    for (const name of ['王芳', '陈静']) await panel.logIn(['agent'], ['reception', 'emergency'], name);
    const headers = panel.headers(await panel.logIn(['complianceOfficer'], [], '张敏'));
    const officer = createApprover(idOf('张敏'));
    await site.pin(officer.credential);
    const post = async (path: string, payload: object): Promise<RequestView> =>
      (await panel.server.inject({ method: 'POST', url: `/api/${path}`, headers, payload })).json();
    const { requestId, grant } = await post('voicemail-grants/reception/requests', {
      listenerIds: ['王芳', '陈静'].map(idOf),
    });
    await post(`recording-requests/${requestId}/decision`, {
      decision: 'sign',
      approval: officer.sign(grant),
    });
    await inspect('voicemail-approval', 'approvals', () => see(/Sign and approve|签名并同意/));
    await click('Sign and approve');
    await page.getByText('王芳').waitFor({ state: 'detached' });
    const openGrants = async (): Promise<void> => {
      await click(/Voicemail grants|留言授权/);
      await see('张敏, 李伟');
    };
    await inspect('voicemail-grants', 'tasks', openGrants);
    await inspect('voicemail-listeners', 'tasks', async () => {
      await openGrants();
      await click(/Change or renew|变更或续期/);
      await page.getByRole('checkbox', { name: '陈静' }).uncheck();
    });
    await click('Submit');
    const card = await page.locator('.recording-request', { hasText: 'Pending' }).innerText();
    assert.equal([card.includes('王芳'), card.includes('陈静')], [true, false]);
    assert.equal(pages.errors, []);
  });
});
