/** The sections for syslog, SNMP and the end of support, against an in-memory panel. */
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { assert, spec } from '#test/support/spec.js';
import { openEmptyStore } from '#test/support/store/test-tables.js';

spec('syslog, SNMP and the end of support in the browser', { deadlineMs: 120_000 }, (it) => {
  it("shows Debian's date, explains a wrong server, and asks a second person for SNMP", async (t) => {
    const database = await openEmptyStore(t);
    const pages = await PagesBrowser.open({ roles: ['operations'], database, width: 1366, height: 900 });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const syslog = { host: 'logs.example', port: 6514, caCertificate: '' };
    const revisions = { syslog: 'first', snmp: 'second' };
    panel.answers.set('readSettings', { isManaged: true, shown: { syslog }, revisions, waiting: [] });
    panel.answers.set('settingRevision', ({ name }: { name: keyof typeof revisions }) => revisions[name]);
    panel.answers.set('monitoringStatus', { isSnmpInstalled: true });
    panel.answers.set('inspectHost', {
      versions: { debian: '12.13', node: 'v24.16.0', wardline: '1.3.0' },
      store: null,
    });
    for (const [route, text] of [
      ['upgrade', '2028-06-30'],
      ['syslog-snmp', 'logs.example:6514'],
    ] as const) {
      await pages.goTo(route);
      await pages.setLanguage('zh');
      await pages.show({});
      await page.getByText(text).waitFor();
      assert.equal(await findViolations(page), []);
    }

    await page.getByRole('button', { name: '设置日志服务器' }).click();
    const save = () => page.getByRole('button', { name: '测试并保存' }).click();
    await Promise.all([page.waitForResponse('**/api/monitoring/syslog'), save()]);
    await approvePending(panel);
    await save();
    await page.getByText('请检查地址、端口和防火墙').first().waitFor();
    await page.click('.ant-modal-close');

    await page.getByRole('button', { name: '设置 SNMP 用户' }).click();
    for (const id of ['user', 'authPassword', 'privacyPassword']) await page.fill(`#${id}`, 'long-enough');
    await page.fill('#user', 'nms');
    const refused = page.waitForResponse('**/api/monitoring/snmp');
    await page.click('.ant-modal .ant-btn-primary');
    assert.match(await (await refused).text(), /PANEL_APPROVAL_REQUIRED/);

    await page.locator('.ant-modal .ant-alert').first().waitFor();
    assert.not.match(await page.evaluate<string>('JSON.stringify(localStorage)'), 'long-enough');
  });
});
