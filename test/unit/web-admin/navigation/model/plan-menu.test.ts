import { ROLES } from '#cluster/schema/roles.js';
import { assert, spec } from '#test/support/spec.js';
import { ENTRY_NAMES, planMenu, type Menu, type Placement } from '#web-admin/navigation/model/plan-menu.js';

/** The worst case: the user has a page in every entry. */
const PAGES: readonly Placement[] = ENTRY_NAMES.map((entry) => ({ entry, about: entry }));
const namesOf = ({ entries }: Menu<Placement>): string[] => entries.map(({ name }) => name);

spec('the plan of the menu', (it) => {
  it('has at most seven entries for every combination of roles, keeps the home, and loses no page', () => {
    for (let bits = 1; bits < 2 ** ROLES.length; bits += 1) {
      const roles = ROLES.filter((_, at) => ((bits >> at) & 1) === 1);
      const { entries, rows, home } = planMenu(PAGES, roles, []);
      const tabs = entries.flatMap((entry) => entry.tabs);
      assert.equal(
        [entries.length, new Set([...tabs, ...rows.map(({ page }) => page)]).size, tabs.includes(home!)],
        [7, PAGES.length, true],
        roles.join(),
      );
    }
  });

  for (const [roles, home, folded] of [
    [['agent'], 'workspace', 'compliance'],
    [['supervisor', 'agent'], 'workspace', 'compliance'],
    [['supervisor'], 'live', 'compliance'],
    [['dutyManager'], 'site', 'compliance'],
    [['dutyManager', 'complianceOfficer'], 'site', 'outreach'],
    [['auditor'], 'compliance', 'outreach'],
    [['pharmacist'], 'workspace', 'compliance'],
  ] as const)
    it(`starts ${roles.join(' and ')} on ${home}, and moves ${folded} into Settings if need be`, () => {
      const menu = planMenu(PAGES, roles, []);
      assert.equal([menu.home?.entry, menu.rows.map(({ group }) => group)], [home, [folded]]);
    });

  it('lists an unused feature only in Settings, and removes no entry when it is set up', () => {
    const surveys: Placement = { entry: 'outreach', needs: 'surveys', about: 'surveys' };
    const results: Placement = { entry: 'outreach', needs: 'surveys' };
    const pages = [...PAGES.filter(({ entry }) => entry !== 'outreach'), surveys, results];
    const before = planMenu(pages, ['dutyManager'], ['surveys']);
    const after = planMenu(pages, ['dutyManager'], []);
    assert.equal(
      before.rows.filter(({ isUnused }) => isUnused),
      [{ page: surveys, group: 'more', isUnused: true }],
    );
    assert.equal(namesOf(before), namesOf(after).toSpliced(3, 1));
    assert.equal(after.entries[3], { name: 'outreach', tabs: [surveys, results] });
  });
});
