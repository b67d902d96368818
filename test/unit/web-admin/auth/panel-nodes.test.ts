import { X509Certificate } from 'node:crypto';
import { fingerprintOf, type Credentials } from '#cluster/pki/credentials.js';
import type { PanelNodeRecord } from '#cluster/store/identity/identity-port.js';
import { PanelNodes } from '#web-admin/auth/panel-nodes.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { assert, spec } from '#test/support/spec.js';

const issue = createTestCa();
const admitted = issue('admin.b');
const UNSIGNED = { nodeId: 'b', tokenKey: 'key', certificate: 'certificate' };

const open = (credentials: Credentials): PanelNodes =>
  new PanelNodes({ memberIds: ['a', 'b'], readCredentials: async () => credentials });

async function publish(
  signer: Credentials,
  own = UNSIGNED,
  published?: PanelNodeRecord,
): Promise<PanelNodeRecord[]> {
  const records: PanelNodeRecord[] = [];
  await open(signer).publish({ putNode: async (record) => void records.push(record) }, own, published);
  return records;
}

spec("the panels' keys", (it) => {
  it("count only when that member's panel has signed them", async () => {
    const [valid] = await publish(admitted);
    const forged = [
      UNSIGNED,
      { ...valid!, tokenKey: 'another' },
      { ...valid!, nodeId: 'a' },
      ...(await publish(issue('calls.b'))),
      ...(await publish(issue('admin.a'))),
      ...(await publish(createTestCa()('admin.b'))),
      ...(await publish(issue('admin.x'), { ...UNSIGNED, nodeId: 'x' })),
    ];
    assert.equal(await open(admitted).selectTrusted([...forged, valid!]), [valid]);
  });

  it('need the pinned key, because a stolen disk holds the CA', async () => {
    const pins = { 'admin.b': fingerprintOf(new X509Certificate(admitted.cert).publicKey) };
    const [valid, stolen] = [await publish(admitted), await publish(issue('admin.b'))];
    assert.equal(
      await open({ ...admitted, members: { pins, revoked: [] } }).selectTrusted([...stolen, ...valid]),
      valid,
    );
  });

  it('are signed again only when the certificate has changed', async () => {
    const [published] = await publish(admitted);
    assert.equal(await publish(admitted, UNSIGNED, published), []);
    assert.is((await publish(issue('admin.b'), UNSIGNED, published)).length, 1);
  });
});
