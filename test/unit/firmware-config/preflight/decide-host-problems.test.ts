import { decideHostProblems } from '#firmware-config/preflight/decide-host-problems.js';
import { namedFiles } from '#firmware-config/preflight/named-files.js';
import type { HeldPort, HostFacts } from '#firmware-config/preflight/host-facts.js';
import { neededFiles } from '#firmware-config/preflight/decide-program-problems.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { describeProblem } from '#cluster/schema/problems.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const calls = parseExampleCalls(site);
const wide = parseSite(exampleSite('two-two-one'));
const node = (nodeId: string, more: object = {}): ReturnType<typeof parseNode> =>
  parseNode({ version: 1, nodeId, ...more });

const GIB = 1024 ** 3;
const BUILT_MS = Date.UTC(2026, 0, 1);

const WITNESS_PROGRAMS = [
  '/usr/local/bin/rqlited',
  '/usr/sbin/nft',
  '/usr/bin/node',
  '/opt/wardline/artefacts/programs/raft-guard.js',
  '/opt/wardline/artefacts/programs/host.js',
];
const PROGRAMS = new Map(neededFiles(site, node('a')).map((program) => [program, program]));
const without = (...missing: readonly string[]): Partial<HostFacts> => ({
  programs: new Map([...PROGRAMS].filter(([program]) => !missing.includes(program))),
});

const CERTIFICATE = { path: 'node.sipTls.certFile', file: '/etc/ssl/sip.pem', user: 'wardline-sip' };

/** Facts of a host on which node a can start. */
const SUITABLE_HOST: HostFacts = {
  interfaces: new Map([
    ['lo', ['127.0.0.1']],
    ['eth0', ['10.77.0.1']],
  ]),
  arpAnswers: [{ address: '10.77.0.2', mac: '02:00:00:00:00:02' }],
  heldPorts: [{ protocol: 'tcp', address: '*', port: 22, program: 'sshd', pid: 1, unit: 'ssh.service' }],
  programs: PROGRAMS,
  unreadablePrograms: new Set(),
  namedFiles: [],
  nodeVersion: 'v26.0.0',
  isClockSynchronised: true,
  dataFolder: { fileSystem: 'other', freeBytes: 100 * GIB },
  runFolder: { fileSystem: 'tmpfs', freeBytes: GIB },
  wallMs: BUILT_MS + 1,
  builtAtMs: BUILT_MS,
  memoryBytes: 8 * GIB,
  swapBytes: 0,
  openFilesMax: 1_048_576,
};

function problems(change: Partial<HostFacts>, of = 'a', more: object = {}): string[] {
  return decideHostProblems({ ...SUITABLE_HOST, ...change }, site, node(of, more)).map(describeProblem);
}

const held = (change: Partial<HeldPort>): Partial<HostFacts> => ({
  heldPorts: [{ protocol: 'tcp', address: '*', port: 6379, program: 'redis-server', pid: 7, ...change }],
});

interface Finding {
  readonly title: string;
  readonly facts: Partial<HostFacts>;
  readonly expected: RegExp;
}

const FINDINGS: readonly Finding[] = [
  {
    title: 'reports a missing program with its package',
    facts: without('/usr/bin/rtpengine'),
    expected:
      /^machine\.packages: \/usr\/bin\/rtpengine does not exist\. Run "apt-get install rtpengine-daemon"\.$/,
  },
  {
    title: 'reports a missing rqlited',
    facts: without('/usr/local/bin/rqlited'),
    expected: /^node\.paths\.rqlited: \/usr\/local\/bin\/rqlited does not exist\. /,
  },
  {
    title: 'reports an unbuilt release with a link to the instructions',
    facts: without('/opt/wardline/artefacts/programs/calls.js', '/opt/wardline/artefacts/panel'),
    expected:
      /^node\.paths\.wardline: .*programs\/calls\.js does not exist\. .*docs\/administrator\/installation\.md/,
  },
  {
    title: 'reports a program in a folder that is hidden from services',
    facts: { programs: new Map([...PROGRAMS, ['/usr/local/bin/rqlited', '/tmp/rqlited']]) },
    expected: /^node\.paths\.rqlited: \/tmp\/rqlited is not visible inside the service sandbox\. /,
  },
  {
    title: 'reports a release that only root can read, with the command that fixes it',
    facts: { unreadablePrograms: new Set(['/opt/wardline/artefacts/programs/calls.js']) },
    expected:
      /^node\.paths\.wardline: .*calls\.js is not accessible to .*"chmod -R go\+rX \/opt\/wardline\/"/,
  },
  {
    title: 'reports a missing certificate with its config field',
    facts: { namedFiles: [{ ...CERTIFICATE, state: 'missing' }] },
    expected: /^node\.sipTls\.certFile: \/etc\/ssl\/sip\.pem does not exist\. /,
  },
  {
    title: 'reports a certificate that its service cannot read, with the fix',
    facts: { namedFiles: [{ ...CERTIFICATE, state: 'closed' }] },
    expected:
      /^node\.sipTls\.certFile: .* not readable by the user wardline-sip\. Run "chgrp wardline-sip \/etc\/ssl\/sip\.pem"/,
  },
  {
    title: 'reports a certificate in a folder that is hidden from services',
    facts: { namedFiles: [{ ...CERTIFICATE, file: '/tmp/sip.pem', state: 'readable' }] },
    expected: /^node\.sipTls\.certFile: \/tmp\/sip\.pem is not visible inside the service sandbox\. /,
  },
  {
    title: 'reports the Node.js of Debian 12 as too old',
    facts: { nodeVersion: 'v18.20.4' },
    expected: /^node\.paths\.node: \/usr\/bin\/node is Node v18\.20\.4\. Install Node 26 or later/,
  },
  {
    title: 'reports the last version that is too old',
    facts: { nodeVersion: 'v25.9.0' },
    expected: /^node\.paths\.node: \/usr\/bin\/node is Node v25\.9\.0\. /,
  },
  {
    title: 'reports an unsynchronised clock',
    facts: { isClockSynchronised: false },
    expected: /^machine\.clock: is not synchronised with a time server\. /,
  },
  {
    title: 'reports a missing interface and lists the existing ones',
    facts: { interfaces: new Map([['ens3', ['10.77.0.1']]]) },
    expected: /^node\.interface: .*no interface "eth0"\. .*Available: ens3\.$/,
  },
  {
    title: 'reports a node address that is not configured',
    facts: { interfaces: new Map([['eth0', []]]) },
    expected:
      /^site\.nodes\[0\]\.address: 10\.77\.0\.1 is not on .*"eth0"\. Assign this address to the machine/,
  },
  {
    title: 'reports a node address on the wrong interface',
    facts: {
      interfaces: new Map([
        ['eth0', []],
        ['eth1', ['10.77.0.1']],
      ]),
    },
    expected: /It is on "eth1"/,
  },
  {
    title: 'reports the MAC address of another host that uses a service address',
    facts: { arpAnswers: [...SUITABLE_HOST.arpAnswers, { address: '10.77.0.12', mac: '02:00:00:00:00:99' }] },
    expected: /^site\.nodes\[1\]\.serviceAddress: 10\.77\.0\.12 is in use by .*02:00:00:00:00:99\)\./,
  },
  {
    title: 'reports a failed ARP check',
    facts: { arpAnswers: [], arpProblem: 'arping: not found' },
    expected: /^machine\.network: .*arping: not found\. .*iputils-arping/,
  },
  {
    title: 'suggests disabling the packaged unit that holds a port',
    facts: held({ unit: 'redis-server.service', address: '127.0.0.1' }),
    expected:
      /^site\.ports\.redisOwn: TCP port 6379 is held by redis-server \(process 7\) on 127\.0\.0\.1\. Run "systemctl disable --now redis-server\.service"/,
  },
  {
    title: 'suggests stopping the program that holds a port',
    facts: held({ port: 8443, program: 'nginx' }),
    expected: /^site\.ports\.panel: .*nginx \(process 7\) on every address\. Stop that process/,
  },
  {
    title: 'suggests running as root when the process that holds a port is unknown',
    facts: { heldPorts: [{ protocol: 'udp', address: '*', port: 5060, program: '' }] },
    expected: /^site\.ports\.sip: UDP port 5060 is held by a process that this user cannot see .*as root/,
  },
  {
    title: 'reports a port in use in the RTP range of a service address',
    facts: held({ protocol: 'udp', address: '10.77.0.12', port: 30_004, program: 'asterisk' }),
    expected: /^site\.rtp: UDP port 30004 is held by asterisk/,
  },
  {
    title: 'reports SSH on a port that the packet filter blocks',
    facts: held({ port: 2222, program: 'sshd' }),
    expected:
      /^node\.sshPort: SSH listens on port 2222, but the firewall would open only port 22\. Set "sshPort": 2222/,
  },
  {
    title: 'reports an unwritable data folder with the system error',
    facts: {
      dataFolder: { fileSystem: 'other', freeBytes: 0, writeProblem: 'EROFS: read-only file system' },
    },
    expected: /^node\.paths\.data: cannot write to \/var\/lib\/wardline: EROFS/,
  },
  {
    title: 'reports a nearly full data folder with its free space',
    facts: { dataFolder: { fileSystem: 'other', freeBytes: GIB } },
    expected: /^node\.paths\.data: .* has 1024 MiB left\. Free at least 2048 MiB/,
  },
  {
    title: 'reports a run folder on disk, where keys would be persisted',
    facts: { runFolder: { fileSystem: 'other', freeBytes: GIB } },
    expected: /^node\.paths\.run: \/run\/wardline is on a disk/,
  },
  {
    title: 'reports swap, which could write keys to disk',
    facts: { swapBytes: GIB },
    expected: /^machine\.swap: .*swapoff -a/,
  },
  {
    title: 'reports a clock earlier than the build time',
    facts: { wallMs: 0 },
    expected: /^machine\.clock: shows 1970-01-01T.*before this program was built \(2026-01-01T/,
  },
  {
    title: "reports a clock behind the partner's",
    facts: { partnerClockOffsetMs: 2000.4 },
    expected: /^machine\.clock: is 2000 ms behind the partner's\./,
  },
  {
    title: "reports a clock ahead of the partner's",
    facts: { partnerClockOffsetMs: -501 },
    expected: /^machine\.clock: is 501 ms ahead of the partner's\./,
  },
  {
    title: 'reports insufficient memory with the required amount',
    facts: { memoryBytes: GIB },
    expected: /^machine\.memory: is 1024 MiB\. Provide at least 2048 MiB of memory\.$/,
  },
  {
    title: 'reports an open-file limit that is too low for rtpengine',
    facts: { openFilesMax: 65_536 },
    expected: /^machine\.openFiles: .*limit is 65536,.*150000\. Set fs\.nr_open/,
  },
];

spec('preflight host check', (it) => {
  it('reports no problems for a suitable host', () => {
    assert.equal(problems({}), []);
  });

  for (const { title, facts, expected } of FINDINGS) {
    it(title, () => {
      const found = problems(facts);
      assert.is(found.length, 1, found.join('\n'));
      assert.match(found[0] ?? '', expected);
    });
  }

  it('checks every file that the configs name, as the user of the service that reads it', () => {
    const [file, secret] = ['/etc/a', '/etc/b'];
    const signIn = { ldap: { caFile: file, readerPasswordFile: secret }, oidc: { clientSecretFile: secret } };
    const files = namedFiles(
      { ...site, signIn: signIn as unknown as NonNullable<typeof site.signIn> },
      node('a', { sipTls: { caFile: file } }),
      { trunks: calls.telephony.trunks.map((trunk) => ({ ...trunk, passwordFile: secret })).slice(0, 1) },
    );
    assert.equal(
      files.map(({ path, user }) => `${path} ${user}`),
      [
        'node.sipTls.caFile wardline-sip',
        'telephony.trunks[0].passwordFile wardline-calls',
        'site.signIn.ldap.caFile wardline-admin',
        'site.signIn.ldap.readerPasswordFile wardline-admin',
        'site.signIn.oidc.clientSecretFile wardline-admin',
      ],
    );
    assert.equal(namedFiles(wide, node('w', { sipTls: { caFile: file } }), undefined), []);
  });

  it('lets the partner answer for both service addresses', () => {
    const mac = '02:00:00:00:00:02';
    const addresses = ['10.77.0.2', '10.77.0.11', '10.77.0.12'];
    assert.equal(problems({ arpAnswers: addresses.map((address) => ({ address, mac })) }), []);
  });

  it('accepts any SSH ports as long as the opened port is among them', () => {
    const sshd = { protocol: 'tcp', address: '*', program: 'sshd' } as const;
    const heldPorts = [22, 2222].map((port) => ({ ...sshd, port }));
    assert.equal(problems({ heldPorts }), []);
    assert.equal(problems({ heldPorts }, 'a', { sshPort: 2222 }), []);
    // A port forwarded by a logged-in user.
    assert.equal(problems({ heldPorts: [{ ...sshd, address: '127.0.0.1', port: 6010 }] }), []);
  });

  it('lets running Wardline processes keep their ports', () => {
    assert.equal(problems(held({ unit: 'wardline-redis-own.service' })), []);
  });

  it('ignores a port on an address or protocol that Wardline does not use', () => {
    assert.equal(problems(held({ address: '192.0.2.1' })), []);
    assert.equal(problems(held({ protocol: 'udp' })), []);
  });

  it('reports a process that holds a thousand ports only once', () => {
    const heldPorts = Array.from({ length: 1000 }, (_, index) => ({
      protocol: 'udp' as const,
      address: '*',
      port: 30_000 + index,
      program: 'rtpengine',
      pid: 9,
    }));
    const found = problems({ heldPorts });
    assert.is(found.length, 1);
    assert.match(found[0] ?? '', /UDP port 30000 /);
  });

  it('reports all problems at once', () => {
    assert.is(problems({ swapBytes: 1, memoryBytes: 1, wallMs: 0 }).length, 3);
  });

  it('accepts a small host without call services as a witness', () => {
    const witness: HostFacts = {
      ...SUITABLE_HOST,
      interfaces: new Map([['eth0', ['10.79.0.1']]]),
      programs: new Map(WITNESS_PROGRAMS.map((program) => [program, program])),
      heldPorts: [{ protocol: 'tcp', address: '*', port: 6379, program: 'redis-server', pid: 7 }],
      memoryBytes: GIB,
      openFilesMax: 65_535,
    };
    assert.equal(decideHostProblems(witness, wide, node('w')), []);
  });
});
