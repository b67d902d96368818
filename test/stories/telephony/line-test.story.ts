import type { MediaFaults } from '#ops/softphone/hairpin-media.js';
import { IMS_CARRIER, imsTrunk } from '#ops/tooling/lab/reference-carrier.js';
import { SPARE_TRUNK_PORT } from '#ops/tooling/lab/single-mode.js';
import { LAN } from '#test/support/box/test-box.js';
import { faultsOf } from '#test/support/sip/line-steps.js';
import { sendApproved } from '#test/support/site/operations.js';
import { story } from '#test/support/site/story.js';
import { assert } from '#test/support/spec.js';
import { eventually, notYet } from '#test/support/wait.js';
import { mayKeepOneRegistration } from '#web-admin/features/telephony/trunks/model/shared-account.js';
import type { ApiResponse } from '#web-admin/http/contract.js';

story('an operator connects an IMS account, and the line test names each of five faults', async (site) => {
  const { box, lab } = site;
  await lab.openCarrier({ ...IMS_CARRIER, agent: 'ims', port: SPARE_TRUNK_PORT });
  const operator = await site.panel('operations');
  const trunk = imsTrunk(`${LAN}.20`, SPARE_TRUNK_PORT);
  const save = async (path: string, changes: object) => {
    const { version } = await operator.post<{ version: number }>(path, { ...trunk, ...changes });
    for (const node of site.nodes)
      await eventually(`node ${node} uses the trunk`, () =>
        box.requestCallControl(node, 'awaitDevices', { version }),
      );
  };
  const test = async (faults: MediaFaults = {}) => {
    await lab.trunk.command({ do: 'policy', agent: 'ims', policy: { ...IMS_CARRIER.policy, ...faults } });
    return operator.post<ApiResponse<'POST /api/trunks/:id/line-test'>>('trunks/ims/line-test');
  };
  const expectRefusal = async (fault: string, exchange: RegExp) => {
    // A busy store may leave a result without its trace.
    await eventually(`the exchange of "${fault}" is shown`, async () => {
      const steps = await test();
      assert.equal(faultsOf(steps), [fault]);
      const shown = steps.flatMap(({ trace }) => trace?.messages.map(({ text }) => text) ?? []).join('');
      return exchange.test(shown) || notYet(shown);
    });
  };

  await sendApproved(await site.panel('dutyManager'), 'weakerCheck', () =>
    save('trunks', { id: 'ims', domain: 'carrier.example' }),
  );
  try {
    await expectRefusal('registration domain', /REGISTER sip:carrier\.example .*SIP\/2.0 403/s);
    await save('trunks/ims', { password: 'mistyped' });
    await expectRefusal('registration password', /SIP\/2.0 401.*SIP\/2.0 403/s);
    await save('trunks/ims', { callerId: '+861088880000' });
    await expectRefusal('callOut callerId account', /INVITE .*SIP\/2.0 403/s);
    await save('trunks/ims', { forwardedCallerId: 'caller' });
    assert.equal(faultsOf(await test({ deafness: 'toCalled' })), ['audio noAudio']);
    assert.equal(faultsOf(await test({ loseEvery: 10 })), [
      'audio packetLoss',
      'forwarded forwardedCallerId diversion',
    ]);

    await save('trunks/ims', {});
    const steps = await test();
    assert.equal(faultsOf(steps), []);
    assert.equal(
      steps.map(({ state }) => state),
      Array<string>(7).fill('passed'),
    );
    // The lab's carrier keeps both registrations, but shows each node only its own.
    await eventually("the panel knows what the carrier's responses list", async () => {
      const { trunks } = await operator.get<ApiResponse<'GET /api/live'>>('live');
      const statuses = trunks.filter(({ trunkId }) => trunkId === 'ims');
      return mayKeepOneRegistration(statuses) === site.nodes.length > 1 || notYet(statuses);
    });
    await operator.post('trunks/ims/line-test', { number: '13900000042' }).then(
      () => assert.ok(false, 'the test called an outside number'),
      (error: unknown) => assert.match(String(error), /answered 400.*"number"/s),
    );
  } finally {
    await operator.delete('trunks/ims');
  }
});

story('a phone with a wrong password shows why it is not registered', async (site) => {
  const address = `${LAN}.115`;
  const server = { address: site.addressOf(site.otherNode), port: 5060 };
  await site.lab.phones.open({ agent: '8009', password: 'mistyped', address, server });
  assert.is(await site.lab.phones.register('8009'), 401);

  const operator = await site.panel('operations');
  const refusal = await eventually('the panel has the refusal', async () => {
    const nodes = await operator.get<ApiResponse<'GET /api/devices/status'>>('devices/status');
    return nodes.find(({ node }) => node === site.otherNode)?.refusals?.['seat-8009'] ?? notYet(nodes);
  });
  assert.equal([refusal.reason, refusal.address], ['password', address]);
});
