import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { openLog } from '#cluster/base/log.js';
import { implement, method } from '#cluster/base/contract.js';
import { text } from '#cluster/base/params.js';
import { readCredentials, type Credentials } from '#cluster/pki/credentials.js';
import { createMtlsServer, mtlsClient } from '#cluster/pki/mtls-rpc.js';
import { findSigner, signValue } from '#cluster/pki/signature.js';
import { labSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { withChecksum } from '#firmware-config/load/config-checksum.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';

const issue = createTestCa();
const issueElsewhere = createTestCa();
const THREE_YEARS_AGO_MS = Date.now() - 3 * 365 * 86_400_000;
const CONTRACT = { greet: method({ name: text() }).returns<string>() };

/** Starts a vault that serves only panels. Returns its port. */
async function serve(t: TestContext): Promise<number> {
  const server = createMtlsServer({
    credentials: issue('vault.v'),
    methodsFor: ({ service, hostId }) =>
      service === 'admin'
        ? implement(CONTRACT, { greet: ({ name }) => `${name} at ${hostId}` }, () => new RangeError())
        : {},
    log: openLog({ name: 'test', node: 'v', level: 'error' }),
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.defer(() => {
    server.close().closeAllConnections();
  });
  return (server.address() as AddressInfo).port;
}

/** Returns the greeting, or the code of the error. */
function greet(port: number, credentials: Credentials, hostId = 'v'): Promise<string> {
  const peer = { service: 'vault', hostId };
  const client = mtlsClient<typeof CONTRACT>({
    credentials,
    peer,
    address: '127.0.0.1',
    port,
    deadlineMs: 10_000,
  });
  return client('greet', { name: '王' }).catch((error: unknown) => (error as { code: string }).code);
}

spec('cluster certificates', (it) => {
  it('are accepted by OpenSSL for both ends of a TLS connection', async (t) => {
    const folder = await mkdtemp(`${tmpdir()}/wardline-pki-`);
    t.defer(() => rm(folder, { recursive: true }));
    const { ca, cert } = issue('recorder.a');
    await writeFile(`${folder}/ca.pem`, ca);
    for (const purpose of ['sslclient', 'sslserver']) {
      const args = [
        'verify',
        '-purpose',
        purpose,
        '-verify_hostname',
        'recorder.a',
        '-CAfile',
        `${folder}/ca.pem`,
      ];
      assert.match(execFileSync('openssl', args, { input: cert }).toString(), /OK/);
    }
  });

  it('sign a value for one purpose, and the signature outlives the certificate', () => {
    const credentials = issue('admin.a', THREE_YEARS_AGO_MS);
    const { ca } = credentials;
    const signature = signValue(credentials, 'head', { size: 1, root: 'x' });
    assert.equal(findSigner(ca, 'head', { root: 'x', size: 1 }, signature), {
      service: 'admin',
      hostId: 'a',
    });
    assert.is(findSigner(ca, 'head', { root: 'x', size: 2 }, signature), undefined);
    assert.is(findSigner(ca, 'manifest', { root: 'x', size: 1 }, signature), undefined);
    assert.is(findSigner(ca, 'head', {}, signValue(issueElsewhere('admin.a'), 'head', {})), undefined);
    assert.is(findSigner(ca, 'head', {}, { certificate: 'junk', value: '' }), undefined);
  });
});

spec('RPC over mTLS', (it) => {
  it('serves each peer the methods of its service, also after junk on the port', async (t) => {
    const port = await serve(t);
    await once(connect(port, '127.0.0.1').end('GET / HTTP/1.0\r\n\r\n').resume(), 'close');
    assert.is(await greet(port, issue('admin.b')), '王 at b');
    assert.is(await greet(port, issue('recorder.b')), 'PKI_FORBIDDEN');
  });

  it('refuses a foreign or expired client, and a server with another name', async (t) => {
    const port = await serve(t);
    const foreign = { ...issueElsewhere('admin.a'), ca: issue('admin.a').ca };
    assert.is(await greet(port, foreign), 'PKI_PEER_UNREACHABLE');
    assert.is(await greet(port, issue('admin.a', THREE_YEARS_AGO_MS)), 'PKI_PEER_UNREACHABLE');
    assert.is(await greet(port, issue('admin.a'), 'd'), 'PKI_PEER_UNREACHABLE');
  });
});

spec('wardline ca', { deadlineMs: 60_000 }, (it) => {
  it('creates the CA once and issues certificates that a service can load', async (t) => {
    const cwd = await mkdtemp(`${tmpdir()}/wardline-pki-`);
    t.defer(() => rm(cwd, { recursive: true }));
    await writeFile(`${cwd}/site.json`, withChecksum('site', parseSite(labSite())));
    const ca = (...args: string[]): string =>
      spawnSync(process.execPath, [`${projectRoot}/dist/ops/cli/main.js`, 'ca', ...args], {
        cwd,
      }).stderr.toString();
    assert.is(ca('init'), '');
    assert.match(ca('init'), 'already contains a cluster CA');
    assert.match(ca('issue', 'x'), 'Use one of a, b, d, v');
    assert.is(ca('issue', 'v'), '');
    const credentials = await readCredentials({
      ca: `${cwd}/pki-v/ca.pem`,
      cert: `${cwd}/pki-v/vault.pem`,
      key: `${cwd}/pki-v/vault-key.pem`,
    });
    assert.equal(findSigner(credentials.ca, 'test', {}, signValue(credentials, 'test', {})), {
      service: 'vault',
      hostId: 'v',
    });
  });
});
