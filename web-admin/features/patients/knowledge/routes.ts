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

const detailOf = ({ articleId, number }: VersionView) => ({ articleId, articleVersion: String(number) });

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
    const { added, existing } = await importArticles(await open(), account, { content, found }, body.submit);
    identity.audit(account.accountId, 'articlesImported', body.name, 'done', { articleCount: String(added) });
    return { added, existing, imagesRemoved };
  });
}

export function addKnowledgeRoutes(routes: RouteRegistry, parts: RouteParts): void {
  const { identity } = parts;
  const open = openArticles(parts);
  if (identity.options.hasDemoLogin === true) addSamplesForChat(parts, open);
  routes.add('GET /api/articles', async ({ session }) => (await open()).overview(session.account));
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
      const saved = await saveVersion(await open(), account, articleId, body);
      const action = body.submit === true ? 'articleSubmitted' : 'articleSaved';
      identity.audit(account.accountId, action, saved.title, 'done', detailOf(saved));
      return saved;
    },
  );
  routes.add(
    'POST /api/articles/:articleId/versions/:versionId',
    async ({ params, body, session: { account } }) => {
      const action = AUDIT_ACTIONS[body.action];
      const changed = await applyAction(await open(), account, { ...params, ...body }, (version) => {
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
  addImportRoute(routes, parts, open);
}
