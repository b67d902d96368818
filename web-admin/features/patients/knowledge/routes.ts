/** Routes of the knowledge base. */
import { isDay } from '#cluster/base/calendar.js';
import { sha256Of } from '#cluster/base/sha256.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import type { ArticleContent } from './api.js';
import { ArticleStore } from './article-store.js';
import { articleErrors } from './errors.js';
import { convertFile } from './import-file.js';
import { findApprovalObstacle, isEditor, TRANSITIONS, type ArticleAction } from './model/articles.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';

const AUDIT_ACTIONS: Readonly<Record<ArticleAction, string>> = {
  submit: 'articleSubmitted',
  approve: 'articlePublished',
  reject: 'articleRejected',
  discard: 'articleDiscarded',
  withdraw: 'articleWithdrawn',
};

/** Returns a function that gives the articles. In the demo, its first call adds the samples. */
function openArticles({ store, clock, settings, identity }: RouteParts): () => Promise<ArticleStore> {
  const nameOf = (accountId: string): string => identity.options.cache.nameOf(accountId);
  const articles = new ArticleStore({ store, clock, zone: settings.zone, nameOf });
  let samples: Promise<void> | undefined;
  return async () => {
    if (identity.options.hasDemoLogin !== true) return articles;
    samples ??= import('./demo-articles.js')
      .then(({ addDemoArticles }) => addDemoArticles(articles))
      .catch(() => {
        // There is no quorum, so the next request tries again.
        samples = undefined;
      });
    await samples;
    return articles;
  };
}

/** The demo's chat bot needs the samples even if no user has opened the knowledge base. */
function addSamplesForChat({ schedule, store }: RouteParts, open: () => Promise<ArticleStore>): void {
  const sql = "SELECT 1 FROM config_versions WHERE kind = 'chat' LIMIT 1";
  schedule({
    name: 'sample articles',
    scope: 'site',
    topics: ['config_versions'],
    run: async () => {
      if ((await store.readReplica([sql]).catch(() => [])).length > 0) await open();
    },
  });
}

function hasValidExpiry({ expiresOn }: ArticleContent, today: string): boolean {
  return expiresOn === undefined || (isDay(expiresOn) && expiresOn >= today);
}

function addImportRoute(
  routes: RouteRegistry,
  { identity }: RouteParts,
  open: () => Promise<ArticleStore>,
): void {
  let isConverting = false;
  routes.add('POST /api/articles/import', async ({ body, session: { account } }) => {
    if (isConverting) throw articleErrors.ARTICLE_IMPORT_BUSY();
    isConverting = true;
    const content = Buffer.from(body.base64, 'base64');
    const { articles: found, imagesRemoved } = await convertFile(body.name, content, body.category).finally(
      () => {
        isConverting = false;
      },
    );
    const articles = await open();
    const problems = found
      .filter((article) => !hasValidExpiry(article, articles.dateIn(0)))
      .map(({ title }) => ({
        path: `${title} expiresOn`,
        problem: 'is invalid or in the past',
        fix: 'Enter a date from today onwards, or leave it empty.',
      }));
    if (problems.length > 0) throw articleErrors.ARTICLE_BAD_FILE({ problems });
    const fileId = sha256Of(content).slice(0, 24);
    const versions = found.map((article, index) => ({
      ...article,
      articleId: `${fileId}-${String(index)}`,
      state: body.submit === true ? ('review' as const) : ('draft' as const),
      author: account.accountId,
    }));
    const existing = await articles.countExisting(versions.map(({ articleId }) => articleId));
    await articles.add(versions);
    const added = versions.length - existing;
    identity.audit(account.accountId, 'articlesImported', body.name, 'done', { articleCount: String(added) });
    return { added, existing, imagesRemoved };
  });
}

export function addKnowledgeRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity } = parts;
  const open = openArticles(parts);
  if (identity.options.hasDemoLogin === true) addSamplesForChat(parts, open);
  routes.add('GET /api/articles', async ({ session: { account } }) => {
    const overview = await (await open()).overview();
    if (isEditor(account.roles)) return overview;
    const categories = overview.categories.filter(({ published }) => published > 0);
    return { categories, review: 0, draft: 0, expiring: 0 };
  });
  routes.add('POST /api/articles/search', async ({ body, session: { account } }) =>
    (await open()).search(isEditor(account.roles) ? body : { ...body, list: 'published' }),
  );
  routes.add('POST /api/articles/suggestions', async ({ body }) => ({
    articles: await (await open()).suggest(body.text),
  }));
  routes.add(
    'GET /api/articles/:articleId',
    async ({ params: { articleId }, query, session: { account } }) => {
      const articles = await open();
      return isEditor(account.roles)
        ? articles.getVersion(articleId, query.versionId)
        : articles.getPublished(articleId);
    },
  );
  routes.add(
    'POST /api/articles/:articleId/versions',
    async ({ params: { articleId }, body, session: { account } }) => {
      const articles = await open();
      const { submit = false, ...content } = body;
      if (!hasValidExpiry(content, articles.dateIn(0))) throw articleErrors.ARTICLE_EXPIRED();
      // Only a pharmacist may decide that an article is no longer medication advice.
      const earlier = await articles.listVersions(articleId);
      const wasMedication = earlier.some(
        (one, index) => one.isMedication && (index === 0 || one.state === 'published'),
      );
      const versionId = await articles.save({
        ...content,
        articleId,
        isMedication: content.isMedication || (wasMedication && !account.roles.includes('pharmacist')),
        state: submit ? 'review' : 'draft',
        author: account.accountId,
      });
      const saved = await articles.getVersion(articleId, versionId);
      const detail = { articleId, articleVersion: String(saved.number) };
      identity.audit(
        account.accountId,
        submit ? 'articleSubmitted' : 'articleSaved',
        saved.title,
        'done',
        detail,
      );
      return saved;
    },
  );
  routes.add(
    'POST /api/articles/:articleId/versions/:versionId',
    async ({ params: { articleId, versionId }, body, session: { account } }) => {
      const articles = await open();
      const { action, comment = '' } = body;
      const { from, to } = TRANSITIONS[action];
      const version = await articles.getVersion(articleId, versionId);
      if (!from.includes(version.state)) throw articleErrors.ARTICLE_CONFLICT();
      const detail = { articleId, articleVersion: String(version.number) };
      if (action === 'approve')
        assertSecondPerson(identity, {
          decision: 'article',
          ownError: articleErrors.ARTICLE_OWN_VERSION,
          approverId: account.accountId,
          requesterIds: [version.authorId],
          subject: version.title,
          detail,
        });
      const obstacle = action === 'approve' ? findApprovalObstacle(version, account) : undefined;
      if (obstacle !== undefined) {
        identity.audit(account.accountId, AUDIT_ACTIONS[action], version.title, 'refused', detail);
        throw articleErrors[obstacle]();
      }
      await articles.change(version, action, account.accountId, comment);
      const changed = await articles.getVersion(articleId, versionId);
      if (changed.state !== to) throw articleErrors.ARTICLE_CONFLICT();
      identity.audit(account.accountId, AUDIT_ACTIONS[action], version.title, 'done', detail);
      return changed;
    },
  );
  addImportRoute(routes, parts, open);
}
