/** Each way in which this release may find itself on a machine of a release before 1.4. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { RealClock } from '#cluster/base/clock.js';
import { sha256Of } from '#cluster/base/sha256.js';
import { parseNode } from '#firmware-config/load/parse-node.js';
import { readConfigs } from '#firmware-config/load/read-config.js';
import { applySite, checkSite } from '#ops/membership/apply.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, assertRejects, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

/** The `SCHEMA_RELEASE` with which each release has rendered its files. */
const SCHEMA_RELEASES = { '1.0': 24, '1.2': 30, '1.3': 35, '1.4': 41 };

function openMachine(t: TestContext, release: keyof typeof SCHEMA_RELEASES) {
  const folder = makeFolder(t);
  const node = parseNode({ version: 1, nodeId: 'a', paths: { config: folder, data: folder } });
  const seal = sha256Of(`node ${SCHEMA_RELEASES[release]} ${JSON.stringify(node)}`);
  writeFileSync(`${folder}/node.json`, JSON.stringify({ seal, config: node }));
  writeFileSync(`${folder}/site.json`, JSON.stringify(exampleSite()));
  const start = () => readConfigs(['--site', `${folder}/site.json`, '--node', `${folder}/node.json`]);
  return { folder, node, start };
}

spec('the origin of an upgrade', (it) => {
  it('may not be older than 1.4: the check, `wardline apply` and each service refuse, and write nothing', async (t) => {
    for (const release of ['1.0', '1.2', '1.3'] as const) {
      const { folder, node, start } = openMachine(t, release);
      const clock = new RealClock();
      for (const attempt of [() => checkSite(node, clock), () => applySite(node, clock), start])
        await assertRejects(attempt(), /before 1\.4, and upgrades start at 1\.4/);
      assert.equal(readdirSync(folder).toSorted(), ['node.json', 'site.json']);
    }
  });

  it('may be 1.4', async (t) => {
    const { node, start } = openMachine(t, '1.4');
    assert.is((await start()).own.id, 'a');
    await assertRejects(checkSite(node, new RealClock()), /was not set up with/);
  });

  it('is checked by the package, before it is unpacked on a machine of a site', (t) => {
    const install = (active: string, isInSite = true): string => {
      const root = makeFolder(t);
      for (const folder of ['etc/wardline', 'opt']) mkdirSync(`${root}/${folder}`, { recursive: true });
      if (isInSite) writeFileSync(`${root}/etc/wardline/node.json`, '{}');
      symlinkSync(`/opt/wardline-releases/${active}`, `${root}/opt/wardline`);
      const script = `${projectRoot}/ops/tooling/package/debian/preinst`;
      const { status, stderr } = spawnSync('sh', [script, 'upgrade'], {
        env: { ...process.env, DPKG_ROOT: root },
        encoding: 'utf8',
      });
      return `${status} ${stderr}`.trim();
    };
    assert.match(
      install('1.3.0+20270103000000'),
      /^1 .*install the site again and restore its backup\. Nothing was changed/,
    );
    assert.equal([install('1.4.0+1'), install('1.10.0+1'), install('1.2.0+1', false)], ['0', '0', '0']);
  });
});
