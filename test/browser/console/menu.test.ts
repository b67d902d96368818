/** The menu of each role, Settings, optional features and the addresses of records. Screenshots are left in artefacts/panel-shots. */
import { FakeClock } from '#cluster/base/clock.js';
import { ROLES } from '#cluster/schema/roles.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { findViolations } from '#test/support/browser/find-violations.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { serveCoreSite } from '#test/support/browser/serve-core-site.js';
import { resetStore } from '#test/support/business/business-node.js';
import { en, zh } from '#test/support/panel/panel-texts.js';
import { projectRoot, readProjectFiles } from '#test/support/project-files.js';
import { ArchiveSite } from '#test/support/recording/archive-site.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openTestStore } from '#test/support/store/test-store.js';
import { notYet, waitFor } from '#test/support/wait.js';
import type { TextKey } from '#web-admin/ui/messages.js';

const STAFF = ROLES.filter((role) => role !== 'handler' && role !== 'wallBoard' && role !== 'integration');

/** The menu while every feature is in use. A star marks the home. */
const MENUS = {
  agent: '*Workspace Contacts Outreach Settings',
  pharmacist: '*Workspace Reports Settings',
  clinician: '*Workspace Outreach Reports Settings',
  supervisor: 'Workspace *Live Contacts Outreach Reports Site Settings',
  dutyManager: 'Workspace Live Contacts Outreach Reports *Site Settings',
  operations: 'Live Contacts Outreach Reports *Site Compliance Settings',
  systemAdministrator: 'Live Outreach *Site Compliance Settings',
  complianceOfficer: 'Workspace Contacts Outreach Reports Site *Compliance Settings',
  auditor: 'Outreach Site *Compliance Settings',
  securityAdministrator: 'Site *Compliance Settings',
  auditAdministrator: 'Site *Compliance Settings',
  'agent supervisor': '*Workspace Live Contacts Outreach Reports Site Settings',
  'operations dutyManager': 'Workspace Live Contacts Outreach Reports *Site Settings',
  'dutyManager complianceOfficer': 'Workspace Live Contacts Reports *Site Compliance Settings',
  'supervisor auditor': 'Workspace *Live Contacts Reports Site Compliance Settings',
};

/** The addresses of single records, which users copy. The HIS's copies of contacts have the first two. */
const RECORD_ADDRESSES = `contacts/ID recordings/ID audit/access/ID consents/ID departments/ID
  knowledge/ID/1 people/ID phones/ID programmes/ID quality/ID sharing/ID tickets/ID`.split(/\s+/);

/** Pages that have nothing to show until the hospital uses their feature. */
const OPTIONAL = `consents forecast insights knowledge my-shifts outcomes quality roster`.split(/\s+/);

/** A failed request, or a failed rendering. */
const FAILED = '.ant-alert-error:has(.code), :is(.content, .small-setting) > .ant-alert-error:only-child';

let pages: PagesBrowser;

const routesOf = (selector: string): Promise<string[]> =>
  pages.page.evaluate(`[...document.querySelectorAll('${selector}')].map(({ hash }) => hash.slice(2))`);

async function logIn(roles: readonly string[], route: string, language: string): Promise<void> {
  const { page } = pages;
  await pages.changeUser(roles, ['reception'], '孙静');
  await Promise.all([
    page.waitForResponse('**/api/features'),
    page.goto(`https://panel.example/?lang=${language}#/${route}`),
  ]);
  await page.evaluate("history.replaceState(null, '', '/' + location.hash)");
  await pages.show({});
  await page.locator('.menu').waitFor();
}

async function until(what: string, read: () => Promise<unknown>, wanted: unknown): Promise<void> {
  await waitFor(`${what} is ${String(wanted)}`, async () => {
    const found = await read();
    return found === wanted || notYet(found);
  });
}

async function listTabs(): Promise<string[]> {
  const tabs = await routesOf('.menu a');
  for (const route of tabs.slice()) {
    await pages.goTo(route);
    await pages.page.locator(`.menu a[href="#/${route}"][aria-current=true]`).waitFor();
    tabs.push(...(await routesOf('.page-tabs a')));
  }
  return tabs;
}

/** Types each text, and returns the titles of its results. It runs in the page, because drawing each list would take most of the time. */
async function search(...texts: readonly string[]): Promise<string[][]> {
  const { page } = pages;
  if ((await page.locator('.finder').count()) === 0) await page.keyboard.press('Control+k');
  await page.locator('.finder input').focus();
  return page.evaluate(`(async () => {
    const found = [];
    for (const text of ${JSON.stringify(texts)}) {
      document.querySelector('.finder input').select();
      document.execCommand('insertText', false, text);
      await null;
      while (!document.querySelector('.finder [aria-busy=false]')) await new Promise((done) => setTimeout(done, 20));
      found.push([...document.querySelectorAll('.finder-title')].map(({ textContent }) => textContent));
    }
    return found;
  })()`);
}

spec('the menu of a site that uses every feature', { deadlineMs: 240_000 }, (it, before) => {
  before(async (t) => {
    // Without a store, the node cannot tell which features are unused.
    pages = await PagesBrowser.open({ roles: ['agent'], width: 1366, height: 768 });
    t.defer(() => pages.close());
  });

  it('has at most seven entries for each role, and opens on its home', async () => {
    assert.ok(STAFF.every((role) => role in MENUS));
    for (const [roles, menu] of Object.entries(MENUS)) {
      assert.ok(menu.split(' ').length <= 7);
      await logIn(roles.split(' '), '', 'en');
      const read = `[...document.querySelectorAll('.menu a')]
        .map((one) => (one.hash === location.hash ? '*' : '') + one.title).join(' ')`;
      await until(`the menu of ${roles}`, () => pages.page.evaluate(read), menu);
    }
  });

  it('opens the page of a record by its address, and the home for an unknown address', async () => {
    const { page } = pages;
    await logIn(STAFF, 'settings', 'en');
    // An address that no page has shows the home.
    const atHome = `${en['nav.seat']} · Wardline`;
    const open = async (address: string): Promise<string> => {
      await page.evaluate(
        `location.hash = '/${address}'; new Promise((done) => addEventListener('hashchange', () => setTimeout(done)))`,
      );
      return page.title();
    };
    for (const address of RECORD_ADDRESSES) {
      assert.is.not(await open(address), atHome, address);
      assert.match(page.url(), address.slice(address.indexOf('/ID')), address);
    }
    assert.is(await open('no-such-page'), atHome);
  });

  for (const [language, texts] of Object.entries({ zh, en }))
    it(`finds every setting by its Chinese and English name, in ${language}`, async () => {
      const { page } = pages;
      await logIn(STAFF, 'settings', language);
      await page.locator('.settings-rows a[href="#/programmes"]').waitFor();
      const rows = await page.locator('.settings-rows b').allInnerTexts();
      const titles = [...readProjectFiles()]
        .filter(([path]) => path.endsWith('/ui/feature.ts'))
        .flatMap(([, text]) => text.match(/(?<=title: ')[^']+/g) ?? []) as TextKey[];
      assert.ok(rows.length > 25);
      const names = rows.flatMap((row) => {
        const key = titles.find((one) => texts[one] === row)!;
        return [zh[key], en[key]].map((name) => ({ name, row }));
      });
      const results = await search(...names.map(({ name }) => name));
      assert.equal(
        names.filter(({ row }, at) => !results[at]!.slice(0, 3).includes(row)),
        [],
      );
      for (const key of [
        'settings.wrapUp',
        'settings.nameZh',
        'network.timeServers',
        'webChat.allowedOrigins',
        'models.deadline',
        'nav.selfServiceLimits',
      ] as const)
        for (const found of await search(zh[key], en[key])) assert.ok(found.includes(texts[key]), key);
    });

  it('offers no shifts to a manager who is not an agent', async () => {
    await logIn(['dutyManager'], 'tasks', 'en');
    await pages.page.locator('.page-tabs a[href="#/knowledge"]').waitFor();
    assert.not.ok((await routesOf('.page-tabs a')).includes('my-shifts'));
  });

  it("finds a page that is not the role's job, and none that the role may not open", async () => {
    await logIn(['agent'], 'settings', 'en');
    assert.equal(await search('Trunks', 'Audit log'), [['Trunks'], []]);
  });
});

spec('a new site with only the core', { deadlineMs: 240_000 }, (it, before) => {
  let database: StorePort;

  before({ deadlineMs: 120_000 }, async (t) => {
    database = await openTestStore(t);
    await resetStore(database);
    const clock = new FakeClock({ wallMs: Date.now() });
    const { nodes } = await ArchiveSite.open(t, ['a']);
    pages = await PagesBrowser.open({
      roles: ['agent'],
      width: 1366,
      height: 768,
      database,
      clock,
      dataFolder: makeFolder(t),
      archives: nodes.map(({ id, ask }) => ({ id, location: 'site', ask })),
    });
    t.defer(() => pages.close());
    await serveCoreSite(t, pages.panel, database);
  });

  it('has no tab of an unused feature, no page that fails, and no list that is empty without saying why', async () => {
    const { page } = pages;
    await logIn(['dutyManager', 'clinician'], 'settings', 'en');
    await page.getByText('Not set up').first().waitFor();
    const rows = await routesOf('.settings-rows a');
    const tabs = await listTabs();
    assert.ok(tabs.length > 10);
    assert.equal(
      tabs.filter((route) => OPTIONAL.includes(route)),
      [],
    );
    const wrong: string[] = [];
    for (const route of new Set([...tabs, ...rows])) {
      // The previous page stays until this one has been loaded.
      await page.evaluate("document.querySelectorAll('h1').forEach((one) => one.classList.add('previous'))");
      await pages.goTo(route);
      await page.locator(`h1:not(.previous), ${FAILED}`).first().waitFor({ state: 'attached' });
      await page
        .locator('.ant-skeleton:visible, .ant-spin-spinning:visible')
        .first()
        .waitFor({ state: 'detached' });
      const unexplained = page.locator('.ant-empty-description:visible', { hasText: /^No data$/ });
      const failed = page.locator(FAILED).or(page.getByText('are different versions'));
      for (const text of await unexplained.or(failed).allInnerTexts()) wrong.push(`${route}: ${text}`);
    }
    assert.equal(wrong, []);
  });

  it('opens a small setting over the list, which keeps its filter, and asks before it drops a change', async () => {
    const { page } = pages;
    await logIn(['dutyManager'], 'settings', 'en');
    await page.getByRole('searchbox').fill('limit');
    await page.locator('.settings-rows a[href="#/contact-limit"]').click();
    const panel = page.getByRole('dialog', { name: en['contactLimit.title'] });
    await panel.getByLabel(en['contactLimit.perDay']).fill('2');
    assert.equal(await findViolations(page), []);
    await Promise.all([
      page.waitForEvent('dialog').then((dialog) => dialog.accept()),
      panel.getByRole('button', { name: 'Close' }).click(),
    ]);
    await panel.waitFor({ state: 'detached' });
    assert.is(await page.getByRole('searchbox').inputValue(), 'limit');
    await pages.goTo('contact-limit');
    await panel.getByLabel(en['contactLimit.perDay']).waitFor();
    await search(en['nav.hisLink']);
    await page.locator('.finder-title').first().click();
    await page.getByRole('dialog', { name: en['nav.hisLink'] }).getByLabel(en['hisLink.url']).waitFor();
  });

  it('starts a role whose only work is an unused feature on Settings', async () => {
    await logIn(['pharmacist'], '', 'en');
    await pages.page.getByRole('link', { name: /Knowledge base.*Not set up/ }).waitFor();
    assert.equal(await routesOf('.menu a'), ['settings']);
  });

  it('has a sentence for each row of Settings, and filters them', async () => {
    const { page } = pages;
    for (const [language, suffix] of [
      ['en', ''],
      ['zh', '.zh-CN'],
    ] as const) {
      await logIn(['dutyManager'], 'settings', language);
      await page.locator('.settings-rows a[href="#/programmes"]').waitFor();
      for (const about of await page.locator('.settings-rows .hint').allInnerTexts())
        assert.match(about, /[.。]$/);
      await page.screenshot({ path: `${projectRoot}/artefacts/panel-shots/settings${suffix}.png` });
    }
    assert.equal(await findViolations(page), []);
    for (const [typed, route] of [
      ['运营商', 'trunks'],
      ['jjrrl', 'calendar'],
      ['wrap-up time', 'call-settings'],
    ] as const) {
      await page.getByRole('searchbox').fill(typed);
      await page.locator('.settings-rows a[href="#/people"]').waitFor({ state: 'detached' });
      await page.locator(`.settings-rows a[href="#/${route}"]`).waitFor();
    }
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: '话务设置' }).waitFor();
    await page.locator('.page-tabs').getByRole('link', { name: '设置', exact: true }).click();
    await page.getByRole('searchbox').waitFor();
  });

  it('adds a feature to the menu as soon as it is set up, or has data', async () => {
    const { page } = pages;
    await logIn(['dutyManager'], 'settings', 'en');
    await page.getByRole('link', { name: /Programmes.*Not set up/ }).click();
    await page.getByRole('button', { name: 'Edit' }).click();
    await page.getByLabel('English (optional)').first().fill('How did we do?');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.locator('.menu a[href="#/programmes"][aria-current=true]').waitFor();
    await database.execute(
      [
        [
          `INSERT INTO quality_reviews (call_id, call_wall_ms, talked_ms, agent, department, reviewer, pass_mark, criteria,
            changed_wall_ms) VALUES ('c', 0, 0, '1001', 'reception', '', 80, '[]', 0)`,
        ],
      ],
      10_000,
    );
    await logIn(['dutyManager'], 'contacts', 'en');
    await page.locator('.page-tabs a[href="#/quality"]').waitFor();
    assert.ok((await routesOf('.menu a')).includes('programmes'));
  });

  it('hides nothing if the node cannot say what is in use', async () => {
    await pages.page.route('**/api/features', (route) => route.fulfill({ status: 500, body: '' }));
    await logIn(['pharmacist'], '', 'en');
    await pages.page.locator('.menu a[href="#/knowledge"]').waitFor();
    assert.equal(await routesOf('.menu a'), ['knowledge', 'insights', 'settings']);
  });
});
