import { execFileSync } from 'node:child_process';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:tls';
import type { AddressInfo } from 'node:net';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { makePanelCertificate } from '#firmware-config/secrets/panel-certificate.js';
import { panelFiles } from '#firmware-config/paths/panel-files.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderNode } from '#firmware-config/render/render-node.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const site = parseSite(exampleSite());
const SEED = Buffer.alloc(32, 7);

spec('panel certificate', (it) => {
  it('is acceptable to browsers: P-256, self-signed, with every address of the site', () => {
    const { certificate, key } = makePanelCertificate(SEED, {
      ...site,
      hostName: 'wardline.hospital.example',
    });
    const x509 = new X509Certificate(certificate);
    assert.ok(x509.verify(x509.publicKey));
    assert.ok(x509.checkPrivateKey(createPrivateKey(key)));
    assert.not.ok(x509.ca, 'it is not a CA certificate');
    assert.is(x509.publicKey.asymmetricKeyDetails?.namedCurve, 'prime256v1');
    for (const address of ['127.0.0.1', '10.77.0.1', '10.77.0.11', '10.77.0.12', '10.78.0.11'])
      assert.is(x509.checkIP(address), address);
    assert.is(x509.checkHost('wardline.hospital.example'), 'wardline.hospital.example');
    assert.is(x509.checkIP('10.77.0.13'), undefined);
  });

  it('verifies on a client that trusts it directly', async (t) => {
    const { certificate, key } = makePanelCertificate(SEED, site);
    const server = createServer({ cert: certificate, key }, (socket) => socket.end()).listen(0, '127.0.0.1');
    t.defer(() => server.close());
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const socket = connect({ port, host: '127.0.0.1', servername: 'localhost', ca: certificate });
    await once(socket, 'secureConnect');
    assert.ok(socket.authorized, String(socket.authorizationError));
    socket.destroy();
  });

  it('is identical on every node, and gets a new serial number for different names', () => {
    const calls = parseExampleCalls(site);
    const certificates = ['a', 'b', 'd'].map((nodeId) => {
      const files = renderNode(site, parseNode({ version: 1, nodeId }), calls);
      return files.find(({ path }) => path.endsWith('/panel-certificate.pem'))?.content;
    });
    assert.match(certificates[0] ?? '', /BEGIN CERTIFICATE/);
    assert.is(new Set(certificates).size, 1);
    const serialOf = (hostName?: string): string =>
      new X509Certificate(
        makePanelCertificate(SEED, hostName === undefined ? site : { ...site, hostName }).certificate,
      ).serialNumber;
    assert.is(serialOf(), serialOf());
    assert.is.not(serialOf(), serialOf('panel.example'));
  });

  it("is replaced by the hospital's certificate at the next start", (t) => {
    const plain = parseNode({ version: 1, nodeId: 'a' });
    const folder = makeFolder(t);
    const node = { ...plain, paths: { ...plain.paths, data: folder, config: folder, run: folder } };
    const files = panelFiles(node);
    const admin = planServices(site, node).find(({ name }) => name === 'admin');
    const steps = [...(admin?.prepare.slice(0, 1) ?? []), ...(admin?.prepareAsService ?? [])];
    const start = (): readonly string[] => {
      // The panel's group exists only on a node.
      for (const [program, ...words] of steps)
        execFileSync(
          program,
          words.map((word) => word.replaceAll(' -g wardline-admin', '')),
        );
      return [files.tlsKey, files.tlsCertificate].map((path) => readFileSync(path, 'utf8'));
    };
    for (const path of [files.folder, files.secretsFolder]) mkdirSync(path);
    writeFileSync(files.siteTlsKey, 'key of the site');
    writeFileSync(files.siteTlsCertificate, 'certificate of the site');
    assert.equal(start(), ['key of the site', 'certificate of the site']);
    writeFileSync(files.hospitalKey, 'key of the hospital');
    writeFileSync(files.hospitalCertificate, 'certificate of the hospital');
    assert.equal(start(), ['key of the hospital', 'certificate of the hospital']);
  });
});
