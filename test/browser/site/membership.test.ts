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
