/** The text rules of the knowledge base. test/contract/patients/knowledge-base.test.ts runs the queries against SQLite. */
import { textOfHtml } from '#cluster/rules/knowledge/model/article-text.js';
import { statesDosage } from '#appliance/business/patients/knowledge/model/articles.js';
import { excerptOf, matchAllWords, matchSubject } from '#cluster/rules/knowledge/model/search-terms.js';
import { sanitise } from '#appliance/business/patients/knowledge/sanitise.js';
import { assert, spec } from '#test/support/spec.js';

spec('knowledge base text', (it) => {
  it('removes everything active from HTML, and keeps the text', () => {
    const hostile = [
      '<p onclick="x()" style="position:fixed">一</p><script>x()</script>',
      '<img src=x onerror=x()><svg onload=x()><iframe src="https://a"></iframe></svg>',
      '<a href=" jAvaScript:x()">二</a><a href="//a">三</a><form action="/"><input name=a></form>',
      '<math><mtext><table><mglyph><style><img src=x onerror=x()>',
    ].join('');
    const clean = sanitise(hostile);
    assert.not.match(clean, /x\(\)|href|style|<(?!\/?(p|a|table)\b)/i);
    assert.is(textOfHtml(clean), '一\n二三');
    assert.is(sanitise('<b>10<sup>9</sup></b>'), '<strong>10<sup>9</sup></strong>');
  });

  it('keeps only the text of a link to a footnote or a file, because its target is not imported', () => {
    for (const href of ['#footnote-1', 'other.md', '../x/y.html#z', 'file:///C:/a.docx', ''])
      assert.is(
        sanitise(`<p><a href="${href}">10<sup>9</sup></a><b>a</b> b</p>`),
        '<p>10<sup>9</sup><strong>a</strong> b</p>',
        href,
      );
    for (const href of ['#/tickets', '/#/tickets', 'HTTP://example.org', 'https://example.org/#top'])
      assert.match(sanitise(`<a href="${href}">a</a>`), `href="${href}"`);
  });

  it('recognises a dosage, but not a laboratory value or a frequency', () => {
    const dosages = ['二甲双胍 500mg', '每次两片', '一次口服 2 粒', '０.５毫克', '5 mg/kg'];
    const others = ['血糖 90 mg/dL', 'CRP 10mg/L', '每日三次测量血压', '每次 30 分钟'];
    assert.equal([...dosages, ...others].filter(statesDosage), dosages);
  });

  it('quotes every word of a query, and reads pinyin in each possible way', () => {
    assert.is(matchAllWords('胸痛" * 120)'), '{title body} : "胸 痛" AND {title body} : "120"');
    assert.is(matchAllWords('"*-'), undefined);
    assert.match(matchAllWords('xianjin') ?? '', /"xian jin".*"xi an jin"/);
    assert.match(matchAllWords('xiongt') ?? '', 'title_pinyin : "xiong t" *');
    assert.is(matchSubject('请问我发烧了怎么办'), 'title : ("发 烧")');
  });

  it('shows the text around the word that was found', () => {
    assert.match(excerptOf(`${'前'.repeat(200)}胸痛${'后'.repeat(200)}`, '胸痛'), /^…前{12}胸痛后+…$/);
  });
});
