/** The Network page, against a fake host service. */
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { EXAMPLE_NETWORK } from '#test/support/panel/example-network.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { openEmptyStore } from '#test/support/store/test-tables.js';

const SHOTS = `${projectRoot}/artefacts/panel-shots`;

spec('the Network page', (it) => {
  it(
    'keeps a requested change across a reload, applies it and confirms it',
    { deadlineMs: 200_000 },
    async (t) => {
      const database = await openEmptyStore(t);
      const pages = await PagesBrowser.open({ roles: ['operations'], database, height: 1000 });
      t.defer(() => pages.close());
      const { page, panel } = pages;
      const sent = (name: string) => panel.commands.find(({ method }) => method === name)?.params;
      const press = (name: string) => page.getByRole('button', { name }).click();
      const apply = () => page.click('.ant-modal-footer .ant-btn-primary');
      panel.answers.set('membership', { hosts: [] });
      panel.answers.set('networkStatus', EXAMPLE_NETWORK);
      await pages.goTo('network');
      await press('修改设置');
      await press('添加放行规则');
      await page.fill('#openings_0_name', 'Zabbix');
      await page.fill('#openings_0_port', '10050');
      // The last source is not ended with Enter, and must count too.
      await page.locator('#openings_0_sources').pressSequentially('10.30.0.5,10.30.1.0/24');
      await apply();
      await page.getByText(/^(Two-person rule:|双人规则：).*(submitted|已提交)/).waitFor();
      await page.screenshot({ path: `${SHOTS}/network-form.png` });

      await approvePending(panel);
      await page.reload();
      const settings = {
        ...EXAMPLE_NETWORK.settings,
        openings: [{ name: 'Zabbix', protocol: 'tcp', port: 10_050, sources: ['10.30.0.5', '10.30.1.0/24'] }],
      };
      const show = (phase: string) => {
        const change = { changeId: 'one', phase, secondsLeft: 170, startedWallMs: panel.clock.wallMs() };
        panel.answers.set('networkStatus', { ...EXAMPLE_NETWORK, settings, change });
      };
      panel.answers.set('changeNetwork', () => show('waiting'));
      panel.answers.set('settleNetwork', () => show('kept'));
      await press('修改设置');
      await apply();
      await page.getByText('170 秒').waitFor();
      await page.screenshot({ path: `${SHOTS}/network.png` });
      await press('确认变更');
      await page.getByText('的变更已确认').waitFor();
      assert.equal(sent('changeNetwork')?.['settings'], settings);
      assert.equal(sent('settleNetwork'), { hostId: 'a', changeId: 'one', verdict: 'keep' });
    },
  );
});
