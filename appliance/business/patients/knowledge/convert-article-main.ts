/**
 * Converts an imported file, which is read from standard input, and prints a `Conversion` as JSON. See import-file.ts.
 *
 *     node convert-article-main.js <file name> <default category>
 */
import { parse } from 'node:path';
import { buffer } from 'node:stream/consumers';
import mammoth from 'mammoth';
import { marked } from 'marked';
import { decodeText } from '#cluster/base/decode-text.js';
import type { Conversion } from './import-file.js';
import { textOfHtml } from '#cluster/rules/knowledge/model/article-text.js';
import { ARTICLE_LIMITS } from './model/articles.js';
import { sanitise } from './sanitise.js';
import type { ArticleContent } from './schemas.js';
import { knowledgeHints } from './model/hints.js';

/** An article before it is sanitised, with its place in the file. */
type Found = ArticleContent & { readonly path: string };

const [name = '', defaultCategory = ''] = process.argv.slice(2);
const defaults = { category: defaultCategory, keywords: '', isMedication: false };
const problems: Conversion['problems'][number][] = [];

function decode(content: Buffer): string {
  const text = decodeText(content, { fatal: true });
  if (text.includes('\0')) throw new Error('not a text file');
  return text;
}

function fromMarkdown(text: string): string {
  return marked.parse(text, { async: false, breaks: true });
}

/** The title is the first top-level heading, or else the file's name. */
function fromDocument(source: string): readonly Found[] {
  const [heading = ''] = /<h1[\s>][^]{0,2000}?<\/h1>/i.exec(source) ?? [];
  const text = textOfHtml(sanitise(heading)).replaceAll(/\s+/g, ' ');
  const isTitle = text !== '' && text.length <= ARTICLE_LIMITS.title;
  return [
    {
      ...defaults,
      path: name,
      title: isTitle ? text : parse(name).name.slice(0, ARTICLE_LIMITS.title),
      html: isTitle ? source.replace(heading, '') : source,
    },
  ];
}

function fromRows(content: Buffer): readonly Found[] {
  const rows = JSON.parse(content.toString()) as readonly Pick<Found, 'path' | 'title' | 'html'>[];
  return rows.map((row) => ({ ...defaults, ...row, html: fromMarkdown(row.html) }));
}

async function readArticles(content: Buffer): Promise<readonly Found[]> {
  if (name === '') return fromRows(content);
  switch (parse(name).ext.toLowerCase()) {
    case '.md':
    case '.markdown':
      return fromDocument(fromMarkdown(decode(content)));
    case '.html':
    case '.htm':
      return fromDocument(decode(content));
    case '.docx': {
      // Images are only counted, so their data is never unpacked.
      const convertImage = mammoth.images.imgElement(() => Promise.resolve({ src: '' }));
      const options = {
        convertImage,
        externalFileAccess: false,
        styleMap: ["p[style-name='Title'] => h1:fresh"],
      };
      return fromDocument((await mammoth.convertToHtml({ buffer: content }, options)).value);
    }
    default:
      throw new Error('unknown file type');
  }
}

const found = await readArticles(await buffer(process.stdin));
const articles = found.map(({ path, ...article }) => {
  const clean = sanitise(article.html);
  if (textOfHtml(clean) === '' || clean.length > ARTICLE_LIMITS.html) {
    const fix = knowledgeHints.text.en;
    problems.push({ path, problem: 'has no text, or is too long', fix });
  }
  return { ...article, html: clean };
});
const conversion: Conversion = {
  articles: problems.length === 0 ? articles : [],
  imagesRemoved: found.flatMap((article) => article.html.match(/<img\b/gi) ?? []).length,
  problems,
};
process.stdout.write(JSON.stringify(conversion));
