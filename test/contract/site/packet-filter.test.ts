/**
 * Loads the packet filter into a network namespace with nft, and tests what passes from a second namespace.
 * @needs root
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { RealClock } from '#cluster/base/clock.js';
import { systemRng } from '#cluster/base/rng.js';
import { findSteadyFlows, parseFlowCounts } from '#cluster/health/media-flows.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderNftables, renderRemovedAddresses } from '#firmware-config/render/nftables.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { diesWithParent, inNamespace, run } from '#ops/tooling/lab/shell.js';
import { uidOf, withUids } from '#test/support/service-uids.js';
import { skipWithoutNamespaces } from '#test/support/single-mode.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { notYet, waitFor } from '#test/support/wait.js';
import { parseExampleCalls } from '#test/support/example-calls.js';

const clock = new RealClock();
const site = parseSite(exampleSite());
const wide = parseSite(exampleSite('two-two-one'));
const example = parseExampleCalls(site).telephony;
// The last two networks overlap the first, and one has host bits set; nft must accept that.
const telephony = { ...example, phoneNetworks: ['10.77.0.128/26', '10.77.0.150', '10.77.0.130/27'] };
const rules = withUids(renderNftables(site, parseNode({ version: 1, nodeId: 'a' }), telephony));

const NODE = '10.77.0.1';
const SERVICE = '10.77.0.11';
const PARTNER = '10.77.0.2';
const DR = '10.78.0.1';
/** A host in the phone network that is not a node. */
const UNKNOWN_HOST = '10.77.0.150';
const HIS = '10.77.0.30';

const prefix = `nft${String(systemRng().integer(0, 999_999))}`;
const nodeSpace = `${prefix}-node`;
const lanSpace = `${prefix}-lan`;

const inNode = (...command: string[]): Promise<string> => run(inNamespace(nodeSpace, command), { clock });
const inLan = (...command: string[]): Promise<string> => run(inNamespace(lanSpace, command), { clock });

/** Creates a node and a LAN on which one machine has the addresses of the partner, the DR node and an unknown host. */
async function openNamespaces(): Promise<void> {
  for (const namespace of [nodeSpace, lanSpace]) await run(['ip', 'netns', 'add', namespace], { clock });
  await inNode('ip', 'link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', 'eth0', 'netns', lanSpace);
  for (const address of [`${NODE}/24`, `${SERVICE}/32`])
    await inNode('ip', 'address', 'add', address, 'dev', 'eth0');
  for (const address of [`${PARTNER}/24`, `${UNKNOWN_HOST}/24`, `${HIS}/24`, `${DR}/32`]) {
    await inLan('ip', 'address', 'add', address, 'dev', 'eth0');
  }
  for (const name of ['lo', 'eth0']) await inNode('ip', 'link', 'set', name, 'up');
  await inLan('ip', 'link', 'set', 'eth0', 'up');
  await inNode('ip', 'route', 'add', `${DR}/32`, 'dev', 'eth0');
}

async function closeNamespaces(): Promise<void> {
  for (const namespace of [nodeSpace, lanSpace]) {
    await run(['ip', 'netns', 'delete', namespace], { clock }).catch(() => undefined);
  }
}

/** Loads the rules twice, to prove that the table replaces itself. */
async function loadRules(): Promise<void> {
  for (let time = 0; time < 2; time += 1) {
    await run(inNamespace(nodeSpace, ['nft', '-f', '-']), { clock, input: rules });
  }
}

/** Runs a program on the node for the duration of the test. */
function startOnNode(t: TestContext, command: readonly string[]): () => string {
  const [program, ...args] = diesWithParent(inNamespace(nodeSpace, command));
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    output += chunk;
  });
  const ended = once(child, 'exit');
  t.defer(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  return () => output;
}

async function listenTcp(t: TestContext, address: string, port: number): Promise<void> {
  startOnNode(t, ['socat', `TCP-LISTEN:${String(port)},bind=${address},reuseaddr,fork`, 'SYSTEM:true']);
  await waitFor('the port is open', async () => {
    const listing = await inNode('ss', '-Hltn', `src ${address}:${String(port)}`);
    return listing !== '' || notYet(listing);
  });
}

function connect(from: string, address: string, port: number): Promise<string> {
  const target = `TCP:${address}:${String(port)},bind=${from},connect-timeout=0.5`;
  return inLan('socat', '-u', 'OPEN:/dev/null', target);
}

/**
 * Sends one TCP segment that belongs to no connection from a raw socket. Its arguments are source, target, port and
 * flags. It prints the flags of any reply within half a second, or "nothing".
 */
const SEGMENT = `
import socket, struct, sys, time
source, target, port, flags = sys.argv[1], sys.argv[2], int(sys.argv[3]), int(sys.argv[4])
raw = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_TCP)
raw.bind((source, 0))
addresses = socket.inet_aton(source) + socket.inet_aton(target)
def segment(checksum):
    return struct.pack('!HHIIBBHHH', 40000, port, 1000, 2000, 5 << 4, flags, 1024, checksum, 0)
words = struct.unpack('!16H', addresses + struct.pack('!HH', 6, 20) + segment(0))
total = sum(words)
while total > 0xffff: total = (total & 0xffff) + (total >> 16)
raw.sendto(segment(~total & 0xffff), (target, 0))
end = time.monotonic() + 0.5
while time.monotonic() < end:
    raw.settimeout(max(0.01, end - time.monotonic()))
    try: packet = raw.recv(2048)
    except TimeoutError: break
    if packet[12:16] == socket.inet_aton(target): print(packet[33]); sys.exit()
print('nothing')
`;
const SYN = 0x02;
const RST = 0x04;
const PUSH_ACK = 0x18;

async function sendSegment(port: number, flags: number, target = SERVICE): Promise<string> {
  const output = await inLan('python3', '-c', SEGMENT, UNKNOWN_HOST, target, String(port), String(flags));
  return output.trim();
}

/**
 * Sends UDP from the unknown host to a port of the node.
 * @returns The number of bytes received.
 */
async function sendUdp(t: TestContext, address: string, port: number, bytes: number): Promise<number> {
  const listener = `UDP-RECV:${String(port)},bind=${address}`;
  const received = startOnNode(t, ['socat', '-b', '65000', '-u', listener, 'STDOUT']);
  await waitFor('the port is open', async () => {
    const listing = await inNode('ss', '-Hlun', `src ${address}:${String(port)}`);
    return listing !== '' || notYet(listing);
  });
  const input = 'x'.repeat(bytes);
  const target = `UDP:${address}:${String(port)},bind=${UNKNOWN_HOST}`;
  await run(inNamespace(lanSpace, ['socat', '-b', '65000', '-u', 'STDIN', target]), { clock, input });
  await waitFor('the packet arrives', () => received().length === bytes || notYet(received().length), {
    deadlineMs: 1000,
  });
  return received().length;
}

spec('packet filter syntax', (it, before) => {
  before(skipWithoutNamespaces);

  for (const [of, nodeId] of [
    [site, 'a'],
    [site, 'd'],
    [wide, 'e'],
    [wide, 'w'],
  ] as const) {
    it(`nft accepts the rules of node ${nodeId} (${of.layout})`, async () => {
      const input = withUids(renderNftables(of, parseNode({ version: 1, nodeId }), telephony));
      assert.is(await run(['unshare', '--net', 'nft', '-c', '-f', '-'], { clock, input }), '');
    });
  }

  it('nft rejects an unknown keyword, which proves that its check can fail', async () => {
    const checked = run(['unshare', '--net', 'nft', '-c', '-f', '-'], {
      clock,
      input: rules.replace('notrack', 'nottrack'),
    });
    await assertRejects(checked, /nottrack/);
  });
});

spec('a node behind its packet filter', { deadlineMs: 20_000 }, (it, before) => {
  before(skipWithoutNamespaces);
  before(async (t) => {
    t.defer(closeNamespaces);
    await openNamespaces();
    await loadRules();
  });

  it('has one table after the rules were loaded twice', async () => {
    assert.is((await inNode('nft', 'list', 'tables')).trim(), 'table inet wardline');
  });

  it('marks SIP as CS3 on UDP, on TLS and on a connection that the SIP engine opens, and nothing else', async (t) => {
    const count = `table inet seen { counter cs3 {}; chain input {
      type filter hook input priority 0; ip dscp cs3 counter name cs3; }; }`;
    await run(inNamespace(lanSpace, ['nft', '-f', '-']), { clock, input: count });
    const isMarked = async (send: () => Promise<unknown>): Promise<boolean> => {
      await inLan('nft', 'reset', 'counter', 'inet', 'seen', 'cs3');
      await send().catch(() => undefined);
      return !(await inLan('nft', 'list', 'counter', 'inet', 'seen', 'cs3')).includes('packets 0 ');
    };
    const fromUdp = (port: number) => () =>
      inNode('socat', '-u', 'SYSTEM:echo', `UDP:${UNKNOWN_HOST}:5060,bind=${SERVICE}:${String(port)}`);
    const connectAs = (uid: number) => () =>
      inNode(
        'setpriv',
        `--reuid=${String(uid)}`,
        'socat',
        '-u',
        'OPEN:/dev/null',
        `TCP:${UNKNOWN_HOST}:5061`,
      );
    await listenTcp(t, SERVICE, 5061);
    assert.not.ok(await isMarked(fromUdp(40_000)));
    assert.not.ok(await isMarked(connectAs(0)));
    assert.ok(await isMarked(fromUdp(5060)));
    assert.ok(await isMarked(connectAs(uidOf('wardline-sip'))));
    assert.ok(await isMarked(() => connect(UNKNOWN_HOST, SERVICE, 5061)));
  });

  it('allows only the partner to reach Redis, and only on the TLS port', async (t) => {
    await listenTcp(t, NODE, site.ports.redisLink);
    await connect(PARTNER, NODE, site.ports.redisLink);
    await assertRejects(connect(UNKNOWN_HOST, NODE, site.ports.redisLink), /timed out/i);
    await assertRejects(connect(DR, NODE, site.ports.redisLink), /timed out/i);
    await listenTcp(t, NODE, site.ports.redisOwn);
    await assertRejects(connect(PARTNER, NODE, site.ports.redisOwn), /timed out/i);
  });

  const { rtpengineHttp, dtmfLog, rqliteRaft, recorderRtp } = site.ports;
  const users = [
    ...new Set(planServices(site, parseNode({ version: 1, nodeId: 'a' })).map(({ user }) => user)),
  ];
  for (const [protocol, address, port, allowed] of [
    ['TCP', '127.0.0.1', rtpengineHttp, ['root', 'wardline-calls', 'wardline-node']],
    ['UDP', '127.0.0.1', rtpengineHttp, ['root', 'wardline-calls']],
    ['UDP', '127.0.0.1', dtmfLog, ['root', 'rtpengine']],
    ['UDP', '127.0.0.40', dtmfLog, ['root', 'rtpengine']],
    ['TCP', '127.0.1.101', rqliteRaft + 1, ['root', 'rqlite']],
    ['UDP', '127.0.0.31', recorderRtp, users.filter((user) => user !== 'wardline-sip')],
  ] as const)
    it(`opens ${protocol} ${address}:${port} only to the users that need it`, async (t) => {
      if (protocol === 'TCP') await listenTcp(t, address, port);
      const target =
        protocol === 'TCP' ? `TCP:${address}:${port},connect-timeout=0.5` : `UDP-SENDTO:${address}:${port}`;
      const attempts = users.map((user) =>
        inNode('setpriv', `--reuid=${uidOf(user)}`, 'socat', '-u', 'OPEN:/dev/zero,readbytes=1', target).then(
          () => [user],
          () => [],
        ),
      );
      assert.equal((await Promise.all(attempts)).flat().toSorted(), allowed.toSorted());
    });

  it('allows every voter to reach the store, and blocks unknown hosts', async (t) => {
    await listenTcp(t, NODE, site.ports.rqliteRaft);
    for (const voter of [PARTNER, DR]) await connect(voter, NODE, site.ports.rqliteRaft);
    await assertRejects(connect(UNKNOWN_HOST, NODE, site.ports.rqliteRaft), /timed out/i);
  });

  it('drops everything from a removed machine, except its question to the host service', async (t) => {
    const { redisLink, callLink, nodeLink, rqliteRaft, recorder, vault, panel, sip, host } = site.ports;
    const ports = [redisLink, callLink, nodeLink, rqliteRaft, recorder, vault, panel, sip];
    for (const port of [...ports, host]) await listenTcp(t, NODE, port);
    const countOpen = async () =>
      (await Promise.allSettled(ports.map((port) => connect(PARTNER, NODE, port)))).filter(
        ({ status }) => status === 'fulfilled',
      ).length;
    const adverts = startOnNode(t, ['socat', '-u', 'IP4-RECV:112', 'STDOUT']);
    const advertise = (input: string) =>
      run(inNamespace(lanSpace, ['socat', '-u', 'STDIN', `IP4-SENDTO:${NODE}:112,bind=${PARTNER}`]), {
        clock,
        input,
      });
    await waitFor('VRRP arrives', () => advertise('before').then(() => adverts().includes('before')));
    assert.is(await countOpen(), ports.length);

    t.defer(loadRules);
    await run(inNamespace(nodeSpace, ['nft', '-f', '-']), {
      clock,
      input: renderRemovedAddresses([PARTNER]),
    });
    await advertise('after');
    assert.is(await countOpen(), 0);
    assert.not.match(adverts(), 'after');
    await connect(PARTNER, NODE, host);
    await connect(DR, NODE, rqliteRaft);
  });

  it('allows any host to reach SIP and the panel on the node and service addresses', async (t) => {
    for (const address of [NODE, SERVICE]) {
      for (const port of [site.ports.sip, site.ports.sipTls, site.ports.panel]) {
        await listenTcp(t, address, port);
        await connect(UNKNOWN_HOST, address, port);
      }
    }
  });

  it('accepts media mid-stream on a service address', async (t) => {
    assert.is(await sendUdp(t, SERVICE, 30_002, 172), 172);
  });

  it('drops media from outside the media networks, and counts both kinds of flow', async (t) => {
    const received = startOnNode(t, ['socat', '-u', `UDP-RECV:30004,bind=${SERVICE}`, 'STDOUT']);
    await waitFor(
      'the port is open',
      async () => (await inNode('ss', '-Hlun', `src ${SERVICE}:30004`)) !== '',
    );
    // socat sends each byte as one packet.
    const send = (from: string, input: string): Promise<string> =>
      run(
        inNamespace(lanSpace, ['socat', '-b', '1', '-u', 'STDIN', `UDP:${SERVICE}:30004,bind=${from}:4000`]),
        { clock, input },
      );
    await send(HIS, 'h'.repeat(200));
    await send(UNKNOWN_HOST, 'p'.repeat(200));
    const counts = parseFlowCounts(await inNode('nft', '-j', 'list', 'table', 'inet', 'wardline'));
    await waitFor('the admitted packets arrive', () => received().includes('p'));
    assert.not.match(received(), 'h');
    assert.equal(findSteadyFlows(new Map(), counts), [
      { source: `${UNKNOWN_HOST}:4000`, target: `${SERVICE}:30004`, isAdmitted: true },
      { source: `${HIS}:4000`, target: `${SERVICE}:30004`, isAdmitted: false },
    ]);
    assert.equal(findSteadyFlows(counts, counts), []);
  });

  for (const [attackers, what] of [
    [1, 'during and after a burst from another host'],
    [20, 'after a burst from many hosts'],
  ] as const)
    it(`keeps rtpengine relaying a call ${what}`, async (t) => {
      const options = `-f -E -L 2 -t -1 -i ${SERVICE} -n 127.0.0.1:2999 -m ${31_000 + 100 * attackers}`;
      const pid = startOnNode(t, ['sh', '-c', `echo $$; exec rtpengine --config-file=none ${options}`]);
      const negotiate = (command: string, port: number, rest = {}): Promise<string> => {
        const sdp = `v=0\r\no=- 1 1 IN IP4 ${UNKNOWN_HOST}\r\ns=-\r\nc=IN IP4 ${UNKNOWN_HOST}\r\nt=0 0\r\nm=audio ${port} RTP/AVP 8\r\n`;
        const flags = ['strict source', 'asymmetric'];
        const input = `${command} ${JSON.stringify({ command, 'call-id': 'c', 'from-tag': 'a', sdp, flags, ...rest })}`;
        return waitFor(
          `rtpengine takes the ${command}`,
          async () => {
            const reply = await run(inNamespace(nodeSpace, ['socat', '-', 'UDP:127.0.0.1:2999']), {
              clock,
              input,
            });
            return /m=audio (\d+)/.exec(reply)?.[1] ?? notYet(reply);
          },
          { deadlineMs: 10_000 },
        );
      };
      await negotiate('offer', 4100);
      const port = await negotiate('answer', 4102, { 'to-tag': 'b' });
      const heard = await inLan('python3', '-c', BURST, pid().trim(), port, String(attackers));
      assert.match(heard, attackers === 1 ? 'during after' : 'after');
    });

  it('allows only nodes to reach the recorder and the vault', async (t) => {
    for (const port of [site.ports.recorder, site.ports.vault]) {
      await listenTcp(t, NODE, port);
      await connect(DR, NODE, port);
      await assertRejects(connect(UNKNOWN_HOST, NODE, port), /timed out/i);
    }
  });

  it('accepts a fragmented SIP message on a service address', async (t) => {
    assert.is(await sendUdp(t, SERVICE, site.ports.sip, 4000), 4000);
  });

  it("answers segments of the partner's connections with RST, on the SIP port and on ephemeral ports", async () => {
    for (const port of [site.ports.sip, 45_000]) {
      const flags = Number(await sendSegment(port, PUSH_ACK));
      assert.is(flags & RST, RST, `port ${String(port)}: flags ${String(flags)}`);
    }
  });

  it('silently drops traffic to other ports', async () => {
    assert.is(await sendSegment(site.ports.redisOwn, SYN), 'nothing');
    assert.is(await sendSegment(45_000, SYN), 'nothing');
    assert.is(await sendSegment(45_000, PUSH_ACK, NODE), 'nothing');
  });

  it('answers a ping on both addresses', async () => {
    for (const address of [NODE, SERVICE]) await inLan('ping', '-n', '-c', '1', '-W', '1', address);
    assert.ok(true);
  });

  it('accepts VRRP advertisements from the partner but not from an unknown host', async () => {
    const arrived = async (from: string): Promise<boolean> => {
      const before = await counted();
      await inLan('python3', '-c', ADVERT, from, NODE);
      return (await counted()) > before;
    };
    await inNode(
      'nft',
      'add',
      'chain',
      'inet',
      'wardline',
      'seen',
      '{ type filter hook input priority 10; }',
    );
    await inNode('nft', 'add', 'rule', 'inet', 'wardline', 'seen', 'ip', 'protocol', 'vrrp', 'counter');
    assert.ok(await arrived(PARTNER));
    assert.not.ok(await arrived(UNKNOWN_HOST));
  });
});

/**
 * Floods a call's port for at most 0.1 s, while rtpengine is kept from reading. Its arguments are rtpengine's PID, the port
 * and the number of attackers. It prints what the callee hears of the caller's packets "during" and "after".
 */
const BURST = `
import os, select, signal, socket, struct, sys, time
pid, port, count = map(int, sys.argv[1:])
def bound(address, port):
    udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    udp.setsockopt(socket.SOL_IP, socket.IP_TRANSPARENT, 1)
    udp.bind((address, port))
    return udp
def send(udp, sequence, word):
    udp.sendto(struct.pack('!BBHII', 128, 8, sequence, 160 * sequence, 1) + word.ljust(160), ('${SERVICE}', port))
caller, callee = bound('${UNKNOWN_HOST}', 4100), bound('${UNKNOWN_HOST}', 4102)
attackers = [bound(f'10.77.0.{160 + index}', 0) for index in range(count)]
os.kill(pid, signal.SIGSTOP)
end = time.monotonic() + 0.1
for sequence in range(2000):
    if time.monotonic() < end: send(attackers[sequence % count], sequence, b'attack')
send(caller, 0, b'during')
os.kill(pid, signal.SIGCONT)
for sequence in range(1, 50):
    send(caller, sequence, b'after')
    if select.select([callee], [], [], 0.1)[0]: print(callee.recv(2048)[12:].decode().strip(), end=' ')
`;

/** Sends one packet of IP protocol 112 (VRRP). */
const ADVERT = `
import socket, sys
raw = socket.socket(socket.AF_INET, socket.SOCK_RAW, 112)
raw.bind((sys.argv[1], 0))
raw.sendto(bytes(12), (sys.argv[2], 0))
`;

/** Counts the VRRP packets that have passed the filter. */
async function counted(): Promise<number> {
  const listing = await inNode('nft', 'list', 'chain', 'inet', 'wardline', 'seen');
  return Number(/packets (\d+)/.exec(listing)?.[1]);
}
