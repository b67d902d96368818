/** Reads and writes articles. Searches use this node's replica, so agents find articles without a quorum. */
import { randomInt } from 'node:crypto';
// oxlint-disable-next-line no-restricted-imports -- it only yields to the event loop, and waits for no time
import { setImmediate } from 'node:timers/promises';
import { dayOf } from '#cluster/base/calendar.js';
import { nowOf, type Clock } from '#cluster/base/clock.js';
import { isOperatingError } from '#cluster/base/errors.js';
import type { ResultRow, ResultRows } from '#cluster/store/result-rows.js';
import type { SqlValue, Statement } from '#cluster/store/store-port.js';
import type { Store } from '#cluster/store/store.js';
import { textOfHtml } from '#cluster/rules/knowledge/model/article-text.js';
import {
  excerptOf,
  matchAllWords,
  matchSubject,
  termsOf,
} from '#cluster/rules/knowledge/model/search-terms.js';
import type { TableRow } from '#cluster/store/table-rows.js';
import type { Actor } from '../../base/model/actor.js';
import { articleErrors } from './errors.js';
import {
  ARTICLE_LIMITS,
  isEditor,
  statesDosage,
  TRANSITIONS,
  type ArticleAction,
  type ArticleList,
  type ArticleState,
} from './model/articles.js';
import type {
  ArticleContent,
  ArticleSummary,
  ArticleView,
  Overview,
  SearchRequest,
  VersionView,
} from './schemas.js';

declare module '#cluster/store/table-rows.js' {
  interface ColumnValues {
    'article_versions.state': ArticleState;
  }
}

export interface ArticleStoreOptions {
  readonly store: Store;
  readonly clock: Clock;
  /** The hospital's time zone, in which articles expire. */
  readonly zone: string;
  readonly nameOf: (accountId: string) => string;
}

export interface NewVersion extends ArticleContent {
  readonly articleId: string;
  readonly state: ArticleState;
  readonly author: string;
  readonly reviewer?: string;
  /** The version is added only if this is the article's latest. Undefined for a new article. */
  readonly latestVersionId?: number | undefined;
}

type VersionRow = ResultRow<`SELECT ${typeof SMALL_COLUMNS} FROM article_versions`>;

type ArticleRow = VersionRow &
  Pick<TableRow<'article_versions'>, 'keywords' | 'html' | 'spoken' | 'examples' | 'sms_text'> & {
    readonly authors?: string;
  };

/** For this long after a write through this node, reads go to the leader, so that the user sees the change. */
const FRESH_MS = 2000;
const EXPIRING_MS = 30 * 86_400_000;
const SUGGESTIONS_MAX = 3;
/** A write blocks all others, and a large Raft entry delays the heartbeats. */
const BATCH_CHARACTERS = 100_000;

const SMALL_COLUMNS = `version_id, article_id, number, state, saved_wall_ms, author, reviewer, expires_on, is_medication,
  is_public, category, title, comment`;
const CONTENT = 'keywords, html, spoken, examples, sms_text';
const NEWEST_FIRST = 'ORDER BY number DESC, version_id DESC';
const LATEST = `(SELECT version_id FROM article_versions WHERE article_id = ? ${NEWEST_FIRST} LIMIT 1)`;
/**
 * A version also contains the unreviewed changes of the versions before it, back to the last one that was published or
 * given up. A discarded version whose text has been saved again was not given up.
 */
const AUTHORS = `(SELECT json_group_array(DISTINCT author) FROM article_versions WHERE article_id = v.article_id
  AND number <= v.number AND number > (SELECT IFNULL(MAX(number), 0) FROM article_versions
    WHERE article_id = v.article_id AND number < v.number AND (state IN ('published', 'withdrawn')
      OR (state = 'discarded' AND (html, spoken, sms_text) <> (v.html, v.spoken, v.sms_text)))))`;
const IS_VALID = "state = 'published' AND COALESCE(expires_on, '9') >= ?";
const IS_ARCHIVED = `state IN ('withdrawn', 'discarded') AND NOT EXISTS (SELECT 1 FROM article_versions other
  WHERE other.article_id = v.article_id AND (other.number > v.number OR other.state = 'published'))`;
/** The weights are in the order of the index's columns: a match in the title counts most. */
const MATCHES = `(SELECT rowid AS id, bm25(article_search, 10, 1, 8, 0.5, 4) AS score FROM article_search
  WHERE article_search MATCH ?) CROSS JOIN article_versions v ON version_id = id`;
const SUPERSEDE = `UPDATE article_versions SET state = 'superseded', terms = NULL, revision = revision + 1,
  changed_wall_ms = ? WHERE article_id = ? AND version_id <> ?`;
/** A version ID that is taken always makes it fail, so that `save` cannot mistake another writer's row for its own. */
const INSERT = `INSERT INTO article_versions (version_id, article_id, number, state, revision, changed_wall_ms,
    saved_wall_ms, author, reviewer, expires_on, is_medication, is_public, category, title, keywords, html, spoken,
    examples, sms_text, terms)
  SELECT ?, ?, (SELECT COALESCE(MAX(number), 0) + 1 FROM article_versions WHERE article_id = ?), ?, 1, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?
  WHERE ${LATEST} IS ? OR EXISTS (SELECT 1 FROM article_versions WHERE version_id = ?)`;

/** Returns the statements that add a version under an ID. */
type PlannedVersion = (versionId: number) => readonly Statement[];

function isTakenId(error: unknown): boolean {
  const problem = isOperatingError(error, 'STORE_REFUSED') ? String(error.details['problem']) : '';
  return problem.includes('UNIQUE constraint failed: article_versions.version_id');
}

export class ArticleStore {
  readonly #options: ArticleStoreOptions;
  #freshUntilMs = 0;
  #lastVersionId = 0;

  constructor(options: ArticleStoreOptions) {
    this.#options = options;
  }

  /** Returns the date in the hospital's time zone as YYYY-MM-DD. */
  dateIn(ms: number): string {
    return dayOf(this.#options.clock.wallMs() + ms, this.#options.zone);
  }

  /** Only editors learn of unpublished articles. */
  async overview({ roles }: Actor): Promise<Overview> {
    const sql = `SELECT category, SUM(${IS_VALID}) AS published /* number */, SUM(state = 'review') AS review /* number */,
        SUM(state = 'draft') AS draft /* number */, TOTAL(state = 'published' AND expires_on <= ?) AS expiring
      FROM article_versions WHERE state IN ('published', 'review', 'draft') GROUP BY category`;
    const rows = await this.#read([sql, this.dateIn(0), this.dateIn(EXPIRING_MS)]);
    const sum = (name: 'review' | 'draft' | 'expiring'): number =>
      isEditor(roles) ? rows.reduce((total, row) => total + row[name], 0) : 0;
    return {
      categories: rows
        .filter((row) => isEditor(roles) || row.published > 0)
        .map((row) => ({ name: row.category, published: row.published }))
        .sort((a, b) => a.name.localeCompare(b.name, 'zh')),
      review: sum('review'),
      draft: sum('draft'),
      expiring: sum('expiring'),
    };
  }

  /** If no article contains every word, such as for a whole question, finds the articles on its subject. */
  async search(request: SearchRequest): Promise<{ articles: readonly ArticleSummary[]; total: number }> {
    const { text = '' } = request;
    const exact = await this.#find(request, matchAllWords(text), ARTICLE_LIMITS.page);
    const subject = matchSubject(text);
    return exact.total > 0 || subject === undefined
      ? exact
      : this.#find(request, subject, ARTICLE_LIMITS.page);
  }

  async suggest(text: string): Promise<readonly ArticleSummary[]> {
    const subject = matchSubject(text);
    return subject === undefined ? [] : (await this.#find({}, subject, SUGGESTIONS_MAX)).articles;
  }

  /** @throws ARTICLE_NOT_FOUND unless the article is published and has not expired. */
  async getPublished(articleId: string): Promise<ArticleView> {
    const sql = `SELECT ${SMALL_COLUMNS}, ${CONTENT} FROM article_versions WHERE article_id = ? AND ${IS_VALID} ${NEWEST_FIRST}`;
    const [row] = await this.#read([sql, articleId, this.dateIn(0)]);
    return this.#articleOf(row, []);
  }

  /**
   * Returns a version with the article's history. By default it is the published version, or else the latest.
   * @throws ARTICLE_NOT_FOUND
   */
  async getVersion(articleId: string, versionId?: number): Promise<ArticleView> {
    const versions = await this.listVersions(articleId);
    const wanted =
      versionId ?? (versions.find(({ state }) => state === 'published') ?? versions[0])?.versionId;
    const sql = `SELECT ${SMALL_COLUMNS}, ${CONTENT}, ${AUTHORS} AS authors /* string */
      FROM article_versions v WHERE article_id = ? AND version_id = ?`;
    const [row] = await this.#read([sql, articleId, wanted ?? 0], true);
    return this.#articleOf(row, versions);
  }

  async listVersions(articleId: string): Promise<readonly VersionView[]> {
    const sql = `SELECT ${SMALL_COLUMNS} FROM article_versions WHERE article_id = ? ${NEWEST_FIRST} LIMIT 100`;
    return (await this.#read([sql, articleId], true)).map((row) => this.#versionOf(row));
  }

  /** Returns how many of the articles exist. */
  async listExisting(articleIds: readonly string[]): Promise<readonly string[]> {
    const sql =
      'SELECT DISTINCT article_id FROM article_versions WHERE article_id IN (SELECT value FROM json_each(?))';
    return (await this.#read([sql, JSON.stringify(articleIds)], true)).map((row) => row.article_id);
  }

  /**
   * Adds a version, which supersedes the article's unpublished one.
   * @returns The version's ID.
   * @throws ARTICLE_CONFLICT if `latestVersionId` is outdated; ARTICLE_BAD_TEXT, or the store's error.
   */
  async save(version: NewVersion): Promise<number> {
    const [versionId = 0] = await this.#insert([await this.#planAdd(version)]);
    const sql = 'SELECT 1 FROM article_versions WHERE version_id = ?';
    const found = await this.#options.store.readOnce([sql, versionId]);
    if (found.length === 0) throw articleErrors.ARTICLE_CONFLICT();
    return versionId;
  }

  /**
   * Adds new articles. Those that exist are skipped, so the call is safe to repeat.
   * @throws ARTICLE_BAD_TEXT, or the store's error.
   */
  async add(versions: readonly NewVersion[]): Promise<void> {
    let batch: PlannedVersion[] = [];
    for (const version of versions) {
      batch.push(await this.#planAdd(version));
      if (batch.flatMap((plan) => plan(0)).join('').length >= BATCH_CHARACTERS) {
        await this.#insert(batch);
        batch = [];
      }
      await setImmediate();
    }
    if (batch.length > 0) await this.#insert(batch);
  }

  /** Applies an action if the version's state still allows it. Publishing supersedes the published version. */
  async change(
    { articleId, versionId }: VersionView,
    action: ArticleAction,
    accountId: string,
    comment: string,
  ): Promise<void> {
    const { from, to } = TRANSITIONS[action];
    const nowMs = nowOf(this.#options.clock);
    const isReview = action === 'approve' || action === 'reject';
    const isClosed = to === 'withdrawn' || to === 'discarded';
    const update = `UPDATE article_versions SET state = ?, reviewer = COALESCE(?, reviewer), comment = ?,
      revision = revision + 1, changed_wall_ms = ? ${isClosed ? ', terms = NULL' : ''}
      WHERE version_id = ? AND state IN (SELECT value FROM json_each(?))`;
    const supersede = `${SUPERSEDE} AND state = 'published'
      AND (SELECT state FROM article_versions WHERE version_id = ?) = 'published'`;
    const statements: Statement[] = [
      [update, to, isReview ? accountId : null, comment, nowMs, versionId, JSON.stringify(from)],
    ];
    if (action === 'approve') statements.push([supersede, nowMs, articleId, versionId, versionId]);
    await this.#write(statements);
  }

  /** The ID is the row ID of the index. It must also be unique among the rows that a failback merges. */
  #nextVersionId(): number {
    const fromClock = nowOf(this.#options.clock) * 1000;
    this.#lastVersionId = Math.max(fromClock, this.#lastVersionId) + randomInt(1, 1000);
    return this.#lastVersionId;
  }

  /** Returns the versions' IDs. Another writer can draw the same ID at the same time; higher ones are then tried. */
  async #insert(plans: readonly PlannedVersion[]): Promise<readonly number[]> {
    const drawn = plans.map((plan) => ({ plan, versionId: this.#nextVersionId() }));
    try {
      await this.#write(drawn.flatMap(({ plan, versionId }) => plan(versionId)));
    } catch (error) {
      if (!isTakenId(error)) throw error;
      return this.#insert(plans);
    }
    return drawn.map(({ versionId }) => versionId);
  }

  async #planAdd(version: NewVersion): Promise<PlannedVersion> {
    // Both libraries are large, and most panels never save an article.
    const [{ sanitise }, { pinyin }] = await Promise.all([import('./sanitise.js'), import('pinyin-pro')]);
    const { articleId, title, keywords, spoken = '', examples = '', smsText = '' } = version;
    const html = sanitise(version.html);
    const body = textOfHtml(html);
    if (body === '' || html.length > ARTICLE_LIMITS.html) throw articleErrors.ARTICLE_BAD_TEXT();
    const heading = [title, ...keywords.split(/\s+/)].join('\n');
    const terms = termsOf(heading, body, (han) => pinyin(han, { toneType: 'none', type: 'array', v: true }));
    const nowMs = nowOf(this.#options.clock);
    const values: readonly SqlValue[] = [
      version.state,
      nowMs,
      nowMs,
      version.author,
      version.reviewer ?? null,
      version.expiresOn ?? null,
      Number(version.isMedication || statesDosage(`${heading}\n${body}\n${spoken}\n${smsText}`)),
      Number(version.isPublic === true),
      version.category.trim(),
      title.trim(),
      keywords.trim(),
      html,
      spoken.trim(),
      examples.trim(),
      smsText.trim(),
      JSON.stringify(terms),
    ];
    return (versionId) => [
      [
        INSERT,
        versionId,
        articleId,
        articleId,
        ...values,
        articleId,
        version.latestVersionId ?? null,
        versionId,
      ],
      [
        `${SUPERSEDE} AND state IN ('draft', 'review') AND ${LATEST} = ?`,
        nowMs,
        articleId,
        versionId,
        articleId,
        versionId,
      ],
    ];
  }

  async #find(
    request: SearchRequest,
    match: string | undefined,
    limit: number,
  ): Promise<{ articles: readonly ArticleSummary[]; total: number }> {
    const { text = '', category = null, list = 'published', page = 1, isPublic } = request;
    const conditions: Readonly<Record<ArticleList, Statement>> = {
      published: [IS_VALID, this.dateIn(0)],
      review: ["state = 'review'"],
      draft: ["state = 'draft'"],
      expiring: ["state = 'published' AND expires_on <= ?", this.dateIn(EXPIRING_MS)],
      // Archived versions are not in the index.
      archived: [`${IS_ARCHIVED} AND instr(title, ?)`, text.trim()],
    };
    const [condition, ...values] = conditions[list];
    const [source, ...matched]: Statement =
      match === undefined || list === 'archived' ? ['article_versions v'] : [MATCHES, match];
    const rank = matched.length > 0 ? 'score' : '-changed_wall_ms';
    // The text is read only for the rows of the page.
    const sql = `SELECT ${SMALL_COLUMNS}, html, total /* number */ FROM (
        SELECT version_id, ${rank} AS position, COUNT(*) OVER () AS total FROM ${source}
        WHERE ${condition} AND category = COALESCE(?, category) AND is_public = COALESCE(?, is_public)
        ORDER BY position, version_id LIMIT ? OFFSET ?)
      JOIN article_versions USING (version_id) ORDER BY position, version_id` as const;
    const filters = [category, isPublic === undefined ? null : Number(isPublic)];
    const rows = await this.#read([sql, ...matched, ...values, ...filters, limit, (page - 1) * limit]);
    return {
      articles: rows.map((row) => ({
        ...this.#versionOf(row),
        excerpt: excerptOf(textOfHtml(row.html), text),
      })),
      total: rows[0]?.total ?? 0,
    };
  }

  #versionOf(row: VersionRow): VersionView {
    const { nameOf } = this.#options;
    const { expires_on: expiresOn, reviewer } = row;
    return {
      articleId: row.article_id,
      versionId: row.version_id,
      number: row.number,
      state: row.state,
      title: row.title,
      category: row.category,
      isMedication: row.is_medication === 1,
      isPublic: row.is_public === 1,
      expiresOn,
      isExpired: expiresOn !== null && expiresOn < this.dateIn(0),
      authorId: row.author,
      author: nameOf(row.author),
      reviewer: reviewer === null ? null : nameOf(reviewer),
      comment: row.comment,
      savedWallMs: row.saved_wall_ms,
    };
  }

  #articleOf(row: ArticleRow | undefined, versions: readonly VersionView[]): ArticleView {
    if (row === undefined) throw articleErrors.ARTICLE_NOT_FOUND();
    return {
      ...this.#versionOf(row),
      keywords: row.keywords,
      html: row.html,
      spoken: row.spoken,
      examples: row.examples,
      smsText: row.sms_text,
      authorIds: JSON.parse(row.authors ?? '[]') as string[],
      versions,
    };
  }

  async #write(statements: readonly Statement[]): Promise<void> {
    const { store, clock } = this.#options;
    await store.write(statements);
    this.#freshUntilMs = clock.monotonicMs() + FRESH_MS;
  }

  #read<Sql extends string>(statement: Statement<Sql>, prefersLeader = false): Promise<ResultRows<Sql>> {
    const { store, clock } = this.#options;
    if (!prefersLeader && clock.monotonicMs() >= this.#freshUntilMs) return store.readReplica(statement);
    return store.readLatest(statement);
  }
}
