import { exists, listAreas, listAreasWithCallers, ownTestOf } from '#test/mutation/list-areas.js';
import { EXEMPT, SAFETY_RULES } from '#test/mutation/safety-rules.js';
import { assert, spec } from '#test/support/spec.js';

spec('the list of safety rules', (it) => {
  const listed = Object.values(SAFETY_RULES).flatMap((area) => area.sources);
  const exempt = Object.values(EXEMPT).flat();
  const areas = [...listAreas().values()];
  const sources = areas.flatMap((area) => area.sources);

  it('names only files that exist', () => {
    const paths = [...listed, ...exempt, ...areas.flatMap((area) => area.tests)];
    assert.equal(
      paths.filter((path) => !exists(path)),
      [],
    );
  });

  it('counts each source once', () => {
    assert.equal(sources, [...new Set(sources)]);
  });

  it("adds the code that gathers a decision's facts to that decision's area", () => {
    const caller = 'cluster/site-role/site-role-monitor.ts';
    const area = listAreasWithCallers().get('promotion')!;
    assert.equal(
      [sources.includes(caller), area.sources.includes(caller), area.tests.includes(ownTestOf(caller))],
      [false, true, true],
    );
  });

  it('has a unit test for each file in a safety folder', () => {
    const untested = sources.filter((source) => !listed.includes(source) && !exists(ownTestOf(source)));
    assert.equal(
      untested.map(ownTestOf),
      [],
      'write these tests, or exempt their sources in test/mutation/safety-rules.ts',
    );
  });

  it('exempts only files that a folder would include', () => {
    const isInFolder = (path: string): boolean =>
      listed.some((entry) => path.startsWith(entry)) && !listed.includes(path);
    assert.equal(
      exempt.filter((path) => !isInFolder(path)),
      [],
    );
  });
});
