import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { checkPhone } from '#test/support/phones/installer.js';
import { provisionPhone } from '#test/support/phones/provisioned-phone.js';
import { openVendorPhone } from '#test/support/phones/vendor-phone.js';
import { story } from '#test/support/site/story.js';
import { assert, assertRejects } from '#test/support/spec.js';
import { eventually } from '#test/support/wait.js';

story(
  'an installer checks a provisioned phone, first with a wrong digit map and then with ours',
  async (site, t) => {
    const { lab } = site;
    const installed = await provisionPhone(site, t, 'poly', '8512');
    const countPasses = async () =>
      (await lab.query("SELECT 1 FROM phone_checks WHERE extension = '8512'")).length;

    const factory = openVendorPhone('poly', undefined);
    const failed = await checkPhone(lab, { ...installed, dial: (keys) => factory.dial(keys) });
    assert.equal(
      failed.steps.flatMap(({ step, finding }) => (finding === undefined ? [] : `${step} ${finding}`)),
      ['emergency cutShort', 'login cutShort'],
    );
    assert.equal([failed.state, await countPasses()], ['failed', 0]);

    const passed = await checkPhone(lab, { ...installed, dial: (keys) => installed.device.dial(keys) });
    assert.equal(
      passed.steps.filter(({ state }) => state !== 'passed'),
      [],
    );
    assert.equal(
      passed.steps.flatMap(({ step, node }) => (step === 'call' ? node : [])),
      site.nodes,
    );
    assert.equal([passed.state, await countPasses()], ['passed', 1]);
    await site.untilCallCount('a', 0);
  },
);

story('a phone with an agent is not checked, so that its emergency code stays real', async (site) => {
  await site.logInAgent('8005');
  const panel = await site.panel('operations');
  await eventually('the panel shows the agent', async () => {
    const { seats } = await panel.get<SiteSnapshot>('live');
    return seats.some(({ seatId, agentId }) => seatId === 'seat-8005' && agentId !== null);
  });
  await assertRejects(panel.post('phones/seat-8005/check'), /PHONE_CHECK_IN_USE/);
});
