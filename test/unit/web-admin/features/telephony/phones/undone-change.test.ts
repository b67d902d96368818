import { omit } from '#firmware-config/derive/devices.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { zh } from '#test/support/panel/panel-texts.js';
import { serveRealDevices } from '#test/support/panel/real-devices.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { describeAlarm } from '#web-admin/features/platform/alerts/model/alarm-text.js';
import type { DevicesView } from '#web-admin/features/telephony/phones/schemas.js';

spec('the alarm for an undone change', { deadlineMs: 60_000 }, (it) => {
  it('has the name that the trunk was given, or else its ID', async (t) => {
    const panel = await openPanel();
    t.defer(() => panel.server.close());
    const config = await serveRealDevices(panel, makeFolder(t));
    const headers = panel.headers(await panel.logIn(['operations']));
    const save = async (change: object) => {
      const { trunks } = (await panel.server.inject({ url: '/api/devices', headers })).json<DevicesView>();
      const payload = { ...omit(trunks[0]!, 'id', 'hasPassword'), ...change };
      const saved = await panel.server.inject({ method: 'POST', url: '/api/trunks/main', headers, payload });
      assert.is(saved.statusCode, 200, saved.body);
      return config.telephony.trunks;
    };
    const trunks = await save({ name: '电信专线' });
    await config.devices.undoTrunks(await save({ port: 5099 }), trunks.slice(0, 1));
    const createdWallMs = panel.clock.wallMs();
    panel.answers.set(
      'deviceVersions',
      (await config.devices.versions()).map((one) => ({ ...one, createdWallMs })),
    );
    await panel.tasks.find(({ name }) => name === 'undone-trunk-change')!.run();
    panel.live.start();
    panel.live.stop();
    await panel.clock.advance(1);

    const alarm = panel.live.siteSnapshot().alarms.find(({ code }) => code === 'trunkChangeUndone')!;
    assert.match(describeAlarm(alarm, zh, String, { trunks }).title, '中继（电信专线）');
    assert.match(describeAlarm(alarm, zh, String).title, '中继（main）');
  });
});
