import { once } from 'node:events';
import { createConnection, createServer, type AddressInfo, type Server } from 'node:net';
import { RealClock } from '../../../../../cluster/base/clock.js';
import {
  createStreamProxy,
  renderBadGateway,
  type StreamProxyLimits,
} from '../../../../../ops/lab/panel/stream-proxy.js';
import { findFreePort } from '../../../../support/free-port.js';
import { assert, assertRejects, spec, type TestContext } from '../../../../support/spec.js';

const clock = new RealClock();

async function listen(t: TestContext, server: Server): Promise<number> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.defer(() => server.close());
  return (server.address() as AddressInfo).port;
}

/** Opens a fake panel that answers every request with its name, or never answers if it has none. */
function openPanel(t: TestContext, name: string | undefined): Promise<number> {
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy());
    socket.on('data', () => {
      if (name !== undefined)
        socket.end(`HTTP/1.1 200 OK\r\nContent-Length: ${String(name.length)}\r\n\r\n${name}`);
    });
  });
  return listen(t, server);
}

async function openRelay(
  t: TestContext,
  ports: readonly number[],
  limits: Partial<StreamProxyLimits> = {},
): Promise<string> {
  const targets = ports.map((port) => ({ host: '127.0.0.1', port }));
  const port = await listen(t, createStreamProxy({ targets, refusal: 'nobody\n', clock, limits }));
  return `http://127.0.0.1:${String(port)}/`;
}

const ask = async (url: string): Promise<string> => {
  const response = await fetch(url, { headers: { connection: 'close' } });
  return `${String(response.status)} ${await response.text()}`;
};

spec('panel stream proxy', (it) => {
  it('forwards to the first target that accepts', async (t) => {
    const [one, two] = [await openPanel(t, 'one'), await openPanel(t, 'two')];
    assert.is(await ask(await openRelay(t, [one, two])), '200 one');
    assert.is(await ask(await openRelay(t, [await findFreePort(), two])), '200 two');
  });

  it('responds with 502 and a reason when no target accepts', async (t) => {
    assert.is(await ask(await openRelay(t, [await findFreePort()])), '502 nobody\n');
    assert.match(renderBadGateway('ä'), /Content-Length: 2\r\n/);
  });

  it('closes a connection whose request times out, and keeps listening', async (t) => {
    const url = await openRelay(t, [await openPanel(t, undefined)], { answerMs: 30 });
    await assertRejects(ask(url), /fetch failed/);
    await assertRejects(ask(url), /fetch failed/);
  });

  it('limits the number of concurrent connections', async (t) => {
    const url = await openRelay(t, [await openPanel(t, 'one')], { connectionsMax: 1 });
    const held = createConnection(Number(new URL(url).port), '127.0.0.1');
    t.defer(() => held.destroy());
    await once(held, 'connect');
    await assertRejects(ask(url), /fetch failed/);
  });
});
