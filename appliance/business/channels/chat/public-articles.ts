/** Finds the published articles of the knowledge base that are marked as public. The bot can read no others. */
import { dayOf } from '#cluster/base/calendar.js';
import type { Statement } from '#cluster/store/store-port.js';
import { textOfHtml } from '#cluster/rules/knowledge/model/article-text.js';
import { matchSubject } from '#cluster/rules/knowledge/model/search-terms.js';
import type { DataContext } from '../../base/context.js';

export interface PublicArticle {
  readonly id: string;
  readonly title: string;
  readonly text: string;
}

const FOUND_MAX = 3;
const TEXT_CHARACTERS_MAX = 2000;
/** The parameter is today's date. */
const IS_PUBLIC = "is_public AND state = 'published' AND COALESCE(expires_on, '9') >= ?";
const SEARCH = `SELECT article_id AS id, title, html FROM
  (SELECT rowid AS found, rank AS score FROM article_search WHERE article_search MATCH ?)
  CROSS JOIN article_versions ON version_id = found WHERE ${IS_PUBLIC} ORDER BY score LIMIT ?`;
const ONE = `SELECT article_id AS id, title, html FROM article_versions WHERE article_id = ? AND ${IS_PUBLIC}`;
const STOP_WORDS =
  /\b(?:an|and|are|at|can|do|does|for|get|have|how|in|is|it|me|my|of|on|or|the|to|what|when|where|with|you|your)\b/gi;

/** Writes each table row and list item on one line, and each link with its address. */
function plainTextOf(html: string): string {
  const text = textOfHtml(
    html
      .replaceAll(/(?:<\/p>)?<\/t[dh]><t[dh][^>]*>(?:<p>)?/g, ' · ')
      .replaceAll(/<li>(?:<p>)?/g, '<li>• ')
      .replaceAll(/<a href="(https?:[^"]*)"[^>]*>([^<]*)<\/a>/g, (_, url: string, label: string) =>
        label === url ? url : `${label} (${url})`,
      ),
  );
  return text.length > TEXT_CHARACTERS_MAX ? `${text.slice(0, TEXT_CHARACTERS_MAX)}…` : text;
}

export class PublicArticles {
  readonly #context: DataContext;

  constructor(context: DataContext) {
    this.#context = context;
  }

  /** Returns the articles whose title or keywords match the question, best first. */
  async search(question: string): Promise<readonly PublicArticle[]> {
    const match = matchSubject(question.replaceAll(STOP_WORDS, ' '));
    if (match === undefined) return [];
    return this.#read([SEARCH, match, this.#today(), FOUND_MAX]);
  }

  find(id: string): Promise<readonly PublicArticle[]> {
    return this.#read([ONE, id, this.#today()]);
  }

  async count(): Promise<number> {
    const sql = `SELECT COUNT(*) AS count FROM article_versions WHERE ${IS_PUBLIC}`;
    const [row] = await this.#context.store.readReplica([sql, this.#today()]);
    return Number(row?.count);
  }

  async #read(statement: Statement<typeof SEARCH | typeof ONE>): Promise<readonly PublicArticle[]> {
    const rows = await this.#context.store.readReplica(statement);
    return rows.map(({ html, ...article }) => ({ ...article, text: plainTextOf(html) }));
  }

  #today(): string {
    const { timeZone, clock } = this.#context;
    return dayOf(clock.wallMs(), timeZone);
  }
}
