/** The part of the Nodes page that adds a machine, against a fake host service. */
import { membershipErrors } from '#ops/membership/errors.js';
import { exampleSnapshot } from '#test/support/browser/example-snapshot.js';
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
      await page.getByText('正在准入').waitFor();
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/membership.png` });
      assert.equal(pages.errors, []);
    },
  );
});

spec('replacing a machine in the browser', (it) => {
  it(
    "starts at the dead node's card, and explains the wait for calls",
    { deadlineMs: 200_000 },
    async (t) => {
      const pages = await PagesBrowser.open({ roles: ['operations'], height: 1300 });
      t.defer(() => pages.close());
      const { page, panel } = pages;
      const button = (name: string) => page.getByRole('button', { name, exact: true });
      const invitation = { ...INVITATION, kind: 'replacement' };
      const view = {
        isManaged: true,
        hosts: [A, INVITATION.host],
        needsServiceAddress: [],
        invitations: [] as object[],
        vaultSteps: [],
        operationId: 'earlier',
      };
      const startedWallMs = Date.UTC(2027, 0, 1, 2);
      const admission = { kind: 'admit', nodeId: 'a', participants: ['李娜'], startedWallMs };
      const earlier = {
        ...admission,
        operationId: 'earlier',
        params: { node: 'b' },
        state: 'passed',
        endedWallMs: startedWallMs,
        steps: [],
      };
      const current = {
        ...admission,
        operationId: 'current',
        params: { node: 'b', joinId: 'one' },
        state: 'running',
        steps: [{ id: 'waitForIdle', state: 'running', startedWallMs }],
      };
      await page.route('**/api/membership', (route) => route.fulfill({ json: view }));
      await page.route('**/api/operations/earlier', (route) => route.fulfill({ json: earlier }));
      await page.route('**/api/operations/current', (route) => route.fulfill({ json: current }));
      panel.answers.set('invite', { invitationId: 'one', token: 'wl1-token', expiresWallMs: 0 });
      const [a, b] = exampleSnapshot(startedWallMs, {}).nodes;
      await pages.goTo('nodes', {
        nodes: [
          { ...a!, calls: 2 },
          { ...b!, state: 'silent', calls: 5, isControlReachable: false },
        ],
      });
      await page.getByText('准入 B').waitFor();
      await page.getByText('2 路通话将中断').waitFor();
      assert.is(await page.locator('.loss').getByText('通话不受影响').count(), 0);

      await button('生成加入令牌').click();
      await page.getByRole('dialog').getByText('B (10.77.0.2)').waitFor();
      await page.click('.ant-modal-close');
      await button('更换此主机').click();
      view.invitations = [invitation];
      await page.click('.ant-modal .ant-btn-primary');
      await page.getByText('wl1-token').waitFor();
      assert.equal(panel.commands.find(({ method }) => method === 'invite')?.params, {
        kind: 'replacement',
        hostId: 'b',
      });
      assert.is(await page.getByText('通过', { exact: true }).count(), 0);

      view.invitations = [{ ...invitation, state: 'waiting', words: WORDS }];
      view.operationId = 'current';
      await page.getByText('还有 2 路通话，最迟等待至 10:10').waitFor();
      await page.getByText('正在准入').waitFor();
      assert.is(await button('准入').or(button('撤销')).count(), 0);
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/membership-replacement.png` });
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

      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await page.unroute('**/api/membership/removals');
      pages.panel.answers.set('checkRemoval', () =>
        Promise.reject(membershipErrors.REMOVAL_HOST_RUNNING({ hostId: 'a' })),
      );
      await page.getByRole('button', { name: '移除主机' }).click();
      await page.click('#hostId');
      await page.getByTitle('A (10.77.0.1)').click();
      await page.getByText('7 段录音的解密密钥').waitFor();
      await page.getByRole('button', { name: '永久移除' }).click();
      await page.getByText('REMOVAL_HOST_RUNNING').waitFor();
      assert.is(await page.getByText(/该主机仍在运行|Drain it/).count(), 1);
    },
  );
});
