import { drErrors } from '#cluster/dr/errors.js';
import { toFailure } from '#ops/runner/execution.js';
import { en, zh } from '#test/support/panel/panel-texts.js';
import { assert, spec } from '#test/support/spec.js';
import {
  describeFailure,
  describeStep,
} from '#web-admin/features/platform/operations/model/describe-operation.js';
import { textsOf } from '#web-admin/features/platform/operations/texts.js';

const CHINESE = textsOf(zh, 'Asia/Shanghai');
const ENGLISH = textsOf(en, 'Asia/Shanghai');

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
