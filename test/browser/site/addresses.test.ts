/** The IP addresses page, against a fake host service. */
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { approvePending } from '#test/support/panel/approve-pending.js';
import { answerAddresses } from '#test/support/panel/example-addresses.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const INPUT = {
  subnet: '10.20.0.0/24',
  gateway: '10.20.0.254',
  hosts_0_address: '10.20.0.1',
  hosts_0_serviceAddress: '10.20.0.11',
  hosts_1_address: '10.20.0.2',
};

spec('the IP addresses page', (it) => {
  it(
    'renumbers a location, and still says where the panel is once that has gone',
    { deadlineMs: 200_000 },
    async (t) => {
      const pages = await PagesBrowser.open({ roles: ['operations'], height: 1200 });
      t.defer(() => pages.close());
      const { page, panel } = pages;
      const submit = () => page.click('.ant-modal-footer .ant-btn-primary:not(.ant-btn-loading)');
      const shoot = (name: string) =>
        page.screenshot({
          path: `${projectRoot}/artefacts/panel-shots/addresses-${name}.png`,
          animations: 'disabled',
        });
      answerAddresses(panel);
      panel.answers.set('tryAddresses', () => new Promise(() => undefined));
      await pages.goTo('addresses');
      await page.getByRole('button', { name: '变更地址' }).first().click();
      for (const [id, value] of Object.entries(INPUT)) await page.fill(`#${id}`, value);
      await submit();
      await page.locator('#hosts_1_serviceAddress_help').getByText('请填写 10.20.0.0/24 内的地址').waitFor();
      await shoot('form-zh');
      await page.fill('#hosts_1_serviceAddress', '10.20.0.12');
      await submit();
      await page.getByText('须将呼叫送至 10.20.0.11, 10.20.0.12').waitFor();
      await submit();
      await page.getByText(/^(Two-person rule:|双人规则：).*(submitted|已提交)/).waitFor();
      await shoot('review-zh');

      // The input survives the wait for the approval, and a reload.
      await approvePending(panel);
      await pages.setLanguage('en');
      await pages.show({});
      await page.getByRole('button', { name: 'Change addresses' }).first().click();
      await submit();
      await page.getByText('They must register at 10.20.0.11, 10.20.0.12').waitFor();
      await shoot('review-en');
      await submit();
      await page.getByText('Try the new addresses beside the present ones').waitFor();
      await shoot('progress-en');

      await page.route('**/api/**', (route) => route.abort());
      await page.waitForEvent('requestfailed', (request) => request.url().endsWith('/api/addresses'));
      const link = page.getByRole('link', { name: 'https://10.20.0.11:8443/' });
      assert.is(await link.getAttribute('href'), 'https://10.20.0.11:8443/#/addresses');
    },
  );
});
