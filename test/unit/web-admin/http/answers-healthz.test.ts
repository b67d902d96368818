import type { AddressInfo } from 'node:net';
import { answersHealthz, createLivenessCheck } from '#web-admin/http/answers-healthz.js';
import { makeHospitalCertificate } from '#test/support/panel/loopback-certificate.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

spec('panel health self-check', (it) => {
  for (const [what, days] of [
    ['issued by the hospital', 2],
    ['that has expired', -1],
  ] as const)
    it(`succeeds with a certificate ${what}`, async (t) => {
      const { server } = await openPanel({ tls: makeHospitalCertificate(makeFolder(t), days) });
      t.defer(() => server.close());
      await server.listen({ host: '127.0.0.1', port: 0 });
      assert.ok(await answersHealthz((server.server.address() as AddressInfo).port));
    });

  it('counts a panel whose probe times out as alive only while it answers others', async (t) => {
    const { server } = await openPanel();
    t.defer(() => server.close());
    const origin = await server.listen({ host: '127.0.0.1', port: 0 });
    const isAlive = createLivenessCheck(server.server, () => Promise.resolve(false));
    await (await fetch(`${origin}/healthz`)).text();
    assert.equal([await isAlive(), await isAlive()], [true, false]);
  });

  it('fails when nothing is listening', async () => {
    assert.not.ok(await answersHealthz(1));
  });
});
