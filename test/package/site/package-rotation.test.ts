/** A rotation of the site's keys with the real `wardline apply`, on one Debian container with systemd. */
import { ContainerSite } from '#test/support/containers/container-site.js';
import { Operator, SLOW } from '#test/support/containers/operator.js';
import { addAgents, callReception, startCarrier } from '#test/support/containers/telephones.js';
import { assert, spec } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

spec('key rotation on a single node from the package', { deadlineMs: 900_000 }, (it) => {
  it('replaces the keys without restarting call handling or the vault', async (t) => {
    const site = await ContainerSite.start();
    t.defer(() => site.stop());
    const a = await site.addMachine('a', '10.77.0.1', await site.buildPackage());
    const farm = await startCarrier(site);
    t.defer(() => farm.stop());
    const operator = await Operator.initialise(site, a);
    const colleague = await operator.addColleague();
    await addAgents(farm, operator, 1);
    const units = ['calls', 'sip-engine', 'rtpengine', 'recorder', 'business', 'vault'].map(
      (name) => `wardline-${name}`,
    );
    const readPids = () => a.run(`systemctl show -P MainPID ${units.join(' ')}`);
    const [pids, before] = [await readPids(), await operator.call('GET /api/site-keys')];

    const request = { kind: 'keyRotation', subject: String(before.rotation), reason: 'a test', hours: 1 };
    const { approvalId } = await operator.call('POST /api/approvals', request);
    await colleague.call('POST /api/approvals/:approvalId/decision', { decision: 'approve' }, approvalId);
    const operationId = await waitFor(
      'the rotation has started',
      async () => (await operator.call('GET /api/site-keys')).operationId,
      SLOW,
    );
    const { state, steps } = await operator.waitForOperation(operationId);
    assert.is(state, 'passed', JSON.stringify(steps));

    const after = await operator.call('GET /api/site-keys');
    assert.is.not(after.caFingerprint, before.caFingerprint);
    assert.is.not(after.dataKeyId, before.dataKeyId);
    await callReception(farm);
    const isStored = async () =>
      (await a.run('wardline store query "SELECT caller FROM calls"')).includes(`enc:${after.dataKeyId!}:`);
    await waitFor('call control has stored the call under the new key', isStored, SLOW);
    assert.is(await readPids(), pids);
  });
});
