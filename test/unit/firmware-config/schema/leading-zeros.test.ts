import { spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { refuseLeadingZeros } from '#firmware-config/schema/leading-zeros.js';
import { exampleSite } from '#ops/tooling/lab/example-site.js';
import { parseSite } from '#firmware-config/load/parse-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const zeros = JSON.parse(JSON.stringify(exampleSite()).replace('10.77.0.0/24', '10.077.0.0/24')) as unknown;

spec('an address with leading zeros', (it) => {
  it('is rejected with a fix by the preflight check before anything is written', (t) => {
    const folder = makeFolder(t);
    const [site, node, to] = [join(folder, 'site.json'), join(folder, 'node.json'), join(folder, 'rendered')];
    writeFileSync(site, JSON.stringify(zeros));
    writeFileSync(node, JSON.stringify({ version: 1, nodeId: 'a' }));
    const program = join(projectRoot, 'dist/firmware-config/preflight/check-main.js');
    const words = [program, site, node, '--render', to];
    const { status, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8' });
    assert.match(
      stderr,
      'locations[0].subnet: 10.077.0.0/24 contains a number with a leading zero, which programs interpret inconsistently. Write 10.77.0.0/24.',
    );
    assert.is(status, 1);
    assert.not.ok(existsSync(to));
  });

  it('is found in networks and in lists', () => {
    const trunks = [{ host: 'sip.010.example', allowedSources: ['10.0.0.0/8', '203.0.113.016/28'] }];
    assert.throws(() => {
      refuseLeadingZeros('telephony', { trunks });
    }, /1 problem.*\n {2}trunks\[0\]\.allowedSources\[1\]: .* Write 203\.0\.113\.16\/28\./);
  });

  it('is still accepted on a node that was installed with it', () => {
    assert.is(parseSite(zeros).locations[0]?.subnet, '10.077.0.0/24');
  });
});
