import { execFileSync } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { FakeClock } from '#cluster/base/clock.js';
import { MachineMonitor } from '#web-admin/site-state/host-facts.js';
import { assert, spec } from '#test/support/spec.js';

spec('host monitor', (it) => {
  it('reports disk usage and the certificates that clients are served, skipping ports that do not respond', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'machine-'));
    t.defer(() => rm(folder, { recursive: true }));
    const [key, cert] = [join(folder, 'key.pem'), join(folder, 'cert.pem')];
    const curve = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256'];
    execFileSync(
      'openssl',
      ['req', '-x509', ...curve, '-nodes', '-days', '20', '-subj', '/CN=x', '-keyout', key, '-out', cert],
      { stdio: 'ignore' },
    );
    const server = createServer({ key: await readFile(key), cert: await readFile(cert) });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    t.defer(() => {
      server.close();
    });
    const { port } = server.address() as AddressInfo;
    const watch = new MachineMonitor({
      dataFolder: folder,
      clock: new FakeClock(),
      listeners: { panel: { host: '127.0.0.1', port }, phones: { host: '127.0.0.1', port: 1 } },
    });
    await watch.poll();
    const { disk, certificates } = watch.facts;
    assert.ok((disk?.freeBytes ?? 0) > 0 && (disk?.usedPercent ?? 101) <= 100);
    assert.is(certificates.length, 1);
    const days = ((certificates[0]?.expiresWallMs ?? 0) - Date.now()) / 86_400_000;
    assert.ok(days > 19 && days < 21, String(days));
  });
});
