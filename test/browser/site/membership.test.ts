/** The part of the Nodes page that adds a machine, against a fake host service. */
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const A = { id: 'a', location: 'site', role: 'full', address: '10.77.0.1' };
const WORDS = 'panda river salt zebra map';
const INVITATION = {
  invitationId: 'one',
  kind: 'node',
  host: { ...A, id: 'b', address: '10.77.0.2' },
  state: 'issued',
  expiresWallMs: Date.now() + 1_800_000,
  words: '',
};

spec('adding a machine in the browser', (it) => {
  it(
    'creates a token, shows the verification words and starts the admission',
    { deadlineMs: 200_000 },
    async (t) => {
      const pages = await PagesBrowser.open({ roles: ['operations'] });
      t.defer(() => pages.close());
      const { page, panel } = pages;
      const show = (...invitations: object[]) =>
        panel.answers.set('membership', {
          isManaged: true,
          hosts: [A],
          needsServiceAddress: [A],
          invitations,
        });
      const request = {
        hostId: 'b',
        address: '10.77.0.2',
        serviceAddress: '10.77.0.12',
        partnerServiceAddress: '10.77.0.11',
      };
      show();
      panel.answers.set('invite', { invitationId: 'one', token: 'wl1-token', expiresWallMs: 0 });
      panel.answers.set('checkAdmission', () => new Promise(() => undefined));
      await pages.goTo('nodes');
      await page.getByRole('button', { name: '生成加入令牌' }).click();
      for (const [name, value] of Object.entries(request)) await page.fill(`#${name}`, value);
      show(INVITATION);
      await page.click('.ant-modal .ant-btn-primary');
      await page.getByText('wl1-token').waitFor();
      assert.equal(panel.commands.find(({ method }) => method === 'invite')?.params, {
        kind: 'node',
        ...request,
      });

      show({ ...INVITATION, state: 'waiting', words: WORDS });
      await page.getByText(WORDS).waitFor();
      await page.getByRole('button', { name: '准入', exact: true }).click();
      await page.click('.ant-modal .ant-btn-primary');
      await page.getByText('将 B 投入服务').waitFor();
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/membership.png` });
      assert.equal(pages.errors, []);
    },
  );
});

spec('removing a machine in the browser', (it) => {
  it(
    "lists the machine's only copies, and shows what its vault needs",
    { deadlineMs: 200_000 },
    async (t) => {
      const pages = await PagesBrowser.open({ roles: ['operations'] });
      t.defer(() => pages.close());
      const { page } = pages;
      const view = {
        isManaged: true,
        hosts: [A, INVITATION.host],
        needsServiceAddress: [],
        invitations: [],
        vaultSteps: [{ vaultId: 'a', hostId: 'b', otherHostId: null, step: 'restore' }],
        operationId: null,
      };
      await page.route('**/api/membership', (route) => route.fulfill({ json: view }));
      await page.route(/only-copies\?hostId=a&change=removal/, (route) =>
        route.fulfill({ json: [{ kind: 'keys', count: 7 }] }),
      );
      await page.route('**/api/membership/removals', (route) =>
        route.fulfill({ json: { operationId: 'one' } }),
      );
      await pages.goTo('nodes');
      await page.getByText('请在 B 上恢复密钥库 A 的密钥').waitFor();
      await page.getByRole('button', { name: '移除主机' }).click();
      await page.click('#hostId');
      await page.getByTitle('A (10.77.0.1)').click();
      await page.getByText('7 段录音的解密密钥').waitFor();
      await page.getByLabel('A 已无法修复').check();
      await page.getByLabel('保留其虚拟IP').check();
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/membership-removal.png` });
      const [request] = await Promise.all([
        page.waitForRequest('**/api/membership/removals'),
        page.getByRole('button', { name: '永久移除' }).click(),
      ]);
      assert.equal(request.postDataJSON(), {
        hostId: 'a',
        acceptsLoss: true,
        keepsServiceAddress: true,
        mayInterrupt: false,
      });
      assert.equal(pages.errors, []);
    },
  );
});
