import { once } from 'node:events';
import * as net from 'node:net';
import { FakeClock } from '#cluster/base/clock.js';
import { FIRST_EPOCH } from '#cluster/dr/epoch-state.js';
import { DrQueryClient, serveDrQueries } from '#cluster/site-role/dr-query.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { openLog } from '#cluster/base/log.js';
import { findFreePort } from '#test/support/free-port.js';

const log = openLog({ name: 'test', level: 'silent' });
const HOST = '127.0.0.1';
const LINK = { own: { id: 'a', address: HOST }, siteKey: 'key', log };

async function clientOf(t: TestContext, server: net.Server, clock: FakeClock): Promise<DrQueryClient> {
  await once(server.listen(0, HOST), 'listening');
  t.defer(() => void server.close());
  return new DrQueryClient({ ...LINK, port: (server.address() as net.AddressInfo).port, clock });
}

/** A server that numbers its reports, and a client that reaches it through a proxy. */
async function open(t: TestContext) {
  const [clock, port] = [new FakeClock(), await findFreePort()];
  let reports = 0;
  t.defer(
    serveDrQueries({ ...LINK, port, clock }, () => ({
      ...FIRST_EPOCH,
      wallMs: (reports += 1),
      isStoreReady: true,
    })),
  );
  const path = { sockets: [] as net.Socket[], isCut: false };
  const proxy = net.createServer((socket) => {
    const onward = net.connect(port, HOST);
    for (const one of [socket, onward]) {
      one.on('error', () => undefined);
      t.defer(() => void one.destroy());
    }
    path.sockets.push(socket);
    if (!path.isCut) socket.pipe(onward).pipe(socket);
  });
  const client = await clientOf(t, proxy, clock);
  return { clock, port, path, ask: async () => (await client.query(HOST))?.wallMs };
}

spec('kept connections of the epoch query', (it) => {
  it('gets a new report for each query over one connection', async (t) => {
    const { path, ask } = await open(t);
    assert.equal([await ask(), await ask(), await ask()], [1, 2, 3]);
    assert.is(path.sockets.length, 1);
    assert.equal(new Set(await Promise.all([ask(), ask()])), new Set([4, 5]));
  });

  it('reaches a rebooted peer without waiting', async (t) => {
    const { path, ask } = await open(t);
    await ask();
    for (const socket of path.sockets)
      socket
        .unpipe()
        .on('data', () => socket.resetAndDestroy())
        .resume();
    assert.is(await ask(), 2);
  });

  it('answers the same query over a new connection if the kept one is half-open', async (t) => {
    const { clock, path, ask } = await open(t);
    await ask();
    path.sockets[0]?.unpipe();
    const asked = ask();
    await clock.advance(200);
    assert.equal([await asked, await ask(), path.sockets.length], [2, 3, 2]);
  });

  it('gives up after two seconds, and reconnects at once afterwards', async (t) => {
    const { clock, path, ask } = await open(t);
    await ask();
    path.isCut = true;
    path.sockets[0]?.unpipe();
    const asked = ask();
    await clock.advance(2000);
    assert.is(await asked, undefined);
    path.isCut = false;
    assert.is(await ask(), 2);
  });
});
