import { decideHostProblems } from '../../../../firmware-config/preflight/decide-host-problems.js';
import { namedFiles } from '../../../../firmware-config/preflight/named-files.js';
import type { HeldPort, HostFacts } from '../../../../firmware-config/preflight/host-facts.js';
import { neededFiles } from '../../../../firmware-config/preflight/decide-program-problems.js';
import { exampleSite } from '../../../../firmware-config/defaults/example-site.js';
import { parseNode } from '../../../../firmware-config/load/parse-node.js';
import { parseSite } from '../../../../firmware-config/load/parse-site.js';
import { describeProblem } from '../../../../firmware-config/validate/problems.js';
import { parseExampleCalls } from '../../../support/example-calls.js';
import { assert, spec } from '../../../support/spec.js';

const site = parseSite(exampleSite());
const calls = parseExampleCalls(site);
const wide = parseSite(exampleSite('two-two-one'));
const node = (nodeId: string, more: object = {}): ReturnType<typeof parseNode> =>
  parseNode({ version: 1, nodeId, ...more });

const GIB = 1024 ** 3;
const BUILT_MS = Date.UTC(2026, 0, 1);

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
  nodeVersion: 'v20.19.0',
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
    title: 'a program that a package brings is named with its package',
    facts: without('/usr/bin/rtpengine'),
    expected:
      /^machine\.packages: \/usr\/bin\/rtpengine does not exist\. Run "apt-get install rtpengine-daemon"\.$/,
  },
  {
    title: 'a store without its program is named',
    facts: without('/usr/local/bin/rqlited'),
    expected: /^node\.paths\.rqlited: \/usr\/local\/bin\/rqlited does not exist\. /,
  },
  {
    title: 'a release that was not built is named with the page that says how',
    facts: without('/opt/wardline/artefacts/programs/calls.js', '/opt/wardline/artefacts/panel'),
    expected:
      /^node\.paths\.wardline: .*programs\/calls\.js does not exist\. .*docs\/administrator\/installation\.md/,
  },
  {
    title: 'a program in a folder that services do not see is named',
    facts: { programs: new Map([...PROGRAMS, ['/usr/local/bin/rqlited', '/tmp/rqlited']]) },
    expected: /^node\.paths\.rqlited: \/tmp\/rqlited is not visible inside the service sandbox\. /,
  },
  {
    title: 'a release that only root may read is named with the command that opens it',
    facts: { unreadablePrograms: new Set(['/opt/wardline/artefacts/programs/calls.js']) },
    expected:
      /^node\.paths\.wardline: .*calls\.js is not accessible to .*"chmod -R go\+rX \/opt\/wardline\/"/,
  },
  {
    title: 'a certificate that is not where the document says is named with its field',
    facts: { namedFiles: [{ ...CERTIFICATE, state: 'missing' }] },
    expected: /^node\.sipTls\.certFile: \/etc\/ssl\/sip\.pem does not exist\. /,
  },
  {
    title: 'a certificate that its service may not read is named with what opens it',
    facts: { namedFiles: [{ ...CERTIFICATE, state: 'closed' }] },
    expected:
      /^node\.sipTls\.certFile: .* not readable by the user wardline-sip\. Run "chgrp wardline-sip \/etc\/ssl\/sip\.pem"/,
  },
  {
    title: 'a certificate in a folder that services do not see is named',
    facts: { namedFiles: [{ ...CERTIFICATE, file: '/tmp/sip.pem', state: 'readable' }] },
    expected: /^node\.sipTls\.certFile: \/tmp\/sip\.pem is not visible inside the service sandbox\. /,
  },
  {
    title: 'the Node of Debian 12 is too old',
    facts: { nodeVersion: 'v18.20.4' },
    expected:
      /^node\.paths\.node: \/usr\/bin\/node is Node v18\.20\.4\. Install Node 22\.12 or later \(or 20\.x from 20\.19/,
  },
  {
    title: 'a Node 22 that our bundler refuses is too old',
    facts: { nodeVersion: 'v22.11.0' },
    expected: /^node\.paths\.node: \/usr\/bin\/node is Node v22\.11\.0\. /,
  },
  {
    title: 'a clock that nobody sets is named',
    facts: { isClockSynchronised: false },
    expected: /^machine\.clock: is not synchronised with a time server\. /,
  },
  {
    title: 'an interface that does not exist is named, with those that do',
    facts: { interfaces: new Map([['ens3', ['10.77.0.1']]]) },
    expected: /^node\.interface: .*no interface "eth0"\. .*Available: ens3\.$/,
  },
  {
    title: 'an own address that is nowhere is named',
    facts: { interfaces: new Map([['eth0', []]]) },
    expected:
      /^site\.nodes\[0\]\.address: 10\.77\.0\.1 is not on .*"eth0"\. Assign this address to the machine/,
  },
  {
    title: 'an own address on another interface is found there',
    facts: {
      interfaces: new Map([
        ['eth0', []],
        ['eth1', ['10.77.0.1']],
      ]),
    },
    expected: /It is on "eth1"/,
  },
  {
    title: 'a stranger who answers for a service address is named by its network card',
    facts: { arpAnswers: [...SUITABLE_HOST.arpAnswers, { address: '10.77.0.12', mac: '02:00:00:00:00:99' }] },
    expected: /^site\.nodes\[1\]\.serviceAddress: 10\.77\.0\.12 is in use by .*02:00:00:00:00:99\)\./,
  },
  {
    title: 'not being able to ask who has an address is a problem of its own',
    facts: { arpAnswers: [], arpProblem: 'arping: not found' },
    expected: /^machine\.network: .*arping: not found\. .*iputils-arping/,
  },
  {
    title: 'a port held by a packaged unit is freed by disabling that',
    facts: held({ unit: 'redis-server.service', address: '127.0.0.1' }),
    expected:
      /^site\.ports\.redisOwn: TCP port 6379 is held by redis-server \(process 7\) on 127\.0\.0\.1\. Run "systemctl disable --now redis-server\.service"/,
  },
  {
    title: 'a port held by a program of somebody is freed by ending that',
    facts: held({ port: 8443, program: 'nginx' }),
    expected: /^site\.ports\.panel: .*nginx \(process 7\) on every address\. Stop that process/,
  },
  {
    title: 'a port held by an unknown process asks for root',
    facts: { heldPorts: [{ protocol: 'udp', address: '*', port: 5060, program: '' }] },
    expected: /^site\.ports\.sip: UDP port 5060 is held by a process that this user cannot see .*as root/,
  },
  {
    title: 'a port in the RTP range on a service address is in the way',
    facts: held({ protocol: 'udp', address: '10.77.0.12', port: 30_004, program: 'asterisk' }),
    expected: /^site\.rtp: UDP port 30004 is held by asterisk/,
  },
  {
    title: 'SSH at a port that the packet filter closes is named',
    facts: held({ port: 2222, program: 'sshd' }),
    expected:
      /^node\.sshPort: SSH listens on port 2222, but the firewall would open only port 22\. Set "sshPort": 2222/,
  },
  {
    title: 'a data folder that takes nothing is named with what the system says',
    facts: {
      dataFolder: { fileSystem: 'other', freeBytes: 0, writeProblem: 'EROFS: read-only file system' },
    },
    expected: /^node\.paths\.data: cannot write to \/var\/lib\/wardline: EROFS/,
  },
  {
    title: 'a data folder that is nearly full is named with what is left',
    facts: { dataFolder: { fileSystem: 'other', freeBytes: GIB } },
    expected: /^node\.paths\.data: .* has 1024 MiB left\. Free at least 2048 MiB/,
  },
  {
    title: 'a run folder on a disk would write keys to it',
    facts: { runFolder: { fileSystem: 'other', freeBytes: GIB } },
    expected: /^node\.paths\.run: \/run\/wardline is on a disk/,
  },
  {
    title: 'swap would write keys to a disk',
    facts: { swapBytes: GIB },
    expected: /^machine\.swap: .*swapoff -a/,
  },
  {
    title: 'a clock from before the build is wrong',
    facts: { wallMs: 0 },
    expected: /^machine\.clock: shows 1970-01-01T.*before this program was built \(2026-01-01T/,
  },
  {
    title: "a clock behind the partner's is wrong",
    facts: { partnerClockOffsetMs: 2000.4 },
    expected: /^machine\.clock: is 2000 ms behind the partner's\./,
  },
  {
    title: "a clock ahead of the partner's is wrong",
    facts: { partnerClockOffsetMs: -501 },
    expected: /^machine\.clock: is 501 ms ahead of the partner's\./,
  },
  {
    title: 'too little memory is named with what is needed',
    facts: { memoryBytes: GIB },
    expected: /^machine\.memory: is 1024 MiB\. Provide at least 2048 MiB of memory\.$/,
  },
  {
    title: 'too few open files for the media relay are named',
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
      programs: new Map(['/usr/local/bin/rqlited', '/usr/sbin/nft'].map((program) => [program, program])),
      heldPorts: [{ protocol: 'tcp', address: '*', port: 6379, program: 'redis-server', pid: 7 }],
      memoryBytes: GIB,
      openFilesMax: 1024,
    };
    assert.equal(decideHostProblems(witness, wide, node('w')), []);
  });
});
