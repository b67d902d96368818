import { EXAMPLE_PLANS } from '#appliance/business/channels/programmes/model/examples.js';
import {
  findPlanProblem,
  maySkip,
  needsClinician,
  stepsOf,
} from '#appliance/business/channels/programmes/model/plan.js';
import { effectOf } from '#cluster/rules/questionnaires/model/questionnaire.js';
import { assert, spec } from '#test/support/spec.js';

const RATED = EXAMPLE_PLANS.get('example-outpatient')!;
const LISTED = EXAMPLE_PLANS.get('example-hypertension')!;

spec('a programme', { deadlineMs: 10_000 }, (it) => {
  it('is refused if its fields contradict each other, or if it hides clinical content as satisfaction', () => {
    for (const [plan, expected] of [
      ...[...EXAMPLE_PLANS.values()].map((one) => [one, undefined] as const),
      [{ ...LISTED, diagnoses: ['I10'] }, 'trigger noCriteria'],
      [{ ...LISTED, trigger: 'visit' }, 'hisDepartments criteria'],
      [{ ...LISTED, days: [0, 7] }, 'days oneDay'],
      [{ ...RATED, diagnoses: ['I10'] }, 'diagnoses onlyClinical'],
      [{ ...RATED, questions: LISTED.questions.slice(0, 1) }, 'questions.0.kind onlyClinical'],
      [{ ...RATED, questions: LISTED.questions.slice(1, 2) }, 'questions.0.kind onlyClinical'],
      [{ ...RATED, questions: RATED.questions.slice(-1) }, 'channels onlyRemarks'],
      [{ ...RATED, questions: RATED.questions.slice(-1), channels: ['link'] }, undefined],
      [{ ...RATED, worryingScore: 1 }, 'worryingScore reachableScore'],
    ] as const) {
      const problem = findPlanProblem(plan);
      assert.is(problem && `${problem.path} ${problem.hint}`, expected);
    }
  });

  it("needs a clinician unless it asks about satisfaction in the templates' words", () => {
    const first = RATED.questions[0]!;
    const { zh } = first.texts;
    for (const [question, expected] of [
      [first, false],
      [{ ...first, texts: { zh, en: '' } }, false],
      [{ ...first, texts: { zh, en: 'How was your chemotherapy?' } }, true],
      [{ ...first, texts: { zh: `化疗后，${zh}` } }, true],
      [{ ...LISTED.questions[0]!, texts: first.texts }, true],
    ] as const)
      assert.is(needsClinician({ ...RATED, questions: [first, question] }), expected);
    assert.ok(needsClinician({ ...RATED, purpose: 'clinical' }));
  });

  it('for hypertension takes a very high reading for an emergency', () => {
    const levels = (at: number, ...values: string[]) =>
      values.map((value) => effectOf(LISTED.questions[at]!, value).level).join();
    assert.is(levels(1, '159', '179', '180', '260'), 'normal,worrying,emergency,emergency');
    assert.is(levels(2, '99', '119', '120', '150'), 'normal,worrying,emergency,emergency');
  });

  it('lets no clinical choice be skipped', () => {
    assert.equal(
      LISTED.questions.map((one) => maySkip(LISTED, one)),
      [false, true, true, false, false, true],
    );
    assert.ok(maySkip(RATED, LISTED.questions[0]!));
  });

  it('keeps the steps of release 1.3, whose channels have no order', () => {
    assert.equal(stepsOf({ channels: ['agent', 'call'] }), [undefined, 'call', 'agent']);
    assert.equal(stepsOf({ purpose: 'clinical', channels: ['agent', 'link'] }), ['agent', undefined, 'link']);
  });
});
