/** Tests binary data in RPC over mTLS, also against a peer that knows only JSON, as release 1.1 does. */
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { createServer, request, type Server } from 'node:https';
import { json } from 'node:stream/consumers';
import { implement, method } from '#cluster/base/contract.js';
import { openLog } from '#cluster/base/log.js';
import { array, bytes, toBuffer, type Bytes } from '#cluster/base/params.js';
import { createMtlsServer, mtlsClient } from '#cluster/pki/mtls-rpc.js';
import { BINARY_TYPE, decodeBody, encodeBody } from '#cluster/pki/rpc-body.js';
import { findFreePortRange } from '#test/support/free-port.js';
import { createTestCa } from '#test/support/pki/test-credentials.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { waitFor } from '#test/support/wait.js';

const issue = createTestCa();
const CONTRACT = { echo: method({ items: array(bytes) }).returns<{ readonly items: readonly Bytes[] }>() };
const ITEMS = [Buffer.from('录音'), Buffer.of(), Buffer.alloc(40_000, 'ab').subarray(1)];
const BASE64 = ITEMS.map((item) => item.toString('base64'));

/** @param received Gets the parameters of each request. */
function createCurrentServer(received: unknown[]): Server {
  const echo = ({ items }: { readonly items: readonly Bytes[] }) => {
    received.push(items);
    return { items: items.map(toBuffer) };
  };
  return createMtlsServer({
    credentials: issue('recorder.b'),
    methodsFor: () => implement(CONTRACT, { echo }, () => new RangeError()),
    log: openLog({ name: 'test', level: 'error' }),
  });
}

async function listen(t: TestContext, server: Server, port: number): Promise<Server> {
  await once(server.listen(port, '127.0.0.1'), 'listening');
  t.defer(() => {
    server.close().closeAllConnections();
  });
  return server;
}

spec('binary data in RPC over mTLS', (it) => {
  it('is sent as it is once the server has answered, and as base64 again after its rollback', async (t) => {
    const port = await findFreePortRange(1);
    const received: unknown[] = [];
    const current = await listen(t, createCurrentServer(received), port);
    const client = mtlsClient<typeof CONTRACT>({
      credentials: issue('recorder.a'),
      peer: { service: 'recorder', hostId: 'b' },
      address: '127.0.0.1',
      port,
      deadlineMs: 10_000,
    });
    for (let count = 0; count < 2; count += 1)
      assert.equal(await client('echo', { items: ITEMS }), { items: ITEMS });
    assert.equal(received, [BASE64, ITEMS]);

    current.close().closeAllConnections();
    let unreadable = 0;
    const earlier = createServer(issue('recorder.b'), (message, response) => {
      void json(message)
        .catch(() => (unreadable += 1))
        .then((result) => response.end(JSON.stringify({ result })));
    });
    await listen(t, earlier, port);
    // The first request may still find the closed connection.
    await waitFor('the earlier release answers', () => client('echo', { items: ITEMS }));
    assert.equal(await client('echo', { items: ITEMS }), { items: BASE64 });
    assert.is(unreadable, 0);
  });

  it('is base64 for a client that does not accept the binary form', async (t) => {
    const port = await findFreePortRange(1);
    await listen(t, createCurrentServer([]), port);
    const target = { host: '127.0.0.1', port, servername: 'recorder.b', method: 'POST', path: '/echo' };
    const outgoing = request({ ...issue('recorder.a'), ...target }).end(JSON.stringify({ items: BASE64 }));
    const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
    assert.equal(await json(response), { result: { items: BASE64 } });
  });

  it('is refused if the message is cut short or states an impossible length', () => {
    const value = { 2: Buffer.of(1), 1: [null, { data: Buffer.of(2, 3) }], text: '王' };
    const body = Buffer.from(encodeBody(value, true).body);
    assert.equal(decodeBody(BINARY_TYPE, body), value);
    for (let length = 0; length < body.length; length += 1)
      assert.throws(() => decodeBody(BINARY_TYPE, body.subarray(0, length)));
    for (const length of ['-1', '0.5', '"1"', '9']) {
      const text = Buffer.from(`{"$bytes":${length}}`);
      const forged = Buffer.concat([Buffer.of(0, 0, 0, text.length), text, Buffer.alloc(4)]);
      assert.throws(() => decodeBody(BINARY_TYPE, forged), /outside the message/);
    }
  });
});
