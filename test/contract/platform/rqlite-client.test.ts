/** Tests the store adapter against a real rqlited and against misbehaving servers. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { RealClock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import { RqliteClient } from '#cluster/store/rqlite-client.js';
import { makeLoopbackCertificate } from '#test/support/panel/loopback-certificate.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const clock = new RealClock();
const HOST = '127.0.0.1';

async function startServer(t: TestContext, listener: RequestListener): Promise<RqliteClient> {
  const server: Server = createServer(listener);
  server.listen(0, HOST);
  await once(server, 'listening');
  t.defer(() => {
    server.closeAllConnections();
    server.close();
  });
  return new RqliteClient({
    host: HOST,
    port: (server.address() as AddressInfo).port,
    access: 'plain',
    clock,
  });
}

spec('rqlite client', { deadlineMs: 30_000 }, (it) => {
  it('writes in one transaction and reads parameters back unchanged', async (t) => {
    const { client: store } = await startRqlited(t);
    await store.execute([['CREATE TABLE note (id TEXT PRIMARY KEY, text TEXT)']], 2000);
    const text = `quote ' " ? and 中文`;
    await store.execute([['INSERT INTO note VALUES (?, ?)', '1', text]], 2000);
    assert.equal(await store.query(['SELECT * FROM note WHERE id = ?', '1'], 'strong', 2000), [
      { id: '1', text },
    ]);
    assert.equal(await store.query(['SELECT * FROM note WHERE id = ?', 'none'], 'none', 2000), []);

    const half = store.execute(
      [['INSERT INTO note VALUES (?, ?)', '2', 'x'], ['INSERT INTO nowhere VALUES (1)']],
      2000,
    );
    await assertRejects(half, /does not have the tables for INSERT INTO nowhere.* no such table/);
    assert.equal(await store.query(['SELECT id FROM note'], 'strong', 2000), [{ id: '1' }]);
    await assertRejects(store.query(['SELECT * FROM nowhere'], 'none', 2000), /no such table/);
    await assertRejects(
      store.query(['SELEC 1'], 'none', 2000),
      /rejected the statement SELEC 1.* syntax error/,
    );

    const status = await store.raftStatus(2000);
    assert.equal([status.nodeId, status.state, status.leaderId], ['a', 'Leader', 'a']);
    assert.ok(status.term >= 1 && status.appliedIndex > 0);
  });

  it('never sends a text that a later rqlited would take for a BLOB, and stores it unchanged', async (t) => {
    const sql = `SELECT /* it's ? */ ? AS "a?", '?''?' AS b, ?3 AS [c?], -- ?
      ? AS d, ?2 AS e, ?1 AS f`;
    const [first, second, third, fourth] = ["x'41'", "x'4g'", "\u0085X'' ", 7];
    const statement = [sql, first, second, third, fourth] as const;
    const { client: store } = await startRqlited(t);
    assert.equal(await store.query(statement, 'strong', 2000), [
      { 'a?': first, b: "?'?", 'c?': third, d: fourth, e: second, f: first },
    ]);

    let sent: unknown;
    const server = await startServer(t, (request, response) => {
      void json(request).then((body) => {
        sent = (body as unknown[][])[0]?.slice(1);
        response.end('{"results":[{}]}');
      });
    });
    await server.execute([statement], 2000);
    assert.equal(sent, [`.${first}`, second, `.${third}`, fourth]);
  });

  it('takes a failure of the replica for an unknown outcome, and only a bad statement for a refusal', async (t) => {
    for (const [error, code] of [
      ['database or disk is full', 'STORE_UNAVAILABLE'],
      ['disk I/O error: no space left on device', 'STORE_UNAVAILABLE'],
      ['database disk image is malformed', 'STORE_UNAVAILABLE'],
      ['malformed JSON', 'STORE_REFUSED'],
      ['NOT NULL constraint failed: calls.interrupted', 'STORE_REFUSED'],
    ] as const) {
      const answer = JSON.stringify({ results: [{ error }] });
      const store = await startServer(t, (_, response) => response.end(answer));
      const failure = await store.execute([['DELETE FROM note']], 2000).catch((thrown: unknown) => thrown);
      assert.ok(isOperatingError(failure, code), String(failure));
    }
  });

  it('times out on a server that is silent or only trickles bytes', async (t) => {
    const silent = await startServer(t, () => undefined);
    await assertRejects(silent.raftStatus(200), /no answer|timeout/);
    const trickling = await startServer(t, (_request, response) => {
      const timer = setInterval(() => response.write(' '), 50);
      response.on('close', () => {
        clearInterval(timer);
      });
    });
    await assertRejects(trickling.query(['SELECT 1'], 'none', 300), /no answer/);
    const nobody = new RqliteClient({ host: HOST, port: 1, access: 'plain', clock });
    await assertRejects(nobody.raftStatus(500), /ECONNREFUSED/);
  });

  // The deadline decides whether a write goes through rqlite-js.
  for (const [kind, deadlineMs] of [
    ['an everyday write', 2000],
    ['a bulk write', 120_000],
  ] as const) {
    it(`sends ${kind} only once, even if the connection breaks or the server fails`, async (t) => {
      let requests = 0;
      const breaking = await startServer(t, (request) => {
        requests += 1;
        request.socket.destroy();
      });
      await assertRejects(breaking.execute([['INSERT INTO x VALUES (1)']], deadlineMs), /store at/);
      assert.is(requests, 1);
      const failing = await startServer(t, (_request, response) => {
        requests += 1;
        response.writeHead(500).end('boom');
      });
      await assertRejects(failing.execute([['INSERT INTO x VALUES (1)']], deadlineMs), /boom/);
      assert.is(requests, 2);
    });

    it(`sends ${kind} as one transaction`, async (t) => {
      const requests: unknown[] = [];
      const store = await startServer(t, (request, response) => {
        void json(request).then((body) => {
          requests.push([request.method, request.url, body]);
          response.end('{"results":[{}]}');
        });
      });
      const statements = [['INSERT INTO x VALUES (?, ?)', '中文', null]] as const;
      await store.execute(statements, deadlineMs);
      assert.equal(requests, [['POST', '/db/execute?transaction=true&noparse=true', statements]]);
    });
  }

  it('reads its credentials once for many requests, and again only if they may be at fault', async (t) => {
    const files = makeLoopbackCertificate(makeFolder(t));
    const [cert = '', key = ''] = [files.certificate, files.key].map((path) => readFileSync(path, 'utf8'));
    let status: number | undefined;
    const server = createSecureServer({ cert, key }, (_request, response) => {
      if (status !== undefined) response.writeHead(status).end();
    });
    await once(server.listen(0, HOST), 'listening');
    t.defer(() => server.close().closeAllConnections());
    let readings = 0;
    const readCredentials = () => {
      readings += 1;
      return Promise.resolve({ tls: { ca: cert, cert, key }, username: 'calls', password: 'secret' });
    };
    const { port } = server.address() as AddressInfo;
    const store = new RqliteClient({ host: HOST, port, access: { serverName: '', readCredentials }, clock });
    const fail = (deadlineMs: number, problem: RegExp) =>
      Promise.all(
        [1, 2, 3].map(() => assertRejects(store.execute([['DELETE FROM x']], deadlineMs), problem)),
      );
    await fail(100, /no answer/);
    status = 503;
    await fail(5000, /status 503/);
    await fail(10_000, /status code 503/);
    status = 401;
    await fail(10_000, /password/);
    assert.is(readings, 1);
    await fail(10_000, /password/);
    assert.is(readings, 2);
  });

  // rqlite v8.43.4, http/service.go
  it('recognises a missing leader in the status 500 of later releases', async (t) => {
    for (const [text, code] of [
      ['leader address: leader not found\n', 'STORE_NO_LEADER'],
      ['no such column: leader\n', 'STORE_UNAVAILABLE'],
    ]) {
      const client = await startServer(t, (_request, response) => response.writeHead(500).end(text));
      const failure = await client.query(['SELECT 1'], 'weak', 2000).catch((error: unknown) => error);
      assert.is((failure as { code: string }).code, code);
    }
  });

  it('reports an unknown write outcome when there is no leader', async (t) => {
    const body = await startServer(t, (_request, response) => {
      response.writeHead(503).end('leader not found');
    });
    await assertRejects(
      body.execute([['INSERT INTO x VALUES (1)']], 2000),
      /the outcome of a write is unknown/,
    );
    const inResult = await startServer(t, (_request, response) => {
      response.setHeader('content-type', 'application/json');
      response.end(JSON.stringify({ results: [{ error: 'leadership lost while committing log' }] }));
    });
    await assertRejects(inResult.execute([['INSERT INTO x VALUES (1)']], 2000), /unknown/);
    const beside = await startServer(t, (_request, response) => {
      response.setHeader('content-type', 'application/json');
      response.end(JSON.stringify({ results: [], error: 'leadership lost while committing log' }));
    });
    await assertRejects(beside.execute([['INSERT INTO x VALUES (1)']], 2000), /unknown/);
    const cut = await startServer(t, (_request, response) => {
      response.setHeader('content-type', 'application/json');
      response.end(JSON.stringify({ results: [], error: 'node failed to process Execute on remote node' }));
    });
    await assertRejects(cut.execute([['INSERT INTO x VALUES (1)']], 2000), (error) =>
      isOperatingError(error, 'STORE_UNAVAILABLE'),
    );
  });

  it('recognises a member however the version spells its suffrage', async (t) => {
    for (const suffrage of ['Voter', 'voter']) {
      const server = await startServer(t, (_request, response) => {
        response.end(JSON.stringify({ store: { node_id: 'd.1', nodes: [{ id: 'd.1', suffrage }] } }));
      });
      assert.is(await server.isMember('d.1', 'Voter', 2000), true);
      assert.is(await server.isMember('d.1', 'Nonvoter', 2000), false);
    }
  });

  it('asks for a step-down as rqlited 8.41 expects it, and tells a refusal from a failure', async (t) => {
    const requests: unknown[] = [];
    const answering = (status: number) =>
      startServer(t, (request, response) => {
        const { method, url, headers } = request;
        void json(request).then((body) => {
          // rqlited ignores a body without a length.
          requests.push([method, url, headers['content-type'], headers['content-length'], body]);
          response.writeHead(status).end();
        });
      });
    assert.is(await (await answering(200)).stepDown('a.0.1f', 2000), true);
    assert.equal(requests, [['POST', '/leader?wait=true', 'application/json', '15', { id: 'a.0.1f' }]]);
    for (const status of [401, 404]) assert.is(await (await answering(status)).stepDown('a', 2000), false);
    await assertRejects((await answering(500)).stepDown('a', 2000), /status 500/);
  });

  it('treats a malformed response as an operational error', async (t) => {
    for (const text of ['', 'null', '[]', '{"results":7}', '{"store":{"raft":[]}}', '<html>']) {
      const server = await startServer(t, (_request, response) => {
        response.end(text);
      });
      await assertRejects(server.query(['SELECT 1'], 'none', 2000), /not contain one result per statement/);
      await assertRejects(server.execute([['DELETE FROM x']], 2000), /not contain one result per statement/);
      assert.is((await server.raftStatus(2000)).leaderId, '', text);
    }
  });
});
