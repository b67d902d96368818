import { connect, type AddressInfo } from 'node:net';
import { connect as connectTls, createServer } from 'node:tls';
import { ControlDialError } from '#appliance/sip-engine/control/control-dialer.js';
import type { ControlServerOptions } from '#appliance/sip-engine/control/control-server.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';
import { bench, Client, closeNow, type Bench } from './control-bench.js';
import { selfSigned } from './self-signed.js';

async function tlsClient(t: TestContext, port: number, ca: string): Promise<Client> {
  const socket = connectTls({ port, host: '127.0.0.1', ca });
  t.defer(() => socket.destroy());
  const client = new Client(socket);
  await new Promise((resolve, reject) => {
    socket.once('secureConnect', resolve);
    socket.once('error', reject);
  });
  return client;
}

async function tlsBench(
  t: TestContext,
  changes: Partial<ControlServerOptions> = {},
): Promise<Bench & { tlsPort: number; cert: string }> {
  const pair = selfSigned();
  const one = await bench(t, changes);
  const { port } = await one.server.open({ host: '127.0.0.1', port: 0, tls: pair });
  return { ...one, tlsPort: port, cert: pair.cert };
}

spec('control port over TLS', (it) => {
  it('serves TLS and plain applications alike', async (t) => {
    const { tlsPort, cert, application, server } = await tlsBench(t);
    const client = await tlsClient(t, tlsPort, cert);
    client.send('i|authenticate|cymru|secure', 'i|route|invite');
    assert.is((await client.waitForAnswers(2))[1], 'response|i|OK');
    await application('plain');
    assert.equal(
      server.applications.map(({ tags }) => tags[0]),
      ['secure', 'plain'],
    );
  });

  it('closes a plaintext connection without a reply', async (t) => {
    const { tlsPort, server } = await tlsBench(t);
    const client = new Client(connect(tlsPort, '127.0.0.1'));
    client.send('i|authenticate|cymru|');
    // OpenSSL may send an alert before closing, but that is not a frame.
    assert.equal(await client.waitForClose(), []);
    assert.is(server.status().applications, 0);
  });

  it('closes without waiting for a stalled handshake', async (t) => {
    const { tlsPort, server, clock } = await tlsBench(t);
    const silent = new Client(connect(tlsPort, '127.0.0.1'));
    await new Promise((resolve) => silent.socket.once('connect', resolve));
    await closeNow(server, clock);
    await silent.waitForClose();
  });

  it('counts stalled handshakes towards the connection limit', async (t) => {
    const limits = { connectionsMax: 2, unauthenticatedMax: 2 };
    const { tlsPort, server } = await tlsBench(t, { limits });
    const silent = [1, 2, 3].map(() => new Client(connect(tlsPort, '127.0.0.1')));
    t.defer(() => {
      for (const { socket } of silent) socket.destroy();
    });
    await waitFor('the third connection to be rejected', () => server.status().refused === 1);
    await waitFor(
      'the rejected client to see the close',
      () => silent.filter(({ isClosed }) => isClosed).length === 1,
    );
  });

  it('requires a trusted certificate from an application in outbound mode', async (t) => {
    const { server } = await bench(t);
    const pair = selfSigned();
    const listening = createServer(pair, (socket) => {
      socket.on('error', () => undefined).resume();
      socket.write('21#i|authenticate|cymru|');
    });
    listening.on('tlsClientError', () => undefined);
    await new Promise<void>((resolve) => listening.listen(0, '127.0.0.1', resolve));
    t.defer(() => new Promise((resolve) => listening.close(resolve)));
    const { port } = listening.address() as AddressInfo;
    const error = await assertRejects(server.connectTo('127.0.0.1', port, { tls: {} }), ControlDialError);
    assert.is((error as ControlDialError).failure, 'unreachable');
    const connection = await server.connectTo('127.0.0.1', port, { tls: { ca: pair.cert } });
    assert.is(connection.state, 'Serving');
    connection.close();
    await waitFor('the connection to be closed', () => connection.state === 'Gone');
  });
});
