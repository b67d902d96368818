/** The knowledge base and the autosaved notes through the API, against a test store. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import iconv from 'iconv-lite';
import type {
  ArticleSummary,
  ArticleView,
  Overview,
} from '#appliance/business/patients/knowledge/schemas.js';
import type { ContactView, NoteDraft, NoteView } from '#appliance/business/patients/screen-pop/schemas.js';
import { FakeClock, RealClock } from '#cluster/base/clock.js';
import { runCommand } from '#cluster/base/run-command.js';
import { salvageRecords } from '#cluster/dr/salvage.js';
import { applyMigrations } from '#cluster/store/migrations.js';
import type { StorePort } from '#cluster/store/store-port.js';
import { backupPlan, restorePlan } from '#ops/backup/backup-plans.js';
import { seedPanel } from '#test/support/panel/seed-panel.js';
import { compareReplica } from '#cluster/store/compare-replica.js';
import { openBackupNode, runPlan } from '#test/support/backup/backup-node.js';
import { openPanel, WALL_MS, type OpenedPanel } from '#test/support/panel/open-panel.js';
import { callOf, prepareScreenPop, talkingAt } from '#test/support/panel/screen-pop-site.js';
import { projectRoot } from '#test/support/project-files.js';
import { importFile, placesOf, workbookOf } from '#test/support/panel/import-file.js';
import { assert, spec, type TestContext } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { openTestStore } from '#test/support/store/test-store.js';

const DEADLINE_MS = 60_000;
const DAY_MS = 86_400_000;
/** Documents that Microsoft Word wrote, from mammoth's own tests. */
const WORD_FILES = join(projectRoot, 'node_modules/mammoth/test/test-data');
const CONTENT = {
  title: '住院押金',
  category: '住院',
  keywords: '',
  html: '<p>押金三千元。</p>',
  isMedication: false,
};
const clock = new RealClock();

type Answer<T> = T & {
  readonly error?: { readonly code: string; readonly fields?: readonly { readonly path: string }[] };
};

async function openStore(t: TestContext): Promise<StorePort> {
  const client = await openTestStore(t);
  await applyMigrations(client, { nowWallMs: 1, deadlineMs: DEADLINE_MS });
  return client;
}

async function logIn(panel: OpenedPanel, role: string) {
  const headers = panel.headers(await panel.logIn([role], ['reception']));
  const ask = async <T = ArticleView>(
    path: string,
    payload?: object,
    method: 'POST' | 'PUT' = 'POST',
  ): Promise<Answer<T>> =>
    (await panel.server.inject({ url: `/api/${path}`, headers, ...(payload && { method, payload }) })).json<
      Answer<T>
    >();
  const titlesOf = async (path: string, body: object): Promise<readonly string[]> => {
    const answer = await ask<{ articles: ArticleSummary[] }>(path, body);
    assert.equal(answer.error, undefined);
    return answer.articles.map(({ title }) => title);
  };
  return {
    ask,
    search: (text: string, more: object = {}) => titlesOf('articles/search', { text, ...more }),
    suggest: (text: string) => titlesOf('articles/suggestions', { text }),
    save: (id: string, fields: object = {}) =>
      ask(`articles/${id}/versions`, { ...CONTENT, submit: true, ...fields }),
    act: ({ articleId, versionId }: ArticleView, action: string, more: object = {}) =>
      ask(`articles/${articleId}/versions/${String(versionId)}`, { action, ...more }),
    importSheet: (file: Buffer | string) =>
      importFile((body) => ask('articles/import-sheet', { ...body, category: '导入' }), file),
    upload: (name: string, content: Buffer | string) =>
      ask<{ added: number }>('articles/import', {
        name,
        category: '导入',
        base64: Buffer.from(content).toString('base64'),
      }),
  };
}

async function openUsers(database: StorePort, wallMs = WALL_MS) {
  const panel = await openPanel({ database, clock: new FakeClock({ wallMs }) });
  const [agent, colleague] = [await logIn(panel, 'agent'), await logIn(panel, 'agent')];
  const [author, reviewer] = [await logIn(panel, 'supervisor'), await logIn(panel, 'dutyManager')];
  const publish = async (id: string, fields: object): Promise<ArticleView> =>
    reviewer.act(await author.save(id, fields), 'approve');
  return { panel, agent, colleague, author, reviewer, pharmacist: await logIn(panel, 'pharmacist'), publish };
}

spec('knowledge base', { deadlineMs: DEADLINE_MS }, (it, before) => {
  let store: StorePort;
  let users: Awaited<ReturnType<typeof openUsers>>;

  before({ deadlineMs: DEADLINE_MS }, async (t) => {
    store = await openStore(t);
    users = await openUsers(store);
    await seedPanel(users.panel, 'articles');
  });

  it('finds words of one or two characters, pinyin, initials and English, with title matches first', async () => {
    const { agent, publish } = users;
    const chestPain = '胸痛来电处置流程';
    for (const text of [
      '胸痛',
      '胸',
      '胸痛來電處置',
      'xiongtong',
      'xiong tong',
      'XiongT',
      'xtld',
      'chest',
      '胸痛 120',
      '胸痛怎么办',
    ])
      assert.is((await agent.search(text))[0], chestPain, text);
    for (const text of ['CT-增强', 'ｃｔ增强', 'shengongneng', '肾功能'])
      assert.equal(await agent.search(text), ['CT 增强检查前的准备'], text);
    assert.equal(await agent.search('呼吸困难'), [chestPain, '发热患者就诊指引']);
    await publish('punctuation', { title: '标点', html: '<p>含胸，痛感</p>' });
    for (const text of ['胸痛', 'xiongtong']) assert.equal(await agent.search(text), [chestPain], text);
    for (const text of ['"', 'a" OR title:*', 'NEAR(', '\u0000\ud800', '𠮷', 'an'.repeat(50)])
      await agent.search(text);
    assert.equal(await agent.search('', { category: '急诊急救' }).then(({ length }) => length), 2);
  });

  it('counts the articles that need an editor, for editors only', async () => {
    const { review, expiring, categories } = await users.author.ask<Overview>('articles');
    assert.equal(
      [review, expiring, categories.find(({ name }) => name === '用药咨询')?.published],
      [2, 1, 2],
    );
    assert.is((await users.agent.ask<Overview>('articles')).review, 0);
  });

  it('suggests articles for what the caller says, and none for small talk', async () => {
    assert.equal(await users.agent.suggest('你好，我爸爸今天早上忘记吃降压药了'), ['漏服药物的答复口径']);
    assert.equal(await users.agent.suggest('喂你好，请问是医院吗'), []);
  });

  it("lets no author of an unreviewed change approve it, also after a colleague's later change", async () => {
    const { author, reviewer, panel } = users;
    const parking = { title: '停车', html: '<p>院内可以停车。</p>' };
    const third = await logIn(panel, 'dutyManager');
    const save = (user: typeof author, base: ArticleView, fields: object) =>
      user.save('parking', { ...parking, latestVersionId: base.versionId, ...fields });
    const refusalOf = async (user: typeof author, version: ArticleView) =>
      (await user.act(version, 'approve')).error?.code;
    const published = await author.act(await reviewer.save('parking', parking), 'approve');
    const smsText = '请到东门停车。';
    const edited = await save(author, published, { smsText });
    const extended = await save(reviewer, edited, { smsText, examples: '在哪里停车' });
    for (const user of [author, reviewer]) assert.is(await refusalOf(user, extended), 'ARTICLE_OWN_VERSION');
    await reviewer.act(extended, 'discard');
    const restored = await save(reviewer, extended, { smsText });
    assert.is(await refusalOf(author, restored), 'ARTICLE_OWN_VERSION');
    assert.is(await refusalOf(third, restored), undefined);
    // An author may review again once the own change has been published or given up.
    const abandoned = await save(author, restored, { smsText: '请到南门停车。' });
    await author.act(abandoned, 'discard');
    const last = await save(reviewer, abandoned, { smsText: '请到西门停车。' });
    assert.is(await refusalOf(author, last), undefined);
    await author.act(last, 'withdraw');
  });

  it('shows agents a version only after a second person has approved it, and until it is withdrawn', async () => {
    const { agent, author, reviewer, panel } = users;
    const first = await author.save('deposit', { html: '<p onclick="x()">押金三千元。</p>' });
    assert.is(first.html, CONTENT.html);
    assert.equal(await agent.search('押金', { list: 'review' }), []);
    assert.is(
      (await agent.ask(`articles/deposit?versionId=${String(first.versionId)}`)).error?.code,
      'ARTICLE_NOT_FOUND',
    );
    assert.is((await author.act(first, 'approve')).error?.code, 'ARTICLE_OWN_VERSION');
    assert.is((await reviewer.act(first, 'reject', { comment: '金额待核' })).comment, '金额待核');
    assert.is((await reviewer.act(first, 'approve')).error?.code, 'ARTICLE_CONFLICT');
    await author.act(first, 'submit');
    await reviewer.act(first, 'approve');
    const second = await author.save('deposit', {
      html: '<p>押金五千元。</p>',
      latestVersionId: first.versionId,
    });
    const found = async () => [(await agent.search('三千')).length, (await agent.search('五千')).length];
    assert.equal(await found(), [1, 0]);
    const { versions } = await reviewer.act(second, 'approve');
    assert.equal(
      [await found(), versions.map(({ state }) => state)],
      [
        [0, 1],
        ['published', 'superseded'],
      ],
    );
    await author.act(second, 'withdraw');
    assert.equal([await found(), await author.search('押金', { list: 'archived' })], [[0, 0], ['住院押金']]);
    const audited = panel.store.entries.filter(({ subject }) => subject === '住院押金');
    assert.is(
      audited
        .filter(({ action }) => action === 'articlePublished')
        .map(({ outcome }) => outcome)
        .sort()
        .join(),
      'done,done,refused',
    );
  });

  it('needs a pharmacist for a stated dosage, even after the author has removed it', async () => {
    const { author, reviewer, pharmacist } = users;
    const first = await author.save('dose', { title: '退热', html: '<p>每次<b>1</b>片</p>' });
    assert.is((await reviewer.act(first, 'approve')).error?.code, 'ARTICLE_NEEDS_PHARMACIST');
    const second = await author.save('dose', { title: '退热', latestVersionId: first.versionId });
    assert.is((await reviewer.act(second, 'approve')).error?.code, 'ARTICLE_NEEDS_PHARMACIST');
    assert.is((await pharmacist.act(first, 'approve')).error?.code, 'ARTICLE_CONFLICT');
    assert.is((await pharmacist.act(second, 'approve')).state, 'published');
  });

  it('accepts one of two simultaneous edits', async () => {
    const { author, reviewer } = users;
    const { versionId: latestVersionId } = await author.save('race', { title: '并发' });
    const answers = await Promise.all(
      [author, reviewer].map((user) => user.save('race', { title: '并发', latestVersionId })),
    );
    assert.equal(answers.map(({ error, number }) => error?.code ?? number).sort(), [2, 'ARTICLE_CONFLICT']);
    assert.equal(await author.search('并发', { list: 'review' }), ['并发']);
  });

  it('saves, imports and detects an outdated edit when another writer has taken the version ID', async () => {
    const openAmongTakenIds = async (wallMs: number) => {
      const take = `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 999)
        INSERT INTO article_versions (version_id, article_id, number, state, revision, changed_wall_ms, saved_wall_ms,
          author, is_medication, category, title, keywords, html)
        SELECT ? + i, 'taken', i, 'superseded', 1, 0, 0, '', 0, '', '', '', '' FROM n`;
      await store.execute([[take, wallMs * 1000]], DEADLINE_MS);
      return (await openUsers(store, wallMs)).author;
    };
    const outdated = await (await openAmongTakenIds(WALL_MS + 1000)).save('taken');
    const saved = await (await openAmongTakenIds(WALL_MS + 2000)).save('free', { title: '编号' });
    const imported = await (await openAmongTakenIds(WALL_MS + 3000)).upload('id.md', '# 编号\n\n正文');
    await store.execute([["DELETE FROM article_versions WHERE article_id = 'taken'"]], DEADLINE_MS);
    assert.equal([outdated.error?.code, saved.number, imported.added], ['ARTICLE_CONFLICT', 1, 1]);
  });

  it("hides an article after its last day in the hospital's time zone", async () => {
    assert.is((await users.author.save('past', { expiresOn: '2031-02-30' })).error?.code, 'ARTICLE_EXPIRED');
    await users.publish('clinic', { title: '义诊', expiresOn: '2027-01-20' });
    const endMs = Date.parse('2027-01-20T00:00+08:00') + DAY_MS;
    assert.equal(await (await openUsers(store, endMs - 1000)).agent.search('义诊'), ['义诊']);
    const { agent, author } = await openUsers(store, endMs);
    assert.equal(
      [await agent.search('义诊'), await author.search('义诊', { list: 'expiring' })],
      [[], ['义诊']],
    );
    assert.is((await agent.ask('articles/clinic')).error?.code, 'ARTICLE_NOT_FOUND');
  });

  it('imports Markdown, HTML, Word and GBK CSV as drafts, once', async () => {
    const { author, agent } = users;
    const csv = iconv.encode('title,text,isMedication\r\n陪护规定,"限一人\n**须登记**",否\r\n', 'gbk');
    assert.equal((await author.importSheet(csv)).result, { added: 1 });
    const again = await author.importSheet(
      await workbookOf([
        ['问题', '答案', '用药'],
        ['陪护规定', '限一人\n**须登记**', '否'],
      ]),
    );
    assert.equal([again.preview.counts.unchanged, again.result], [1, undefined]);
    assert.equal(await author.upload('a.md', '# 探视时间\n\n下午 ![图](a.png)'), {
      added: 1,
      existing: 0,
      imagesRemoved: 1,
    });
    await author.upload('病历复印.html', '<title>x</title><script>x()</script><div>带身份证</div>');
    await author.upload('tables.docx', await readFile(join(WORD_FILES, 'tables.docx')));
    const { articles } = await author.ask<{ articles: ArticleSummary[] }>('articles/search', {
      list: 'draft',
      category: '导入',
    });
    const texts = await Promise.all(articles.map(({ articleId }) => author.ask(`articles/${articleId}`)));
    const htmlOf = (wanted: string): string => texts.find(({ title }) => title === wanted)?.html ?? '';
    assert.equal(['陪护规定', '探视时间', '病历复印'].map(htmlOf), [
      '<p>限一人<br /><strong>须登记</strong></p>',
      '<p>下午 </p>',
      '<p>带身份证</p>',
    ]);
    assert.match(htmlOf('tables'), /<td><p>Top left/);
    assert.equal(await agent.search('陪护'), []);
  });

  it('refuses bad rows, a ZIP bomb and damaged files, and imports nothing of them', async (t) => {
    const { author } = users;
    const bad = await author.importSheet(
      'title,text,有效期\n完好,正文\n缺正文,\n脚本,<script>x</script>,2001/1/1',
    );
    assert.equal(placesOf(bad), ['3:text', '4:text', '4:expiresOn']);
    assert.equal(await author.search('完好', { list: 'draft' }), []);
    const folder = makeFolder(t);
    // Both sizes exceed the converter's heap.
    const size = '1G';
    const pack = `cd ${folder}; mkdir word; truncate -s ${size} word/document.xml; zip -q1 bomb.docx word/document.xml`;
    await runCommand(['sh', '-ec', pack], { clock, deadlineMs: DEADLINE_MS });
    const files = {
      'bomb.docx': await readFile(`${folder}/bomb.docx`),
      'a.docx': 'text',
      'a.exe': 'MZ',
      'long.md': '字'.repeat(50_000),
      'deep.md': '> '.repeat(100_000),
    };
    for (const [name, content] of Object.entries(files))
      assert.is((await author.upload(name, content)).error?.code, 'ARTICLE_BAD_FILE', name);
  });

  it('is searchable after a failback merge, which reports no index table, and passes the replica check', async (t) => {
    const current = await openStore(t);
    const { agent, publish } = await openUsers(current, WALL_MS + 1);
    await publish('at-dr', { title: '灾备期间的胸痛通知' });
    const merge = () => salvageRecords({ outdated: store, current }, 0);
    assert.equal((await merge()).unmerged, []);
    assert.is((await agent.search('胸痛')).length, 2);
    await users.author.act(await users.author.ask('articles/demo-chest-pain'), 'withdraw');
    assert.is((await merge()).mergedRows, 1);
    assert.equal(await agent.search('胸痛'), ['灾备期间的胸痛通知']);
    await current.execute(
      [["INSERT INTO article_search (article_search) VALUES ('integrity-check')"]],
      DEADLINE_MS,
    );
    const replica = { query: current.query.bind(current), readDatabaseIndex: async () => 0 };
    const tables: string[] = [];
    const { outcome } = await compareReplica({
      leader: replica,
      replica,
      onTable: (name) => tables.push(name),
      clock,
    });
    assert.equal(
      [outcome, tables.filter((name) => name.startsWith('article'))],
      ['equal', ['article_versions']],
    );
  });

  it('is searchable after a backup is restored into a store that has lost it', async (t) => {
    const node = await openBackupNode(t);
    const { agent, publish } = await openUsers(node.store);
    await publish('saved', { title: '备份中的文章' });
    const backupId = String((await runPlan(backupPlan(node)))['makeBackup']?.['backupId']);
    const lose = ['UPDATE article_versions SET terms = NULL', 'DELETE FROM article_versions'];
    await node.store.execute(
      lose.map((sql) => [sql]),
      DEADLINE_MS,
    );
    assert.equal(await agent.search('beifen'), []);
    await runPlan(restorePlan(node), { backupId });
    assert.equal(await agent.search('beifen'), ['备份中的文章']);
  });

  it('keeps a typed note encrypted, returns it to its author only, and shows it on the next call', async () => {
    const { panel, agent, colleague } = await openUsers(store);
    const { show } = await prepareScreenPop(panel);
    await show([callOf('c1', talkingAt('8001'))]);
    const type = (user: typeof agent, patientRef: string, text: string) =>
      user.ask('calls/c1/note-drafts/1', { patientRef, text, isOpen: true }, 'PUT');
    assert.is((await type(colleague, '', '别人的')).error?.code, 'PATIENT_NOT_SERVED');
    assert.is((await type(agent, 'stranger', '别人的')).error?.code, 'PATIENT_NOT_SERVED');
    await type(agent, '', '血糖');
    await type(agent, 'mother', '血糖偏高');
    assert.not.match(
      JSON.stringify(await store.query(['SELECT * FROM call_notes'], 'weak', DEADLINE_MS)),
      '血糖',
    );
    const draftsOf = async (user: typeof agent) =>
      (await user.ask<{ drafts: NoteDraft[] }>('note-drafts')).drafts.map(({ text, maskedName }) => [
        text,
        maskedName,
      ]);
    assert.equal([await draftsOf(agent), await draftsOf(colleague)], [[['血糖偏高', '王**']], []]);
    await store.execute(
      [["INSERT INTO calls (call_id, generation, revision, disposition) VALUES ('c1', 1, 1, 'advice')"]],
      DEADLINE_MS,
    );
    await show([callOf('c2', talkingAt('8002'))]);
    const historyOf = async (patientRef: string) => {
      await colleague.ask('calls/c2/patient', { patientRef });
      const { earlier } = await colleague.ask<{ notes: NoteView[]; earlier: ContactView[] }>(
        'calls/c2/contacts',
      );
      return earlier.flatMap(({ disposition, notes }) =>
        notes.map(({ text, delivery }) => [disposition, text, delivery]),
      );
    };
    assert.equal(
      [await historyOf('mother'), await historyOf('child')],
      [[['advice', '血糖偏高', 'unsent']], []],
    );
  });
});
