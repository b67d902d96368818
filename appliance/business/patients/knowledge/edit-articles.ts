/** The rules for saving, importing and reviewing articles. */
import { randomUUID } from 'node:crypto';
import { isDay } from '#cluster/base/calendar.js';
import { badField } from '#cluster/base/request-errors.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { Actor } from '../../base/model/actor.js';
import type { ArticleStore } from './article-store.js';
import { articleErrors } from './errors.js';
import { ARTICLE_LIMITS, TRANSITIONS, type ArticleAction } from './model/articles.js';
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

/** Creates a public draft for a question, in the question's language. An editor then writes the answer. */
export function draftAnswer(
  articles: ArticleStore,
  actor: Actor,
  question: string,
  isMedication: boolean,
): Promise<ArticleView> {
  const isChinese = /\p{Script=Han}/u.test(question);
  return saveVersion(articles, actor, randomUUID(), {
    title: question,
    category: isChinese ? '常见问题' : 'Common questions',
    keywords: '',
    html: isChinese ? '<p>（请填写答案）</p>' : '<p>(Write the answer here.)</p>',
    examples: question,
    isMedication,
    isPublic: true,
  });
}

/**
 * Saves a version with one more example question. It goes to review, unless a colleague's draft is still being written.
 * @throws PANEL_BAD_REQUEST if the article has too many examples, and the errors of `saveVersion`.
 */
export async function addExample(
  articles: ArticleStore,
  actor: Actor,
  articleId: string,
  question: string,
): Promise<ArticleView> {
  const versions = await articles.listVersions(articleId);
  const current = versions.find(({ state }) => ['draft', 'review', 'published'].includes(state));
  const base = await articles.getVersion(articleId, current?.versionId);
  const examples = [...new Set([...base.examples.split('\n'), question])].join('\n');
  if (examples.length > ARTICLE_LIMITS.examples)
    throw badField('articleId', 'has too many examples', knowledgeHints.examples.en);
  const { title, category, keywords, html, spoken, smsText, isMedication, isPublic, expiresOn } = base;
  return saveVersion(articles, actor, articleId, {
    title,
    category,
    keywords,
    html,
    spoken,
    smsText,
    examples,
    isMedication,
    isPublic,
    ...(expiresOn !== null && { expiresOn }),
    latestVersionId: versions[0]?.versionId ?? base.versionId,
    submit: base.state !== 'draft',
  });
}

/** Adds the articles that were found in a document. Their IDs come from its content, so a second import adds nothing. */
export async function importArticles(
  articles: ArticleStore,
  actor: Actor,
  { content, found }: { readonly content: Buffer; readonly found: readonly ArticleContent[] },
  submit = false,
): Promise<{ readonly added: number; readonly existing: number }> {
  const fileId = sha256Of(content).slice(0, 24);
  const versions = found.map((article, index) => ({
    ...article,
    articleId: `${fileId}-${String(index)}`,
    state: submit ? ('review' as const) : ('draft' as const),
    author: actor.accountId,
  }));
  const { length: existing } = await articles.listExisting(versions.map(({ articleId }) => articleId));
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
  authoriseApproval: (version: ArticleView) => void,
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
