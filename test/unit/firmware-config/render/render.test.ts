import { readFile, writeFile } from 'node:fs/promises';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { renderKeepalivedConf } from '#firmware-config/render/keepalived-conf.js';
import { renderSystem } from '#firmware-config/render/render-system.js';
import { renderRedisOwnConf, renderRedisPartnerConf } from '#firmware-config/render/redis-conf.js';
import { rqlitedArguments } from '#firmware-config/services/rqlited-arguments.js';
import { renderRtpengineConf } from '#firmware-config/render/rtpengine-conf.js';
import { renderSipEngineJson } from '#firmware-config/render/sip-engine-json.js';
import { planServices } from '#firmware-config/services/plan-services.js';
import { parseExampleCalls } from '#test/support/example-calls.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const site = parseSite(exampleSite());
const calls = parseExampleCalls(site);
const wide = parseSite(exampleSite('two-two-one'));
const node = (nodeId: string, more: object = {}): ReturnType<typeof parseNode> =>
  parseNode({ version: 1, nodeId, ...more });

/** `a-sysctl.d-90-wardline.conf` for node a's /etc/sysctl.d/90-wardline.conf. */
function goldenName(nodeId: string, path: string): string {
  return [nodeId, ...path.split('/').slice(-2)].join('-');
}

const PASSWORD = 'a1b2';
const rtpengineConf = (id: string): string => renderRtpengineConf(site, node(id), PASSWORD);

/** Rendered files of the example site, keyed by golden file name. */
const RENDERED: Readonly<Record<string, string>> = {
  'a-keepalived.conf': renderKeepalivedConf(site, node('a')),
  'b-keepalived.conf': renderKeepalivedConf(site, node('b')),
  'a-redis-own.conf': renderRedisOwnConf(site, node('a'), PASSWORD),
  'a-redis-partner.conf': renderRedisPartnerConf(site, node('a'), PASSWORD),
  'd-redis-own.conf': renderRedisOwnConf(site, node('d'), PASSWORD),
  'a-rtpengine.conf': rtpengineConf('a'),
  'b-rtpengine.conf': rtpengineConf('b'),
  'd-rtpengine.conf': rtpengineConf('d'),
  'a-sip-engine.json': renderSipEngineJson(site, node('a'), calls),
  'd-sip-engine.json': renderSipEngineJson(site, node('d'), calls),
  'a-rqlited.txt': `${rqlitedArguments(site, node('a')).join('\n')}\n`,
};

/** The additional production files, such as `a-nftables.conf`. */
const SYSTEM: Readonly<Record<string, string>> = Object.fromEntries(
  [
    { of: site, id: 'a' },
    { of: site, id: 'd' },
    { of: wide, id: 'w' },
  ].flatMap(({ of, id }) =>
    renderSystem(of, node(id), calls.telephony).map(
      ({ path, content }) => [goldenName(id, path), content] as const,
    ),
  ),
);

const GOLDEN = `${projectRoot}/test/unit/firmware-config/golden`;
const isUpdate = process.env['WARDLINE_UPDATE_GOLDEN'] === '1';

/** Value of `key = value` in an rtpengine file. */
function option(text: string, key: string): string | undefined {
  return new RegExp(`^${key} = (.*)$`, 'm').exec(text)?.[1];
}

spec('rendered configuration', (it) => {
  for (const [name, text] of Object.entries({ ...RENDERED, ...SYSTEM })) {
    it(`${name} matches its golden file`, async () => {
      if (isUpdate) await writeFile(`${GOLDEN}/${name}`, text);
      assert.fixture(text, await readFile(`${GOLDEN}/${name}`, 'utf8'));
    });
  }

  it('partners have the same media interfaces, each with its own first', () => {
    const [a = '', b = ''] = ['a', 'b'].map((id) => option(rtpengineConf(id), 'interface'));
    assert.ok(a.startsWith('va/10.77.0.11;vb/'));
    assert.ok(b.startsWith('vb/10.77.0.12;va/'));
    assert.equal(a.split(';').toSorted(), b.split(';').toSorted());
  });

  it('each partner reads the database that the other writes', () => {
    const [a, b] = ['a', 'b'].map(rtpengineConf);
    assert.is(option(a ?? '', 'redis-write')?.split('/')[1], option(b ?? '', 'subscribe-keyspace'));
    assert.is(option(b ?? '', 'redis-write')?.split('/')[1], option(a ?? '', 'subscribe-keyspace'));
  });

  it('keepalived has a higher real-time priority than the media', () => {
    const vrrp = /vrrp_rt_priority (\d+)/.exec(renderKeepalivedConf(site, node('a')))?.[1];
    assert.ok(Number(vrrp) > Number(option(rtpengineConf('a'), 'priority')));
  });

  it('a node without a partner has no keepalived and no replica', () => {
    const names = (id: string): string[] => planServices(site, node(id)).map((service) => service.name);
    const engines = [
      'redis-own',
      'redis-partner',
      'raft-guard',
      'rqlited',
      'rtpengine',
      'sip-engine',
      'calls',
      'recorder',
      'keepalived',
    ];
    assert.equal(names('a'), [
      ...engines,
      'host',
      'node',
      'vault',
      'speech',
      'mixer',
      'business',
      'public',
      'admin',
    ]);
    assert.equal(names('d'), [
      'redis-own',
      'raft-guard',
      'rqlited',
      'rtpengine',
      'sip-engine',
      'calls',
      'recorder',
      'host',
      'node',
      'vault',
      'shadow',
      'speech',
      'mixer',
      'business',
      'public',
      'admin',
    ]);
    assert.throws(() => renderKeepalivedConf(site, node('d')), /no partner/);
    assert.throws(() => renderRedisPartnerConf(site, node('d'), PASSWORD), /no partner/);
  });

  it('no service can write to the config directory, so configs need no signature (ADR 7)', () => {
    for (const one of [node('a'), node('d')])
      for (const { name, user, directories, writablePaths } of planServices(site, one)) {
        const { config } = one.paths;
        const paths = [...writablePaths, ...directories.map(({ path }) => path)];
        const isIn = (inner: string, outer: string): boolean => `${inner}/`.startsWith(`${outer}/`);
        const wrong = paths.filter((path) => isIn(path, config) || isIn(config, path));
        assert.equal(wrong, [], `${name}, which runs as ${user}`);
      }
  });

  it('a witness only votes', () => {
    assert.equal(
      planServices(wide, node('w')).map((service) => service.name),
      ['raft-guard', 'rqlited', 'host'],
    );
  });

  it('every service starts after its dependencies', () => {
    const services = planServices(site, node('a'));
    for (const [index, service] of services.entries()) {
      const earlier = services.slice(0, index).map((other) => other.name);
      assert.ok(
        service.after.every((name) => earlier.includes(name)),
        service.name,
      );
    }
  });

  it("keepalived's service addresses are removed before it starts and after it ends", () => {
    const keepalived = planServices(site, node('a')).find((service) => service.name === 'keepalived');
    for (const commands of [keepalived?.prepare, keepalived?.cleanUp]) {
      const text = (commands ?? []).map((command) => command.join(' ')).join('\n');
      assert.match(text, /flush dev eth0 to 10\.77\.0\.11\/32/);
      assert.match(text, /flush dev eth0 to 10\.77\.0\.12\/32/);
    }
  });

  it('the Raft heartbeat flag follows the version of rqlited', () => {
    assert.ok(rqlitedArguments(site, node('a')).includes('-raft-timeout'));
    const newer = rqlitedArguments(site, node('a', { rqlitedMajor: 10 }));
    assert.ok(newer.includes('-raft-heartbeat-timeout'));
    assert.not.ok(newer.includes('-raft-timeout'));
  });
});
