/** Builds the manual from docs/ as a static site with relative links and no external resources (docs/developer/manual.md). */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import Slugger from 'github-slugger';
import { build } from 'rolldown';
import { STAFF } from './ops/tooling/setup/browser-support.mjs';

const THEME = 'web-admin/ui/manual';
/** The files of the repository that the manual contains. A link to any other becomes text. */
const PUBLISHED = /^(docs\/(?!developer\/|adr\/)|ops\/monitoring\/)/;
/** The header's language link replaces these. */
const LANGUAGE_LINKS =
  /^(English \| \[简体中文\]\(.*|\[English\]\(.*\| 简体中文)$|\s\(\[简体中文\]\([^)]*\)\)/gm;
const DEVELOPER_INDEX = /^## (Developers|开发人员)\n[^]*?(?=^## )/m;

const LANGUAGES = {
  en: {
    code: 'en',
    suffix: '',
    manual: 'Wardline manual',
    search: 'Search the manual',
    count: 'Results:',
    nothing: 'Nothing was found. Try fewer or other words.',
    failed: 'The search is unavailable. Use the contents, or reload the page.',
    contents: 'Contents',
    outline: 'On this page',
    other: '中文',
    inSource: (path) => ` (${path} in the source code)`,
  },
  zh: {
    code: 'zh-CN',
    suffix: '.zh-CN',
    manual: 'Wardline 手册',
    search: '搜索手册',
    count: '结果数：',
    nothing: '没有找到相关内容，请减少或更换关键词。',
    failed: '暂时无法搜索，请使用目录或刷新页面。',
    contents: '目录',
    outline: '本页内容',
    other: 'English',
    inSource: (path) => `（源代码中的 ${path}）`,
  },
};

const sourceOf = (page) => join(page.inputPath);
const languageOf = (page) => (page.inputPath.endsWith('.zh-CN.md') ? LANGUAGES.zh : LANGUAGES.en);

/** Maps a path in the repository to its path in the manual. */
function outputOf(source) {
  return source
    .replace(/^(docs|ops)\//, '')
    .replace(/^README/, 'index')
    .replace(/\.md$/, '.html');
}

function linkFrom(page, source) {
  return relative(dirname(outputOf(sourceOf(page))), outputOf(source));
}

function translationOf(page) {
  const other = sourceOf(page).replace(/(\.zh-CN)?\.md$/, (_, isChinese) =>
    isChinese ? '.md' : '.zh-CN.md',
  );
  return existsSync(other) ? other : 'docs/README.zh-CN.md';
}

function rewriteLinks(tokens, page) {
  for (const [at, open] of tokens.entries()) {
    const href = open.attrGet('href');
    if (href === null || /^(#|[a-z]+:)/.test(href)) continue;
    const [path] = href.split('#');
    const target = join(dirname(sourceOf(page)), path);
    // A link to a missing file stays a link, so that the manual's test reports it.
    if (PUBLISHED.test(target) || !existsSync(target))
      open.attrSet('href', linkFrom(page, target) + href.slice(path.length));
    else {
      const close = tokens.slice(at).find(({ type }) => type === 'link_close');
      const content = `<small>${languageOf(page).inSource(target)}</small>`;
      Object.assign(open, { type: 'text', content: '' });
      Object.assign(close, { type: 'html_inline', content });
    }
  }
}

/** A markdown-it rule. Headings get GitHub's anchors, so that the same links work in both places. */
function adaptTokens({ tokens, env }) {
  const slugger = new Slugger();
  for (const [at, token] of tokens.entries()) {
    if (token.type === 'heading_open')
      token.attrSet('id', slugger.slug(tokens[at + 1].children.map(({ content }) => content).join('')));
    // The panel's content security policy forbids the style attribute that aligns a column.
    if (token.attrGet('style') !== null) token.attrs = [['align', token.attrGet('style').split(':')[1]]];
    // A wide table scrolls, which must also work with the keyboard.
    if (token.type === 'table_open') token.attrSet('tabindex', '0');
    if (token.type === 'inline') rewriteLinks(token.children, env.page);
  }
}

function textOf(html) {
  return html
    .replaceAll(/<small>.*?<\/small>|<[^>]*>/g, '')
    .replaceAll(/&(lt|gt|quot|amp);/g, (_, name) => ({ lt: '<', gt: '>', quot: '"', amp: '&' })[name])
    .replaceAll(/\s+/g, ' ')
    .trim();
}

function sectionsOf(html) {
  return [...html.matchAll(/<h(\d) id="([^"]*)">(.*?)<\/h\d>([^]*?)(?=<h\d |$)/g)].map(
    ([, level, id, heading, body]) => ({ level, id, heading: textOf(heading), text: textOf(body) }),
  );
}

/** The side bar follows the index page: its headings, and the links that its list items begin with. */
function readContents({ suffix }) {
  const index = readFileSync(`docs/README${suffix}.md`, 'utf8').replace(DEVELOPER_INDEX, '');
  return index
    .split(/^## /m)
    .slice(1)
    .map((part) => ({
      title: part.split('\n')[0],
      items: [...part.matchAll(/^### (.*)|^- \[(.*?)\]\((\w.*?)\)/gm)].map(([, group, title, path]) => ({
        title: path ? title : group,
        source: path && join('docs', path),
      })),
    }));
}

/** Returns the `ManualSection`s of one language. Error codes are the same in both. */
function indexSections(results, language) {
  return results
    .filter((page) => languageOf(page) === language || sourceOf(page) === 'docs/errors.md')
    .filter(({ inputPath }) => !inputPath.includes('README'))
    .sort((a, b) => a.inputPath.localeCompare(b.inputPath, 'en'))
    .flatMap((page) =>
      sectionsOf(/<article>([^]*)<\/article>/.exec(page.content)[1]).map(({ id, heading, text }, _, all) => ({
        path: `${outputOf(sourceOf(page))}#${id}`,
        guide: all[0].heading,
        heading,
        text,
      })),
    );
}

export default function configure(eleventy) {
  const contents = new Map(Object.values(LANGUAGES).map((one) => [one, readContents(one)]));
  eleventy.ignores.add('docs/{developer,adr}/**');
  eleventy.addPassthroughCopy('docs/**/*.{png,gif,jpg,svg,conf,csv}');
  eleventy.addPassthroughCopy({ 'ops/monitoring': 'monitoring', [`${THEME}/site.css`]: 'site.css' });
  eleventy.addGlobalData('layout', 'site.njk');
  eleventy.addGlobalData(
    'permalink',
    () =>
      ({ page }) =>
        outputOf(sourceOf(page)),
  );
  eleventy.amendLibrary('md', ({ core }) => {
    core.ruler.before('block', 'omit', (state) => {
      state.src = state.src.replace(LANGUAGE_LINKS, '').replace(DEVELOPER_INDEX, '');
    });
    core.ruler.push('adapt', adaptTokens);
  });
  for (const filter of [sourceOf, languageOf, linkFrom, translationOf, sectionsOf])
    eleventy.addFilter(filter.name, filter);
  eleventy.addFilter('contentsOf', (page) =>
    contents
      .get(languageOf(page))
      .map((part) => ({ ...part, isOpen: part.items.some(({ source }) => source === sourceOf(page)) })),
  );
  eleventy.on('eleventy.after', async ({ directories: { output }, results }) => {
    for (const [name, language] of Object.entries(LANGUAGES))
      writeFileSync(join(output, `search-${name}.json`), JSON.stringify(indexSections(results, language)));
    await build({
      input: `${THEME}/site-main.ts`,
      transform: { target: STAFF.target },
      output: { file: join(output, 'site.js'), format: 'iife', minify: true },
    });
  });
  return {
    dir: { input: 'docs', includes: `../${THEME}`, output: 'artefacts/manual' },
    templateFormats: ['md'],
    // The guides quote placeholders in double braces.
    markdownTemplateEngine: false,
  };
}
