import { once } from 'node:events';
import { createConnection, createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { RealClock } from '#cluster/base/clock.js';
import {
  createStreamProxy,
  renderBadGateway,
  type StreamProxyLimits,
} from '#ops/tooling/lab/panel/stream-proxy.js';
import { findFreePort } from '#test/support/free-port.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const clock = new RealClock();

async function listen(t: TestContext, server: Server): Promise<number> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.defer(() => server.close());
  return (server.address() as AddressInfo).port;
}

/** Opens a fake panel that answers every request with its name. */
function openPanel(t: TestContext, name: string): Promise<number> {
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy());
    socket.on('data', () => {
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

  it('waits for a slow target while it still accepts connections', async (t) => {
    const sockets: Socket[] = [];
    const panel = createServer((socket) => {
      socket.resume();
      // The request is answered only after the proxy has checked the target twice.
      if (sockets.push(socket) === 3) sockets[0]?.end('HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nslow');
    });
    assert.is(await ask(await openRelay(t, [await listen(t, panel)], { answerMs: 30 })), '200 slow');
  });

  it('closes a connection whose target has gone silently, and keeps listening', async (t) => {
    const panel = createServer((socket) => {
      socket.resume();
      panel.close();
    });
    const url = await openRelay(t, [await listen(t, panel), await openPanel(t, 'two')], { answerMs: 30 });
    await assertRejects(ask(url), /fetch failed/);
    assert.is(await ask(url), '200 two');
  });

  it('limits the number of concurrent connections', async (t) => {
    const url = await openRelay(t, [await openPanel(t, 'one')], { connectionsMax: 1 });
    const held = createConnection(Number(new URL(url).port), '127.0.0.1');
    t.defer(() => held.destroy());
    await once(held, 'connect');
    await assertRejects(ask(url), /fetch failed/);
  });
});
