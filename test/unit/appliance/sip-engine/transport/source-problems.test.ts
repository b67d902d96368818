/** Tests the causes that the transport gives for devices that fail before SIP. The TLS clients are OpenSSL's and Node's. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SipProtocol } from '#appliance/sip-engine/transport/sip-flow.js';
import { SourceProblems } from '#appliance/sip-engine/transport/source-problems.js';
import { FakeClock } from '#cluster/base/clock.js';
import type { SourceProblem } from '#cluster/contracts/sip-engine.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { waitFor } from '#test/support/wait.js';
import { selfSigned } from '../control/self-signed.js';
import { tcpClient, tlsClient } from './stream-client.js';
import { bench, LOCALHOST, message, waitForMessages } from './transport-bench.js';

const PAIR = selfSigned();

type Device = (t: TestContext, port: number) => unknown;

function openssl(...options: readonly string[]): Device {
  return (t, port) => {
    const child = execFile('openssl', ['s_client', '-connect', `${LOCALHOST}:${String(port)}`, ...options]);
    t.defer(() => child.kill());
  };
}

const CASES: readonly (readonly [string, SipProtocol, Device, SourceProblem['reason']])[] = [
  ['does not trust the CA', 'tls', openssl('-verify_return_error'), 'certificateUntrusted'],
  [
    'does not trust the CA in TLS 1.2',
    'tls',
    openssl('-verify_return_error', '-tls1_2'),
    'certificateUntrusted',
  ],
  ['has only TLS 1.0', 'tls', openssl('-tls1', '-cipher', 'DEFAULT@SECLEVEL=0'), 'tlsVersion'],
  ['has no common cipher', 'tls', openssl('-tls1_2', '-cipher', 'CAMELLIA128-SHA'), 'tlsCipher'],
  ['speaks TLS to the TCP port', 'tcp', openssl(), 'tlsOnPlainPort'],
  ['speaks TCP to the TLS port', 'tls', (t, port) => tcpClient(t, port).send(message('a')), 'notTls'],
  [
    'closes during the handshake',
    'tls',
    (t, port) => tcpClient(t, port).socket.end('\x16\x03\x01'),
    'handshakeAborted',
  ],
  [
    'closes after the handshake',
    'tls',
    async (t, port) => (await tlsClient(t, port, { ca: PAIR.cert })).socket.end(),
    'closedAfterHandshake',
  ],
];

async function reasonOf(t: TestContext, protocol: SipProtocol, device: Device) {
  const { layer, port } = await bench(t, protocol, { tls: PAIR });
  await device(t, port);
  await waitFor('the problem is noted', () => layer.problems.list().length > 0, { intervalMs: 5 });
  await waitFor('the handshake is over', () => layer.counts().now.handshakes === 0, { intervalMs: 5 });
  return layer.problems.list().map(({ address, reason }) => `${address} ${reason}`);
}

spec('a device that cannot connect', (it) => {
  for (const [what, protocol, device, reason] of CASES)
    it(`is listed as ${reason} if it ${what}`, async (t) => {
      assert.equal(await reasonOf(t, protocol, device), [`${LOCALHOST} ${reason}`]);
    });

  it('is listed if its clock or the name that it expects does not fit the certificate', async (t) => {
    const file = join(makeFolder(t), 'ca.pem');
    writeFileSync(file, PAIR.cert);
    const verify = ['-verify_return_error', '-CAfile', file];
    for (const [options, reason] of [
      [['-attime', '9000000000'], 'certificateExpired'],
      [['-attime', '0'], 'certificateRejected'],
      [['-verify_hostname', 'other.example'], 'certificateRejected'],
    ] as const)
      assert.equal(await reasonOf(t, 'tls', openssl(...verify, ...options)), [`${LOCALHOST} ${reason}`]);
  });

  it('is not listed if it has sent a message before it closes', async (t) => {
    const one = await bench(t, 'tls', { tls: PAIR });
    const client = await tlsClient(t, one.port, { ca: PAIR.cert });
    client.socket.end(message('a'));
    await waitForMessages(one);
    await waitFor('the connection is closed', () => one.closed.length === 1);
    assert.equal(one.layer.problems.list(), []);
  });

  it('is listed once it is blocked, until it authenticates', async (t) => {
    const { layer } = await bench(t, 'udp', { limits: { penaltyPointsMax: 2 } });
    const reasonsAfter = (act: 'penalise' | 'vouch'): string[] => {
      layer[act]('192.0.2.7');
      return layer.problems.list().map(({ reason }) => reason);
    };
    assert.equal((['penalise', 'penalise', 'vouch'] as const).map(reasonsAfter), [[], ['blocked'], []]);
  });

  it('is not listed if it is a carrier, and only the latest 500 are kept', () => {
    const problems = new SourceProblems(new FakeClock(), (address) => address === 'carrier');
    for (let number = 0; number < 600; number += 1) problems.note(String(number), 'notTls');
    problems.note('carrier', 'notTls');
    const addresses = problems.list().map(({ address }) => address);
    assert.equal([addresses.length, addresses[0], addresses.at(-1)], [500, '100', '599']);
  });
});
