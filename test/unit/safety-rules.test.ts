import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { SAFETY_RULES } from '#test/mutation/safety-rules.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

spec('the list of safety rules', (it) => {
  const sources = Object.values(SAFETY_RULES).flatMap((area) => area.sources);
  const tests = Object.values(SAFETY_RULES).flatMap((area) => area.tests);

  it('names only files that exist', () => {
    assert.equal(
      [...sources, ...tests].filter((path) => !existsSync(join(projectRoot, path))),
      [],
    );
  });

  it('counts each source once', () => {
    assert.equal(sources, [...new Set(sources)]);
  });
});
