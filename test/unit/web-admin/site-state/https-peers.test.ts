import type { RequestListener } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { isOperatingError } from '#cluster/base/errors.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { HttpsPeers } from '#web-admin/site-state/https-peers.js';
import { makeHospitalCertificate } from '#test/support/panel/loopback-certificate.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

interface Pair {
  readonly key: string;
  readonly cert: string;
}

/**
 * Starts a fake panel for node b and returns a client for it.
 * @param known The certificate that node b has published.
 */
async function openPeers(t: TestContext, shown: Pair, known: string, listener: RequestListener) {
  const server = createServer(shown, listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const site = parseSite(exampleSite());
  const peers = new HttpsPeers({
    site: {
      ...site,
      nodes: site.nodes.map((node) => ({ ...node, address: '127.0.0.1' })),
      ports: { ...site.ports, panel: (server.address() as AddressInfo).port },
    },
    cache: { findNode: (nodeId) => ({ nodeId, tokenKey: '', certificate: known }) },
    tokens: { issuePeer: () => Promise.resolve('a token') },
  });
  t.defer(() => {
    peers.close();
    server.close();
  });
  return peers;
}

const isUnavailable = (error: unknown): boolean =>
  isOperatingError(error) && error.code === 'PANEL_NODE_UNAVAILABLE';

spec('HttpsPeers', (it) => {
  it('reports a peer that does not know our key yet as unavailable, not as a login error', async (t) => {
    const answer = { error: { code: 'PANEL_NOT_LOGGED_IN', message: 'm', action: 'a', retryable: false } };
    const own = makeHospitalCertificate(makeFolder(t), 2);
    const peers = await openPeers(t, own, own.cert, (_, response) => {
      response.writeHead(401).end(JSON.stringify(answer));
    });
    await assertRejects(peers.snapshot('b'), isUnavailable);
  });

  for (const [what, days] of [
    ['is issued by an unknown CA', 2],
    ['has expired', -1],
  ] as const)
    it(`queries a peer although its certificate ${what}`, async (t) => {
      const own = makeHospitalCertificate(makeFolder(t), days);
      const peers = await openPeers(t, own, own.cert, (_, response) => response.end('{"nodeId":"b"}'));
      assert.equal(await peers.snapshot('b'), { nodeId: 'b' });
      assert.equal(await peers.snapshot('b'), { nodeId: 'b' });
    });

  it('sends no request to a peer that presents a different certificate', async (t) => {
    let asked = 0;
    const [own, other] = [
      makeHospitalCertificate(makeFolder(t), 2),
      makeHospitalCertificate(makeFolder(t), 2),
    ];
    const peers = await openPeers(t, other, own.cert, (_, response) => {
      asked += 1;
      response.end('{}');
    });
    await assertRejects(peers.snapshot('b'), isUnavailable);
    await assertRejects(peers.snapshot('b'), isUnavailable);
    assert.is(asked, 0);
  });

  it('gives up on a response that stalls', async (t) => {
    const own = makeHospitalCertificate(makeFolder(t), 2);
    const peers = await openPeers(t, own, own.cert, (_, response) => response.write('{'));
    await assertRejects(peers.snapshot('b'), isUnavailable);
  });

  /** Responds as a panel of the previous release does to a new command. */
  const previousRelease: RequestListener = (_, response) => {
    const message = 'invalid request: "x" is not a node-to-node command';
    const error = { code: 'PANEL_BAD_REQUEST', message, action: 'a', retryable: false };
    response.writeHead(400).end(JSON.stringify({ error }));
  };

  it('reports a peer whose release lacks a command as unavailable', async (t) => {
    const own = makeHospitalCertificate(makeFolder(t), 2);
    const peers = await openPeers(t, own, own.cert, previousRelease);
    await assertRejects(peers.command('b', 'admin', 'auditHeads'), isUnavailable);
  });

  it('fills in unchanged seats', async (t) => {
    const own = makeHospitalCertificate(makeFolder(t), 2);
    const seats = [{ seatId: 's1' }];
    const answers = [
      { seats, seatsRevision: 'x' },
      { seats: [], seatsRevision: 'x' },
      null,
      { seats: [], seatsRevision: 'x' },
      { seats: [], seatsRevision: 'y' },
    ];
    const named: unknown[] = [];
    const peers = await openPeers(t, own, own.cert, ({ url = '' }, response) => {
      named.push(url.split('?knownSeats=')[1]);
      response.end(JSON.stringify({ control: answers.shift() }));
    });
    for (const expected of [seats, seats, undefined, seats, []])
      assert.equal((await peers.snapshot('b')).control?.seats, expected);
    assert.equal(named, [undefined, 'x', 'x', 'x', 'x']);
  });
});
