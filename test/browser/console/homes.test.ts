/** Each role's home, and the alarms on it. Screenshots are left in artefacts/panel-shots. */
import { DEMO_ROLES } from '#appliance/business/base/model/roles.js';
import { exampleSnapshot } from '#test/support/browser/example-snapshot.js';
import { findBelowFold } from '#test/support/browser/find-clipped.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { ALARM_CODES } from '#test/support/panel/alarm-codes.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import type { Alarm, SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';

function alarm(code: string, params: Alarm['params'] = {}, severity: Alarm['severity'] = 'warning'): Alarm {
  return { alarmId: code, code, severity, params, sinceWallMs: Date.now() - 42_000 };
}

function powerCut(): Partial<SiteSnapshot> {
  const { nodes, addresses } = exampleSnapshot(Date.now());
  const address = '10.77.0.11';
  return {
    nodes: nodes.map((node) =>
      node.nodeId === 'a' ? { ...node, state: 'silent', isControlReachable: false, daemons: [] } : node,
    ),
    addresses: addresses.map((one) => (one.holder === 'a' ? { ...one, holder: 'b' } : one)),
    incident: {
      scope: 'node',
      sinceWallMs: Date.now() - 1_371_000,
      endedWallMs: null,
      calls: { kept: 3, lost: 0 },
    },
    alarms: [
      alarm('nodeOffline', { node: 'a' }, 'critical'),
      alarm('noRedundancy', { node: 'b' }, 'critical'),
      alarm('addressFailedOver', { address, homeNodeId: 'a', holder: 'b' }),
      alarm('takenOver', { address, from: 'a', to: 'b', kept: '3', lost: '0', seconds: '0.05' }),
      alarm('auditNotVerified', { node: 'b', detail: 'connect ECONNREFUSED 10.77.0.2:4001' }),
    ],
  };
}

const HOMES: Readonly<Record<string, string>> = {
  agent: 'seat',
  supervisor: 'supervisor',
  dutyManager: 'nodes',
  operations: 'nodes',
  systemAdministrator: 'nodes',
  complianceOfficer: 'approvals',
  securityAdministrator: 'approvals',
  auditAdministrator: 'approvals',
  auditor: 'approvals',
  pharmacist: 'knowledge',
  clinician: 'triage',
};

spec('homes', { deadlineMs: 240_000 }, (it, before) => {
  let pages: PagesBrowser;
  const shoot = (name: string) =>
    pages.page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/home-${name}.png` });
  const cards = (within: string) => pages.page.locator(`${within} .alarms .ant-alert`);

  before(async (t) => {
    pages = await PagesBrowser.open({ roles: ['operations'], width: 1366, height: 768 });
    t.defer(() => pages.close());
  });

  it('show an operator a power cut as one card, first, with one button and the raw error folded', async () => {
    const { page } = pages;
    await pages.goTo('', powerCut());
    await cards('main').getByText('节点 A 离线').first().waitFor();
    await page.locator('.site-nodes').waitFor();
    await shoot('power-cut');
    assert.is(await cards('main').count(), 1);
    assert.is(await page.locator('.site-light').innerText(), '1 条严重告警');
    assert.equal(await findBelowFold(page, '.alarms', '.site-figures'), []);
    assert.is(await cards('main').locator('.ant-btn:visible').getAttribute('href'), '#/nodes');
    assert.match(await cards('main').innerText(), /节点 A 离线 2\d 分钟.*\s+3 路通话全部保持/);
    assert.not.match(await cards('main').innerText(), /ECONNREFUSED|10\.77/);
    assert.equal(await findViolations(page), []);
    await page.getByText('详情及 4 项连带影响').click();
    assert.match(await cards('main').innerText(), /10\.77\.0\.11[^]*ECONNREFUSED/);
    await page.getByRole('button', { name: '浅色主题' }).click();
    await shoot('power-cut-details');
  });

  it('end an incident with what is left to do, and then with "back to normal"', async () => {
    const incident = { ...powerCut().incident!, endedWallMs: Date.now() };
    await pages.show({ incident, alarms: [alarm('workHeld', {}), alarm('storeBehind', { node: 'a' })] });
    await cards('main').getByText('故障已结束，还有 2 项待处理').waitFor();
    assert.is(await cards('main').count(), 1);
    assert.is(await cards('main').locator('.ant-btn').first().getAttribute('href'), '#/recovery/promotion');
    await shoot('left-to-do');
    await pages.show({ incident, alarms: [] });
    await cards('main').getByText('已恢复正常').waitFor();
    await pages.show({ incident: null });
  });

  it('warn before the second node is drained', async () => {
    const { page } = pages;
    const { nodes } = exampleSnapshot(Date.now());
    await pages.show({ nodes: nodes.map((node) => ({ ...node, isDraining: node.nodeId === 'b' })) });
    await page.getByRole('button', { name: '恢复接入' }).waitFor();
    await page.getByRole('button', { name: '暂停接入' }).click();
    assert.match(await page.locator('.ant-popconfirm').innerText(), '节点 B 已暂停接入');
    await page.locator('.ant-popconfirm .ant-btn').first().click();
  });

  it('fold further warnings, but no critical alarm', async () => {
    const codes = ['backupsOff', 'drillOverdue', 'syslogFailing', 'testsOverdue', 'raidDegraded'];
    await pages.show({ alarms: codes.map((code) => alarm(code, { node: 'a', drill: 'health' })) });
    await pages.page.getByText('另有 2 条告警').waitFor();
    await shoot('many');
    await pages.show({ alarms: codes.map((code) => alarm(code, {}, 'critical')) });
    await pages.page.getByText('5 条严重告警').waitFor();
    assert.is(await cards('main').filter({ visible: true }).count(), 5);
  });

  it('keep the power cut from an agent, who is shown an emergency without leaving the workspace', async () => {
    const { page } = pages;
    await pages.changeUser(['agent']);
    await pages.goTo('', powerCut());
    await page.getByRole('button', { name: '暂无需您处理的告警' }).click();
    await page.getByRole('dialog').locator('.todo').waitFor();
    assert.is(await cards('body').count(), 0);
    await pages.show({ alarms: [alarm('emergencyOpen', {}, 'critical')] });
    await shoot('agent');
    await cards('.ant-drawer').locator('.ant-btn').click();
    await page.waitForURL('**/#/emergencies');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  });

  it("open for each role, and every alarm's button leads to a page that the role may open", async () => {
    const alarms = ALARM_CODES.map((code) =>
      alarm(code, { node: code, address: code, trunk: code }, 'critical'),
    );
    const homes: Record<string, string> = {};
    const stranded: string[] = [];
    for (const role of DEMO_ROLES.filter((one) => one !== 'wallBoard' && one !== 'handler')) {
      await pages.changeUser([role], ['reception']);
      // An outage in the first snapshot would open the promotion instead.
      await pages.goTo('');
      await pages.page.locator('.site-light-good').waitFor();
      await pages.show({ alarms });
      await pages.page.waitForURL(/#\/\w/);
      homes[role] = pages.page.url().split('#/')[1] ?? '';
      if (role === 'agent') await pages.page.locator('.site-light').click();
      await cards('body').first().waitFor();
      const titles = await cards('body')
        .filter({ hasNot: pages.page.locator('a.ant-btn') })
        .locator('.ant-alert-title')
        .allInnerTexts();
      // Roles that take no calls are told of emergencies, and agents of a drill, without a page for them.
      const isInformed = (title: string) =>
        (!['agent', 'supervisor', 'dutyManager'].includes(role) &&
          title.includes('急救') &&
          !/外部|中继|加密|拨测|过载|暂停/.test(title)) ||
        (['agent', 'supervisor'].includes(role) && title.includes('整站'));
      stranded.push(...titles.filter((title) => !isInformed(title)).map((title) => `${role}: ${title}`));
    }
    assert.equal(stranded, []);
    assert.equal(homes, HOMES);
  });
});
