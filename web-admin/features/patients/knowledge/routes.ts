/** Routes of the knowledge base. */
import {
  applyAction,
  articleErrors,
  ArticleStore,
  convertFile,
  importArticles,
  saveVersion,
} from '#appliance/business/patients/knowledge/index.js';
import type { VersionView } from '#appliance/business/patients/knowledge/schemas.js';
import type { RouteParts, RouteRegistry } from '#web-admin/http/route-registry.js';
import {
  findApprovalObstacle,
  isEditor,
  type ArticleAction,
} from '#appliance/business/patients/knowledge/model/articles.js';
import { assertSecondPerson } from '#web-admin/auth/approvals.js';

const AUDIT_ACTIONS: Readonly<Record<ArticleAction, string>> = {
  submit: 'articleSubmitted',
  approve: 'articlePublished',
  reject: 'articleRejected',
  discard: 'articleDiscarded',
  withdraw: 'articleWithdrawn',
};

const detailOf = ({ articleId, number }: VersionView) => ({ articleId, articleVersion: String(number) });

function addImportRoute(routes: RouteRegistry, { identity }: RouteParts, articles: ArticleStore): void {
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
    const { added, existing } = await importArticles(articles, account, { content, found }, body.submit);
    identity.audit(account.accountId, 'articlesImported', body.name, 'done', { articleCount: String(added) });
    return { added, existing, imagesRemoved };
  });
}

export function addKnowledgeRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity, store, clock, settings } = parts;
  const nameOf = (accountId: string): string => identity.options.cache.nameOf(accountId);
  const articles = new ArticleStore({ store, clock, zone: settings.zone, nameOf });
  routes.add('GET /api/articles', ({ session }) => articles.overview(session.account));
  routes.add('POST /api/articles/search', ({ body, session: { account } }) =>
    articles.search(isEditor(account.roles) ? body : { ...body, list: 'published' }),
  );
  routes.add('POST /api/articles/suggestions', async ({ body }) => ({
    articles: await articles.suggest(body.text),
  }));
  routes.add('GET /api/articles/:articleId', ({ params: { articleId }, query, session: { account } }) =>
    isEditor(account.roles)
      ? articles.getVersion(articleId, query.versionId)
      : articles.getPublished(articleId),
  );
  routes.add(
    'POST /api/articles/:articleId/versions',
    async ({ params: { articleId }, body, session: { account } }) => {
      const saved = await saveVersion(articles, account, articleId, body);
      const action = body.submit === true ? 'articleSubmitted' : 'articleSaved';
      identity.audit(account.accountId, action, saved.title, 'done', detailOf(saved));
      return saved;
    },
  );
  routes.add(
    'POST /api/articles/:articleId/versions/:versionId',
    async ({ params, body, session: { account } }) => {
      const action = AUDIT_ACTIONS[body.action];
      const changed = await applyAction(articles, account, { ...params, ...body }, (version) => {
        const detail = detailOf(version);
        assertSecondPerson(identity, {
          decision: 'article',
          ownError: articleErrors.ARTICLE_OWN_VERSION,
          approverId: account.accountId,
          requesterIds: [version.authorId],
          subject: version.title,
          detail,
        });
        const obstacle = findApprovalObstacle(version, account);
        if (obstacle === undefined) return;
        identity.audit(account.accountId, action, version.title, 'refused', detail);
        throw articleErrors[obstacle]();
      });
      identity.audit(account.accountId, action, changed.title, 'done', detailOf(changed));
      return changed;
    },
  );
  addImportRoute(routes, parts, articles);
}
