import { once } from 'node:events';
import { Agent, createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { FakeClock } from '#cluster/base/clock.js';
import { keepLocalConnections, requestHttp } from '#cluster/base/request-http.js';
import { assert, spec } from '#test/support/spec.js';

spec('keepLocalConnections', (it) => {
  it('extends the idle timeout only of a connection to its own address', async (t) => {
    const server = createServer({ keepAliveTimeout: 0 }, (_, response) => response.end());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const agent = new Agent({ keepAlive: true, timeout: 30_000 });
    t.defer(() => {
      agent.destroy();
      server.close();
    });
    keepLocalConnections(agent, 90_000);
    const { port } = server.address() as AddressInfo;
    for (const localAddress of ['127.0.0.1', '127.0.0.1', '127.0.0.2'])
      await Promise.all([
        once(agent, 'free'),
        requestHttp(new FakeClock(), { host: '127.0.0.1', port, localAddress, agent, deadlineMs: 1000 }),
      ]);
    assert.equal(
      Object.values(agent.freeSockets)
        .flat()
        .map((socket) => socket?.timeout),
      [90_000, 30_000],
    );
  });
});
