import { drErrors } from '#cluster/dr/errors.js';
import { TABLES } from '#cluster/store/catalogue.js';
import { CALL_KINDS } from '#cluster/store/config/proven-settings.js';
import type { Findings } from '#ops/runner/plan.js';
import { toFailure } from '#ops/runner/execution.js';
import { en, zh } from '#test/support/panel/panel-texts.js';
import { assert, spec } from '#test/support/spec.js';
import {
  describeFailure,
  describeStep,
  hasRestoredNothing,
} from '#web-admin/features/platform/operations/model/describe-operation.js';
import { findChanges, listUnmerged } from '#web-admin/features/platform/operations/model/list-changes.js';
import { textsOf } from '#web-admin/features/platform/operations/texts.js';

const CHINESE = textsOf(zh, 'Asia/Shanghai');
const ENGLISH = textsOf(en, 'Asia/Shanghai');

spec('the result of a restore or a merge', (it) => {
  const describe = (findings: Findings) =>
    describeStep({ id: 'x', state: 'done', findings }, ENGLISH).findings.join();

  it('names the restored settings, each with its page', () => {
    assert.equal(findChanges('restoredConfigs', 'clinic-map, routing, of-a-later-release', CHINESE.find), [
      { text: 'HIS 门诊科室对照', route: 'departments/his/clinics' },
      { text: '路由', route: 'routing' },
      { text: 'of-a-later-release', route: undefined },
    ]);
    assert.match(describe({ keptConfigs: 'clinic-map' }), /: Clinics of the HIS$/);
  });

  it('names the rows that a merge has left for review, without their keys', () => {
    const unmergedRows = 'a: alerts 8 (b-myoj1f4s-0, b-x (1)); b: config_versions 3 (routing/7, routing/8)';
    assert.match(
      describe({ unmergedRows }),
      /: Alarm history \(8\) on node A \/ Routing on node B \/ Settings \(1\) on node B$/,
    );
  });

  it('has a name and a page for every table that a merge can list, and for the configuration of calls', () => {
    const listed = TABLES.filter(
      ({ merge }) => merge === 'review' || (merge !== 'ignore' && merge.isListed !== undefined),
    );
    const rows = listed.map(({ name }) => ({
      table: name,
      count: 1,
      keys: name === 'config_versions' ? CALL_KINDS : ['key'],
    }));
    assert.equal(
      listUnmerged(rows, CHINESE.find).filter(({ text, route }) => route === undefined || /[a-z]/.test(text)),
      [],
    );
  });

  for (const [id, findings, expected] of [
    ['restoreRecords', { restoredRows: 0, laterCalls: 4 }, true],
    ['restoreRecords', { restoredRows: 1 }, false],
    ['restoreAccess', { restoredAccounts: 1, restoredRows: 0 }, false],
    ['restoreConfiguration', { restoredRows: 0, keptConfigs: 'sms' }, true],
    ['restoreConfiguration', { restoredRows: 0, restoredConfigs: 'sms' }, false],
    ['restoreSiteSettings', {}, true],
    ['restoreVoters', {}, false],
  ] as const)
    it(`gives ${id} with ${JSON.stringify(findings)} ${expected ? 'no' : 'a'} tick`, () => {
      const step = { id, state: 'done', findings } as const;
      assert.is(hasRestoredNothing(step, [step]), expected);
      assert.is(hasRestoredNothing({ ...step, state: 'failed' }, [step]), false);
    });

  it('ticks the step that applies the site settings only if some were restored', () => {
    const apply = { id: 'applySiteSettings', state: 'done' } as const;
    const after = (findings: Findings) =>
      hasRestoredNothing(apply, [{ id: 'restoreSiteSettings', state: 'done', findings }, apply]);
    assert.equal([after({}), after({ restoredSiteSettings: 'ldap' })], [true, false]);
  });
});

spec('the description of a promotion', (it) => {
  it('gives the RPO and the RTO a unit', () => {
    const step = { id: 'recordEvidence', state: 'done', findings: { rpoMs: 1250, rtoMs: 95_000 } } as const;
    assert.match(describeStep(step, CHINESE).findings.join(), /最多缺少 1\.25 秒。.*：95\.00 秒$/);
    assert.match(describeStep(step, ENGLISH).findings.join(), /at most 1\.25 s of .*: 95\.00 s$/);
  });

  it('describes a failed trunk or test call entirely in Chinese', () => {
    const errors = [
      drErrors.DR_TRUNK_NOT_READY({ trunks: 'main' }),
      drErrors.DR_TEST_CALL_FAILED({ number: '65129000', trunk: 'main', outcome: 'notReturned' }),
    ];
    const texts = errors.map((error) => describeFailure(toFailure(error), CHINESE));
    for (const text of texts) assert.equal(text.match(/[a-z]+/gi), ['main']);
    assert.match(texts.join(), /65129000.*呼叫未回到本院/);
  });

  it('labels every English message in a Chinese error as a technical detail', () => {
    const unlabelled = Object.entries(drErrors).filter(([, { definition }]) =>
      /(?<!技术细节：)\{(message|problem)\}/.test(definition.page?.zh ?? ''),
    );
    assert.equal(
      unlabelled.map(([code]) => code),
      [],
    );
  });
});
