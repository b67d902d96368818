/** The step of the release check that freezes what this release stores (test/contract/formats/README.md). */
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { MIGRATIONS, readVersion } from '#cluster/store/migrations.js';
import { checkBackup, checkDisk } from '#test/support/formats/check-sample.js';
import { makeSample } from '#test/support/formats/make-sample.js';
import {
  extractDatabase,
  formatOf,
  openDatabase,
  openSample,
  sampleFileOf,
} from '#test/support/formats/sample.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';

const read = (path: string): string => readFileSync(`${projectRoot}/${path}`, 'utf8');
const { version } = JSON.parse(read('package.json')) as { version: string };
const frozen = sampleFileOf(formatOf(version));

spec('the sample of this release', { deadlineMs: 300_000 }, (it) => {
  it('can be made and opened, and is in the repository', async (t) => {
    const file = `${makeFolder(t)}/sample.tar.gz`;
    await makeSample(t, version, file);
    await checkBackup(t, await openSample(t, file));
    await checkDisk(t, await openSample(t, file));

    if (!existsSync(frozen)) {
      copyFileSync(file, frozen);
      assert.unreachable(`the sample of ${version} was missing, and has been added: commit ${frozen}`);
    }
    // Between two releases, the version is still that of the last one.
    if (read('CHANGELOG.md').includes('\n## Unreleased\n')) return;
    const store = openDatabase(t, await extractDatabase(await openSample(t, frozen)));
    const advice = `a migration was added after ${frozen} was made: make it again, or choose a new minor version`;
    assert.is(await readVersion(store, 10_000), MIGRATIONS.at(-1)?.version, advice);
  });
});
