import {
  addYears,
  areSameYears,
  findLongestYears,
  isShorter,
  longestClass,
  quarterOf,
} from '#web-admin/features/recording/retention/model/retention-rules.js';
import { assert, spec } from '#test/support/spec.js';

const YEARS = { emergency: 20, outpatient: 15, inpatient: 30 };

spec('retention periods', (it) => {
  it('do not end early after a leap day', () => {
    assert.is(addYears(Date.parse('2028-02-29'), 2), Date.parse('2030-03-01'));
  });

  it('belong to UTC quarters', () => {
    assert.equal(['2026-03-31T23:59Z', '2026-04-01', '2026-12-31'].map(Date.parse).map(quarterOf), [
      '2026Q1',
      '2026Q2',
      '2026Q4',
    ]);
  });

  it('are those of the longest class of a call, and of an inpatient if it has none', () => {
    assert.is(longestClass(['outpatient', 'emergency'], YEARS), 'emergency');
    assert.is(longestClass([], YEARS), 'inpatient');
  });

  it('count as shortened if any class is, and the longer period stays in force', () => {
    assert.equal([isShorter(YEARS, YEARS), areSameYears(YEARS, YEARS)], [false, true]);
    for (const [name, years] of Object.entries(YEARS)) {
      const shorter = { ...YEARS, [name]: years - 1 };
      assert.equal(
        [isShorter(shorter, YEARS), isShorter(YEARS, shorter), areSameYears(shorter, YEARS)],
        [true, false, false],
      );
      assert.equal(findLongestYears([shorter, YEARS, shorter]), YEARS);
    }
  });
});
