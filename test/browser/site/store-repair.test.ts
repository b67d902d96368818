/** The repair of a split store on the DR page. WARDLINE_SCREENSHOTS=<folder> takes screenshots. */
import type { StorePort } from '#cluster/store/store-port.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { WALL_MS } from '#test/support/panel/open-panel.js';
import { standbyStatus } from '#test/support/panel/standby-status.js';
import { assert, spec } from '#test/support/spec.js';
import { exampleMembers } from '#test/support/store/example-members.js';

const SCREENSHOTS = process.env['WARDLINE_SCREENSHOTS'];
const FIGURES: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  a: { opened_wall_ms: WALL_MS - 900_000, config_versions: 42, '"calls"': 18_250, '"accounts"': 34 },
  b: { opened_wall_ms: WALL_MS, config_versions: 2, '"calls"': 12, '"accounts"': 1 },
};

const replicaOf = (nodeId: string): StorePort => ({
  execute: async () => undefined,
  query: async ([sql]) =>
    Object.entries(FIGURES[nodeId] ?? {}).flatMap(([word, value]) => (sql.includes(word) ? { value } : [])),
});

spec('the database repair in the panel', { deadlineMs: 120_000 }, (it) => {
  it('shows each copy, offers only the newest, and follows the repair', async (t) => {
    const pages = await PagesBrowser.open({
      roles: ['operations'],
      displayName: '李娜',
      replicaOf,
      width: 1366,
      height: 768,
    });
    t.defer(() => pages.close());
    const { page, panel } = pages;
    const screenshot = async (name: string): Promise<void> => {
      if (SCREENSHOTS !== undefined)
        await page.screenshot({ path: `${SCREENSHOTS}/${name}.png`, animations: 'disabled' });
    };
    panel.answers.set(
      'storeMembers',
      exampleMembers({ a: { leaderId: '' }, b: { leaderId: 'b', voters: 'b' } }),
    );
    panel.answers.set('d drStatus', standbyStatus());
    panel.answers.set('storeIndex', 0);
    panel.answers.set('settleStore', null);

    await pages.goTo('recovery/replicas');
    const dialog = page.getByRole('dialog');
    for (const [language, name, refusal] of [
      ['zh', '查看副本并修复', '节点 A 上的配置最新'],
      ['en', 'Show copies and repair', 'node A has the newest copy'],
    ] as const) {
      await pages.setLanguage(language);
      await pages.show({});
      await page.getByRole('button', { name }).click();
      assert.ok(await dialog.getByRole('radio', { name: refusal }).isDisabled());
      await dialog.getByText('18,250').waitFor();
      await screenshot(`store-repair.${language}`);
      if (language === 'zh') await page.keyboard.press('Escape');
    }
    assert.equal(await findViolations(page), []);

    // The panel's clock stands still, so the nodes are repaired by the time that the first step looks.
    const repaired = { report: { epoch: 1 } };
    panel.answers.set('drStatus', () =>
      panel.answers.set('storeMembers', exampleMembers({ a: repaired, b: repaired })),
    );
    await dialog.getByRole('radio').first().check();
    await dialog.getByRole('button', { name: 'Start repair' }).click();
    for (const [language, text] of [
      ['en', 'Same leader, voters and data: A, B'],
      ['zh', '数据一致：A, B'],
    ] as const) {
      if (language === 'zh') await pages.setLanguage(language).then(() => pages.show({}));
      await page.getByText(text).scrollIntoViewIfNeeded();
      await screenshot(`store-repaired.${language}`);
    }
    assert.equal(
      panel.commands.filter(({ method }) => method === 'takeOverStore'),
      [{ service: 'node', method: 'takeOverStore', params: { epoch: 0 } }],
    );
    assert.equal(pages.errors, []);
  });
});
