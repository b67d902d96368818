import { readFileSync } from 'node:fs';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

const PROGRAMS = `${projectRoot}/artefacts/programs`;

spec('the bundled programs', { deadlineMs: 60_000 }, (it) => {
  it("prepare no fetch adapter for the store's client at the start", () => {
    const code = readFileSync(`${PROGRAMS}/calls.js`, 'utf8');
    assert.ok(
      code.includes('const getFetch ='),
      'axios has changed: review lazyFetch in rolldown.config.mjs',
    );
    assert.not.ok(/^\s*getFetch\(\);$/m.test(code));
  });
});
