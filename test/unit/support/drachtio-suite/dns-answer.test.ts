import { createSocket } from 'node:dgram';
import { promises as dns } from 'node:dns';
import { once } from 'node:events';
import { answerDnsQuery } from '#test/support/drachtio-suite/dns-answer.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';

const addresses = new Map([['sipp-uas', '172.29.0.13']]);

/** Opens Node's own resolver against the server, as an independent check of its responses. */
async function openResolver(t: TestContext): Promise<dns.Resolver> {
  const socket = createSocket('udp4', (query, { port, address }) => {
    const answer = answerDnsQuery(query, addresses);
    if (answer !== undefined) socket.send(answer, port, address);
  });
  t.defer(() => once(socket.close(), 'close'));
  socket.bind(0, '127.0.0.1');
  await once(socket, 'listening');
  const resolver = new dns.Resolver({ timeout: 1_000, tries: 1 });
  resolver.setServers([`127.0.0.1:${String(socket.address().port)}`]);
  return resolver;
}

spec('suite DNS server', (it) => {
  it('resolves a known name case-insensitively', async (t) => {
    const resolver = await openResolver(t);
    assert.equal(await resolver.resolve4('sipp-uas'), ['172.29.0.13']);
    assert.equal(await resolver.resolve4('SIPP-uas'), ['172.29.0.13']);
  });

  it('returns empty NAPTR and SRV answers, so that a client falls back to the A record', async (t) => {
    const resolver = await openResolver(t);
    await assertRejects(resolver.resolveNaptr('sipp-uas'), /ENODATA/);
    await assertRejects(resolver.resolveSrv('_sip._udp.sipp-uas'), /ENODATA/);
    await assertRejects(resolver.resolve6('sipp-uas'), /ENODATA/);
  });

  it('returns NXDOMAIN for an unknown name', async (t) => {
    const resolver = await openResolver(t);
    await assertRejects(resolver.resolve4('nobody'), /ENOTFOUND/);
    await assertRejects(resolver.resolveSrv('_sip._udp.nobody'), /ENOTFOUND/);
  });

  it('ignores truncated and compressed queries', () => {
    const name = Buffer.from([...Buffer.alloc(12), 1, 97, 0, 0, 1, 0, 1]);
    assert.ok(answerDnsQuery(name, addresses));
    for (let bytes = 0; bytes < name.length; bytes += 1) {
      assert.is(answerDnsQuery(name.subarray(0, bytes), addresses), undefined);
    }
    name[12] = 0xc0;
    assert.is(answerDnsQuery(name, addresses), undefined);
  });
});
