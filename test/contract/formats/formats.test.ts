/** Opens the frozen sample of each release since 1.0. See README.md. */
import { readFileSync } from 'node:fs';
import type { Site } from '#firmware-config/derive/site-nodes.js';
import { openChecksummed } from '#firmware-config/load/config-checksum.js';
import { parseFirstNodeAnswers } from '#ops/init/answers.js';
import { namesToKeep, planConfigs } from '#ops/init/plan-configs.js';
import { checkBackup, checkDisk } from '#test/support/formats/check-sample.js';
import { formatOf, listFormats, openSample, sampleFileOf } from '#test/support/formats/sample.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { INITIAL_VALUES, toAnswers } from '#web-admin/features/console/setup/model/wizard-values.js';

const VALUES = {
  ...INITIAL_VALUES,
  mainNumber: '0755-8392 3333',
  trunkHost: '203.0.113.5',
  name: 'li.na',
  password: 'plum blossom over the east ward',
  custodian1: 'Li Wei',
  custodian2: 'Zhang Min',
  pin: '7f3c9a1e5b8d2046c9e1a7b3d5f08264',
};
/** On a rebuild, the kit supplies the names, and no keys are created. */
const {
  siteId: _siteId,
  nodeId: _nodeId,
  keys: _keys,
  ...ANSWERS
} = parseFirstNodeAnswers(JSON.parse(JSON.stringify(toAnswers(VALUES, 3))));
const NETWORK = { address: '10.77.0.11', subnet: '10.77.0.0/24', gateway: '10.77.0.1' };

spec('the stored formats', { deadlineMs: 120_000 }, (it) => {
  it('have a sample each, up to this release', () => {
    const { version } = JSON.parse(readFileSync(`${projectRoot}/package.json`, 'utf8')) as {
      version: string;
    };
    assert.equal(listFormats().slice(0, 6), ['0.1', '1.0', '1.1', '1.2', '1.3', '1.4']);
    assert.is(listFormats().at(-1), formatOf(version), 'add it with: npm run test:long -- release-sample');
  });

  for (const format of listFormats().slice(1)) {
    it(`${format}: the backup restores with every record, file and audit log`, async (t) => {
      await checkBackup(t, await openSample(t, sampleFileOf(format)));
    });

    it(`${format}: the data disk opens with every record, its recording plays, and its kit prepares a rebuild`, async (t) => {
      const sample = await openSample(t, sampleFileOf(format));
      await checkDisk(t, sample);
      const earlier = namesToKeep(
        openChecksummed('site', JSON.parse(sample.kit['site.json']!)).config as Site,
      );
      const { site, nodeId } = planConfigs(ANSWERS, { ...NETWORK, earlier }, '0'.repeat(64));
      assert.equal([site.siteId, nodeId], ['box', 'a']);
    });
  }
});
