/** The rules for saving, importing and reviewing articles. */
import { isDay } from '#cluster/base/calendar.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Actor } from '../../base/model/actor.js';
import type { ArticleStore } from './article-store.js';
import { articleErrors } from './errors.js';
import { TRANSITIONS, type ArticleAction } from './model/articles.js';
import { ArticleContent, ArticleView, type VersionView } from './schemas.js';
import { knowledgeHints } from './model/hints.js';

function hasValidExpiry({ expiresOn }: ArticleContent, today: string): boolean {
  return expiresOn === undefined || (isDay(expiresOn) && expiresOn >= today);
}

/** @throws ARTICLE_EXPIRED, and the errors of `ArticleStore.save`. */
export async function saveVersion(
  articles: ArticleStore,
  actor: Actor,
  articleId: string,
  request: ArticleContent & { readonly latestVersionId?: number; readonly submit?: boolean },
): Promise<ArticleView> {
  const { submit = false, ...content } = request;
  if (!hasValidExpiry(content, articles.dateIn(0))) throw articleErrors.ARTICLE_EXPIRED();
  // Only a pharmacist may decide that an article is no longer medication advice.
  const earlier = await articles.listVersions(articleId);
  const wasMedication = earlier.some(
    (one, index) => one.isMedication && (index === 0 || one.state === 'published'),
  );
  const versionId = await articles.save({
    ...content,
    articleId,
    isMedication: content.isMedication || (wasMedication && !actor.roles.includes('pharmacist')),
    state: submit ? 'review' : 'draft',
    author: actor.accountId,
  });
  return articles.getVersion(articleId, versionId);
}

/**
 * Adds the articles that were found in a file. Their IDs come from its content, so a second import adds nothing.
 * @throws ARTICLE_BAD_FILE
 */
export async function importArticles(
  articles: ArticleStore,
  actor: Actor,
  { content, found }: { readonly content: Buffer; readonly found: readonly ArticleContent[] },
  submit = false,
): Promise<{ readonly added: number; readonly existing: number }> {
  const problems = found
    .filter((article) => !hasValidExpiry(article, articles.dateIn(0)))
    .map(({ title }) => ({
      path: `${title} expiresOn`,
      problem: 'is invalid or in the past',
      fix: knowledgeHints.expiry.en,
    }));
  if (problems.length > 0) throw articleErrors.ARTICLE_BAD_FILE({ problems });
  const fileId = sha256Of(content).slice(0, 24);
  const versions = found.map((article, index) => ({
    ...article,
    articleId: `${fileId}-${String(index)}`,
    state: submit ? ('review' as const) : ('draft' as const),
    author: actor.accountId,
  }));
  const existing = await articles.countExisting(versions.map(({ articleId }) => articleId));
  await articles.add(versions);
  return { added: versions.length - existing, existing };
}

/**
 * @param authoriseApproval Throws unless the actor may approve the version.
 * @throws ARTICLE_NOT_FOUND, ARTICLE_CONFLICT
 */
export async function applyAction(
  articles: ArticleStore,
  actor: Actor,
  request: Pick<VersionView, 'articleId' | 'versionId'> & {
    readonly action: ArticleAction;
    readonly comment?: string;
  },
  authoriseApproval: (version: VersionView) => void,
): Promise<ArticleView> {
  const { articleId, versionId, action, comment = '' } = request;
  const { from, to } = TRANSITIONS[action];
  const version = await articles.getVersion(articleId, versionId);
  if (!from.includes(version.state)) throw articleErrors.ARTICLE_CONFLICT();
  if (action === 'approve') authoriseApproval(version);
  await articles.change(version, action, actor.accountId, comment);
  const changed = await articles.getVersion(articleId, versionId);
  if (changed.state !== to) throw articleErrors.ARTICLE_CONFLICT();
  return changed;
}
