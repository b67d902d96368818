/** The knowledge base, the notes and the history in a browser, against an in-memory panel and a real rqlited. */
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import type { ArticleView } from '#appliance/business/patients/knowledge/schemas.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { clusterErrors } from '#cluster/errors.js';
import { EXAMPLE_DIRECTORY } from '#test/support/browser/example-snapshot.js';
import { PagesBrowser } from '#test/support/browser/pages-browser.js';
import { findViolations, type Violation } from '#test/support/browser/find-violations.js';
import { callOf, prepareScreenPop, seatOf, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { dataKey } from '#test/support/store/test-data-key.js';
import { assert, spec } from '#test/support/spec.js';
import { startRqlited } from '#test/support/store/rqlited-group.js';

const DEADLINE_MS = 100_000;
const NOTE = '家属来电，患者今早漏服降压药，已告知不要加倍补服。';

spec('knowledge base and notes in a browser', { deadlineMs: DEADLINE_MS }, (it, before) => {
  let pages: PagesBrowser;
  let store: StorePort;
  let isStoreDown = false;
  const violations: Violation[] = [];
  let site: Awaited<ReturnType<typeof prepareScreenPop>>;

  const button = (name: string): Locator =>
    // Ant Design puts a space into labels of two Chinese characters.
    pages.page.getByRole('button', { name: new RegExp(`^${name.split('').join('\\s?')}$`) });
  /** Gives the server and the page the same calls. */
  const showCalls = async (calls: readonly object[]): Promise<void> => {
    await site.show(calls, [seatOf('8001', { state: calls.length > 0 ? 'talking' : 'ready' })]);
    const { calls: shown, seats } = pages.panel.live.siteSnapshot();
    await pages.show({ calls: shown.map((call) => ({ ...call, openedWallMs: Date.now() - 48_000 })), seats });
  };
  /** Checks accessibility and saves the user guide's screenshots, in English and then in Chinese. */
  const shoot = async (name: string, prepare: () => Promise<void>): Promise<void> => {
    for (const [language, suffix] of [
      ['en', ''],
      ['zh', '.zh-CN'],
    ] as const) {
      await pages.setLanguage(language);
      await pages.show({});
      await prepare();
      violations.push(...(await findViolations(pages.page)));
      await pages.page.screenshot({ path: join(projectRoot, `artefacts/panel-shots/${name}${suffix}.png`) });
    }
  };

  before({ deadlineMs: DEADLINE_MS }, async (t) => {
    ({ client: store } = await startRqlited(t));
    await applyMigrations(store, { nowWallMs: 1, deadlineMs: DEADLINE_MS });
    const database: StorePort = {
      query: (...request) => store.query(...request),
      execute: (...request) =>
        isStoreDown
          ? Promise.reject(clusterErrors.STORE_NO_LEADER({ host: 'a', port: 1 }))
          : store.execute(...request),
    };
    const roles = ['agent', 'supervisor', 'pharmacist'];
    pages = await PagesBrowser.open({ roles, database, hasDemoLogin: true, width: 1366, height: 768 });
    t.defer(() => pages.close());
    const { panel, page } = pages;
    page.on('dialog', (dialog) => void dialog.accept());
    await panel.identity.logInToDemo('supervisor');
    await seedPanel(panel, 'articles');
    site = await prepareScreenPop(panel);
    const { agents } = panel.answers.get('directory') as { agents: object[] };
    const dispositions = [{ code: '1', names: { zh: '已解答', en: 'Answered' } }];
    panel.answers.set('directory', { ...EXAMPLE_DIRECTORY, agents, dispositions });
    await site.show([]);
  });

  it('lets a pharmacist approve medication advice', async () => {
    const { page } = pages;
    await pages.goTo('knowledge');
    await shoot('knowledge', async () => {
      await page.getByText(/(待审核|In review) \(2\)/).click();
      await page.getByRole('link', { name: /胰岛素/ }).click();
      await page.locator('.article-text').waitFor();
    });
    await button('通过并发布').click();
    await page.locator('.article-detail').getByText('已发布').waitFor();
    await page.getByText('待审核 (1)').waitFor();
    assert.is(await button('通过并发布').count(), 0);
  });

  it('keeps both texts after an edit conflict, and keeps tables', async () => {
    const { page, panel } = pages;
    await pages.goTo('knowledge/demo-hours');
    await shoot('knowledge-editor', async () => {
      await page.getByRole('button', { name: /^(编\s?辑|Edit)$/ }).click();
      await page.locator('.rich-text td').last().click();
    });
    await button('添加行').click();
    await page.locator('.rich-text tr').nth(4).locator('td').first().click();
    await page.keyboard.type('我的修改');
    const headers = panel.headers(await panel.logIn(['dutyManager']));
    const url = '/api/articles/demo-hours';
    const { title, category, versionId } = (await panel.server.inject({ url, headers })).json<ArticleView>();
    const payload = {
      title,
      category,
      keywords: '',
      html: '同事的修改',
      isMedication: false,
      latestVersionId: versionId,
    };
    await panel.server.inject({ url: `${url}/versions`, method: 'POST', headers, payload });
    await button('提交审核').click();
    await page.locator('aside').getByText('同事的修改').waitFor();
    violations.push(...(await findViolations(page)));
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/knowledge-conflict.png') });
    await button('提交审核').click();
    await page.locator('.article-detail td').getByText('我的修改', { exact: true }).waitFor();
    assert.is(await page.locator('.article-detail th').count(), 3);
    assert.ok(await button('通过并发布').isDisabled());
    await page.getByLabel('历史版本').click();
    await page.getByText('第 2 版 · 已被取代').click();
    await page.getByText('同事的修改').waitFor();
  });

  it('imports several files, and names the row that is wrong', async () => {
    const { page } = pages;
    await button('导入').click();
    const category = page.locator('#import-category');
    assert.is(await category.inputValue(), '');
    await category.fill('住院服务');
    await category.press('Tab');
    const files = { 'a.md': '# 探视时间\n\n下午三点', 'b.md': '# 陪护' };
    await page.locator('input[type=file]').setInputFiles(
      Object.entries(files).map(([name, text]) => ({
        name,
        mimeType: 'text/plain',
        buffer: Buffer.from(text),
      })),
    );
    await page.getByText('已导入 1 篇。').waitFor();
    assert.match(await page.locator('.ant-modal .ant-alert-error').innerText(), /b\.md.*请填写正文/);
    violations.push(...(await findViolations(page)));
    await button('从表格导入文章').click();
    const sheet = page.getByRole('dialog').filter({ hasText: '下载模板' });
    await sheet
      .locator('input[type=file]')
      .setInputFiles({ name: 'c.csv', mimeType: 'text/csv', buffer: Buffer.from('标题,正文\n陪护,\n') });
    await sheet
      .getByText(/^2正文此项必填/)
      .first()
      .waitFor();
    await sheet.locator('.ant-modal-close').click();
    await sheet.waitFor({ state: 'detached' });
    await page.locator('.ant-modal-close').click();
  });

  it('saves a note through a store outage and a reload, and searches with the keyboard', async () => {
    const { page, panel } = pages;
    const wallMs = panel.clock.wallMs() - 3 * 86_400_000;
    const earlier = dataKey.encrypt('call_notes.text', '已预约周五心内科复诊。');
    await store.execute(
      [
        [
          `INSERT INTO calls (call_id, generation, revision, direction, department, agent, disposition, opened_wall_ms)
          VALUES ('c0', 1, 1, 'inbound', 'appointments', '1002', '1', ?)`,
          wallMs,
        ],
        [
          "INSERT INTO call_notes (note_id, call_id, patient_ref, author, wall_ms, text) VALUES ('n', 'c0', 'mother', 'demo-agent', ?, ?)",
          wallMs,
          earlier,
        ],
      ],
      DEADLINE_MS,
    );
    site.his.verifiedRef = 'mother';
    const calls = [
      callOf('c1', { ...talkingAt('8001'), intent: { ruleId: 'medication', phrase: '忘记吃药' } }),
    ];
    await pages.goTo('seat');
    await showCalls(calls);
    await page.getByText('已预约周五心内科复诊。').waitFor();
    isStoreDown = true;
    await page.keyboard.press('Alt+N');
    await page.keyboard.type(NOTE);
    await page.getByText('尚未保存，正在重试').waitFor();
    isStoreDown = false;
    await page.getByText('已保存', { exact: true }).waitFor();
    await shoot('knowledge-search', async () => {
      await showCalls(calls);
      await page.locator('textarea', { hasText: NOTE }).waitFor();
      await page.locator('.knowledge-caption + ul').getByText('漏服药物的答复口径').waitFor();
      await page.getByText('已预约周五心内科复诊。').waitFor();
      await page.keyboard.press('Alt+K');
    });
    await page.keyboard.type('xiongtong');
    await page.keyboard.press('Enter');
    await page.locator('.knowledge-reader').getByText('胸痛一律按急症处理').waitFor();
    violations.push(...(await findViolations(page)));
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/knowledge-reader.png') });
    await page.keyboard.press('Escape');
    assert.is(await page.locator('.knowledge-panel input:focus').inputValue(), 'xiongtong');
  });

  it('keeps the focus in a note when the call ends, and sends it afterwards', async () => {
    const { page, panel } = pages;
    const cdr = {
      callId: 'c1',
      direction: 'inbound',
      caller: '+8613800130901',
      agent: '1001',
      openedWallMs: 1,
      endedWallMs: null,
    };
    panel.records.push(cdr as never);
    await page.keyboard.press('Alt+N');
    await page.keyboard.press('Control+End');
    await showCalls([]);
    await page.getByText('关于王**的小结尚未回写 HIS').waitFor();
    await page.keyboard.type('完');
    await page.screenshot({ path: join(projectRoot, 'artefacts/panel-shots/note-unsent.png') });
    const closed = page.waitForResponse(
      (response) => response.request().postData()?.includes('"isOpen":false') === true,
    );
    await page.keyboard.press('Control+Enter');
    await closed;
    assert.match(
      JSON.stringify(panel.commands.find(({ method }) => method === 'writeCallNote')),
      `${NOTE}完`,
    );
    assert.equal(await store.query(['SELECT 1 FROM call_notes WHERE is_open'], 'weak', DEADLINE_MS), []);
  });

  it('has shown no accessibility violation and no script error', () => {
    assert.equal(violations, []);
    assert.equal(
      pages.errors.filter((error) => !error.startsWith('Failed to load resource')),
      [],
    );
  });
});
