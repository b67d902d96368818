import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls, type SecureVersion } from 'node:tls';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { NODE, openPanel, WALL_MS } from '#test/support/panel/open-panel.js';
import { assert, spec } from '#test/support/spec.js';

function nonceIn(policy: unknown, directive: string): string | undefined {
  return new RegExp(`${directive} 'self' 'nonce-([^']+)'`).exec(String(policy))?.[1];
}

spec('panel HTTP server', (it) => {
  it('serves / with a content security policy that allows only its own scripts and styles', async () => {
    const { server } = await openPanel();
    const answer = await server.inject('/');
    const policy = answer.headers['content-security-policy'];
    const nonce = nonceIn(policy, 'script-src');
    assert.is(answer.statusCode, 200);
    assert.match(String(answer.headers['content-type']), /^text\/html; charset=utf-8/);
    assert.match(String(policy), /^default-src 'none'; ?script-src 'self' 'nonce-/);
    assert.not.match(String(policy), /unsafe/);
    assert.match(nonce ?? '', /^[0-9a-f]{32}$/, 'the nonce has 128 bits');
    assert.is(nonceIn(policy, 'style-src'), nonce);
    const nonces = [...answer.body.matchAll(/nonce="([^"]+)"/g)].map((match) => match[1]);
    assert.equal(nonces, [nonce, nonce]);
  });

  it('uses a new nonce for each response', async () => {
    const { server } = await openPanel();
    const [first, second] = [await server.inject('/'), await server.inject('/')];
    const nonceOf = (answer: typeof first): string | undefined =>
      nonceIn(answer.headers['content-security-policy'], 'script-src');
    assert.is.not(nonceOf(first), nonceOf(second));
  });

  it('returns the node state as JSON at /api/status', async () => {
    const answer = await (await openPanel()).server.inject('/api/status');
    const body = answer.json<{ node: unknown; time: string; light: string; report: { daemons: unknown } }>();
    assert.is(answer.statusCode, 200);
    assert.equal(body.node, NODE);
    assert.is(body.time, new Date(WALL_MS).toISOString());
    assert.equal(body.report.daemons, [{ name: 'keepalived', state: 'Up' }]);
  });

  it('serves /healthz without reading the node report', async () => {
    const { server } = await openPanel({
      status: { read: () => Promise.reject(new Error('must not be called')) },
    });
    const answer = await server.inject('/healthz');
    assert.is(answer.statusCode, 200);
    assert.equal(answer.json(), { ok: true, node: 'a' });
  });

  it('returns 404 with an error code and an action for unknown routes', async () => {
    const { server } = await openPanel();
    for (const [method, url] of [
      ['GET', '/nothing'],
      ['POST', '/api/status'],
      ['DELETE', '/'],
    ] as const) {
      const answer = await server.inject({ method, url });
      assert.is(answer.statusCode, 404);
      const { error } = answer.json<{ error: { code: string; message: string; action: string } }>();
      assert.is(error.code, 'PANEL_NO_SUCH_PAGE');
      assert.ok(error.message.includes(`${method} ${url}`) && error.action !== '');
    }
  });

  it('returns a JSON 4xx error for malformed requests', async () => {
    const { server } = await openPanel();
    const bad = await server.inject({ url: '/%zz' });
    const large = await server.inject({ method: 'POST', url: '/', payload: { x: 'x'.repeat(600_000) } });
    assert.is(bad.statusCode, 400);
    assert.is(bad.json<{ error: { code: string } }>().error.code, 'PANEL_BAD_REQUEST');
    assert.ok([404, 413].includes(large.statusCode));
  });

  it('challenges unauthenticated clients with the Bearer scheme, which opens no browser dialog', async () => {
    const { server } = await openPanel();
    const { statusCode, headers } = await server.inject('/api/live');
    assert.equal([statusCode, headers['www-authenticate']], [401, 'Bearer realm="Wardline"']);
  });

  it('reports an internal error only by a reference to the log', async () => {
    const { server, logged } = await openPanel({
      status: { read: () => Promise.reject(new Error('secret detail')) },
    });
    const answer = await server.inject('/api/status');
    const { error } = answer.json<{ error: { code: string; message: string } }>();
    const reference = /reference ([^)]+)\)/.exec(error.message)?.[1] ?? 'none';
    assert.is(answer.statusCode, 500);
    assert.is(error.code, 'PANEL_INTERNAL');
    assert.not.match(answer.body, /secret/);
    assert.ok(logged.some((line) => line.includes('secret detail') && line.includes(reference)));
  });

  it('sends security headers with every response, including errors', async () => {
    const { server } = await openPanel();
    for (const url of ['/', '/api/status', '/healthz', '/nothing', '/%zz']) {
      const { headers } = await server.inject(url);
      assert.is(headers['x-content-type-options'], 'nosniff', url);
      assert.is(headers['x-frame-options'], 'DENY', url);
      assert.is(headers['referrer-policy'], 'no-referrer', url);
      assert.is(headers['cache-control'], 'no-store', url);
      assert.match(String(headers['content-security-policy']), /frame-ancestors 'none'/, url);
    }
  });

  it("counts rejected requests towards the client's rate limit", async () => {
    const { server } = await openPanel();
    const leftAfter = async (url: string): Promise<readonly [status: number, left: number]> => {
      const { statusCode, headers } = await server.inject(url);
      return [statusCode, Number(headers['x-ratelimit-remaining'])];
    };
    const [, most] = await leftAfter('/api/status');
    assert.equal(await leftAfter('/api/live'), [401, most - 1]);
    assert.equal(await leftAfter('/api/live'), [401, most - 2]);
    assert.equal(await leftAfter('/healthz'), [200, most - 3]);
  });

  it('does not log polling requests', async () => {
    const { server, logged } = await openPanel();
    await server.inject('/api/status');
    assert.equal(logged, []);
  });

  it('knows the local address on which a request arrived, and keeps the connection', async (t) => {
    const { server } = await openPanel();
    t.defer(() => server.close());
    await server.listen({ host: '127.0.0.1', port: 0 });
    const { port } = server.server.address() as AddressInfo;
    const answer = await fetch(`http://127.0.0.1:${String(port)}/api/status`);
    assert.is(answer.headers.get('keep-alive'), 'timeout=75');
    const { light, homeNodeId } = (await answer.json()) as { light: string; homeNodeId: string };
    assert.is(light, 'home');
    assert.is(homeNodeId, 'a');
  });

  it('accepts only TLS 1.2 or later', async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'wardline-tls-'));
    t.defer(() => rm(folder, { recursive: true }));
    const { key, certificate } = makeLoopbackCertificate(folder);
    const tls = { key: await readFile(key, 'utf8'), cert: await readFile(certificate, 'utf8') };
    const { server } = await openPanel({ tls });
    t.defer(() => server.close());
    await server.listen({ host: '127.0.0.1', port: 0 });
    const { port } = server.server.address() as AddressInfo;
    const speak = (version: SecureVersion): Promise<string | null> =>
      new Promise((resolve) => {
        // Without this cipher setting the client itself would refuse old TLS versions.
        const old = { minVersion: version, maxVersion: version, ciphers: 'DEFAULT@SECLEVEL=0' };
        const socket = connectTls({ port, host: '127.0.0.1', rejectUnauthorized: false, ...old });
        socket.on('secureConnect', () => {
          resolve(socket.getProtocol());
          socket.destroy();
        });
        socket.on('error', (error: NodeJS.ErrnoException) => {
          resolve(error.code ?? '');
        });
      });
    assert.equal([await speak('TLSv1.2'), await speak('TLSv1.3')], ['TLSv1.2', 'TLSv1.3']);
    assert.match((await speak('TLSv1.1')) ?? '', /PROTOCOL_VERSION/);
  });

  it('closes immediately even with a partial request in progress', async (t) => {
    const { server } = await openPanel();
    await server.listen({ host: '127.0.0.1', port: 0 });
    const { port } = server.server.address() as AddressInfo;
    const socket = connect(port, '127.0.0.1');
    t.defer(() => void socket.destroy());
    const ended = new Promise((resolve) => socket.once('close', resolve));
    await new Promise((resolve) => {
      socket.once('data', resolve);
      socket.write('GET /healthz HTTP/1.1\r\nhost: x\r\n\r\nGET /healthz HTTP/1.1\r\n');
    });
    await server.close();
    await ended;
    assert.is(server.server.listening, false);
  });
});
