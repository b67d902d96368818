import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles } from '#ops/tooling/setup/build.mjs';
import { listTests, selectTests } from '#ops/tooling/setup/test-selection.mjs';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const read = (path: string): string => readFileSync(join(projectRoot, path), 'utf8');

const readWorkflows = (): string => listFiles(projectRoot, '.github/workflows').map(read).join('');

/** Returns the first group of each match in the workflows, of which there must be at least one. */
function getMatches(pattern: RegExp): string[] {
  const matches = [...readWorkflows().matchAll(pattern)];
  assert.ok(matches.length > 0, `no workflow matches ${pattern.source}`);
  return matches.map(([, group = '']) => group);
}

spec('GitHub workflows', (it) => {
  it('name only npm scripts and soak tests that exist', () => {
    const { scripts } = JSON.parse(read('package.json')) as { scripts: object };
    for (const name of getMatches(/npm run (\S+)/g)) assert.ok(name in scripts, name);
    for (const name of getMatches(/npm run soak -- (\S+)/g))
      assert.ok(existsSync(join(projectRoot, `test/soak/${name}.soak.ts`)), name);
  });

  it('run each file of the long run in exactly one shard', () => {
    const select = (words: readonly string[]) =>
      selectTests(listTests(projectRoot), { suite: 'long', words });
    const shards = getMatches(/npm run test:long -- (.+)/g).map((words) => select(words.split(' ')));
    assert.ok(
      shards.every((files) => files.length > 0),
      'a shard is empty',
    );
    assert.equal(shards.flat().toSorted(), select([]).toSorted());
  });
});
