import {
  describeDryRun,
  type DryRunSummary,
} from '#web-admin/features/telephony/routing/model/describe-dry-run.js';
import { createTranslator } from '#test/support/panel/create-translator.js';
import { assert, spec } from '#test/support/spec.js';
import { en } from '#test/support/panel/panel-texts.js';

const DONE: DryRunSummary = {
  version: 4,
  state: 'done',
  report: { calls: 900, emergenciesLost: [] },
  triggers: { emergenciesLost: [] },
};

spec('dry-run summary before activation', (it) => {
  const describe = (trial: DryRunSummary | undefined): string =>
    describeDryRun(trial, 4, createTranslator(en, {}));

  it('counts the emergencies that would lose priority, by number and by trigger', () => {
    const report = { calls: 900, emergenciesLost: ['c1', 'c2'] };
    assert.match(describe({ ...DONE, report, triggers: { emergenciesLost: ['c3'] } }), /900 .* 3 /);
    assert.match(describe(DONE), /900 .*no emergency/);
  });

  it('warns when no dry run of this version has completed', () => {
    const untried = describe(undefined);
    assert.match(untried, /has had no dry run/);
    assert.equal(
      [describe({ ...DONE, version: 3 }), describe({ ...DONE, state: 'failed' })],
      [untried, untried],
    );
    assert.match(describe({ ...DONE, state: 'running' }), /still/);
  });
});
