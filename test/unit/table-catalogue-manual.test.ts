/** Keeps the manual's retention schedule equal to the catalogues. After changing a rule, run it and commit the pages. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TABLES } from '#cluster/store/catalogue.js';
import { projectRoot } from '#test/support/project-files.js';
import { renderRetentionSchedule, type ManualLanguage } from '#test/support/retention-schedule.js';
import { assert, spec } from '#test/support/spec.js';

const PAGES: Readonly<Record<ManualLanguage, string>> = {
  en: 'docs/compliance/retention-schedule.md',
  zh: 'docs/compliance/retention-schedule.zh-CN.md',
};

spec("the manual's retention schedule", (it) => {
  for (const language of ['en', 'zh'] as const)
    it(`is up to date in ${PAGES[language]}`, () => {
      const [path, expected] = [join(projectRoot, PAGES[language]), renderRetentionSchedule(language)];
      const isCurrent = existsSync(path) && readFileSync(path, 'utf8') === expected;
      if (!isCurrent) writeFileSync(path, expected);
      assert.ok(isCurrent, `${PAGES[language]} was out of date and has been rewritten: review and commit it`);
    });

  it('explains every rule that is more than a plain period', () => {
    const unexplained = TABLES.filter(({ retention }) => {
      if (typeof retention !== 'object' || !('expire' in retention) || retention.note !== undefined)
        return false;
      return retention.expire.some(
        (rule) => !('days' in rule) || rule.where !== undefined || typeof rule.days !== 'number',
      );
    });
    assert.equal(
      unexplained.map(({ name }) => name),
      [],
    );
  });
});
