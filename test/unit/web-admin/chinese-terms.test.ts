/** Checks that the panel and the Chinese guides use the one word that docs/glossary.md has for each term. */
import type { TextKey } from '#web-admin/ui/messages.js';
import { en, zh } from '#test/support/panel/panel-texts.js';
import { readProjectFiles } from '#test/support/project-files.js';
import { assert, spec } from '#test/support/spec.js';

/** Each word, with the synonyms that are wrong wherever they are. */
const SYNONYMS = {
  通话小结: /(?:通话|来电)(?:备注|笔记)|便[签笺]/g,
  调阅: /调听|回听(?!筒)|收听[人者]|(?:收听|听取)(?:录音|留言)|申请收听/g,
  监听: /旁听/g,
  在线咨询: /(?:在线|网页)(?:客服|聊天)|网页咨询/g,
  虚拟IP: /(?:服务|业务|虚拟|浮动)地址|(?:服务|浮动) ?IP|虚拟 IP/g,
  坐席: /座席/g,
  账号: /帐[号户]/g,
  值班主任: /值班经理/g,
};

/** Words that have a meaning of their own, and so are wrong only in a text whose key or English has the term. */
const MISTRANSLATIONS = [
  { term: /call ?note/i, wrong: /备注|笔记/ },
  { term: /recording|voicemail|grant/i, wrong: /收听|听取/ },
  { term: /chat/i, wrong: /聊天|客服/ },
  { term: /service ?address/i, wrong: /VIP/ },
];

spec('Chinese terms', (it) => {
  it('have no synonym in a text, hint, error or guide', () => {
    const files = [...readProjectFiles()].filter(([path]) =>
      /(?:messages|hints|errors|texts|\.zh)\.ts$|\.zh-CN\.md$/.test(path),
    );
    assert.ok(files.length > 200);
    const found = files.flatMap(([path, text]) =>
      Object.entries(SYNONYMS).flatMap(([word, synonyms]) =>
        (text.match(synonyms) ?? []).map((synonym) => `${path}: write ${word} for ${synonym}`),
      ),
    );
    assert.equal(found, []);
  });

  it('are not replaced by a word with another meaning', () => {
    const found = (Object.keys(zh) as TextKey[]).filter((key) =>
      MISTRANSLATIONS.some(({ term, wrong }) => term.test(`${key} ${en[key]}`) && wrong.test(zh[key])),
    );
    assert.equal(found, []);
  });
});
