/** A wrong setting for the only working trunk, saved in the panel of a lab site. */
import { omit } from '#firmware-config/derive/devices.js';
import type { DevicesView } from '#web-admin/features/telephony/phones/schemas.js';
import type { SiteSnapshot } from '#web-admin/site-state/site-snapshot.js';
import { CallLab } from '#test/support/box/call-lab.js';
import { makeTestBox } from '#test/support/box/test-box.js';
import { PanelClient } from '#test/support/panel/panel-client.js';
import { assert, spec } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';

const { box } = makeTestBox({ isAllDay: true });
const SLOW = { deadlineMs: 70_000, intervalMs: 1000 };

spec('a change that cuts off the last emergency trunk', { deadlineMs: 300_000 }, (it) => {
  it('is undone with an alarm, also if call control crashes on the node that saved it', async (t) => {
    const lab = await CallLab.start(t, box);
    await lab.openCarrier();
    const panel = await PanelClient.openFirst(box, 'a');
    const read = async () => (await panel.request<DevicesView>('GET', 'devices')).body.trunks;
    await waitFor(
      'the partner has reached the carrier',
      async () => (await box.requestCallControl('b', 'trunks'))[0]?.isUp === true,
      SLOW,
    );
    const before = await read();
    const wrong = { ...omit(before[0]!, 'id', 'hasPassword'), port: 5099 };
    assert.is((await panel.request('POST', 'trunks/main', wrong)).status, 200);
    assert.is((await read())[0]?.port, 5099);
    await box.killService('a', 'calls');

    await waitFor(
      'the panel reports the undo',
      async () => {
        const { alarms } = (await panel.request<SiteSnapshot>('GET', 'live')).body;
        return (
          alarms.some(({ code, params }) => code === 'trunkChangeUndone' && params['trunks'] === 'main') ||
          notYet(alarms)
        );
      },
      SLOW,
    );
    await waitFor('the node uses the earlier port', async () => (await read())[0]?.port === 5060);
    assert.equal(await read(), before);
  });
});
