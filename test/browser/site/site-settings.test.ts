/** The sections for certificates and the hospital login, against the real settings service. */
import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { resetStore } from '#test/support/business/business-node.js';
import { HospitalCa } from '#test/support/hospital-ca.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { enterLdap } from '#test/support/panel/entered-sign-in.js';
import { EXAMPLE_NETWORK } from '#test/support/panel/example-network.js';
import { leaveUnrestored } from '#test/support/panel/leave-unrestored.js';
import { startSlapd } from '#test/support/panel/slapd.js';
import { openSettingsHosts } from '#test/support/settings-hosts.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';
import { waitFor } from '#test/support/wait.js';

spec('site-wide settings', (it) => {
  it('install a requested certificate, and connect a directory', { deadlineMs: 200_000 }, async (t) => {
    const { client: database } = await startRqlited(t);
    await resetStore(database);
    const pages = await PagesBrowser.open({
      roles: ['operations', 'securityAdministrator'],
      height: 1200,
      database,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const hosts = await openSettingsHosts(t);
    hosts.serve(panel.answers);
    const dialog = page.getByRole('dialog');
    const press = (name: RegExp) => page.getByRole('button', { name }).first().click();
    const apply = () => page.click('.ant-modal-footer .ant-btn-primary');
    const askForApproval = async (): Promise<void> => {
      await apply();
      await dialog.getByText(/^(Two-person rule:|双人规则：).*(submitted|已提交)/).waitFor();
      // This panel has no store in which to keep the request, so it is left to the requester.
      await approvePending(panel);
    };
    const addFile = async (buffer: Buffer): Promise<void> => {
      const before = await page.inputValue('#pem');
      await dialog
        .locator('input[type=file]')
        .setInputFiles({ name: 'a.cer', mimeType: 'application/pkix-cert', buffer });
      await waitFor('the file is read', async () => (await page.inputValue('#pem')) !== before);
    };

    panel.answers.set('networkStatus', EXAMPLE_NETWORK);
    panel.answers.set('listAddresses', { locations: [] });
    await pages.goTo('certificates');
    await press(/生成证书申请/);
    const [download] = await Promise.all([page.waitForEvent('download'), apply()]);
    const ca = new HospitalCa(makeFolder(t));
    const issued = ca.sign(await readFile(await download.path(), 'utf8'));
    await press(/上传证书/);
    await addFile(new X509Certificate(issued).raw);
    await dialog.getByText('已添加：a.cer').waitFor();
    await apply();
    await dialog.getByText('请同时添加颁发机构 issuing 的证书').waitFor();
    await addFile(Buffer.from(ca.root + ca.issuing));
    await askForApproval();
    await apply();
    await page.getByText('由 issuing 签发').waitFor();
    await page.getByText('尚未在机器 B 上生效').waitFor();
    await hosts.settle();
    await page.getByText('尚未在机器 B 上生效').waitFor({ state: 'detached' });

    const ldap = enterLdap((await startSlapd(t)).settings);
    await pages.goTo('hospital-login');
    await press(/^配\s?置$/);
    await page.locator('#servers').pressSequentially(`${ldap.servers[0]},`);
    for (const name of ['readerDn', 'secret', 'userBaseDn', 'nameAttribute', 'ca', 'testUser'] as const)
      await page.fill(`#${name}`, ldap[name]);
    await page.fill('#groups_0_group', ldap.groups[1]!.group);
    await page.click('#groups_0_roles');
    await page.locator('.ant-select-item-option:visible').first().click();
    await page.locator('#groups_0_roles').blur();
    await askForApproval();
    await apply();
    await page.locator('.small-setting').getByText(ldap.groups[1]!.group).waitFor();
    await pages.goTo('approvals');
    await page.getByText(`组 "${ldap.groups[1]!.group}" → 运维`).waitFor();
    await page.getByText(`查询账号 DN "${ldap.readerDn}"`).waitFor();
    await pages.goTo('hospital-login');

    // A rebuilt site has the store, but new machines.
    await leaveUnrestored(panel, {
      'ups w': 'delayMinutes: 13, kind: usb',
      'siteFile records.keepYears': '41',
      unlisted: '',
    });
    (await openSettingsHosts(t)).serve(panel.answers);
    await page.reload();
    await page.getByText('请重新设置：LDAP 登录').waitFor();
    await press(/^配\s?置$/);
    assert.is(await page.inputValue('#readerDn'), ldap.readerDn);
    await page.reload();
    await press(/不再需要/);
    await apply();
    await page.getByText('请重新设置：LDAP 登录').waitFor({ state: 'detached' });

    await pages.goTo('overview');
    await page.getByText('恢复后需要重新填写的设置').click();
    await page.getByText('请重新设置：UPS（机器 W）').waitFor();
    await page.getByText('原设置：41').waitFor();
    await page.getByText('请重新设置：管理面板证书').waitFor();
    await page.locator('.ant-alert', { hasText: 'records.keepYears' }).getByRole('button').click();
    await apply();
    await page.getByText('原设置：41').waitFor({ state: 'detached' });
  });
});
