import { once } from 'node:events';
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { createConnection, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import { OperatingError } from '#cluster/base/errors.js';
import {
  callRpc,
  REQUEST_BYTES_MAX,
  serveRpc,
  type RpcMethods,
  type RpcPool,
} from '#cluster/base/local-rpc.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const clock = new RealClock();

async function serve(t: TestContext, methods: RpcMethods): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'wardline-rpc-'));
  t.defer(() => rm(folder, { recursive: true }));
  const path = join(folder, 'rpc.sock');
  const server = await serveRpc(path, methods);
  t.defer(() => server.close());
  return path;
}

/** Sends raw text and resolves with the first line that comes back, or '' when the connection is closed. */
function sendRaw(path: string, text: string): Promise<string> {
  return new Promise((resolve) => {
    const socket = createConnection(path, () => socket.write(text));
    let seen = '';
    socket.setEncoding('utf8').on('data', (chunk: string) => {
      seen += chunk;
      if (seen.includes('\n')) socket.destroy();
    });
    socket
      .on('error', () => undefined)
      .on('close', () => {
        resolve(seen);
      });
  });
}

spec('local RPC', (it) => {
  it("responds with the method's return value", async (t) => {
    const path = await serve(t, { add: (params) => Number(params['one']) + Number(params['two']) });
    const result = await callRpc({
      path,
      method: 'add',
      params: { one: 1, two: 2 },
      deadlineMs: 2000,
      clock,
    });
    assert.is(result, 3);
  });

  it('passes on an operational error with its code and action', async (t) => {
    const fields = { code: 'X_TEST', message: 'no', action: 'Do this.', retryable: true };
    const path = await serve(t, {
      fail: () => {
        throw new OperatingError(fields);
      },
    });
    const error = await assertRejects(
      callRpc({ path, method: 'fail', deadlineMs: 2000, clock }),
      OperatingError,
    );
    if (!(error instanceof OperatingError)) throw new TypeError('not an operating error');
    assert.equal(
      { code: error.code, message: error.message, action: error.action, retryable: error.retryable },
      fields,
    );
  });

  it('passes on config problems but no other error details', async (t) => {
    const problems = [{ path: 'numbers[0].id', problem: 'twice', fix: 'Give another.' }];
    const fields = { code: 'X_TEST', message: 'no', action: 'Do this.', retryable: false };
    const path = await serve(t, {
      fail: () => {
        throw new OperatingError({ ...fields, details: { problems, inside: 'x' } });
      },
    });
    const asked = callRpc({ path, method: 'fail', deadlineMs: 2000, clock });
    const error = await assertRejects(asked, OperatingError);
    assert.equal((error as OperatingError).details, { problems });
  });

  it('rejects an unknown or inherited method and lists the known ones', async (t) => {
    const path = await serve(t, { status: () => 1 });
    for (const method of ['statsu', 'constructor']) {
      await assertRejects(callRpc({ path, method, deadlineMs: 2000, clock }), /available methods: status/);
    }
  });

  it('answers malformed input with an error and keeps serving', async (t) => {
    const path = await serve(t, { status: () => 'alive' });
    for (const rubbish of [
      'hello\n',
      '[1]\n',
      'null\n',
      '{"method":5}\n',
      '{"method":"status","params":[]}\n',
    ]) {
      assert.match(await sendRaw(path, rubbish), /RPC_BAD_REQUEST|RPC_UNKNOWN_METHOD/, rubbish);
    }
    assert.is(await callRpc({ path, method: 'status', deadlineMs: 2000, clock }), 'alive');
  });

  it('closes only the connection that sends an overlong line', async (t) => {
    const path = await serve(t, { status: () => 'alive' });
    assert.is(await sendRaw(path, 'x'.repeat(REQUEST_BYTES_MAX + 100_000)), '');
    assert.is(await callRpc({ path, method: 'status', deadlineMs: 2000, clock }), 'alive');
  });

  it('times out a method that never responds', async (t) => {
    const path = await serve(t, { hang: () => new Promise(() => undefined) });
    await assertRejects(callRpc({ path, method: 'hang', deadlineMs: 50, clock }), /no answer to "hang"/);
  });

  it('reports an unreachable socket with its path', async () => {
    await assertRejects(
      callRpc({ path: '/nonexistent/x.sock', method: 'x', deadlineMs: 500, clock }),
      /cannot connect to/,
    );
  });

  it('reuses a pooled connection, replaces a closed one, and never repeats a delivered request', async (t) => {
    const path = `${await serve(t, {})}2`;
    const sockets: Socket[] = [];
    let requests = 0;
    const server = createServer((socket) => {
      sockets.push(socket);
      t.defer(() => void socket.destroy());
      socket.on('data', (line) => {
        requests += 1;
        if (line.includes('crash')) socket.destroy();
        else if (!line.includes('hang')) socket.write(`{"result":${String(sockets.indexOf(socket))}}\n`);
      });
    });
    await once(server.listen(path), 'listening');
    t.defer(() => void server.close());
    const pool: RpcPool = new Map();
    const call = (method = 'connection', deadlineMs = 5000) =>
      callRpc({ path, method, deadlineMs, clock, pool });
    assert.equal([await call(), await call()], [0, 0]);
    sockets[0]?.destroy();
    assert.is(await call(), 1);
    await assertRejects(call('crash'), /cannot connect to/);
    assert.is(requests, 4);
    assert.is(await call(), 2);
    await assertRejects(call('hang', 10), /no answer/);
    assert.is(await call(), 3);
    assert.equal(await Promise.all([call(), call()]), [3, 4]);
    assert.equal(new Set(await Promise.all([call(), call()])), new Set([3, 4]));
  });

  it('accepts an answer that arrived while the caller was stalled', async (t) => {
    const path = `${await serve(t, {})}2`;
    const stalled = new FakeClock({ wallMs: 0 });
    let expire = (): void => undefined;
    stalled.schedule = (_, callback) => {
      expire = callback;
      return { cancel: () => undefined };
    };
    const server = createServer((socket) => {
      const answer = (): void => {
        socket.end('{"result":1}\n');
        expire();
      };
      socket.on('data', () => clock.schedule(0, answer));
    });
    await once(server.listen(path), 'listening');
    t.defer(() => void server.close());
    assert.is(await callRpc({ path, method: 'status', deadlineMs: 800, clock: stalled }), 1);
  });

  it('only the owner may connect', async (t) => {
    const path = await serve(t, {});
    assert.is((await stat(path)).mode & 0o777, 0o600);
  });
});
