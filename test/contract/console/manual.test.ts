/** The built manual, which the package contains unchanged (test/package/site/package-production.test.ts). */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { ROLES } from '#cluster/schema/roles.js';
import { findNewScriptFeatures, findNewStyleFeatures, STAFF } from '#ops/tooling/setup/browser-support.mjs';
import { findBrokenLinks } from '#test/support/manual-links.js';
import { openPanel } from '#test/support/panel/open-panel.js';
import { projectRoot } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';
import { makeFolder } from '#test/support/store/make-folder.js';
import { ALARM_CODES } from '#test/support/panel/alarm-codes.js';
import { createManualSearch, type ManualSection } from '#web-admin/manual/model/search.js';
import { findTopicPath } from '#web-admin/manual/model/topics.js';

const MANUAL = `${projectRoot}/artefacts/manual`;
const FEATURES = `${projectRoot}/web-admin/features`;

const read = (path: string): string => readFileSync(`${MANUAL}/${path}`, 'utf8');
const list = (folder: string, ending: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith(ending))
    .sort();
const sectionsOf = (language: string): ManualSection[] =>
  JSON.parse(read(`search-${language}.json`)) as ManualSection[];

spec('the manual', { deadlineMs: 60_000 }, (it) => {
  it('has no broken link, anchor or picture, and loads nothing from another host', () => {
    const pages = list(MANUAL, '.html');
    const results = ['en', 'zh'].flatMap(sectionsOf).map(({ path }) => path);
    assert.ok(pages.length > 200);
    assert.equal(findBrokenLinks(MANUAL, [...pages, ...results]), []);
  });

  it('would report each of those faults', (t) => {
    const folder = makeFolder(t);
    writeFileSync(`${folder}/a.html`, '<a href="b.html#%E5%A5%BD"><a href="b.html#x"><a href="c.html">');
    writeFileSync(`${folder}/b.html`, '<h1 id="好"><img src="d.png"><img src="https://cdn.example/e.png">');
    assert.equal(findBrokenLinks(folder, ['a.html']), [
      'a.html -> b.html#x',
      'a.html -> c.html',
      'b.html -> d.png',
      'b.html -> https:/cdn.example/e.png',
    ]);
  });

  it('has a guide in both languages for every page, alarm and role', () => {
    const pages = list(FEATURES, '/ui/feature.ts')
      .flatMap((path) => [...readFileSync(`${FEATURES}/${path}`, 'utf8').matchAll(/\broute: '([\w-]+)'/g)])
      .map(([, route]) => `page.${route}`);
    const alarms = ALARM_CODES.map((code) => `alarm.${code}`);
    assert.ok(pages.length > 50 && alarms.length > 150);
    const topics = ['page.login', ...pages, ...alarms, ...ROLES.map((role) => `role.${role}`)];
    const paths = (['en', 'zh'] as const).flatMap((language) =>
      topics.map((topic) => findTopicPath(topic, language) ?? topic),
    );
    assert.equal(findBrokenLinks(MANUAL, paths), [], 'correct web-admin/manual/model/topics.ts');
    for (const topic of ['', 'page.constructor', '//evil.example', 'alarm.ofALaterRelease'])
      assert.is(findTopicPath(topic, 'zh'), undefined);
  });

  it('has every guide in Chinese, and in the index of its language', () => {
    const pages = list(MANUAL, '.html');
    const chinese = new Set(pages.filter((page) => page.includes('.zh-CN')));
    assert.equal(
      pages.filter((page) => !chinese.has(page) && !chinese.has(page.replace('.html', '.zh-CN.html'))),
      ['errors.html', 'performance.html'],
    );
    assert.equal(
      pages.filter(
        (page) => !read(chinese.has(page) ? 'index.zh-CN.html' : 'index.html').includes(`"${page}"`),
      ),
      [],
    );
  });

  it('has no unrendered Markdown, and nothing that the content security policy blocks', () => {
    const flaws = list(MANUAL, '.html').flatMap((page) => {
      const html = read(page).replaceAll(/(<code[^>]*>)[^<]*/g, '$1');
      const found =
        html.match(/(?:(?<!\*)\*\*(?!\*)|language-mermaid| style="|<style|<script>).{0,20}/g) ?? [];
      return found.map((text) => `${page}: ${text}`);
    });
    assert.equal(flaws, []);
  });

  it('uses nothing that Chrome 109 lacks', () => {
    assert.equal(findNewScriptFeatures(read('site.js'), STAFF), []);
    assert.equal(findNewStyleFeatures(read('site.css'), STAFF), []);
  });

  it('finds words, questions and codes among the first three results', () => {
    const search = { en: createManualSearch(sectionsOf('en')), zh: createManualSearch(sectionsOf('zh')) };
    for (const [language, typed, guide] of [
      ['zh', '忘记密码怎么办？', 'two-people'],
      ['zh', '节假日', 'calendar'],
      ['zh', '节假日怎么设置', 'calendar'],
      ['zh', '如何转接', 'workspace'],
      ['zh', '录音导出', 'recordings'],
      ['zh', 'ＵＰＳ', 'hardware'],
      ['zh', 'U\u200bP\u200bS', 'hardware'],
      ['zh', 'hl7字符集', 'hl7'],
      ['zh', 'AUDIT_ROLLED_BACK', 'errors'],
      ['en', 'How do I transfer a call?', 'workspace'],
      ['en', 'recovery kit', 'backup'],
    ] as const)
      assert.match(
        search[language](typed, 3)
          .map(({ path }) => path)
          .join(),
        `${guide}.`,
        typed,
      );
    for (const typed of ['', '？', '(*\\', '红烧排骨', '转接 zzzz'])
      assert.equal(search.zh(typed, 3), [], typed);
  });

  it("is served without a login under the panel's policy, and nothing beside it is", async (t) => {
    const { server } = await openPanel({ manualFolder: MANUAL });
    t.defer(() => server.close());
    assert.is((await server.inject('/manual')).headers.location, '/manual/');
    const { statusCode, headers } = await server.inject('/manual/');
    assert.is(statusCode, 200);
    assert.match(String(headers['content-security-policy']), "script-src 'self';");
    const index = await server.inject({
      url: '/manual/search-zh.json',
      headers: { 'accept-encoding': 'br' },
    });
    assert.is(index.headers['content-encoding'], 'br');
    assert.match(String(index.headers['cache-control']), 'max-age=0');
    for (const path of ['.made', 'agent/', '..%2f..%2fpackage.json', '%00', 'developer/threat-model.html'])
      assert.match(String((await server.inject(`/manual/${path}`)).statusCode), /^4/, path);
  });
});
