/** Checks the project against its import rules. test/integration/tooling/import-rule-examples.test.ts shows that each rule can fail. */
import { cruise, type ICruiseResult } from 'dependency-cruiser';
import extractOptions from 'dependency-cruiser/config-utl/extract-depcruise-options';
import { projectRoot } from '../support/project-files.js';
import { assert, spec } from '../support/spec.js';

const FOLDERS = ['appliance', 'cluster', 'firmware-config', 'ops', 'web-admin', 'test'];

spec('import rules', { deadlineMs: 60_000 }, (it) => {
  it('report nothing in this project', async () => {
    const options = await extractOptions(`${projectRoot}/.dependency-cruiser.cjs`);
    const { output } = await cruise(FOLDERS, { ...options, baseDir: projectRoot, validate: true });
    const { violations } = (output as ICruiseResult).summary;
    assert.equal(
      violations.map(({ rule, from, to }) => `${rule.name}: ${from} -> ${to}`),
      [],
    );
  });
});
